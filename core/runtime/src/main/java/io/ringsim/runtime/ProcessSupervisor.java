package io.ringsim.runtime;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.library.ClusterNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import scala.concurrent.ExecutionContext;

/** Restarts the actor systems that random faults have stopped, as an orchestrator would, and lets them rejoin. */
final class ProcessSupervisor {
    private static final Duration RESTART_DELAY = Duration.ofMillis(100);
    private static final Duration REACTION_TIME = Duration.ofMinutes(1);
    private static final Duration REMOVAL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration JOIN_INTERVAL = Duration.ofSeconds(3);
    private static final int JOIN_ATTEMPTS = 20;

    /**
     * The number of checks, a second apart, that a restart waits after the node's removal. The wait outlasts Artery's
     * {@code stop-quarantined-after-idle} of 3 s, after which the messages queued for the removed node are discarded.
     */
    private static final int QUARANTINE_CHECKS = 5;

    /**
     * Keeps a restarted node from joining by itself; {@link #join} does that. A first seed node that restarts during a
     * partition would otherwise form a second cluster, which would fail any application.
     */
    private static final Config NO_SEED_NODES = ConfigFactory.parseString("akka.cluster.seed-nodes = []");

    private final World world;
    private final Set<VirtualProcess> awaitingRestart = new LinkedHashSet<>();
    private final Set<VirtualProcess> joining = new LinkedHashSet<>();
    /** For each process, the time until which its termination is attributed to its last storage fault. */
    private final Map<VirtualProcess, Long> storageFaultDeadlines = new LinkedHashMap<>();

    private boolean isClosed;

    ProcessSupervisor(World world) {
        this.world = world;
    }

    /** Restarts the system if it terminates as a consequence of random faults. */
    void watch(ActorSystem<?> system) {
        var process = world.processes.process(system);
        var shutdown = CoordinatedShutdown.get(system);
        system.whenTerminated()
                .onComplete(terminated -> onTerminated(process, shutdown), ExecutionContext.parasitic$.MODULE$);
    }

    /** Schedules a restart if random faults explain the termination. Returns a value only because Scala's API needs one. */
    private boolean onTerminated(VirtualProcess process, CoordinatedShutdown shutdown) {
        boolean isDowned = shutdown.getShutdownReason().equals(Optional.of(CoordinatedShutdown.clusterDowningReason()));
        if (isClosed || !world.faults.hasInjected()) {
            return false;
        }
        if (!isDowned && !hasRecentStorageFault(process)) {
            return false;
        }
        restartSoon(process, isDowned ? "downed by the cluster" : "terminated after a storage failure");
        return true;
    }

    private void restartSoon(VirtualProcess process, String reason) {
        world.trace.add(process.name(), reason);
        expectRestart(process);
        long backoff = world.disks.nanosUntilUsable(process); // an earlier restart would fail again
        world.events.schedule(Math.max(RESTART_DELAY.toNanos(), backoff), () -> restart(process));
    }

    /** Notes that the process may soon terminate, because its guardian stops when the journal or a disk fails. */
    void onStorageFault(VirtualProcess process) {
        storageFaultDeadlines.put(process, world.deadlineAfter(REACTION_TIME.toNanos()));
    }

    boolean hasRecentStorageFault(VirtualProcess process) {
        return world.clock.nanos() < storageFaultDeadlines.getOrDefault(process, 0L);
    }

    /** Returns whether the process is a running cluster node that is missing from the view of a member. */
    boolean isUnknownToAMember(VirtualProcess process) {
        return world.processes.running().stream()
                .filter(system -> isClusterNode(system) && world.processes.process(system) == process)
                .anyMatch(this::isMissingFromAView);
    }

    private boolean isMissingFromAView(ActorSystem<?> system) {
        return clusterOf(system).stream()
                .anyMatch(node -> ClusterNodes.isMember(node) && !ClusterNodes.hasMember(node, system.address()));
    }

    void expectRestart(VirtualProcess process) {
        awaitingRestart.add(process);
    }

    /** Leaves a process down that the test itself has stopped. */
    void cancelRestart(VirtualProcess process) {
        storageFaultDeadlines.remove(process);
        joining.remove(process);
        awaitingRestart.remove(process);
    }

    /** Restarts a process, unless the test has stopped or restarted it in the meantime. */
    void restart(VirtualProcess process) {
        restart(process, /* checksSinceRemoval= */ 0);
    }

