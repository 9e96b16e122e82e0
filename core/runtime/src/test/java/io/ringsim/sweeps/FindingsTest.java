package io.ringsim.sweeps;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.testkit.CallingThreadDispatcher;
import akka.testkit.TestActors;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.runtime.SeedRun;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.SimulationSweep;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which outcomes of a sweep are failures and which are findings, and what their reports start with. */
@Tag("agent")
@Tag("full")
class FindingsTest {
    private static final SimulationSweep SWEEP = SimulationSweep.seeds(20);

    /** The message of the sweep's failure, or an empty string, and what it has printed. */
    private record Outcome(String failure, String printed) {}

    private static Outcome run(SimulationSweep sweep, SimulationSweep.Body body) {
        var standard = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            var thrown = catchThrowable(() -> sweep.run(body));
            return new Outcome(
                    thrown == null ? "" : String.valueOf(thrown.getMessage()),
                    printed.toString(StandardCharsets.UTF_8));
        } finally {
            System.setErr(standard);
        }
    }

    private static Behavior<ActorRef<String>> stock() {
        return Behaviors.receiveMessage(order -> {
            order.tell("confirmed");
            return Behaviors.same();
        });
    }

    /** Asks the stock once, and passes on "confirmed", or "rejected" after a timeout. */
    private static Behavior<String> order(String stockName, Consumer<String> result) {
        return Behaviors.setup(order -> {
            order.ask(
                    String.class,
                    order.spawn(stock(), stockName),
                    ofSeconds(3),
                    self -> self,
                    (answer, late) -> late == null ? answer : "rejected");
            return Behaviors.receiveMessage(answer -> {
                result.accept(answer);
                return Behaviors.same();
            });
        });
    }

    private static void orderIsConfirmed(Simulation simulation, String stockName) {
        var results = new ArrayList<String>();
        simulation.start("shop", order(stockName, results::add));
        simulation.runFor(ofMinutes(1));
        assertEquals(List.of("confirmed"), results);
    }

    /** Runs an order that reacts to its timeout as given, in a child of the guardian. */
    private static SimulationSweep.Body onTimeout(Runnable reaction) {
        return simulation -> {
            var results = new ArrayList<String>();
            ActorTestKit.create()
                    .spawn(
                            order("stock", answer -> {
                                if (answer.equals("rejected")) {
                                    reaction.run();
                                }
                                results.add(answer);
                            }),
                            "order");
            simulation.runFor(ofMinutes(1));
            assertThat(results).containsExactly("confirmed");
        };
    }

    @Test
    void anAssertionThatNeedsAPauseIsPrintedAndPasses() {
        var outcome = run(SWEEP, simulation -> orderIsConfirmed(simulation, "stock"));

        assertThat(outcome.failure).isEmpty();
        assertThat(outcome.printed)
                .containsSubsequence(
                        "finding in",
                        "It fails with one pause: stock",
                        "Timeline",
                        "(DEAD LETTER)",
                        "Replay: ",
                        "fails only with a pause of 3",
                        "failOnFindings")
                .doesNotContain("long");
    }

    @Test
    void failOnFindingsTurnsAFindingIntoAFailure() {
        var outcome = run(SWEEP.failOnFindings(true), simulation -> orderIsConfirmed(simulation, "stock"));

        assertThat(outcome.failure).contains("It fails with one pause: stock");
        assertThat(outcome.printed).doesNotContain("finding");
    }

    @Test
    void anAssertionThatAlsoFailsWithoutPausesFailsEverySeed() {
        var outcome = run(SWEEP, simulation -> {
            simulation.start("shop", order("stock", answer -> {}));
            simulation.runFor(ofMinutes(1));
            throw new AssertionError("planned");
        });

        assertThat(outcome.failure).contains("20 of 20 seeds failed");
        assertThat(outcome.printed).doesNotContain("finding");
    }

    @Test
    void anActorThatGivesUpAfterATimeoutIsAFinding() {
        var outcome = run(SWEEP, onTimeout(() -> {
            throw new IllegalStateException("no answer");
        }));

        assertThat(outcome.failure).isEmpty();
        assertThat(outcome.printed).containsSubsequence("order failed after", "no answer", "Then the test failed");
    }

    /** Runs a client that asks a proxy, which asks the order. The client throws if the order's reply is an error. */
    private static SimulationSweep.Body errorReplies(Function<String, StatusReply<String>> reply) {
        return simulation -> {
            var kit = ActorTestKit.create();
            var orders = kit.spawn(Behaviors.<ActorRef<StatusReply<String>>>receive((self, replyTo) -> {
                self.spawn(order("stock", answer -> replyTo.tell(reply.apply(answer))), "order");
                return Behaviors.same();
            }));
            var proxy = kit.spawn(Behaviors.<ActorRef<StatusReply<String>>>receiveMessage(replyTo -> {
                var relay = Behaviors.<StatusReply<String>>receiveMessage(status -> {
                    replyTo.tell(status);
                    return Behaviors.same();
                });
                return Behaviors.setup(self -> {
                    orders.tell(self.spawn(relay, "relay"));
                    return Behaviors.ignore();
                });
            }));
            kit.spawn(Behaviors.<Boolean>setup(client -> {
                client.askWithStatus(String.class, proxy, ofMinutes(1), self -> self, (answer, error) -> error == null);
                return givingUp();
            }));
            simulation.runFor(ofMinutes(1));
        };
    }

    private static Behavior<Boolean> givingUp() {
        return Behaviors.receiveMessage(isConfirmed -> {
            if (!isConfirmed) {
                throw new IllegalStateException("giving up");
            }
            return Behaviors.same();
        });
    }

    @Test
    void anActorThatGivesUpAfterErrorRepliesHavePassedOnATimeoutIsAFinding() {
        var outcome = run(
                SWEEP,
                errorReplies(answer ->
                        answer.equals("rejected") ? StatusReply.error("no stock") : StatusReply.success(answer)));

        assertThat(outcome.failure).isEmpty();
        assertThat(outcome.printed).containsSubsequence("finding in", "giving up", "one pause");
    }

    @Test
    void anActorThatGivesUpAfterAnErrorReplyThatNeedsNoPauseFails() {
        var outcome = run(SWEEP, errorReplies(answer -> StatusReply.error("no stock")));

        assertThat(outcome.failure).contains("giving up", "20 of 20 seeds failed");
    }

    @Test
    void anActorThatGivesUpAfterAPipedStreamHasTimedOutIsAFinding() {
        var outcome = run(SimulationSweep.seeds(60), simulation -> {
            var kit = ActorTestKit.create();
            var stock = kit.spawn(stock(), "stock");
            kit.spawn(Behaviors.<Boolean>setup(client -> {
                var answer = Source.lazyCompletionStage(() ->
                        AskPattern.<ActorRef<String>, String>ask(stock, self -> self, ofMinutes(2), kit.scheduler()));
                client.pipeToSelf(
                        answer.idleTimeout(ofMillis(200)).runWith(Sink.head(), kit.system()),
                        (value, error) -> error == null);
                return givingUp();
            }));
            simulation.runFor(ofMinutes(1));
        });

        assertThat(outcome.failure).isEmpty();
        assertThat(outcome.printed).containsSubsequence("finding in", "giving up");
    }

    @Test
    void aProgrammingErrorFailsEvenIfItNeedsAPauseAndComesBeforeTheAssertion() {
        var outcome = run(SWEEP, onTimeout(() -> new ArrayList<String>().remove(0)));

        assertThat(outcome.failure)
                .containsSubsequence(
                        "order failed after", "IndexOutOfBoundsException", "Then the test failed", "one pause");
    }

    @Test
    void aFindingDoesNotHideALaterSeedThatFailsTheSameAssertionWithoutPauses() {
        var failed = new ArrayList<Boolean>(); // whether each failed run was out of stock
        var outcome = run(SimulationSweep.seeds(60), simulation -> {
            boolean isOutOfStock = SeedRun.current().orElseThrow().settings().seed() == 60;
            var results = new ArrayList<String>();
            simulation.start("shop", order("stock", answer -> results.add(isOutOfStock ? "rejected" : answer)));
            simulation.runFor(ofMinutes(1));
            if (results.contains("rejected")) {
                failed.add(isOutOfStock);
            }
            assertEquals(List.of("confirmed"), results);
        });

        assertThat(failed).startsWith(false);
        assertThat(outcome.failure).contains("1 of 60 seeds failed, first with seed 60", "no delay or fault");
    }

    @Test
    void aViolationInARerunOfAFindingFailsTheTest() {
        var outcome = run(SWEEP, simulation -> {
            orderIsConfirmed(simulation, "stock");
            // Stands for a bug in an order of events that only a rerun with fewer delays reaches.
            var name = SeedRun.current().orElseThrow().name();
            simulation.always("the books balance", !name.contains("shrinking") && !name.contains("failed"));
            simulation.runFor(ofSeconds(1));
        });

        assertThat(outcome.failure).contains("the books balance", "no delay or fault");
        assertThat(outcome.printed).doesNotContain("The test passes");
    }

    @Test
    void aFindingAtTheSameAssertionDoesNotHideAnException() {
        var outcome = run(SimulationSweep.seeds(60), simulation -> {
            boolean isStrict = simulation.randomness().fork("ledger").nextBoolean();
            var results = new ArrayList<String>();
            var kit = ActorTestKit.create();
            var ledger = kit.spawn(Behaviors.<String>receiveMessage(answer -> {
                if (isStrict && answer.equals("rejected")) {
                    throw new IllegalStateException("unknown order");
                }
                results.add(answer);
                return Behaviors.same();
            }));
            kit.spawn(order("stock", ledger::tell));
            simulation.runFor(ofMinutes(1));
            assertThat(results).containsExactly("confirmed");
        });

        assertThat(outcome.failure).contains("unknown order");
        assertThat(outcome.printed).contains("finding in").doesNotContain("failed after");
    }

    @Test
    void anAssertionAfterAHandledExceptionIsReportedSeparately() {
        var outcome = run(SWEEP, simulation -> {
            var worker = Behaviors.<Boolean>receiveMessage(isBroken -> {
                if (isBroken) {
                    throw new IllegalStateException("broken");
                }
                return Behaviors.same();
            });
            simulation
                    .start("shop", Behaviors.supervise(worker).onFailure(SupervisorStrategy.resume()))
                    .tell(simulation.randomness().fork("test").nextBoolean());
            simulation.run();
            throw new AssertionError("planned");
        });

        assertThat(outcome.failure)
                .containsSubsequence("this way", "this way")
                .containsOnlyOnce("Exceptions that supervisors handled");
    }

    @Test
    void aCounterInANameChangesNeitherTheSeedsNorTheReport() {
        var counter = new AtomicInteger(100);
        var strict = SWEEP.failOnFindings(true).named("counting");

        var counted = run(strict, simulation -> orderIsConfirmed(simulation, "stock" + counter.incrementAndGet()));
        var fixed = run(strict, simulation -> orderIsConfirmed(simulation, "stock000"));

        assertThat(counted.failure.replaceAll("stock\\d+", "stock000"))
                .isEqualTo(fixed.failure.replace("counting.2", "counting")) // the name of the second execution
                .contains("Diverges");
    }

    @Test
    void aCounterInTheNameOfAReferenceInsideAMessageIsNoDivergence() {
        var counter = new AtomicInteger();
        var outcome = run(SWEEP, simulation -> {
            var kit = ActorTestKit.create();
            var received = new ArrayList<Object>();
            var list = kit.spawn(
                    Behaviors.receiveMessage(item -> {
                        received.add(item);
                        return Behaviors.same();
                    }),
                    "list");
            list.tell(List.of(kit.spawn(Behaviors.empty(), "idle" + counter.incrementAndGet())));
            simulation.run();
            list.tell(List.of(simulation.randomness().fork("test").nextBoolean()));
            simulation.run();
            assertThat(received).endsWith(List.of(true));
        });

        assertThat(outcome.failure).contains("here: list receives [false]");
    }

    @Test
    void recordingAnActorOnTheCallingThreadDoesNotChangeTheRun() {
        for (int seed = 1; seed <= 5; seed++) {
            var settings = SimulationSettings.defaults()
                    .seed(seed)
                    .delays(Delays.HARSH)
                    .policy(SchedulingPolicy.PRIORITIES);
            assertEquals(
                    traceAfterATestActor(settings), traceAfterATestActor(settings.recorder(Recorder.ofMessages())));
        }
    }

    private static long traceAfterATestActor(SimulationSettings settings) {
        try (var simulation = Simulation.with(settings)) {
            var system = akka.actor.ActorSystem.create("shop");
            system.actorOf(TestActors.blackholeProps().withDispatcher(CallingThreadDispatcher.Id()))
                    .tell("hello", akka.actor.ActorRef.noSender());
            for (int i = 0; i < 3; i++) {
                Adapter.spawnAnonymous(system, order("stock", answer -> {}));
            }
            simulation.runFor(ofMinutes(1));
            return simulation.trace().hash();
        }
    }

    @Test
    void aReportListsWhoIsWaiting() {
        var outcome = run(SimulationSweep.seeds(1), simulation -> {
            var kit = ActorTestKit.create();
            var gate = new CountDownLatch(1);
            var guard = kit.spawn(
                    Behaviors.<String>receiveMessage(visitor -> {
                        gate.await();
                        return Behaviors.same();
                    }),
                    "guard");
            kit.spawn(
                    Behaviors.<String>setup(visitor -> {
                        guard.tell("ann");
                        visitor.ask(String.class, guard, ofMinutes(1), self -> "bob", (answer, late) -> "done");
                        return Behaviors.ignore();
                    }),
                    "visitor");
            kit.createTestProbe().expectMessage("bob");
        });

        assertThat(outcome.failure)
                .contains(
                        "guard is blocked in CountDownLatch.await",
                        "visitor has waited for 3s",
                        "guard has yet to process bob");
    }
}
