package io.ringsim.live;

import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Units;
import io.ringsim.process.RingInspector;
import io.ringsim.report.LiveSnapshot;
import io.ringsim.report.LiveSnapshot.State;
import io.ringsim.report.Report;
import io.ringsim.report.RunRecord;
import io.ringsim.report.StoredRun;
import io.ringsim.ring.NodeId;
import io.ringsim.run.ScenarioRunner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.trace.StepTrace;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * a step that the ring refuses can be withdrawn.
 *
 * <p>Thread-safe. One thread calls {@link #simulate}; other threads submit commands and read snapshots.
 */
@RealWorld("paces the run by the wall clock")
public final class LiveRun {
    private static final Duration FRAME_INTERVAL = Duration.ofMillis(200);

    /** The virtual time by which a step advances a paused run, so that its first messages arrive. */
    private static final Duration STEP_EFFECT = Duration.ofMillis(100);

    private final PlaygroundScript initialScript;

    /** Serializes the commands that replace the simulation. Acquired before this object's monitor. */
    private final Object commandLock = new Object();

    private PlaygroundScript script;
    private Pass currentPass;
    private View view;

    /** The time of the last step, while the run is still paused there. Further steps get the same time. */
    private Optional<Duration> pausedStepTime = Optional.empty();

    private State state = State.READY;
    private double speed;
    private boolean isStopped;
    private long version = 1;

    /** The published state of a simulation. */
    private record View(StoredRun run, List<StepTrace.Traced> requests, long events, boolean idle) {}

    /**
     * Creates a session that is paused at its start.
     *
     * @param speed virtual seconds per real second
     */
    public LiveRun(Scenario scenario, long seed, double speed) {
        this.initialScript = PlaygroundScript.of(scenario, seed);
        this.script = initialScript;
        this.speed = speed;
        this.currentPass = new Pass(initialScript.openEnded(), Duration.ZERO);
        this.view = currentPass.view(currentPass.undecided(Duration.ZERO), 0, false);
    }

    /** Simulates on the calling thread until {@link #stop}, and passes the result of each finished run to the consumer. */
    public void simulate(ScenarioRunner runner, Consumer<RunResult> results) {
        try {
            for (var next = nextPass(); next.isPresent(); next = nextPass()) {
                var pass = next.get();
                try {
                    var result = runner.run(pass.scenario, pass.scenario.seed(), pass);
                    if (finish(pass, result)) {
                        results.accept(result);
                    }
                } catch (RuntimeException failure) {
                    withdraw(pass, failure);
                }
            }
        } finally {
            stop();
        }
    }

    /** Treats a failure to start an added step, such as an error of a token allocator, as a refusal of that step. */
    private synchronized void withdraw(Pass pass, RuntimeException failure) {
        if (pass.addedStep.isEmpty()) {
            throw failure;
        }
        pass.refusal = Optional.of(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        pass.publish(view);
        await(pass::isObsolete);
    }

    private synchronized Optional<Pass> nextPass() {
        await(() -> state != State.ENDED);
        return isStopped ? Optional.empty() : Optional.of(currentPass);
    }

    /** Publishes the result of a pass. Returns false if the pass is obsolete or its added step was refused. */
    private synchronized boolean finish(Pass pass, RunResult result) {
        if (pass.isObsolete()) {
            return false;
        }
        pass.publish(pass.view(result, result.events(), false));
        if (pass.refusal.isEmpty()) {
            state = State.ENDED;
        } else {
            await(pass::isObsolete);
        }
        return pass.refusal.isEmpty();
    }

    /**
     * Adds a step at the current time, and blocks until it has started.
     *
     * @param keys the step without its trigger, such as {@code fault: crash, node: n1}
     * @throws BadInputException if the step is invalid or the ring refuses it; the run is then unchanged
     */
    void add(String keys) {
        synchronized (commandLock) {
            tryStep(keys);
        }
    }

    private synchronized void tryStep(String keys) {
        requireOpen();
        var before = now();
        var at = pausedStepTime.orElseGet(this::nextMillisecond);
        var extended = script.with(at, keys);

        var pass = new Pass(extended.openEnded(), at.plus(STEP_EFFECT));
        pass.addedStep = Optional.of(extended.lastStep());
        catchUp(pass);
        if (pass.refusal.isPresent()) {
            catchUp(new Pass(script.openEnded(), before));
            throw BadInputException.in(
                    "step",
                    extended.lastStep().label() + " was refused: " + pass.refusal.get(),
                    "the step was not added");
        }

        script = extended;
        if (state == State.READY) {
            state = State.PAUSED;
        }
        boolean staysAtInstant = state == State.PAUSED && !(extended.lastStep().action() instanceof ClientStep);
        pausedStepTime = staysAtInstant ? Optional.of(at) : Optional.empty();
        signalChange();
    }

    private void catchUp(Pass pass) {
        currentPass = pass;
        signalChange();
        await(() -> pass.hasCaughtUp);
    }

    /** Discards the added steps, and returns to the start of the scenario. */
    void restart() {
        synchronized (commandLock) {
            synchronized (this) {
                script = initialScript;
                state = State.READY;
                pausedStepTime = Optional.empty();
                catchUp(new Pass(script.openEnded(), Duration.ZERO));
            }
        }
    }

    /** Runs the scenario that {@link #saved} returns to its end, at full speed. Does not wait for the result. */
    void end() {
        synchronized (commandLock) {
            synchronized (this) {
                requireOpen();
                currentPass = new Pass(scenarioSoFar(), RunListener.NO_PACE);
                state = State.ENDING;
                signalChange();
            }
        }
    }

    /** Returns the scenario file that replays the session. */
    synchronized String saved() {
        return ScenarioWriter.write(currentPass.runsToEnd() ? currentPass.scenario : scenarioSoFar());
    }

    /** Returns a description of how far the simulation has caught up, or an empty string if it has. */
    synchronized String progress() {
        if (currentPass.hasCaughtUp) {
            return "";
        }
        String target = currentPass.runsToEnd() ? "" : " of " + rounded(currentPass.target);
        return currentPass
                .simulatedTime
                .map(time -> "Simulated " + rounded(time) + target)
                .orElse("Starting the ring again from time zero");
    }

    private static String rounded(Duration time) {
        return Units.formatDuration(Duration.ofMillis(time.toMillis()));
    }

    private Scenario scenarioSoFar() {
        return script.until(nextMillisecond(), view.events());
    }

    synchronized void pause(boolean isPaused) {
        requireOpen();
        state = isPaused ? State.PAUSED : State.RUNNING;
        pausedStepTime = Optional.empty();
        signalChange();
    }

    /** Advances the run by the virtual time of one real second, and pauses it. Blocks until then. */
    void step() {
        synchronized (commandLock) {
            synchronized (this) {
                pause(true);
                currentPass.target = now().plus(toVirtualTime(Duration.ofSeconds(1)));
                currentPass.hasCaughtUp = false;
                catchUp(currentPass);
            }
        }
    }

    synchronized void speed(double next) {
        speed = next;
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

    private Duration now() {
        return view.run().result().virtualTime();
    }

    private Duration nextMillisecond() {
        return Duration.ofMillis(now().toMillis() + 1);
    }

    private Duration toVirtualTime(Duration real) {
        return Duration.ofNanos((long) (speed * real.toNanos()));
    }

    private void await(BooleanSupplier condition) {
        try {
            waitFor(RunListener.NO_PACE, () -> isStopped || condition.getAsBoolean());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            stop();
        }
    }

    private synchronized void waitFor(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toMillis(); left > 0 && !condition.getAsBoolean(); ) {
            wait(left);
            left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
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
        await(() -> currentPass.hasCaughtUp || !view.run().before().isEmpty());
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
        var playground = new LiveSnapshot.Playground(script.unusedName(), racks, view.requests());
        return new LiveSnapshot(
                view.run(), Optional.of(new LiveSnapshot.Control(speed, state, view.idle(), playground)));
    }

    /** One simulation of the scenario. It publishes nothing before it has reached its target time. */
    @RealWorld("paces the run by the wall clock; a nested class does not inherit the annotation")
    private final class Pass implements RunListener {
        private final Scenario scenario;
        private final RunRecord record = new RunRecord();
        private final Map<NodeId, NodeRun> nodes = new LinkedHashMap<>();
        private Optional<RingInspector> ring = Optional.empty();
        private Optional<StepTrace> trace = Optional.empty();

        /** The step that the user has just added, until this pass has caught up with it. */
        private Optional<Step> addedStep = Optional.empty();

        /** The reason why the ring refused the added step. */
        private Optional<String> refusal = Optional.empty();

        private Optional<Duration> simulatedTime = Optional.empty();
        private Duration target;
        private boolean hasCaughtUp;
        private Duration pace = Duration.ZERO;
        private long lastFrameNanos = System.nanoTime();

        Pass(Scenario scenario, Duration target) {
            this.scenario = scenario;
            this.target = target;
        }

        @Override
        public boolean drawsFrames() {
            return true;
        }

        @Override
        public void onRing(RingInspector started) {
            ring = Optional.of(started);
            trace = Optional.of(new StepTrace(started));
            started.network().observe(trace.get());
        }

        @Override
        public void onStart(List<NodeRun> nodeRuns) {
            record.onStart(nodeRuns);
            nodeRuns.forEach(node -> nodes.put(node.node(), node));
        }

        @Override
        public void onEvent(RunEvent event) {
            record.onEvent(event);
            trace.ifPresent(requests -> requests.onEvent(event));
            if (event instanceof RunEvent.OperationEnded ended
                    && ended.outcome() == Expectation.Outcome.REFUSED
                    && addedStep.filter(step -> isStartedBy(step, ended)).isPresent()) {
                refusal = Optional.of(ended.reason());
            }
        }

        private static boolean isStartedBy(Step step, RunEvent.OperationEnded ended) {
            return step.start() instanceof Step.At at
                    && at.time().compareTo(ended.at()) <= 0
                    && step.node().equals(Optional.of(ended.node()));
        }

        @Override
        public Duration pace() {
            return pace;
        }

        @Override
        public boolean onSetUp(SetUp phase, int done, int nodes) {
            synchronized (LiveRun.this) {
                return !isObsolete();
            }
        }

        @Override
        public boolean onProgress(Progress progress) {
            var time = progress.virtualTime();
            record.onStreams(time, progress.streams());
            synchronized (LiveRun.this) {
                simulatedTime = Optional.of(time);
                boolean awaitsResponse =
                        addedStep.isPresent() && trace.orElseThrow().hasOpenRequests();
                boolean isFrameReady = time.compareTo(target) >= 0 && !awaitsResponse;
                if (!isObsolete() && isFrameReady) {
                    publishFrame(progress);
                }
                pace = hasCaughtUp ? toVirtualTime(FRAME_INTERVAL) : target.minus(time);
                return !isObsolete();
            }
        }

        /** Publishes a frame, and blocks until the next one is due. */
        private void publishFrame(Progress progress) {
            var time = progress.virtualTime();
            long dueNanos = hasCaughtUp ? (long) (time.minus(now()).toNanos() / speed) : 0;
            boolean idle = progress.operations().isEmpty() && !script.hasStepsAfter(time);
            publish(view(undecided(time), progress.events(), idle));
            try {
                waitFor(Duration.ofNanos(lastFrameNanos + dueNanos - System.nanoTime()), this::isObsolete);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                stop();
            }
            await(() -> isObsolete() || canAdvance());
            lastFrameNanos = System.nanoTime();
        }

        private boolean canAdvance() {
            return !hasCaughtUp || (state == State.RUNNING && refusal.isEmpty());
        }

        private boolean runsToEnd() {
            return target.equals(RunListener.NO_PACE);
        }

        private void publish(View next) {
            if (refusal.isEmpty()) {
                view = next;
            }
            addedStep = Optional.empty();
            hasCaughtUp = true;
            signalChange();
        }

        private boolean isObsolete() {
            return isStopped || !equals(currentPass);
        }

        /** Returns a result without a verdict. Nodes that were added during the run have no statistics yet. */
        private RunResult undecided(Duration time) {
            var runsByNode = new LinkedHashMap<>(nodes);
            if (ring.isPresent()) {
                for (var node : ring.get().nodes()) {
                    runsByNode.computeIfAbsent(
                            node.id(), id -> new NodeRun(id, node.location(), node.tokens(), "", true, 0, 0, 0, 0));
                }
            }
            return RunResult.undecided(scenario.name(), scenario.seed(), "", time, List.copyOf(runsByNode.values()));
        }

        private View view(RunResult result, long events, boolean idle) {
            return new View(
                    LiveSnapshot.of(record, result),
                    trace.map(StepTrace::requests).orElse(List.of()),
                    events,
                    idle);
        }
    }
}
