package io.ringsim.runtime.junit;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSweep;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

@Tag("agent")
class ReportNamesTest {
    private static final String TIMELINE = "Whole timeline: ";

    @Disabled("launched by the enclosing test")
    @ParameterizedClass
    @ValueSource(strings = {"tea", "coffee"})
    static class Orders {
        @Parameter
        String item = "";

        @SimulationTest(seeds = 1)
        void fails(Simulation simulation) {
            failWith(item, simulation);
        }

        @RepeatedTest(2)
        void sweeps() {
            SimulationSweep.seeds(1).run(simulation -> failWith(item, simulation));
        }

        @Nested
        @ParameterizedClass
        @ValueSource(strings = {"small", "large"})
        class Sizes {
            @Parameter
            String size = "";

            @SimulationTest(seeds = 1)
            void fails(Simulation simulation) {
                failWith(size + " " + item, simulation);
            }
        }
    }

    private static void failWith(String order, Simulation simulation) {
        simulation.start("shop", Behaviors.<String>ignore()).tell(order);
        simulation.run();
        throw new AssertionError("<" + order + ">");
    }

    @Test
    void eachExecutionOfAMethodHasItsOwnReport() {
        var messages = failureMessages();

        assertThat(messages).hasSize(10).extracting(ReportNamesTest::timelineOf).doesNotHaveDuplicates();
        assertThat(messages)
                .allSatisfy(message -> assertThat(timelineOf(message))
                        .content()
                        .contains(message.substring(message.indexOf('<') + 1, message.indexOf('>'))));
        assertThat(messages)
                .extracting(message -> String.valueOf(timelineOf(message).getFileName()))
                .contains("ReportNamesTest$Orders.fails-1.txt", "ReportNamesTest$Orders.fails.2-1.txt");
        assertThat(messages)
                .filteredOn(message -> message.contains("Orders.sweeps.4-1.txt"))
                .singleElement()
                .asString()
                .endsWith(SeededTests.replayCommand(Orders.class, "sweeps", 1));
    }

    private static Path timelineOf(String message) {
        return Path.of(message.substring(message.indexOf(TIMELINE) + TIMELINE.length())
                .lines()
                .findFirst()
                .orElseThrow());
    }

    private static List<String> failureMessages() {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Orders.class))
                .configurationParameter("junit.jupiter.conditions.deactivate", "*DisabledCondition")
                .build();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, listener);
        return listener.getSummary().getFailures().stream()
                .map(failure -> String.valueOf(failure.getException().getMessage()))
                .toList();
    }
}
