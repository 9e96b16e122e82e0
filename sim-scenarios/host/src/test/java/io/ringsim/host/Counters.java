package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.BackoffSupervisorStrategy;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.state.javadsl.DurableStateBehavior;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Sharded counters, in each of the three ways to keep an entity in the ring. A counter replies with each value once it is stored. */
final class Counters {
    static final String PLUGINS = """
        akka.persistence.journal.plugin = ringsim.persistence.journal
        akka.persistence.snapshot-store.plugin = ringsim.persistence.snapshot-store
        akka.persistence.state.plugin = ringsim.persistence.state
        akka.cluster.sharding { number-of-shards = 12, rebalance-interval = 2s }
        """;

    /** The prefixes of the entity ids. */
    static final List<String> KINDS = List.of("events", "state", "table");

    private static final EntityTypeKey<Increment> KEY = EntityTypeKey.create(Increment.class, "counter");
    private static final BackoffSupervisorStrategy RESTART =
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(2), 0.1);

    /** A request. The counter of a table sends itself one without a recipient when it is idle again. */
    record Increment(@Nullable ActorRef<Long> replyTo) implements Serializable {
        void reply(long value) {
            Objects.requireNonNull(replyTo).tell(value);
        }
    }

    private Counters() {}

    static void init(ActorSystem<?> member) {
        ClusterSharding.get(member).init(Entity.of(KEY, entity -> {
            var id = entity.getEntityId();
            return id.startsWith("events") ? eventSourced(id) : id.startsWith("state") ? durable(id) : inTable(id);
        }));
    }

    static CompletionStage<Long> increment(ActorSystem<?> member, String id) {
        return ClusterSharding.get(member).entityRefFor(KEY, id).ask(Increment::new, Duration.ofSeconds(30));
    }

    private static Behavior<Increment> eventSourced(String id) {
        return new EventSourcedBehavior<Increment, Long, Long>(PersistenceId.ofUniqueId(id), RESTART) {
            @Override
            public Long emptyState() {
                return 0L;
            }

            @Override
            public CommandHandler<Increment, Long, Long> commandHandler() {
                return (count, request) -> Effect().persist(1L).thenRun(request::reply);
            }

            @Override
            public EventHandler<Long, Long> eventHandler() {
                return Long::sum;
            }

            @Override
            public RetentionCriteria retentionCriteria() {
                return RetentionCriteria.snapshotEvery(4, 1).withDeleteEventsOnSnapshot();
            }
        };
    }

    private static Behavior<Increment> durable(String id) {
        return new DurableStateBehavior<Increment, Long>(PersistenceId.ofUniqueId(id), RESTART) {
            @Override
            public Long emptyState() {
                return 0L;
            }

            @Override
            public akka.persistence.typed.state.javadsl.CommandHandler<Increment, Long> commandHandler() {
                return (count, request) -> Effect().persist(count + 1).thenRun(request::reply);
            }
        };
    }

    /** Reads and writes its key for each request, and drops the requests that arrive meanwhile. */
    private static Behavior<Increment> inTable(String id) {
        return Behaviors.receive((context, request) -> {
            var table = Ring.get(context.getSystem()).table("shop.orders", Codec.utf8(), Codec.longs());
            var self = context.getSelf();
            table.get(id)
                    .thenApply(count -> count.orElse(0L) + 1)
                    .thenCompose(count -> table.put(id, count).thenRun(() -> request.reply(count)))
                    .whenComplete((done, failure) -> self.tell(new Increment(null)));
            return Behaviors.receiveMessage(next -> next.replyTo() == null ? inTable(id) : Behaviors.same());
        });
    }
}
