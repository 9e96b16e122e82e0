package io.ringsim.cql.schema;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The replacement of accented letters, ligatures and typographic symbols by their ASCII equivalents. */
final class AsciiFolding {
    private static final SortedMap<Character, String> REPLACEMENTS = read();

    private AsciiFolding() {}

    private static SortedMap<Character, String> read() {
        var replacements = new TreeMap<Character, String>();
        try (var file = Objects.requireNonNull(AsciiFolding.class.getResourceAsStream("ascii-folding.txt"))) {
            new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .forEach(parts ->
                            parts[0].chars().forEach(character -> replacements.put((char) character, parts[1])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return replacements;
    }

    static String fold(String text) {
        return text.chars()
                .mapToObj(character -> REPLACEMENTS.getOrDefault((char) character, String.valueOf((char) character)))
                .collect(Collectors.joining());
    }
}