    /** Restarts a process. For a cluster node, first repeats itself until the node has been removed for long enough. */
    private void restart(VirtualProcess process, int checksSinceRemoval) {
        boolean isStillDown = awaitingRestart.contains(process) && process.current() == process;
        if (isClosed || !isStillDown) {
            awaitingRestart.remove(process);
            return;
        }

        var stoppedSystem = world.processes.system(process);
        if (isClusterNode(stoppedSystem) && checksSinceRemoval < QUARANTINE_CHECKS) {
            int checks = downAndCheckRemoved(stoppedSystem) ? checksSinceRemoval + 1 : 0;
            world.events.scheduleInBackground(REMOVAL_INTERVAL.toNanos(), () -> restart(process, checks));
            return;
        }

        var system = world.processes.restart(stoppedSystem, NO_SEED_NODES);
        if (isClusterNode(system)) {
            var restarted = process.current();
            joining.add(restarted);
            world.events.scheduleFor(restarted, /* delayNanos= */ 0, () -> join(system, restarted, /* attempt= */ 0));
        }
        awaitingRestart.remove(process);
    }

    /**
     * Downs a stopped node, and returns whether all members have removed it. Its address must not be reused earlier:
     * the removal resets the sequence numbers of system messages (Association#quarantine), even if the new incarnation
     * has received some. The new node then drops the next ones as duplicates, and a lost Watch can leave shards unavailable.
     */
    private boolean downAndCheckRemoved(ActorSystem<?> stoppedSystem) {
        var membersThatListNode = clusterOf(stoppedSystem).stream()
                .filter(node -> ClusterNodes.isMember(node) && ClusterNodes.hasMember(node, stoppedSystem.address()))
                .toList();
        membersThatListNode.forEach(node -> ClusterNodes.down(node, stoppedSystem.address()));
        return membersThatListNode.isEmpty();
    }

    /**
     * Makes a restarted node join its cluster, and retries until the node is up. If the contact node dies before it has
     * gossiped the join, the other members ignore the joining node for ever (ClusterCoreDaemon#receiveGossip). Such a node
     * is killed and restarted, as an orchestrator would do after a failed startup probe.
     */
    private void join(ActorSystem<?> system, VirtualProcess process, int attempt) {
        if (isStopping(system) || hasJoined(system)) {
            joining.remove(process);
            return;
        }
        if (!ClusterNodes.isMember(system)) {
            ClusterNodes.join(system, chooseContactNode(system, attempt));
        } else if (attempt >= JOIN_ATTEMPTS && isUnknownToAMember(process)) {
            world.loop.runAfterTurn(() -> {
                world.processes.kill(system);
                restartSoon(process, "stuck while joining the cluster");
            });
            return;
        }
        world.events.scheduleInBackgroundFor(
                process, JOIN_INTERVAL.toNanos(), () -> join(system, process, attempt + 1));
    }

    private static boolean hasJoined(ActorSystem<?> system) {
        return ClusterNodes.isMember(system) && !ClusterNodes.isJoining(system);
    }

    /**
     * Returns the node to join, which is a different member at each attempt. If the cluster has no member, all joining
     * nodes choose the same one among themselves to form a new cluster, as with Cluster Bootstrap.
     */
    private ActorSystem<?> chooseContactNode(ActorSystem<?> system, int attempt) {
        var nodes = clusterOf(system);
        var members = nodes.stream().filter(ClusterNodes::isMember).toList();
        if (!members.isEmpty()) {
            return members.get(attempt % members.size());
        }
        return nodes.stream()
                .filter(node -> joining.contains(world.processes.process(node)))
                .findFirst()
                .orElseThrow();
    }

    /** Returns why the simulation has not recovered yet, or an empty list if it has. */
    List<String> problems() {
        var problems = new ArrayList<String>();
        awaitingRestart.forEach(process -> problems.add(process.name() + " has not restarted"));
        for (var system : world.processes.running()) {
            if (isStopping(system)) {
                problems.add(system.address() + " is shutting down");
            } else if (isClusterNode(system)) {
                ClusterNodes.findConvergenceProblem(system, clusterOf(system)).ifPresent(problems::add);
            }
        }
        return problems;
    }

    /** Returns whether a running system is neither shutting down nor waiting to join a cluster. */
    static boolean isInService(ActorSystem<?> system) {
        return !isStopping(system) && (!isClusterNode(system) || ClusterNodes.isMember(system));
    }

    boolean hasCluster() {
        return world.processes.running().stream().anyMatch(ProcessSupervisor::isClusterNode);
    }

    /** Returns whether all restarts are complete, and no cluster node sees another as unreachable. */
    boolean isStable() {
        return awaitingRestart.isEmpty()
                && joining.isEmpty()
                && world.processes.running().stream()
                        .allMatch(system -> !isClusterNode(system) || ClusterNodes.reachesAll(system));
    }

    void close() {
        isClosed = true;
    }

    private List<ActorSystem<?>> clusterOf(ActorSystem<?> node) {
        return world.processes.running().stream()
                .filter(system -> isClusterNode(system) && system.name().equals(node.name()))
                .toList();
    }

    private static boolean isStopping(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system).getShutdownReason().isPresent();
    }

    private static boolean isClusterNode(ActorSystem<?> system) {
        return system.classicSystem().settings().HasCluster();
    }
}
