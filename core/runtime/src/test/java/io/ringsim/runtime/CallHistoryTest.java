package io.ringsim.runtime;

import static io.ringsim.runtime.KeyValueCall.compareAndSet;
import static io.ringsim.runtime.KeyValueCall.get;
import static io.ringsim.runtime.KeyValueCall.put;
import static io.ringsim.runtime.KeyValueCall.read;
import static io.ringsim.runtime.KeyValueCall.remove;
import static io.ringsim.runtime.KeyValueCall.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import akka.Done;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the verdicts and the reports of histories that the test writes by hand. */
class CallHistoryTest {
    private record Add(int amount) {}

    private record Reply(int value) {}

    private static final Model<Integer, Add, Integer> COUNTER =
            Model.of(0, (sum, add) -> sum + add.amount, (sum, add) -> sum + add.amount);

    /** Appends a number and returns null, or reads the log if the number is 0. */
    private static final Model<List<Integer>, Integer, Object> LOG = Model.of(
            List.of(),
            (log, entry) -> entry == 0
                    ? log
                    : Stream.concat(log.stream(), Stream.of(entry)).toList(),
            (log, entry) -> entry == 0 ? log : null);

    private final Simulation simulation = Simulation.seeded(1);

    @AfterEach
    void close() {
        simulation.close();
    }

    /** Records a call that takes a millisecond. */
    private <C, R> void call(CallHistory<C, R> history, String client, C call, @Nullable R result) {
        var begun = history.begin(client, call);
        simulation.runFor(Duration.ofMillis(1));
        begun.returned(result);
    }

    private static String report(CallHistory<?, ?> history) {
        return String.valueOf(catchThrowableOfType(AssertionError.class, history::assertLinearizable)
                .getMessage());
    }

    @Test
    void aMapHasSeparateKeysThatStartWithoutAValue() {
        var history = simulation.history(Model.map());

        call(history, "ann", put("a", 1), Done.getInstance());
        call(history, "bob", get("b"), Optional.empty());
        call(history, "bob", compareAndSet("b", null, 2), true);
        call(history, "bob", compareAndSet("a", 2, 3), false);
        call(history, "ann", get("a"), Optional.of(1));
        call(history, "ann", remove("b"), null);
        call(history, "bob", get("b"), Optional.empty());

        history.assertLinearizable();
    }

    @Test
    void aStaleReadShowsTheOldWriteTheNewWriteAndTheRead() {
        var history = simulation.history(Model.map());
        for (int value = 1; value <= 100; value++) {
            call(history, "ann", put("a", value), null);
            call(history, "bob", get("a"), Optional.of(value));
        }

        call(history, "eve", get("a"), Optional.of(99));
        call(history, "ann", put("a", 101), null);

        assertThat(report(history)).isEqualTo("""
            the history is not linearizable: these 3 calls on key a cannot be ordered, even without the results of 199 other calls.

              client  call         result        start (s)  end (s)
              ann     put(a, 99)   Done          0.196000   0.197000  [--]
              ann     put(a, 100)  Done          0.198000   0.199000        [--]
              eve     get(a)       Optional[99]  0.200000   0.201000              [--]

            For get(a) by eve, the model allows Optional[100].""");
    }

    @Test
    void aWriteThatTimedOutAndWasReadIsShownForContext() {
        var history = simulation.history(Model.register(0));

        history.begin("ann", write(1)).unknown();
        call(history, "bob", read(), Optional.of(1));
        call(history, "bob", read(), Optional.of(0));

        assertThat(report(history)).contains("""
              ann     write(1)  unknown      0.000000             [-------------->  (for context)
              bob     read()    Optional[1]  0.000000   0.001000     [--]
              bob     read()    Optional[0]  0.001000   0.002000           [--]
            """);
    }

    @Test
    void aValueThatNoCallWroteIsOneCall() {
        var history = simulation.history(Model.register(0));

        call(history, "ann", write(1), null);
        call(history, "bob", read(), Optional.of(7));

        assertThat(report(history)).contains("this call cannot have its result").doesNotContain("write(1)");
    }

