package io.ringsim.metric;

import static io.ringsim.metric.Metric.Unit.BYTES;
import static io.ringsim.metric.Metric.Unit.COUNT;
import static io.ringsim.metric.Metric.Unit.MILLISECONDS;
import static io.ringsim.metric.Metric.Unit.PERCENT;
import static io.ringsim.metric.Metric.Unit.PER_SECOND;
import static io.ringsim.metric.Metric.Unit.RATIO;
import static io.ringsim.metric.Metric.Unit.SECONDS;
import static io.ringsim.metric.MetricTable.Growth.NONE;
import static io.ringsim.metric.MetricTable.Growth.PEAK;
import static io.ringsim.metric.MetricTable.Growth.TOTAL;
import static io.ringsim.metric.MetricTable.Source.GAUGES;
import static io.ringsim.metric.MetricTable.Source.REQUESTS;
import static io.ringsim.metric.RequestStatistic.AVAILABILITY;
import static io.ringsim.metric.RequestStatistic.ERROR_RATE;
import static io.ringsim.metric.RequestStatistic.FAILED;
import static io.ringsim.metric.RequestStatistic.MAX;
import static io.ringsim.metric.RequestStatistic.MEAN;
import static io.ringsim.metric.RequestStatistic.OUTAGE;
import static io.ringsim.metric.RequestStatistic.P50;
import static io.ringsim.metric.RequestStatistic.P95;
import static io.ringsim.metric.RequestStatistic.P99;
import static io.ringsim.metric.RequestStatistic.P999;
import static io.ringsim.metric.RequestStatistic.STALE_AGE;
import static io.ringsim.metric.RequestStatistic.STALE_RATE;
import static io.ringsim.metric.RequestStatistic.STALE_READS;
import static io.ringsim.metric.RequestStatistic.THROUGHPUT;

import io.ringsim.hardware.NodeResource;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.metric.Measurements.Session;
import io.ringsim.metric.Metric.Direction;
import io.ringsim.metric.Metric.Unit;
import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.operation.OperationKind;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/**
 * The one definition of each metric. Summaries, expectations, conditions, baselines, CSV, plots, the Java API and the
 * reference all read this table. Immutable.
 */
public final class MetricTable {
    public static final String PEAK_DISK = "disk_used.peak";

    /** The top of the range of {@code disk_used.peak}. */
    public static final String WORST_DISK = "disk_used.worst";

    /** What a metric is computed from. That decides which selectors apply to it. */
    public enum Source {
        /** The durations of the whole run. */
        RUN(""),
        STEPS("STEP"),
        OPERATIONS("OPERATION"),
        KEYSPACES("KEYSPACE"),
        NODES("NODE"),
        SESSIONS(""),
        GAUGES(""),
        REQUESTS("");

        /** The word in the row's name and description that stands for each subject. */
        private final String placeholder;

        Source(String placeholder) {
            this.placeholder = placeholder;
        }
    }

    /** How the value of a metric over the whole run changes while the run continues. */
    public enum Growth {
        /** It is a sum, which only rises. */
        TOTAL,
        /** It is a maximum, which only rises. */
        PEAK,
        /** It can rise or fall. */
        NONE
    }

    /** A metric, and the function that computes it from a scope and a subject. */
    public record Row(
            Metric metric,
            Source source,
            Growth growth,
            BiFunction<Scope, String, Reading> formula,
            Optional<RequestStatistic> statistic) {
        Row(Metric metric, Source source, Growth growth, BiFunction<Scope, String, Reading> formula) {
            this(metric, source, growth, formula, Optional.empty());
        }
    }

    /** The names that stand for the placeholders and the groups of requests in a run. */
    public record Subjects(Map<Source, List<String>> names, Map<Dimension, List<String>> groups) {}

    /** The results of a larger ring have no metrics of single nodes. Expectations and Java tests can still read them. */
    private static final int MAX_LISTED_NODES = 16;

    private static final String ALL_OPERATIONS = "operations.duration";
    private static final String CLIENTS = "clients.";
    private static final Pattern GROUP_METRIC = Pattern.compile(
            "clients\\.(?<dimension>workload|type|level|datacenter|before|during|after)\\.(?<group>.+)\\.(?<statistic>[^.]+)");

    public static final MetricTable BUILT_IN = new MetricTable(List.of());

    private final List<Row> rows = new ArrayList<>();
    private final List<Metric> plugins;

