package io.ringsim.check.expectation;

import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The registry and parser of all expectation kinds, each identified by a YAML key. */
public final class Expectations {
    private static final Map<String, ExpectationKind<?>> KINDS = new LinkedHashMap<>();

    static {
        List.of(
                        ReachesState.KIND,
                        OperationEnds.KIND,
                        ReplicasAgree.KIND,
                        ViewsAgree.KIND,
                        SettlesWithin.KIND,
                        StreamedBytes.OUT,
                        StreamedBytes.IN,
                        Retries.KIND,
                        Skew.KIND,
                        WritesLost.KIND,
                        Violated.KIND)
                .forEach(kind -> KINDS.put(kind.key(), kind));
        ClientThreshold.KINDS.forEach(kind -> KINDS.put(kind.key(), kind));
    }

    private Expectations() {}

    /** Returns the key schema of each kind. */
    public static List<MappingSchema> shapes() {
        return KINDS.values().stream().map(kind -> kind.form().schema()).toList();
    }

    /** Returns an expectation as an entry of {@code expect:}. */
    public static String text(Expectation expectation) {
        return KINDS.values().stream()
                .flatMap(kind -> kind.write(expectation).stream())
                .findFirst()
                .orElseThrow()
                .toString();
    }

    /** Parses an entry of {@code expect:}. One that names a group of nodes yields an expectation for each node. */
    public static List<Expectation> readAll(Keys keys, ScenarioSymbols known) {
        var all = new ArrayList<Expectation>();
        int errors = known.problems().errors().size();
        for (var entry : perNode(keys, known)) {
            if (known.problems().errors().size() == errors) {
                read(entry, known).ifPresent(all::add);
            }
        }
        return all;
    }

    private static List<Keys> perNode(Keys keys, ScenarioSymbols known) {
        var nodeKeys = List.of(ReachesState.KEY, OperationEnds.KEY, StreamedBytes.OUT.key(), StreamedBytes.IN.key());
        for (var key : keys.present(nodeKeys)) {
            var text = keys.value(key).orElseThrow() instanceof Yaml.Scalar scalar
                    ? scalar.text().strip()
                    : "";
            var target = text.substring(text.lastIndexOf(' ') + 1);
            if (known.isGroup(target)) {
                var operation =
                        text.substring(0, text.length() - target.length()).replace("rolling-", "");
                var nodes = known.target(keys.with(key, target).value(key).orElseThrow(), key);
                var operated = nodes.stream()
                        .filter(node -> known.timeline().stream()
                                .anyMatch(step -> OperatorAction.matches(step, operation.strip(), node)))
                        .toList();
                return (operated.isEmpty() ? nodes : operated)
                        .stream().map(node -> keys.with(key, operation + node)).toList();
            }
        }
        return List.of(keys);
    }

    /** Parses an expectation. Reports errors and returns empty if it is invalid or can never match. */
    private static Optional<? extends Expectation> read(Keys keys, ScenarioSymbols known) {
        var kinds = keys.present(List.copyOf(KINDS.keySet()));
        var misspelled = keys.misspelled(KINDS.keySet());
        if (kinds.isEmpty() && misspelled.isPresent()) {
            keys.reportUnknown(misspelled.get(), KINDS.keySet());
            return Optional.empty();
        }
        if (kinds.size() != 1) {
            keys.error(
                    kinds.isEmpty()
                            ? "the entry contains no expectation"
                            : String.join(" and ", kinds) + " are separate expectations",
                    kinds.isEmpty() ? "use one of " + String.join(", ", KINDS.keySet()) : "use one entry for each");
            return Optional.empty();
        }
        return Objects.requireNonNull(KINDS.get(kinds.get(0))).form().readAll(keys, known);
    }
}