    @Tag("full")
    @Test
    void aLostUpdateAfterHundredsOfCallsStartsFromTheirState() {
        var history = simulation.history(COUNTER);
        int sum = 0;
        for (int amount = 1; amount <= 300; amount++) {
            sum += amount;
            call(history, "ann", new Add(amount), sum);
        }

        call(history, "ann", new Add(7), sum + 7);
        call(history, "bob", new Add(2), sum + 2);

        assertThat(report(history)).isEqualTo("""
            the history is not linearizable: after 300 earlier calls, which can end in state 45150, these 2 calls cannot be ordered.

              client  call           result  start (s)  end (s)
              ann     Add[amount=7]  45157   0.300000   0.301000  [--]
              bob     Add[amount=2]  45152   0.301000   0.302000        [--]

            For Add[amount=2] by bob, the model allows 45159.""");
    }

    @Test
    void aLongValueKeepsItsEnd() {
        Model<String, String, String> text =
                Model.of("", String::concat, (state, call) -> call.isEmpty() ? state : "ok");
        var history = simulation.history(text);
        for (int i = 0; i < 200; i++) {
            call(history, "ann", "x", "ok");
        }

        call(history, "bob", "", "x".repeat(198) + "y");

        assertThat(report(history)).contains("this call", "xxx...xxx", "xxxy").doesNotContain("looks the same");
    }

    @Test
    void aLostIncrementWithoutAResultShowsTheLastCalls() {
        Model<Integer, String, Integer> counter = Model.of(
                0, (sum, call) -> call.equals("get") ? sum : sum + 1, (sum, call) -> call.equals("get") ? sum : null);
        var history = simulation.history(counter);
        for (int i = 0; i < 200; i++) {
            call(history, "ann", "increment", null);
        }

        call(history, "bob", "get", 199);

        assertThat(report(history))
                .contains(
                        "after 198 earlier calls, which can end in state 198, these 3 calls", "the model allows 200.");
    }

    @Test
    void aFailedCallHasNoEffectAndTheReportSaysIfItSeemsToHaveOne() {
        var history = simulation.history(Model.register(0));

        history.begin("ann", write(1)).failed();
        call(history, "bob", read(), Optional.of(1));

        assertThat(report(history))
                .endsWith("The results are correct if write(1) by ann took effect despite failed().");
    }

    @Test
    void aProgrammingErrorIsNoUnknownOutcome() {
        var history = simulation.history(Model.register(0));

        history.record("ann", read(), () -> CompletableFuture.failedStage(new ClassCastException("a reply")));

        assertThatThrownBy(history::assertLinearizable).hasMessageContaining("read() threw java.lang.ClassCast");
    }

    @Test
    void aStageThatFailsOrNeverCompletesMayTakeEffectLater() {
        var history = simulation.history(Model.register(0));
        var timeout = new TimeoutException();

        var failed = history.record("ann", write(1), () -> CompletableFuture.failedStage(timeout));
        history.record("ann", write(2), () -> new CompletableFuture<Done>());
        for (int value : List.of(0, 2, 1)) {
            history.record("bob", read(), () -> CompletableFuture.completedStage(Optional.of(value)));
        }

        history.assertLinearizable();
        assertThat(failed.handle((value, thrown) -> thrown)
                        .toCompletableFuture()
                        .join())
                .isSameAs(timeout);
    }

    @Test
    void eventsOfOneInstantKeepTheirOrder() {
        var history = simulation.history(Model.register(0));
        var reply = new CompletableFuture<Done>();

        history.record("ann", write(1), () -> reply)
                .thenRun(() -> history.begin("ann", read()).returned(Optional.of(0)));
        reply.complete(Done.getInstance());

        assertThat(report(history)).contains("these 2 calls cannot be ordered");
    }

    @Test
    void aCallHasOneOutcomeButAReplyMayFollowATimeout() {
        var call = simulation.history(Model.register(0)).begin("ann", write(1));

        call.unknown();
        call.returned(null);

        assertThatThrownBy(call::failed).hasMessageContaining("write(1) by ann already has an outcome");
    }

