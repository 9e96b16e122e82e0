package io.ringsim.scenario.syntax;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The syntax of the value of a {@link FormKey}.
 *
 * @param schema the JSON Schema of a value, or the name of a definition in the schema of scenario files
 * @param formatter returns a value as YAML that the reader parses to the same value
 */
public record KeyType<T>(String schema, Reader<T> reader, Function<T, String> formatter) {
    public static final KeyType<Duration> TIME = of("time", Units::time, Units::formatDuration);
    public static final KeyType<Boolean> FLAG = of("flag", Units::flag, String::valueOf);
    public static final KeyType<Long> COUNT = of("count", Units::count, String::valueOf);
    public static final KeyType<Double> SHARE = of("share", Units::fraction, Units::formatFraction);
    public static final KeyType<Rate> RATE =
            of("rate", Units::rate, Units::formatRate).map(Rate::new, Rate::bytesPerSecond);
    public static final KeyType<Rate> DISK_RATE = RATE.withSchema("finite_rate")
            .withConstraint(rate -> !rate.isUnlimited(), "a disk rate cannot be unlimited", "use 400MiB/s");

    /** One declared node. */
    public static final KeyType<NodeId> NODE = new KeyType<>(
            "word",
            (keys, key, symbols) -> keys.value(key).flatMap(value -> symbols.resolveNode(value, key)),
            node -> YamlText.quoteIfNeeded(node.value()));

    /** A list of nodes, in which the name of a rack or datacenter stands for all its nodes. */
    public static final KeyType<List<NodeId>> NODES = new KeyType<>(
            "nodes",
            (keys, key, symbols) -> keys.value(key).flatMap(value -> symbols.resolveTargets(value, key)),
            nodes -> nodes.size() == 1 ? NODE.format(nodes.get(0)) : formatNodes(nodes));

    /** Parses the value of a key. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Returns empty if the key is absent, or after reporting why its value is invalid. */
        Optional<T> read(Keys keys, String key, ScenarioSymbols symbols);
    }

    /** Returns the type of a single value. The parser throws {@link MalformedTextException} for an invalid text. */
    public static <T> KeyType<T> of(String schema, Function<String, T> parser, Function<T, String> formatter) {
        return new KeyType<>(schema, (keys, key, symbols) -> keys.read(key, parser), formatter);
    }

    /** Returns the type of a count from {@code min} to {@code max}, both inclusive. */
    public static KeyType<Integer> count(int min, int max) {
        var schema = "{ \"$ref\": \"#/$defs/count\", \"minimum\": " + min + ", \"maximum\": " + max + " }";
        return of(schema, text -> Units.count(text, min, max), String::valueOf);
    }

    /**
     * Returns the type of a choice between constants, whose names may have any case.
     *
     * @param noun the noun for a constant in an error message
     */
    public static <T> KeyType<T> oneOf(String noun, List<T> constants, Function<T, String> naming) {
        return of(
                MappingSchema.enumOf(constants.stream().map(naming).toList()),
                choiceParser(noun, constants, naming),
                naming);
    }

    /** Returns the parser of {@link #oneOf}. */
    public static <T> Function<String, T> choiceParser(String noun, List<T> constants, Function<T, String> naming) {
        var names = constants.stream().map(naming).toList();
        return text -> Suggestion.findSameWord(text, names)
                .map(name -> constants.get(names.indexOf(name)))
                .orElseThrow(() -> new MalformedTextException(
                        "'" + text + "' is not a valid " + noun, Suggestion.remedy(text, names)));
    }

    /** Returns the type of a nested mapping, in which any key that the form does not read is an error. */
    public static <T> KeyType<T> mapping(Form<T> form) {
        return new KeyType<>(
                form.schema().json(),
                (keys, key, symbols) -> keys.map(key).flatMap(nested -> form.readAll(nested, symbols)),
                value -> form.write(value).toString());
    }

    /** Formats nodes as a YAML list. */
    public static String formatNodes(List<NodeId> nodes) {
        return YamlText.list(/* depth= */ 2, nodes.stream().map(NODE::format).toList());
    }

    public String format(T value) {
        return formatter.apply(value);
    }

    public KeyType<T> withSchema(String newSchema) {
        return new KeyType<>(newSchema, reader, formatter);
    }

    /** Returns a type with the same syntax, whose values are converted after reading and before writing. */
    public <U> KeyType<U> map(Function<T, U> to, Function<U, T> from) {
        return new KeyType<>(
                schema, (keys, key, symbols) -> reader.read(keys, key, symbols).map(to), from.andThen(formatter));
    }

    /**
     * Returns a type that reads a mapping with the given type, and any other value with this type. Values are always
     * written as a mapping.
     */
    public KeyType<T> orMapping(KeyType<T> mapping) {
        Reader<T> eitherReader = (keys, key, symbols) -> {
            boolean isMapping = keys.value(key).orElse(null) instanceof Yaml.Mapping;
            return (isMapping ? mapping.reader : reader).read(keys, key, symbols);
        };
        return new KeyType<>(MappingSchema.either(schema, mapping.schema), eitherReader, mapping.formatter);
    }

    /**
     * Returns a type that rejects the values for which the predicate is false. The error message starts with the key.
     */
    public KeyType<T> withConstraint(Predicate<T> isValid, String problem, String remedy) {
        return withCheck((value, symbols) -> require(isValid.test(value), problem, remedy), key -> key + ": ");
    }

    /** Returns a type that compares its values with the rest of the scenario. The check throws {@link MalformedTextException}. */
    public KeyType<T> withCheck(BiConsumer<T, ScenarioSymbols> check) {
        return withCheck(check, key -> "");
    }

    private KeyType<T> withCheck(BiConsumer<T, ScenarioSymbols> check, UnaryOperator<String> prefix) {
        Reader<T> checkingReader = (keys, key, symbols) -> {
            Optional<T> result = reader.read(keys, key, symbols);
            try {
                result.ifPresent(value -> check.accept(value, symbols));
                return result;
            } catch (MalformedTextException invalid) {
                keys.error(key, prefix.apply(key) + invalid.description(), invalid.remedy());
                return Optional.empty();
            }
        };
        return new KeyType<>(schema, checkingReader, formatter);
    }

    /** Throws {@link MalformedTextException} unless the value is valid. */
    public static void require(boolean isValid, String problem, String remedy) {
        if (!isValid) {
            throw new MalformedTextException(problem, remedy);
        }
    }
}
