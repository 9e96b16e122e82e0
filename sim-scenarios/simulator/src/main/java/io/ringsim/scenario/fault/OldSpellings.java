package io.ringsim.scenario.fault;

import io.ringsim.input.Problems;
import io.ringsim.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Translates the former spellings that many existing scenario files have, and warns of each with its new form. All
 * other former spellings are errors, whose remedies are in {@code synonyms.txt}.
 */
public final class OldSpellings {
    private final Map<String, Yaml.Entry> keys;
    private final Problems problems;

    private OldSpellings(Yaml.Mapping step, Problems problems) {
        this.keys = new LinkedHashMap<>(step.entries());
        this.problems = problems;
    }

    /** Returns a step in its current spelling. */
    public static Yaml translate(Yaml written, Problems problems) {
        if (!(written instanceof Yaml.Mapping step)) {
            return written;
        }
        var old = new OldSpellings(step, problems);
        old.translate();
        return new Yaml.Mapping(step.place(), old.keys);
    }

    private void translate() {
        if (is("fault", "restart")) {
            rename(
                    "fault",
                    "do",
                    "do: start for a node that is down, or do: restart for one that runs",
                    value -> word(value, Start.NAME));
        }
        if (!keys.containsKey("do") && Faults.shapes().keySet().stream().noneMatch(name -> is("fault", name))) {
            return; // a plug-in chooses its own keys
        }
        rename("groups", "between", "between:", value -> value);
        if (is("fault", "partition")) {
            rename(
                    "host",
                    "between",
                    "between: [HOSTS, all]",
                    side -> new Yaml.Sequence(side.place(), List.of(side, word(side, "all"))));
        } else if (is("do", "replace")) {
            rename("host", "dead", "dead:", value -> value);
        } else {
            rename("host", "node", "node:", value -> value);
            rename("via", "node", "node:", value -> value);
        }
    }

    private boolean is(String key, String text) {
        var entry = keys.get(key);
        return entry != null
                && entry.value() instanceof Yaml.Scalar scalar
                && scalar.text().equals(text);
    }

    private static Yaml word(Yaml like, String text) {
        return new Yaml.Scalar(like.place(), text, false, false, false);
    }

    private void rename(String key, String newKey, String spelling, UnaryOperator<Yaml> value) {
        var entry = keys.containsKey(newKey) ? null : keys.remove(key);
        if (entry != null) {
            problems.warning(entry.key(), "this use of " + key + ": is an old spelling", "use " + spelling);
            keys.put(newKey, new Yaml.Entry(entry.key(), value.apply(entry.value())));
        }
    }
}
