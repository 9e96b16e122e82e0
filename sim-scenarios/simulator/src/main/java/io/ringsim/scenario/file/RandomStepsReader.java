package io.ringsim.scenario.file;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.scenario.generate.OperationGenerator;
import io.ringsim.scenario.generate.StatementGenerator;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes {@code operations:} and {@code faults:}, which specify the steps that are generated randomly from
 * the seed.
 */
final class RandomStepsReader {
    private static final String ALL = "all";

    private RandomStepsReader() {}

    static Optional<RandomSteps> operations(Keys keys, ScenarioSymbols known) {
        var all = new ArrayList<>(OperationGenerator.KINDS);
        if (!known.rowTables().isEmpty() || known.hasHosts()) {
            all.add(StatementGenerator.KIND);
        }
        return read(keys, all, List.of(StatementGenerator.KIND, OperationGenerator.SNAPSHOTS), Optional.empty(), known);
    }

    static Optional<RandomSteps> faults(Keys keys, ScenarioSymbols known) {
        return read(keys, Faults.randomKinds(), List.of(), keys.map("pace").flatMap(RandomStepsReader::pace), known);
    }

    private static Optional<RandomSteps.Pace> pace(Keys keys) {
        var every = time(keys, "every", RandomSteps.Pace.MIN_DURATION);
        var shortest = time(keys, "shortest", RandomSteps.Pace.MIN_DURATION);
        var longest = time(keys, "longest", shortest.orElse(RandomSteps.Pace.MIN_DURATION));
        keys.finish();
        return every.flatMap(
                gap -> shortest.flatMap(least -> longest.map(most -> new RandomSteps.Pace(gap, least, most))));
    }

    private static Optional<Duration> time(Keys keys, String key, Duration least) {
        Optional<Duration> time = keys.require(key, "use pace: { every: 5s, shortest: 1s, longest: 20s }")
                ? keys.read(key, Units::time)
                : Optional.empty();
        if (time.filter(given -> given.compareTo(least) < 0).isPresent()) {
            keys.error(key, "the duration is too short", "set " + key + " to at least " + Units.formatDuration(least));
            return Optional.empty();
        }
        return time;
    }

    /** Reads the section. {@code all} stands for the {@code kinds}; the {@code extras} may be named too. */
    private static Optional<RandomSteps> read(
            Keys keys,
            List<String> kinds,
            List<String> extras,
            Optional<RandomSteps.Pace> pace,
            ScenarioSymbols known) {
        var mix = new LinkedHashSet<String>();
        if (keys.require("mix", "use mix: all, or mix: [" + String.join(", ", kinds) + "]")) {
            for (Yaml value : keys.list("mix")) {
                Keys.read(
                                value,
                                "mix",
                                text -> extras.contains(text) ? List.of(text) : kinds(text, kinds),
                                known.problems())
                        .ifPresent(mix::addAll);
            }
        }
        Duration from = keys.read("from", Units::time).orElse(Duration.ZERO);
        Optional<Duration> until =
                keys.require("until", "use until: 2m") ? keys.read("until", Units::time) : Optional.empty();
        keys.finish();
        if (extras.stream().anyMatch(mix::contains) && known.rowTables().isEmpty() && !known.hasHosts()) {
            keys.error(
                    "mix",
                    "schema changes and snapshots need nodes that store rows",
                    "add a table such as users: { rows: 100, row: 1KiB }");
        }
        if (until.filter(end -> end.compareTo(from) <= 0).isPresent()) {
            keys.error("until", "the period ends before it starts", "set until to a later time than from");
            return Optional.empty();
        }
        return mix.isEmpty() ? Optional.empty() : until.map(end -> new RandomSteps(List.copyOf(mix), from, end, pace));
    }

    private static List<String> kinds(String text, List<String> kinds) {
        if (text.equals(ALL)) {
            return kinds;
        }
        if (!kinds.contains(text)) {
            throw new MalformedText("cannot randomly generate '" + text + "'", Suggestion.remedy(text, kinds));
        }
        return List.of(text);
    }

    static void write(YamlText yaml, String key, RandomSteps draws) {
        yaml.line(
                0,
                key,
                "{ mix: " + YamlText.list(1, draws.kinds()) + ", from: " + Units.formatDuration(draws.from())
                        + ", until: "
                        + Units.formatDuration(draws.until())
                        + draws.pace().map(RandomStepsReader::text).orElse("") + " }");
    }

    private static String text(RandomSteps.Pace pace) {
        return ", pace: { every: " + Units.formatDuration(pace.every()) + ", shortest: "
                + Units.formatDuration(pace.shortest()) + ", longest: " + Units.formatDuration(pace.longest()) + " }";
    }
}
