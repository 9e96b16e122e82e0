package io.ringsim.host;

import akka.actor.typed.ActorRef;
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
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Starts the repairs that no caller requests. Runs on the host's actor.
 *
 * <p>Each node repairs by its {@link RepairSchedule}. A node whose store has lost rows or hints also repairs all its ranges at
 * once. If that leaves ranges which only an operator can complete, the next such repair waits for a change of the {@link Damage}.
 */
final class AutomaticRepairs {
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

    private final HostComponents host;
    private final ActorContext<RingHost.Command> context;
    private final Optional<ActorRef<ClusterFollower.Command>> follower;

    /** The nodes whose repairs are scheduled. */
    private final Map<NodeId, RepairSchedule> schedules = new TreeMap<>();

    /** The {@link HostMetrics.Store#hintLosses} of each node for which a repair has been started. */
    private final Map<NodeId, Long> knownHintLosses = new TreeMap<>();

    /** The damage of each node at its latest sample without a running repair. A completed repair clears it. */
    private final Map<NodeId, Damage> knownDamage = new TreeMap<>();

    AutomaticRepairs(HostComponents host, Optional<ActorRef<ClusterFollower.Command>> follower) {
        this.host = host;
        this.context = host.context();
        this.follower = follower;
    }

    /** Starts the scheduled repairs of a node that has become NORMAL for the first time, unless they are off. */
    void maybeSchedule(NodeId node) {
        var keys = context.getSystem().settings().config().getConfig(HostKeys.ROOT);
        var schedule = RepairSchedule.of(keys, host.settings().tuning().engine().purgesAfterRepair());
        if (schedule.isEmpty() || schedules.putIfAbsent(node, schedule.get()) != null) {
            return;
        }
        var unrepaired = host.wiring().unrepairedTimes(node).values().stream().max(Comparator.naturalOrder());
        var now = Clock.of(context.getSystem()).instant();
        var delay = schedule.get().firstDelay(node.value(), now, unrepaired.orElse(Duration.ZERO));
        follower.ifPresentOrElse(
                actor -> actor.tell(new ClusterFollower.ScheduleRepairs(schedule.get(), delay)),
                () -> context.spawn(
                        RepairScheduler.create(schedule.get(), delay, context.getSelf(), node),
                        "repair-scheduler-" + schedules.size()));
    }

    void onSamples(Map<NodeId, HostMetrics.Store> stores) {
        schedules.forEach((node, schedule) -> {
            var store = stores.get(node);
            if (store != null) {
                host.nodes().state(node).ifPresent(state -> onSample(state, store, schedule));
            }
        });
    }

    /** Handles a sample of a store. A loss during the node's repair gets its own repair afterwards. */
    private void onSample(Node.State state, HostMetrics.Store store, RepairSchedule schedule) {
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
