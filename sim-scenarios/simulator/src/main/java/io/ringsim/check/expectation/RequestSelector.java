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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests, and the time, to which a {@link MetricThreshold} applies: those that are in all of the given groups. */
public record RequestSelector(SortedMap<Dimension, String> groups) {
    static final List<Dimension> DIMENSIONS =
            Stream.of(Dimension.values()).filter(by -> by != Dimension.ERROR).toList();

    static final Form<RequestSelector> FORM = new Form.Custom<>(shape(), RequestSelector::read, RequestSelector::write);

    /** A combination of properties that the requests of a scenario can have. */
    private record Possible(String workload, RequestType type, ConsistencyLevel level, String datacenter) {
        String of(Dimension by) {
            return switch (by) {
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

    private static MappingSchema shape() {
        var shape = MappingSchema.EMPTY;
        for (var by : DIMENSIONS) {
            shape = shape.optionalKey(key(by), "{ \"type\": \"string\" }");
        }
        return shape;
    }

    /** Returns the key of a selector, which is the same as in a workload. */
    static String key(Dimension by) {
        return switch (by) {
            case LEVEL -> "consistency";
            case DATACENTER -> "dc";
            default -> by.word();
        };
    }

    /** Reads the selector, and reports an error if no request of the scenario can match it. */
    private static Optional<RequestSelector> read(Keys keys, ScenarioSymbols symbols) {
        var groups = new TreeMap<Dimension, String>();
        var possible = possible(symbols.timeline(), symbols.workloads(), symbols.traffic(), symbols.datacenters());
        for (var by : DIMENSIONS) {
            keys.read(key(by), name -> {
                        if (!by.isPhase()) {
                            return narrow(by, name, possible, groups);
                        }
                        return symbols.isInInvalidStep(name) ? name : step(by, name, symbols.timeline(), groups);
                    })
                    .ifPresent(name -> groups.put(by, name));
        }
        return Optional.of(new RequestSelector(groups));
    }

    private static String narrow(
            Dimension by, String text, List<Possible> possible, SortedMap<Dimension, String> earlier) {
        var names = possible.stream().map(request -> request.of(by)).distinct().toList();
        var name = Suggestion.sameWord(text, names).orElse(text);
        // Without names, the workload is missing or invalid, which has its own error.
        if (!names.isEmpty() && !names.contains(name)) {
            throw new MalformedTextException(
                    "no request" + new RequestSelector(earlier) + " has " + by.word() + " " + name,
                    Suggestion.remedy(name, names));
        }
        possible.removeIf(request -> !request.of(by).equals(name));
        return name;
    }

    private static String step(
            Dimension phase, String label, List<Step> timeline, SortedMap<Dimension, String> earlier) {
        var labels = timeline.stream().map(Step::label).distinct().toList();
        if (!labels.contains(label)) {
            throw new MalformedTextException(
                    "the timeline has no step '" + label + "'", Suggestion.remedy(label, labels));
        }
        if (earlier.tailMap(Dimension.BEFORE).containsValue(label)) {
            throw new MalformedTextException(
                    "no request is in two phases of '" + label + "'", "use one entry for each phase");
        }
        if (phase == Dimension.BEFORE
                && timeline.stream()
                        .anyMatch(step -> step.label().equals(label)
                                && step.start() instanceof Step.At at
                                && at.time().isZero())) {
            throw new MalformedTextException(
                    "no request arrives before '" + label + "', which starts at 0s", "start the step later");
        }
        var before = earlier.get(Dimension.BEFORE);
        if (before != null && neverStartsBefore(label, before, timeline)) {
            throw new MalformedTextException(
                    "no request is before '" + before + "' and " + phase.word() + " '" + label
                            + "', which does not start earlier",
                    "use one entry for each phase");
        }
        return label;
    }

    /** Returns whether the timeline alone shows that no step with the first label starts before the second label. */
    private static boolean neverStartsBefore(String label, String other, List<Step> timeline) {
        return IntStream.range(0, timeline.size())
                .filter(index -> timeline.get(index).label().equals(label))
                .allMatch(index -> follows(index, other, timeline));
    }

    private static boolean follows(int index, String other, List<Step> timeline) {
        var labels = timeline.stream().map(Step::label).toList();
        // The bound ends a cycle of references, which has its own error.
        for (int hops = 0; index >= 0 && hops < timeline.size(); hops++) {
            var start = timeline.get(index).start();
            if (labels.get(index).equals(other)) {
                return true;
            } else if (start instanceof Step.At at) {
                return timeline.stream()
                        .anyMatch(step -> step.label().equals(other)
                                && step.start() instanceof Step.At first
                                && first.time().compareTo(at.time()) <= 0);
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
            Dimension by,
            List<Step> timeline,
            List<Workload> workloads,
            Map<TableId, TableTraffic> traffic,
            List<String> datacenters) {
        return possible(timeline, workloads, traffic, datacenters).stream()
                .map(request -> request.of(by))
                .distinct()
                .toList();
    }

    private static List<Possible> possible(
            List<Step> timeline,
            List<Workload> workloads,
            Map<TableId, TableTraffic> traffic,
            List<String> datacenters) {
        var requests = new ArrayList<Possible>();
        if (!CqlStep.of(timeline).isEmpty()) {
            for (var type : List.of(RequestType.WRITE, RequestType.READ, RequestType.SCAN, RequestType.SCHEMA)) {
                datacenters.forEach(datacenter ->
                        requests.add(new Possible(CqlStep.WORKLOAD, type, ConsistencyLevel.QUORUM, datacenter)));
            }
        }
        traffic.forEach((table, declared) -> {
            for (var type : List.of(RequestType.READ, RequestType.WRITE)) {
                if ((type.isWrite() ? declared.writes() : declared.reads()).peak() > 0) {
                    datacenters.forEach(datacenter ->
                            requests.add(new Possible(table.toString(), type, declared.level(), datacenter)));
                }
            }
        });
        for (var workload : workloads) {
            for (var datacenter : homes(workload, timeline, datacenters)) {
                for (var type : RequestType.values()) {
                    workload.levelsOf(type)
                            .forEach(level -> requests.add(new Possible(workload.name(), type, level, datacenter)));
                }
            }
        }
        return requests;
    }

    /** Returns the datacenters in which the clients of a workload start, and those to which they move. */
    private static List<String> homes(Workload workload, List<Step> timeline, List<String> datacenters) {
        var homes = new ArrayList<>(workload.datacenter().map(List::of).orElse(datacenters));
        for (var step : timeline) {
            if (step.action() instanceof ClientStep.Move move && move.moves(workload)) {
                homes.add(move.datacenter());
            }
        }
        return homes;
    }

    private void write(InlineYaml yaml) {
        groups.forEach((by, name) -> yaml.text(key(by), name));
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
