package io.ringsim.runtime;

import akka.actor.typed.ActorSystem;
import java.time.Duration;

/**
 * The test's control over the {@linkplain RandomFault random faults} of a simulation. Not thread-safe.
 *
 * <pre>{@code
 * void runWithFaults(Simulation simulation, ActorSystem<?> clients, Runnable workload) {
 *     simulation.faults().exclude(clients);
 *     simulation.faults().start();
 *     workload.run();
 *     simulation.faults().heal();
 * }
 * }</pre>
 *
 * <p>By default, faults begin and end within each call that runs the simulation. The last third of the call's duration
 * or timeout, up to three minutes, is left for recovery. A test that runs in many short calls, or has a cluster, should
 * enclose its workload in {@link #start} and {@link #heal} instead.
 *
 * <p>While a call of a {@link CallHistory} is in flight, there are also brief faults of 1 ms to 1 s. Most are crashes of
 * one system, or of several with a {@linkplain Simulation#directory disk}.
 *
 * <p>Only systems from {@link Simulation#start} are crashed or paused, and cluster nodes only after they have joined.
 * A system is restarted after a random crash, after its cluster has downed it, and after a failure of the journal or
 * a disk has terminated it. A cluster node restarts only after all members have removed it, and then joins the running cluster of
 * the same name. {@link Simulation#current} returns the new system.
 */
public final class RandomFaults {
    private static final Duration HEAL_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration HEAL_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final World world;

    RandomFaults(World world) {
        this.world = world;
    }

    /**
     * Keeps a system, such as the test's client, out of all random faults. It is not crashed or paused, its host reaches
     * both sides of a partition, and its journal operations succeed. If it is a cluster member, the split brain
     * resolver may still down it.
     *
     * @param system any incarnation of an actor system of this simulation
     * @throws IllegalArgumentException if the system does not belong to this simulation
     */
    public void exclude(ActorSystem<?> system) {
        world.faults.exclude(world.processes.process(system));
    }

    /**
     * Injects faults from now until {@link #heal}, regardless of where the calls that run the simulation begin and end.
     * Returns immediately. Only the kinds in {@link SimulationSettings#faults()} are injected.
     */
    public void start() {
        world.faults.start();
    }

    /**
     * Ends all random faults, and injects no more until {@link #start}. Runs the simulation for at least a second,
     * until the systems have restarted and all cluster nodes see each other as up and reachable. Call it after starting
     * a cluster, too, to let the cluster form without faults. Faults that the test injected itself remain.
     *
     * @throws LimitReachedException if a cluster has not converged after ten minutes of virtual time
     */
    public void heal() {
        world.runFromTest(world.faults::endAll);
        long deadline = world.deadlineAfter(HEAL_TIMEOUT.toNanos());
        while (true) {
            world.runTo(world.deadlineAfter(HEAL_CHECK_INTERVAL.toNanos()));
            var problems = world.supervisor.problems();
            if (problems.isEmpty()) {
                return;
            }
            if (world.clock.nanos() >= deadline) {
                throw new LimitReachedException(
                        "the cluster did not converge within " + DurationText.of(HEAL_TIMEOUT) + ": "
                                + String.join("; ", problems)
                                + ". Check its seed nodes and its downing provider, and end the faults that the test injected");
            }
        }
    }
}
