package io.ringsim.check.expectation;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.setup.TableTraffic;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests, and the time, to which a {@link MetricThreshold} applies: those that are in all of the given groups. */
public record RequestSelector(SortedMap<Dimension, String> groups) {
    static final List<Dimension> DIMENSIONS = Stream.of(Dimension.values())
            .filter(dimension -> dimension != Dimension.ERROR)
            .toList();

    static final Form<RequestSelector> FORM =
            new Form.Custom<>(buildSchema(), RequestSelector::read, RequestSelector::write);

    /** A combination of properties that the requests of a scenario can have. */
    private record RequestProfile(String workload, RequestType type, ConsistencyLevel level, String datacenter) {
        String valueIn(Dimension dimension) {
            return switch (dimension) {
                case WORKLOAD -> workload;
                case TYPE -> type.toString();
                case LEVEL -> level.name();
                default -> datacenter;
            };
        }
    }

    public RequestSelector {
        groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
    }

    private static MappingSchema buildSchema() {
        var shape = MappingSchema.EMPTY;
        for (var dimension : DIMENSIONS) {
            shape = shape.optionalKey(key(dimension), "{ \"type\": \"string\" }");
        }
        return shape;
    }

    /** Returns the key of a selector, which is the same as in a workload. */
    static String key(Dimension dimension) {
        return switch (dimension) {
            case LEVEL -> "consistency";
            case DATACENTER -> "dc";
            default -> dimension.word();
        };
    }

    /** Reads the selector, and reports an error if no request of the scenario can match it. */
    private static Optional<RequestSelector> read(Keys keys, ScenarioSymbols symbols) {
        var groups = new TreeMap<Dimension, String>();
        var possibleRequests =
                possibleRequests(symbols.timeline(), symbols.workloads(), symbols.traffic(), symbols.datacenterNames());
        for (var dimension : DIMENSIONS) {
            var group = dimension.isPhase()
                    ? keys.read(key(dimension), label -> readPhase(dimension, label, symbols, groups))
                    : keys.read(
                            key(dimension), name -> narrowPossibleRequests(dimension, name, possibleRequests, groups));
            group.ifPresent(name -> groups.put(dimension, name));
        }
        return Optional.of(new RequestSelector(groups));
    }

    /**
     * Validates and returns a step's label. The label of an invalid step is accepted, because that step has its own
     * error.
     */
    private static String readPhase(
            Dimension phase, String label, ScenarioSymbols symbols, SortedMap<Dimension, String> earlierGroups) {
        return symbols.isInInvalidStep(label)
                ? label
                : requireValidPhase(phase, label, symbols.timeline(), earlierGroups);
    }

    /**
     * Resolves the text to the name of a group, and removes the requests of all other groups from the given list.
     *
     * @param earlierGroups the groups that the selector has named so far
     * @throws MalformedTextException if none of the possible requests is in that group
     */
    private static String narrowPossibleRequests(
            Dimension dimension,
            String text,
            List<RequestProfile> possibleRequests,
            SortedMap<Dimension, String> earlierGroups) {
        var names = possibleRequests.stream()
                .map(request -> request.valueIn(dimension))
                .distinct()
                .toList();
        var name = Suggestion.findSameWord(text, names).orElse(text);
        // Without names, the workload is missing or invalid, which has its own error.
        if (!names.isEmpty() && !names.contains(name)) {
            throw new MalformedTextException(
                    "no request" + new RequestSelector(earlierGroups) + " has " + dimension.word() + " " + name,
                    Suggestion.remedy(name, names));
        }
        possibleRequests.removeIf(request -> !request.valueIn(dimension).equals(name));
        return name;
    }

    /** Returns the label of a step, if requests can be both in the given phase of that step and in the earlier groups. */
    private static String requireValidPhase(
            Dimension phase, String label, List<Step> timeline, SortedMap<Dimension, String> earlierGroups) {
        var labels = timeline.stream().map(Step::label).distinct().toList();
        if (!labels.contains(label)) {
            throw new MalformedTextException(
                    "the timeline has no step '" + label + "'", Suggestion.remedy(label, labels));
        }
        if (earlierGroups.tailMap(Dimension.BEFORE).containsValue(label)) {
            throw new MalformedTextException(
                    "no request is in two phases of '" + label + "'", "use one entry for each phase");
        }
        if (phase == Dimension.BEFORE && hasStepAt(label, Duration::isZero, timeline)) {
            throw new MalformedTextException(
                    "no request arrives before '" + label + "', which starts at 0s", "start the step later");
        }
        var before = earlierGroups.get(Dimension.BEFORE);
        if (before != null && neverStartsBefore(label, before, timeline)) {
            throw new MalformedTextException(
                    "no request is before '" + before + "' and " + phase.word() + " '" + label
                            + "', which does not start earlier",
                    "use one entry for each phase");
        }
        return label;
    }

