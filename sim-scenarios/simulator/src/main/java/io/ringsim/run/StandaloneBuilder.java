package io.ringsim.run;

import io.ringsim.file.LoggedWarnings;
import io.ringsim.file.RingTemplate;
import io.ringsim.history.RunListener;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.runtime.SeedRun;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.RingBuilder;
import io.ringsim.sim.SimulatedRing;
import java.util.List;
import java.util.OptionalInt;

/**
 * The implementation of {@link RingBuilder}, which {@link SimulatedRing#ofNodes} loads as a service. It collects the keys of a
 * scenario without a timeline, and starts a {@link ScriptedRun} of that scenario.
 */
public final class StandaloneBuilder implements RingBuilder {
    private RingTemplate template = RingTemplate.ofNodes(1);
    private long seed = SeedRun.current().map(run -> run.settings().seed()).orElse(Scenario.DEFAULT_SEED);

    @Override
    public RingBuilder nodes(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a ring needs at least one node, but got " + count);
        }
        return setTemplate(template.withDatacenter(RingTemplate.FIRST_DATACENTER, count));
    }

    @Override
    public RingBuilder datacenter(String name, int nodes) {
        return setTemplate(template.addDatacenter(name, nodes));
    }

    @Override
    public RingBuilder racks(int count) {
        return setTemplate(template.withRacks(count));
    }

    @Override
    public RingBuilder replicationFactor(int factor) {
        return setTemplate(template.withReplicationFactor(OptionalInt.of(factor)));
    }

    @Override
    public RingBuilder numTokens(int perNode) {
        return setTemplate(template.withNumTokens(OptionalInt.of(perNode)));
    }

    @Override
    public RingBuilder dataPerNode(String size) {
        return setTemplate(template.withDataPerNode(size));
    }

    @Override
    public RingBuilder rows(int count, int bytesEach) {
        return setTemplate(template.withRows(count, bytesEach));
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
        return setTemplate(template.withProfile(name));
    }

    @Override
    public RingBuilder set(String key, String value) {
        if (List.of("seed", "seeds", "vary", "variants", "every_message").contains(key)) {
            throw new IllegalArgumentException(key + " selects runs, but a ring is one run; use seed(long), or a loop");
        }
        return setTemplate(template.set(key, value));
    }

    private RingBuilder setTemplate(RingTemplate changed) {
        template = changed;
        return this;
    }

    @Override
    public SimulatedRing start() {
        var run = new ScriptedRun(scenario(), seed, RunListener.SILENT);
        return new RingHandle(run, run::closeStandalone);
    }

    private Scenario scenario() {
        try {
            return LoggedWarnings.read(problems -> template.read("ring", problems))
                    .firstScenario();
        } catch (BadInputException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }
}
