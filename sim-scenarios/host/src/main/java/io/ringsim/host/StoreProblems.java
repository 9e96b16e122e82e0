package io.ringsim.host;

import io.ringsim.data.Amounts;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.Reserve;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The current problems of a host's stores, described for operators.
 *
 * @param descriptions each problem, with its current description
 * @param space the free space and the directory of each store
 */
record StoreProblems(SortedMap<Problem, String> descriptions, SortedMap<NodeId, String> space) {
    private static final int SKIPPED_SECTIONS_SHOWN = 3;

    /**
     * The identity of a problem, which stays the same while its description changes.
     *
     * @param kind the kind of problem, such as {@code disk nearly full} or {@code table shop.orders quarantined}
     */
    record Problem(NodeId node, String kind) implements Comparable<Problem> {
        private static final Comparator<Problem> ORDER =
                Comparator.comparing(Problem::node).thenComparing(Problem::kind);

        @Override
        public int compareTo(Problem other) {
            return ORDER.compare(this, other);
        }
    }

    static final StoreProblems NONE = new StoreProblems(Collections.emptySortedMap(), Collections.emptySortedMap());

    /** Returns the problems that the stores' metrics show. */
    static StoreProblems of(SortedMap<NodeId, HostMetrics.Store> stores, HostSettings settings, HostDisks disks) {
        var separateLog = disks.roots(settings.directory()).stream()
                .skip(1)
                .filter(HostDisks.Root::hasCommitLog)
                .findFirst();
        var problems = new StoreProblems(new TreeMap<>(), new TreeMap<>());
        for (var entry : stores.entrySet()) {
            var node = entry.getKey();
            var store = entry.getValue();
            // The free space is that of the fuller of the two directories.
            var place = "in " + settings.directory().resolve(node.value())
                    + separateLog
                            .map(log -> " or " + log.path().resolve(node.value()))
                            .orElse("");
            var freeSpace = Amounts.bytes(store.freeBytes()) + " free " + place;
            problems.space.put(node, freeSpace);
            problems.inspect(node, store, place, freeSpace, settings.warnings());
        }
        return problems;
    }

    private void inspect(
            NodeId node, HostMetrics.Store store, String place, String freeSpace, HostSettings.DiskWarnings warnings) {
        if (rejectsWrites(store)) {
            var reason = store.diskError().map(refusal -> ": " + refusal).orElse("");
            // The free space is sampled, so it can be older than the error. It is shown only if it explains the error.
            var detail = store.freeBytes() < Reserve.FREE_MIN ? ", " + freeSpace : " " + place;
            add(node, "disk full or broken", "the disk rejects writes" + detail + reason);
        } else if (store.freeBytes() < warnings.freeBytes()) {
            add(node, "disk nearly full", "the disk is nearly full, " + freeSpace);
        }
        var sync = store.slowestSync();
        if (sync.compareTo(warnings.sync()) >= 0) {
            add(node, "disk slow", "the disk is slow, an fsync took " + Amounts.duration(sync) + ", " + freeSpace);
        }
        if (!store.lostAtReplay().isEmpty()) {
            var sections =
                    store.lostAtReplay().stream().limit(SKIPPED_SECTIONS_SHOWN).collect(Collectors.joining("; "));
            add(
                    node,
                    "commit log damaged",
                    "the commit log was corrupt, repair this node; skipped " + sections
                            + (store.lostAtReplay().size() > SKIPPED_SECTIONS_SHOWN ? "; and more" : ""));
        }
        store.quarantined()
                .forEach((table, reason) ->
                        add(node, "table " + table + " quarantined", "table " + table + " is quarantined: " + reason));
        store.incomplete()
                .forEach((table, ranges) -> add(
                        node,
                        "table " + table + " incomplete",
                        "table " + table + " lacks data in " + Amounts.count(ranges.size(), "token range")
                                + ", and rejects their reads until a repair of this node with all replicas up. If that finds"
                                + " too few complete replicas, restore the files, or accept the loss with ringsim admin"
                                + " repair --force --node " + node));
    }

    /** Returns whether a node rejects writes because its disk is full or failing. */
    static boolean rejectsWrites(HostMetrics.Store store) {
        return store.freeBytes() < Reserve.FREE_MIN || store.diskError().isPresent();
    }

    private void add(NodeId node, String kind, String text) {
        descriptions.put(new Problem(node, kind), text);
    }

    /** Returns the problems of a node as one text, which is empty if there are none. */
    String describe(NodeId node) {
        return descriptions.entrySet().stream()
                .filter(problem -> problem.getKey().node().equals(node))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining("; "));
    }

    /**
     * Returns a log line for each problem that started or ended since the earlier snapshot. Ignores nodes that have
     * stopped.
     */
    List<String> changesSince(StoreProblems before) {
        var changes = new ArrayList<String>();
        descriptions.forEach((problem, text) -> {
            if (!before.descriptions.containsKey(problem)) {
                changes.add(problem.node() + ": " + text);
            }
        });
        for (var problem : before.descriptions.keySet()) {
            if (!descriptions.containsKey(problem) && space.containsKey(problem.node())) {
                changes.add(problem.node() + ": " + problem.kind() + " (resolved), " + space.get(problem.node()));
            }
        }
        return changes;
    }
}
