package io.ringsim.scenario.file;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.plugin.PluginKind;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.PluginSyntax;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.sim.MembershipKind;
import io.ringsim.workload.ClientPolicy;
import io.ringsim.workload.ClientPolicy.Routing;
import io.ringsim.workload.KeyChoice;
import io.ringsim.workload.KeyChoice.Spread;
import io.ringsim.workload.RequestGenerator;
import io.ringsim.workload.RequestRate;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads and writes {@code workload:} and {@code workloads:}. */
final class WorkloadReader {
    static final PluginKind<RequestGenerator> GENERATORS =
            new PluginKind<>("workload", RequestGenerator.class, List.of(), List.of("mix"));

    private static final String NO_PAUSE = "unlimited";
    private static final int MAX_CLIENTS = 10_000;
    private static final int MAX_RETRIES = 100;
    private static final int MAX_KEYS = 1_000_000;
    private static final int MAX_VALUE = 256 << 10;

    private final Problems problems;
    private final MembershipKind membership;
    private final Partitioner partitioner;
    private final List<String> datacenters;
    private final List<TableId> tables = new ArrayList<>();
    /** The nodes that the workloads name, each with the home datacenter of its workload. */
    private final Map<Yaml, Optional<String>> coordinators = new LinkedHashMap<>();

    WorkloadReader(ScenarioSymbols known, List<KeyspaceSpec> keyspaces, MembershipKind membership) {
        this.membership = membership;
        this.problems = known.problems();
        this.partitioner = known.ring().partitioner();
        this.datacenters = known.datacenters();
        keyspaces.forEach(keyspace ->
                keyspace.rowTables().forEach(table -> tables.add(new TableId(keyspace.name(), table.name()))));
    }

    List<Workload> readAll(Keys root) {
        var workloads = new ArrayList<Workload>();
        if (root.present(List.of("workload", "workloads")).size() == 2) {
            root.error(
                    "workloads",
                    "workload and workloads cannot be used together",
                    "move the workload into workloads: under a name");
        }
        root.map("workload").flatMap(this::read).ifPresent(workloads::add);
        root.map("workloads").ifPresent(named -> {
            var names = new ArrayList<String>();
            named.forEach((name, value) -> names.add(name));
            if (names.isEmpty()) {
                root.error("workloads", "no workload is defined", "use workloads: { web: { rate: 20/s } }");
            }
            for (var name : names) {
                named.map(name).flatMap(this::read).ifPresent(workload -> add(workloads, workload, name, named));
            }
        });
        return workloads;
    }

    private void add(List<Workload> workloads, Workload unnamed, String name, Keys keys) {
        try {
            var workload = unnamed.named(name);
            workloads.stream()
                    .flatMap(other -> workload.conflictWith(other).stream())
                    .findFirst()
                    .ifPresent(conflict ->
                            problems.error(keys.placeOf(name), conflict, "use another table or key spread"));
            workloads.add(workload);
        } catch (IllegalArgumentException invalid) {
            problems.error(keys.placeOf(name), String.valueOf(invalid.getMessage()), "use a name such as web-east");
        }
    }

    private Optional<Workload> read(Keys keys) {
        var table = table(keys);
        var base = Workload.on(table.orElse(new TableId("none", "none")));
        var keyChoice = keys.map("keys").map(map -> keyChoice(map, base.keys())).orElse(base.keys());
        var mix = keys.map("mix").flatMap(this::mix).orElse(base.mix());
        var levels = levels(keys, base);
        var home = keys.read("dc", text -> constant(text, "datacenter", datacenters, name -> name));
        var rate = rate(keys).orElse(base.rate());
        var read = new Workload(
                base.table(),
                keys.read("clients", text -> Units.count(text, 1, MAX_CLIENTS)).orElse(base.clients()),
                rate,
                mix,
                keyChoice,
                levels.get(0),
                levels.get(1),
                keys.read("timeout", WorkloadReader::time).orElse(base.timeout()),
                policy(keys, base.policy(), home),
                keys.read("equal_timestamps", Units::fraction).orElse(base.equalTimestamps()),
                keys.read("value", WorkloadReader::valueBytes).orElse(base.valueBytes()),
                keys.read("for", Units::time).orElse(Collections.max(List.of(base.duration(), rate.length()))),
                keys.read("requests", text -> (long) Units.count(text, 1, Integer.MAX_VALUE))
                        .orElse(base.requests()),
                generator(keys),
                base.name(),
                home,
                keys.read(
                                "arrivals",
                                text -> constant(
                                        text,
                                        "arrival process",
                                        List.of(Workload.Arrivals.values()),
                                        WorkloadReader::word))
                        .orElse(base.arrivals()),
                base.transport());
        if (rate.peak() == 0 && keys.has("arrivals") && read.arrivals() != Workload.Arrivals.CLOSED) {
            keys.error("arrivals", "an open loop needs a finite rate", "use a rate such as 20/s, or arrivals: closed");
        }
        var carried = withTransport(read, keys);
        keys.finish();
        return table.map(any -> carried);
    }