    /**
     * Returns whether the timeline alone proves that no step with the label starts before a step with the other label.
     */
    private static boolean neverStartsBefore(String label, String otherLabel, List<Step> timeline) {
        return IntStream.range(0, timeline.size())
                .filter(index -> timeline.get(index).label().equals(label))
                .allMatch(index -> follows(index, otherLabel, timeline));
    }

    /** Returns whether a step with the label has a fixed start time that passes the test. */
    private static boolean hasStepAt(String label, Predicate<Duration> isMatch, List<Step> timeline) {
        return timeline.stream()
                .filter(step -> step.label().equals(label))
                .anyMatch(step -> step.start() instanceof Step.At at && isMatch.test(at.time()));
    }

    /**
     * Returns whether the step at an index is certain to start no earlier than a step with the other label. Relative
     * start times are followed back until they reach that step or a fixed time.
     */
    private static boolean follows(int index, String otherLabel, List<Step> timeline) {
        var labels = timeline.stream().map(Step::label).toList();
        // The hop limit ends the loop if the references form a cycle, which is reported as a separate error.
        for (int hops = 0; index >= 0 && hops < timeline.size(); hops++) {
            var start = timeline.get(index).start();
            if (labels.get(index).equals(otherLabel)) {
                return true;
            } else if (start instanceof Step.At at) {
                return hasStepAt(otherLabel, time -> time.compareTo(at.time()) <= 0, timeline);
            } else if (start instanceof Step.Relative relative) {
                index = relative.step().equals(Step.PREVIOUS) ? index - 1 : labels.indexOf(relative.step());
            } else {
                return false;
            }
        }
        return false;
    }

    /** Returns the workloads, request types, levels or datacenters that the requests of a scenario can have. */
    static List<String> names(
            Dimension dimension,
            List<Step> timeline,
            List<Workload> workloads,
            Map<TableId, TableTraffic> traffic,
            List<String> datacenters) {
        return possibleRequests(timeline, workloads, traffic, datacenters).stream()
                .map(request -> request.valueIn(dimension))
                .distinct()
                .toList();
    }

    /** Returns whether a workload or a statement can send a request that is in all of the groups. */
    static boolean selectsSentRequests(
            Map<Dimension, String> groups, List<Step> timeline, List<Workload> workloads, List<String> datacenters) {
        var requests = possibleRequests(timeline, workloads, /* traffic= */ Collections.emptyMap(), datacenters);
        groups.forEach((dimension, name) -> requests.removeIf(
                request -> !dimension.isPhase() && !request.valueIn(dimension).equals(name)));
        return !requests.isEmpty();
    }

    private static List<RequestProfile> possibleRequests(
            List<Step> timeline,
            List<Workload> workloads,
            Map<TableId, TableTraffic> traffic,
            List<String> datacenters) {
        var requests = new ArrayList<RequestProfile>();
        if (!CqlStep.statementsOf(timeline).isEmpty()) {
            for (var type : List.of(RequestType.WRITE, RequestType.READ, RequestType.SCAN, RequestType.SCHEMA)) {
                datacenters.forEach(datacenter ->
                        requests.add(new RequestProfile(CqlStep.WORKLOAD, type, ConsistencyLevel.QUORUM, datacenter)));
            }
        }
        traffic.forEach((table, declared) -> {
            for (var type : List.of(RequestType.READ, RequestType.WRITE)) {
                if ((type.isWrite() ? declared.writes() : declared.reads()).peak() > 0) {
                    datacenters.forEach(datacenter ->
                            requests.add(new RequestProfile(table.toString(), type, declared.level(), datacenter)));
                }
            }
        });
        for (var workload : workloads) {
            for (var datacenter : clientDatacenters(workload, timeline, datacenters)) {
                for (var type : RequestType.values()) {
                    workload.levelsOf(type)
                            .forEach(level ->
                                    requests.add(new RequestProfile(workload.name(), type, level, datacenter)));
                }
            }
        }
        return requests;
    }

    /** Returns the datacenters in which the clients of a workload start, and those to which they move. */
    private static List<String> clientDatacenters(Workload workload, List<Step> timeline, List<String> datacenters) {
        var clientDatacenters =
                new ArrayList<>(workload.datacenter().map(List::of).orElse(datacenters));
        for (var step : timeline) {
            if (step.action() instanceof ClientStep.Move move && move.appliesTo(workload.name())) {
                clientDatacenters.addAll(move.datacenter().map(List::of).orElse(datacenters));
            }
        }
        return clientDatacenters;
    }

    private void write(InlineYaml yaml) {
        groups.forEach((dimension, name) -> yaml.text(key(dimension), name));
    }

    /** Returns a suffix such as {@code " (level QUORUM, during partition)"}, which is empty for all requests. */
    @Override
    public String toString() {
        return groups.isEmpty()
                ? ""
                : groups.entrySet().stream()
                        .map(group -> group.getKey().word() + " " + group.getValue())
                        .collect(Collectors.joining(", ", " (", ")"));
    }
}
