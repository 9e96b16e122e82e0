package io.ringsim.host.setting;

import static io.ringsim.host.setting.SettingType.FLAG;
import static io.ringsim.host.setting.SettingType.FRACTION;
import static io.ringsim.host.setting.SettingType.RATE;
import static io.ringsim.host.setting.SettingType.RATE_OR_SHARED;
import static io.ringsim.host.setting.SettingType.SYNC_MODE;
import static io.ringsim.host.setting.SettingType.TIME;
import static io.ringsim.host.setting.SettingType.TIMEOUT;
import static io.ringsim.host.setting.SettingType.count;
import static io.ringsim.host.setting.SettingType.size;

import io.ringsim.coordinator.ReadRouting;
import io.ringsim.data.SpeculativeRetry;
import io.ringsim.network.remote.HostNetworkSettings;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.SizeTiered;
import io.ringsim.streaming.StreamingSettings.Chunks;
import io.ringsim.streaming.Throughput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The settings of a node that users can set by key. Scenario files, lock files, the JSON Schema, plans, host
 * configurations, the import of {@code cassandra.yaml} and the reference pages all iterate over this table.
 *
 * <p>A setting has its name in {@code cassandra.yaml} if Cassandra has it. Its default is the value that its getter
 * finds in the settings of a {@link Profile}. Settings are applied in the order of their declarations.
 * Each also lists its {@link Setting#samples}, so that the {@code chaos} suite tests a new setting from the start.
 */
public final class SettingTable {
    /** Each call of {@code define} appends to this list, so it must be declared before the settings. */
    private static final List<Setting<?>> ALL = new ArrayList<>();

    public static final Setting<Long> STREAM_THROUGHPUT = define(
            "stream_throughput_outbound",
            RATE,
            "The streaming throttle of each node.",
            List.of("512B/s", "1KiB/s", "4KiB/s"),
            tuning -> limits(tuning).outbound(),
            (tuning, rate) -> withLimits(
                    tuning,
                    new Throughput(
                            rate, limits(tuning).interDc(), limits(tuning).entire())));

    public static final Setting<Long> INTER_DC_THROUGHPUT = define(
            "inter_dc_stream_throughput_outbound",
            RATE,
            "The throttle for streams to other datacenters. On a host, it follows the streaming throttle unless it is set.",
            List.of("1KiB/s", "4KiB/s"),
            tuning -> limits(tuning).interDc(),
            (tuning, rate) -> withLimits(
                    tuning,
                    new Throughput(
                            limits(tuning).outbound(), rate, limits(tuning).entire())));

    public static final Setting<Boolean> STREAM_ENTIRE_SSTABLES = define(
            "stream_entire_sstables",
            FLAG,
            "Whether an SSTable is sent entirely if one receiver requests all of its ranges.",
            List.of("false"),
            tuning -> tuning.engine().streamEntireSSTables(),
            (tuning, entire) -> tuning.with(tuning.engine().withStreamEntireSSTables(entire)),
            SettingTable::checkEntireSSTables);

    public static final Setting<Optional<Long>> ENTIRE_THROUGHPUT = define(
            "entire_sstable_stream_throughput_outbound",
            RATE_OR_SHARED,
            "The separate throttle for entire SSTables. With `shared`, they count against the streaming throttle.",
            List.of("2KiB/s", "8KiB/s"),
            tuning -> limits(tuning).entire().map(Throughput::outbound),
            (tuning, rate) -> withEntireSSTableLimits(
                    tuning, rate, limits(tuning).entire().map(Throughput::interDc)),
            SettingTable::checkEntireLimit);

    public static final Setting<Optional<Long>> ENTIRE_INTER_DC_THROUGHPUT = define(
            "entire_sstable_inter_dc_stream_throughput_outbound",
            RATE_OR_SHARED,
            "The throttle for entire SSTables to other datacenters.",
            List.of("2KiB/s", "8KiB/s"),
            tuning -> limits(tuning).entire().map(Throughput::interDc),
            (tuning, rate) -> withEntireSSTableLimits(tuning, ENTIRE_THROUGHPUT.get(tuning), rate),
            SettingTable::checkEntireLimit);

    public static final Setting<Integer> MAX_STREAMING_RETRIES = define(
            "max_streaming_retries",
            count(0, 1_000),
            "How often a session may request a file again. Profiles 3.11 and later never retry, and accept only 0.",
            List.of("0", "1", "10"),
            tuning -> tuning.streaming().maxStreamingRetries(),
            (tuning, retries) -> tuning.with(tuning.streaming().withMaxStreamingRetries(retries)),
            (profile, retries) -> checkRetries(profile));

    public static final Setting<Boolean> RESUME_STREAMING_RETRIES = define(
            "resume_streaming_retries",
            FLAG,
            "Whether a retried file resumes at the offset where it failed. Cassandra has no such setting.",
            List.of("true"),
            tuning -> tuning.streaming().resumeRetries(),
            (tuning, resume) -> tuning.with(tuning.streaming().withResumeRetries(resume)),
            (profile, resume) -> checkRetries(profile));

    public static final Setting<Integer> STREAMING_CONNECTIONS = define(
            "streaming_connections_per_host",
            count(1, 100),
            "The number of stream sessions with each peer in a bootstrap, a replacement or a rebuild.",
            List.of("2", "3"),
            tuning -> tuning.streaming().streamingConnectionsPerHost(),
            (tuning, sessions) -> tuning.with(tuning.streaming().withStreamingConnectionsPerHost(sessions)));

    public static final Setting<Long> STREAM_CHUNK_SIZE = define(
            "stream_chunk_size",
            size(4 << 10, 4 << 20),
            "The largest chunk of a streamed file, from 4KiB to 4MiB. Small files use smaller chunks, down to 64KiB. Cassandra has no such setting.",
            List.of("256KiB", "512KiB"),
            tuning -> (long) chunks(tuning).bytesMax(),
            (tuning, bytes) -> withChunks(tuning, chunks(tuning).withChunkBytes(bytes.intValue())));

    /** At most half of the bytes that a host queues for another one, beyond which it closes their connections. */
    public static final Setting<Long> STREAM_WINDOW = define(
            "stream_window",
            size(16 << 10, HostNetworkSettings.defaults().queueBytesMax() / 2),
            "The bytes that a receiver lets each session have in flight, from four chunks to 128MiB. The default grows to four chunks. Data channels use the window of TCP instead.",
            List.of("16MiB", "32MiB"),
            tuning -> chunks(tuning).windowBytes(),
            (tuning, bytes) -> withChunks(tuning, chunks(tuning).withWindowBytes(bytes)));

    public static final Setting<Duration> STREAMING_SOCKET_TIMEOUT = define(
            "streaming_socket_timeout",
            TIME,
            "The timeout after which a session with a silent peer fails. `0s` disables it.",
            List.of("15s", "1m"),
            tuning -> tuning.streaming().socketTimeout(),
            (tuning, timeout) -> tuning.with(tuning.streaming().withSocketTimeout(timeout)));

    public static final Setting<Duration> STREAM_RESUME_TIMEOUT = define(
            "stream_resume_timeout",
            TIME,
            "The time after a stream session has broken within which the node starts new ones. With `0s` the operation fails at once, and its next attempt still reuses the kept files. Cassandra has no such setting.",
            List.of("0s", "20s"),
            tuning -> tuning.streaming().resumeTimeout(),
            (tuning, timeout) -> tuning.with(tuning.streaming().withResumeTimeout(timeout)),
            SettingTable::checkResumption);

    public static final Setting<Duration> STREAMING_KEEP_ALIVE_PERIOD = define(
            "streaming_keep_alive_period",
            TIME,
            "The interval between the keep-alive messages of a session, up to half of the socket timeout. Profiles 0.6 and 2.1 send none. In 4.1 and 5.0, `0s` turns them off, and the socket timeout too.",
            List.of("1m"),
            tuning -> tuning.streaming().timeouts().streamingKeepAlivePeriod(),
            (tuning, period) -> tuning.with(tuning.streaming()
                    .withTimeouts(tuning.streaming().timeouts().withKeepAlivePeriod(period))),
            SettingTable::checkKeepAlives);

    public static final Setting<Duration> RING_DELAY = define(
            "ring_delay",
            TIME,
            "How long a removal waits to verify that the node is dead. In the Cassandra profiles, a node also waits this long before it streams, and the eviction and quarantine of a silent joining node scale with it, down to 10s.",
            List.of("10s", "15s"),
            tuning -> tuning.operations().ringDelay(),
            (tuning, delay) -> tuning.with(tuning.operations().withRingDelay(delay)));

    public static final Setting<Duration> GOSSIP_SETTLE_WAIT = define(
            "gossip_settle_wait",
            TIME,
            "How long a new node waits for gossip to settle. In the Cassandra profiles, it waits twice more before it allocates tokens. `0s` is `cassandra.skip_wait_for_gossip_to_settle=0`.",
            List.of("0s"),
            tuning -> tuning.operations().gossipSettleWait(),
            (tuning, wait) -> tuning.with(tuning.operations().withGossipSettleWait(wait)));

    public static final Setting<Duration> REPLACE_DELAY = define(
            "replace_delay",
            TIME,
            "How long a replacement with a new name waits to verify that the replaced node is dead.",
            List.of("10s", "20s"),
            tuning -> tuning.operations().replaceDelay(),
            (tuning, delay) -> tuning.with(tuning.operations().withReplaceDelay(delay)));

    public static final Setting<Boolean> CONSISTENT_RANGE_MOVEMENT = define(
            "consistent_range_movement",
            FLAG,
            "Whether a joining node streams each range from the replica that loses it.",
            List.of("false", "true", "true"),
            tuning -> tuning.operations().consistentRangeMovement(),
            (tuning, strict) -> tuning.with(tuning.operations().withConsistentRangeMovement(strict)));

    public static final Setting<Duration> WRITE_REQUEST_TIMEOUT = define(
            "write_request_timeout",
            TIMEOUT,
            "How long a coordinator waits for the replicas of a write.",
            List.of("200ms", "1s", "4s"),
            tuning -> tuning.requests().writeRequestTimeout(),
            (tuning, timeout) -> tuning.with(tuning.requests().withWriteRequestTimeout(timeout)));

    public static final Setting<Duration> READ_REQUEST_TIMEOUT = define(
            "read_request_timeout",
            TIMEOUT,
            "How long a coordinator waits for the replicas of a read.",
            List.of("200ms", "1s"),
            tuning -> tuning.requests().readRequestTimeout(),
            (tuning, timeout) -> tuning.with(tuning.requests().withReadRequestTimeout(timeout)));

    public static final Setting<Duration> RANGE_REQUEST_TIMEOUT = define(
            "range_request_timeout",
            TIMEOUT,
            "How long a coordinator waits for the replicas of one page of a range read.",
            List.of("4s", "6s"),
            tuning -> tuning.requests().rangeRequestTimeout(),
            (tuning, timeout) -> tuning.with(tuning.requests().withRangeRequestTimeout(timeout)));

    public static final Setting<Integer> TOMBSTONE_FAILURE_THRESHOLD = define(
            "tombstone_failure_threshold",
            count(0, Integer.MAX_VALUE),
            "The number of tombstones above which a CQL read fails. With 0, a read continues until its timeout.",
            List.of("0", "100000"),
            tuning -> tuning.requests().tombstoneFailureThreshold(),
            (tuning, tombstones) -> tuning.with(tuning.requests().withTombstoneFailureThreshold(tombstones)));

    public static final Setting<Duration> MAX_HINT_WINDOW = define(
            "max_hint_window",
            TIME,
            "How long hints are stored for a node that is down. `0s` disables hints.",
            List.of("0s", "30m", "1h"),
            tuning -> tuning.requests().hints().window(),
            (tuning, window) -> tuning.with(
                    tuning.requests().withHints(tuning.requests().hints().withWindow(window))));

    public static final Setting<Long> HINTED_HANDOFF_THROTTLE = define(
            "hinted_handoff_throttle",
            RATE,
            "The throttle for hint delivery. Each node divides it by the number of other nodes.",
            List.of("2KiB/s", "16KiB/s"),
            tuning -> tuning.requests().hints().bytesPerSecond(),
            (tuning, rate) -> tuning.with(
                    tuning.requests().withHints(tuning.requests().hints().withThrottle(rate))));

    public static final Setting<Double> READ_REPAIR_CHANCE = define(
            "read_repair_chance",
            FRACTION,
            "The probability that a read also compares the replicas that it did not need. Except in profile 0.6, only those in the coordinator's datacenter are compared.",
            List.of("0%", "0%", "10%", "100%"),
            tuning -> tuning.requests().readRepair().probability(),
            (tuning, probability) -> tuning.with(tuning.requests()
                    .withReadRepair(tuning.requests().readRepair().withProbability(probability))));

    public static final Setting<SpeculativeRetry> SPECULATIVE_RETRY = define(
            "speculative_retry",
            SettingType.SPECULATIVE_RETRY,
            "When a read asks one more replica: at a percentile of the table's latency (`99p`), after a time (`50ms`), `MIN(99p,50ms)`, `MAX(99p,50ms)`, `ALWAYS` or `NONE`. A table that CQL creates has its own option.",
            List.of("NONE", "ALWAYS", "50p", "1ms"),
            tuning -> routing(tuning).speculativeRetry(),
            (tuning, policy) -> withRouting(tuning, routing(tuning).withSpeculativeRetry(policy)),
            (profile, policy) -> checkSpeculation(profile));

    public static final Setting<Boolean> DYNAMIC_SNITCH = define(
            "dynamic_snitch",
            FLAG,
            "Whether reads avoid replicas that have recently been slow.",
            List.of("false"),
            tuning -> routing(tuning).dynamicSnitch(),
            (tuning, isEnabled) -> withRouting(tuning, routing(tuning).withDynamicSnitch(isEnabled)));

    public static final Setting<Double> BADNESS_THRESHOLD = define(
            "dynamic_snitch_badness_threshold",
            SettingType.RATIO,
            "How much slower the closest replica may be before reads avoid it. With 1, it may take twice as long.",
            List.of("0", "2"),
            tuning -> routing(tuning).badnessThreshold(),
            (tuning, threshold) -> withRouting(tuning, routing(tuning).withBadnessThreshold(threshold)));

    public static final Setting<Duration> SNITCH_RESET_INTERVAL = define(
            "dynamic_snitch_reset_interval",
            TIMEOUT,
            "The interval at which the dynamic snitch forgets all latencies, so that reads try a slow replica again.",
            List.of("5s", "30s"),
            tuning -> routing(tuning).resetInterval(),
            (tuning, interval) -> withRouting(tuning, routing(tuning).withResetInterval(interval)));

    public static final Setting<SyncMode> COMMITLOG_SYNC = define(
            "commitlog_sync",
            SYNC_MODE,
            "When the commit log is fsynced. `batch` and `group(15ms)` fsync before they acknowledge. With `periodic(10s)`, a power loss destroys the writes since the last fsync.",
            List.of("batch", "batch", "group(15ms)", "periodic(10s)", "periodic(1s)"),
            tuning -> tuning.engine().sync(),
            (tuning, mode) -> tuning.with(tuning.engine().withSync(mode)));

    public static final Setting<Long> COMPACTION_THROUGHPUT = define(
            "compaction_throughput",
            RATE,
            "The throttle for compaction and cleanup on each node.",
            List.of("1KiB/s", "4KiB/s", "64KiB/s"),
            tuning -> tuning.engine().compaction().throughput(),
            (tuning, rate) -> withCompaction(tuning, tiers(tuning), rate));

    public static final Setting<Long> MEMTABLE = define(
            "storage.memtable",
            size(1, Long.MAX_VALUE),
            "The size of a table's memtable that triggers a flush.",
            List.of("1KiB", "2KiB", "4KiB", "8KiB", "16KiB"),
            tuning -> tuning.engine().memtables().bytes(),
            SettingTable::withMemtable);

    public static final Setting<Long> COMMITLOG_SEGMENT = define(
            "storage.commitlog_segment",
            size(4 << 10, 1 << 30),
            "The size of a commit log segment. A mutation may take up to half of it.",
            List.of("4KiB", "8KiB", "16KiB", "32KiB", "64KiB"),
            tuning -> (long) tuning.engine().commitLog().segmentSize(),
            (tuning, bytes) -> tuning.with(
                    tuning.engine().withCommitLog(tuning.engine().commitLog().withSegmentSize(bytes.intValue()))));

    public static final Setting<Duration> COMMITLOG_APPEND_DELAY = define(
            "storage.commitlog_append_delay",
            TIME,
            "The time that each write waits between the commit log and the memtable. With a delay, a flush can find running writes, and waits for them.",
            List.of("1ms", "20ms"),
            tuning -> tuning.engine().commitLog().appendDelay(),
            (tuning, delay) -> tuning.with(
                    tuning.engine().withCommitLog(tuning.engine().commitLog().withAppendDelay(delay))));

    public static final Setting<Integer> MIN_THRESHOLD = define(
            "storage.min_threshold",
            count(2, 32),
            "The number of similar SSTables that triggers a compaction.",
            List.of("2", "3"),
            tuning -> tiers(tuning).minThreshold(),
            (tuning, sstables) -> withTiers(tuning, sstables, tiers(tuning).minSSTableSize()));

    public static final Setting<Duration> AUTO_SNAPSHOT_TTL = define(
            "auto_snapshot_ttl",
            TIME,
            "How long a node keeps the snapshot that it takes before DROP and TRUNCATE. `0s` disables these snapshots.",
            List.of("0s", "1m"),
            tuning -> tuning.engine().autoSnapshot().ttl(),
            (tuning, ttl) -> tuning.with(tuning.engine().withAutoSnapshot(new EngineSettings.AutoSnapshot(ttl, 0))));

    private SettingTable() {}

    /** Returns all settings, in the order in which they are applied. */
    public static List<Setting<?>> all() {
        return List.copyOf(ALL);
    }

    /** Returns the settings that nodetool can change on a running node, in the order in which they are applied. */
    public static List<Setting<?>> changeableAtRunTime() {
        return List.of(
                STREAM_THROUGHPUT,
                INTER_DC_THROUGHPUT,
                ENTIRE_THROUGHPUT,
                ENTIRE_INTER_DC_THROUGHPUT,
                WRITE_REQUEST_TIMEOUT,
                READ_REQUEST_TIMEOUT,
                RANGE_REQUEST_TIMEOUT,
                MAX_HINT_WINDOW,
                HINTED_HANDOFF_THROTTLE,
                COMPACTION_THROUGHPUT);
    }

    /** Returns the throttles of streams, which a running host can change too. */
    public static List<Setting<?>> streamThrottles() {
        return List.of(STREAM_THROUGHPUT, INTER_DC_THROUGHPUT, ENTIRE_THROUGHPUT, ENTIRE_INTER_DC_THROUGHPUT);
    }

    /**
     * Returns the settings that have one key in the configuration file of a real node. The sync mode has three keys there,
     * and only a simulated write can be delayed.
     */
    public static List<Setting<?>> ofRealNodes() {
        var settings = new ArrayList<>(ALL);
        settings.removeAll(List.of(COMMITLOG_SYNC, COMMITLOG_APPEND_DELAY));
        return settings;
    }

    private static <T> Setting<T> define(
            String name,
            SettingType<T> type,
            String description,
            List<String> samples,
            Function<Tuning, T> getter,
            BiFunction<Tuning, T, Tuning> wither) {
        return define(name, type, description, samples, getter, wither, (profile, value) -> {});
    }

    private static <T> Setting<T> define(
            String name,
            SettingType<T> type,
            String description,
            List<String> samples,
            Function<Tuning, T> getter,
            BiFunction<Tuning, T, Tuning> wither,
            BiConsumer<Profile, T> check) {
        var setting = new Setting<>(name, type, description, samples, getter, wither, check);
        ALL.add(setting);
        return setting;
    }

    private static void checkRetries(Profile profile) {
        if (profile.streaming().maxStreamingRetries() == 0) {
            throw new Setting.NoEffect(profile, "never retries a file", "use profile: ringsim or \"2.1\"");
        }
    }

    private static void checkResumption(Profile profile, Duration timeout) {
        if (!timeout.isZero() && !profile.streaming().resumesStreams()) {
            throw new Setting.NoEffect(profile, "never replaces a broken session", "use profile: ringsim");
        }
    }

    /** Before Cassandra 4.1, {@code scheduleKeepAliveTask} passes a period of zero to an executor, which rejects it. */
    private static void checkKeepAlives(Profile profile, Duration period) {
        if (!profile.streaming().sendsKeepAlives()) {
            throw new Setting.NoEffect(profile, "sends no keep-alive messages", "use profile 3.11 or later");
        }
        if (period.isZero() && (profile == Profile.RINGSIM || !profile.isAtLeast(Profile.V4_1))) {
            throw new Setting.NoEffect(
                    profile, "cannot turn keep-alive messages off", "use a positive period, or profile 4.1 or 5.0");
        }
    }

    private static void checkSpeculation(Profile profile) {
        if (profile.requests().routing().speculation() == ReadRouting.Speculation.NONE) {
            throw new Setting.NoEffect(profile, "has no speculative retry", "use profile 2.1 or later");
        }
    }

    private static ReadRouting routing(Tuning tuning) {
        return tuning.requests().routing();
    }

    private static Tuning withRouting(Tuning tuning, ReadRouting routing) {
        return tuning.with(tuning.requests().withRouting(routing));
    }

    private static void checkEntireSSTables(Profile profile, boolean entire) {
        if (entire && !profile.streamsEntireSSTables()) {
            throw new Setting.NoEffect(profile, "streams only sections", "use profile 4.0 or later");
        }
    }

    private static void checkEntireLimit(Profile profile, Optional<Long> rate) {
        boolean isSeparate = profile.streaming().throughput().entire().isPresent();
        if (profile != Profile.RINGSIM && rate.isPresent() != isSeparate) {
            throw new Setting.NoEffect(
                    profile,
                    (isSeparate ? "always has a" : "has no") + " separate limit for entire SSTables",
                    isSeparate ? "use a rate" : "use profile 4.1 or later");
        }
    }

    private static Chunks chunks(Tuning tuning) {
        return tuning.streaming().chunks();
    }

    private static Tuning withChunks(Tuning tuning, Chunks chunks) {
        return tuning.with(tuning.streaming().withChunks(chunks));
    }

    private static Throughput limits(Tuning tuning) {
        return tuning.streaming().throughput();
    }

    private static Tuning withLimits(Tuning tuning, Throughput limits) {
        return tuning.with(tuning.streaming().withThroughput(limits));
    }

    /**
     * Sets the two throttles for entire SSTables. If both are empty, entire SSTables share the ordinary streaming
     * throttles. If only one is empty, it takes the value of the corresponding ordinary throttle.
     */
    private static Tuning withEntireSSTableLimits(Tuning tuning, Optional<Long> outbound, Optional<Long> interDc) {
        var sections = limits(tuning);
        var entire = outbound.or(() -> interDc)
                .map(any -> Throughput.of(outbound.orElse(sections.outbound()), interDc.orElse(sections.interDc())));
        return withLimits(tuning, new Throughput(sections.outbound(), sections.interDc(), entire));
    }

    /**
     * Sets the memtable size, and caps {@code min_sstable_size} of size-tiered compaction at that size. Otherwise, all
     * SSTables that small memtables produce would fall into the lowest tier.
     */
    private static Tuning withMemtable(Tuning tuning, long bytes) {
        var current = tuning.engine().memtables();
        return withTiers(
                tuning.with(
                        tuning.engine().withMemtables(new MemtableLimits(bytes, current.operations(), current.age()))),
                tiers(tuning).minThreshold(),
                Math.min(SizeTiered.defaults().minSSTableSize(), bytes));
    }

    private static SizeTiered tiers(Tuning tuning) {
        return tuning.engine().compaction().strategy();
    }

    private static Tuning withTiers(Tuning tuning, int minThreshold, long minSize) {
        var current = tiers(tuning);
        var tiers = new SizeTiered(
                minThreshold, current.maxThreshold(), current.bucketLow(), current.bucketHigh(), minSize);
        return withCompaction(tuning, tiers, COMPACTION_THROUGHPUT.get(tuning));
    }

    private static Tuning withCompaction(Tuning tuning, SizeTiered tiers, long rate) {
        var engine = tuning.engine();
        return tuning.with(engine.withCompaction(
                new CompactionSettings(tiers, engine.compaction().automatic(), rate)));
    }
}
