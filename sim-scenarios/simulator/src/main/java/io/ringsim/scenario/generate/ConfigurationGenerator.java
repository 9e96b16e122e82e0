package io.ringsim.scenario.generate;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.EACH_QUORUM;
import static io.ringsim.client.ConsistencyLevel.LOCAL_QUORUM;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.fault.ClockSkew;
import io.ringsim.workload.ClientPolicy;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses random values for the keys that a scenario lists under {@code drawn:}. Each key has its own fork of the
 * random generator, so fixing the value of one key does not change the random numbers of the others.
 *
 * <p>A list of choices repeats a value to raise its weight.
 */
public final class ConfigurationGenerator {
    public static final String DATACENTERS = "datacenters";
    public static final String RACKS = "racks";
    public static final String NUM_TOKENS = "num_tokens";
    public static final String TOKEN_ALLOCATOR = "token_allocator";
    public static final String REPLICATION = "replication";
    public static final String CONSISTENCY = "consistency";
    public static final String REQUESTS = "requests";
    public static final String CLOCK_SKEW = "clock_skew";
    public static final String SCHEDULING = "scheduling";
    private static final String GC_GRACE = "storage.gc_grace";

    /** The keys whose values can be generated from the seed, in the order in which they are generated. */
    public static final List<String> KEYS = Stream.of(
                    Stream.of(
                            DATACENTERS,
                            RACKS,
                            NUM_TOKENS,
                            TOKEN_ALLOCATOR,
                            REPLICATION,
                            CONSISTENCY,
                            REQUESTS,
                            CLOCK_SKEW,
                            SCHEDULING),
                    SettingTable.all().stream().map(Setting::name),
                    Stream.of(GC_GRACE))
            .flatMap(keys -> keys)
            .toList();

    private static final double SECOND_DATACENTER_PROBABILITY = 0.25;
    private static final double DENSE_SECOND_DATACENTER_PROBABILITY = 0.1;
    private static final double SHORT_GC_GRACE_PROBABILITY = 0.3;

    private static final List<Integer> GC_GRACES_PER_PERIOD = List.of(4, 6, 12);
    /** Tombstones and writes are dated in whole seconds, so half of a shorter time would leave no room for skew. */
    private static final int GC_GRACE_SECONDS_MIN = 2;

    /**
     * The settings that are set to their first sample value in a run with a short {@code gc_grace}. With those values,
     * nodes compact within seconds, and streams are slow.
     */
    private static final List<Setting<?>> PURGE_SETTINGS = List.of(
            SettingTable.MEMTABLE,
            SettingTable.MIN_THRESHOLD,
            SettingTable.STREAM_THROUGHPUT,
            SettingTable.STREAM_ENTIRE_SSTABLES);

    private static final double SIMPLE_STRATEGY_PROBABILITY = 0.25;
    private static final double KEPT_REQUEST_KIND_PROBABILITY = 0.7;
    private static final List<String> RACK_NAMES = List.of("rack1", "rack2", "rack3");
    private static final List<Integer> TOKEN_COUNTS = List.of(1, 2, 4);

    private static final List<Integer> REPLICATION_FACTORS = List.of(1, 2, 2, 3, 3, 3, 3);

    /** Half a commit log segment must hold the batchlog entry of the largest batch. */
    private static final int MIN_VALUES_PER_SEGMENT = 64;

    /** The probabilities that a setting is changed from its default. A seed picks one of them for all settings. */
    private static final List<Double> TUNED_SHARES = List.of(0.0, 0.3, 0.5, 0.5, 0.7, 0.7, 0.9);

    /** The clock skews of the clients, in seconds. With a skew, a later write often has an earlier timestamp. */
    private static final List<Integer> SKEW_SECONDS = List.of(0, 2, 2, 2);

    /**
     * The consistency levels of writes and reads. In each pair, a read and a write have at least one replica in common,
     * so every read can be checked.
     */
    private static final List<Levels> LEVELS = List.of(
            new Levels(QUORUM, QUORUM),
            new Levels(QUORUM, QUORUM),
            new Levels(QUORUM, QUORUM),
            new Levels(ALL, ONE),
            new Levels(ONE, ALL));

