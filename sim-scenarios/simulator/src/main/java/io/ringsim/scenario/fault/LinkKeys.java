package io.ringsim.scenario.fault;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The keys that select the {@link Links} of a fault. */
record LinkKeys(Keys keys, ScenarioSymbols symbols) {
    private static final String BETWEEN_REMEDY = "use between: [n2, n7] or between: [[n1, n2], [n3, n4]]";
    private static final MappingSchema SIDES = MappingSchema.EMPTY.optionalKey("between", "groups");
    private static final MappingSchema ONE_WAY = MappingSchema.EMPTY.optionalKey("one_way", "flag");
    private static final MappingSchema NODE_OR_SIDES = MappingSchema.EMPTY
            .optionalKey("node", "nodes")
            .and(SIDES)
            .where(MappingSchema.exactlyOne("node", "between"));
    private static final FormKey<List<NodeId>> FROM = FormKey.optional("from", KeyType.NODES, List.of());
    private static final FormKey<List<NodeId>> TO = FormKey.optional("to", KeyType.NODES, List.of());

    /** The links between groups of nodes. */
    static final Form<Links> SOME = form(SIDES.requiredKey("between", "groups").and(ONE_WAY), LinkKeys::links);

    /** The links between groups of nodes, or those of one node. */
    static final Form<Links> OF_NODE_OR_SOME = form(NODE_OR_SIDES.and(ONE_WAY), LinkKeys::readNodeOrLinks);

    /** Like {@link #OF_NODE_OR_SOME}, for a fault that rejects {@code one_way}. */
    static final Form<Links> BOTH_WAYS = form(NODE_OR_SIDES, LinkKeys::readNodeOrLinks);

    /** The links between groups of nodes, or from senders to receivers. The default is all links. */
    static final Form<Links> ANY = form(
                    SIDES.and(ONE_WAY).and(FROM.schema()).and(TO.schema()), LinkKeys::readLinksOrAll)
            .where("{ \"not\": { \"allOf\": [ %s, %s ] } }"
                    .formatted(MappingSchema.anyOf("from", "to"), MappingSchema.anyOf("between", "one_way")));

    private static Form<Links> form(MappingSchema schema, Function<LinkKeys, Optional<Links>> reader) {
        return new Form.Custom<>(schema, (keys, symbols) -> reader.apply(new LinkKeys(keys, symbols)), LinkKeys::write);
    }

    private static void write(Links links, InlineYaml step) {
        var groups = links.groups();
        if (links.oneWay() && (links.hasAnyNode() || !Collections.disjoint(groups.get(0), groups.get(1)))) {
            FROM.write(groups.get(0), step);
            TO.write(groups.get(1), step);
            return;
        }
        if (groups.size() == 1) {
            FaultKeys.NODE.write(groups.get(0).get(0), step);
        } else if (!groups.isEmpty()) {
            step.put(
                    "between",
                    YamlText.list(2, groups.stream().map(KeyType::list).toList()));
        }
        if (links.oneWay()) {
            step.put("one_way", "true");
        }
    }

    /** Parses {@code between:}, or {@code from:} and {@code to:}. Returns all links if none is given. */
    private Optional<Links> readLinksOrAll() {
        var sideKeys = keys.present(List.of("between", "one_way"));
        var endpointKeys = keys.present(List.of("from", "to"));
        if (endpointKeys.isEmpty()) {
            boolean isAll = !keys.has("between") && !keys.bool("one_way").orElse(false);
            return isAll ? Optional.of(Links.ALL) : links();
        }
        if (!sideKeys.isEmpty()) {
            keys.error(
                    endpointKeys.get(0) + " and " + sideKeys.get(0) + " are mutually exclusive",
                    "use from: n2, to: n7 or between: [n2, n7]");
            return Optional.empty();
        }
        var to = TO.get(keys, symbols);
        var from = FROM.get(keys, symbols);
        if (from.equals(to) && from.size() == 1) {
            keys.error("to", "a node sends no messages to itself", "use different nodes in from and to");
            return Optional.empty();
        }
        var links = Links.fromTo(from, to);
        return requireWholeHosts(endpointKeys.get(0), links.groups()) ? Optional.of(links) : Optional.empty();
    }

    /** Reports a group that splits a host. Only a fault with a {@link MessageSelector} can tell its nodes apart. */
    private boolean requireWholeHosts(String key, List<List<NodeId>> groups) {
        var partialGroup = groups.stream()
                .filter(group -> keys.peek("message").isEmpty()
                        && !group.containsAll(symbols.processes().sharedWith(group)))
                .findFirst();
        partialGroup.ifPresent(group -> keys.error(
                key,
                "the nodes of a host share its links, but " + group + " has only some of them",
                "name whole hosts, such as " + symbols.processes().sharedWith(group) + ", or a rack"));
        return partialGroup.isEmpty();
    }

    /** Parses {@code node:} or {@code between:}, one of which is required. */
    private Optional<Links> readNodeOrLinks() {
        var sideKeys = keys.present(List.of("between", "one_way"));
        if (!keys.has("node") && keys.misspelled(List.of("between")).isPresent()) {
            return Optional.empty(); // reported as an unknown key
        }
        if (keys.has("node") == !sideKeys.isEmpty()) {
            keys.error(
                    sideKeys.isEmpty()
                            ? "the step does not specify the affected links"
                            : "node and " + sideKeys.get(0) + " are mutually exclusive",
                    "use node: n3 or between: [n2, n7]");
            return Optional.empty();
        }
        return sideKeys.isEmpty()
                ? FaultKeys.NODE
                        .read(keys, symbols)
                        .map(node -> new Links(List.of(symbols.processes().sharedWith(node)), false))
                : links();
    }

    /** Parses {@code between:}, which is required. */
    private Optional<Links> links() {
        boolean oneWay = keys.bool("one_way").orElse(false);
        return keys.require("between", BETWEEN_REMEDY)
                ? groups("between").flatMap(groups -> links("between", groups, oneWay))
                : Optional.empty();
    }

    private Optional<Links> links(String key, List<List<NodeId>> groups, boolean oneWay) {
        if (groups.size() < 2 || groups.stream().anyMatch(List::isEmpty)) {
            keys.error(key, "between needs two or more sides", BETWEEN_REMEDY);
            return Optional.empty();
        }
        if (!requireWholeHosts(key, groups)) {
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
        var listedNodes = new ArrayList<NodeId>();
        boolean allKnown = true;
        int allIndex = -1;
        for (Yaml item : keys.list(key)) {
            var group = new ArrayList<NodeId>();
            if (allIndex < 0 && isAll(item)) {
                allIndex = groups.size();
                groups.add(group);
                continue;
            }
            for (Yaml member : Keys.items(item, key, symbols.problems())) {
                var nodes = symbols.target(member, key);
                allKnown &= !nodes.isEmpty();
                nodes.stream()
                        .filter(listedNodes::contains)
                        .findFirst()
                        .ifPresent(id -> symbols.problems()
                                .error(member.place(), id + " is listed twice", "put each node on one side"));
                listedNodes.addAll(nodes);
                group.addAll(nodes);
            }
            groups.add(group);
        }

        if (allIndex >= 0) {
            groups.set(
                    allIndex,
                    symbols.locations().keySet().stream()
                            .filter(node -> !listedNodes.contains(node))
                            .toList());
        }
        return allKnown ? Optional.of(groups) : Optional.empty();
    }

    private boolean isAll(Yaml item) {
        return item instanceof Yaml.Scalar side && side.text().equals("all") && symbols.isGroup("all");
    }
}
