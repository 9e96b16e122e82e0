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
    private static final SortedMap<Character, String> REPLACEMENTS = loadReplacements();

    private AsciiFolding() {}

    /** Reads the resource, in which each line has a run of characters, a space, and the replacement for each of them. */
    private static SortedMap<Character, String> loadReplacements() {
        var replacements = new TreeMap<Character, String>();
        try (var file = Objects.requireNonNull(AsciiFolding.class.getResourceAsStream("ascii-folding.txt"))) {
            var lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
            for (var line : lines) {
                String[] parts = line.split(" ", 2);
                for (int i = 0; i < parts[0].length(); i++) {
                    replacements.put(parts[0].charAt(i), parts[1]);
                }
            }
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