    /** The consistency levels for a ring with several datacenters, each of which has replicas of every keyspace. */
    private static final List<Levels> LOCAL_LEVELS = List.of(
            new Levels(QUORUM, QUORUM), new Levels(LOCAL_QUORUM, LOCAL_QUORUM), new Levels(EACH_QUORUM, LOCAL_QUORUM));

    private record Levels(ConsistencyLevel write, ConsistencyLevel read) {}

    private ConfigurationGenerator() {}

    /**
     * Returns the scenario with the profile that the seed selects, and with a value for each key under {@code drawn:}.
     * Some seeds get the {@linkplain DenseSeeds dense form} of the scenario.
     */
    public static Scenario generate(Scenario template, long seed) {
        var random = Randomness.of(seed).fork("drawn configuration");
        double tunedShare = random.fork("tuned share").pick(TUNED_SHARES);
        var scenario = template.withProfileFor(seed).withDrawn(List.of()).withDense(0); // both are resolved below

        // In a Cassandra profile, an operation sleeps for the ring delay, which outlasts a dense run.
        boolean isDense =
                scenario.profile() == Profile.RINGSIM && random.fork("dense").withProbability(template.dense());
        scenario = isDense ? DenseSeeds.compress(scenario, random.fork("compression")) : scenario;

        // Later keys depend on earlier ones, as the replication does on the datacenters.
        var orderedKeys = KEYS.stream().filter(template.drawn()::contains).toList();
        for (var key : orderedKeys) {
            var keyRandom = random.fork(key);
            scenario = switch (key) {
                case DATACENTERS -> withSize(scenario, isDense, keyRandom);
                case RACKS -> withRacks(scenario, keyRandom);
                case NUM_TOKENS -> withNumTokens(scenario, keyRandom.pick(TOKEN_COUNTS));
                case TOKEN_ALLOCATOR -> withAllocator(scenario, keyRandom);
                case REPLICATION -> withReplication(scenario, keyRandom);
                case CONSISTENCY -> withLevels(scenario, keyRandom);
                case REQUESTS ->
                    withWorkloads(scenario, workload -> workload.withMix(pickRequestMix(workload.mix(), keyRandom)));
                case CLOCK_SKEW -> withClockSkew(scenario, keyRandom);
                case SCHEDULING -> withScheduling(scenario, keyRandom);
                case GC_GRACE ->
                    keyRandom.withProbability(SHORT_GC_GRACE_PROBABILITY)
                            ? withShortGcGrace(scenario, template.drawn(), keyRandom)
                            : scenario;
                default ->
                    keyRandom.withProbability(tunedShare) ? withSetting(scenario, key, keyRandom::pick) : scenario;
            };
        }
        return scenario;
    }

    private static Scenario withClockSkew(Scenario scenario, Randomness random) {
        return withWorkloads(
                scenario, workload -> workload.withClockSkew(Duration.ofSeconds(random.pick(SKEW_SECONDS))));
    }

    private static Scenario withScheduling(Scenario scenario, Randomness random) {
        return random.nextBoolean()
                ? scenario.withModel(scenario.model().withScheduling(SchedulingPolicy.PRIORITIES))
                : scenario;
    }

    /** Chooses the size of the ring: a dense seed may lose a host, and any seed may get a second datacenter. */
    private static Scenario withSize(Scenario scenario, boolean isDense, Randomness random) {
        var resizedScenario = isDense ? DenseSeeds.shrinkRing(scenario, random) : scenario;
        double probability = isDense ? DENSE_SECOND_DATACENTER_PROBABILITY : SECOND_DATACENTER_PROBABILITY;
        return random.withProbability(probability) ? withSecondDatacenter(resizedScenario, random) : resizedScenario;
    }

    /**
     * Shortens {@code gc_grace} to a part of the period of the faults, so that nodes purge tombstones during the run, and
     * {@link AbsenceGenerator} adds an absence that outlasts it. Keeps the timestamps of the clients within the guarantee.
     */
    private static Scenario withShortGcGrace(Scenario scenario, List<String> drawnKeys, Randomness random) {
        if (!AbsenceGenerator.appliesTo(scenario)) {
            return scenario;
        }
        long seconds = scenario.faults().orElseThrow().span().toSeconds() / random.pick(GC_GRACES_PER_PERIOD);
        var gcGrace = Duration.ofSeconds(Math.max(GC_GRACE_SECONDS_MIN, seconds));
        var purgingScenario = withWorkloads(scenario, workload -> withCurrentTimestamps(workload, gcGrace))
                .withModel(scenario.model().withGcGrace(gcGrace));
        for (var setting : PURGE_SETTINGS) {
            if (drawnKeys.contains(setting.name())) {
                purgingScenario = withSetting(purgingScenario, setting.name(), samples -> samples.get(0));
            }
        }
        return purgingScenario;
    }

