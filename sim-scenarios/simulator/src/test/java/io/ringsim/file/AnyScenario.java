package io.ringsim.file;

import io.ringsim.check.expectation.MetricThreshold;
import io.ringsim.check.expectation.ReachesState;
import io.ringsim.check.expectation.ReplicasAgree;
import io.ringsim.check.expectation.RequestSelector;
import io.ringsim.check.expectation.ViewsAgree;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.Units;
import io.ringsim.intercept.Verb;
import io.ringsim.network.simulated.Latency;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.ModelPlugins;
import io.ringsim.scenario.NodeState;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.HasStreamed;
import io.ringsim.scenario.condition.InState;
import io.ringsim.scenario.condition.Reaches;
import io.ringsim.scenario.condition.Streams;
import io.ringsim.scenario.fault.BandwidthLimit;
import io.ringsim.scenario.fault.ClockSkew;
import io.ringsim.scenario.fault.ConnectionReset;
import io.ringsim.scenario.fault.CorruptFile;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.DiskFull;
import io.ringsim.scenario.fault.Heal;
import io.ringsim.scenario.fault.LinkOutage;
import io.ringsim.scenario.fault.Links;
import io.ringsim.scenario.fault.MessageFault;
import io.ringsim.scenario.fault.MessageSelector;
import io.ringsim.scenario.fault.Pause;
import io.ringsim.scenario.fault.SlowDisk;
import io.ringsim.scenario.fault.Start;
import io.ringsim.scenario.fault.StuckDisk;
import io.ringsim.scenario.fault.StuckDiskCrash;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RequestRate;
import io.ringsim.setup.ServiceCosts;
import io.ringsim.setup.Shortcut;
import io.ringsim.setup.TableTraffic;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.storage.sized.InitialFiles;
import io.ringsim.storage.sized.TableShape;
import io.ringsim.workload.ClientPolicy;
import io.ringsim.workload.KeyChoice;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Generates random valid scenarios. */
final class AnyScenario {
    private static final List<Partitioner> PARTITIONERS =
            List.of(Partitioner.MURMUR3, Partitioner.RANDOM, Partitioner.ORDER_PRESERVING, Partitioner.BYTE_ORDERED);
    private static final List<String> NAMES = List.of("dc1", "eu west", "\u4e2d\u6587", "a:b", "true", "7", "x#y", "-");

    private final Randomness random;
    private final List<NodeId> nodes = new ArrayList<>();
    private int named;

    AnyScenario(long seed) {
        random = Randomness.of(seed);
    }

    Scenario scenario() {
        var profile = random.pick(List.of(Profile.RINGSIM, Profile.V2_1, Profile.V4_1));
        RingSpec ring = ring();
        List<KeyspaceSpec> keyspaces = keyspaces(ring);
        List<Step> timeline = timeline(ring);
        var name = "any-" + random.nextInt(100);
        var description = random.pick(List.of("", "grows: and shrinks", "\"quoted\" \\ text\tand more"));
        boolean needsModel = nodes.stream().anyMatch(node -> !node.value().matches("[\\w.-]+\\d"))
                || timeline.stream()
                        .anyMatch(step -> step.action() instanceof Fault fault
                                && fault.unmetNeed(MembershipKind.AKKA_CLUSTER).isPresent());
        var membership = random.pick(
                needsModel ? List.of(MembershipKind.CLUSTER, MembershipKind.GOSSIP) : List.of(MembershipKind.values()));
        return new Scenario(
                name,
                description,
                description.isEmpty() ? List.of() : List.of("slow", "5.0", "扩容"),
                profile,
                membership,
                random.nextLong(),
                ring,
                keyspaces,
                model(profile, membership != MembershipKind.AKKA_CLUSTER),
                workload(keyspaces, ring),
                timeline,
                Optional.empty(),
                Optional.empty(),
                expectations(),
                new Limits(time(), 1 + random.nextLong(1L << 40), time()),
                List.of(),
                List.of(),
                List.of(),
                0,
                List.of());
    }

    private RingSpec ring() {
        Partitioner partitioner = random.pick(PARTITIONERS);
        var datacenters = new ArrayList<RingSpec.Datacenter>();
        var names = new ArrayList<>(NAMES);
        random.shuffle(names);
        for (int i = 0; i <= random.nextInt(3); i++) {
            datacenters.add(datacenter(names.get(i), partitioner));
        }
        return new RingSpec(partitioner, datacenters);
    }

