package io.ringsim.cli.plan;

import static io.ringsim.host.setting.SettingTable.RING_DELAY;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Units;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.Scenario;
import java.util.List;

/**
 * The changes that the options of {@code plan} make to the model: {@code --set}, and its short forms for the hardware
 * and the ring delay. The values are as the user wrote them, and empty for an absent option.
 *
 * @param overrides the values of {@code --set}
 */
record ModelOverrides(List<String> overrides, String bandwidth, String diskRead, String diskWrite, String ringDelay) {
    /** Returns whether a {@code --set} names this key of the model. */
    boolean setsKey(String key) {
        return overrides.stream().anyMatch(override -> override.startsWith("model." + key + "="));
    }

    /** Rejects an option that is a short form of a {@code --set} that was also given. */
    void requireNoOverride(String option, String key) {
        if (setsKey(key)) {
            throw BadInputException.in(option, "--set model." + key + " sets the same value", "omit one of them");
        }
    }

    /**
     * Returns the scenario with the values of {@code --set} in its model. The values are parsed by {@link
     * ScenarioReader}, so that {@code plan} accepts and rejects the same values as {@code run}.
     */
    Scenario withOverrides(Scenario scenario) {
        if (overrides.isEmpty()) {
            return scenario;
        }
        for (String override : overrides) {
            if (!override.startsWith("model.")) {
                throw BadInputException.in(
                        "--set " + override,
                        "a plan can override only the keys of model",
                        "use for example --set model.ring_delay=10s");
            }
        }
        var document = ScenarioWriter.toTree(scenario);
        return scenario.withModel(ScenarioReader.read(document, "the scenario of the plan", overrides, new Problems())
                .model());
    }

    Tuning withRingDelay(Tuning tuning) {
        return withSetting(tuning, RING_DELAY, "--ring-delay", ringDelay);
    }

    /** Applies the rates of the network and of the disks. */
    Model withHardware(Model model) {
        var network = model.network();
        var disk = model.disk();
        return model.withNetwork(new Model.Network(
                        network.latency(),
                        network.interDcLatency(),
                        parseRate("--bandwidth", "network.bandwidth", bandwidth, network.bandwidth()),
                        network.loss()))
                .withDisk(new Model.Disk(
                        parseRate("--disk-read", "disk.read", diskRead, disk.read()),
                        parseRate("--disk-write", "disk.write", diskWrite, disk.write()),
                        disk.capacity(),
                        disk.capacities()));
    }

    /** Applies an option that is a short form of a {@code --set}. An empty text means that the option is absent. */
    <T> Tuning withSetting(Tuning tuning, Setting<T> setting, String option, String text) {
        if (text.isEmpty()) {
            return tuning;
        }
        requireNoOverride(option, setting.name());
        return setting.with(tuning, Arguments.read(option, text, setting::parse));
    }

    private Rate parseRate(String option, String key, String text, Rate fallback) {
        if (text.isEmpty()) {
            return fallback;
        }
        requireNoOverride(option, key);
        return new Rate(Arguments.read(option, text, Units::rate));
    }
}
