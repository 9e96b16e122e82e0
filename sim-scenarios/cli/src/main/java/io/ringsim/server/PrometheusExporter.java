package io.ringsim.server;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.ringsim.data.TableId;
import io.ringsim.host.HostedNode;
import io.ringsim.host.LiveRing;
import io.ringsim.host.Readiness;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.host.metrics.HostMetrics.Store;
import io.ringsim.network.wire.FormatVersion;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Renders the metrics of a host and its ring in the Prometheus text format. docs/reference/metrics.md lists them.
 */
final class PrometheusExporter {
    /** The ratio between successive units of time: nanoseconds, microseconds, milliseconds and seconds. */
    private static final double UNIT_RATIO = 1e3;

    private static final PrometheusTextFormatWriter TEXT_WRITER = PrometheusTextFormatWriter.create();

    static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private static final PrometheusRegistry JVM_METRICS = jvmMetrics();

    private final MetricSnapshots.Builder metricSnapshots = MetricSnapshots.builder();
    private final HostMetrics hostMetrics;

    private PrometheusExporter(HostMetrics hostMetrics) {
        this.hostMetrics = hostMetrics;
    }

    static String render(LiveRing ring, RequestMetrics requests, SortedMap<String, Instant> certificates) {
        var exporter = new PrometheusExporter(ring.host().metrics());
        exporter.addReadiness(ring);
        exporter.addRing(ring);
        exporter.addStores();
        exporter.addStreams();
        exporter.addConnections();
        exporter.addAssertions();
        exporter.addCertificates(certificates);
        MetadataSummary.of(ring).ifPresent(exporter::addMetadata);
        JVM_METRICS.scrape().forEach(exporter.metricSnapshots::metricSnapshot);
        requests.collect().forEach(exporter.metricSnapshots::metricSnapshot);
        return exporter.text();
    }

    private static PrometheusRegistry jvmMetrics() {
        var registry = new PrometheusRegistry();
        JvmMemoryMetrics.builder().register(registry);
        JvmBufferPoolMetrics.builder().register(registry);
        JvmGarbageCollectorMetrics.builder().register(registry);
        JvmThreadsMetrics.builder().register(registry);
        ProcessMetrics.builder().register(registry);
        return registry;
    }

    private void addMetadata(MetadataSummary metadata) {
        addGauge("metadata_epoch", "The newest epoch of the cluster metadata that this host knows", metadata.epoch());
        addGauge(
                "metadata_voters",
                "Nodes that vote on changes of the cluster metadata",
                metadata.voters().size());
        addGauge("metadata_voters_up", "Voters that this host sees as up", metadata.votersUp());
    }

    /**
     * Adds a counter for every assertion, including those that have never failed. If a series appeared only with its first
     * failure, Prometheus's {@code increase} function would miss that failure.
     */
    private void addAssertions() {
        var counter = CounterSnapshot.builder()
                .name("ringsim_assertion_failures")
                .help("Failures of each protocol assertion, which are bugs in RingSim");
        for (var assertion : Assertion.values()) {
            counter.dataPoint(
                    counterPoint(Labels.of("assertion", assertion.toString()), (double) assertion.failures()));
        }
        metricSnapshots.metricSnapshot(counter.build());
    }

    private void addCertificates(SortedMap<String, Instant> expiries) {
        var seconds = new TreeMap<String, Long>();
        expiries.forEach((section, time) -> seconds.put(section, time.getEpochSecond()));
        addGauges(
                "certificate_expiry_timestamp_seconds",
                "When the certificate of each TLS section expires",
                "section",
                seconds);
    }

    private void addConnections() {
        var peers = hostMetrics.peers();
        var skews = new TreeMap<String, Double>();
        for (var peer : peers) {
            var address = peer.host().hostPort().replaceFirst(".*@", "");
            peer.clockSkew().ifPresent(skew -> skews.put(address, seconds(skew)));
        }
        addGauges("client_connections", "Open CQL connections of each node", "node", hostMetrics.clients());
        addGauge("peer_connections", "Hosts to which this host has an open connection", peers.size());
        addGauges(
                "clock_skew_seconds",
                "How far the clock of each connected host is ahead of this host's clock",
                "peer",
                skews);
    }

