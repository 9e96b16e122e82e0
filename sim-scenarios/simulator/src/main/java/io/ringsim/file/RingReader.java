package io.ringsim.file;

import io.ringsim.host.setting.Profile;
import io.ringsim.input.Units;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.setup.EvenTokens;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads {@code ring:}, which defines the ring in the scenario file instead of importing it. */
final class RingReader {
    static final int MAX_NODES = 100_000;
    static final int MAX_TOKENS = 4_096;
    static final String DEFAULT_RACK = "rack1";

    private final ScenarioSymbols symbols;
    private final Profile profile;
    private final boolean isProfileOverridden;
    private int named;
    private int datacentersRead;
    private int nodesPerHost = 1;

    RingReader(ScenarioSymbols symbols, Profile profile, boolean isProfileOverridden) {
        this.isProfileOverridden = isProfileOverridden;
        this.symbols = symbols;
        this.profile = profile;
    }

    Profile profile() {
        return profile;
    }

    static Partitioner partitioner(Keys keys, Profile profile) {
        return keys.read("partitioner", Partitioner::named).orElse(profile.partitioner());
    }

    /** Reads the ring into the symbol table. */
    void read(Keys keys) {
        Partitioner partitioner = partitioner(keys, profile);
        var hosting = HostingReader.read(keys, symbols);
        nodesPerHost = hosting.nodesPerHost();
        var datacenters = new ArrayList<RingSpec.Datacenter>();
        if (keys.require("datacenters", "use datacenters: { dc1: { nodes: 6 } }")) {
            keys.map("datacenters").ifPresent(map -> datacenters.addAll(datacenters(map, partitioner)));
        }
        keys.finish();
        var ring = new RingSpec(partitioner, datacenters, hosting);
        symbols.ring(ring);
        if (ring.nodes().isEmpty() && !symbols.problems().hasErrors()) {
            keys.error("datacenters", "the ring has no nodes", "use datacenters: { dc1: { nodes: 6 } }");
        }
        if (!symbols.problems().hasErrors()) {
            HostingReader.checkHostsAreFull(keys, symbols);
        }
    }

    /** Adds the datacenters that an imported ring is yet to get. */
    void addEmpty(Keys map) {
        var datacenters = new ArrayList<>(symbols.ring().datacenters());
        for (var added : datacenters(map, symbols.ring().partitioner())) {
            if (symbols.datacenters().contains(added.name()) || !added.nodes().isEmpty()) {
                map.error(
                        added.name(),
                        "an import can add only a new datacenter without nodes",
                        "use an unused name, and nodes: 0");
            }
            datacenters.add(added);
        }
        symbols.ring(symbols.ring().withDatacenters(datacenters));
    }

    private List<RingSpec.Datacenter> datacenters(Keys map, Partitioner partitioner) {
        var datacenters = new ArrayList<RingSpec.Datacenter>();
        map.forEach((name, value) -> Keys.of(value, map.path() + "." + name, symbols.problems())
                .filter(any -> Names.LOCATION.check(name, map.placeOf(name), symbols.problems()))
                .ifPresent(keys -> datacenters.add(datacenter(name, keys, partitioner))));
        return datacenters;
    }

    private RingSpec.Datacenter datacenter(String name, Keys keys, Partitioner partitioner) {
        List<String> racks = racks(keys);
        int numTokens = numTokens(keys, symbols.isDrawn(ConfigurationGenerator.NUM_TOKENS) ? 1 : profile.numTokens());
        var nodes = new ArrayList<RingSpec.Node>();
        Optional<Yaml> value = keys.value("nodes");
        if (value.isEmpty()) {
            keys.require("nodes", "use nodes: 6");
        } else if (value.get() instanceof Yaml.Mapping mapping) {
            new Keys(mapping, keys.path() + ".nodes", symbols.problems())
                    .forEach((node, spec) -> namedNode(node, spec, name, racks, numTokens, nodes.size(), partitioner)
                            .ifPresent(nodes::add));
            if (keys.has("tokens")) {
                keys.error("tokens", "tokens must be set per node when nodes are named", "move them to the nodes");
            }
        } else {
            int count =
                    keys.read("nodes", text -> Units.count(text, 0, MAX_NODES)).orElse(0);
            for (int i = 0; i < count; i++) {
                var node = new NodeId("n" + ++named);
                symbols.addNode(node, value.get().place());
                var location = new Location(name, RingSpec.defaultRack(racks, i, nodesPerHost));
                nodes.add(new RingSpec.Node(node, location, numTokens, List.of()));
            }
            if (keys.has("tokens") && count > 0) {
                assignTokens(keys, nodes, numTokens, partitioner);
            }
        }
        datacentersRead++;
        keys.finish();
        return new RingSpec.Datacenter(name, racks, numTokens, nodes);
    }

    private List<String> racks(Keys keys) {
        var racks = new ArrayList<String>();
        for (Yaml item : keys.list("racks")) {
            Keys.text(item, "racks", symbols.problems()).ifPresent(rack -> {
                Names.LOCATION.check(rack, item.place(), symbols.problems());
                if (racks.contains(rack)) {
                    symbols.problems().error(item.place(), "rack " + rack + " is listed twice", "list each once");
                } else {
                    racks.add(rack);
                }
            });
        }
        return racks.isEmpty() ? List.of(DEFAULT_RACK) : racks;
    }