    /** Limits the skew, and removes the application's retries, which repeat a timestamp after a timeout. */
    private static Workload withCurrentTimestamps(Workload workload, Duration gcGrace) {
        var policy = workload.policy();
        return workload.withClockSkew(
                        Collections.min(List.of(workload.clockSkew(), ClockSkew.greatestOffsetFor(gcGrace))))
                .withPolicy(new ClientPolicy(
                        policy.routing(), policy.coordinators(), policy.retries(), /* applicationRetries= */ 0));
    }

    /** Adds a datacenter of two or three hosts, with the racks and the number of tokens of the first datacenter. */
    private static Scenario withSecondDatacenter(Scenario scenario, Randomness random) {
        var first = scenario.ring().datacenters().get(0);
        var name = first.name().equals("dc2") ? "dc1" : "dc2";
        int hostCount = 2 + random.nextInt(2);
        var nodeIds = IntStream.rangeClosed(
                        1, hostCount * scenario.ring().hosting().nodesPerHost())
                .mapToObj(i -> new NodeId("n" + (first.nodes().size() + i)))
                .toList();
        var second = newDatacenter(scenario, name, nodeIds, first.racks(), first.numTokens());
        return scenario.withRing(scenario.ring().withDatacenters(List.of(first, second)));
    }

    private static Scenario withRacks(Scenario scenario, Randomness random) {
        return withDatacenters(
                scenario, original -> layOut(scenario, original, pickRacks(random), original.numTokens()));
    }

    private static List<String> pickRacks(Randomness random) {
        return RACK_NAMES.subList(0, 1 + random.nextInt(RACK_NAMES.size()));
    }

    private static Scenario withNumTokens(Scenario scenario, int count) {
        return withDatacenters(
                scenario,
                original ->
                        layOut(scenario, original, original.racks(), scenario.profile() == Profile.V0_6 ? 1 : count));
    }

    private static Scenario withDatacenters(Scenario scenario, UnaryOperator<RingSpec.Datacenter> change) {
        var ring = scenario.ring();
        return scenario.withRing(
                ring.withDatacenters(ring.datacenters().stream().map(change).toList()));
    }

    /** Returns a datacenter with the name and node ids of the original, and the given racks and number of tokens. */
    private static RingSpec.Datacenter layOut(
            Scenario scenario, RingSpec.Datacenter original, List<String> racks, int numTokens) {
        var nodeIds = original.nodes().stream().map(RingSpec.Node::node).toList();
        return newDatacenter(scenario, original.name(), nodeIds, racks, numTokens);
    }

    /** Returns a datacenter with its hosts assigned to the racks in turn, and without explicit tokens. */
    private static RingSpec.Datacenter newDatacenter(
            Scenario scenario, String name, List<NodeId> nodeIds, List<String> racks, int numTokens) {
        int nodesPerHost = scenario.ring().hosting().nodesPerHost();
        var nodes = new ArrayList<RingSpec.Node>();
        for (var id : nodeIds) {
            var location = new Location(name, RingSpec.defaultRack(racks, nodes.size(), nodesPerHost));
            nodes.add(new RingSpec.Node(id, location, numTokens, List.of()));
        }
        return new RingSpec.Datacenter(name, racks, numTokens, nodes);
    }

    /**
     * Keeps the scenario's token allocator, or switches to random tokens. Always switches if Cassandra's allocator
     * might reject the rack layout, as it does two racks for three replicas.
     */
    private static Scenario withAllocator(Scenario scenario, Randomness random) {
        var plugins = scenario.model().plugins();
        boolean mayRejectRacks = !scenario.profile().has(Improvement.ANY_NUMBER_OF_RACKS)
                && plugins.usesCassandraAllocator(scenario.profile())
                && scenario.ring().datacenters().stream()
                        .anyMatch(datacenter -> datacenter.racks().size() > 1);
        return mayRejectRacks || random.nextBoolean()
                ? scenario.withModel(
                        scenario.model().withPlugins(plugins.withAllocationFor(OptionalInt.empty(), Optional.empty())))
                : scenario;
    }

