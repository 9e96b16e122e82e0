package com.example;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.EACH_QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.junit.TestNode;
import io.ringsim.junit.TestRing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FailoverTest {
    @RegisterExtension
    static final TestRing RING =
            TestRing.ofDatacenter("dc1", 3).datacenter("dc2", 3).racks(3).numTokens(16).schema("shop.cql");

    @Test
    void readsFailOverToTheOtherDatacenter() {
        try (var session = connectWithFailover()) {
            var order = SimpleStatement.newInstance("INSERT INTO shop.orders (customer, item) VALUES ('alice', 'tea')");
            session.execute(order.setConsistencyLevel(EACH_QUORUM));

            RING.nodes("dc1").forEach(TestNode::crash);

            var result = session.execute("SELECT item FROM shop.orders WHERE customer = 'alice'");
            assertThat(result.one().getString("item")).isEqualTo("tea");
            assertThat(result.getExecutionInfo().getCoordinator().getDatacenter()).isEqualTo("dc2");
        }
    }

    private static CqlSession connectWithFailover() {
        return CqlSession.builder()
                .addContactPoints(RING.contactPoints("dc1"))
                .withLocalDatacenter("dc1")
                .withConfigLoader(DriverConfigLoader.fromString("""
                        datastax-java-driver {
                          basic.request { consistency = LOCAL_QUORUM, default-idempotence = true, timeout = 20s }
                          advanced.load-balancing-policy.dc-failover {
                            max-nodes-per-remote-dc = 3
                            allow-for-local-consistency-levels = true
                          }
                        }
                        """))
                .build();
    }
}
