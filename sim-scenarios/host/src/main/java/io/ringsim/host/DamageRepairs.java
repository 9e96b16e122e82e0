package io.ringsim.host;

import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.data.TableId;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairSession;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Starts a repair of all ranges of a node whose store has lost rows or hints. If that leaves ranges which only an operator
 * can complete, the next repair waits for a change of the {@link Damage}. Runs on the host's actor.
 */
final class DamageRepairs {
    /**
     * The facts that decide whether a repair can fill the incomplete ranges of a node.
     *
     * @param generations the generation of each replica of their keyspaces, because restored files take effect at a start
     */
    private record Damage(Map<TableId, List<TokenRange>> incomplete, Map<NodeId, Integer> generations) {
        static Damage of(Node.State state, HostMetrics.Store store) {
            var keyspaces = state.keyspaces().stream()
                    .filter(keyspace -> store.incomplete().keySet().stream()
                            .anyMatch(table -> table.keyspace().equals(keyspace.name())))
                    .toList();
            var generations = new TreeMap<NodeId, Integer>();
            for (var session : RepairSession.of(Repair.of(state.node().value()), state.ring(), keyspaces)) {
                session.replicas()
                        .forEach(replica -> generations.put(
                                replica, state.knowledge().view().generation(replica)));
            }
            return new Damage(store.incomplete(), generations);
        }
    }

    private final ActorContext<RingHost.Command> context;

    /** The {@link HostMetrics.Store#hintLosses} of each node for which a repair has been started. */
    private final Map<NodeId, Long> knownHintLosses = new TreeMap<>();

    /** The damage of each node at its latest sample without a running repair. A completed repair clears it. */
    private final Map<NodeId, Damage> knownDamage = new TreeMap<>();

    DamageRepairs(ActorContext<RingHost.Command> context) {
        this.context = context;
    }

    /** Handles a sample of a store. A loss during the node's repair gets its own repair afterwards. */
    void onSample(Node.State state, HostMetrics.Store store, RepairSchedule schedule) {
        var node = state.node();
        var name = "damage-repair-" + node;
        if (context.getChild(name).isPresent()) {
            return;
        }
        boolean hasLostHints = store.hintLosses() > knownHintLosses.getOrDefault(node, 0L);
        knownHintLosses.put(node, store.hintLosses());
        var damage = Damage.of(state, store);
        var previous = knownDamage.put(node, damage);
        // Damage also ends if a file returns, and other replicas may be waiting for its data.
        boolean hasChanged = previous == null ? !store.incomplete().isEmpty() : !damage.equals(previous);
        if (hasLostHints || hasChanged) {
            context.spawn(RepairScheduler.once(schedule, context.getSelf(), node), name);
        }
    }

    /** Handles the end of an operation. After a completed repair, the same incomplete ranges are a new loss. */
    void onEnded(Request request, Operation.Outcome outcome) {
        if (outcome instanceof Operation.Completed
                && request.equals(Repair.of(request.node().value()))) {
            knownDamage.remove(request.node());
        }
    }

    /** Logs what a repair could not restore, because no operator watches a scheduled one. */
    void onStep(NodeId node, Request request, Operation.Step step) {
        if (request instanceof Repair && (step.isWarning() || !step.missing().isEmpty())) {
            context.getLog().warn("the repair of {}: {}", node, step.text());
        }
    }
}
