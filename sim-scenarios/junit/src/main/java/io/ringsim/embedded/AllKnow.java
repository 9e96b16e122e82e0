package io.ringsim.embedded;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.node.Node;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Waits until some nodes all know something, so that the next request of a test does not come too early. Gives up after 5 s. */
final class AllKnow {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    interface Event {}

    private record Learnt(Node.State state) implements Event {}

    private enum TimedOut implements Event {
        INSTANCE
    }

    private AllKnow() {}

    /** An actor that ends when it has told that it is done. */
    static Behavior<Event> create(
            Map<NodeId, ActorRef<Node.Command>> nodes,
            Predicate<RingKnowledge> isKnown,
            ActorRef<? super Done> replyTo) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(TimedOut.INSTANCE, PATIENCE);
            var watcher = context.messageAdapter(Node.State.class, Learnt::new);
            nodes.values().forEach(node -> node.tell(new Node.Watch(watcher)));
            return waiting(new TreeSet<>(nodes.keySet()), isKnown, replyTo);
        }));
    }

    private static Behavior<Event> waiting(
            Set<NodeId> left, Predicate<RingKnowledge> isKnown, ActorRef<? super Done> replyTo) {
        if (left.isEmpty()) {
            replyTo.tell(Done.done());
            return Behaviors.stopped();
        }
        return Behaviors.receive(Event.class)
                .onMessage(Learnt.class, learnt -> {
                    if (isKnown.test(learnt.state().knowledge())) {
                        left.remove(learnt.state().node());
                    }
                    return waiting(left, isKnown, replyTo);
                })
                .onMessageEquals(TimedOut.INSTANCE, () -> waiting(new TreeSet<>(), isKnown, replyTo))
                .build();
    }
}
