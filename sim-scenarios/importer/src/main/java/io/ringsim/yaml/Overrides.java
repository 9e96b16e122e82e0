package io.ringsim.yaml;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/** Applies command-line overrides, such as {@code model.ring_delay=10s}, to a YAML document. */
public final class Overrides {
    /** The paths of the maps whose keys are user-defined names, in which no reader can recognize a typo. */
    private static final Pattern NAMED =
            Pattern.compile("workloads|ring\\.datacenters|keyspaces|keyspaces\\.[^.]+\\.tables");

    private Overrides() {}

    public static Yaml apply(Yaml root, List<String> settings, Problems problems) {
        Yaml changed = root;
        for (String setting : settings) {
            changed = apply(changed, Source.of("--set " + setting, setting), problems);
        }
        return changed;
    }

    /** Applies one override, whose text is {@code KEY=VALUE}. */
    public static Yaml apply(Yaml root, Source source, Problems problems) {
        var setting = source.text();
        int equals = setting.indexOf('=');
        if (equals <= 0) {
            problems.error(source, "is not of the form KEY=VALUE", "use for example --set model.ring_delay=10s");
            return root;
        }
        var padded = Source.of(source.name(), " ".repeat(equals + 1) + setting.substring(equals + 1));

        return Yaml.read(padded, problems)
                .map(value ->
                        set(root, setting.substring(0, equals), value, new SourceSpan(source, 1, 1, equals), problems))
                .orElse(root);
    }

    /** Returns the document with a value at a dotted path. Errors in the path are reported at {@code place}. */
    public static Yaml set(Yaml root, String path, Yaml value, SourceSpan place, Problems problems) {
        return replaced(root, keysOf(path, root), 0, value, place, problems);
    }

    /** Splits a path at its dots, except within the names that the document has, such as the datacenter {@code eu.west}. */
    private static List<String> keysOf(String path, Yaml parent) {
        var mapping = parent instanceof Yaml.Mapping entries ? entries : Yaml.Mapping.EMPTY;
        var first = mapping.entries().keySet().stream()
                .filter(key -> (path + ".").startsWith(key + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse(path.split("\\.", -1)[0]);
        var keys = new ArrayList<>(List.of(first));
        if (!first.equals(path)) {
            keys.addAll(keysOf(path.substring(first.length() + 1), mapping.child(first)));
        }
        return keys;
    }

    private static Yaml replaced(
            Yaml in, List<String> path, int depth, Yaml value, SourceSpan place, Problems problems) {
        if (depth == path.size()) {
            return value;
        }
        String key = path.get(depth);
        if (in instanceof Yaml.Sequence sequence && key.matches("\\d{1,6}")) {
            int index = Integer.parseInt(key);
            if (index < sequence.items().size()) {
                var items = new ArrayList<>(sequence.items());
                items.set(index, replaced(items.get(index), path, depth + 1, value, place, problems));
                return new Yaml.Sequence(sequence.place(), items);
            }
        }
        boolean isEmpty = in instanceof Yaml.Scalar scalar && scalar.isNull();
        if (!(in instanceof Yaml.Mapping) && !isEmpty) {
            problems.error(place, "the scenario has no entry " + key, remedyForMissingEntry(in));
            return in;
        }
        var entries = new LinkedHashMap<String, Yaml.Entry>();
        if (in instanceof Yaml.Mapping mapping) {
            entries.putAll(mapping.entries());
        }
        Yaml.Entry before = entries.get(key);
        String parent = String.join(".", path.subList(0, depth));
        if (before == null && depth + 1 < path.size() && NAMED.matcher(parent).matches()) {
            String add = "to add it, set the whole entry: " + parent + "." + key + "={...}";
            problems.error(
                    place,
                    parent + " has no entry '" + key + "'",
                    entries.isEmpty() ? add : Suggestion.remedy(key, List.copyOf(entries.keySet())) + " (" + add + ")");
            return in;
        }
        Yaml old = before == null ? new Yaml.Scalar(place, "", true, false, false) : before.value();
        entries.put(key, new Yaml.Entry(place, replaced(old, path, depth + 1, value, place, problems)));
        return new Yaml.Mapping(in.place(), entries);
    }

    private static String remedyForMissingEntry(Yaml parent) {
        return parent instanceof Yaml.Sequence list
                ? "use the index of a list item, counted from 0; the list has "
                        + list.items().size()
                : "give the full path of the key, separated by dots";
    }
}
