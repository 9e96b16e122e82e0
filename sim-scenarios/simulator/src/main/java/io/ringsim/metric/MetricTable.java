package io.ringsim.metric;

import static io.ringsim.metric.MetricTable.Growth.PEAK;
import static io.ringsim.metric.MetricTable.Source.GAUGES;
import static io.ringsim.metric.MetricTable.Source.REQUESTS;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.metric.Metric.Unit;
import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.operation.OperationKind;
import io.ringsim.workload.RequestType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * The table of all metrics, in which they are looked up by name. Summaries, expectations, conditions, baselines, CSV,
 * plots, the Java API and the reference all read this table. To add a metric, add a row in {@code MetricDefinitions}.
 * Immutable.
 *
 * <p>One row can stand for many metrics. Its name may contain a placeholder for a <em>subject</em>, which is a step,
 * operation, keyspace or node: {@code OPERATION.duration} yields {@code bootstrap.duration}. A row about requests also
 * yields a metric for each <em>group</em> of requests, such as {@code clients.level.QUORUM.p99}.
 */
public final class MetricTable {
    public static final String PEAK_DISK = "disk_used.peak";

    /** The name of the metric for the peak disk use with the worst SSTable sizes. */
    public static final String WORST_DISK = "disk_used.worst";

    public static final String FAILED_SESSIONS = "failed_sessions";
    public static final String FILE_RETRIES = "file_retries";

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