    int numTokens(Keys keys, int fallback) {
        int count = keys.read("num_tokens", text -> Units.count(text, 1, MAX_TOKENS))
                .orElse(fallback);
        if (profile == Profile.V0_6 && count > 1 && isProfileOverridden) {
            symbols.problems()
                    .warning(
                            keys.placeOf("num_tokens"),
                            "profile 0.6 allows only one token per node, so each node has one",
                            "use num_tokens: 1");
            return 1;
        }
        if (profile == Profile.V0_6 && count > 1) {
            keys.error("num_tokens", "profile 0.6 allows only one token per node", "use num_tokens: 1");
        }
        return count;
    }

    private Optional<RingSpec.Node> namedNode(
            String name,
            Yaml value,
            String datacenter,
            List<String> racks,
            int numTokens,
            int position,
            Partitioner partitioner) {
        Optional<NodeId> id = nodeId(name, value);
        if (id.isEmpty() || !symbols.addNode(id.get(), value.place())) {
            return Optional.empty();
        }
        String rack = RingSpec.defaultRack(racks, position, nodesPerHost);
        if (value instanceof Yaml.Scalar scalar && scalar.isNull()) {
            return Optional.of(new RingSpec.Node(id.get(), new Location(datacenter, rack), numTokens, List.of()));
        }
        return Keys.of(value, name, symbols.problems()).map(keys -> {
            String nodeRack = keys.text("rack").orElse(rack);
            if (!racks.contains(nodeRack)) {
                keys.error("rack", "unknown rack " + nodeRack + " in " + datacenter, remedyForRack(nodeRack, racks));
            }
            List<Token> tokens = tokens(keys, id.get(), partitioner);
            int count = tokens.isEmpty() ? numTokens(keys, numTokens) : checkTokenCount(keys, tokens.size());
            keys.finish();
            return new RingSpec.Node(id.get(), new Location(datacenter, nodeRack), count, tokens);
        });
    }

    private Optional<NodeId> nodeId(String name, Yaml value) {
        try {
            return Optional.of(new NodeId(name));
        } catch (IllegalArgumentException invalid) {
            symbols.problems().error(value.place(), String.valueOf(invalid.getMessage()), "use a name without spaces");
            return Optional.empty();
        }
    }

    static String remedyForRack(String rack, List<String> racks) {
        return io.ringsim.input.Suggestion.remedy(rack, racks)
                + (racks.size() > 8 ? "" : " (add it to racks if it is new)");
    }

    /** Returns the tokens listed for a node, or an empty list if they are to be generated from the seed. */
    List<Token> tokens(Keys keys, NodeId node, Partitioner partitioner) {
        var tokens = new ArrayList<Token>();
        for (Yaml item : keys.list("tokens")) {
            symbols.token(item, node, partitioner).ifPresent(tokens::add);
        }
        if (profile == Profile.V0_6 && tokens.size() > 1) {
            keys.error("tokens", "profile 0.6 allows only one token per node", "list a single token");
        }
        return tokens;
    }

    /** Returns the number of listed tokens, and reports an error if {@code num_tokens} differs from it. */
    int checkTokenCount(Keys keys, int tokens) {
        int declared = numTokens(keys, tokens);
        if (declared != tokens) {
            keys.error(
                    "num_tokens",
                    "num_tokens is " + declared + " but " + tokens + " tokens are given",
                    "remove num_tokens");
        }
        return tokens;
    }

    /** Assigns tokens to the nodes. The value is one token per node, one list per node, or {@code even}. */
    private void assignTokens(Keys keys, List<RingSpec.Node> nodes, int numTokens, Partitioner partitioner) {
        Yaml value = keys.value("tokens").orElseThrow();
        if (value instanceof Yaml.Scalar scalar && scalar.text().equals("even")) {
            even(keys, nodes, numTokens, partitioner, value);
            return;
        }
        List<Yaml> items = Keys.items(value, "tokens", symbols.problems());
        if (items.size() != nodes.size()) {
            symbols.problems()
                    .error(
                            value.place(),
                            "tokens has " + items.size() + " entries for " + nodes.size() + " nodes",
                            "give each node its token, or its list of tokens, or write even");
            return;
        }
        for (int i = 0; i < items.size(); i++) {
            RingSpec.Node node = nodes.get(i);
            var tokens = new ArrayList<Token>();
            for (Yaml item : Keys.items(items.get(i), "tokens", symbols.problems())) {
                symbols.token(item, node.node(), partitioner).ifPresent(tokens::add);
            }
            nodes.set(i, new RingSpec.Node(node.node(), node.location(), Math.max(1, tokens.size()), tokens));
        }
        if (keys.has("num_tokens") && nodes.stream().anyMatch(node -> node.numTokens() != numTokens)) {
            keys.error("num_tokens", "num_tokens does not match the listed tokens", "remove num_tokens");
        }
    }

    private void even(Keys keys, List<RingSpec.Node> nodes, int numTokens, Partitioner partitioner, Yaml value) {
        Optional<List<Token>> tokens = EvenTokens.of(partitioner, nodes.size() * numTokens, datacentersRead);
        if (tokens.isEmpty()) {
            keys.error(
                    "tokens",
                    partitioner.name() + " does not support evenly spaced tokens",
                    "list the tokens explicitly");
            return;
        }
        for (int i = 0; i < nodes.size(); i++) {
            RingSpec.Node node = nodes.get(i);
            var nodeTokens = new ArrayList<Token>();
            for (int k = i; k < tokens.get().size(); k += nodes.size()) {
                Yaml text = new Yaml.Scalar(value.place(), tokens.get().get(k).toString(), false, true, false);
                symbols.token(text, node.node(), partitioner).ifPresent(nodeTokens::add);
            }
            nodes.set(i, new RingSpec.Node(node.node(), node.location(), numTokens, nodeTokens));
        }
    }
}
