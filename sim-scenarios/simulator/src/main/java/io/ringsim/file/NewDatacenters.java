package io.ringsim.file;

import io.ringsim.input.Suggestion;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Declares the datacenters that only bootstrap steps name, as if {@code ring:} listed them without nodes. */
final class NewDatacenters {
    private NewDatacenters() {}

    static void declare(Yaml timeline, ScenarioSymbols known) {
        if (!(timeline instanceof Yaml.Sequence items) || known.ring().nodes().isEmpty()) {

            return;
        }
        var mentions = new LinkedHashMap<String, List<Keys>>();
        for (var item : items.items()) {
            if (item instanceof Yaml.Mapping mapping) {
                var step = StepNames.normalized(new Keys(mapping, "timeline", known.problems()));
                step.peekText("dc")
                        .ifPresent(dc -> mentions.computeIfAbsent(dc, any -> new ArrayList<>())
                                .add(step));
            }
        }
        known.datacenters().forEach(mentions::remove);
        mentions.forEach((name, steps) -> declare(name, steps, known));
    }

    private static void declare(String name, List<Keys> steps, ScenarioSymbols known) {
        var joins = steps.stream()
                .filter(step -> TimelineReader.is(step, "do", "bootstrap"))
                .toList();
        if (joins.isEmpty()) {
            return;
        }
        var place = joins.get(0).placeOfValue("dc");
        Names.LOCATION.check(name, place, known.problems());
        if (known.isGroup(name)
                || known.locations().keySet().stream()
                        .anyMatch(node -> node.value().equals(name))) {
            known.problems()
                    .error(
                            place,
                            name + " is already the name of a node or a group of nodes",
                            "use dc: " + String.join(" or ", known.datacenters()) + ", or an unused name");
        }
        // Neither dc2 beside dc1 is a typo, nor a name that another kind of step repeats.
        Suggestion.closest(name, known.datacenters())
                .filter(similar -> joins.size() == steps.size()
                        && !similar.replaceAll("\\d", "").equals(name.replaceAll("\\d", "")))
                .ifPresent(similar -> known.problems()
                        .warning(
                                place,
                                "this step starts a new datacenter " + name,
                                "did you mean " + similar + "? If not, declare " + name + " with nodes: 0"));
        var racks = joins.stream()
                .flatMap(step -> step.peekText("rack").stream())
                .distinct()
                .toList();
        var all = new ArrayList<>(known.ring().datacenters());
        all.add(new RingSpec.Datacenter(
                name,
                racks.isEmpty() ? List.of(RingReader.DEFAULT_RACK) : racks,
                all.get(0).numTokens(),
                List.of()));
        known.ring(known.ring().withDatacenters(all));
    }
}
