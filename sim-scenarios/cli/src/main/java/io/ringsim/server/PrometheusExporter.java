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
import io.ringsim.host.HostedNode;
import io.ringsim.host.LiveRing;
import io.ringsim.host.Readiness;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.host.metrics.HostMetrics.Store;
import io.ringsim.metadata.RingFormat;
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
    private static final double MILLIS = 1e3;
    private static final PrometheusTextFormatWriter TEXT = PrometheusTextFormatWriter.create();

    static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private static final PrometheusRegistry JVM = jvmMetrics();

    private final MetricSnapshots.Builder metricSnapshots = MetricSnapshots.builder();
    private final HostMetrics hostMetrics;

    private PrometheusExporter(HostMetrics hostMetrics) {
        this.hostMetrics = hostMetrics;
    }

    static String of(LiveRing ring, RequestMetrics requests, SortedMap<String, Instant> certificates) {
        var exporter = new PrometheusExporter(ring.host().metrics());
        exporter.addRing(ring);
        exporter.addStores();
        exporter.addStreams();
        exporter.addConnections();
        exporter.addAssertions();
        exporter.addCertificates(certificates);
        MetadataSummary.of(ring).ifPresent(exporter::addMetadata);
        JVM.scrape().forEach(exporter.metricSnapshots::metricSnapshot);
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
        gauge("metadata_epoch", "The newest epoch of the cluster metadata that this host knows", metadata.epoch());
        gauge(
                "metadata_voters",
                "Nodes that vote on changes of the cluster metadata",
                metadata.voters().size());
        gauge("metadata_voters_up", "Voters that this host sees as up", metadata.votersUp());
    }

    /** Lists every assertion from the start, because {@code increase} misses the first value of a series. */
    private void addAssertions() {
        var counter = CounterSnapshot.builder()
                .name("ringsim_assertion_failures")
                .help("Failures of each protocol assertion, which are bugs in RingSim");
        for (var rule : Assertion.values()) {
            counter.dataPoint(count(Labels.of("assertion", rule.toString()), (double) rule.failures()));
        }
        metricSnapshots.metricSnapshot(counter.build());
    }

    private void addCertificates(SortedMap<String, Instant> expiries) {
        var seconds = new TreeMap<String, Long>();
        expiries.forEach((section, time) -> seconds.put(section, time.getEpochSecond()));
        gauges(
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
        gauges("client_connections", "Open CQL connections of each node", "node", hostMetrics.clients());
        gauge("peer_connections", "Hosts to which this host has an open connection", peers.size());
        gauges(
                "clock_skew_seconds",
                "How far the clock of each connected host is ahead of this host's clock",
                "peer",
                skews);
    }

    private void addRing(LiveRing ring) {
        gauge(
                "ready",
                "1 if this host is ready to serve clients, as reported by /ready",
                Readiness.notReadyReason(ring).isEmpty() ? 1 : 0);
        gauge(
                "keyspaces_without_quorum",
                "Keyspaces in which some range has no quorum of live replicas",
                Readiness.keyspacesWithoutQuorum(ring));
        var nodes = ring.host().nodes();
        gauge(
                "nodes_running",
                "Running nodes on this host",
                nodes.stream().filter(HostedNode::running).count());
        gauge(
                "nodes_settled",
                "Nodes on this host that are serving requests or have left the ring",
                nodes.stream().filter(HostedNode::isSettled).count());
        gauge(
                "cql_servers_closed",
                "Nodes on this host whose CQL server is not accepting clients",
                nodes.stream().filter(node -> node.cqlProblem().isPresent()).count());
        var lines = ring.lines();
        gauge("ring_nodes", "Nodes in the ring that this host knows about", lines.size());
        gauge(
                "ring_nodes_up",
                "Nodes in the ring that this host sees as up",
                lines.stream().filter(LiveRing.Line::up).count());
        gauge(
                "supported_format",
                "The newest format of messages and records that this release supports",
                RingFormat.supported());
        ring.from()
                .ifPresent(state -> gauge(
                        "ring_format",
                        "The format that all members of the ring support",
                        state.record().metadata().format()));
        var loads = new TreeMap<NodeId, Long>();
        lines.forEach(line -> loads.put(line.node(), line.endpoint().load()));
        gauges("node_load_bytes", "Bytes of live data that each node in the ring last reported", "node", loads);
    }

    private void addStores() {
        gauges("disk_free_bytes", "Free disk space of each node in bytes", Store::freeBytes);
        gauges("disk_used_bytes", "Disk space used by each node in bytes", Store::usedBytes);
        counters(
                "disk_failures_total",
                "Writes, fsyncs, flushes and compactions that failed with a disk error",
                Store::diskFailures);
        gauges("commitlog_bytes", "Size of the commit log in bytes", Store::commitLogBytes);
        gauges("commitlog_segments", "Commit log segments in use", Store::commitLogSegments);
        counters("commitlog_syncs_total", "Commit log fsyncs", Store::syncs);
        counters("commitlog_sync_seconds_total", "Time spent in commit log fsyncs", store -> seconds(store.syncTime()));
        gauges(
                "commitlog_slowest_sync_seconds",
                "Duration of the slowest commit log fsync in the last minute, including any fsync in progress",
                store -> seconds(store.slowestSync()));
        gauges("memtable_bytes", "Size of the memtables in bytes", Store::memtableBytes);
        counters("flushes_total", "Memtables flushed to SSTables", Store::flushes);
        counters("flushed_bytes_total", "Bytes of SSTables written by flushes", Store::flushedBytes);
        counters("compactions_total", "Completed compactions", Store::compactions);
        counters("compacted_bytes_total", "Bytes of SSTables that were compacted", Store::compactedBytes);
        gauges(
                "compaction_pending_bytes",
                "Bytes of SSTables whose compaction is running or queued",
                Store::compactingBytes);
        gauges("sstables", "Live SSTables of all tables", Store::sstables);
        gauges(
                "tables_quarantined",
                "Tables that are unavailable because a file is corrupt",
                store -> store.quarantined().size());
        gauge(
                "tables_past_gc_grace",
                "Tables whose gc_grace_seconds this host has exceeded while other hosts ran",
                hostMetrics.pastGcGrace().size());
    }

    private void addStreams() {
        var streams = hostMetrics.streams();
        gauge("streams_active", "Active stream sessions", streams.active());
        metricSnapshots.metricSnapshot(CounterSnapshot.builder()
                .name("ringsim_streams")
                .help("Finished stream sessions by outcome")
                .dataPoint(count(Labels.of("outcome", "completed"), (double) streams.completed()))
                .dataPoint(count(Labels.of("outcome", "failed"), (double) streams.failed()))
                .build());
        metricSnapshots.metricSnapshot(CounterSnapshot.builder()
                .name("ringsim_streamed_bytes")
                .help("Bytes of files streamed to and from other nodes")
                .dataPoint(count(Labels.of("direction", "received"), (double) streams.receivedBytes()))
                .dataPoint(count(Labels.of("direction", "sent"), (double) streams.sentBytes()))
                .build());
    }

    private void gauge(String name, String help, long value) {
        metricSnapshots.metricSnapshot(GaugeSnapshot.builder()
                .name("ringsim_" + name)
                .help(help)
                .dataPoint(
                        GaugeDataPointSnapshot.builder().value((double) value).build())
                .build());
    }

    /** Adds a gauge with one data point for each running node of this host. */
    private void gauges(String name, String help, ToDoubleFunction<Store> value) {
        var values = new TreeMap<NodeId, Double>();
        hostMetrics.stores().forEach((node, store) -> values.put(node, value.applyAsDouble(store)));
        gauges(name, help, "node", values);
    }

    private void gauges(String name, String help, String label, SortedMap<?, ? extends Number> values) {
        var gauge = GaugeSnapshot.builder().name("ringsim_" + name).help(help);
        values.forEach((key, value) -> gauge.dataPoint(
                new GaugeDataPointSnapshot(value.doubleValue(), Labels.of(label, key.toString()), null)));
        metricSnapshots.metricSnapshot(gauge.build());
    }

    private void counters(String name, String help, ToDoubleFunction<Store> value) {
        var counter = CounterSnapshot.builder()
                .name("ringsim_" + name.replaceFirst("_total$", "")) // the text format appends the suffix
                .help(help);
        hostMetrics
                .stores()
                .forEach((node, store) ->
                        counter.dataPoint(count(Labels.of("node", node.value()), value.applyAsDouble(store))));
        metricSnapshots.metricSnapshot(counter.build());
    }

    private static CounterDataPointSnapshot count(Labels labels, double value) {
        return CounterDataPointSnapshot.builder().labels(labels).value(value).build();
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / MILLIS / MILLIS / MILLIS;
    }

    private String text() {
        var bytes = new ByteArrayOutputStream();
        try {
            TEXT.write(bytes, metricSnapshots.build());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