    private RingSpec.Datacenter datacenter(String name, Partitioner partitioner) {
        var racks = new ArrayList<>(NAMES.subList(0, 1 + random.nextInt(NAMES.size())));
        int tokens = 1 + random.nextInt(8);
        boolean plain = random.withProbability(0.5);
        var members = new ArrayList<RingSpec.Node>();
        for (int i = 0; i < 1 + random.nextInt(4); i++) {
            var id = new NodeId(
                    plain ? "n" + ++named : random.pick(List.of("10.0.0.", "fe80::", "host-", "\u8282")) + ++named);
            String rack = plain ? racks.get(i % racks.size()) : random.pick(racks);
            List<Token> own =
                    plain || random.withProbability(0.5) ? List.of() : tokens(partitioner, 1 + random.nextInt(3));
            int count = own.isEmpty() ? (plain ? tokens : 1 + random.nextInt(8)) : own.size();
            members.add(new RingSpec.Node(id, new Location(name, rack), count, own));
            nodes.add(id);
        }
        return new RingSpec.Datacenter(name, racks, tokens, members);
    }

    private List<Token> tokens(Partitioner partitioner, int count) {
        var tokens = new ArrayList<Token>();
        for (int i = 0; i < count; i++) {
            tokens.add(partitioner.randomToken(random));
        }
        return tokens;
    }

    private List<KeyspaceSpec> keyspaces(RingSpec ring) {
        var options = new TreeMap<String, String>();
        boolean perDatacenter = random.withProbability(0.5);
        if (perDatacenter) {
            ring.datacenters()
                    .forEach(dc -> options.put(
                            dc.name(),
                            Integer.toString(1 + random.nextInt(dc.nodes().size()))));
        } else {
            options.put(
                    "replication_factor",
                    Integer.toString(1 + random.nextInt(ring.nodes().size())));
        }
        var rowTables = new ArrayList<KeyspaceSpec.RowTable>();
        if (random.withProbability(0.2)) {
            rowTables.add(new KeyspaceSpec.RowTable("r", 1 + random.nextInt(1000), 1 + random.nextInt(256 << 10)));
        }
        var tables = new ArrayList<KeyspaceSpec.Table>();
        for (int i = 0; rowTables.isEmpty() && i < random.nextInt(3); i++) {
            var exceptions = new TreeMap<NodeId, Long>();
            for (RingSpec.Node node : ring.nodes()) {
                if (random.withProbability(0.3)) {
                    exceptions.put(node.node(), random.nextLong(1L << 38));
                }
            }
            tables.add(new KeyspaceSpec.Table("t" + i, random.nextLong(1L << 38), exceptions)
                    .withShape(TableShape.DEFAULTS
                            .withSstables(random.nextInt(99))
                            .withCompressionRatio(random.nextInt(5) / 4.0)
                            .withTtl(Duration.ofHours(random.nextInt(3))))
                    .withFiles(new InitialFiles(List.of(), random.nextInt(3), random.nextInt(3)))
                    .withTraffic(
                            random.nextBoolean()
                                    ? TableTraffic.NONE
                                    : new TableTraffic(
                                            random.nextInt(50_000) / 4.0,
                                            1 + random.nextInt(9000),
                                            1 + random.nextInt(4096),
                                            ConsistencyLevel.ONE)));
        }
        return List.of(new KeyspaceSpec(
                "1e3",
                new KeyspaceSpec.Replication(perDatacenter ? "NetworkTopologyStrategy" : "SimpleStrategy", options),
                tables,
                rowTables));
    }

