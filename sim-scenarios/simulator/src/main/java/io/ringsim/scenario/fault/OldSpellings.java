package io.ringsim.scenario.fault;

import io.ringsim.input.Problems;
import io.ringsim.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Translates the spellings of steps that were merged into others, and warns of each with its new form. */
public final class OldSpellings {
    /** The new spellings of faults in a step. */
    private static final Map<String, String> FAULTS = new TreeMap<>();

    /** The new names of kinds in {@code faults.mix}. */
    private static final Map<String, String> RANDOM_KINDS = new TreeMap<>();

    static {
        renamed("drop-message", "loss", "message-loss");
        renamed("delay-message", "delay", "message-delay");
        renamed("duplicate-message", "duplicate", "message-duplicate");
        renamed("hung-disk", StuckDiskCrash.NAME, StuckDiskCrash.NAME);
    }

    private final Map<String, Yaml.Entry> keys;
    private final Problems problems;

    private OldSpellings(Yaml.Mapping step, Problems problems) {
        this.keys = new LinkedHashMap<>(step.entries());
        this.problems = problems;
    }

    private static void renamed(String old, String fault, String randomKind) {
        FAULTS.put(old, fault);
        RANDOM_KINDS.put(old, randomKind);
    }

    /** Returns an item of {@code mix} in its current spelling. */
    public static Yaml randomKind(Yaml written, Problems problems) {
        var current = written instanceof Yaml.Scalar old ? RANDOM_KINDS.get(old.text()) : null;
        if (current == null) {
            return written;
        }
        problems.warning(written.place(), "this kind of fault has a new name", "use " + current);
        return word(written, current);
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
        if (is("fault", "delay-message") || is("fault", "delay")) {
            rename("delay", "latency", "latency:", value -> value);
        }
        FAULTS.forEach((old, current) -> {
            if (is("fault", old)) {
                rename("fault", "fault", "fault: " + current, value -> word(value, current));
            }
        });
        if (is("fault", "restart")) {
            rename(
                    "fault",
                    "do",
                    "do: start for a node that is down, or do: restart for one that runs",
                    value -> word(value, Start.NAME));
        }
        boolean isBuiltIn =
                keys.containsKey("do") || Faults.shapes().keySet().stream().anyMatch(name -> is("fault", name));
        if (isBuiltIn || keys.containsKey("repeat")) {
            rename("pause", "gap", "gap:", value -> value);
        }
        if (is("fault", "partition")) {
            rename(
                    "host",
                    "between",
                    "between: [HOSTS, all]",
                    side -> new Yaml.Sequence(side.place(), List.of(side, word(side, "all"))));
        } else if (is("do", "replace")) {
            rename("host", "dead", "dead:", value -> value);
        } else if (isBuiltIn) {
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
        var entry = !key.equals(newKey) && keys.containsKey(newKey) ? null : keys.remove(key);
        if (entry != null) {
            problems.warning(entry.key(), "this use of " + key + ": is an old spelling", "use " + spelling);
            keys.put(newKey, new Yaml.Entry(entry.key(), value.apply(entry.value())));
        }
    }
}
