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

    /** Outlasts Artery's stop-quarantined-after-idle (3 s), which discards the messages for a removed node. */
    private static final int QUARANTINE_CHECKS = 5;

    /** A first seed node that restarts during a partition would form a second cluster, and fail any application. */
    private static final Config NO_SEED_NODES = ConfigFactory.parseString("akka.cluster.seed-nodes = []");

    private final World world;
    private final Set<VirtualProcess> awaitingRestart = new LinkedHashSet<>();
    private final Set<VirtualProcess> joining = new LinkedHashSet<>();
    private final Map<VirtualProcess, Long> restartDeadlines = new LinkedHashMap<>();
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

    private boolean onTerminated(VirtualProcess process, CoordinatedShutdown shutdown) {
        boolean isDowned = shutdown.getShutdownReason().equals(Optional.of(CoordinatedShutdown.clusterDowningReason()));
        if (isClosed || !world.faults.hasInjected() || !(isDowned || hasRecentStorageFault(process))) {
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
        restartDeadlines.put(process, world.deadlineAfter(REACTION_TIME.toNanos()));
    }

    boolean hasRecentStorageFault(VirtualProcess process) {
        return world.clock.nanos() < restartDeadlines.getOrDefault(process, 0L);
    }

    /** Returns whether the process is a running cluster node that is missing from the view of a member. */
    boolean isUnknownToAMember(VirtualProcess process) {
        return world.processes.running().stream()
                .filter(system -> isClusterNode(system) && world.processes.process(system) == process)
                .anyMatch(system -> clusterOf(system).stream()
                        .anyMatch(node -> ClusterNodes.isMember(node) && !ClusterNodes.lists(node, system.address())));
    }

    void expectRestart(VirtualProcess process) {
        awaitingRestart.add(process);
    }

    /** Leaves a process down that the test itself has stopped. */
    void cancelRestart(VirtualProcess process) {
        restartDeadlines.remove(process);
        joining.remove(process);
        awaitingRestart.remove(process);
    }

    /** Restarts a process, unless the test has stopped or restarted it in the meantime. */
    void restart(VirtualProcess process) {
        restart(process, 0);
    }

    private void restart(VirtualProcess process, int checksSinceRemoval) {
        if (!isClosed && awaitingRestart.contains(process) && process.current() == process) {
            var stopped = world.processes.system(process);
            if (isClusterNode(stopped) && checksSinceRemoval < QUARANTINE_CHECKS) {
                int checks = removeFromCluster(stopped) ? checksSinceRemoval + 1 : 0;
                world.events.schedule(REMOVAL_INTERVAL.toNanos(), 0, () -> restart(process, checks), null, null, true);
                return;
            }
            var system = world.processes.restart(stopped, NO_SEED_NODES);
            if (isClusterNode(system)) {
                var restarted = process.current();
                joining.add(restarted);
                world.events.schedule(0, 0, () -> join(system, restarted, 0), null, restarted, false);
            }
        }
        awaitingRestart.remove(process);
    }

    /**
     * Downs a stopped node, and returns whether all members have removed it. Its address must not be reused earlier:
     * the removal resets the sequence numbers of system messages (Association#quarantine), even if the new incarnation
     * has received some. It then drops the next ones as duplicates, and a lost Watch can leave shards unavailable.
     */
    private boolean removeFromCluster(ActorSystem<?> stopped) {
        var remaining = clusterOf(stopped).stream()
                .filter(node -> ClusterNodes.isMember(node) && ClusterNodes.lists(node, stopped.address()))
                .toList();
        remaining.forEach(node -> ClusterNodes.down(node, stopped.address()));
        return remaining.isEmpty();
    }

    /**
     * Repeats until the node is up. If its contact dies before it has gossiped the join, the other members ignore the
     * node for ever (ClusterCoreDaemon#receiveGossip). Such a node is restarted, as by a failed startup probe.
     */
    private void join(ActorSystem<?> system, VirtualProcess process, int attempt) {
        if (isStopping(system) || (ClusterNodes.isMember(system) && !ClusterNodes.isJoining(system))) {
            joining.remove(process);
            return;
        }
        if (!ClusterNodes.isMember(system)) {
            ClusterNodes.join(system, contact(system, attempt));
        } else if (attempt >= JOIN_ATTEMPTS && isUnknownToAMember(process)) {
            world.loop.afterTurn(() -> {
                world.processes.kill(system);
                restartSoon(process, "stuck while joining the cluster");
            });
            return;
        }
        world.events.schedule(
                JOIN_INTERVAL.toNanos(), 0, () -> join(system, process, attempt + 1), null, process, true);
    }

    /** As with Cluster Bootstrap, a new cluster forms only if there is no member, and all agree on its first node. */
    private ActorSystem<?> contact(ActorSystem<?> system, int attempt) {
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
                ClusterNodes.problem(system, clusterOf(system)).ifPresent(problems::add);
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
