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
import java.util.function.Function;

/** The YAML keys of a fault step, with parsers for the keys that several faults share. */
record FaultKeys(Keys keys, ScenarioSymbols known, Model model) {
    private static final int COUNT_MAX = 1_000_000;

    private static final String BETWEEN = "use between: [n2, n7] or between: [[n1, n2], [n3, n4]]";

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
    private Optional<List<NodeId>> nodesOrAll(String key) {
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

    /** Parses a key, and reports an error with the remedy if the key is absent. */
    <T> Optional<T> required(String key, String remedy, Function<String, T> parser) {
        return keys.require(key, remedy) ? keys.read(key, parser) : Optional.empty();
    }

    /** Parses a number of messages or files. */
    static int count(String text) {
        return Units.count(text, 1, COUNT_MAX);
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

    /** Parses {@code between:}, or {@code from:} and {@code to:}. Returns all links if none is given. */
    Optional<Links> linksOrAll() {
        var sides = keys.present(List.of("between", "one_way"));
        var ends = keys.present(List.of("from", "to"));
        if (ends.isEmpty()) {
            boolean isAll = !keys.has("between") && !keys.bool("one_way").orElse(false);
            return isAll ? Optional.of(Links.ALL) : links();
        }
        if (!sides.isEmpty()) {
            error(
                    ends.get(0) + " and " + sides.get(0) + " are mutually exclusive",
                    "use from: n2, to: n7 or between: [n2, n7]");
            return Optional.empty();
        }
        var to = nodesOrAll("to");
        var from = nodesOrAll("from");
        if (from.equals(to) && from.filter(nodes -> nodes.size() == 1).isPresent()) {
            keys.error("to", "a node sends no messages to itself", "use different nodes in from and to");
            return Optional.empty();
        }
        return from.flatMap(senders -> to.map(receivers -> Links.fromTo(senders, receivers)))
                .filter(links -> areWholeHosts(ends.get(0), links.groups()));
    }

    /** Reports a group that splits a host. Only a fault with a {@link MessageSelector} can tell its nodes apart. */
    private boolean areWholeHosts(String key, List<List<NodeId>> groups) {
        var split = groups.stream()
                .filter(group -> keys.peek("message").isEmpty()
                        && !group.containsAll(known.ring().sharingProcess(group)))
                .findFirst();
        split.ifPresent(group -> keys.error(
                key,
                "the nodes of a host share its links, but " + group + " has only some of them",
                "name whole hosts, as in between: [host1, all]"));
        return split.isEmpty();
    }

    /** Parses {@code node:} or {@code between:}, one of which is required. */
    Optional<Links> nodeOrLinks() {
        var sides = keys.present(List.of("between", "one_way"));
        if (!keys.has("node") && keys.misspelled(List.of("between")).isPresent()) {
            return Optional.empty(); // reported as an unknown key
        }
        if (keys.has("node") == !sides.isEmpty()) {
            error(
                    sides.isEmpty()
                            ? "the step does not specify the affected links"
                            : "node and " + sides.get(0) + " are mutually exclusive",
                    "use node: n3 or between: [n2, n7]");
            return Optional.empty();
        }
        return sides.isEmpty()
                ? node().map(node -> new Links(List.of(known.ring().sharingProcess(node)), false))
                : links();
    }

    /** Parses {@code between:}, which is required. */
    Optional<Links> links() {
        boolean oneWay = keys.bool("one_way").orElse(false);
        return keys.require("between", BETWEEN)
                ? groups("between").flatMap(groups -> links("between", groups, oneWay))
                : Optional.empty();
    }

    private Optional<Links> links(String key, List<List<NodeId>> groups, boolean oneWay) {
        if (groups.size() < 2 || groups.stream().anyMatch(List::isEmpty)) {
            keys.error(key, "between needs two or more sides", BETWEEN);
            return Optional.empty();
        }
        if (!areWholeHosts(key, groups)) {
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