    /** Creates the table of the built-in metrics, followed by those of plug-ins. */
    public MetricTable(List<Metric> plugins) {
        this.plugins = List.copyOf(plugins);
        addDurations();
        addStreams();
        addSafety();
        addClients();
        addLoad();
        for (var metric : plugins) {
            add(metric, GAUGES, NONE, scope -> scope.end(scope.gauges().ofPlugin(metric.name())));
        }
    }

    private void addDurations() {
        var total = lowerIsBetter(ALL_OPERATIONS, SECONDS, "Time from the first operation to the end of the last");
        add(total, Source.RUN, TOTAL, Scope::operationsDuration);
        var operation = lowerIsBetter("OPERATION.duration", SECONDS, "Mean duration of a completed OPERATION");
        rows.add(new Row(operation, Source.OPERATIONS, NONE, Scope::operationDuration));
        var step = lowerIsBetter("step.STEP.duration", SECONDS, "Duration of the step STEP");
        rows.add(new Row(step, Source.STEPS, NONE, Scope::stepDuration));
        add(lowerIsBetter("run_time", SECONDS, "Virtual time of the run"), Source.RUN, TOTAL, Scope::length);
    }

    private void addStreams() {
        addBytes("streamed", "Data received by streaming", Session::bytesReceived);
        addBytes("streamed_out", "Data sent by streaming", Session::bytesSent);
        addBytes("streamed_between_dcs", "Data received from another datacenter", Session::bytesFromOtherDatacenter);
        var retries = lowerIsBetter("file_retries", COUNT, "Streamed files that were sent again");
        rows.add(new Row(retries, Source.SESSIONS, TOTAL, Scope::retries));
        var wait = lowerIsBetter("credit_wait", SECONDS, "Time that senders waited for credit, over all sessions");
        rows.add(new Row(wait, Source.SESSIONS, TOTAL, Scope::creditWait));
    }

    private void addSafety() {
        addDisk(BYTES, "disk space used", disks -> disks.bytes, disks -> disks.worstBytes);
        addDisk(PERCENT, "share of a disk in use", disks -> disks.percent, disks -> disks.worstPercent);
        var balance = lowerIsBetter("balance", RATIO, "Highest load by ownership, against the mean of its datacenter");
        add(balance, GAUGES, NONE, scope -> scope.end(scope.gauges().balance));
        var skew = lowerIsBetter(
                "skew.KEYSPACE", RATIO, "Highest ownership of KEYSPACE, against the mean of its datacenter");
        rows.add(new Row(
                skew,
                Source.KEYSPACES,
                NONE,
                (scope, name) -> scope.end(scope.gauges().skewOf(name))));
        var atRisk = lowerIsBetter("under_replicated", SECONDS, "Time during which a range lacked a live replica");
        add(atRisk, GAUGES, TOTAL, Scope::timeUnderReplicated);
        addLevel("missing_replicas", COUNT, "number of replicas that a range lacked", gauges -> gauges.missingReplicas);
    }

    /** The subject is a node, or empty for the fullest disk. */
    private void addDisk(
            Unit unit, String quantity, Function<DiskGauges, Gauge> expected, Function<DiskGauges, Gauge> worst) {
        BiFunction<Scope, String, Reading> peak = (scope, node) -> scope.peak(expected.apply(scope.disks(node)));
        BiFunction<Scope, String, Reading> end = (scope, node) -> scope.end(expected.apply(scope.disks(node)));
        rows.add(new Row(lowerIsBetter(PEAK_DISK, unit, "Highest " + quantity), GAUGES, PEAK, peak));
        rows.add(new Row(
                lowerIsBetter("disk_used.end", unit, "Highest " + quantity + ", at the end"), GAUGES, NONE, end));
        rows.add(new Row(
                lowerIsBetter(WORST_DISK, unit, "Highest " + quantity + ", with the worst SSTable sizes"),
                GAUGES,
                PEAK,
                (scope, node) -> scope.peak(worst.apply(scope.disks(node)))));
        rows.add(new Row(
                lowerIsBetter("node.NODE.disk_used.peak", unit, "Highest " + quantity + " on NODE"),
                Source.NODES,
                PEAK,
                peak));
        rows.add(new Row(
                lowerIsBetter("node.NODE.disk_used.end", unit, "Final " + quantity + " on NODE"),
                Source.NODES,
                NONE,
                end));
    }

