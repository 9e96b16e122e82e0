package io.ringsim.bench.cql;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.RealWorld;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Event-sourced entities that persist one event of 1 KiB for each request. */
@RealWorld("measures real time")
final class PersistenceLoad {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final byte[] EVENT = new byte[CqlLoad.VALUE_BYTES];

    private record Persist(ActorRef<Long> replyTo) {}

    private static final class Entity extends EventSourcedBehavior<Persist, byte[], Long> {
        private final String journal;

        private Entity(String id, String journal) {
            super(PersistenceId.ofUniqueId(id));
            this.journal = journal;
        }

        @Override
        public String journalPluginId() {
            return journal;
        }

        @Override
        public String snapshotPluginId() {
            return "akka.persistence.no-snapshot-store";
        }

        @Override
        public Long emptyState() {
            return 0L;
        }

        @Override
        public CommandHandler<Persist, byte[], Long> commandHandler() {
            return (count, request) -> Effect().persist(EVENT).thenReply(request.replyTo(), next -> next);
        }

        @Override
        public EventHandler<Long, byte[]> eventHandler() {
            return (count, event) -> count + 1;
        }
    }

    private final ActorSystem<?> system;
    private final List<ActorRef<Persist>> entities;

    /** Starts the entities with a journal plugin, and blocks until its tables exist. */
    PersistenceLoad(ActorSystem<?> system, String journal, int count) {
        this.system = system;
        this.entities = IntStream.range(0, count)
                .mapToObj(i -> "entity-" + i)
                .map(id -> system.systemActorOf(new Entity(id, journal), id, Props.empty()))
                .toList();
        persist(count);
    }

    /** Returns the configuration of akka-persistence-cassandra for a ring with three replicas. */
    static Config cassandra(InetSocketAddress contact) {
        return ConfigFactory.parseString("""
            akka.persistence.cassandra.journal { keyspace-autocreate = on, tables-autocreate = on, replication-factor = 3 }
            akka.persistence.cassandra.events-by-tag.enabled = off
            datastax-java-driver.basic { load-balancing-policy.local-datacenter = datacenter1, request.timeout = 30s }
            datastax-java-driver.advanced.metadata.schema.debouncer.window = 1ms
            datastax-java-driver.basic.contact-points = ["%s:%s"]
            """.formatted(contact.getHostString(), contact.getPort()));
    }

    /** Persists events, with as many requests in flight as there are entities. Returns the number of events. */
    int persist(int events) {
        return CqlLoad.run(events, entities.size(), this::sendRequest).requests();
    }

    private CompletionStage<Long> sendRequest(long index) {
        ActorRef<Persist> entity = entities.get((int) (index % entities.size()));
        return AskPattern.ask(entity, Persist::new, TIMEOUT, system.scheduler());
    }
}
