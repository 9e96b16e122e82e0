package io.ringsim.live;

import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Units;
import io.ringsim.live.PassRecorder.View;
import io.ringsim.process.RingInspector;
import io.ringsim.report.LiveSnapshot;
import io.ringsim.report.LiveSnapshot.State;
import io.ringsim.report.Report;
import io.ringsim.run.ScenarioRunner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A playground session: a run that is paced by the wall clock, and to whose timeline the user adds steps.
 *
 * <p>A running simulation is never modified. After each added step, the scenario is simulated again from time zero, at
 * full speed until it has caught up. The page therefore always shows an ordinary run of the scenario that it saves, and
 * a step that the ring refuses can be withdrawn. One such simulation is called a <em>pass</em>. A pass becomes
 * <em>obsolete</em> when another pass replaces it or the session stops, and then ends without a result.
 *
 * <p>Thread-safe. One thread calls {@link #simulate}; other threads submit commands and read snapshots.
 */
@RealWorld("paces the run by the wall clock")
public final class LiveRun {
    private static final Duration FRAME_INTERVAL = Duration.ofMillis(200);

    /** The virtual time that is simulated beyond an added step, so that a paused run shows the step's first messages. */
    private static final Duration STEP_ADVANCE = Duration.ofMillis(100);

    /** A duration that never elapses: the target time of a pass that runs to its end, and the timeout of a plain wait. */
    private static final Duration UNBOUNDED = RunListener.NO_PACE;

    /**
     * The session on the other side of a change.
     *
     * @param action the change, such as {@code the restart}
     * @param scenario the scenario of the pass that restores the session
     * @param time the target time of that pass
     */
    private record Checkpoint(String action, PlaygroundScript script, Scenario scenario, Duration time) {}

    /** The steps that the user has just added, and the view whose past they must not change. */
    private record Trial(List<Step> steps, View shown) {}

    private final PlaygroundScript initialScript;

    /**
     * Serializes the commands that replace or advance the current pass. This object's monitor is not sufficient, because
     * a command releases the monitor while it waits for the pass. This lock is always acquired before the monitor.
     */
    private final Object commandLock = new Object();

    // All of the following fields are guarded by this object's monitor.
    private PlaygroundScript script;
    private Pass currentPass;

    /** What the user sees. While a new pass catches up, this is still the last view of the previous pass. */
    private View view;

    // The changes that can be undone and redone, the next one first.
    private final Deque<Checkpoint> undoStack = new ArrayDeque<>();
    private final Deque<Checkpoint> redoStack = new ArrayDeque<>();

    private State state = State.READY;
    private double speed;
    private boolean isStopped;
    /** Counts the changes, so that {@link #awaitFrame} can wait for the next one. */
    private long version = 1;

    /**
     * Creates a session that is paused at its start.
     *
     * @param speed virtual seconds per real second
     */
    public LiveRun(Scenario scenario, long seed, double speed) {
        this.initialScript = PlaygroundScript.of(scenario, seed);
        this.script = initialScript;
        this.speed = speed;
        this.currentPass = new Pass(initialScript.openEndedScenario(), Duration.ZERO);
        this.view = currentPass.recorder.undecidedView(Duration.ZERO, /* events= */ 0, /* idle= */ false);
    }

    /** Simulates on the calling thread until {@link #stop}, and passes the result of each finished run to the consumer. */
    public void simulate(ScenarioRunner runner, Consumer<RunResult> results) {
        try {
            for (var pass = awaitNextPass(); pass.isPresent(); pass = awaitNextPass()) {
                runPass(pass.get(), runner, results);
            }
        } finally {
            stop();
        }
    }

    private void runPass(Pass pass, ScenarioRunner runner, Consumer<RunResult> results) {
        try {
            var result = runner.run(pass.scenario, pass.scenario.seed(), pass);
            boolean isFinalResult = finishPass(pass, result);
            if (isFinalResult) {
                results.accept(result);
            }
        } catch (RuntimeException failure) {
            refuseAddedStep(pass, failure);
        }
    }

    /**
     * Treats a failure to start an added step, such as an error of a token allocator, as a refusal of that step. Blocks
     * until the command that added the step has replaced the pass. Rethrows the failure if no step is being added.
     */
    private synchronized void refuseAddedStep(Pass pass, RuntimeException failure) {
        if (pass.trial.isEmpty()) {
            throw failure;
        }
        pass.refusePendingStep(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        await(pass::isObsolete);
    }

    /** Blocks until there is a pass to simulate. Returns empty once the session is stopped. */
    private synchronized Optional<Pass> awaitNextPass() {
        await(() -> state != State.ENDED);
        return isStopped ? Optional.empty() : Optional.of(currentPass);
    }

    /**
     * Publishes the result of a pass and ends the run. If the added step was refused, blocks instead until the command
     * that added the step has replaced the pass.
     *
     * @return true if the run has ended; false if the pass is obsolete or its added step was refused
     */
    private synchronized boolean finishPass(Pass pass, RunResult result) {
        if (pass.isObsolete()) {
            return false;
        }
        pass.publish(pass.recorder.toView(result, result.events(), /* idle= */ false));
        if (pass.isRefused()) {
            await(pass::isObsolete);
            return false;
        }
        state = State.ENDED;
        return true;
    }

    /**
     * Adds a step that starts no earlier than the time that the user sees, and blocks until the run is past that time.
     *
     * @param stepYaml a step of a timeline, whose trigger is optional, such as {@code fault: crash, node: n1}
     * @throws BadInputException if the step is invalid, would change the past, or is refused by the ring; the run is
     *     then unchanged
     */
    void addStep(String stepYaml) {
        synchronized (commandLock) {
            addStepOrRollBack(stepYaml);
        }
    }

    private synchronized void addStepOrRollBack(String stepYaml) {
        requireOpen();
        var shown = view;
        var at = nextMillisecond();
        var addition = script.add(at, stepYaml, /* startsNow= */ false);
        var label = addition.steps().isEmpty()
                ? "the waiting step"
                : addition.steps().getLast().label();
        var before = checkpoint(label);
        var pass = tryOut(addition, at, shown);
        if (pass.hasChangedPast) {
            // The step that it follows may be in the past.
            addition = script.add(at, stepYaml, /* startsNow= */ true);
            pass = tryOut(addition, at, shown);
        }
        if (pass.isRefused()) {
            catchUp(new Pass(before.scenario(), before.time()));
            var reason = pass.refusal.orElse("it would change what the page has shown, so add it after Restart run");
            throw BadInputException.in("step", label + " was refused: " + reason, "the step was not added");
        }

        script = addition.script();
        if (state == State.READY) {
            state = State.PAUSED;
        }
        recordChange(before);
        signalChange();
    }

    /** Simulates a script with added steps until just after the given time, and returns the pass. */
    private Pass tryOut(PlaygroundScript.Addition addition, Duration at, View shown) {
        var pass = new Pass(addition.script().openEndedScenario(), at.plus(STEP_ADVANCE));
        pass.trial = Optional.of(new Trial(addition.steps(), shown));
        catchUp(pass);
        return pass;
    }

    /**
     * Removes a step, and blocks until the run without it has reached the time that the user sees. This also reopens a
     * run that has ended.
     *
     * @param text one of the script's {@linkplain PlaygroundScript#steps steps}, or of its waiting steps
     * @throws BadInputException if the step cannot be removed; the run is then unchanged
     */
    void removeStep(String text) {
        synchronized (commandLock) {
            synchronized (this) {
                var shortened = script.withoutStep(now(), text);
                recordChange(checkpoint("the removal of " + text));
                switchTo(shortened, shortened.openEndedScenario(), now());
            }
        }
    }

    /** Returns to the steps and the time before the last change. */
    void undo() {
        restore("undo", undoStack, redoStack);
    }

    /** Returns to the steps and the time before the last {@link #undo}. */
    void redo() {
        restore("redo", redoStack, undoStack);
    }

    private void restore(String command, Deque<Checkpoint> source, Deque<Checkpoint> opposite) {
        synchronized (commandLock) {
            synchronized (this) {
                if (source.isEmpty()) {
                    throw BadInputException.in(command, "there is nothing to " + command, "the run is unchanged");
                }
                var restored = source.pop();
                opposite.push(checkpoint(restored.action()));
                switchTo(restored.script(), restored.scenario(), restored.time());
            }
        }
    }

    private Checkpoint checkpoint(String action) {
        return new Checkpoint(action, script, currentPass.scenario, currentPass.runsToEnd() ? UNBOUNDED : now());
    }

    private void recordChange(Checkpoint before) {
        undoStack.push(before);
        redoStack.clear();
    }

    /** Pauses, and blocks until a scenario has been simulated up to a time. Does not wait for a run to its end. */
    private void switchTo(PlaygroundScript newScript, Scenario scenario, Duration time) {
        script = newScript;
        if (time.equals(UNBOUNDED)) {
            currentPass = new Pass(scenario, time);
            state = State.ENDING;
            signalChange();
        } else {
            state = time.isZero() ? State.READY : State.PAUSED;
            catchUp(new Pass(scenario, time));
        }
    }

    /** Makes the pass the current one, and blocks until it has reached its target time. */
    private void catchUp(Pass pass) {
        currentPass = pass;
        signalChange();
        await(() -> pass.hasCaughtUp);
    }

    /** Discards the added steps, and returns to the start of the scenario. */
    void restart() {
        synchronized (commandLock) {
            synchronized (this) {
                if (state != State.READY || !script.equals(initialScript)) {
                    recordChange(checkpoint("the restart"));
                    switchTo(initialScript, initialScript.openEndedScenario(), Duration.ZERO);
                }
            }
        }
    }

    /** Runs the scenario that {@link #scenarioYaml} returns to its end, at full speed. Does not wait for the result. */
    void end() {
        synchronized (commandLock) {
            synchronized (this) {
                requireOpen();
                recordChange(checkpoint("the end of the run"));
                switchTo(script, scenarioSoFar(), UNBOUNDED);
            }
        }
    }

    /** Returns the scenario file that replays the session. */
    synchronized String scenarioYaml() {
        return ScenarioWriter.write(currentPass.runsToEnd() ? currentPass.scenario : scenarioSoFar())
                + script.waitingAsComments();
    }

    /** Describes the progress of the current pass towards its target time. Returns an empty string once it is there. */
    synchronized String progress() {
        if (currentPass.hasCaughtUp) {
            return "";
        }
        String targetText = currentPass.runsToEnd() ? "" : " of " + formatTime(currentPass.targetTime);
        return currentPass
                .simulatedTime
                .map(time -> "Simulated " + formatTime(time) + targetText)
                .orElse("Starting the ring again from time zero");
    }

    private static String formatTime(Duration time) {
        return Units.formatDuration(Duration.ofMillis(time.toMillis()));
    }

    private Scenario scenarioSoFar() {
        return script.scenarioUntil(nextMillisecond(), view.events());
    }

    void pause() {
        changeState(State.PAUSED);
    }

    void resume() {
        changeState(State.RUNNING);
    }

    private synchronized void changeState(State newState) {
        requireOpen();
        state = newState;
        signalChange();
    }

    /** Advances the run by the virtual time of one real second, and pauses it. Blocks until it has advanced. */
    void step() {
        synchronized (commandLock) {
            synchronized (this) {
                pause();
                currentPass.retarget(now().plus(toVirtualTime(Duration.ofSeconds(1))));
                catchUp(currentPass);
            }
        }
    }

    synchronized void setSpeed(double newSpeed) {
        speed = newSpeed;
        signalChange();
    }

    /** Aborts the session without a result. */
    public synchronized void stop() {
        isStopped = true;
        signalChange();
    }

    private void requireOpen() {
        if (state == State.ENDING || state == State.ENDED) {
            throw BadInputException.in("step", "the run has ended", "press Restart run");
        }
    }

    /** Returns the virtual time of the published view, which is the time that the user sees. */
    private Duration now() {
        return view.time();
    }

    private Duration nextMillisecond() {
        return Duration.ofMillis(now().toMillis() + 1);
    }

    private Duration toVirtualTime(Duration real) {
        return Duration.ofNanos((long) (speed * real.toNanos()));
    }

    /** Blocks until the condition holds or the session is stopped. An interrupt stops the session. */
    private void await(BooleanSupplier condition) {
        try {
            waitFor(UNBOUNDED, () -> isStopped || condition.getAsBoolean());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            stop();
        }
    }

    private synchronized void waitFor(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long endNanos = System.nanoTime() + timeout.toNanos();
        long remainingMillis = timeout.toMillis();
        while (remainingMillis > 0 && !condition.getAsBoolean()) {
            wait(remainingMillis);
            remainingMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
        }
    }

    private void signalChange() {
        version++;
        notifyAll();
    }

    /** A versioned snapshot of the run. */
    record Frame(long version, String json) {}

    /** Blocks until the version differs from {@code lastVersion} or the timeout expires, and returns the current frame. */
    synchronized Frame awaitFrame(long lastVersion, Duration timeout) throws InterruptedException {
        waitFor(timeout, () -> version != lastVersion);
        return new Frame(version, snapshot().json());
    }

    /** Returns the HTML page of the playground. Blocks until the ring has started. */
    public synchronized String page() {
        await(() -> currentPass.hasCaughtUp || !view.run().initialNodes().isEmpty());
        return snapshot().page();
    }

    /** Returns the HTML report, or empty if the run has not ended. */
    synchronized Optional<String> report() {
        return state == State.ENDED ? Optional.of(Report.render(view.run(), "html")) : Optional.empty();
    }

    private LiveSnapshot snapshot() {
        var racks = script.scenario().ring().datacenters().stream()
                .flatMap(datacenter -> datacenter.racks().stream().map(rack -> List.of(datacenter.name(), rack)))
                .toList();
        var playground = new LiveSnapshot.Playground(
                script.unusedName(),
                racks,
                view.requests(),
                script.steps(),
                script.waiting(),
                undoStack.isEmpty() ? "" : undoStack.getFirst().action(),
                redoStack.isEmpty() ? "" : redoStack.getFirst().action());
        return new LiveSnapshot(
                view.run(), Optional.of(new LiveSnapshot.Control(speed, state, view.idle(), playground)));
    }

    /**
     * One simulation of the scenario. A pass first runs at full speed and publishes nothing. When it reaches its target
     * time it has <em>caught up</em>: from then on it publishes frames, and is paced by the wall clock.
     *
     * <p>The simulation thread calls the listener methods. Command threads access a pass only while they hold the monitor
     * of the {@link LiveRun}, and change a pass that has started only through {@link #retarget}.
     */
    @RealWorld("paces the run by the wall clock; a nested class does not inherit the annotation")
    private final class Pass implements RunListener {
        private final Scenario scenario;
        private final PassRecorder recorder;

        /** The steps that this pass tries out. They are pending until it has caught up. */
        private Optional<Trial> trial = Optional.empty();

        /** The reason why the ring refused the added step; empty if it has not. */
        private Optional<String> refusal = Optional.empty();

        /** Whether the added steps have changed the past. This pass then counts as refused, and shows nothing. */
        private boolean hasChangedPast;

        /** The virtual time that the runner last reported; empty while the ring is being set up. */
        private Optional<Duration> simulatedTime = Optional.empty();

        /** The virtual time up to which this pass runs at full speed. */
        private Duration targetTime;

        /** Whether this pass has reached its target time or has ended. Commands wait for this flag. */
        private boolean hasCaughtUp;

        /** The virtual time until the runner reports its progress again. */
        private Duration pace = Duration.ZERO;

        private long lastFrameNanos = System.nanoTime();

        Pass(Scenario scenario, Duration targetTime) {
            this.scenario = scenario;
            this.recorder = new PassRecorder(scenario);
            this.targetTime = targetTime;
        }

        /** Makes this pass run at full speed again, until it has caught up with a new target time. */
        void retarget(Duration newTargetTime) {
            targetTime = newTargetTime;
            hasCaughtUp = false;
        }

        boolean isRefused() {
            return refusal.isPresent() || hasChangedPast;
        }

        /** Records that the pending step cannot start, and wakes the command that waits for this pass. */
        void refusePendingStep(String reason) {
            refusal = Optional.of(reason);
            markCaughtUp();
        }

        @Override
        public boolean drawsFrames() {
            return true;
        }

        @Override
        public void onRing(RingInspector inspector) {
            recorder.onRing(inspector);
        }

        @Override
        public void onStart(List<NodeRun> nodeRuns) {
            recorder.onStart(nodeRuns);
        }

        @Override
        public void onEvent(RunEvent event) {
            recorder.onEvent(event);
            if (event instanceof RunEvent.OperationEnded ended && ended.outcome() == Expectation.Outcome.REFUSED) {
                findPendingStep(ended).ifPresent(step -> refusal = Optional.of(describeRefusal(step, ended.reason())));
            }
        }

        private Optional<Step> findPendingStep(RunEvent.OperationEnded ended) {
            return trial.stream()
                    .filter(added -> added.shown().time().compareTo(ended.at()) < 0)
                    .flatMap(added -> added.steps().stream())
                    .takeWhile(step -> step.start().earliest().compareTo(ended.at()) <= 0)
                    .filter(step -> step.node().equals(Optional.of(ended.node())))
                    .findFirst();
        }

        /** Returns the ring's reason, unless that calls a crashed node alive, and so advises a decommission. */
        private String describeRefusal(Step step, String reason) {
            var node = step.action() instanceof OperatorAction.Replace replace
                    ? replace.dead()
                    : step.node().orElseThrow();
            return reason.contains(" alive") && recorder.isStopped(node)
                    ? node + " has crashed, so let the run continue until the other nodes have marked it down"
                    : reason;
        }

        @Override
        public Duration pace() {
            return pace;
        }

        @Override
        public boolean onSetUp(SetUp phase, int completedNodes, int nodeCount) {
            synchronized (LiveRun.this) {
                return !isObsolete();
            }
        }

        @Override
        public boolean onProgress(Progress progress) {
            var time = progress.virtualTime();
            recorder.onProgress(progress);
            synchronized (LiveRun.this) {
                simulatedTime = Optional.of(time);
                boolean awaitsResponse = trial.isPresent() && recorder.hasOpenRequests();
                boolean isFrameReady = time.compareTo(targetTime) >= 0 && !awaitsResponse;
                if (!isObsolete() && isFrameReady) {
                    publishFrameAndWait(progress);
                }
                pace = hasCaughtUp ? toVirtualTime(FRAME_INTERVAL) : targetTime.minus(time);
                return !isObsolete();
            }
        }

        /** Publishes a frame. Then blocks the simulation until the next frame is due, and for as long as it is paused. */
        private void publishFrameAndWait(Progress progress) {
            var time = progress.virtualTime();
            // The real time that must separate this frame from the previous one at the selected speed.
            long frameDelayNanos = hasCaughtUp ? (long) (time.minus(now()).toNanos() / speed) : 0;
            boolean idle = progress.operations().isEmpty() && !script.hasStepsAfter(time);
            publish(recorder.undecidedView(time, progress.events(), idle));
            try {
                waitFor(Duration.ofNanos(lastFrameNanos + frameDelayNanos - System.nanoTime()), this::isObsolete);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                stop();
            }
            await(() -> isObsolete() || canAdvance());
            lastFrameNanos = System.nanoTime();
        }

        private boolean canAdvance() {
            return !hasCaughtUp || (state == State.RUNNING && !isRefused());
        }

        private boolean runsToEnd() {
            return targetTime.equals(UNBOUNDED);
        }

        /** Shows a view to the user, unless the added step was refused, and marks this pass as caught up. */
        private void publish(View newView) {
            hasChangedPast |= trial.map(Trial::shown)
                    .filter(shown -> !recorder.loggedBefore(shown.time()).equals(shown.past()))
                    .isPresent();
            if (!isRefused()) {
                view = newView;
            }
            markCaughtUp();
        }

        private void markCaughtUp() {
            trial = Optional.empty();
            hasCaughtUp = true;
            signalChange();
        }

        private boolean isObsolete() {
            return isStopped || !equals(currentPass);
        }
    }
}
