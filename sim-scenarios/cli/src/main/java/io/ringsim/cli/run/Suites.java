package io.ringsim.cli.run;

import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The catalog of the built-in scenarios, which are resources in the jar. */
final class Suites {
    private static final String FOLDER = "/suites/";
    private static final List<String> SINGLE_SCENARIOS = List.of(
            "bootstrap",
            "decommission",
            "remove",
            "replace",
            "grow-and-shrink",
            "bootstrap-under-faults",
            "bootstrap-with-rows",
            "chaos",
            "hosts",
            "deletes",
            "disks",
            "hints",
            "corrupt-rows",
            "bit-rot",
            "abandoned",
            "long-absence",
            "rebuild",
            "slow-receiver",
            "story-join",
            "story-leave",
            "story-partition",
            "story-replace",
            "story-full-disk",
            "story-gossip");

    /** The scenarios that belong to a multi-scenario suite, as {@code suite/scenario}. */
    private static final List<String> SUITE_MEMBERS = List.of(
            "every-message/bootstrap",
            "every-message/decommission",
            "every-message/peers",
            "every-message/rate-dip",
            "stress/batches",
            "stress/disks",
            "stress/gossip",
            "stress/large-rows",
            "stress/growing-tables",
            "stress/large-streams",
            "stress/repairs",
            "stress/settings",
            "host-regressions/alter-on-the-minority-side",
            "host-regressions/concurrent-alters",
            "host-regressions/removal-is-forgotten",
            "host-regressions/hints-of-a-dropped-table",
            "host-regressions/drop-on-full-disks",
            "host-regressions/wrong-directories",
            "host-regressions/removal-after-a-full-restart",
            "host-regressions/undeliverable-hint",
            "host-regressions/power-loss-of-all-hosts",
            "host-regressions/ready-before-formed",
            "host-regressions/first-seed-loses-its-disk",
            "host-regressions/wrong-clock",
            "host-regressions/replacement-misses-writes",
            "host-regressions/removal-misses-writes",
            "host-regressions/leaving-host-stops",
            "host-regressions/departure-is-not-recorded",
            "host-regressions/return-after-a-power-loss",
            "host-regressions/dc-partition",
            "host-regressions/changes-during-a-partition",
            "cassandra-dtests/broken-replace-starts-over",
            "cassandra-dtests/broken-replace-wiped-and-repeated",
            "cassandra-dtests/cleanup-frees-file-by-file",
            "cassandra-dtests/conditional-writes-beside-a-dead-mover",
            "cassandra-dtests/factor-above-the-nodes-of-a-datacenter",
            "cassandra-dtests/failed-joiner-exits-and-is-forgotten",
            "cassandra-dtests/join-an-empty-ring",
            "cassandra-dtests/join-empty-then-repair",
            "cassandra-dtests/join-ends-after-its-streams",
            "cassandra-dtests/join-keeps-single-copies",
            "cassandra-dtests/join-outlasts-a-stall",
            "cassandra-dtests/join-with-more-replicas-than-nodes",
            "cassandra-dtests/joiner-has-the-old-rows",
            "cassandra-dtests/killed-joiner-wiped-joins-again",
            "cassandra-dtests/leave-a-ring-of-three",
            "cassandra-dtests/leave-shifts-the-load",
            "cassandra-dtests/left-and-wiped-joins-again",
            "cassandra-dtests/left-node-cannot-restart",
            "cassandra-dtests/local-quorum-beside-a-remote-joiner",
            "cassandra-dtests/peer-restarts-during-a-leave",
            "cassandra-dtests/plain-join-over-a-hibernating-address",
            "cassandra-dtests/rebuild-a-foreign-range",
            "cassandra-dtests/rebuild-from-a-chosen-source",
            "cassandra-dtests/rebuild-once-at-a-time",
            "cassandra-dtests/rebuild-one-keyspace",
            "cassandra-dtests/rebuild-sends-whole-files",
            "cassandra-dtests/rebuild-with-one-replica",
            "cassandra-dtests/relaxed-join-with-a-node-down-rf2",
            "cassandra-dtests/remove-a-stopped-node",
            "cassandra-dtests/removed-and-wiped-joins-again",
            "cassandra-dtests/replace-a-killed-node",
            "cassandra-dtests/replace-a-live-node",
            "cassandra-dtests/replace-a-shut-down-node",
            "cassandra-dtests/replace-from-the-other-datacenter",
            "cassandra-dtests/replace-only-at-first-start",
            "cassandra-dtests/resume-a-broken-join",
            "cassandra-dtests/second-node-halves-the-load",
            "cassandra-dtests/second-node-halves-the-load-tls",
            "cassandra-dtests/seed-cannot-replace",
            "cassandra-dtests/seed-joins-without-streaming",
            "cassandra-dtests/strict-join-with-a-node-down-rf1",
            "cassandra-dtests/three-moves-balance-the-ring",
            "cassandra-dtests/two-broken-joins-resume",
            "cassandra-dtests/unsafe-replace",
            "cassandra-dtests/wiped-after-kill-cannot-return",
            "cassandra-dtests/wiped-member-needs-a-replace",
            "cassandra-dtests/writes-during-a-replace-new-address",
            "cassandra-dtests/writes-during-a-replace-same-address",
            "cassandra-pitfalls/corrupt-file-2.1",
            "cassandra-pitfalls/corrupt-file-4.1",
            "cassandra-pitfalls/two-joins-0.6",
            "cassandra-pitfalls/two-joins-2.1",
            "cassandra-pitfalls/repeated-decommission-5.0",
            "cassandra-pitfalls/repeated-decommission-ringsim",
            "cassandra-pitfalls/same-tokens-5.0",
            "cassandra-pitfalls/same-tokens-ringsim",
            "cassandra-pitfalls/repeated-rebuild-4.1",
            "cassandra-pitfalls/repeated-rebuild-ringsim",
            "cassandra-pitfalls/returning-node-5.0",
            "cassandra-pitfalls/returning-node-ringsim",
            "cassandra-pitfalls/resumed-bootstrap-4.1",
            "cassandra-pitfalls/resumed-bootstrap-ringsim",
            "cassandra-pitfalls/evicted-joiner-4.1",
            "cassandra-pitfalls/evicted-joiner-ringsim",
            "cassandra-pitfalls/cleanup-while-streaming-2.1",
            "cassandra-pitfalls/cleanup-while-streaming-ringsim",
            "cassandra-pitfalls/pending-replacement-5.0",
            "cassandra-pitfalls/pending-replacement-ringsim",
            "cassandra-pitfalls/single-source-replacement-5.0",
            "cassandra-pitfalls/single-source-replacement-ringsim",
            "cassandra-pitfalls/dead-source-0.6",
            "cassandra-pitfalls/dead-source-2.1",
            "cassandra-pitfalls/silent-peer-2.1",
            "cassandra-pitfalls/silent-peer-4.1",
            "cassandra-pitfalls/pending-quorum-0.6",
            "cassandra-pitfalls/pending-quorum-2.1",
            "cassandra-pitfalls/stale-coordinator-4.1",
            "cassandra-pitfalls/stale-coordinator-ringsim",
            "cassandra-pitfalls/empty-seed-ignored",
            "cassandra-pitfalls/empty-seed-rebuilt",
            "cassandra-pitfalls/too-few-nodes-refused",
            "cassandra-pitfalls/too-few-nodes-forced",
            "cassandra-pitfalls/dead-node-assassinated",
            "cassandra-pitfalls/dead-node-removed",
            "cassandra-pitfalls/hint-window-passed",
            "cassandra-pitfalls/hint-window-kept",
            "cassandra-pitfalls/gc-grace-passed",
            "cassandra-pitfalls/gc-grace-kept",
            "cassandra-pitfalls/full-disk-ignored",
            "cassandra-pitfalls/full-disk-resumed",
            "cassandra-pitfalls/dead-joiner-remembered",
            "cassandra-pitfalls/dead-joiner-forgotten",
            "cassandra-pitfalls/source-stops-restarted",
            "cassandra-pitfalls/source-stops-paused");

