package io.ringsim.input;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Suggests corrections for misspelled names, and for the synonyms in {@code synonyms.txt}. */
public final class Suggestion {
    /** Before Cassandra 4.1, the unit of a setting was a suffix of its key. */
    private static final Pattern UNIT_SUFFIX =
            Pattern.compile("(_in_(ms|kb|mb|seconds)|_(mb|megabits)_per_sec|_ms|_seconds)$");

    /** A line of the table. The advice is the remedy where the name is not valid; it may be empty. */
    private record Synonyms(String name, List<String> words, String advice) {}

    /** The table, which is loaded at the first error. */
    private static final class Table {
        static final List<Synonyms> ROWS = load();

        private static List<Synonyms> load() {
            try (var in = Objects.requireNonNull(Suggestion.class.getResourceAsStream("synonyms.txt"))) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> (line + "|").split("\\s*\\|\\s*", -1))
                        .map(cells -> new Synonyms(
                                cells[0],
                                List.of((cells[0] + " " + cells[1]).strip().split(" ", -1)),
                                cells[2]))
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Suggestion() {}

    /** Returns the known word that differs from the given one at most in case, hyphens, underscores and spaces. */
    public static Optional<String> sameWord(String input, Collection<String> candidates) {
        return candidates.contains(input)
                ? Optional.of(input)
                : candidates.stream()
                        .filter(word -> letters(word).equals(letters(input)))
                        .findFirst();
    }

    private static String letters(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
    }

    private static String withoutUnit(String key) {
        return UNIT_SUFFIX.matcher(key).replaceFirst("");
    }

    private static Stream<Synonyms> synonyms(String input) {
        return Table.ROWS.stream()
                .filter(row -> sameWord(withoutUnit(input), row.words()).isPresent());
    }

    /** Returns the known word that was probably meant: another spelling, a synonym, or a likely typo. */
    public static Optional<String> closest(String input, Collection<String> candidates) {
        return sameWord(input, candidates)
                .or(() -> sameWord(withoutUnit(input), candidates))
                .or(() -> synonyms(input)
                        .map(Synonyms::name)
                        .filter(name -> !name.isEmpty() && candidates.contains(name))
                        .findFirst())
                .or(() -> advice(input).isPresent() ? Optional.empty() : nearest(withoutUnit(input), candidates));
    }

    /** Returns the advice for a word that belongs elsewhere, if the table has any. */
    public static Optional<String> advice(String input) {
        return synonyms(input)
                .map(Synonyms::advice)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** Returns the known word with the smallest edit distance, if it is close enough to be a likely typo. */
    private static Optional<String> nearest(String input, Collection<String> candidates) {
        String lower = input.toLowerCase(Locale.ROOT);
        return candidates.stream()
                .min(Comparator.comparingInt(word -> distance(lower, word.toLowerCase(Locale.ROOT))))
                .filter(word -> distance(lower, word.toLowerCase(Locale.ROOT)) <= tolerance(input, word));
    }

    /** Returns {@code did you mean X?}, the advice for a word that belongs elsewhere, or a list of the valid values. */
    public static String remedy(String input, Collection<String> candidates) {
        return closest(input, candidates)
                .map(word -> "did you mean " + word + "?")
                .or(() -> advice(input))
                .orElseGet(() ->
                        candidates.isEmpty() ? "none are defined" : "expected one of " + String.join(", ", candidates));
    }

    /** Allows one edit in three characters of the shorter word. More than three edits make another word, not a typo. */
    private static int tolerance(String input, String word) {
        int edits = Math.min(3, Math.min(input.length(), word.length()) / 3);
        return Math.max(input.length(), word.length()) <= 2 ? 0 : Math.max(1, edits);
    }

    /** Returns the edit distance, counting a transposition of adjacent characters as one edit. */
    static int distance(String a, String b) {
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            d[i][0] = i;
        }
        for (int j = 0; j <= b.length(); j++) {
            d[0][j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            for (int j = 1; j <= b.length(); j++) {
                int change = d[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                d[i][j] = Math.min(change, 1 + Math.min(d[i - 1][j], d[i][j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
                }
            }
        }
        return d[a.length()][b.length()];
    }
}
