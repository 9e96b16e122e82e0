package io.ringsim.bench.runtime;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.bench.harness.Quiet;
import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.Simulation;
import io.ringsim.workload.Percentiles;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Measures the heap footprint of an idle actor, including its name, its path and its entry in the actor hierarchy. */
record IdleNode(int actors) {
    private static final int CHILDREN_PER_PARENT = 1_000;

    /** Returns the bytes per actor in a simulation. */
    Percentiles<Double> simulated(int rounds) {
        List<Double> samples = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            var simulation = Simulation.seeded(42);
            var system = simulation.start("idle", guardian(() -> {}), Quiet.CONFIG);
            simulation.run();
            long before = measureUsedHeap();
            system.tell("spawn");
            simulation.run();
            samples.add((measureUsedHeap() - before) / (double) actors);
            simulation.leave();
        }
        return new Percentiles<>(samples);
    }

    /** Returns the bytes per actor in a real ActorSystem. */
    @RealWorld("is the baseline")
    Percentiles<Double> real(int rounds) {
        List<Double> samples = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            var started = new CountDownLatch(actors);
            var system = ActorSystem.create(guardian(started::countDown), "idle", Quiet.CONFIG);
            long before = measureUsedHeap();
            system.tell("spawn");
            Quiet.await(started);
            samples.add((measureUsedHeap() - before) / (double) actors);
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
        return new Percentiles<>(samples);
    }

    private Behavior<String> guardian(Runnable onStarted) {
        return Behaviors.receive((context, spawn) -> {
            for (int i = 0; i < actors; i += CHILDREN_PER_PARENT) {
                context.spawn(parent(onStarted), "parent-" + i);
            }
            return Behaviors.same();
        });
    }

    private static Behavior<Void> parent(Runnable onStarted) {
        return Behaviors.setup(context -> {
            for (int i = 0; i < CHILDREN_PER_PARENT; i++) {
                context.spawn(node(onStarted), "node-" + i);
            }
            return Behaviors.empty();
        });
    }

    private static Behavior<String> node(Runnable onStarted) {
        return Behaviors.setup(context -> {
            onStarted.run();
            return Behaviors.receiveMessage(message -> Behaviors.same());
        });
    }

    private static long measureUsedHeap() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
