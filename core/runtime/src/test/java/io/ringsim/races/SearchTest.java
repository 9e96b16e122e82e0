package io.ringsim.races;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Injection;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import scala.concurrent.Future;

/** Tests that the seeds find races late in a run, beside the test's own timers, and within a turn. */
@Tag("agent")
class SearchTest {
    private static SimulationSettings settings(long seed) {
        return SimulationSettings.defaults()
                .seed(seed)
                .policy(SchedulingPolicy.MIXED)
                .delays(Delays.MILD);
    }

    private static <T> T run(SimulationSettings settings, Function<Simulation, T> program) {
        try (var simulation = Simulation.with(settings)) {
            return program.apply(simulation);
        }
    }

    /** Returns the first seed for which the program returns true. */
    private static long find(Function<Simulation, Boolean> program) {
        return LongStream.rangeClosed(1, 100)
                .filter(seed -> run(settings(seed), program))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no seed found the race"));
    }

    private record Query(ActorRef<String> replyTo) {}

    private record Charge(ActorRef<String> replyTo) {}

    /** A till sends some queries to a bank, and then one charge. Returns whether the charge timed out. */
    static boolean chargeTimesOut(int queries) {
        var kit = ActorTestKit.create("shop");
        var timedOut = kit.<Boolean>createTestProbe();
        var bank = kit.spawn(
                Behaviors.receiveMessage(request -> {
                    var replyTo = request instanceof Query query ? query.replyTo : ((Charge) request).replyTo;
                    replyTo.tell("ok");
                    return Behaviors.same();
                }),
                "bank");
        var till = kit.spawn(
                Behaviors.<Object>receive((context, message) -> {
                    if (message instanceof Boolean isLate) {
                        timedOut.ref().tell(isLate);
                    } else if (message instanceof Integer left && left > 0) {
                        context.ask(String.class, bank, ofSeconds(3), Query::new, (ok, late) -> left - 1);
                    } else {
                        context.ask(String.class, bank, ofSeconds(3), Charge::new, (ok, late) -> late != null);
                    }
                    return Behaviors.same();
                }),
                "till");
        till.tell(queries);
        return timedOut.receiveMessage(ofMinutes(2));
    }

    @Tag("full")
    @Test
    void findsATimeoutAfterManyAsks() {
        assertThat(find(simulation -> chargeTimesOut(1_000))).isPositive();
    }

    @Tag("full")
    @Test
    void onePauseReproducesTheFailureWithoutTheOtherInjections() {
        Function<Simulation, Boolean> program = simulation -> chargeTimesOut(10);
        var failing = settings(find(program));
        var injected = run(failing, simulation -> {
            assertThat(program.apply(simulation)).isTrue();
            return simulation.injections();
        });

        assertThat(run(failing.injections(any -> false), program)).isFalse();
        assertThat(injected)
                .filteredOn(one -> one.kind() == Injection.Kind.PAUSE)
                .anyMatch(pause -> run(failing.injections(one -> one.id().equals(pause.id())), program));
    }

    @Test
    void aTimerOfTheTestDoesNotHideARace() {
        assertThat(find(simulation -> {
                    var order = new ArrayList<String>();
                    var system = simulation.start("rows", Behaviors.<String>receive((context, read) -> {
                        context.getExecutionContext().execute(() -> order.add(read));
                        return Behaviors.same();
                    }));
                    system.tell("read");
                    system.scheduler().scheduleOnce(ofSeconds(1), () -> order.add("close"), system.executionContext());
                    simulation.runFor(ofSeconds(5));
                    return order.equals(List.of("close", "read"));
                }))
                .isPositive();
    }

    enum Submission {
        DISPATCHER,
        COMMON_POOL,
        STAGE,
        EXECUTOR,
        THREAD,
        SCALA_FUTURE;

        @SuppressWarnings("FutureReturnValueIgnored") // the tasks report through a list
        void submit(ActorContext<?> context, Runnable task) {
            switch (this) {
                case DISPATCHER -> CompletableFuture.runAsync(task, context.getExecutionContext());
                case COMMON_POOL -> CompletableFuture.runAsync(task);
                case STAGE -> CompletableFuture.completedFuture(1).thenRunAsync(task);
                case EXECUTOR -> Executors.newSingleThreadExecutor().execute(task);
                case THREAD -> new Thread(task).start();
                case SCALA_FUTURE ->
                    Future.apply(
                            () -> {
                                task.run();
                                return Done.done();
                            },
                            context.getExecutionContext());
            }
        }
    }

    private static void inTurn(Simulation simulation, Consumer<ActorContext<String>> body) {
        simulation
                .start("app", Behaviors.<String>receive((context, go) -> {
                    body.accept(context);
                    return Behaviors.same();
                }))
                .tell("go");
        simulation.run();
    }

    @ParameterizedTest
    @EnumSource
    void aTaskMayStartBeforeItsSubmitterContinues(Submission submission) {
        assertThat(find(simulation -> {
                    var order = new CopyOnWriteArrayList<String>();
                    inTurn(simulation, context -> {
                        submission.submit(context, () -> order.add("task"));
                        order.add("submitter");
                    });
                    return order.equals(List.of("task", "submitter"));
                }))
                .isPositive();
    }

    @Test
    void aRecipientMayRunBeforeItsSenderContinues() {
        assertThat(find(simulation -> {
                    var order = new CopyOnWriteArrayList<String>();
                    var recipient = simulation.start("other", Behaviors.<String>receiveMessage(message -> {
                        order.add(message);
                        return Behaviors.same();
                    }));
                    simulation.run();
                    inTurn(simulation, context -> {
                        recipient.tell("recipient");
                        order.add("sender");
                    });
                    return order.equals(List.of("recipient", "sender"));
                }))
                .isPositive();
    }

    private static final ThreadLocal<String> LOCAL = ThreadLocal.withInitial(() -> "task");

    @SimulationTest(seeds = 12, failOnFindings = true)
    void aTaskThatStartsAtOnceRespectsLocksAndThreadLocals(Simulation simulation) {
        var submission = simulation.randomness().fork("test").pick(List.of(Submission.values()));
        var seen = new ConcurrentHashMap<String, String>();
        var set = new ConcurrentHashMap<String, String>();
        Consumer<String> read = key -> seen.put(key, set.getOrDefault(key, "too early"));
        var monitor = new Object();
        var lock = new ReentrantLock();
        var future = new CompletableFuture<String>();

        inTurn(simulation, context -> {
            synchronized (monitor) {
                submission.submit(context, () -> {
                    synchronized (monitor) {
                        read.accept("monitor");
                    }
                });
                set.put("monitor", "task");
            }
            locked(lock, () -> {
                submission.submit(context, () -> locked(lock, () -> read.accept("lock")));
                set.put("lock", "task");
            });
            seen.computeIfAbsent("map", key -> {
                submission.submit(context, () -> seen.put(key, "task"));
                return "submitter";
            });
            LOCAL.set("submitter");
            submission.submit(context, () -> seen.put("local", LOCAL.get()));
            LOCAL.remove();
            submission.submit(context, () -> seen.put("blocked", future.join()));
            future.complete("task");
        });

        assertThat(seen.values()).hasSize(5).containsOnly("task");
    }

    private static void locked(ReentrantLock lock, Runnable body) {
        lock.lock();
        try {
            body.run();
        } finally {
            lock.unlock();
        }
    }
}
