package io.ringsim.sweep;

import io.ringsim.history.RunResult;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A run's failure reason with the seed-specific parts removed: node names, numbers, and text in brackets or quotes.
 * Runs with equal patterns failed in the same way.
 */
public record FailurePattern(RunResult.Verdict outcome, String text) {
    private static final Pattern BRACKETS = Pattern.compile("[(\\[{][^()\\[\\]{}]*[)\\]}]|\"[^\"]*\"");
    private static final Pattern WORD = Pattern.compile("[\\w](?:[\\w.:-]*\\w)?");
    private static final Pattern AMOUNT = Pattern.compile("# (?:[KMGTPE]i?B|B|ns|us|ms|s|min|h|d)\\b");
    private static final Pattern LIST = Pattern.compile("([*#])(?:(?:,| and|,? or)? [*#])+");

    public static FailurePattern of(RunResult result) {
        var nodes = new TreeSet<String>();
        result.nodes().forEach(node -> nodes.add(node.node().value()));
        return new FailurePattern(result.outcome(), pattern(result.reason(), nodes));
    }

    static String pattern(String reason, Set<String> nodes) {
        var plain = reason;
        for (var shorter = BRACKETS.matcher(plain).replaceAll(""); !shorter.equals(plain); ) {
            plain = shorter;
            shorter = BRACKETS.matcher(plain).replaceAll("");
        }
        var masked = WORD.matcher(plain)
                .replaceAll(word -> nodes.contains(word.group())
                        ? "*"
                        : word.group().chars().anyMatch(Character::isDigit) ? "#" : word.group());
        return deduplicate(LIST.matcher(AMOUNT.matcher(masked).replaceAll("#"))
                .replaceAll("$1")
                .strip());
    }

    /** Removes repeated clauses, so that the same failure on a different number of nodes has the same pattern. */
    private static String deduplicate(String text) {
        var distinct = new StringBuilder();
        for (var clause : text.split("; ", -1)) {
            if (distinct.indexOf(clause) < 0) {
                distinct.append(distinct.isEmpty() ? "" : "; ").append(clause);
            }
        }
        return distinct.toString();
    }
}
