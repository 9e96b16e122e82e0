package io.ringsim.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The statements that clients have sent, and what follows from their outcomes. Thread-safe.
 *
 * <p>A statement adds one item, or removes all items whose names start with a prefix. Tables, columns and rows are
 * items: {@code t/}, {@code t/column/a/} and {@code t/row/7/}. A statement with an unknown outcome may take effect at
 * any time after it was sent, or never.
 */
final class ClientHistory {
    enum Outcome {
        ACKNOWLEDGED,
        /** The response guarantees that the statement has no effect. */
        REJECTED,
        UNKNOWN
    }

    /** A statement, with the times at which it was sent and at which its outcome was known. */
    record Entry(String text, boolean isRemoval, String item, long start, long end, Outcome outcome) {
        private boolean precedes(Entry other) {
            return outcome == Outcome.ACKNOWLEDGED && end < other.start;
        }
    }

    /**
     * The result of a check.
     *
     * @param present the items that had to be present
     * @param removed the items that were added, and had to be absent
     * @param violations the items that are lost or unexpected, each with its statements
     */
    record Verdict(Set<String> present, Set<String> removed, List<String> violations) {}

    private final List<Entry> entries = new ArrayList<>();

    synchronized void add(Entry entry) {
        entries.add(entry);
    }

    synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Checks the items that a client read after all statements had ended. */
    Verdict check(Set<String> found) {
        var additions = new TreeMap<String, List<Entry>>();
        var removals = new ArrayList<Entry>();
        found.forEach(item -> additions.put(item, new ArrayList<>()));
        for (var entry : entries()) {
            if (entry.outcome() != Outcome.REJECTED) {
                (entry.isRemoval() ? removals : additions.computeIfAbsent(entry.item(), any -> new ArrayList<>()))
                        .add(entry);
            }
        }
        var verdict = new Verdict(new TreeSet<>(), new TreeSet<>(), new ArrayList<>());
        additions.forEach((item, added) -> {
            var removed = removals.stream()
                    .filter(removal -> item.startsWith(removal.item()))
                    .toList();
            if (added.stream().anyMatch(addition -> survives(addition, removed))) {
                verdict.present().add(item);
                if (!found.contains(item)) {
                    verdict.violations().add(item + " is lost: " + added + " " + removed);
                }
            } else if (added.stream().allMatch(addition -> isUndone(addition, removed))) {
                verdict.removed().add(item);
                if (found.contains(item)) {
                    verdict.violations().add(item + " was removed or rejected, but exists: " + added + " " + removed);
                }
            }
        });
        return verdict;
    }

    private static boolean survives(Entry addition, List<Entry> removals) {
        return addition.outcome() == Outcome.ACKNOWLEDGED
                && removals.stream().allMatch(removal -> removal.precedes(addition));
    }

    private static boolean isUndone(Entry addition, List<Entry> removals) {
        return removals.stream()
                .anyMatch(removal -> removal.outcome() == Outcome.ACKNOWLEDGED && addition.precedes(removal));
    }
}
