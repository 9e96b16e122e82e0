package io.ringsim.host;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apiguardian.api.API;

/** The requests that the admin server and the test ring send to a host. Their replies are internal types. No method blocks. */
@API(status = API.Status.INTERNAL)
public final class HostQueries {
    private HostQueries() {}

    /** Returns the ring as a host sees it. The future fails if the host or its node does not respond within five seconds. */
    public static CompletableFuture<LiveRing> ring(RingHost host) {
        return host.<RingHost.State>ask(RingHost.GetState::new, RingHost.MONITORING_TIMEOUT)
                .thenCompose(state -> sourceState(host, state)
                        .thenApply(node -> new LiveRing(host.settings().ring().partitioner(), state, node)));
    }

    private static CompletableFuture<Optional<Node.State>> sourceState(RingHost host, RingHost.State state) {
        var source = LiveRing.source(state).map(node -> state.actors().get(node));
        if (source.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return host.<Node.Command, Node.State>ask(source.get(), Node.GetState::new, RingHost.MONITORING_TIMEOUT)
                .thenApply(Optional::of);
    }

    /** Flushes or compacts the store of a node. There is no timeout. */
    public static CompletableFuture<Maintenance.Result> maintain(
            RingHost host, NodeId node, RingHost.MaintenanceTask task) {
        return host.ask(replyTo -> new RingHost.Maintain(node, task, replyTo), RingHost.NO_TIMEOUT);
    }

    /** Lists the snapshots of a node. There is no timeout. */
    public static CompletableFuture<Snapshots.SearchOutcome> snapshots(RingHost host, NodeId node) {
        return host.ask(replyTo -> new RingHost.ListSnapshots(node, replyTo), RingHost.NO_TIMEOUT);
    }
}
