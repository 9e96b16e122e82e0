package io.ringsim.runtime.junit;

import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.SimulationSettings;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Expands a {@link SimulationTest} into one invocation per seed, named like {@code seed 17}, followed by the
 * invocations that report the failures.
 */
final class SeededInvocations implements TestTemplateInvocationContextProvider {
    record Invocation(String name, SimulationSettings settings, Recorder recorder, SeedOutcomeHandler outcomeHandler)
            implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return name;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new SeededRun(settings, recorder, outcomeHandler));
        }
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulationTest.class);
    }

    /**
     * Returns a lazy stream. In sequential mode, JUnit requests each invocation only after the previous one has
     * finished.
     */
    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        var method = context.getRequiredTestMethod();
        var test =
                AnnotationSupport.findAnnotation(method, SimulationTest.class).orElseThrow();
        var settings = SimulationSettings.defaults()
                .policy(test.policy())
                .delays(test.delays())
                .faults(test.faults())
                .strict(test.strict());
        var seeds = Seeds.of(test.seeds(), context::getConfigurationParameter);
        var name = SeededTests.name(context.getRequiredTestClass()) + "." + method.getName();
        if (seeds.first() == seeds.last() || context.getExecutionMode() == ExecutionMode.CONCURRENT) {
            return seeds.stream().mapToObj(seed -> Sweep.standalone(name, settings.seed(seed)));
        }
        var sweep = new Sweep(
                name,
                context.getRequiredTestClass(),
                Arrays.asList(method.getParameterTypes()).contains(Recorder.class));
        return Stream.concat(
                seeds.stream().mapToObj(seed -> sweep.seed(settings.seed(seed))),
                Stream.of(sweep).flatMap(ended -> ended.explanations(settings)));
    }
}