    private ClientPolicy policy(Keys keys, ClientPolicy base, Optional<String> home) {
        var nodes = keys.value("coordinators").map(list -> nodes(list, home)).orElse(List.of());
        return new ClientPolicy(
                keys.read("routing", text -> constant(text, "routing", List.of(Routing.values()), WorkloadReader::word))
                        .orElse(nodes.isEmpty() ? base.routing() : Routing.RANDOM),
                nodes,
                keys.read("retries", text -> Units.count(text, 0, MAX_RETRIES)).orElse(base.retries()),
                keys.read("application_retries", text -> Units.count(text, 0, MAX_RETRIES))
                        .orElse(base.applicationRetries()));
    }

    private List<NodeId> nodes(Yaml value, Optional<String> home) {
        if (value instanceof Yaml.Sequence list && list.items().isEmpty()) {
            problems.error(value.place(), "the node list is empty", "use coordinators: [n1, n2], or remove the key");
        }
        var nodes = new ArrayList<NodeId>();
        for (var item : Keys.items(value, "coordinators", problems)) {
            Keys.read(item, "coordinators", NodeId::new, problems).ifPresent(node -> {
                if (nodes.contains(node)) {
                    problems.error(item.place(), node + " is listed twice", "list each node once");
                }
                nodes.add(node);
                coordinators.put(item, home);
            });
        }
        return nodes;
    }

    /** Reports the coordinators that no client can use. Call this after the timeline has declared its nodes. */
    void checkCoordinators(ScenarioSymbols known) {
        coordinators.forEach((name, home) -> {
            var location = known.node(name, "coordinators").map(known.locations()::get);
            if (home.isPresent()
                    && location.isPresent()
                    && !location.get().datacenter().equals(home.get())) {
                problems.error(
                        name.place(),
                        "this node is not in the workload's datacenter " + home.get(),
                        "remove it from the list");
            }
        });
    }

    private Workload withTransport(Workload workload, Keys keys) {
        var transport = keys.read(
                        "transport",
                        text -> constant(text, "transport", List.of(Workload.Transport.values()), WorkloadReader::word))
                .orElse(workload.transport());
        if (transport == Workload.Transport.CQL && membership != MembershipKind.AKKA_CLUSTER) {
            keys.error(
                    "transport",
                    "only whole hosts have CQL servers",
                    "use membership: akka-cluster, or transport: direct");
        }
        try {
            return workload.over(transport);
        } catch (IllegalArgumentException unsupported) {
            keys.error(
                    "transport",
                    String.valueOf(unsupported.getMessage()),
                    "send those in a second workload, with transport: direct");
            return workload;
        }
    }

    private Optional<Supplier<RequestGenerator>> generator(Keys keys) {
        return PluginSyntax.read(GENERATORS, keys, "generator", problems).map(plugin -> {
            for (var key : keys.present(List.of("mix", "equal_timestamps"))) {
                keys.error(key, key + " has no effect with " + plugin, "use generator: mix, or remove the key");
            }
            return plugin;
        });
    }

    private Optional<TableId> table(Keys keys) {
        if (tables.isEmpty()) {
            keys.text("table");
            Keys.error(
                    problems,
                    keys.place(),
                    "a workload needs a table with rows, but none is defined",
                    "use tables: { orders: { rows: 1k, row: 100B } }");
            return Optional.empty();
        }
        if (!keys.has("table")) {
            return Optional.of(tables.get(0));
        }
        return keys.read(
                "table",
                name -> tables.stream()
                        .filter(table -> name(table).equals(name))
                        .findFirst()
                        .orElseThrow(() -> new MalformedText(
                                "no table with rows is named " + name,
                                Suggestion.remedy(
                                        name,
                                        tables.stream()
                                                .map(WorkloadReader::name)
                                                .toList()))));
    }

