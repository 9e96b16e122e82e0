package io.ringsim.host;

import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** Starts a repair of all ranges of a node whose store has lost rows or hints. Runs on the host's actor. */
final class DamageRepairs {
    private final ActorContext<RingHost.Command> context;

    /** The {@link HostMetrics.Store#hintLosses} of each node for which a repair has been started. */
    private final Map<NodeId, Long> knownHintLosses = new TreeMap<>();

    DamageRepairs(ActorContext<RingHost.Command> context) {
        this.context = context;
    }

    /** Handles a sample of a store. A loss during the node's repair gets its own repair afterwards. */
    void onSample(NodeId node, HostMetrics.Store store, RepairSchedule schedule) {
        var name = "damage-repair-" + node;
        if (context.getChild(name).isPresent()) {
            return;
        }
        boolean hasLostHints = store.hintLosses() > knownHintLosses.getOrDefault(node, 0L);
        knownHintLosses.put(node, store.hintLosses());
        if (hasLostHints || !store.incomplete().isEmpty()) {
            context.spawn(RepairScheduler.once(schedule, context.getSelf(), node), name);
        }
    }

    /** Logs what a repair could not restore, because no operator watches a scheduled one. */
    void onProgress(Node.OperationProgressed progress) {
        if (progress.request() instanceof Repair
                && progress.event() instanceof Operation.Step step
                && (step.isWarning() || !step.missing().isEmpty())) {
            context.getLog().warn("the repair of {}: {}", progress.node(), step.text());
        }
    }
}