    /** The suites whose scenarios {@link FaultMatrix} generates. They are too many to list. */
    static final List<String> GENERATED_SUITES = List.of("operations-under-faults", "more-operations-under-faults");

    private Suites() {}

    /** Returns the generated scenarios by name, if the name is that of a generated suite or of its member. */
    private static Map<String, String> generated(String name) {
        return GENERATED_SUITES.contains(name.replaceFirst("/.*", "")) ? Generated.SCENARIOS : Collections.emptyMap();
    }

    /** Delays the generation until a command needs it. */
    private static final class Generated {
        static final Map<String, String> SCENARIOS =
                FaultMatrix.generate(read("/io/ringsim/cli/", "operations-under-faults"));
    }

    static List<String> names() {
        return Stream.concat(SINGLE_SCENARIOS.stream(), SUITE_MEMBERS.stream()).toList();
    }

    /** Returns the scenarios of the multi-scenario suite with this name, or just the name if there is no such suite. */
    static List<String> members(String name) {
        var members = Stream.concat(SUITE_MEMBERS.stream(), generated(name).keySet().stream())
                .filter(member -> member.startsWith(name + "/"))
                .toList();
        return members.isEmpty() ? List.of(name) : members;
    }

    /** Suggests a scenario or suite for an unknown name, which may be misspelled or lack its suite. */
    static String remedy(String name) {
        return firstMember(member -> member.endsWith("/" + name))
                .or(() -> closestName(name))
                .or(() -> firstMember(member -> member.startsWith(name + "/")))
                .map(suggestion -> "did you mean " + suggestion + "?")
                .orElse("ringsim suite list shows the built-in scenarios");
    }

    private static Optional<String> firstMember(Predicate<String> matches) {
        return SUITE_MEMBERS.stream().filter(matches).findFirst();
    }

    private static Optional<String> closestName(String name) {
        var suites = SUITE_MEMBERS.stream().map(member -> member.replaceFirst("/.*", ""));
        var candidates = Stream.of(names().stream(), suites, GENERATED_SUITES.stream())
                .flatMap(Function.identity())
                .filter(candidate -> !candidate.equals(name))
                .toList();
        return Suggestion.findClosest(name, candidates);
    }

    static Optional<Source> source(String name) {
        return names().contains(name)
                ? Optional.of(read(FOLDER, name))
                : Optional.ofNullable(generated(name).get(name)).map(text -> Source.of(name + ".yaml", text));
    }

    private static Source read(String folder, String name) {
        try (InputStream stream = Suites.class.getResourceAsStream(folder + name + ".yaml")) {
            if (stream == null) {
                throw new IllegalStateException("suite " + name + " is missing from the jar");
            }
            return Source.fromBytes(name + ".yaml", stream.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the scenario's text with a new name. A built-in name gets the prefix {@code my-}, so that the copy does
     * not overwrite the runs of the built-in scenario.
     */
    static String textWithName(Source suite, String name) {
        var copyName = SINGLE_SCENARIOS.contains(name) ? "my-" + name : name;
        return suite.text().replaceFirst("(?m)^name: .*$", "name: " + copyName);
    }

    /** The names of the built-in scenarios, for shell completion. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.concat(names().stream(), GENERATED_SUITES.stream()).iterator();
        }
    }
}
