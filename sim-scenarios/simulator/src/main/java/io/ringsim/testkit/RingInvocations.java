package io.ringsim.testkit;

import io.ringsim.runtime.junit.SeededTests;
import io.ringsim.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Expands a {@link RingTest} into one invocation per seed. */
final class RingInvocations implements TestTemplateInvocationContextProvider {
    private record Invocation(Scenario scenario, long seed, TestMethod test, boolean keepsReport)
            implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "seed " + seed;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new RingLifecycle(
                    scenario, seed, new TestReport(test.folder(), test.replayCommand(seed), keepsReport)));
        }
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), RingTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        var test = TestMethod.nextExecution(
                context.getRequiredTestClass(), context.getRequiredTestMethod().getName());
        var declared = findScenario(context);
        var scenario = declared.read(test.name());
        var selected = SeededTests.selectedSeeds(context::getConfigurationParameter);
        boolean isSingleSeed = selected.filter(seeds -> seeds.count() == 1).isPresent();
        return selected.orElse(declared.seedRange()).stream()
                .mapToObj(seed -> new Invocation(scenario, seed, test, isSingleSeed));
    }

    /** Returns the scenario of the test class, or else of the nearest enclosing test class. */
    private static RingScenario findScenario(ExtensionContext context) {
        var type = context.getRequiredTestClass();
        var scenarios = AnnotationSupport.findAnnotatedFieldValues(type, RegisterExtension.class, RingScenario.class);
        if (scenarios.size() > 1) {
            throw new ExtensionConfigurationException(
                    type.getName() + " has several RingScenario fields; put each in a @Nested class with its tests");
        }
        if (!scenarios.isEmpty()) {
            return scenarios.get(0);
        }

        var enclosing =
                context.getParent().filter(parent -> parent.getTestClass().isPresent());
        if (enclosing.isEmpty()) {
            throw new ExtensionConfigurationException("@RingTest needs a static field in " + type.getName()
                    + ", such as: @RegisterExtension static final RingScenario RING = RingScenario.ofNodes(5);");
        }
        return findScenario(enclosing.get());
    }
}
