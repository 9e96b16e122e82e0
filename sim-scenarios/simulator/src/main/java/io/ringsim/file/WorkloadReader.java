package io.ringsim.file;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.plugin.PluginKind;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.scenario.PluginSyntax;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.setup.RequestRate;
import io.ringsim.workload.ClientPolicy;
import io.ringsim.workload.ClientPolicy.Routing;
import io.ringsim.workload.KeyChoice;
import io.ringsim.workload.KeyChoice.Spread;
import io.ringsim.workload.RequestGenerator;
import io.ringsim.workload.Workload;
import io.ringsim.workload.Workload.Arrivals;
import io.ringsim.workload.Workload.Mix;
import io.ringsim.workload.Workload.Transport;
import io.ringsim.yaml.BlockYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads and writes {@code workload:} and {@code workloads:}. */
final class WorkloadReader {
    static final PluginKind<RequestGenerator> GENERATORS =
            new PluginKind<>("workload", RequestGenerator.class, List.of(), List.of("mix"));

    private static final String NO_PAUSE = "unlimited";
    private static final int MAX_CLIENTS = 10_000;
    private static final int MAX_RETRIES = 100;
    private static final int MAX_KEYS = 1_000_000;
    private static final int MAX_VALUE_BYTES = 256 << 10;
    private static final double SHARE_TOLERANCE = 1e-6;

    private static final Workload DEFAULTS = Workload.on(new TableId("none", "none"));

    private static final KeyType<TableId> TABLE =
            new KeyType<>("word", WorkloadReader::table, table -> YamlText.quoted(table.toString()));
    private static final KeyType<RequestRate> RATE = new KeyType<>(
            MappingSchema.either("request_rate", "{ \"const\": \"unlimited\" }"),
            (keys, key, symbols) -> rate(keys),
            rate -> rate.peak() == 0 ? NO_PAUSE : RequestRates.write(rate));
    private static final KeyType<Supplier<RequestGenerator>> GENERATOR = new KeyType<>(
            "plugin",
            WorkloadReader::generator,
            plugin -> PluginSyntax.write((ConfiguredPlugin<?>) plugin).toString());
    private static final KeyType<Duration> TIMEOUT =
            KeyType.TIME.where(time -> !time.isZero(), "the timeout must be greater than zero", "use 10s");
    private static final KeyType<Duration> SKEW = KeyType.TIME.where(
            time -> time.compareTo(Workload.CLOCK_SKEW_MAX) <= 0, "the clock skew must be at most 1d", "use 2s");
    private static final KeyType<Integer> VALUE =
            KeyType.of("size", WorkloadReader::valueBytes, Units::formatSize).map(Long::intValue, Integer::longValue);
    private static final KeyType<Long> REQUESTS =
            KeyType.count(1, Integer.MAX_VALUE).map(Integer::longValue, Long::intValue);
    private static final KeyType<Arrivals> ARRIVALS = words("arrival process", Arrivals.values());
    private static final KeyType<Transport> TRANSPORT = words("transport", Transport.values());
    private static final KeyType<String> DATACENTER =
            new KeyType<>("word", (keys, key, symbols) -> keys.read(key, symbols::datacenter), YamlText::quoted);

    static final Form<Workload> FORM = form();

    /** The consistency levels from which each write and each read picks one. */
    private record Levels(List<ConsistencyLevel> write, List<ConsistencyLevel> read) {}

    private WorkloadReader() {}

    static List<Workload> readAll(Keys root, ScenarioSymbols symbols) {
        var workloads = new ArrayList<Workload>();
        if (root.present(List.of("workload", "workloads")).size() == 2) {
            root.error(
                    "workloads",
                    "workload and workloads cannot be used together",
                    "move the workload into workloads: under a name");
        }
        root.map("workload").flatMap(keys -> FORM.readAll(keys, symbols)).ifPresent(workloads::add);
        root.map("workloads").ifPresent(named -> {
            var names = new ArrayList<String>();
            named.forEach((name, value) -> names.add(name));
            if (names.isEmpty()) {
                root.error("workloads", "no workload is defined", "use workloads: { web: { rate: 20/s } }");
            }
            for (var name : names) {
                named.map(name)
                        .flatMap(keys -> FORM.readAll(keys, symbols))
                        .ifPresent(workload -> add(workloads, workload, name, named, symbols.problems()));
            }
        });
        return workloads;
    }

