package io.ringsim.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.time.Duration;
import java.util.List;

/**
 * Holds back the reply to a schema change for a moment, so that a change of replication with little data has finished when
 * the client continues.
 */
record AlterReply(ActorRef<Node.Command> node, List<String> keyspaces, ActorRef<? super SchemaOutcome> replyTo) {
    /**
     * The time from the request to the reply, unless the commit takes longer. By default, Cassandra's Java driver times out
     * after 2 s, of which it spends 1 s waiting for further schema events, and some more on refreshing its metadata.
     */
    private static final Duration WAIT_MAX = Duration.ofMillis(300);

    private enum TimedOut {
        INSTANCE
    }

    /** Returns the address for the outcome of a schema change. */
    static ActorRef<? super SchemaOutcome> addressFor(Node.ChangeSchema change, ActorContext<Node.Command> context) {
        var altered = change.to().keyspaces().stream()
                .filter(definition -> change.from()
                        .keyspace(definition.keyspace().name())
                        .filter(before -> !before.equals(definition))
                        .isPresent())
                .map(definition -> definition.keyspace().name())
                .toList();
        return altered.isEmpty()
                ? change.replyTo()
                : context.spawnAnonymous(new AlterReply(context.getSelf(), altered, change.replyTo()).start());
    }

    private Behavior<Object> start() {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(TimedOut.INSTANCE, WAIT_MAX);
            return Behaviors.setup(this::awaitingOutcome);
        });
    }

    private Behavior<Object> awaitingOutcome(ActorContext<Object> context) {
        return Behaviors.receive(Object.class)
                .onMessage(SchemaOutcome.Changed.class, changed -> isChanging(changed.now()), changed -> {
                    node.tell(new Node.Watch(context.getSelf()));
                    return awaitingFinish(changed);
                })
                .onMessage(SchemaOutcome.class, this::reply)
                .onMessageEquals(
                        TimedOut.INSTANCE,
                        () -> Behaviors.receive(Object.class)
                                .onMessage(SchemaOutcome.class, this::reply)
                                .build())
                .build();
    }

    private Behavior<Object> awaitingFinish(SchemaOutcome.Changed started) {
        return Behaviors.receive(Object.class)
                .onMessage(
                        Node.State.class,
                        state -> hasFinished(state, started.now())
                                ? reply(new SchemaOutcome.Changed(state.schema(), started.late(), started.warnings()))
                                : Behaviors.same())
                .onMessageEquals(TimedOut.INSTANCE, () -> reply(started))
                .build();
    }

    private boolean hasFinished(Node.State state, Schema requested) {
        return keyspaces.stream()
                .allMatch(name -> state.schema()
                        .keyspace(name)
                        .map(KeyspaceDefinition::keyspace)
                        .equals(requested.keyspace(name).map(KeyspaceDefinition::requested)));
    }

    private boolean isChanging(Schema schema) {
        return keyspaces.stream()
                .flatMap(name -> schema.keyspace(name).stream())
                .anyMatch(KeyspaceDefinition::isChangingReplication);
    }

    private Behavior<Object> reply(SchemaOutcome outcome) {
        replyTo.tell(outcome);
        return Behaviors.stopped();
    }
}
