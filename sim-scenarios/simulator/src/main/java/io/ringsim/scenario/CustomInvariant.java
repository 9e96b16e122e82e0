package io.ringsim.scenario;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.plugin.PluginKind;
import io.ringsim.sim.Invariant;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An entry of {@code invariants:}.
 *
 * @param every the interval between the checks during the timeline; if empty, only the settled ring is checked
 */
public record CustomInvariant(ConfiguredPlugin<Invariant> plugin, Optional<Duration> every) {
    public static final PluginKind<Invariant> KIND =
            new PluginKind<>("invariant", Invariant.class, List.of(), List.of());

    /** Reads the entries, and declares their names as checks. */
    public static List<CustomInvariant> read(List<Yaml> items, ScenarioSymbols symbols) {
        var invariants = new ArrayList<CustomInvariant>();
        for (var item : items) {
            var keys = PluginSyntax.keys(item, "invariants", symbols.problems());
            var every = keys.read("every", CustomInvariant::parseInterval);
            PluginSyntax.read(KIND, keys, "name", List.of("every"))
                    .ifPresent(plugin -> invariants.add(new CustomInvariant(plugin, every)));
            if (keys.value("name").orElse(null) instanceof Yaml.Scalar name) {
                symbols.addCheck(name.text());
            }
        }
        return invariants;
    }

    static Duration parseInterval(String text) {
        var interval = Units.time(text);
        if (interval.toMillis() == 0) {
            throw new MalformedTextException("the interval must be at least 1ms", "use every: 1s");
        }
        return interval;
    }

    public String name() {
        return plugin.name();
    }

    /** Returns the entry as YAML. */
    public String text() {
        var yaml = PluginSyntax.write(plugin);
        every.ifPresent(interval -> yaml.put("every", Units.formatDuration(interval)));
        return yaml.toString();
    }
}