    private Model model(Profile profile, boolean mayTuneDetection) {

        List<Latency> latencies = List.of(
                new Latency.Constant(time()),
                new Latency.LogNormal(Duration.ofMillis(1), Duration.ofMillis(1 + random.nextInt(9))),
                new Latency.Uniform(Duration.ZERO, time()));
        return new Model(
                tuning(profile),
                mayTuneDetection ? time().plusMillis(1) : Duration.ofSeconds(1),
                mayTuneDetection ? 5 + random.nextDouble() * 11 : 8,
                new Model.Network(random.pick(latencies), random.pick(latencies), rate(), random.nextDouble()),
                new Model.Disk(finite(), finite(), 1L << 50),
                new ServiceCosts(
                        1 + random.nextInt(64),
                        new Latency.Exponential(Duration.ofNanos(1000L * random.nextInt(5000))),
                        Duration.ofMillis(random.nextInt(50)),
                        Duration.ofMillis(random.nextInt(50)),
                        1 + random.nextInt(100_000),
                        random.nextInt(1 << 16)),
                time(),
                ModelPlugins.NONE,
                List.of(),
                random.nextBoolean() ? SchedulingPolicy.SEEDED : SchedulingPolicy.PRIORITIES,
                EnumSet.complementOf(EnumSet.of(random.pick(List.of(Shortcut.values())))),
                Model.StatedKeys.NONE);
    }

    /** Gives each setting the first of some random values that it accepts with the profile. */
    private Tuning tuning(Profile profile) {
        var tuning = Model.defaults(profile).tuning();
        for (var setting : SettingTable.all()) {

            for (var text : List.of(
                    Units.formatDuration(random.withProbability(0.1) ? Duration.ZERO : time()),
                    Units.formatRate(rate().bytesPerSecond()),
                    Units.formatSize(1 + random.nextLong(1L << (12 + random.nextInt(26)))),
                    Integer.toString(2 + random.nextInt(9)),
                    Units.formatFraction(random.nextDouble()),
                    Boolean.toString(random.withProbability(0.5)),
                    random.pick(List.of("batch", "periodic", "group(" + Units.formatDuration(time()) + ")")))) {
                try {
                    tuning = setting.read(text, tuning, profile);
                    break;
                } catch (IllegalArgumentException | Setting.NoEffect unsuitable) {
                    // The next value may have the right unit.
                }
            }
        }
        return tuning;
    }

    @SuppressWarnings("ReferenceEquality")
    private List<Workload> workload(List<KeyspaceSpec> keyspaces, RingSpec ring) {
        var tables = keyspaces.get(0).rowTables();
        if (tables.isEmpty() || random.withProbability(0.3)) {
            return List.of();
        }
        var spreads = new ArrayList<>(List.of(KeyChoice.Spread.values()));
        if (ring.partitioner() == Partitioner.RANDOM) {
            spreads.remove(KeyChoice.Spread.ON_TOKENS);
        }
        return List.of(new Workload(
                new TableId(keyspaces.get(0).name(), tables.get(0).name()),
                1 + random.nextInt(9),
                RequestRate.of(random.nextInt(1000) / 8.0),
                new Workload.Mix(
                        random.nextInt(8) / 16.0,
                        random.nextInt(8) / 16.0,
                        random.nextInt(8) / 16.0,
                        random.nextInt(8) / 16.0,
                        random.nextInt(8) / 16.0,
                        random.nextInt(8) / 16.0,
                        random.nextInt(8) / 16.0),
                new KeyChoice(1 + random.nextInt(99), random.pick(spreads)),
                List.of(ConsistencyLevel.ANY, ConsistencyLevel.QUORUM),
                List.of(random.pick(List.of(ConsistencyLevel.ONE, ConsistencyLevel.LOCAL_QUORUM))),
                time(),
                policy(ring),
                random.nextInt(8) / 16.0,
                Duration.ofMillis(random.nextInt(3) * 1500L),
                8 + random.nextInt(9999),
                time(),
                1 + random.nextInt(1 << 30),
                Optional.empty(),
                tables.size() > 1 ? "web" : Workload.DEFAULT_NAME,
                Optional.of(ring.datacenters().get(0).name()),
                Workload.Arrivals.CLOSED,
                Workload.Transport.DIRECT));
    }

    private ClientPolicy policy(RingSpec ring) {
        int retries = random.nextInt(4);
        var home = ring.datacenters().get(0).name();
        var coordinators = ring.nodes().stream()
                .filter(node -> node.location().datacenter().equals(home))
                .map(RingSpec.Node::node)
                .limit(retries / 2 * 2L)
                .toList();
        return new ClientPolicy(
                retries % 2 == 0 ? ClientPolicy.Routing.TOKEN : ClientPolicy.Routing.RANDOM,
                coordinators,
                retries,
                3 - retries);
    }

