package io.ringsim.runtime;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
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
    private static final Duration JOIN_INTERVAL = Duration.ofSeconds(3);

    /** A first seed node that restarts during a partition would form a second cluster, and fail any application. */
    private static final Config NO_SEED_NODES = ConfigFactory.parseString("akka.cluster.seed-nodes = []");

    private final World world;
    private final Set<VirtualProcess> awaitingRestart = new LinkedHashSet<>();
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
        boolean followsJournalFault = world.clock.nanos() < restartDeadlines.getOrDefault(process, 0L);
        if (isClosed || !world.faults.hasInjected() || !(isDowned || followsJournalFault)) {
            return false;
        }
        world.trace.add(process.name(), isDowned ? "downed by the cluster" : "terminated after a journal failure");
        expectRestart(process);
        world.events.schedule(RESTART_DELAY.toNanos(), () -> restart(process));
        return true;
    }

    /** Notes that the process may soon terminate, because its guardian stops when the journal fails. */
    void onJournalFault(VirtualProcess process) {
        restartDeadlines.put(process, world.deadlineAfter(REACTION_TIME.toNanos()));
    }

    void expectRestart(VirtualProcess process) {
        awaitingRestart.add(process);
    }

    /** Leaves a process down that the test itself has stopped. */
    void cancelRestart(VirtualProcess process) {
        restartDeadlines.remove(process);
        awaitingRestart.remove(process);
    }

    /** Restarts a process, unless the test has stopped or restarted it in the meantime. */
    void restart(VirtualProcess process) {
        if (!isClosed && awaitingRestart.contains(process) && process.current() == process) {
            var system = world.processes.restart(world.processes.system(process), NO_SEED_NODES);
            if (isClusterNode(system)) {
                var restarted = process.current();
                world.events.schedule(0, 0, () -> join(system, restarted, 0), null, restarted, false);
            }
        }
        awaitingRestart.remove(process);
    }

    private void join(ActorSystem<?> system, VirtualProcess process, int attempt) {
        if (!isStopping(system) && !ClusterNodes.isMember(system)) {
            ClusterNodes.join(system, clusterOf(system), attempt);
            world.events.schedule(
                    JOIN_INTERVAL.toNanos(), 0, () -> join(system, process, attempt + 1), null, process, true);
        }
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

    /** Returns whether no cluster node sees another as unreachable. */
    boolean isReachable() {
        return world.processes.running().stream()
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
