package io.ringsim.runtime;

import io.ringsim.runtime.StepAssertions.Violated;
import io.ringsim.runtime.inspect.MessageText;
import io.ringsim.runtime.linearizability.CallOverlap;
import io.ringsim.runtime.linearizability.HistoryChecker;
import io.ringsim.runtime.linearizability.RecordedCall;
import io.ringsim.runtime.linearizability.RecordedCall.Moment;
import io.ringsim.runtime.linearizability.RecordedCall.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls that clients made to a system, with a check that their results are linearizable: that each call appears to
 * take effect at one instant between its start and its end, as a {@link Model} specifies. Create one with
 * {@link Simulation#history}.
 *
 * <pre>{@code
 * interface Store {
 *     CompletionStage<Optional<Integer>> get(String key);
 * }
 *
 * void checkRead(Simulation simulation, Store store) {
 *     var history = simulation.history(Model.map());
 *     history.record("reader", KeyValueCall.get("x"), () -> store.get("x"));
 *     simulation.runFor(Duration.ofMinutes(1));
 *     history.assertLinearizable();
 * }
 * }</pre>
 *
 * <p>A call whose outcome is unknown, such as one that timed out, may take effect once at any later time, or never.
 * Events are ordered as they were recorded, also within one virtual instant.
 *
 * <p>Only calls that overlap can show a race, so make them with {@link ConcurrentClients}. A warning is printed to standard
 * error if fewer than 10% of at least 20 calls contended. Calls in flight also attract {@linkplain RandomFaults random faults}.
 *
 * <p>The search is exponential in the number of concurrent calls, and for some models in the number of unknown outcomes.
 * With 300 calls on one key, the default {@linkplain #stateLimit(int) limit} was enough for:
 *
 * <ul>
 *   <li>a register or map with unique values: 8 concurrent clients and 50 unknown updates;
 *   <li>a counter: 5 clients and 50 unknown increments, or 20 if their amounts differ;
 *   <li>a log or a queue: 3 clients and 20 unknown updates if the history is linearizable. With more than 6 (log) or 2
 *       (queue), a violation may be reported as undecided.
 * </ul>
 *
 * <p>Not thread-safe: only the test, and the actors and tasks of its simulation, may use a history. A call or result from
 * another thread is a {@link WorldViolationException}.
 *
 * @param <C> the type of the calls
 * @param <R> the type of the results
 */
public final class CallHistory<C, R extends @Nullable Object> {
    /**
     * A call that has begun. Its outcome is unknown until {@link #returned} or {@link #failed} is called. After that,
     * all methods throw {@code IllegalStateException}.
     *
     * @param <R> the type of the result
     */
    public static final class Call<R extends @Nullable Object> {
        private final CallHistory<?, R> history;
        private final int index;

        private Call(CallHistory<?, R> history, int index) {
            this.history = history;
            this.index = index;
        }

        /** Records that the call has returned now, with the given result. */
        public void returned(@Nullable R result) {
            history.end(index, Outcome.RETURNED, result);
        }

        /** Records that the call certainly had no effect, and never will. That is not true of a timeout. */
        public void failed() {
            history.end(index, Outcome.FAILED, null);
        }

        /** Records that the client has stopped waiting. A late reply may still be passed to {@link #returned}. */
        public void unknown() {
            history.end(index, Outcome.UNKNOWN, null);
        }
    }

    private final World world;
    private final String name;
    private final Model<?, C, R> model;
    private final List<RecordedCall<C>> calls = new ArrayList<>();
    private final BitSet inFlight = new BitSet(); // the indexes of the calls for which a client is waiting
    CallOverlap overlap = new CallOverlap(); // how much the calls overlapped at the last search
    private int stateLimit = 200_000;
    private int nextEventNumber;
    private boolean isChecked; // whether the history is unchanged since the last check
    private @Nullable Violated failure; // the result of the last check

    /** The first programming error that failed a call. It would otherwise pass unnoticed as an unknown outcome. */
    private @Nullable Violated defect;

    CallHistory(World world, String name, Model<?, C, R> model) {
        this.world = world;
        this.name = name;
        this.model = Objects.requireNonNull(model, "model");
        observeCoverage();
    }

    /**
     * Records a call that starts now, and ends when its stage completes. If the stage completes exceptionally or not at
     * all, the outcome is unknown. A programming error, such as a {@code ClassCastException}, also fails the check. Does
     * not block.
     *
     * @param client the name of the caller in reports; a client may have several calls in progress
     * @param request sends the request; it is called once, after the start has been recorded
     * @return a stage that completes like the request's, after the outcome has been recorded
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback passes every outcome to the returned stage
    public <T extends R> CompletionStage<T> record(String client, C call, Supplier<CompletionStage<T>> request) {
        var startedCall = begin(client, call);
        var recorded = new CompletableFuture<T>();
        Stages.direct(request.get()).whenComplete((value, thrown) -> {
            if (thrown == null) {
                startedCall.returned(value);
                recorded.complete(value);
            } else {
                startedCall.unknown();
                rememberIfDefect(call, thrown);
                recorded.completeExceptionally(thrown);
            }
        });
        return recorded;
    }

    private void rememberIfDefect(C call, Throwable thrown) {
        var cause = TestIdentity.rootCause(thrown);
        if (defect == null && TestIdentity.isDefect(cause)) {
            defect = new Violated("a call of " + name, "failed: " + call + " threw " + cause, cause);
        }
    }

    /**
     * Records a call that starts now. Call this before sending the request.
     *
     * @param client the name of the caller in reports; a client may have several calls in progress
     * @return the handle that records the outcome
     */
    public Call<R> begin(String client, C call) {
        Objects.requireNonNull(client, "client");
        Objects.requireNonNull(call, "call");
        calls.add(new RecordedCall<>(client, call, advanceMoment(), Moment.NEVER, Outcome.UNKNOWN, null));
        inFlight.set(calls.size() - 1);
        world.faults.onCallStart();
        var recorder = world.recorder;
        if (recorder != null) {
            recorder.addEvent(client, "calls " + recorder.format(call), Recorder.Mark.CALL);
        }
        return new Call<>(this, calls.size() - 1);
    }

    private void end(int index, Outcome outcome, @Nullable R result) {
        var now = advanceMoment();
        var call = calls.get(index);
        if (call.outcome() != Outcome.UNKNOWN) {
            throw new IllegalStateException(
                    call.describe(MessageText::of) + " already has an outcome; begin a new call for each request");
        }
        if (inFlight.get(index)) {
            inFlight.clear(index);
            world.faults.onCallEnd();
        }
        if (outcome != Outcome.UNKNOWN) {
            calls.set(index, call.withOutcome(now, outcome, result));
        }
        var recorder = world.recorder;
        if (recorder != null) {
            var ending = switch (outcome) {
                case RETURNED -> " returns " + recorder.format(result);
                case FAILED -> " fails without effect";
                case UNKNOWN -> " has an unknown outcome";
            };
            recorder.addEvent(call.client(), recorder.format(call.call()) + ending, Recorder.Mark.CALL);
        }
    }

    /** Numbers the start or end of a call that is being recorded, and invalidates the result of the last check. */
    private Moment advanceMoment() {
        if (!world.isRunningThread()) {
            throw world.pendingErrors.recordExternalCall("a call or result for " + name);
        }
        isChecked = false;
        return new Moment(nextEventNumber++, world.clock.now());
    }

    /**
     * Sets the number of states that the search may store for each key. Time and memory grow in proportion.
     *
     * @param states the limit; 200,000 by default, which takes a few seconds to reach
     * @return this history
     * @throws IllegalArgumentException if the limit is less than 1
     */
    public CallHistory<C, R> stateLimit(int states) {
        if (states < 1) {
            throw new IllegalArgumentException("the state limit must be at least 1, not " + states);
        }
        stateLimit = states;
        isChecked = false;
        return this;
    }

    /**
     * Checks the calls that have been recorded so far. Blocks during the search, and takes no virtual time. In a sweep, a
     * failure fails the test even if the test catches the error, or if the failure needs a pause.
     *
     * @throws AssertionError if the history is not linearizable, with the calls that cannot be ordered; if the search
     *     reaches its {@linkplain #stateLimit(int) limit}; or if the model throws an exception or rejects a call or result
     */
    public void assertLinearizable() {
        var violation = check();
        if (violation.isPresent()) {
            throw world.conditions.fail(violation.get());
        }
    }

    /** Returns the failure of the calls so far. Searches only if the history has changed. */
    Optional<Violated> check() {
        if (!isChecked) {
            try {
                failure = defect != null ? defect : search(model);
            } catch (RuntimeException | AssertionError thrown) {
                // Thrown by the test's model, or for a result of the wrong type.
                failure = new Violated(name + " cannot be checked:", thrown.toString(), thrown);
            }
            isChecked = true;
            observeCoverage();
        }
        return Optional.ofNullable(failure);
    }

    /** Reports to the sweep whether any call has returned. A sweep in which none does has checked nothing, and fails. */
    private void observeCoverage() {
        world.conditions.coverage.add(
                "no call of " + name + " returned a result that was checked",
                calls.stream().anyMatch(call -> call.outcome() == Outcome.RETURNED));
    }

    private <S> @Nullable Violated search(Model<S, C, R> typedModel) {
        var byKey = new LinkedHashMap<Optional<Object>, List<RecordedCall<C>>>();
        for (var call : calls) {
            var normalized = call.outcome() == Outcome.RETURNED
                    ? call.withOutcome(call.end(), Outcome.RETURNED, typedModel.normalize(call.call(), call.result()))
                    : call;
            byKey.computeIfAbsent(typedModel.keyOf(call.call()), any -> new ArrayList<>())
                    .add(normalized);
        }
        var specification = typedModel.specification();
        overlap = new CallOverlap();
        overlap.add(name, specification, byKey.values());
        var checker = new HistoryChecker<>(specification, stateLimit, MessageText::of);
        return checker.check(byKey).map(this::toError).orElse(null);
    }

    private Violated toError(HistoryChecker.Failure checkFailure) {
        if (checkFailure.isUndecided()) {
            var undecided = new Violated(name + " is undecided:", checkFailure.description(), null);
            undecided.isUndecided = true;
            return undecided;
        }
        var violated = new Violated(name + " is not linearizable:", checkFailure.description(), null);
        violated.conflict = new ConflictSpan(checkFailure.moments());
        return violated;
    }
}
