package io.ringsim.embedded;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Waits until all others find a stopped node down, so that the next request of a test does not wait for it in vain. */
final class FoundDown {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    interface Event {}

    private record Learnt(Node.State state) implements Event {}

    private enum TimedOut implements Event {
        INSTANCE
    }

    private FoundDown() {}

    /**
     * An actor that ends when it has told that.
     *
     * @param others the nodes that run
     */
    static Behavior<Event> create(
            NodeId stopped,
            Map<NodeId, ActorRef<Node.Command>> others,
            ActorRef<? super RingGuardian.Stopped> replyTo) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(TimedOut.INSTANCE, PATIENCE);
            var watcher = context.messageAdapter(Node.State.class, Learnt::new);
            others.values().forEach(node -> node.tell(new Node.Watch(watcher)));
            return waiting(stopped, new TreeSet<>(others.keySet()), replyTo);
        }));
    }

    private static Behavior<Event> waiting(
            NodeId stopped, Set<NodeId> left, ActorRef<? super RingGuardian.Stopped> replyTo) {
        if (left.isEmpty()) {
            replyTo.tell(new RingGuardian.Stopped(stopped));
            return Behaviors.stopped();
        }
        return Behaviors.receive(Event.class)
                .onMessage(Learnt.class, learnt -> {
                    if (!learnt.state().knowledge().up().contains(stopped)) {
                        left.remove(learnt.state().node());
                    }
                    return waiting(stopped, left, replyTo);
                })
                .onMessageEquals(TimedOut.INSTANCE, () -> {
                    left.clear();
                    return waiting(stopped, left, replyTo);
                })
                .build();
    }
}
