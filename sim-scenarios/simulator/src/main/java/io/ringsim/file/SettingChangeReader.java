package io.ringsim.file;

import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the step {@code do: set}. */
final class SettingChangeReader {
    private static final List<String> NAMES =
            SettingTable.changeableAtRunTime().stream().map(Setting::name).toList();
    private static final String REMEDY = "use one or more of " + String.join(", ", NAMES);

    private SettingChangeReader() {}

    static MappingSchema schema() {
        var shape = MappingSchema.EMPTY.optionalKey("node", "nodes");
        for (var setting : SettingTable.changeableAtRunTime()) {
            shape = shape.optionalKey(setting.name(), setting.schema());
        }
        return shape.where(MappingSchema.anyOf(NAMES.toArray(String[]::new)));
    }

    static Optional<SettingChange> read(
            Keys step, List<Step> earlierSteps, ScenarioSymbols symbols, Tuning configuredTuning, Profile profile) {
        int errorsBefore = symbols.problems().errors().size();
        var nodes = readNodes(step, earlierSteps, symbols);
        var values = readValues(step, configuredTuning, profile);

        for (var key : step.unreadKeys()) {
            if (ModelReader.SCHEMA.keys().containsKey(key) && step.has(key)) {
                symbols.problems().error(step.placeOf(key), key + " cannot be changed on a running node", REMEDY);
            }
        }
        if (step.has("retry")) {
            step.error("retry", "a set step cannot be retried", "remove retry");
        }
        step.finish();

        if (symbols.problems().errors().size() > errorsBefore) {
            return Optional.empty();
        }
        if (values.isEmpty()) {
            symbols.problems().error(step.place(), "the step changes no setting", REMEDY);
            return Optional.empty();
        }
        return Optional.of(new SettingChange(nodes, values));
    }

    /** Returns the nodes to change. The list is empty for all nodes, and after an error. */
    private static List<NodeId> readNodes(Keys step, List<Step> earlierSteps, ScenarioSymbols symbols) {
        boolean isCounted = step.has(NodeCount.KEY);
        var target = step.has("node") ? step : step.with("node", "all");
        return target.value("node")
                .filter(any -> isCounted || !TimelineReader.hasValue(target, "node", "all"))
                .flatMap(value -> symbols.resolveTargets(value, "node"))
                .map(group -> isCounted ? NodeCount.selectNodes(step, group, earlierSteps, symbols) : group)
                .orElse(List.of());
    }

    private static SortedMap<String, String> readValues(Keys step, Tuning configuredTuning, Profile profile) {
        var values = new TreeMap<String, String>();
        for (var setting : SettingTable.changeableAtRunTime()) {
            var key = setting.name();
            try {
                step.read(key, text -> setting.text(setting.read(text, configuredTuning, profile)))
                        .ifPresent(text -> values.put(key, text));
            } catch (Setting.NoEffect noEffect) {
                step.error(key, noEffect.description(key), noEffect.remedy());
            }
        }
        for (var limit : List.of(SettingTable.ENTIRE_THROUGHPUT, SettingTable.ENTIRE_INTER_DC_THROUGHPUT)) {
            if (values.containsKey(limit.name()) && !configuredTuning.engine().streamEntireSSTables()) {
                step.error(limit.name(), limit + " has no effect without stream_entire_sstables", "remove the key");
            } else if (TimelineReader.hasValue(step, limit.name(), "shared") && values.containsKey(limit.name())) {
                step.error(limit.name(), limit + " cannot become shared on a running node", "use a rate");
            }
        }
        return values;
    }
}
