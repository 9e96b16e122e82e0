package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.cassandra.core.CassandraAdminTemplate;
import org.springframework.data.cassandra.core.CassandraPersistentEntitySchemaCreator;
import org.springframework.data.cassandra.core.cql.CqlTemplate;
import org.springframework.data.cassandra.core.cql.Ordering;
import org.springframework.data.cassandra.core.cql.PrimaryKeyType;
import org.springframework.data.cassandra.core.mapping.Indexed;
import org.springframework.data.cassandra.core.mapping.PrimaryKeyColumn;
import org.springframework.data.cassandra.core.mapping.Table;
import org.springframework.data.cassandra.core.mapping.UserDefinedType;
import org.springframework.data.cassandra.core.query.CassandraPageRequest;
import org.springframework.data.cassandra.repository.CassandraRepository;
import org.springframework.data.cassandra.repository.MapIdCassandraRepository;
import org.springframework.data.cassandra.repository.support.CassandraRepositoryFactory;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;

/** Unmodified Spring Data Cassandra repositories, with the schema that Spring Data creates. */
class SpringDataTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3).replicationFactor(3);

    @UserDefinedType
    record Address(String town, int code) {}

    @Table
    record Customer(
            @Id String name,
            @Indexed String country,
            Address address,
            Set<String> tags,
            @Version long version) {}

    @Table
    record Purchase(
            @PrimaryKeyColumn(type = PrimaryKeyType.PARTITIONED)
            String customer,

            @PrimaryKeyColumn(ordering = Ordering.DESCENDING)
            int number,

            Map<String, Integer> items) {}

    interface Customers extends CassandraRepository<Customer, String> {
        List<Customer> findByCountry(String country);
    }

    interface Purchases extends MapIdCassandraRepository<Purchase> {
        Slice<Purchase> findByCustomer(String customer, Pageable page);

        long countByCustomerAndNumberGreaterThan(String customer, int number);

        void deleteByCustomerAndNumberLessThan(String customer, int number);
    }

    private static <T> T repository(CqlSession session, Class<T> type) {
        var template = new CassandraAdminTemplate(session);
        ((CqlTemplate) template.getCqlOperations()).setConsistencyLevel(DefaultConsistencyLevel.QUORUM);
        var repository = new CassandraRepositoryFactory(template).getRepository(type);
        var schema = new CassandraPersistentEntitySchemaCreator(
                template.getConverter().getMappingContext(), template);
        schema.createUserTypes(true);
        schema.createTables(true);
        schema.createIndexes(true);
        return repository;
    }

    @Tag("full")
    @Test
    void anEntityIsFoundByItsIndexAndAnOldVersionOfItIsRefused(CqlSession session) {
        var customers = repository(session, Customers.class);
        var first = customers.save(new Customer("alice", "NL", new Address("Delft", 2611), Set.of("tea"), 0));

        var second = customers.save(first);

        assertThatThrownBy(() -> customers.save(first)).isInstanceOf(OptimisticLockingFailureException.class);
        assertThat(customers.findByCountry("NL")).containsExactly(second);
        customers.deleteAll();
        assertThat(customers.existsById("alice")).isFalse();
    }

    @Test
    void derivedQueriesPageCountAndDeleteWhileANodeIsDead(CqlSession session) {
        var purchases = repository(session, Purchases.class);
        purchases.saveAll(IntStream.rangeClosed(1, 5)
                .mapToObj(number -> new Purchase("alice", number, Map.of("tea", number)))
                .toList());

        RING.node("n2").stop();
        purchases.deleteByCustomerAndNumberLessThan("alice", 2);
        var page = purchases.findByCustomer("alice", CassandraPageRequest.first(3));

        assertThat(page).extracting(Purchase::number).containsExactly(5, 4, 3);
        assertThat(purchases.findByCustomer("alice", page.nextPageable()))
                .containsExactly(new Purchase("alice", 2, Map.of("tea", 2)));
        assertThat(purchases.countByCustomerAndNumberGreaterThan("alice", 3)).isEqualTo(2);
    }
}
