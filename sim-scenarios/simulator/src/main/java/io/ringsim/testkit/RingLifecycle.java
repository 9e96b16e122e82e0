package io.ringsim.testkit;

import io.ringsim.plugin.PluginException;
import io.ringsim.run.ScriptedRun;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.SimulatedRing;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.IncompleteExecutionException;

/** The JUnit extension for one seed of a {@link RingTest}. It starts the ring, passes it to the test, and ends the run. */
final class RingLifecycle
        implements BeforeEachCallback,
                AfterEachCallback,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {
    private final Scenario scenario;
    private final long seed;
    private final TestReport report;
    private @Nullable ScriptedRun run;
    private boolean hasFailed;

    RingLifecycle(Scenario scenario, long seed, TestReport report) {
        this.scenario = scenario;
        this.seed = seed;
        this.report = report;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        ensureStarted();
    }

    private ScriptedRun ensureStarted() {
        if (run == null) {
            report.startTimer();
            run = report.runWithSeedDetails(seed, () -> new ScriptedRun(scenario, seed, report));
        }
        return run;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getTestMethod().isPresent() && parameter.getParameter().getType() == SimulatedRing.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return ensureStarted().ring();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reportFailure(thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reportFailure(thrown);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reportFailure(thrown);
    }

    /** Ends the run at the test's first failure, and returns the error to throw. An aborted test has not failed. */
    private Throwable reportFailure(Throwable thrown) {
        if (hasFailed || thrown instanceof IncompleteExecutionException) {
            return thrown;
        }
        hasFailed = true;
        try {
            var failedRun = ensureStarted();
            var result = failedRun.finish(Optional.of(thrown));
            var cause = PluginException.findInCauses(thrown);
            return report.saveFailure(cause.isPresent() ? cause.get() : thrown, failedRun.scenario(), result);
        } catch (RuntimeException unfinished) {
            return report.failureWithoutReport(thrown, seed, unfinished);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (run == null) {
            return;
        }
        try (var endingRun = run) {
            if (!hasFailed && context.getExecutionException().isEmpty()) {
                var result = report.runWithSeedDetails(seed, () -> endingRun.finish(Optional.empty()));
                report.requirePassed(endingRun.scenario(), result);
            }
        } finally {
            run = null;
        }
    }
}