    private void addClients() {
        addClient(RequestStatistic.REQUESTS, COUNT, "Number of requests", TOTAL, Scope::requestCount);
        addClient(THROUGHPUT, PER_SECOND, "Successful requests per second", NONE, Scope::throughput);
        addClient(FAILED, COUNT, "Failed requests", TOTAL, Scope::failed);
        addClient(
                ERROR_RATE, PERCENT, "Share of failed requests", NONE, scope -> scope.ofErrorRate(rate -> 100 * rate));
        addClient(
                AVAILABILITY,
                PERCENT,
                "Share of successful requests",
                NONE,
                scope -> scope.ofErrorRate(rate -> 100 - 100 * rate));
        addClient(OUTAGE, SECONDS, "Time during which every request failed", TOTAL, Scope::outage);
        addLatency(MEAN, "Mean", NONE, RequestStats::mean);
        addLatency(P50, "Median", NONE, RequestStats::p50);
        addLatency(P95, "p95", NONE, RequestStats::p95);
        addLatency(P99, "p99", NONE, RequestStats::p99);
        addLatency(P999, "p99.9", NONE, RequestStats::p999);
        addLatency(MAX, "Highest", PEAK, RequestStats::max);
        addClient(
                STALE_READS,
                COUNT,
                "Reads that missed an acknowledged write",
                TOTAL,
                scope -> scope.ofStaleness(Scope.Staleness::stale));
        addClient(
                STALE_RATE,
                PERCENT,
                "Share of stale reads",
                NONE,
                scope -> scope.ofStaleness(staleness -> 100.0 * staleness.stale() / staleness.reads()));
        addClient(
                STALE_AGE,
                SECONDS,
                "Highest age of a write that a read missed",
                PEAK,
                scope -> scope.ofStaleness(staleness -> staleness.oldest().toNanos() / 1e9));
    }

    private void addClient(
            RequestStatistic statistic,
            Unit unit,
            String description,
            Growth growth,
            Function<Scope, Reading> formula) {
        var direction = switch (statistic) {
            case REQUESTS, THROUGHPUT, AVAILABILITY -> Direction.HIGHER_IS_BETTER;
            default -> Direction.LOWER_IS_BETTER;
        };
        var metric = new Metric(statistic.metricName(), unit, direction, description);
        rows.add(new Row(metric, REQUESTS, growth, (scope, subject) -> formula.apply(scope), Optional.of(statistic)));
    }

    private void addLoad() {
        for (var resource : NodeResource.values()) {
            var name = resource == NodeResource.DISK
                    ? "disk_busy"
                    : resource.name().toLowerCase(Locale.ROOT);
            var quantity = resource.label() + " utilization";
            var peak = lowerIsBetter(name + ".peak", PERCENT, "Highest " + quantity + " of a node");
            add(peak, GAUGES, PEAK, scope -> scope.peak(scope.gauges().of(resource)));
            var mean = lowerIsBetter(name + ".mean", PERCENT, "Mean " + quantity + " of all nodes");
            add(mean, GAUGES, NONE, scope -> scope.mean(scope.gauges().of(resource)));
            var saturated = lowerIsBetter(
                    name + ".saturated", SECONDS, "Time with a " + quantity + " of at least 98% on any node");
            add(
                    saturated,
                    GAUGES,
                    TOTAL,
                    scope -> scope.timeAtLeast(Gauges.SATURATED, scope.gauges().of(resource)));
        }
        addLevel("compaction_backlog", BYTES, "compaction backlog of a node", gauges -> gauges.compactionBacklog);
        addLevel("pending_hints", COUNT, "number of hints on a node", gauges -> gauges.pendingHints);
        var drainTime =
                lowerIsBetter("pending_hints.drain_time", SECONDS, "Time to deliver the hints after the faults");
        add(drainTime, GAUGES, TOTAL, Scope::drainTime);
    }

    private static Metric lowerIsBetter(String name, Unit unit, String description) {
        return new Metric(name, unit, Direction.LOWER_IS_BETTER, description);
    }

    private void add(Metric metric, Source source, Growth growth, Function<Scope, Reading> formula) {
        rows.add(new Row(metric, source, growth, (scope, subject) -> formula.apply(scope)));
    }

    private void addBytes(String name, String description, ToDoubleFunction<Session> bytes) {
        var metric = lowerIsBetter(name, BYTES, description);
        rows.add(new Row(metric, Source.SESSIONS, TOTAL, (scope, node) -> scope.ofSessions(node, bytes)));
    }