    private static String name(TableId table) {
        return table.keyspace() + "." + table.table();
    }

    /**
     * Reads the request mix. Reads default to the share that writes and deletes leave, but may also be given
     * explicitly.
     */
    private Optional<Workload.Mix> mix(Keys keys) {
        double batches = keys.read("batches", Units::fraction).orElse(0.0);
        double scans = keys.read("scans", Units::fraction).orElse(0.0);
        double adds = keys.read("adds", Units::fraction).orElse(0.0);
        double queues = keys.read("queues", Units::fraction).orElse(0.0);
        double statements = keys.read("statements", Units::fraction).orElse(0.0);
        var reads = keys.read("reads", Units::fraction);
        double deletes = keys.read("deletes", Units::fraction).orElse(0.0);
        double writes = keys.read("writes", Units::fraction)
                .orElse(reads.map(share -> 1 - share - deletes).orElse(0.0));
        keys.finish();
        double all = writes + deletes + reads.orElse(1 - writes - deletes);
        if (writes < 0 || writes + deletes > 1 || Math.abs(all - 1) > 1e-6) {
            Keys.error(
                    problems,
                    keys.place(),
                    "writes, reads and deletes do not add up to 100%",
                    "use mix: { writes: 50%, deletes: 5% }; the rest are reads");
            return Optional.empty();
        }
        return Optional.of(new Workload.Mix(writes, deletes, batches, scans, adds, queues, statements));
    }

    private KeyChoice keyChoice(Keys keys, KeyChoice fallback) {
        int count = keys.read("count", text -> Units.count(text, 1, MAX_KEYS)).orElse(fallback.count());
        var spread = keys.read("spread", WorkloadReader::spread).orElse(fallback.spread());
        keys.finish();
        if (spread == Spread.ON_TOKENS && partitioner == Partitioner.RANDOM) {
            keys.error(
                    "spread", partitioner.name() + " cannot derive a key from a token", "choose another partitioner");
        }
        return new KeyChoice(count, spread);
    }

