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
        run();
    }

    private ScriptedRun run() {
        if (run == null) {
            report.startTimer();
            run = report.guarded(seed, () -> new ScriptedRun(scenario, seed, report));
        }
        return run;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getTestMethod().isPresent() && parameter.getParameter().getType() == SimulatedRing.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return run().ring();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reported(thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reported(thrown);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw reported(thrown);
    }

    private Throwable reported(Throwable thrown) {
        if (hasFailed || thrown instanceof IncompleteExecutionException) {
            return thrown;
        }
        hasFailed = true;
        try {
            var result = run().finish(Optional.of(thrown));
            var cause = PluginException.in(thrown);
            return report.failure(cause.isPresent() ? cause.get() : thrown, run().scenario(), result);
        } catch (RuntimeException unfinished) {
            return report.withoutReport(thrown, seed, unfinished);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (run == null) {
            return;
        }
        try (var ending = run()) {
            if (!hasFailed && context.getExecutionException().isEmpty()) {
                var result = report.guarded(seed, () -> ending.finish(Optional.empty()));
                report.requirePassed(ending.scenario(), result);
            }
        } finally {
            run = null;
        }
    }
}
