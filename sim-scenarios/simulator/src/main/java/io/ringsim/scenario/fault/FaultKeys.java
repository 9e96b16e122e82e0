package io.ringsim.scenario.fault;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The YAML keys of a fault step, with parsers for the keys that several faults share. */
record FaultKeys(Keys keys, ScenarioSymbols known, Model model) {
    /** Parses {@code node:} as a single node. */
    Optional<NodeId> node() {
        return keys.require("node", "use node: n3")
                ? keys.value("node").flatMap(value -> known.node(value, "node"))
                : Optional.empty();
    }

    /** Parses {@code node:} as a single node or a list of nodes. */
    Optional<List<NodeId>> nodes() {
        return keys.require("node", "use node: n3, or node: [n3, n4]") ? nodes("node") : Optional.empty();
    }

    /** Parses an optional key as a single node or a list of nodes. Returns an empty list if the key is absent. */
    Optional<List<NodeId>> nodesOrAll(String key) {
        return keys.has(key) ? nodes(key) : Optional.of(List.of());
    }

    private Optional<List<NodeId>> nodes(String key) {
        return keys.value(key).flatMap(value -> known.targets(value, key));
    }

    /** Writes a node or a list of nodes. Writes nothing for an empty list. */
    static void writeNodes(InlineYaml step, String key, List<NodeId> nodes) {
        if (nodes.size() == 1) {
            step.text(key, nodes.get(0).value());
        } else if (!nodes.isEmpty()) {
            step.put(
                    key,
                    YamlText.list(
                            2,
                            nodes.stream()
                                    .map(node -> YamlText.quoted(node.value()))
                                    .toList()));
        }
    }

    /** Parses {@code for:}, the duration of the fault. */
    Optional<Duration> duration() {
        return keys.read("for", text -> {
            var duration = Units.time(text);
            if (duration.isZero()) {
                throw new MalformedText("the duration of a fault must be positive", "use for: 25s, or omit the key");
            }
            return duration;
        });
    }

    static void writeDuration(InlineYaml step, Optional<Duration> duration) {
        duration.ifPresent(time -> step.put("for", Units.formatDuration(time)));
    }

    Rate rate(String key, Rate fallback) {
        return Rate.readFinite(keys, key, fallback);
    }

    /** Reports an error at the position of the whole step. */
    void error(String message, String remedy) {
        Keys.error(known.problems(), keys.place(), message, remedy);
    }

    /** Parses {@code between:} or {@code groups:}. Returns all links if neither is given. */
    Optional<Links> linksOrAll() {
        boolean isAll = keys.present(List.of("between", "groups")).isEmpty()
                && !keys.bool("one_way").orElse(false);
        return isAll ? Optional.of(Links.ALL) : links();
    }

    /** Parses {@code between:} or {@code groups:}, one of which is required. */
    Optional<Links> links() {
        var ways = keys.present(List.of("between", "groups"));
        boolean oneWay = keys.bool("one_way").orElse(false);
        if (ways.size() != 1) {
            error(
                    ways.isEmpty()
                            ? "the step does not specify the affected links"
                            : "between and groups are mutually exclusive",
                    "use between: [n2, n7] or groups: [[n1, n2], [n3, n4]]");
            return Optional.empty();
        }
        return groups(ways.get(0)).flatMap(groups -> links(ways.get(0), groups, oneWay));
    }

    private Optional<Links> links(String key, List<List<NodeId>> groups, boolean oneWay) {
        boolean isPair = key.equals("between");
        if (groups.size() < 2
                || (isPair && groups.size() != 2)
                || groups.stream().anyMatch(List::isEmpty)) {
            keys.error(
                    key,
                    isPair ? "between needs two sides" : "groups needs two or more groups",
                    isPair ? "use between: [n2, n7] or [[n1, n2], [n7]]" : "use groups: [[n1, n2], [n3, n4]]");
            return Optional.empty();
        }
        var split = groups.stream()
                .filter(group -> !group.containsAll(known.ring().sharingProcess(group)))
                .findFirst();
        if (split.isPresent()) {
            keys.error(
                    key,
                    "the nodes of a host share its links, but " + split.get() + " has only some of them",
                    "name whole hosts, as in between: [host1, all]");
            return Optional.empty();
        }
        if (oneWay && groups.size() != 2) {
            keys.error("one_way", "one_way needs exactly two groups", "give two groups");
            return Optional.empty();
        }
        return Optional.of(new Links(groups, oneWay));
    }

    /** Parses the node groups, where {@code all} means all other nodes. Reports errors and returns empty if a node is unknown. */
    private Optional<List<List<NodeId>>> groups(String key) {
        var groups = new ArrayList<List<NodeId>>();
        var seen = new ArrayList<NodeId>();
        boolean allKnown = true;
        int rest = -1;
        for (Yaml item : keys.list(key)) {
            var group = new ArrayList<NodeId>();
            if (rest < 0 && item instanceof Yaml.Scalar side && side.text().equals("all") && known.isGroup("all")) {
                rest = groups.size();
                groups.add(group);
                continue;
            }
            for (Yaml member : Keys.items(item, key, known.problems())) {
                var matched = known.target(member, key);
                allKnown &= !matched.isEmpty();
                matched.stream()
                        .filter(seen::contains)
                        .findFirst()
                        .ifPresent(id -> Keys.error(
                                known.problems(),
                                member.place(),
                                id + " is listed twice",
                                "put each node on one side"));
                seen.addAll(matched);
                group.addAll(matched);
            }
            groups.add(group);
        }
        if (rest >= 0) {
            groups.set(
                    rest,
                    known.locations().keySet().stream()
                            .filter(node -> !seen.contains(node))
                            .toList());
        }
        return allKnown ? Optional.of(groups) : Optional.empty();
    }
}
