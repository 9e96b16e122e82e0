package io.ringsim.deployment;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.Streamer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The access of checks and traces to the insides of the running nodes. */
final class NodeProbes {
    /** The two subsystems of a running node that are checked for resource leaks. */
    record Holders(ActorRef<LocalStore.Command> store, ActorRef<RangeStreamer.Command> streamer) {}

    final SortedMap<NodeId, Holders> holders = new TreeMap<>();

    /** The state of each node whose process has loaded it. */
    final SortedMap<NodeId, Supplier<Node.State>> states = new TreeMap<>();

    /** The observers of the stream sessions of all nodes. */
    final List<Consumer<SessionStep>> sessionObservers = new ArrayList<>();

    ActorRef<RangeStreamer.Command> spawnStreamer(ActorContext<?> node, Streamer.Setup setup) {
        var streamer = node.spawn(
                Streamer.create(setup, step -> sessionObservers.forEach(observer -> observer.accept(step))),
                "streamer");
        holders.put(setup.self(), new Holders(setup.store(), streamer));
        return streamer;
    }

    void stopped(NodeId node) {
        holders.remove(node);
        states.remove(node);
    }
}
