package io.ringsim.scenario.generate;

import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Expands the random parts of a scenario into one profile, explicit timeline steps and storage settings. */
public final class ScenarioGenerator {
    private ScenarioGenerator() {}

    /** Returns the concrete scenario for the seed. A scenario without random parts is returned unchanged. */
    public static Scenario of(Scenario written, long seed) {
        var scenario = written.withProfileFor(seed);
        var random = Randomness.of(seed);
        var generated = new ArrayList<Step>();
        var hosts = scenario.ring().hosts();
        if (hosts.isPresent()) {
            hosts.get()
                    .random()
                    .ifPresent(settings -> generated.addAll(
                            new HostStepGenerator(hosts.get(), settings, random.fork("host steps")).generate()));
            return with(scenario, generated)
                    .with(hosts.get().withoutRandomSteps().ring());
        }
        scenario.operations()
                .ifPresent(settings -> generated.addAll(
                        new OperationGenerator(scenario, random.fork("drawn operations")).generate(settings)));
        var operated = with(scenario, generated);
        scenario.faults()
                .ifPresent(settings ->
                        generated.addAll(new FaultGenerator(operated, random.fork("drawn faults")).generate(settings)));
        return withStorage(with(scenario, generated), random.fork("drawn storage"))
                .withRandomSteps(Optional.empty(), Optional.empty());
    }

    private static Scenario with(Scenario scenario, List<Step> generated) {
        var steps = new ArrayList<>(scenario.timeline());
        generated.stream()
                .sorted(Comparator.comparing(ScenarioGenerator::startTime))
                .forEach(steps::add);
        return scenario.withTimeline(steps);
    }

    private static Scenario withStorage(Scenario scenario, Randomness random) {
        var model = scenario.model();
        int largest = scenario.workloads().stream()
                .mapToInt(Workload::valueBytes)
                .max()
                .orElse(0);
        return model.hasRandomStorage()
                ? scenario.with(model.with(StorageSettingsGenerator.generate(model.tuning(), largest, random)))
                : scenario;
    }

    private static Duration startTime(Step generated) {
        return ((Step.At) generated.start()).time();
    }
}
