package io.ringsim.cli.plan;

import static io.ringsim.host.setting.SettingTable.RING_DELAY;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.file.HardwareKeys;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Units;
import io.ringsim.network.simulated.Latency;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.ServiceCosts;
import java.time.Duration;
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
        var overridden = ScenarioReader.read(document, "the scenario of the plan", overrides, new Problems());
        // The document has every key, but the user has stated only those of the file.
        return scenario.withModel(
                overridden.model().withStatedKeys(scenario.model().statedKeys()));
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

    /**
     * Returns the scenario in which client traffic occupies only the hardware whose speed or cost the user has given. A
     * default would otherwise overload the nodes of a running cluster, or slow down its streams.
     *
     * @throws BadInputException if the cost of a request is given without the capacity of its resource
     */
    Scenario withoutDefaultRequestCosts(Scenario scenario) {
        if (!scenario.hasBackgroundTraffic()) {
            return scenario;
        }
        var model = scenario.model();
        var defaults = Model.defaults(scenario.profile());
        var costs = model.costs();
        boolean hasCpuCost = setsKey("cpu.per_request")
                || !costs.request().equals(defaults.costs().request());
        boolean hasReadCost = setsKey("disk.read_size")
                || costs.readBytes() != defaults.costs().readBytes();
        if (hasCpuCost && !costs.request().median().isZero()) {
            requireCapacity(scenario, "cpu.per_request", "cpu.cores");
        }
        if (hasReadCost && costs.readBytes() > 0) {
            requireCapacity(scenario, "disk.read_size", "disk.iops");
            if (diskRead.isEmpty()) {
                requireCapacity(scenario, "disk.read_size", "disk.read");
            }
        }
        var network = model.network();
        var disk = model.disk();
        var linkRate = givenOrUnlimited(
                "network.bandwidth",
                bandwidth,
                network.bandwidth(),
                defaults.network().bandwidth());
        var writeRate = givenOrUnlimited(
                "disk.write", diskWrite, disk.write(), defaults.disk().write());
        return scenario.withModel(model.withCosts(new ServiceCosts(
                        costs.cores(),
                        hasCpuCost ? costs.request() : new Latency.Constant(Duration.ZERO),
                        costs.perMebibyte(),
                        costs.perRewrittenMebibyte(),
                        costs.iops(),
                        hasReadCost ? costs.readBytes() : 0))
                .withNetwork(new Model.Network(network.latency(), network.interDcLatency(), linkRate, network.loss()))
                .withDisk(new Model.Disk(disk.read(), writeRate, disk.capacity(), disk.capacities())));
    }

    private void requireCapacity(Scenario scenario, String costKey, String capacityKey) {
        var defaultEntry = HardwareKeys.describeDefault(capacityKey, scenario.model(), scenario.profile());
        if (defaultEntry.isPresent() && !setsKey(capacityKey)) {
            throw BadInputException.in(
                    "model." + costKey,
                    "the default " + defaultEntry.get() + " would decide the verdict",
                    "add --set model." + capacityKey + "=VALUE with the value of your nodes");
        }
    }

    private Rate givenOrUnlimited(String key, String option, Rate rate, Rate defaultRate) {
        return setsKey(key) || !option.isEmpty() || !rate.equals(defaultRate) ? rate : Rate.UNLIMITED;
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