    private static Spread spread(String text) {
        return constant(text, "key spread", Arrays.asList(Spread.values()), WorkloadReader::word);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns the write consistency levels followed by the read consistency levels. The file gives either one value for
     * both, or a value for each.
     */
    private List<List<ConsistencyLevel>> levels(Keys keys, Workload base) {
        var value = keys.value("consistency");
        if (value.isEmpty()) {
            return List.of(base.writeLevels(), base.readLevels());
        }
        if (!(value.get() instanceof Yaml.Mapping)) {
            var both = levels(value.get(), "consistency", base.readLevels(), false);
            return List.of(both, both);
        }
        return keys.map("consistency")
                .map(map -> {
                    var writes = map.value("write")
                            .map(some -> levels(some, "write", base.writeLevels(), true))
                            .orElse(base.writeLevels());
                    var reads = map.value("read")
                            .map(some -> levels(some, "read", base.readLevels(), false))
                            .orElse(base.readLevels());
                    map.finish();
                    return List.of(writes, reads);
                })
                .orElseGet(() -> List.of(base.writeLevels(), base.readLevels()));
    }

    private List<ConsistencyLevel> levels(Yaml value, String key, List<ConsistencyLevel> fallback, boolean allowsAny) {
        var possible = Arrays.stream(ConsistencyLevel.values())
                .filter(level -> !level.isSerial() && (allowsAny || level != ConsistencyLevel.ANY))
                .toList();
        var levels = new ArrayList<ConsistencyLevel>();
        for (var item : Keys.items(value, key, problems)) {
            Keys.read(item, key, text -> constant(text, "consistency level", possible, Enum::name), problems)
                    .ifPresent(levels::add);
        }
        return levels.isEmpty() ? fallback : levels;
    }

    private static <T> T constant(String text, String what, List<T> constants, Function<T, String> naming) {
        var names = constants.stream().map(naming).toList();
        return Suggestion.sameWord(text, names)
                .map(name -> constants.get(names.indexOf(name)))
                .orElseThrow(() ->
                        new MalformedText("'" + text + "' is not a valid " + what, Suggestion.remedy(text, names)));
    }

    private static Optional<RequestRate> rate(Keys keys) {
        if (TimelineReader.is(keys, "rate", NO_PAUSE)) {
            return Optional.of(RequestRate.of(0));
        }
        var rate = RequestRates.read(keys, "rate");
        if (rate.isPresent() && rate.get().peak() == 0) {
            keys.error("rate", "the rate is never above zero", "use 20/s or unlimited");
        }
        return rate.filter(valid -> valid.peak() > 0);
    }

    private static java.time.Duration time(String text) {
        var time = Units.time(text);
        if (time.isZero()) {
            throw new MalformedText("the timeout must be greater than zero", "use 10s");
        }
        return time;
    }

    private static int valueBytes(String text) {
        long bytes = Units.size(text);
        if (bytes < Workload.VALUE_BYTES_MIN || bytes > MAX_VALUE) {
            throw new MalformedText("'" + text + "' is out of range", "use a size from 8B to 256KiB");
        }
        return (int) bytes;
    }

    static void write(List<Workload> workloads, YamlText yaml) {
        if (workloads.size() == 1 && workloads.get(0).name().equals(Workload.DEFAULT_NAME)) {
            write(workloads.get(0), yaml.line(0, "workload", ""), 1);
        } else if (!workloads.isEmpty()) {
            yaml.line(0, "workloads", "");
            workloads.forEach(workload -> write(workload, yaml.line(1, YamlText.quoted(workload.name()), ""), 2));
        }
    }

    private static void write(Workload workload, YamlText yaml, int depth) {
        yaml.line(depth, "table", YamlText.quoted(name(workload.table())));
        yaml.line(depth, "clients", Integer.toString(workload.clients()));
        yaml.line(depth, "rate", workload.rate().peak() == 0 ? NO_PAUSE : RequestRates.write(workload.rate()));
        if (workload.generator().orElse(null) instanceof ConfiguredPlugin<?> plugin) {
            yaml.line(depth, "generator", PluginSyntax.write(plugin).toString());
        } else {
            yaml.line(
                    depth,
                    "mix",
                    "{ writes: " + Units.formatFraction(workload.mix().writes()) + ", deletes: "
                            + Units.formatFraction(workload.mix().deletes()) + ", batches: "
                            + Units.formatFraction(workload.mix().batches()) + ", scans: "
                            + Units.formatFraction(workload.mix().scans()) + ", adds: "
                            + Units.formatFraction(workload.mix().adds()) + ", queues: "
                            + Units.formatFraction(workload.mix().queues()) + ", statements: "
                            + Units.formatFraction(workload.mix().statements()) + " }");
        }
        yaml.line(
                depth,
                "keys",
                "{ count: " + workload.keys().count() + ", spread: "
                        + word(workload.keys().spread()) + " }");
        yaml.line(
                depth, "consistency", "{ write: " + workload.writeLevels() + ", read: " + workload.readLevels() + " }");
        yaml.line(depth, "timeout", Units.formatDuration(workload.timeout()));
        var policy = workload.policy();
        yaml.line(depth, "routing", word(policy.routing()));
        if (!policy.coordinators().isEmpty()) {
            var names = policy.coordinators().stream().map(node -> YamlText.quoted(node.value()));
            yaml.line(depth, "coordinators", names.toList().toString());
        }
        yaml.line(depth, "retries", Integer.toString(policy.retries()));
        yaml.line(depth, "application_retries", Integer.toString(policy.applicationRetries()));
        if (workload.generator().isEmpty()) {
            yaml.line(depth, "equal_timestamps", Units.formatFraction(workload.equalTimestamps()));
        }
        yaml.line(depth, "value", Units.formatSize(workload.valueBytes()));
        yaml.line(depth, "for", Units.formatDuration(workload.duration()));
        if (workload.requests() != Workload.UNLIMITED) {
            yaml.line(depth, "requests", Long.toString(workload.requests()));
        }
        if (workload.rate().peak() > 0 || workload.arrivals() == Workload.Arrivals.CLOSED) {
            yaml.line(depth, "arrivals", word(workload.arrivals()));
        }
        if (workload.transport() != Workload.Transport.DIRECT) {
            yaml.line(depth, "transport", word(workload.transport()));
        }
        workload.datacenter().ifPresent(home -> yaml.line(depth, "dc", YamlText.quoted(home)));
    }
}