    private void addLevel(String name, Unit unit, String quantity, Function<Gauges, Gauge> gauge) {
        var peak = lowerIsBetter(name + ".peak", unit, "Highest " + quantity);
        add(peak, GAUGES, PEAK, scope -> scope.peak(gauge.apply(scope.gauges())));
        var end = lowerIsBetter(name + ".end", unit, "Highest " + quantity + ", at the end");
        add(end, GAUGES, NONE, scope -> scope.end(gauge.apply(scope.gauges())));
    }

    private void addLatency(
            RequestStatistic statistic, String title, Growth growth, Function<RequestStats, Duration> latency) {
        addClient(statistic, MILLISECONDS, title + " latency", growth, scope -> scope.latency(latency));
    }

    /** Returns the rows, in the order of reports. */
    public List<Row> rows() {
        return Collections.unmodifiableList(rows);
    }

    /** Returns whether a metric is a duration in which a running step or operation counts as if it ended now. */
    public boolean includesRunningSteps(Metric metric) {
        return metric.name().equals(ALL_OPERATIONS)
                || find(metric.name()).get(0).row().source == Source.STEPS;
    }

    /** Returns what a metric computes from requests; empty if it has another source. */
    public Optional<RequestStatistic> statisticOf(Metric metric) {
        return queriesNamed(metric.name()).stream().findFirst().flatMap(query -> query.row().statistic);
    }

    /** Returns the kind of operation whose duration a metric is, if any. */
    public Optional<OperationKind> operationOf(Metric metric) {
        return queriesNamed(metric.name()).stream()
                .filter(query -> query.row().source == Source.OPERATIONS)
                .findFirst()
                .flatMap(query -> OperationKind.named(query.subject()));
    }

    /** Returns another statistic of the same group of requests. */
    public Metric siblingOf(Metric requestMetric, RequestStatistic statistic) {
        var row = queriesNamed(statistic.metricName()).get(0).row();
        return queriesNamed(requestMetric.name()).get(0).groups().entrySet().stream()
                .findFirst()
                .map(group -> query(row, group.getKey(), group.getValue()).metric())
                .orElse(row.metric);
    }

    /** Returns a short name of a metric for sentences and headings, such as {@code peak disk use}. Most have only their own name. */
    public static String titleOf(String name) {
        var parts = GROUP_METRIC.matcher(name);
        if (parts.matches()) {
            var dimension = parts.group("dimension");
            return titleOf(CLIENTS + parts.group("statistic")).replace(" latency", "")
                    + (dimension.equals("level") ? " at " : " " + dimension + " ")
                    + parts.group("group");
        }
        return switch (name) {
            case PEAK_DISK, "disk_used" -> "peak disk use";
            case "disk_used.end" -> "final disk use";
            case ALL_OPERATIONS -> "duration";
            case "streamed" -> "data moved";
            case "under_replicated" -> "time at risk";
            case "clients.failed" -> "failed requests";
            case "compaction_backlog.peak" -> "compaction backlog";
            case "pending_hints.drain_time" -> "hint delivery";
            case "clients.mean", "clients.p50", "clients.p95", "clients.p99", "clients.p999", "clients.max" ->
                name.substring(CLIENTS.length()) + " latency";
            default ->
                name.startsWith(CLIENTS)
                        ? name.substring(CLIENTS.length()).replace('_', ' ')
                        : name.replace(".duration", " time");
        };
    }

    public List<Metric> plugins() {
        return plugins;
    }

    /** Returns the metrics whose values in consecutive windows are a time series worth saving. */
    List<MetricQuery> varying() {
        return rows.stream()
                .filter(row -> row.source.compareTo(Source.SESSIONS) >= 0
                        && !row.metric.name().equals(WORST_DISK))
                .map(row -> query(row, ""))
                .toList();
    }

    /**
     * Returns the metrics with a name, which differ in their units; or else the one with that {@link Metric#column}.
     * The name of a gauge, such as {@code cpu}, stands for its peak. Any subject and any group is accepted.
     */
    public List<MetricQuery> find(String name) {
        var matches = queriesNamed(name);
        for (var unit : Unit.values()) {
            if (matches.isEmpty() && name.endsWith(unit.suffix)) {
                matches = queriesNamed(name.substring(0, name.length() - unit.suffix.length()));
                matches.removeIf(query -> query.metric().unit() != unit);
            }
        }
        if (matches.isEmpty()) {
            matches = queriesNamed(name + ".peak");
            matches.removeIf(query -> query.row().growth != PEAK);
        }
        return matches;
    }