    @Test
    void dozensOfTimeoutsLeaveARegisterDecided() {
        var history = simulation.history(Model.register(0)).stateLimit(20_000);
        for (int value = 1; value <= 60; value++) {
            history.begin("ann", write(-value)).unknown();
            history.begin("ann", read()).unknown();
            call(history, "bob", write(value), null);
            call(history, "bob", read(), Optional.of(value % 2 == 0 ? value : -value));
        }
        history.assertLinearizable();

        call(history, "bob", read(), Optional.of(59));

        assertThat(report(history)).contains("is not linearizable");
    }

    private void loseAnEntryAfterSixTimeouts(CallHistory<Integer, Object> history) {
        for (int entry = 1; entry <= 6; entry++) {
            history.begin("ann", entry).unknown();
        }
        call(history, "ann", 7, null);
        call(history, "bob", 0, List.of());
    }

    @Test
    void aSearchThatReachesItsLimitFailsAsUndecided() {
        var history = simulation.history(LOG).stateLimit(100);
        loseAnEntryAfterSixTimeouts(history);

        assertThat(report(history))
                .startsWith("the history is undecided: the search reached its limit of 100 states")
                .contains("6 unknown outcomes", "0 by bob, which returned [] at 0.002000 s", "history.stateLimit");
        assertThat(report(history.stateLimit(100_000))).startsWith("the history is not linearizable");
    }

    @Test
    void aViolationWinsOverAnUndecidedKey() {
        var history = simulation.history(LOG.partitionedBy(entry -> entry < 0)).stateLimit(100);
        loseAnEntryAfterSixTimeouts(history);

        call(history, "eve", -1, "wrong");

        assertThat(report(history)).startsWith("the history is not linearizable: this call on key true");
    }

    @Test
    void aBuiltInModelNamesTheTypeThatItNeeds() {
        var bare = simulation.history(Model.map());
        var reply = simulation.history(Model.map());
        var keyless = simulation.history(Model.map());
        var keyed = simulation.history(Model.register(0));

        call(bare, "ann", get("a"), 1);
        call(reply, "ann", put("a", 1), new Reply(1));
        keyless.begin("ann", read());
        keyed.begin("ann", get("a"));

        assertThat(report(bare))
                .contains("cannot be checked", "get(a) must be of type Optional, but is 1 of type Integer");
        assertThat(report(reply)).contains("put(a, 1) must be of type Done (or null), but is Reply[value=1]");
        assertThat(report(keyless)).contains("read() has no key");
        assertThat(report(keyed)).contains("get(a) has a key");
        assertThatThrownBy(() -> compareAndSet(Optional.of(1), 2)).hasMessageContaining("pass the value itself");
    }

    @Test
    void aReportPointsOutAValueThatCannotBeEqual() {
        var wider = simulation.history(Model.register(1));
        var array = simulation.history(Model.register(new byte[] {1}));

        call(wider, "ann", read(), Optional.of(1L));
        call(array, "ann", read(), Optional.of(new byte[] {1}));

        assertThat(report(wider)).endsWith("The recorded value is of type Long, and the model's of type Integer.");
        assertThat(report(array)).endsWith("The recorded result looks the same, but equals returns false.");
    }

    @Test
    void aModelMustNotModifyItsState() {
        Model<List<Integer>, Integer, Boolean> mutating = Model.of(new ArrayList<>(), (log, entry) -> log, List::add);
        var history = simulation.history(mutating);

        call(history, "ann", 1, true);

        assertThat(report(history)).contains("cannot be checked", "the model has modified a state");
    }

    @Test
    void closingChecksTheCallsSinceTheLastCheck() {
        var history = simulation.history(COUNTER);
        call(history, "ann", new Add(1), 1);
        history.assertLinearizable();

        call(history, "ann", new Add(1), 1);

        assertThatThrownBy(simulation::close).hasMessageContaining("is not linearizable");
    }

    @Test
    void aResultFromAnotherThreadIsAViolation() throws InterruptedException {
        var reply = new CompletableFuture<Integer>();
        simulation.history(COUNTER).record("ann", new Add(1), () -> reply);

        var thread = new Thread(() -> reply.complete(1));
        thread.start();
        thread.join();

        assertThatThrownBy(simulation::close)
                .isInstanceOf(WorldViolationException.class)
                .hasMessageContaining("a call or result for the history came from thread");
    }
}