        private boolean hasSubjects() {
            return !placeholder.isEmpty();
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

    /** A property of a metric that does not follow from its source. */
    public enum Trait {
        /** The metric is an amount of disk space. */
        DISK_SPACE,
        /** The metric counts the data that moves to a node. */
        INCOMING,
        /** The metric covers only a part of the run, or mostly repeats another metric. */
        DETAIL,
        /** The JSON of a sweep has the metric's percentiles over the seeds. */
        FIGURE
    }

    /**
     * A metric, and the function that computes it from a scope and a subject.
     *
     * @param title a short title for sentences and headings, such as {@code peak disk use}; empty if the name serves
     */
    public record Row(
            Metric metric,
            Source source,
            Growth growth,
            BiFunction<Scope, String, Reading> formula,
            Optional<RequestStatistic> statistic,
            Optional<String> title,
            List<Trait> traits) {}

    /** The names that stand for the placeholders and the groups of requests in a run. */
    public record Subjects(Map<Source, List<String>> names, Map<Dimension, List<String>> groups) {}

    /**
     * The result of a ring with more nodes than this omits the metrics of single nodes. Expectations and Java tests can
     * still read those metrics.
     */
    private static final int MAX_LISTED_NODES = 16;

    /** The sources whose metrics have a value in any window of a run. */
    private static final Set<Source> VARYING_SOURCES = EnumSet.of(Source.SESSIONS, GAUGES, REQUESTS);

    static final String ALL_OPERATIONS = "operations.duration";
    private static final String NO_SUBJECT = "";
    private static final String CLIENTS = "clients.";
    private static final Pattern GROUP_METRIC = Pattern.compile(
            "clients\\.(?<dimension>workload|type|level|datacenter|before|during|after)\\.(?<group>.+)\\.(?<statistic>[^.]+)");

    public static final MetricTable BUILT_IN = new MetricTable(List.of());

    private final List<Row> rows;
    private final List<Metric> plugins;

    /** Creates the table of the built-in metrics, followed by those of plug-ins. */
    public MetricTable(List<Metric> plugins) {
        this.plugins = List.copyOf(plugins);
        this.rows = MetricDefinitions.createRows(plugins);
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
                .flatMap(query -> OperationKind.findByName(query.subject()));
    }

    /** Returns another statistic of the same group of requests. */
    public Metric siblingOf(Metric requestMetric, RequestStatistic statistic) {
        var row = queriesNamed(statistic.metricName()).get(0).row();
        return queriesNamed(requestMetric.name()).get(0).groups().entrySet().stream()
                .findFirst()
                .map(group -> query(row, group.getKey(), group.getValue()).metric())
                .orElse(row.metric);
    }

    /** Returns the title of the metric with a name, such as {@code peak disk use}, or empty if it has none. */
    public Optional<String> titleOf(String name) {
        return find(name).stream().findFirst().flatMap(MetricTable::title);
    }

    private static Optional<String> title(MetricQuery query) {
        var row = query.row();
        var title = row.title.map(text -> row.source.hasSubjects() ? query.subject() + " " + text : text);
        if (query.groups().isEmpty()) {
            return title.map(text -> row.metric.unit() == Unit.MILLISECONDS ? text + " latency" : text);
        }
        var dimension = query.groups().firstKey();
        var preposition = dimension == Dimension.LEVEL ? "at" : dimension.word();
        return title.map(text -> text + " " + preposition + " " + query.groups().get(dimension));
    }

    /** Returns the name under which the JSON of a sweep lists a metric's percentiles, if it does: {@code bootstrap time}. */
    public Optional<String> figureOf(Metric metric) {
        return queriesNamed(metric.name()).stream().findFirst().flatMap(query -> {
            var type = query.groups().getOrDefault(Dimension.TYPE, "");
            boolean isOfReadsOrWrites = List.of(RequestType.READ.toString(), RequestType.WRITE.toString())
                    .contains(type);
            if (isOfReadsOrWrites && query.row().statistic.equals(Optional.of(RequestStatistic.P99))) {
                return Optional.of(type + " p99");
            }
            return Optional.of(metric.name().replace("duration", "time").replaceAll("[._]", " "))
                    .filter(any -> query.row().traits.contains(Trait.FIGURE));
        });
    }

    /** Returns whether a metric is an amount of disk space. */
    public boolean isDiskSpace(Metric metric) {
        return queriesNamed(metric.name()).stream().anyMatch(MetricQuery::isOfDiskSpace);
    }

    /** Returns whether a metric is about a group of requests, or is a {@link Trait#DETAIL}. */
    public boolean isDetail(Metric metric) {
        return queriesNamed(metric.name()).stream()
                .anyMatch(
                        query -> !query.groups().isEmpty() || query.row().traits.contains(Trait.DETAIL));
    }

    public List<Metric> plugins() {
        return plugins;
    }

    /** Returns the metrics whose values in consecutive windows are a time series worth saving. */
    List<MetricQuery> timeSeriesQueries() {
        return rows.stream()
                .filter(row -> VARYING_SOURCES.contains(row.source)
                        && !row.metric.name().equals(WORST_DISK))
                .map(row -> query(row, NO_SUBJECT))
                .toList();
    }

    /**
     * Returns the metrics with a name; there are several if the name exists in several units. If no metric has the
     * name, tries it as a {@link Metric#column}, and then as the name of a gauge, so that {@code cpu} finds {@code
     * cpu.peak}. Does not check that the subject or group in the name exists.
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
            // An earlier match hides a row with a placeholder: operations.duration is not OPERATION.duration. The rows
            // of a node are never hidden, because each of their names exists in two units.
            boolean canBeHidden = row.source.hasSubjects() && row.source != Source.NODES;
            if (matches.isEmpty() || !canBeHidden) {
                subjectIn(name, row).ifPresent(subject -> matches.add(query(row, subject)));
            }
        }
        return matches;
    }

    /** Returns what stands for the row's placeholder in a name, or empty if the name is of another row. */
    private static Optional<String> subjectIn(String name, Row row) {
        var template = row.metric.name();
        if (!row.source.hasSubjects()) {
            return name.equals(template) ? Optional.of(NO_SUBJECT) : Optional.empty();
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
     * Returns the first metric with a name whose unit fits all the given bounds, such as {@code 80%} or {@code 500GiB}.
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
                examples.add(candidate.exampleBound());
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
        var names = metricsOf(subjects).stream().map(Metric::name).distinct().toList();
        if (find(name).stream().noneMatch(query -> names.contains(query.metric().name()))) {
            throw new MalformedTextException("unknown metric " + name, suggestName(name, names));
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
    public static String suggestName(String name, Collection<String> names) {
        if (name.matches("disk(\\..*)?")) {
            return "use disk_used.peak for space, or " + name.replace("disk", "disk_busy")
                    + " for the time that the disk is busy";
        }
        var closest = Suggestion.findClosest(name, names);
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

    /**
     * Returns whether a candidate is worth suggesting for an unknown name. It is if the candidate ends with the name,
     * or if the name starts with or resembles the candidate's family, which is the part before its last dot.
     */
    private static boolean isRelated(String name, String candidate) {
        if (candidate.endsWith("." + name) && !candidate.startsWith("node.")) {
            return true;
        }
        var family = candidate.substring(0, Math.max(0, candidate.lastIndexOf('.')));
        return !family.isEmpty()
                && (name.startsWith(family + ".")
                        || Suggestion.findClosest(name, List.of(family)).isPresent());
    }

    private static MetricQuery query(Row row, String subject) {
        var metric = row.metric;
        var placeholder = row.source.placeholder;
        if (row.source.hasSubjects()) {
            metric = new Metric(
                    metric.name().replace(placeholder, subject),
                    metric.unit(),
                    metric.direction(),
                    metric.description().replace(placeholder, subject));
        }
        return new MetricQuery(row, metric, subject, new TreeMap<>());
    }

    static MetricQuery query(Row row, Dimension dimension, String group) {
        var ungroupedMetric = row.metric;
        var name = CLIENTS + dimension.word() + "." + group + "."
                + ungroupedMetric.name().substring(CLIENTS.length());
        var metric = new Metric(
                name,
                ungroupedMetric.unit(),
                ungroupedMetric.direction(),
                ungroupedMetric.description() + ", " + dimension.word() + " " + group);
        return new MetricQuery(row, metric, NO_SUBJECT, new TreeMap<>(Collections.singletonMap(dimension, group)));
    }

    /** Returns the metrics of the given subjects and groups, in the order of reports. */
    public List<Metric> metricsOf(Subjects subjects) {
        return queries(subjects).stream().map(MetricQuery::metric).toList();
    }

    private List<MetricQuery> queries(Subjects subjects) {
        var queries = new ArrayList<MetricQuery>();
        for (var row : rows) {
            var names =
                    row.source.hasSubjects() ? subjects.names.getOrDefault(row.source, List.of()) : List.of(NO_SUBJECT);
            names.forEach(name -> queries.add(query(row, RequestGroup.toMetricNamePart(name))));
        }
        var clientRows = rows.stream().filter(row -> row.source == REQUESTS).toList();
        for (var group : subjects.groups.entrySet()) {
            for (var name : group.getValue()) {
                clientRows.forEach(row -> queries.add(query(row, group.getKey(), RequestGroup.toMetricNamePart(name))));
            }
        }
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
                .combineWith(run.requests().stream().flatMap(List::stream).toList());
        var groups = new TreeMap<Dimension, List<String>>();
        for (var dimension : Dimension.values()) {
            // Kinds of errors get no metrics. Such a metric would exist only for the seeds that had the error, so its
            // mean over all seeds would mislead.
            if (dimension != Dimension.ERROR && !requests.isEmpty()) {
                groups.put(dimension, dimension.isPhase() ? steps : dimension.namesIn(requests));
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
