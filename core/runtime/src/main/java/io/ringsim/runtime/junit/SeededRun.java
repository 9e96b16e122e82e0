package io.ringsim.runtime.junit;

import io.ringsim.runtime.DurationText;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.TestSeed;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.IncompleteExecutionException;

/**
 * The JUnit extension for one seed of a test. It creates the simulation, injects it as a parameter, closes it, and adds
 * the replay command to any failure.
 */
final class SeededRun
        implements BeforeEachCallback,
                AfterEachCallback,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {
    private static final List<Class<?>> PARAMETERS =
            List.of(Simulation.class, SimulationSettings.class, Recorder.class);

    private final SimulationSettings settings;
    private final Recorder recorder;
    private final SeedOutcomeHandler outcomeHandler;
    private @Nullable Simulation simulation;
    private @Nullable Throwable reported;

    SeededRun(SimulationSettings settings, Recorder recorder, SeedOutcomeHandler outcomeHandler) {
        this.settings = settings;
        this.recorder = recorder;
        this.outcomeHandler = outcomeHandler;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        TestSeed.set(settings.seed());
        simulation();
    }

    private Simulation simulation() {
        var begun = simulation == null ? Simulation.with(settings) : simulation;
        simulation = begun;
        return begun;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getTestMethod().isPresent()
                && PARAMETERS.contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        var type = parameter.getParameter().getType();
        return type == Simulation.class ? simulation() : type == Recorder.class ? recorder : settings;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reported(context, thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reported(context, thrown);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reported(context, thrown);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        TestSeed.clear();
        var ended = simulation();
        if (context.getExecutionException().isPresent()) {
            ended.leave();
            return;
        }
        try {
            end(ended);
        } catch (RuntimeException | Error thrown) {
            ended.leave();
            rethrow(reported(context, thrown));
        }
        try {
            outcomeHandler.passed();
        } catch (AssertionError thrown) {
            Replay.attach(settings.seed(), context, thrown);
            throw thrown;
        }
    }

    /**
     * Closes the simulation and fails on unsupervised actor failures. If an actor has already failed, it is reported
     * without terminating the systems.
     */
    private static void end(Simulation ended) {
        if (ended.failures().isEmpty()) {
            ended.close();
        }
        for (var failure : ended.failures()) {
            throw new AssertionError(
                    failure.actor() + " failed after " + DurationText.of(failure.at()) + ": " + failure.cause(),
                    failure.cause());
        }
    }

    private static void rethrow(Throwable thrown) {
        if (thrown instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        throw (Error) thrown;
    }

    private Throwable reported(ExtensionContext context, Throwable thrown) {
        if (thrown instanceof IncompleteExecutionException) {
            return thrown;
        }
        if (reported != null) { // an @AfterEach method failed after an earlier failure
            reported.addSuppressed(thrown);
            return reported;
        }
        var first = outcomeHandler.failed(thrown);
        Replay.attach(settings.seed(), context, first);
        reported = first;
        return first;
    }
}
