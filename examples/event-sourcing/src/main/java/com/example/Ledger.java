package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import akka.persistence.cassandra.query.javadsl.CassandraReadJournal;
import akka.projection.Projection;
import akka.projection.ProjectionBehavior;
import akka.projection.ProjectionId;
import akka.projection.cassandra.javadsl.CassandraProjection;
import akka.projection.eventsourced.EventEnvelope;
import akka.projection.eventsourced.javadsl.EventSourcedProvider;
import akka.projection.javadsl.Handler;
import io.ringsim.host.Codec;
import io.ringsim.host.Ring;
import io.ringsim.host.Table;
import java.util.concurrent.CompletionStage;

/** The read side of the bank: a projection by tag that lists the credited transfers of all accounts. Needs projection.conf. */
public final class Ledger extends Handler<EventEnvelope<Account.Event>> {
    private final Table<Long, Account.Transfer> transfers;

    private Ledger(ActorSystem<?> system) {
        this.transfers = transfers(system);
    }

    /** Returns the credited transfers by id. */
    public static Table<Long, Account.Transfer> transfers(ActorSystem<?> system) {
        return Ring.get(system).table("bank.ledger", Codec.longs(), Codec.serialized(Account.Transfer.class));
    }

    /** Runs the projection on one member of the cluster. Call this on every member. */
    public static CompletionStage<Void> start(ActorSystem<?> system) {
        return Ring.get(system)
                .ready()
                .thenCompose(ready -> CassandraProjection.createTablesIfNotExists(system))
                .thenRun(() -> ShardedDaemonProcess.get(system).init(
                        ProjectionBehavior.Command.class,
                        "ledger",
                        1,
                        index -> ProjectionBehavior.create(projection(system)),
                        ProjectionBehavior.stopMessage()));
    }

    private static Projection<EventEnvelope<Account.Event>> projection(ActorSystem<?> system) {
        return CassandraProjection.atLeastOnce(
                ProjectionId.of("ledger", Account.TAG),
                EventSourcedProvider.<Account.Event>eventsByTag(system, CassandraReadJournal.Identifier(), Account.TAG),
                () -> new Ledger(system));
    }

    /** An event may arrive twice, so the write is idempotent. */
    @Override
    public CompletionStage<Done> process(EventEnvelope<Account.Event> envelope) {
        return envelope.event() instanceof Account.Credited credited
                ? transfers.put((long) credited.transfer().id(), credited.transfer())
                : completedStage(Done.getInstance());
    }
}
