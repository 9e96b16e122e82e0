package io.ringsim.bench.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.BareLoop;
import io.ringsim.bench.harness.Quiet;
import io.ringsim.runtime.Simulation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;

/** A workload of actor pairs, each of which sends one message back and forth. */
record PingPong(int pairs, int roundTrips) {
    private record Ball(int hitsLeft, ActorRef<Ball> from) {}

    private long messages() {
        return 2L * pairs * roundTrips;
    }

    /** Returns the workload as actors in a simulation. */
    Alternation.Load simulated() {
        return () -> {
            var simulation = Simulation.seeded(42);
            var system = simulation.start("ping-pong", guardian(() -> {}), Quiet.CONFIG);
            simulation.run();
            return new Alternation.Work() {
                @Override
                public long run() {
                    system.tell("serve");
                    simulation.run();
                    return messages();
                }

                @Override
                public void finish() {
                    simulation.leave();
                }
            };
        };
    }

    /** Returns the workload as actors on Akka's default dispatcher, with real threads. */
    Alternation.Load real() {
        return () -> {
            var finishedPairs = new CountDownLatch(pairs);
            var system = ActorSystem.create(guardian(finishedPairs::countDown), "ping-pong", Quiet.CONFIG);
            return new Alternation.Work() {
                @Override
                public long run() {
                    system.tell("serve");
                    Quiet.await(finishedPairs);
                    return messages();
                }

                @Override
                public void finish() {
                    system.terminate();
                    system.getWhenTerminated().toCompletableFuture().join();
                }
            };
        };
    }

    private Behavior<String> guardian(Runnable onFinished) {
        return Behaviors.setup(context -> {
            var servers = new ArrayList<ActorRef<Ball>>();
            for (int i = 0; i < pairs; i++) {
                var returner = context.spawn(player(onFinished), "returner-" + i);
                servers.add(context.spawn(server(returner, onFinished), "server-" + i));
            }
            return Behaviors.receiveMessage(serve -> {
                servers.forEach(server -> server.tell(new Ball(2 * roundTrips, server)));
                return Behaviors.same();
            });
        });
    }

    private static Behavior<Ball> server(ActorRef<Ball> returner, Runnable onFinished) {
        return Behaviors.receive((context, ball) -> hit(ball, returner, context.getSelf(), onFinished));
    }

    private static Behavior<Ball> player(Runnable onFinished) {
        return Behaviors.receive((context, ball) -> hit(ball, ball.from(), context.getSelf(), onFinished));
    }

    private static Behavior<Ball> hit(Ball ball, ActorRef<Ball> to, ActorRef<Ball> self, Runnable onFinished) {
        if (ball.hitsLeft() == 0) {
            onFinished.run();
        } else {
            to.tell(new Ball(ball.hitsLeft() - 1, self));
        }
        return Behaviors.same();
    }

    /** Returns the workload as tasks of a bare priority queue. */
    Alternation.Load bare() {
        return () -> {
            var loop = new BareLoop();
            return () -> {
                for (int i = 0; i < pairs; i++) {
                    loop.schedule(0, () -> hit(loop, 2 * roundTrips));
                }
                return loop.runUntil(0);
            };
        };
    }

    private static void hit(BareLoop loop, int hitsLeft) {
        if (hitsLeft > 0) {
            loop.schedule(0, () -> hit(loop, hitsLeft - 1));
        }
    }

    /** Returns the workload as tasks of a FIFO queue without a clock. */
    Alternation.Load queue() {
        return () -> {
            var queue = new ArrayDeque<Runnable>();
            return () -> {
                for (int i = 0; i < pairs; i++) {
                    queue.add(() -> hit(queue, 2 * roundTrips));
                }
                long executed = 0;
                for (var next = queue.poll(); next != null; next = queue.poll()) {
                    next.run();
                    executed++;
                }
                return executed;
            };
        };
    }

    private static void hit(ArrayDeque<Runnable> queue, int hitsLeft) {
        if (hitsLeft > 0) {
            queue.add(() -> hit(queue, hitsLeft - 1));
        }
    }
}