    private void addReadiness(LiveRing ring) {
        addGauge(
                "ready",
                "1 if this host is ready to serve clients, as reported by /ready",
                Readiness.notReadyReason(ring).isEmpty() ? 1 : 0);
        addGauge(
                "keyspaces_without_quorum",
                "Keyspaces in which some range has no quorum of live replicas",
                Readiness.keyspacesWithoutQuorum(ring));
        var nodes = ring.host().nodes();
        addGauge(
                "nodes_running",
                "Running nodes on this host",
                nodes.stream().filter(HostedNode::running).count());
        addGauge(
                "nodes_settled",
                "Nodes on this host that are serving requests or have left the ring",
                nodes.stream().filter(HostedNode::isSettled).count());
        addGauge(
                "cql_servers_closed",
                "Nodes on this host whose CQL server is not accepting clients",
                nodes.stream().filter(node -> node.cqlProblem().isPresent()).count());
    }

    private void addRing(LiveRing ring) {
        var lines = ring.lines();
        addGauge("ring_nodes", "Nodes in the ring that this host knows about", lines.size());
        addGauge(
                "ring_nodes_up",
                "Nodes in the ring that this host sees as up",
                lines.stream().filter(LiveRing.Line::up).count());
        addGauge("supported_format", "The format of messages and files of this release", FormatVersion.current());
        addGauge("ring_format", "The format of the ring, which all of its hosts run", FormatVersion.current());
        var loads = new TreeMap<NodeId, Long>();
        lines.forEach(line -> loads.put(line.node(), line.endpoint().load()));
        addGauges("node_load_bytes", "Bytes of live data that each node in the ring last reported", "node", loads);
    }

    private void addStores() {
        addGauges("disk_free_bytes", "Free disk space of each node in bytes", Store::freeBytes);
        addGauges("disk_used_bytes", "Disk space used by each node in bytes", Store::usedBytes);
        addCounters(
                "disk_failures_total",
                "Writes, fsyncs, flushes and compactions that failed with a disk error",
                Store::diskFailures);
        addGauges("commitlog_bytes", "Size of the commit log in bytes", Store::commitLogBytes);
        addGauges("commitlog_segments", "Commit log segments in use", Store::commitLogSegments);
        addCounters("commitlog_syncs_total", "Commit log fsyncs", Store::syncs);
        addCounters(
                "commitlog_sync_seconds_total", "Time spent in commit log fsyncs", store -> seconds(store.syncTime()));
        addGauges(
                "commitlog_slowest_sync_seconds",
                "Duration of the slowest commit log fsync in the last minute, including any fsync in progress",
                store -> seconds(store.slowestSync()));
        addGauges("memtable_bytes", "Size of the memtables in bytes", Store::memtableBytes);
        addCounters("flushes_total", "Memtables flushed to SSTables", Store::flushes);
        addCounters("flushed_bytes_total", "Bytes of SSTables written by flushes", Store::flushedBytes);
        addCounters("compactions_total", "Completed compactions", Store::compactions);
        addCounters("compacted_bytes_total", "Bytes of SSTables that were compacted", Store::compactedBytes);
        addGauges(
                "compaction_pending_bytes",
                "Bytes of SSTables whose compaction is running or queued",
                Store::compactingBytes);
        addGauges("sstables", "Live SSTables of all tables", Store::sstables);
        addGauges(
                "tables_quarantined",
                "Tables that are unavailable because a file is corrupt",
                store -> store.quarantined().size());
        addGauges(
                "tables_incomplete",
                "Tables that have lost data of the node's ranges, and await a repair",
                store -> store.incomplete().size());
        var unrepaired = new TreeMap<TableId, Long>();
        hostMetrics.unrepaired().forEach((table, time) -> unrepaired.put(table, time.toSeconds()));
        addGauges(
                "table_unrepaired_seconds",
                "Time for which each table has had no complete repair",
                "table",
                unrepaired);
    }

