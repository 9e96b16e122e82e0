package io.ringsim.runtime;

import io.ringsim.runtime.inspect.ActorNames;
import io.ringsim.runtime.linearizability.CallOverlap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One execution of a test in a {@link Sweep}. The test framework calls {@link #begin}, runs the test, and calls
 * {@link #endTest} and {@link #verify}. It passes the result to {@link #conclude}, and always calls {@link #close}.
 * Simulations that the test creates itself also belong to the run.
 *
 * <p>An actor's exception may be a finding if it is a timeout, or if its turn handles a message that carries a timeout
 * exception or comes from a one-shot timer. {@link Cause} tracks such a timer.
 */
@API(status = API.Status.INTERNAL)
public final class SeedRun implements AutoCloseable {
    /** The result to show for a run. */
    public sealed interface Verdict {
        /** There is nothing to report. If the run has failed, later runs decide whether that is only a finding. */
        record Passed() implements Verdict {}

        /** The run failed, and a later run reports the failure. */
        record Deferred(String summary) implements Verdict {}

        /** The test fails with this run's seed. */
        record Failed(Throwable thrown, String report) implements Verdict {}

        /**
         * The run failed an assertion, but only with a pause. The report is printed, and the test passes.
         *
         * @param pauses the lengths of the pauses, as in "a pause of 60ms"
         */
        record Finding(Throwable thrown, String report, String pauses) implements Verdict {
            /** Prints the finding to standard error. */
            public void print(String test, String replay) {
                System.err.println("RingSim: finding in " + test + ": " + thrown + "\n\n" + report + "\nReplay: "
                        + replay + "\nThe test passes, because this seed fails only with " + pauses
                        + ". If the program must tolerate that, set failOnFindings.\n");
            }
        }

        /** The test fails for a reason that replaying a seed would not show. */
        record Rejected(AssertionError reason) implements Verdict {}
    }

    private static final int STEPS_AFTER_FAILURE = 100;
    private static final ThreadLocal<@Nullable SeedRun> CURRENT = new ThreadLocal<>();
    private static boolean hasAnyBegun; // not volatile: only the threads of a run need to see that it has begun

    private final String name;
    private final SimulationSettings settings;
    private final @Nullable Recorder recorder;
    private final Function<SeedRun, Verdict> evaluator;
    private final List<World> worlds = new ArrayList<>();
    private List<Map<Long, Long>> originalPauses = List.of();
    private @Nullable SeedRun outer;
    private @Nullable Simulation simulation;
    private @Nullable AssertionError rejection;
    private @Nullable Throwable failure;
    private @Nullable Throwable consequence;
    private @Nullable Verdict verdict;
    private boolean hasTimedOut;

    SeedRun(
            String name,
            SimulationSettings settings,
            @Nullable Recorder recorder,
            Function<SeedRun, Verdict> evaluator) {
        this.name = name;
        this.settings = recorder == null ? settings : settings.recorder(recorder);
        this.recorder = recorder;
        this.evaluator = evaluator;
    }

    /** Returns the run that the calling thread drives, or empty outside a seeded test. */
    public static Optional<SeedRun> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Returns false in a JVM that runs no seeded tests, which spares its messages a thread-local lookup. */
    public static boolean hasAnyBegun() {
        return hasAnyBegun;
    }

    /** Adds a new world to the calling thread's run. Returns that run, or null if there is none. */
    static @Nullable SeedRun join(World world) {
        var run = CURRENT.get();
        if (run != null) {
            if (run.worlds.size() < run.originalPauses.size()) {
                world.injections.repeat(run.originalPauses.get(run.worlds.size()));
            }
            run.worlds.add(world);
        }
        return run;
    }

    public String name() {
        return name;
    }

    public SimulationSettings settings() {
        return settings;
    }

    public Recorder recorder() {
        return Objects.requireNonNull(recorder, "to record messages, add a Recorder parameter to the test method");
    }

    public Simulation simulation() {
        return Objects.requireNonNull(simulation, "the run is not in progress");
    }

    /** Creates the simulation, with the calling thread as its driver. */
    public void begin() {
        hasAnyBegun = true;
        outer = CURRENT.get();
        CURRENT.set(this);
        simulation = Simulation.with(settings);
    }

    /** Checks the conditions for the last time, before the test's own cleanup. Rejects a test that ran no step. */
    public void endTest() {
        worlds.stream().filter(world -> !world.isClosed()).forEach(world -> world.conditions.end());
        if (!hasSimulated()) {
            throw reject("the test simulated nothing with seed " + settings.seed()
                    + ": no actor, task or timer ran in its simulation. Start actors in the test with"
                    + " simulation.start(name, behavior) or ActorTestKit.create(), and run them with"
                    + " simulation.runFor(duration) or a probe. Actor systems from a static field or @BeforeAll are not"
                    + " simulated" + Simulation.missingAgentHint());
        }
        // One seed is enough, because with some seeds the awaited result is ready when the start-up ends.
        worlds.get(0)
                .conditions
                .coverage
                .add(
                        "the test simulated nothing after starting its actor systems (simulation.runFor runs them; a test without actors needs no simulation)",
                        worlds.stream().anyMatch(world -> world.stepsAfterStartup() > 0));
    }

    /** Terminates the actor systems, unless an actor has already failed. Throws an actor's unsupervised failure. */
    public void verify() {
        if (simulation().unexpectedFailure().isEmpty()) {
            simulation().close();
        }
        actorFailure().ifPresent(PendingErrors::rethrow);
    }

    private Optional<Throwable> actorFailure() {
        return simulation()
                .unexpectedFailure()
                .map(failed -> new AssertionError(
                        failed.actor() + " failed after " + DurationText.of(failed.at()) + ": " + failed.cause()
                                + PendingErrors.remedy(failed.cause()),
                        failed.cause()));
    }

    /** Marks the test as unfit for simulation, even if it catches the returned error. This ends the sweep. */
    public AssertionError reject(String reason) {
        var error = new AssertionError(reason);
        rejection = rejection == null ? error : rejection;
        return error;
    }

    /** Notes that the test framework's real-time limit has expired. This ends the sweep. */
    public void timedOut() {
        hasTimedOut = true;
    }

    /** Returns the verdict, given the test's first exception or null. Call this at most once. */
    public Verdict conclude(@Nullable Throwable thrown) {
        failure = rejection != null
                ? rejection
                : worlds.stream()
                        .<Throwable>flatMap(world -> world.conditions.violation().stream())
                        .findFirst()
                        .or(() -> actorFailure().filter(cause -> thrown != null && explains(cause, thrown)))
                        .orElse(thrown);
        consequence = thrown == failure ? null : thrown;
        verdict = evaluator.apply(this);
        return verdict;
    }

    /** An actor's exception explains the test's, unless that is the same one, or is the simulation's own. */
    private boolean explains(Throwable ofActor, Throwable ofTest) {
        return TestIdentity.rootCause(ofActor) != TestIdentity.rootCause(ofTest)
                && !isViolation(ofTest)
                && !simulation().world().isStuck;
    }

    private static boolean isViolation(Throwable thrown) {
        return thrown instanceof StepAssertions.Violated
                || (TestIdentity.rootCause(thrown) instanceof WorldViolationException violation
                        && !violation.isDeadlock);
    }

    /**
     * Returns whether the run has failed in a way that is only a finding if it needs the run's pauses: with an
     * exception that reached the test, or with an actor's timeout.
     */
    boolean mayBeFinding() {
        if (failure == null || rejection != null || isViolation(failure) || !hasPauses()) {
            return false;
        }
        var root = TestIdentity.rootCause(failure);
        var frames = root.getStackTrace(); // empty if the JIT has compiled the code that throws
        boolean isFromTurn = frames.length == 0
                || Stream.of(frames).anyMatch(frame -> frame.getClassName().equals(EventLoop.class.getName()));
        return !(isFromTurn && TestIdentity.isProgrammingError(root))
                && !simulation().world().pendingErrors.hasDefect()
                && (!isStuck() || simulation().world().hasWaitedEndlessly);
    }

    /** Returns whether the seed has injected a pause. */
    public boolean hasPauses() {
        return injections().stream().anyMatch(injection -> injection.kind() == Injection.Kind.PAUSE);
    }

    /** Returns the test's own exception, if the {@link #failure} is an earlier one. */
    Optional<Throwable> consequence() {
        return Optional.ofNullable(consequence);
    }

    /**
     * Returns who is still waiting. After an assertion of the test, it then records the work that was under way at that
     * instant, which may show what the assertion came too early for.
     */
    List<String> describeEnd() {
        var world = simulation().world();
        if (world.isClosed() || world.recording == null || failure == null || isViolation(failure)) {
            return List.of();
        }
        var waiting = world.recording.waiting();
        var end = recorder().event(ActorNames.TEST, "FAILS", Recorder.Mark.NOTE);
        long last = world.loop.steps() + STEPS_AFTER_FAILURE;
        runAfterVerdict(() -> world.runUntil(() -> world.loop.steps() > last, world.clock.nanos()));
        if (recorder().isLast(end)) {
            recorder().replace(end, null);
        }
        return waiting;
    }

    /** Releases all simulations of the run. Does nothing unless the run is in progress. */
    @Override
    public void close() {
        if (simulation == null) {
            return;
        }
        try {
            for (int i = worlds.size() - 1; i > 0; i--) {
                if (!worlds.get(i).isClosed()) {
                    worlds.get(i).close();
                }
            }
            boolean isFollowed =
                    verdict instanceof Verdict.Deferred || (verdict instanceof Verdict.Passed && failure != null);
            if (!isFollowed && !isStuck()) {
                // A test kit's JUnit extension waits in real time, after the last run, for that run's system to
                // terminate.
                runAfterVerdict(simulation()::close);
            }
        } finally {
            simulation().leave();
            simulation = null;
            worlds.clear();
            CURRENT.set(outer);
        }
    }

    /** Runs the simulation further. An exception is only logged, because the run's result is already decided. */
    private void runAfterVerdict(Runnable steps) {
        try {
            steps.run();
        } catch (RuntimeException | AssertionError secondary) {
            LoggerFactory.getLogger(Simulation.class).debug("a step after the end of {} failed", name, secondary);
        }
    }

    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    Optional<AssertionError> rejection() {
        return Optional.ofNullable(rejection);
    }

    /** Returns whether the run failed by not ending, which takes too much real time to repeat. */
    boolean isStuck() {
        return hasTimedOut
                || failure instanceof InterruptedException
                || failure instanceof OutOfMemoryError
                || (failure != null && worlds.stream().anyMatch(world -> world.isStuck));
    }

    boolean hasSimulated() {
        return worlds.stream().anyMatch(world -> world.loop.steps() > 0);
    }

    List<Injection> injections() {
        return worlds.stream()
                .flatMap(world -> world.injections.list().stream())
                .toList();
    }

    /** Returns the {@link Injections#pauses} of each simulation of the run. */
    List<Map<Long, Long>> pauses() {
        return worlds.stream().map(world -> world.injections.pauses()).toList();
    }

    /** Repeats the {@link #pauses} of an earlier run, as far as the settings admit them. */
    void repeat(List<Map<Long, Long>> pauses) {
        originalPauses = pauses;
    }

    void addOverlapTo(CallOverlap overlap) {
        worlds.forEach(world -> overlap.addAll(world.conditions.overlap()));
    }

    void addCoverageTo(SweepCoverage<String> coverage) {
        worlds.forEach(world -> coverage.addAll(world.conditions.coverage));
        worlds.forEach(world -> world.faults.addCoverageTo(coverage));
    }
}