    /** Returns the metric with a {@link Metric#column}; empty for one that another version of RingSim has written. */
    public Optional<Metric> ofColumn(String column) {
        return find(column).stream()
                .map(MetricQuery::metric)
                .filter(metric -> metric.column().equals(column))
                .findFirst();
    }

    private List<MetricQuery> queriesNamed(String name) {
        var matches = new ArrayList<MetricQuery>();
        var parts = GROUP_METRIC.matcher(name);
        if (parts.matches()) {
            var dimension = Dimension.valueOf(parts.group("dimension").toUpperCase(Locale.ROOT));
            for (var ungrouped : queriesNamed(CLIENTS + parts.group("statistic"))) {
                matches.add(query(ungrouped.row(), dimension, parts.group("group")));
            }
            return matches;
        }
        for (var row : rows) {
            // An earlier row with a fixed name hides a later one with a placeholder.
            boolean canBeHidden = !row.source.placeholder.isEmpty() && row.source != Source.NODES;
            if (matches.isEmpty() || !canBeHidden) {
                subjectIn(name, row).ifPresent(subject -> matches.add(query(row, subject)));
            }
        }
        return matches;
    }

    /** Returns what stands for the row's placeholder in a name, or empty if the name is of another row. */
    private static Optional<String> subjectIn(String name, Row row) {
        var template = row.metric.name();
        if (row.source.placeholder.isEmpty()) {
            return name.equals(template) ? Optional.of("") : Optional.empty();
        }
        int start = template.indexOf(row.source.placeholder);
        var suffix = template.substring(start + row.source.placeholder.length());
        int end = name.length() - suffix.length();
        boolean fitsTemplate = name.startsWith(template.substring(0, start)) && name.endsWith(suffix);
        if (!fitsTemplate || end <= start) {
            return Optional.empty();
        }
        var subject = name.substring(start, end);
        return row.source == Source.OPERATIONS && subject.contains(".") ? Optional.empty() : Optional.of(subject);
    }

    /**
     * Returns the metric of a name in whose unit the bounds are given.
     *
     * @throws MalformedTextException if there is none
     */
    public MetricQuery find(String name, List<String> bounds) {
        var candidates = find(name);
        var examples = new StringJoiner(" or ", "use a value such as ", "");
        for (var candidate : candidates) {
            try {
                bounds.forEach(candidate::parse);
                return candidate;
            } catch (MalformedTextException otherUnit) {
                examples.add(candidate.example());
            }
        }
        throw new MalformedTextException(
                name + " cannot be compared with '" + String.join("' and '", bounds) + "'", examples.toString());
    }

    /**
     * Checks that a name is that of a metric whose subject and group are among the given ones.
     *
     * @throws MalformedTextException otherwise
     */
    public void require(String name, Subjects subjects) {
        var names = all(subjects).stream().map(Metric::name).distinct().toList();
        if (find(name).stream().noneMatch(query -> names.contains(query.metric().name()))) {
            throw new MalformedTextException("unknown metric " + name, suggestion(name, names));
        }
    }

    /**
     * Returns the first metric with a name.
     *
     * @param operations all kinds of operations, including those that have not run
     * @throws MalformedTextException if there is none, with a suggestion from the metrics of the run
     */
    public MetricQuery require(String name, List<String> operations, Measurements run) {
        var subjects = subjectsOf(run);
        var names = new TreeMap<>(subjects.names);
        names.put(Source.OPERATIONS, operations);
        require(name, new Subjects(names, subjects.groups));
        return find(name).get(0);
    }

    /** Suggests a name for one that is misspelled, or that lacks a part or has a wrong one. */
    public static String suggestion(String name, Collection<String> names) {
        if (name.matches("disk(\\..*)?")) {
            return "use disk_used.peak for space, or " + name.replace("disk", "disk_busy")
                    + " for the time that the disk is busy";
        }
        var closest = Suggestion.closest(name, names);
        if (closest.isPresent()) {
            return "did you mean " + closest.get() + "?";
        }

        var relatedNames = names.stream()
                .filter(candidate -> isRelated(name, candidate)
                        && !GROUP_METRIC.matcher(candidate).matches())
                .distinct()
                .toList();
        if (relatedNames.isEmpty()) {
            return "use for example operations.duration, disk_used.peak or clients.p99; see docs/reference/run-metrics.md";
        }
        return "did you mean " + String.join(" or ", relatedNames) + "?";
    }

