package io.ringsim.yaml;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** A node of a YAML 1.2 document, with its source location. */
public sealed interface Yaml {
    /** The place of a value that no file has. */
    SourceSpan GENERATED = new SourceSpan(Source.of("generated", ""), 0, 0, 0);

    SourceSpan place();

    /** Returns the value on one line, in YAML's flow style. */
    default String inline() {
        if (this instanceof Flow flow) {
            return flow.text();
        }
        if (this instanceof Sequence sequence) {
            return sequence.items().stream().map(Yaml::inline).collect(Collectors.joining(", ", "[", "]"));
        }
        if (this instanceof Mapping mapping) {
            return mapping.entries().entrySet().stream()
                    .map(entry ->
                            entry.getKey() + ": " + entry.getValue().value().inline())
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        String text = ((Scalar) this).text();
        return text.matches("[\\w.+-][\\w ./%()=<>+-]*")
                ? text
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /**
     * A scalar value.
     *
     * @param text the value as written, without quotes
     * @param isNull whether the value is empty or {@code null}
     */
    record Scalar(SourceSpan place, String text, boolean isNull, boolean isNumber, boolean isBoolean) implements Yaml {
        static Scalar ofText(SourceSpan place, String text) {
            return new Scalar(place, text, /* isNull= */ false, /* isNumber= */ false, /* isBoolean= */ false);
        }

        static Scalar ofNull(SourceSpan place) {
            return new Scalar(place, "", /* isNull= */ true, /* isNumber= */ false, /* isBoolean= */ false);
        }
    }

    /**
     * A value of a generated document that is already formatted in flow style. {@link Keys} cannot read such a value, so
     * {@link #withLocations} must first replace it with parsed nodes.
     */
    record Flow(String text) implements Yaml {
        @Override
        public SourceSpan place() {
            return GENERATED;
        }
    }

    /** A list of values. */
    record Sequence(SourceSpan place, List<Yaml> items) implements Yaml {
        public Sequence {
            items = List.copyOf(items);
        }
    }

    /** A mapping whose entries keep the order of the document. */
    record Mapping(SourceSpan place, Map<String, Entry> entries) implements Yaml {
        public static final Mapping EMPTY = new Mapping(GENERATED, Collections.emptyMap());

        public Mapping {
            entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        }

        /** Returns a copy with a value at a path. Missing mappings on the way are created. */
        public Mapping with(YamlPath path, Yaml value) {
            var key = path.keys().get(0);
            var changed = new LinkedHashMap<>(entries);
            Yaml newValue = path.keys().size() == 1 ? value : child(key).with(path.rest(), value);
            changed.put(key, new Entry(value.place(), newValue));
            return new Mapping(place, changed);
        }

        /** Returns a copy without the values at a path, and without the mappings that this empties. */
        public Mapping without(YamlPath path) {
            return prune(
                    (key, value) -> path.keys().size() == 1 && path.startsWith(key),
                    (key, child) -> path.startsWith(key) ? child.without(path.rest()) : child);
        }

        /** Returns a copy without the values that another generated mapping has at the same paths. A list is one value. */
        public Mapping minus(Mapping other) {
            return prune(
                    (key, value) -> new Entry(GENERATED, value).equals(other.entries.get(key)),
                    (key, child) -> child.minus(other.child(key)));
        }

        /** Returns a copy without the removed entries, and without the nested mappings that {@code pruneChild} empties. */
        private Mapping prune(BiPredicate<String, Yaml> isRemoved, BiFunction<String, Mapping, Mapping> pruneChild) {
            var remaining = new LinkedHashMap<String, Entry>();
            for (var keyed : entries.entrySet()) {
                String key = keyed.getKey();
                Entry entry = keyed.getValue();
                if (isRemoved.test(key, entry.value())) {
                    continue;
                }
                if (child(key).entries.isEmpty()) {
                    remaining.put(key, entry);
                    continue;
                }
                Mapping pruned = pruneChild.apply(key, child(key));
                if (!pruned.entries.isEmpty()) {
                    remaining.put(key, new Entry(entry.key(), pruned));
                }
            }
            return new Mapping(place, remaining);
        }

        /** Returns the mapping under a key, or else an empty one. */
        public Mapping child(String key) {
            var entry = entries.get(key);
            return entry != null && entry.value() instanceof Mapping mapping ? mapping : EMPTY;
        }
    }

    /** A value of a mapping, with the source location of its key. */
    record Entry(SourceSpan key, Yaml value) {}

    /**
     * Returns a copy of a generated document that {@link Keys} can read. Each {@link Flow} value is parsed. A generated
     * document has no lines, so the source location of each node is its path of keys.
     *
     * @throws BadInputException if a flow value is not valid YAML
     */
    default Yaml withLocations(String name) {
        return withLocations(Source.of(name, ""), YamlPath.of());
    }

    private Yaml withLocations(Source source, YamlPath path) {
        var place = new SourceSpan(source, 0, 0, 0, path.keys());
        if (this instanceof Flow flow) {
            var problems = new Problems();
            var parsed = read(Source.of(source.name(), flow.text()), problems);
            problems.throwIfAny();
            return parsed.orElseThrow().withLocations(source, path);
        } else if (this instanceof Scalar scalar) {
            return new Scalar(place, scalar.text(), scalar.isNull(), scalar.isNumber(), scalar.isBoolean());
        } else if (this instanceof Sequence sequence) {
            var items = new ArrayList<Yaml>();
            for (int i = 0; i < sequence.items().size(); i++) {
                items.add(sequence.items().get(i).withLocations(source, path.child(Integer.toString(i))));
            }
            return new Sequence(place, items);
        }
        var entries = new LinkedHashMap<String, Entry>();
        for (var entry : ((Mapping) this).entries().entrySet()) {
            Yaml value = entry.getValue().value().withLocations(source, path.child(entry.getKey()));
            entries.put(entry.getKey(), new Entry(value.place(), value));
        }
        return new Mapping(place, entries);
    }

    /** Parses a document. If the source is not valid YAML, reports an error and returns empty. */
    static Optional<Yaml> read(Source source, Problems problems) {
        return read(source, /* isOfCassandra= */ false, problems);
    }

    /** Like {@link #read}, but as Cassandra does: the last value of a repeated key counts, and a null key is absent. */
    static Optional<Yaml> readAsCassandra(Source source, Problems problems) {
        return read(source, /* isOfCassandra= */ true, problems);
    }

    private static Optional<Yaml> read(Source source, boolean isOfCassandra, Problems problems) {
        try {
            return new Reader(source, isOfCassandra, problems).readDocument();
        } catch (BadInputException tooLarge) {
            tooLarge.problems().forEach(problems::add);
        } catch (MarkedYamlEngineException invalid) {
            reportSyntaxError(invalid, source, problems);
        } catch (YamlEngineException invalid) {
            problems.error(source, "invalid YAML: " + invalid.getMessage(), "provide a single YAML document");
        }
        return Optional.empty();
    }

    private static void reportSyntaxError(MarkedYamlEngineException invalid, Source source, Problems problems) {
        SourceSpan place = placeOf(invalid, source);
        for (int line = 1; line <= source.lines().size(); line++) {
            // Elsewhere, an indented fence can be the valid content of a block scalar.
            String text = line == 1 || line == place.line() ? source.line(line).strip() : source.line(line);
            if (text.startsWith("```") || text.startsWith("~~~")) {
                problems.error(
                        new SourceSpan(source, line, source.line(line).indexOf(text) + 1, text.length()),
                        "a Markdown code fence is not YAML",
                        "remove the fence lines, and any text outside them");
                return;
            }
        }
        problems.error(
                place,
                "invalid YAML: " + Objects.requireNonNullElse(invalid.getProblem(), invalid.getContext()),
                "check quotes, brackets and indentation");
    }

    /** Returns the place of a syntax error. The parser notices a no-break space only in the next line with a key. */
    private static SourceSpan placeOf(MarkedYamlEngineException invalid, Source source) {
        Mark mark = invalid.getProblemMark().or(invalid::getContextMark).orElseThrow();
        int firstLine =
                Math.min(mark.getLine(), invalid.getContextMark().orElse(mark).getLine() + 1);
        for (int line = firstLine; line <= mark.getLine(); line++) {
            int index = Problem.indexOfNoBreakSpace(source.line(line));
            if (index >= 0) {
                return new SourceSpan(source, line, index + 1, 1);
            }
        }
        return new SourceSpan(source, mark.getLine() + 1, mark.getColumn() + 1, 1);
    }

    /** Converts SnakeYAML nodes into {@link Yaml} nodes. */
    final class Reader {
        static final int MAX_DEPTH = 50;

        private final Source source;
        private final boolean isOfCassandra;
        private final Problems problems;

        Reader(Source source, boolean isOfCassandra, Problems problems) {
            this.isOfCassandra = isOfCassandra;
            this.source = source;
            this.problems = problems;
        }

        /** Converts the only document of the source. Reports an error and returns empty if there is none, or a second one. */
        Optional<Yaml> readDocument() {
            var settings = LoadSettings.builder()
                    .setLabel(source.name())
                    .setUseMarks(true)
                    .setMaxAliasesForCollections(Integer.MAX_VALUE) // LimitedYamlParser bounds what they expand to
                    .setCodePointLimit((int) Source.MAX_BYTES)
                    .build();
            var documents = new Composer(settings, new LimitedYamlParser(settings, source));
            if (!documents.hasNext()) {
                problems.error(source, "contains no YAML document", "add the missing content");
                return Optional.empty();
            }
            Node root = documents.next();
            if (documents.hasNext()) {
                int line = documents.next().getStartMark().orElseThrow().getLine() + 1;
                problems.error(
                        source,
                        line,
                        1,
                        1,
                        "a second YAML document begins here",
                        "remove the line ---, or move the document to another file");
                return Optional.empty();
            }
            return Optional.of(convert(root, 0));
        }

        private Yaml convert(Node node, int depth) {
            SourceSpan place = place(node);
            if (depth > MAX_DEPTH) {
                error(place, "is nested too deeply", "the maximum is " + MAX_DEPTH + " levels");
                return Scalar.ofNull(place);
            }
            if (node instanceof MappingNode mapping) {
                return convertMapping(mapping, place, depth);
            }
            if (node instanceof SequenceNode sequence) {
                var items = new ArrayList<Yaml>();
                sequence.getValue().forEach(item -> items.add(convert(item, depth + 1)));
                return new Sequence(place, items);
            }
            var scalar = (ScalarNode) node;
            Tag tag = scalar.getTag();
            boolean isCapitalizedFlag = scalar.isPlain() && scalar.getValue().matches("True|TRUE|False|FALSE");
            return new Scalar(
                    place,
                    isCapitalizedFlag ? scalar.getValue().toLowerCase(Locale.ROOT) : scalar.getValue(),
                    tag.equals(Tag.NULL)
                            || (isOfCassandra
                                    && scalar.isPlain()
                                    && scalar.getValue().matches("~|Null|NULL")),
                    tag.equals(Tag.INT) || tag.equals(Tag.FLOAT),
                    tag.equals(Tag.BOOL));
        }

        private Yaml convertMapping(MappingNode mapping, SourceSpan place, int depth) {
            var entries = new LinkedHashMap<String, Entry>();
            // The key whose value has an unclosed parenthesis, and so continues in the following keys.
            String unclosedKey = "";
            for (NodeTuple tuple : mapping.getValue()) {
                SourceSpan key = place(tuple.getKeyNode());
                if (!(tuple.getKeyNode() instanceof ScalarNode name)) {
                    error(key, "a key must be a scalar", "use key: value");
                    continue;
                }
                Yaml value = convert(tuple.getValueNode(), depth + 1);
                if (isOfCassandra) {
                    entries.put(name.getValue(), new Entry(key, value));
                    continue;
                }
                if (!unclosedKey.isEmpty() && value instanceof Scalar rest && rest.isNull()) {
                    entries.computeIfPresent(unclosedKey, (any, partial) -> appendText(partial, name.getValue()));
                    unclosedKey = isUnclosed(entries.get(unclosedKey)) ? unclosedKey : "";
                    continue;
                }
                Entry before = entries.get(name.getValue());
                if (before != null) {
                    error(
                            key,
                            name.getValue() + " is given twice",
                            "remove one of them; the first is in line "
                                    + before.key().line());
                    continue;
                }
                var entry = new Entry(key, value);
                entries.put(name.getValue(), entry);
                unclosedKey = isUnclosed(entry) ? name.getValue() : "";
            }
            var merged = applyMergeKey(entries);
            merged.values()
                    .removeIf(entry -> isOfCassandra && entry.value() instanceof Scalar scalar && scalar.isNull());
            return new Mapping(place, merged);
        }

        /** Applies the merge key {@code <<}. Own keys win over merged keys, and earlier mappings over later ones. */
        private Map<String, Entry> applyMergeKey(Map<String, Entry> explicitEntries) {
            Entry merge = explicitEntries.remove("<<");
            if (merge == null) {
                return explicitEntries;
            }
            var mergedEntries = new LinkedHashMap<String, Entry>();
            for (Yaml item : merge.value() instanceof Sequence list ? list.items() : List.of(merge.value())) {
                if (item instanceof Mapping other) {
                    other.entries().forEach(mergedEntries::putIfAbsent);
                } else {
                    error(merge.key(), "<< can merge only mappings", "use <<: *anchor, or <<: [*first, *second]");
                }
            }
            mergedEntries.putAll(explicitEntries);
            return mergedEntries;
        }

        /**
         * Returns true if the value has an unclosed parenthesis. In a flow mapping, a comma ends a plain scalar, so
         * {@code f(a=1, b=2)} is parsed as two entries that must be rejoined.
         */
        private static boolean isUnclosed(@Nullable Entry entry) {
            return entry != null
                    && entry.value() instanceof Scalar scalar
                    && scalar.text().lastIndexOf('(') > scalar.text().lastIndexOf(')');
        }

        private static Entry appendText(Entry partial, String rest) {
            SourceSpan place = partial.value().place();
            String text = ((Scalar) partial.value()).text() + ", " + rest;
            var extendedPlace = new SourceSpan(place.source(), place.line(), place.column(), text.length());
            return new Entry(partial.key(), Scalar.ofText(extendedPlace, text));
        }

        private SourceSpan place(Node node) {
            Mark start = node.getStartMark().orElseThrow();
            Mark end = node.getEndMark().orElse(start);
            int length = end.getLine() == start.getLine() ? end.getColumn() - start.getColumn() : 1;
            return new SourceSpan(source, start.getLine() + 1, start.getColumn() + 1, Math.max(1, length));
        }

        private void error(SourceSpan place, String description, String remedy) {
            problems.error(place, description, remedy);
        }
    }
}