    private static Scenario withReplication(Scenario scenario, Randomness random) {
        return scenario.withKeyspaces(scenario.keyspaces().stream()
                .map(original -> new KeyspaceSpec(
                        original.name(),
                        pickReplication(scenario.ring(), random),
                        original.tables(),
                        original.rowTables()))
                .toList());
    }

    private static KeyspaceSpec.Replication pickReplication(RingSpec ring, Randomness random) {
        var options = new TreeMap<String, String>();
        if (random.withProbability(SIMPLE_STRATEGY_PROBABILITY)) {
            options.put("replication_factor", pickFactor(ring.nodes().size(), random));
            return new KeyspaceSpec.Replication("SimpleStrategy", options);
        }
        ring.datacenters()
                .forEach(datacenter -> options.put(
                        datacenter.name(), pickFactor(datacenter.nodes().size(), random)));
        return new KeyspaceSpec.Replication("NetworkTopologyStrategy", options);
    }

    private static String pickFactor(int nodeCount, Randomness random) {
        return Integer.toString(Math.min(nodeCount, random.pick(REPLICATION_FACTORS)));
    }

    private static Scenario withLevels(Scenario scenario, Randomness random) {
        boolean hasLocalReplicas = scenario.keyspaces().stream()
                .allMatch(keyspace -> scenario.ring().datacenters().stream()
                        .allMatch(datacenter -> keyspace.replication().options().containsKey(datacenter.name())));
        var choices = hasLocalReplicas && scenario.ring().datacenters().size() > 1 ? LOCAL_LEVELS : LEVELS;
        return withWorkloads(scenario, workload -> {
            var levels = random.pick(choices);
            return workload.withConsistency(levels.write(), levels.read());
        });
    }

    private static Scenario withWorkloads(Scenario scenario, UnaryOperator<Workload> change) {
        return scenario.withWorkloads(scenario.workloads().stream().map(change).toList());
    }

    /** Keeps the plain writes and reads, and most of the other kinds of request. */
    private static Workload.Mix pickRequestMix(Workload.Mix mix, Randomness random) {
        DoubleUnaryOperator keepOrDrop = share -> random.withProbability(KEPT_REQUEST_KIND_PROBABILITY) ? share : 0;
        return new Workload.Mix(
                mix.writes(),
                keepOrDrop.applyAsDouble(mix.deletes()),
                keepOrDrop.applyAsDouble(mix.batches()),
                keepOrDrop.applyAsDouble(mix.scans()),
                keepOrDrop.applyAsDouble(mix.adds()),
                keepOrDrop.applyAsDouble(mix.queues()),
                keepOrDrop.applyAsDouble(mix.statements()));
    }

    /**
     * Sets a setting to one of its sample values, unless the scenario cannot run with that value.
     *
     * @param choice selects the value from the setting's samples
     */
    private static Scenario withSetting(Scenario scenario, String key, Function<List<String>, String> choice) {
        var setting = SettingTable.all().stream()
                .filter(candidate -> candidate.name().equals(key))
                .findFirst()
                .orElseThrow();
        try {
            var tuning = setting.read(
                    choice.apply(setting.samples()), scenario.model().tuning(), scenario.profile());
            boolean isUsable = !setting.equals(SettingTable.COMMITLOG_SEGMENT)
                    || batchesFit(scenario, SettingTable.COMMITLOG_SEGMENT.get(tuning));
            return isUsable ? scenario.withModel(scenario.model().withTuning(tuning)) : scenario;
        } catch (Setting.NoEffect absent) {
            return scenario; // the profile lacks the feature
        }
    }

    /**
     * Returns whether a segment holds {@link #MIN_VALUES_PER_SEGMENT} values of each workload. The value size is
     * rounded down to a power of two, like the sample segment sizes: 100 bytes count as 64, and so allow 4 KiB.
     */
    private static boolean batchesFit(Scenario scenario, long segmentBytes) {
        return scenario.workloads().stream()
                .allMatch(workload ->
                        (long) Integer.highestOneBit(workload.valueBytes()) * MIN_VALUES_PER_SEGMENT <= segmentBytes);
    }
}
