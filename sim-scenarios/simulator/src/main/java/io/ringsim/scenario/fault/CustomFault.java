package io.ringsim.scenario.fault;

import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.PluginSyntax;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.sim.FaultPlugin;
import io.ringsim.yaml.Keys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A step that runs a {@link FaultPlugin}. The faults that the plug-in injects record their own impact. */
public record CustomFault(ConfiguredPlugin<FaultPlugin> plugin) implements Fault {
    /** Parses the step, and reports an error if its option {@code node} names an unknown node. */
    static Optional<CustomFault> read(Keys step, ScenarioSymbols symbols) {
        var plugin = PluginSyntax.read(Faults.PLUGINS, step, "fault", List.of("at", "when"));
        if (plugin.filter(configuredPlugin -> configuredPlugin.options().containsKey("node"))
                .isPresent()) {
            step.value("node").ifPresent(node -> symbols.resolveNode(node, "node"));
        }
        return plugin.map(CustomFault::new);
    }

    @Override
    public String name() {
        return plugin.name();
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.parse(plugin.options().getOrDefault("node", "*"));
    }

    @Override
    public Fault withDuration(Duration time) {
        throw new IllegalArgumentException(
                "the plug-in " + name() + " decides when its faults end; use its options, or ring.heal()");
    }

    @Override
    public Impact impact() {
        return Impact.NONE;
    }

    @Override
    public boolean mayCrash(NodeId node) {
        return true;
    }

    @Override
    public void inject(InjectionContext context) {
        context.recordInstant(this, target().toString(), Injection.INSTANT);
        context.run(plugin.get());
    }
}
