package io.ringsim.runtime.junit;

import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.Sweep;
import io.ringsim.runtime.TestIdentity;
import io.ringsim.runtime.commandline.ReportNames;
import io.ringsim.runtime.commandline.SweepProperties;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Expands a {@link SimulationTest} into one invocation for each run of its {@link Sweep}. */
final class SeededInvocations implements TestTemplateInvocationContextProvider {
    private static final String PARALLEL_ENABLED = "junit.jupiter.execution.parallel.enabled";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulationTest.class);
    }

    /** Returns a lazy stream. JUnit requests each invocation only after the previous one has finished. */
    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        requireSequential(context);
        initialize(context.getRequiredTestClass());
        var sweep = createSweep(context);
        return Stream.iterate(nextRun(sweep), Optional::isPresent, previous -> advance(sweep, previous.orElseThrow()))
                .map(Optional::orElseThrow);
    }

    private static Optional<SeededRun> advance(Sweep sweep, SeededRun finishedRun) {
        finishedRun.release();
        return nextRun(sweep);
    }

    private static Optional<SeededRun> nextRun(Sweep sweep) {
        return sweep.next().map(run -> new SeededRun(sweep, run));
    }

    private static Sweep createSweep(ExtensionContext context) {
        var method = context.getRequiredTestMethod();
        var test =
                AnnotationSupport.findAnnotation(method, SimulationTest.class).orElseThrow();
        var settings = SimulationSettings.defaults()
                .policy(test.policy())
                .delays(test.delays())
                .faults(test.faults())
                .strict(test.strict());
        var name = SeededTests.name(context.getRequiredTestClass()) + "." + method.getName();
        return new Sweep(
                new TestIdentity(name + ReportNames.nextSuffix(name), method.getDeclaringClass()),
                settings,
                test.seeds(),
                test.failOnFindings(),
                new SweepProperties(context::getConfigurationParameter),
                takesRecorder(context));
    }

    /** Returns whether the test, or a constructor or lifecycle method of its class, has a recorder parameter. */
    private static boolean takesRecorder(ExtensionContext context) {
        var type = context.getRequiredTestClass();
        var executables = new ArrayList<Executable>(List.of(type.getDeclaredConstructors()));
        executables.add(context.getRequiredTestMethod());
        for (var phase : List.of(BeforeEach.class, AfterEach.class)) {
            executables.addAll(AnnotationSupport.findAnnotatedMethods(type, phase, HierarchyTraversalMode.TOP_DOWN));
        }
        return executables.stream()
                .anyMatch(executable -> List.of(executable.getParameterTypes()).contains(Recorder.class));
    }

    private static void requireSequential(ExtensionContext context) {
        if (context.getExecutionMode() == ExecutionMode.CONCURRENT
                && context.getConfigurationParameter(PARALLEL_ENABLED, Boolean::parseBoolean)
                        .orElse(false)) {
            throw new ExtensionConfigurationException("the seeds of a @SimulationTest run one after another: remove"
                    + " @Execution(CONCURRENT) from "
                    + context.getRequiredTestMethod().getName()
                    + ". Test classes can still run in parallel");
        }
    }

    /**
     * Runs the static initializers of a test class, and of its outer classes if it is an inner class. Otherwise they
     * would run during the first seed but not during its reruns, so the reruns would differ.
     */
    private static void initialize(Class<?> type) {
        if (type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers())) {
            initialize(type.getEnclosingClass());
        }
        try {
            Class.forName(type.getName(), /* initialize= */ true, type.getClassLoader());
        } catch (ClassNotFoundException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
