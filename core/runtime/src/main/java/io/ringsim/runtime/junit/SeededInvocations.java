package io.ringsim.runtime.junit;

import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.Sweep;
import io.ringsim.runtime.TestIdentity;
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
    private static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulationTest.class);
    }

    /** Returns a lazy stream. JUnit requests each invocation only after the previous one has finished. */
    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        requireSequential(context);
        initialize(context.getRequiredTestClass());
        var sweep = sweep(context);
        return Stream.iterate(next(sweep), Optional::isPresent, previous -> {
                    previous.orElseThrow().release();
                    return next(sweep);
                })
                .map(Optional::orElseThrow);
    }

    private static Optional<SeededRun> next(Sweep sweep) {
        return sweep.next().map(run -> new SeededRun(sweep, run));
    }

    private static Sweep sweep(ExtensionContext context) {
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
                new TestIdentity(name, method.getDeclaringClass()),
                settings,
                test.seeds(),
                test.failOnFindings(),
                new SweepProperties(context::getConfigurationParameter),
                takesRecorder(context));
    }

    /** Returns whether the test, or a constructor or lifecycle method of its class, has a recorder parameter. */
    private static boolean takesRecorder(ExtensionContext context) {
        var type = context.getRequiredTestClass();
        var callers = new ArrayList<Executable>(List.of(type.getDeclaredConstructors()));
        callers.add(context.getRequiredTestMethod());
        for (var phase : List.of(BeforeEach.class, AfterEach.class)) {
            callers.addAll(AnnotationSupport.findAnnotatedMethods(type, phase, HierarchyTraversalMode.TOP_DOWN));
        }
        return callers.stream()
                .anyMatch(caller -> List.of(caller.getParameterTypes()).contains(Recorder.class));
    }

    private static void requireSequential(ExtensionContext context) {
        if (context.getExecutionMode() == ExecutionMode.CONCURRENT
                && context.getConfigurationParameter(PARALLEL, Boolean::parseBoolean)
                        .orElse(false)) {
            throw new ExtensionConfigurationException("the seeds of a @SimulationTest run one after another: remove"
                    + " @Execution(CONCURRENT) from "
                    + context.getRequiredTestMethod().getName()
                    + ". Test classes can still run in parallel");
        }
    }

    /** Runs the static initializers now. Otherwise they would be part of the first seed, and not of its reruns. */
    private static void initialize(Class<?> type) {
        if (type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers())) {
            initialize(type.getEnclosingClass());
        }
        try {
            Class.forName(type.getName(), true, type.getClassLoader());
        } catch (ClassNotFoundException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