    private List<Step> timeline(RingSpec ring) {
        var steps = new ArrayList<Step>();
        for (int i = 0; i < random.nextInt(8); i++) {
            Step.Start start = start();
            Step.Action action = action(ring);
            steps.add(new Step(start, action));
            if (action instanceof Crash crash) {
                steps.add(new Step(start(), new Start(crash.nodes().get(0))));
                ring.nodes().stream()
                        .filter(member -> crash.nodes().contains(member.node()) && random.withProbability(0.5))
                        .forEach(member -> steps.add(new Step(start(), replace(member))));
            }
        }
        return steps;
    }

    private Step.Start start() {
        NodeId node = random.pick(nodes);
        return switch (random.nextInt(4)) {
            case 0 -> new Step.At(time());
            case 1 -> new Step.When(new InState(node, NodeState.NORMAL));
            case 2 ->
                new Step.When(
                        random.nextBoolean()
                                ? new Streams(node)
                                : new Reaches(
                                        node.value(),
                                        List.of(node),
                                        Probe.VOTE_SYNCED,
                                        Duration.ofSeconds(1),
                                        Optional.of(Duration.ofMinutes(1))),
                        Duration.ofSeconds(3));
            default -> new Step.When(new HasStreamed(node, Direction.RECEIVED, random.nextDouble()));
        };
    }

    private Step.Action action(RingSpec ring) {
        NodeId node = random.pick(nodes);
        Optional<Duration> lasting = random.withProbability(0.5) ? Optional.of(time()) : Optional.empty();
        return switch (random.nextInt(23)) {
            case 0 -> bootstrap(ring);
            case 1, 10 -> asked(ring, random.pick(RequestForms.ALL), node);
            case 2 -> new Crash(node, lasting);
            case 3 -> new Heal();
            case 4 -> messageFault(MessageFault.Kind.LOSS, links(), Optional.empty(), lasting);
            case 5 -> new CorruptFile(node, 1 + random.nextInt(9));
            case 6 -> new SlowDisk(node, finite(), finite(), lasting);
            case 7 -> new DiskFull(node, lasting);
            case 11 -> new Crash(List.copyOf(nodes), lasting);
            case 12 -> new Pause(node, lasting);
            case 13 -> messageFault(MessageFault.Kind.DELAY, links(), Optional.empty(), lasting);
            case 14 -> messageFault(MessageFault.Kind.REORDER, links(), Optional.empty(), lasting);
            case 15 -> messageFault(MessageFault.Kind.DUPLICATE, links(), Optional.empty(), lasting);
            case 16 -> messageFault(MessageFault.Kind.CORRUPT, links(), Optional.empty(), lasting);
            case 21 ->
                new BandwidthLimit(new Links(List.of(List.of(node)), false), 1 + random.nextInt(1 << 30), lasting);
            case 22 ->
                nodes.size() < 2
                        ? new Heal()
                        : new ConnectionReset(new Links(some().groups(), false), Optional.empty());
            case 20 -> verbFault(node, lasting);
            case 17 -> new StuckDisk(node, time());
            case 19 -> new StuckDiskCrash(node, random.nextInt(50), time());
            case 18 -> new ClockSkew(node, random.withProbability(0.5) ? time() : time().negated(), lasting);
            case 8 -> nodes.size() < 2 ? new Heal() : new LinkOutage(LinkOutage.Kind.PARTITION, some(), lasting);
            default -> nodes.size() < 2 ? new Heal() : new LinkOutage(LinkOutage.Kind.HOLD, some(), lasting);
        };
    }

    private MessageFault messageFault(
            MessageFault.Kind kind, Links links, Optional<MessageSelector> selector, Optional<Duration> lasting) {
        return kind == MessageFault.Kind.DELAY
                ? new MessageFault(kind, links, selector, 1, time(), lasting)
                : new MessageFault(kind, links, selector, random.nextDouble(), Duration.ZERO, lasting);
    }

    private MessageFault verbFault(NodeId node, Optional<Duration> lasting) {
        var kind = random.pick(List.of(MessageFault.Kind.LOSS, MessageFault.Kind.DELAY, MessageFault.Kind.DUPLICATE));
        var links = random.nextBoolean() ? Links.fromTo(List.of(node), List.of()) : Links.fromTo(List.of(), nodes);
        var next = Optional.of(1 + random.nextInt(9)).filter(any -> random.nextBoolean());
        return messageFault(
                kind, links, Optional.of(new MessageSelector(random.pick(List.of(Verb.values())), next)), lasting);
    }

