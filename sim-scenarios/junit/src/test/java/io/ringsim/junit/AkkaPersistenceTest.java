package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.persistence.cassandra.query.javadsl.CassandraReadJournal;
import akka.persistence.query.Offset;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.stream.javadsl.Sink;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Unmodified Akka Persistence Cassandra, on a ring in which one node stops. */
@Tag("full")
class AkkaPersistenceTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3);

    private record Add(String item, ActorRef<String> replyTo) {}

    /** A text that grows. */
    private static final class Basket extends EventSourcedBehavior<Add, String, String> {
        private Basket() {
            super(PersistenceId.ofUniqueId("basket"));
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public CommandHandler<Add, String, String> commandHandler() {
            return newCommandHandlerBuilder()
                    .forAnyState()
                    .onCommand(Add.class, add -> Effect().persist(add.item()).thenReply(add.replyTo(), items -> items))
                    .build();
        }

        @Override
        public EventHandler<String, String> eventHandler() {
            return (items, item) -> items + item;
        }

        @Override
        public Set<String> tagsFor(String item) {
            return Set.of("items");
        }

        @Override
        public RetentionCriteria retentionCriteria() {
            return RetentionCriteria.snapshotEvery(3, 2);
        }
    }

    /** Queries by tag look at each hour since the first. */
    private static Config config() {
        var yesterday =
                LocalDateTime.now(ZoneOffset.UTC).minusDays(1).format(DateTimeFormatter.ofPattern("yyyyMMdd'T'HH:mm"));
        return ConfigFactory.parseString(String.join(
                        "\n",
                        "datastax-java-driver.basic.contact-points = [\"" + RING.contactPoint() + "\"]",
                        "datastax-java-driver.basic.load-balancing-policy.local-datacenter = datacenter1",
                        "datastax-java-driver.basic.request.timeout = 30 s",
                        "datastax-java-driver.advanced.metadata.schema.debouncer.window = 1 ms",
                        "akka.persistence.journal.plugin = akka.persistence.cassandra.journal",
                        "akka.persistence.snapshot-store.plugin = akka.persistence.cassandra.snapshot",
                        "akka.persistence.cassandra {",
                        "  journal { keyspace-autocreate = on, tables-autocreate = on, replication-factor = 3 }",
                        "  snapshot { keyspace-autocreate = on, tables-autocreate = on, replication-factor = 3 }",
                        "  events-by-tag {",
                        "    eventual-consistency-delay = 50 ms",
                        "    flush-interval = 0",
                        "    first-time-bucket = \"" + yesterday + "\"",
                        "  }",
                        "}"))
                .withFallback(ConfigFactory.load());
    }

    private static String add(ActorSystem<Add> basket, String item) {
        CompletionStage<String> items =
                AskPattern.ask(basket, replyTo -> new Add(item, replyTo), TIMEOUT, basket.scheduler());
        return items.toCompletableFuture()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private static void end(ActorSystem<Add> basket) {
        basket.terminate();
        basket.getWhenTerminated().toCompletableFuture().join();
    }

    @Test
    void eventsSnapshotsAndTagsSurviveADeadNode() {
        var before = ActorSystem.create(new Basket(), "shop", config());
        List.of("a", "b", "c", "d").forEach(item -> add(before, item));
        RING.node("n2").stop();
        assertThat(add(before, "e")).isEqualTo("abcde");
        end(before);

        var after = ActorSystem.create(new Basket(), "shop", config());
        assertThat(add(after, "f")).isEqualTo("abcdef");
        var journal = PersistenceQuery.get(after)
                .getReadJournalFor(CassandraReadJournal.class, CassandraReadJournal.Identifier());
        var tagged = journal.currentEventsByTag("items", Offset.noOffset())
                .map(found -> (String) found.event())
                .runWith(Sink.seq(), after);
        assertThat(tagged.toCompletableFuture()
                        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .join())
                .containsExactly("a", "b", "c", "d", "e", "f");
        end(after);
    }
}