    private void addStreams() {
        var streams = hostMetrics.streams();
        addGauge("streams_active", "Active stream sessions", streams.active());
        metricSnapshots.metricSnapshot(CounterSnapshot.builder()
                .name("ringsim_streams")
                .help("Finished stream sessions by outcome")
                .dataPoint(counterPoint(Labels.of("outcome", "completed"), (double) streams.completed()))
                .dataPoint(counterPoint(Labels.of("outcome", "failed"), (double) streams.failed()))
                .build());
        metricSnapshots.metricSnapshot(CounterSnapshot.builder()
                .name("ringsim_streamed_bytes")
                .help("Bytes of files streamed to and from other nodes")
                .dataPoint(counterPoint(Labels.of("direction", "received"), (double) streams.receivedBytes()))
                .dataPoint(counterPoint(Labels.of("direction", "sent"), (double) streams.sentBytes()))
                .build());
        metricSnapshots.metricSnapshot(CounterSnapshot.builder()
                .name("ringsim_stream_retries")
                .help("Damaged files that nodes on this host have requested again")
                .dataPoint(counterPoint(Labels.EMPTY, (double) streams.retries()))
                .build());
        metricSnapshots.metricSnapshot(CounterSnapshot.builder()
                .name("ringsim_stream_reused_bytes")
                .help("Bytes that nodes on this host had kept from earlier sessions, and that were not sent again")
                .dataPoint(counterPoint(Labels.EMPTY, (double) streams.reusedBytes()))
                .build());
        var limits = new TreeMap<NodeId, Double>();
        streams.rateLimits()
                .forEach((node, rate) -> limits.put(node, rate == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : rate));
        addGauges(
                "stream_rate_limit_bytes_per_second",
                "The lower of a node's streaming throttle and its policy's rate",
                "node",
                limits);
    }

    private void addGauge(String name, String help, long value) {
        metricSnapshots.metricSnapshot(GaugeSnapshot.builder()
                .name("ringsim_" + name)
                .help(help)
                .dataPoint(
                        GaugeDataPointSnapshot.builder().value((double) value).build())
                .build());
    }

    /** Adds a gauge with one data point for each running node of this host. */
    private void addGauges(String name, String help, ToDoubleFunction<Store> value) {
        var values = new TreeMap<NodeId, Double>();
        hostMetrics.stores().forEach((node, store) -> values.put(node, value.applyAsDouble(store)));
        addGauges(name, help, "node", values);
    }

    private void addGauges(String name, String help, String label, SortedMap<?, ? extends Number> values) {
        var gauge = GaugeSnapshot.builder().name("ringsim_" + name).help(help);
        values.forEach((key, value) -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(Labels.of(label, key.toString()))
                .value(value.doubleValue())
                .build()));
        metricSnapshots.metricSnapshot(gauge.build());
    }

    /** Adds a counter with one data point for each running node of this host. */
    private void addCounters(String name, String help, ToDoubleFunction<Store> value) {
        var counter = CounterSnapshot.builder()
                .name("ringsim_" + name.replaceFirst("_total$", "")) // the text format appends the suffix
                .help(help);
        hostMetrics
                .stores()
                .forEach((node, store) ->
                        counter.dataPoint(counterPoint(Labels.of("node", node.value()), value.applyAsDouble(store))));
        metricSnapshots.metricSnapshot(counter.build());
    }

    private static CounterDataPointSnapshot counterPoint(Labels labels, double value) {
        return CounterDataPointSnapshot.builder().labels(labels).value(value).build();
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / UNIT_RATIO / UNIT_RATIO / UNIT_RATIO;
    }

    private String text() {
        var bytes = new ByteArrayOutputStream();
        try {
            TEXT_WRITER.write(bytes, metricSnapshots.build());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
