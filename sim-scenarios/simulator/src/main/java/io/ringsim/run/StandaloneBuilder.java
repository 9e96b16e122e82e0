package io.ringsim.run;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.host.Profile;
import io.ringsim.input.BadInput;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.SeedRun;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.RingBuilder;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The implementation of {@link RingBuilder}, which {@link SimulatedRing#ofNodes} loads as a service. It collects the keys of a
 * scenario without a timeline, and starts a {@link ScriptedRun} of that scenario.
 */
public final class StandaloneBuilder implements RingBuilder {
    private static final String DATACENTER = "ring.datacenters.dc1";

    private final List<String> settings = new ArrayList<>();
    private int nodes = 1;
    private OptionalInt replicationFactor = OptionalInt.empty();
    private String sizes = "data_per_node: 1GiB";
    private Optional<String> rows = Optional.empty();
    private long seed = SeedRun.current().map(run -> run.settings().seed()).orElse(Scenario.DEFAULT_SEED);

    @Override
    public RingBuilder nodes(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a ring needs at least one node, but got " + count);
        }
        nodes = count;
        return this;
    }

    @Override
    public RingBuilder replicationFactor(int factor) {
        replicationFactor = OptionalInt.of(factor);
        return this;
    }

    @Override
    public RingBuilder numTokens(int perNode) {
        return set(DATACENTER + ".num_tokens", Integer.toString(perNode));
    }

    @Override
    public RingBuilder dataPerNode(String size) {
        sizes = "data_per_node: " + YamlText.quoted(size);
        return this;
    }

    @Override
    public RingBuilder rows(int count, int bytesEach) {
        rows = Optional.of("rows: " + count + ", row: " + bytesEach + "B");
        return this;
    }

    @Override
    public RingBuilder seed(long other) {
        seed = other;
        return this;
    }

    @Override
    public RingBuilder profile(String name) {
        if (Profile.of(name).isEmpty()) {
            throw new IllegalArgumentException("profile '" + name + "' is not known; use one of " + Profile.names());
        }
        return set("profile", YamlText.quoted(name));
    }

    @Override
    public RingBuilder set(String key, String value) {
        if (List.of("seed", "seeds", "vary", "variants").contains(key)) {
            throw new IllegalArgumentException(key + " selects runs, but a ring is one run; use seed(long), or a loop");
        }
        settings.add(key + "=" + value);
        return this;
    }

    @Override
    public SimulatedRing start() {
        var run = new ScriptedRun(scenario(), seed, RunListener.SILENT);
        return new RingHandle(run, run::closeStandalone);
    }

    private Scenario scenario() {
        var keys = new ArrayList<String>();
        keys.add(DATACENTER + "={ nodes: " + nodes + ", racks: [r1, r2, r3] }");
        keys.add("keyspaces.ks={ replication: { class: SimpleStrategy, replication_factor: "
                + replicationFactor.orElse(Math.min(3, nodes)) + " }, tables: { t: { " + rows.orElse(sizes) + " } } }");
        keys.addAll(settings);
        try {
            return ScenarioReader.read(Source.of("ring", "ringsim: 1"), Path.of(""), keys, new Problems());
        } catch (BadInput invalid) {
            throw new IllegalArgumentException(
                    String.valueOf(invalid.getMessage()).replace("--set ", ""), invalid);
        }
    }
}
