package io.ringsim.file;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.operation.OperationKind;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RandomSteps.Pace;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.scenario.generate.OperationGenerator;
import io.ringsim.scenario.generate.StatementGenerator;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes {@code operations:} and {@code faults:}, which specify the steps that are generated randomly from
 * the seed.
 */
final class RandomStepsReader {
    private static final String ALL = "all";

    private static final List<String> ROW_KINDS = List.of(StatementGenerator.KIND, OperationKind.SNAPSHOT.toString());

    static final Form<RandomSteps> OPERATIONS = form(
            OperationGenerator.KINDS.stream().map(OperationKind::toString).toList(), ROW_KINDS, /* hasPace= */ false);
    static final Form<RandomSteps> FAULTS = form(Faults.randomKinds(), List.of(), /* hasPace= */ true);

    private RandomStepsReader() {}

    /**
     * Returns the form that reads and writes {@code operations:} or {@code faults:}.
     *
     * @param kinds the kinds of steps that any ring supports
     * @param rowKinds the further kinds of steps that need nodes that store rows
     * @param hasPace whether the section accepts {@code pace}
     */
    private static Form<RandomSteps> form(List<String> kinds, List<String> rowKinds, boolean hasPace) {
        var names =
                Stream.of(List.of(ALL), kinds, rowKinds).flatMap(List::stream).toList();
        var type = new KeyType<List<String>>(
                MappingSchema.oneOrMore(MappingSchema.enumOf(names)),
                (keys, key, symbols) -> readMix(keys, kinds, rowKinds, symbols),
                mix -> YamlText.list(/* depth= */ 1, mix));
        var form = new Form.Builder<RandomSteps>();
        var mix = form.add(FormKey.required("mix", type, "use mix: all, or mix: [" + String.join(", ", kinds) + "]")
                .asField(RandomSteps::kinds));
        var from = form.add(
                FormKey.withDefault("from", KeyType.TIME, Duration.ZERO).asField(RandomSteps::from));
        var until = form.add(
                FormKey.required("until", KeyType.TIME, "use until: 2m").asField(RandomSteps::until));
        var pace = FormKey.optional("pace", KeyType.mapping(paceForm()));
        if (hasPace) {
            form.add(pace.asField(RandomSteps::pace));
        }

        return form.build((keys, symbols) -> {
            var chosenPace = hasPace ? pace.readOrDefault(keys, symbols) : Optional.<Pace>empty();
            var chosenKinds = mix.read(keys, symbols);
            var start = from.readOrDefault(keys, symbols);
            var end = until.read(keys, symbols);
            if (end.filter(time -> time.compareTo(start) <= 0).isPresent()) {
                keys.error("until", "the period ends before it starts", "set until to a later time than from");
                return Optional.empty();
            }
            if (chosenKinds.isEmpty() || end.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new RandomSteps(chosenKinds.get(), start, end.get(), chosenPace));
        });
    }

    private static Form<Pace> paceForm() {
        var form = new Form.Builder<Pace>();
        var every = form.add(durationKey("every", Pace.MIN_DURATION).asField(Pace::every));
        var shortest = form.add(durationKey("shortest", Pace.MIN_DURATION).asField(Pace::shortest));
        form.add(durationKey("longest", Pace.MIN_DURATION).asField(Pace::longest));
        return form.build((keys, symbols) -> {
            var interval = every.read(keys, symbols);
            var minimum = shortest.read(keys, symbols);
            // The lower bound of "longest" is the value of "shortest", so the key is created again with that bound.
            var maximum =
                    durationKey("longest", minimum.orElse(Pace.MIN_DURATION)).read(keys, symbols);
            if (interval.isEmpty() || minimum.isEmpty() || maximum.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new Pace(interval.get(), minimum.get(), maximum.get()));
        });
    }

    private static FormKey<Duration> durationKey(String key, Duration minimum) {
        var remedy = "set " + key + " to at least " + Units.formatDuration(minimum);
        var type = KeyType.TIME.withCheck(
                (time, symbols) -> KeyType.require(time.compareTo(minimum) >= 0, "the duration is too short", remedy));
        return FormKey.required(key, type, "use pace: { every: 5s, shortest: 1s, longest: 20s }");
    }

    private static Optional<List<String>> readMix(
            Keys keys, List<String> kinds, List<String> rowKinds, ScenarioSymbols symbols) {
        var allKinds = new ArrayList<>(kinds);
        if (symbols.storesRows() && rowKinds.contains(StatementGenerator.KIND)) {
            allKinds.add(StatementGenerator.KIND);
        }
        var mix = new LinkedHashSet<String>();
        for (Yaml value : keys.list("mix")) {
            Keys.read(
                            value,
                            "mix",
                            text -> rowKinds.contains(text) ? List.of(text) : expandKind(text, allKinds),
                            symbols.problems())
                    .ifPresent(mix::addAll);
        }
        if (!symbols.storesRows() && rowKinds.stream().anyMatch(mix::contains)) {
            keys.error(
                    "mix",
                    "schema changes and snapshots need nodes that store rows",
                    "add a table such as users: { rows: 100, row: 1KiB }");
        }
        return mix.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(mix));
    }

    private static List<String> expandKind(String text, List<String> kinds) {
        if (text.equals(ALL)) {
            return kinds;
        }
        if (!kinds.contains(text)) {
            throw new MalformedTextException("cannot randomly generate '" + text + "'", Suggestion.remedy(text, kinds));
        }
        return List.of(text);
    }
}