    private OperatorAction asked(RingSpec ring, RequestForm form, NodeId node) {
        var values = new TreeMap<String, String>();
        for (var field : form.fields()) {
            if (field.isRequired() || random.withProbability(0.5)) {
                values.put(
                        field.name(),
                        switch (field.kind()) {
                            case FLAG -> "true";
                            case TOKEN -> ring.partitioner().randomToken(random).toString();
                            case DATACENTER -> random.pick(ring.datacenters()).name();
                            case KEYSPACE -> "1e3";
                            case COUNT -> Integer.toString(1 + random.nextInt(9));
                            case NODES -> node.value();
                            case NAME -> "1e3";
                            case TIME -> "1h";
                            case RANGE ->
                                ring.partitioner().randomToken(random) + ".."
                                        + ring.partitioner().randomToken(random);
                        });
            }
        }
        var by = form.isRunByAnotherNode() && random.withProbability(0.5)
                ? Optional.of(random.pick(nodes))
                : Optional.<NodeId>empty();
        var filled = new RequestForm.Arguments(node, ring.partitioner(), values);
        return new OperatorAction.Requested(form.request(filled), by);
    }

    private OperatorAction replace(RingSpec.Node dead) {
        if (random.withProbability(0.5)) {
            return new OperatorAction.Replace(dead.node(), dead.node(), dead.location());
        }
        var id = new NodeId("joiner-" + ++named);
        nodes.add(id);
        return new OperatorAction.Replace(id, dead.node(), dead.location());
    }

    private OperatorAction bootstrap(RingSpec ring) {
        var id = new NodeId("joiner-" + ++named);
        RingSpec.Datacenter datacenter = random.pick(ring.datacenters());
        List<Token> own = random.withProbability(0.5) ? List.of() : tokens(ring.partitioner(), 1 + random.nextInt(3));
        nodes.add(id);
        return new OperatorAction.Bootstrap(
                id,
                new Location(datacenter.name(), random.pick(datacenter.racks())),
                own.isEmpty() ? 1 + random.nextInt(8) : own.size(),
                own,
                random.withProbability(0.5));
    }

    private Links links() {
        return nodes.size() < 2 || random.withProbability(0.3) ? Links.ALL : some();
    }

    private Links some() {
        int cut = 1 + random.nextInt(nodes.size() - 1);
        var shuffled = new ArrayList<>(nodes);
        random.shuffle(shuffled);
        return new Links(
                List.of(shuffled.subList(0, cut), shuffled.subList(cut, shuffled.size())), random.withProbability(0.5));
    }

    private List<Expectation> expectations() {
        NodeId node = random.pick(nodes);
        Optional<Duration> within = random.withProbability(0.5) ? Optional.of(time()) : Optional.empty();
        var min = Optional.of(random.nextInt(9) + "GiB");
        var max = random.withProbability(0.5) ? Optional.of("1.5 TB") : Optional.<String>empty();
        var window = random.withProbability(0.5) ? Optional.of(time().plusSeconds(1)) : Optional.<Duration>empty();
        var whole = new RequestSelector(new TreeMap<>());
        var all = new ArrayList<Expectation>(List.of(
                new ReachesState(node, random.pick(List.of(NodeState.NORMAL, NodeState.LEFT)), within),
                new ReplicasAgree(),
                new ViewsAgree(within),
                new MetricThreshold("streamed_out", min, max, whole, Optional.of(node), Optional.empty()),
                new MetricThreshold("disk_used.peak", min, max, whole, Optional.empty(), window),
                new MetricThreshold(
                        "skew.1e3", Optional.empty(), Optional.of("1.15"), whole, Optional.empty(), window)));
        random.shuffle(all);
        return all.subList(0, random.nextInt(all.size()));
    }

    private Duration time() {
        return Duration.ofNanos(1 + random.nextLong(1L << (1 + random.nextInt(50))));
    }

    private Rate rate() {
        return random.withProbability(0.1) ? Rate.UNLIMITED : finite();
    }

    private Rate finite() {
        return new Rate(1 + random.nextLong(1L << (1 + random.nextInt(40))));
    }
}