    private static void add(List<Workload> workloads, Workload unnamed, String name, Keys keys, Problems problems) {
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

    private static Form<Workload> form() {
        var form = new Form.Builder<Workload>();
        Predicate<Workload> hasPlugin = workload -> workload.generator().orElse(null) instanceof ConfiguredPlugin;
        var table = form.add(FormKey.optional("table", TABLE).from(workload -> Optional.of(workload.table())));
        var clients = form.add(field("clients", KeyType.count(1, MAX_CLIENTS), Workload::clients));
        var rate = form.add(field("rate", RATE, Workload::rate));
        var generator =
                form.addIf(hasPlugin, FormKey.optional("generator", GENERATOR).from(Workload::generator));
        var mix = form.addIf(hasPlugin.negate(), field("mix", KeyType.mapping(mix()), Workload::mix));
        var choice = form.add(field("keys", KeyType.mapping(keyChoice()), Workload::keys));
        var levels = form.add(field(
                "consistency", consistency(), written -> new Levels(written.writeLevels(), written.readLevels())));
        var timeout = form.add(field("timeout", TIMEOUT, Workload::timeout));
        var policy = form.add(policy().from(Workload::policy));
        var equalTimestamps = form.addIf(
                workload -> workload.generator().isEmpty(),
                field("equal_timestamps", KeyType.SHARE, Workload::equalTimestamps));
        var skew = form.add(field("clock_skew", SKEW, Workload::clockSkew));
        var value = form.add(field("value", VALUE, Workload::valueBytes));
        var duration =
                form.add(FormKey.optional("for", KeyType.TIME).from(workload -> Optional.of(workload.duration())));
        var requests = form.add(
                FormKey.optional("requests", REQUESTS, Workload.UNLIMITED).from(Workload::requests));
        var arrivals = form.addIf(WorkloadReader::supportsArrivals, field("arrivals", ARRIVALS, Workload::arrivals));
        var transport = form.add(
                FormKey.optional("transport", TRANSPORT, Transport.DIRECT).from(Workload::transport));
        var datacenter = form.add(FormKey.optional("dc", DATACENTER).from(Workload::datacenter));

        // The keys are written in the order above, and their errors are reported in the order below.
        return form.build((keys, symbols) -> {
            var target = table.get(keys, symbols);
            var pace = rate.get(keys, symbols);
            var chosenLevels = levels.get(keys, symbols);
            var workload = new Workload(
                    target.orElse(DEFAULTS.table()),
                    clients.get(keys, symbols),
                    pace,
                    mix.get(keys, symbols),
                    choice.get(keys, symbols),
                    chosenLevels.write,
                    chosenLevels.read,
                    timeout.get(keys, symbols),
                    policy.get(keys, symbols),
                    equalTimestamps.get(keys, symbols),
                    skew.get(keys, symbols),
                    value.get(keys, symbols),
                    duration.get(keys, symbols).orElse(Collections.max(List.of(DEFAULTS.duration(), pace.length()))),
                    requests.get(keys, symbols),
                    generator.get(keys, symbols),
                    DEFAULTS.name(),
                    datacenter.get(keys, symbols),
                    arrivals.get(keys, symbols),
                    DEFAULTS.transport());
            if (keys.has("arrivals") && !supportsArrivals(workload)) {
                keys.error(
                        "arrivals", "an open loop needs a finite rate", "use a rate such as 20/s, or arrivals: closed");
            }
            var result = withTransport(workload, transport.get(keys, symbols), keys, symbols);
            return target.map(any -> result);
        });
    }

    private static <T> Form.Field<Workload, T> field(String name, KeyType<T> type, Function<Workload, T> getter) {
        return FormKey.inherited(name, type, DEFAULTS, getter);
    }

    private static boolean supportsArrivals(Workload workload) {
        return workload.rate().peak() > 0 || workload.arrivals() == Arrivals.CLOSED;
    }

    private static Form<ClientPolicy> policy() {
        var base = DEFAULTS.policy();
        var nodes = new KeyType<>(
                MappingSchema.oneOrMore("word"),
                WorkloadReader::coordinators,
                list -> list.stream().map(KeyType.NODE::format).toList().toString());
        return Form.of(
                (routing, coordinators, retries, applicationRetries) -> new ClientPolicy(
                        routing.orElse(coordinators.isEmpty() ? base.routing() : Routing.RANDOM),
                        coordinators,
                        retries,
                        applicationRetries),
                FormKey.optional("routing", words("routing", Routing.values()))
                        .from(policy -> Optional.of(policy.routing())),
                FormKey.optional("coordinators", nodes, List.of()).from(ClientPolicy::coordinators),
                FormKey.inherited("retries", KeyType.count(0, MAX_RETRIES), base, ClientPolicy::retries),
                FormKey.inherited(
                        "application_retries", KeyType.count(0, MAX_RETRIES), base, ClientPolicy::applicationRetries));
    }

    private static Optional<List<NodeId>> coordinators(Keys keys, String key, ScenarioSymbols symbols) {
        if (keys.value(key).orElse(null) instanceof Yaml.Sequence list
                && list.items().isEmpty()) {
            keys.error(key, "the node list is empty", "use coordinators: [n1, n2], or remove the key");
        }
        var datacenter = DATACENTER.reader().read(keys, "dc", symbols);
        var nodes = new ArrayList<NodeId>();
        for (var item : keys.list(key)) {
            Keys.read(item, key, NodeId::new, symbols.problems()).ifPresent(node -> {
                if (nodes.contains(node)) {
                    symbols.problems().error(item.place(), node + " is listed twice", "list each node once");
                }
                nodes.add(node);
                symbols.checkLater(() -> checkCoordinator(item, datacenter, symbols));
            });
        }
        return Optional.of(nodes);
    }

    private static void checkCoordinator(Yaml name, Optional<String> datacenter, ScenarioSymbols symbols) {
        var nodeDatacenter =
                symbols.node(name, "coordinators").map(symbols.locations()::get).map(Location::datacenter);
        if (datacenter.isPresent() && nodeDatacenter.isPresent() && !nodeDatacenter.equals(datacenter)) {
            var problem = "this node is not in the workload's datacenter " + datacenter.get();
            symbols.problems().error(name.place(), problem, "remove it from the list");
        }
    }

    private static Workload withTransport(Workload workload, Transport transport, Keys keys, ScenarioSymbols symbols) {
        if (transport == Transport.CQL) {
            symbols.requireWholeHosts(keys, "transport", "only whole hosts have CQL servers", "transport: direct");
        }
        try {
            return workload.withTransport(transport);
        } catch (IllegalArgumentException unsupported) {
            keys.error(
                    "transport",
                    String.valueOf(unsupported.getMessage()),
                    "send those in a second workload, with transport: direct");
            return workload;
        }
    }

    private static Optional<Supplier<RequestGenerator>> generator(Keys keys, String name, ScenarioSymbols symbols) {
        return PluginSyntax.read(GENERATORS, keys, name, symbols.problems()).map(plugin -> {
            for (var key : keys.present(List.of("mix", "equal_timestamps"))) {
                keys.error(key, key + " has no effect with " + plugin, "use generator: mix, or remove the key");
            }
            return plugin;
        });
    }

    private static Optional<TableId> table(Keys keys, String key, ScenarioSymbols symbols) {
        var tables = symbols.rowTables();
        if (tables.isEmpty()) {
            keys.text(key);
            keys.error(
                    "a workload needs a table with rows, but none is defined",
                    "use tables: { orders: { rows: 1k, row: 100B } }");
            return Optional.empty();
        }
        if (!keys.has(key)) {
            return Optional.of(tables.get(0));
        }
        var names = tables.stream().map(TableId::toString).toList();
        return keys.read(key, name -> {
            if (!names.contains(name)) {
                throw new MalformedTextException("no table with rows is named " + name, Suggestion.remedy(name, names));
            }
            return tables.get(names.indexOf(name));
        });
    }

    /**
     * Reads the request mix. Reads default to the share that writes and deletes leave, but may also be given
     * explicitly.
     */
    private static Form<Mix> mix() {
        var form = new Form.Builder<Mix>();
        var writes = form.add(FormKey.optional("writes", KeyType.SHARE).from(mix -> Optional.of(mix.writes())));
        var reads = form.addShorthand(FormKey.optional("reads", KeyType.SHARE));
        var deletes = form.add(share("deletes").from(Mix::deletes));
        var batches = form.add(share("batches").from(Mix::batches));
        var scans = form.add(share("scans").from(Mix::scans));
        var adds = form.add(share("adds").from(Mix::adds));
        var queues = form.add(share("queues").from(Mix::queues));
        var statements = form.add(share("statements").from(Mix::statements));
        return form.build((keys, symbols) -> {
            var read = reads.get(keys, symbols);
            double deleted = deletes.get(keys, symbols);
            double written = writes.get(keys, symbols)
                    .orElse(read.map(share -> 1 - share - deleted).orElse(0.0));
            double totalShare = written + deleted + read.orElse(1 - written - deleted);
            boolean isValid = written >= 0 && written + deleted <= 1 && Math.abs(totalShare - 1) <= SHARE_TOLERANCE;
            if (!isValid) {
                keys.error(
                        "writes, reads and deletes do not add up to 100%",
                        "use mix: { writes: 50%, deletes: 5% }; the rest are reads");
            }
            return Optional.of(new Mix(
                    isValid ? written : 0,
                    deleted,
                    batches.get(keys, symbols),
                    scans.get(keys, symbols),
                    adds.get(keys, symbols),
                    queues.get(keys, symbols),
                    statements.get(keys, symbols)));
        });
    }

    private static FormKey<Double> share(String name) {
        return FormKey.withDefault(name, KeyType.SHARE, 0.0);
    }

    private static Form<KeyChoice> keyChoice() {
        var spreads = words("key spread", Spread.values())
                .checked((spread, symbols) -> KeyType.require(
                        spread != Spread.ON_TOKENS || symbols.ring().partitioner() != Partitioner.RANDOM,
                        Partitioner.RANDOM.name() + " cannot derive a key from a token",
                        "choose another partitioner"));
        return Form.of(
                KeyChoice::new,
                FormKey.inherited("count", KeyType.count(1, MAX_KEYS), DEFAULTS.keys(), KeyChoice::count),
                FormKey.inherited("spread", spreads, DEFAULTS.keys(), KeyChoice::spread));
    }

    /** Returns the type of the levels of all requests, or of a mapping with those of writes and reads. */
    private static KeyType<Levels> consistency() {
        var readLevels = levels(false);
        var separateLevels = KeyType.mapping(Form.of(
                Levels::new,
                FormKey.withDefault("write", levels(true), DEFAULTS.writeLevels())
                        .from(Levels::write),
                FormKey.withDefault("read", readLevels, DEFAULTS.readLevels()).from(Levels::read)));
        return readLevels.map(both -> new Levels(both, both), Levels::read).or(separateLevels);
    }

    private static KeyType<List<ConsistencyLevel>> levels(boolean allowsAny) {
        var allowedLevels = Stream.of(ConsistencyLevel.values())
                .filter(level -> !level.isSerial() && (allowsAny || level != ConsistencyLevel.ANY))
                .toList();
        var names = allowedLevels.stream().map(Enum::name).toList();
        var parser = KeyType.choice("consistency level", allowedLevels, Enum::name);
        KeyType.Reader<List<ConsistencyLevel>> reader = (keys, key, symbols) -> {
            var levels = keys.list(key).stream()
                    .flatMap(item -> Keys.read(item, key, parser, symbols.problems()).stream())
                    .toList();
            return levels.isEmpty() ? Optional.empty() : Optional.of(levels);
        };
        return new KeyType<>(MappingSchema.oneOrMore(MappingSchema.enumOf(names)), reader, List::toString);
    }

    private static <E extends Enum<E>> KeyType<E> words(String noun, E[] constants) {
        return KeyType.oneOf(
                noun,
                List.of(constants),
                constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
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

    private static long valueBytes(String text) {
        long bytes = Units.size(text);
        if (bytes < Workload.VALUE_BYTES_MIN || bytes > MAX_VALUE_BYTES) {
            throw new MalformedTextException("'" + text + "' is out of range", "use a size from 8B to 256KiB");
        }
        return bytes;
    }

    static void write(List<Workload> workloads, BlockYaml yaml) {
        if (workloads.size() == 1 && workloads.get(0).name().equals(Workload.DEFAULT_NAME)) {
            yaml.section("workload", FORM.write(workloads.get(0)));
        } else if (!workloads.isEmpty()) {
            var section = yaml.section("workloads");
            workloads.forEach(workload -> section.section(workload.name(), FORM.write(workload)));
        }
    }
}