    /** Returns whether a name is the end of a candidate, or has or resembles the candidate's prefix up to its last dot. */
    private static boolean isRelated(String name, String candidate) {
        if (candidate.endsWith("." + name) && !candidate.startsWith("node.")) {
            return true;
        }
        var family = candidate.substring(0, Math.max(0, candidate.lastIndexOf('.')));
        return !family.isEmpty()
                && (name.startsWith(family + ".")
                        || Suggestion.closest(name, List.of(family)).isPresent());
    }

    private static MetricQuery query(Row row, String subject) {
        var metric = row.metric;
        var placeholder = row.source.placeholder;
        if (!placeholder.isEmpty()) {
            metric = new Metric(
                    metric.name().replace(placeholder, subject),
                    metric.unit(),
                    metric.direction(),
                    metric.description().replace(placeholder, subject));
        }
        return new MetricQuery(row, metric, subject, new TreeMap<>());
    }

    static MetricQuery query(Row row, Dimension by, String group) {
        var plain = row.metric;
        var name = CLIENTS + by.word() + "." + group + "." + plain.name().substring(CLIENTS.length());
        var metric =
                new Metric(name, plain.unit(), plain.direction(), plain.description() + ", " + by.word() + " " + group);
        return new MetricQuery(row, metric, "", new TreeMap<>(Collections.singletonMap(by, group)));
    }

    /** Returns the metrics of the given subjects and groups, in the order of reports. */
    public List<Metric> all(Subjects subjects) {
        return queries(subjects).stream().map(MetricQuery::metric).toList();
    }

    private List<MetricQuery> queries(Subjects subjects) {
        var queries = new ArrayList<MetricQuery>();
        for (var row : rows) {
            var names =
                    row.source.placeholder.isEmpty() ? List.of("") : subjects.names.getOrDefault(row.source, List.of());
            names.forEach(name -> queries.add(query(row, RequestGroup.word(name))));
        }
        var clientRows = rows.stream().filter(row -> row.source == REQUESTS).toList();
        subjects.groups.forEach((by, names) -> {
            for (var name : names) {
                clientRows.forEach(row -> queries.add(query(row, by, RequestGroup.word(name))));
            }
        });
        return queries;
    }

    /** Returns the value of each metric that has one, in the order of reports. A group without requests has none. */
    public Map<Metric, Double> values(Measurements run) {
        var ring = Scope.ofRing(run);
        var clients = Scope.ofClients(run);
        var scopesByGroups = new LinkedHashMap<Map<Dimension, String>, Scope>();
        var values = new LinkedHashMap<Metric, Double>();
        var subjects = subjectsOf(run);
        if (run.disks().nodes().size() > MAX_LISTED_NODES) {
            subjects.names.remove(Source.NODES);
        }
        for (var query : queries(subjects)) {
            boolean isOfClients = query.row().source == REQUESTS;
            var scope = isOfClients ? scopesByGroups.computeIfAbsent(query.groups(), clients::narrow) : ring;
            var reading = query.read(scope);
            if (reading.hasValue() && (!isOfClients || scope.requestCount().value() > 0)) {
                values.put(query.metric(), reading.value());
            }
        }
        return values;
    }

    private static Subjects subjectsOf(Measurements run) {
        var steps = run.steps().stream().map(StepTimes::label).distinct().toList();
        var operations = run.operations().stream()
                .map(Measurements.Operation::name)
                .distinct()
                .toList();
        var requests = run.declared()
                .addedTo(run.requests().stream().flatMap(List::stream).toList());
        var groups = new TreeMap<Dimension, List<String>>();
        for (var by : Dimension.values()) {
            // A mean over only the seeds that have a kind of error would mislead.
            if (by != Dimension.ERROR && !requests.isEmpty()) {
                groups.put(by, by.isPhase() ? steps : by.namesIn(requests));
            }
        }
        var names = new TreeMap<Source, List<String>>();
        names.put(Source.STEPS, steps);
        names.put(Source.NODES, run.disks().nodes());
        names.put(Source.OPERATIONS, operations);
        names.put(Source.KEYSPACES, List.copyOf(run.gauges().skews.keySet()));
        return new Subjects(names, groups);
    }
}
