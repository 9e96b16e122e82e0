package io.ringsim.scenario.conformance;

import static java.util.stream.Collectors.joining;

import io.ringsim.scenario.conformance.Event.Kind;
import io.ringsim.scenario.conformance.Operation.Transfer;
import io.ringsim.scenario.conformance.Quantity.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What was observed of a real or a simulated ring. The same rules derive the quantities of both.
 *
 * @param peaks the highest MiB of each node's keyspace directory, and of all {@code hints}
 */
record Observations(List<Event> events, List<Requests> requests, SortedMap<String, Double> peaks) {
    static final double MIB = 1 << 20;

    /** The operator ran {@code nodetool status} about this often, in seconds, and so missed shorter states. */
    private static final double POLL_INTERVAL = 2;

    private static final Pattern NODE = Pattern.compile("n\\d+");

    /**
     * Requests of one type with one result.
     *
     * @param error empty for success
     * @param millis the median latency; NaN if unknown
     */
    record Requests(String type, String error, int count, double millis) {}

    /** Returns the quantities of this run, in the detail in which the real run was observed. */
    List<Quantity> quantities(Observations real) {
        var quantities = new ArrayList<Quantity>();
        boolean namesPeers = Operation.in(real.events).stream()
                .flatMap(operation -> operation.transfers().stream())
                .allMatch(Transfer::isNamed);
        for (var operation : Operation.in(events)) {
            addSteps(operation, quantities);
            addTransfers(operation, namesPeers, quantities);
        }
        Outage.in(events).forEach(outage -> addOutage(outage, quantities));
        addStates(real, quantities);
        addRequests(quantities);
        peaks.forEach((owner, mib) -> quantities.add(Quantity.of("peak disk use of " + owner, Rule.PEAK_DISK, mib)));
        for (var count : of(Kind.COUNT_ROWS)) {
            var name = "rows of " + count.detail() + " on " + count.node();
            quantities.add(Quantity.of(name, Rule.ROWS, (double) count.amount()));
        }
        return quantities;
    }

    private List<Event> of(Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).toList();
    }

    private static void addSteps(Operation operation, List<Quantity> quantities) {
        var name = operation.name() + ": ";
        var outcome = operation
                .end()
                .map(end -> end.kind() == Kind.COMPLETED ? "completed" : "failed")
                .orElse("unfinished");
        quantities.add(Quantity.of(name + "outcome", Rule.EQUAL, outcome));
        operation
                .first(Kind.CAUSE)
                .ifPresent(cause -> quantities.add(Quantity.of(name + "cause", Rule.CONTAINED, cause.detail())));

        double began = operation.action().kind() == Kind.JOIN
                ? timeOf(operation, Kind.JOIN_BEGAN)
                : operation.action().time();
        double delayBegan = timeOf(operation, Kind.DELAY_BEGAN);
        double ended = operation.ownEnd().map(Event::time).orElse(Double.NaN);
        double delayEnded = operation.first(Kind.DELAY_ENDED).map(Event::time).orElse(ended);
        add(name + "wait before the ring delay", Rule.GOSSIP_DURATION, delayBegan - began, quantities);
        add(name + "ring delay", Rule.DURATION, delayEnded - delayBegan, quantities);
        add(name + "duration", Rule.GOSSIP_DURATION, ended - began, quantities);
    }

    private static double timeOf(Operation operation, Kind kind) {
        return operation.first(kind).map(Event::time).orElse(Double.NaN);
    }

    /** Adds a number, unless it is NaN because the run lacks one of its events. */
    private static void add(String name, Rule rule, double number, List<Quantity> quantities) {
        if (!Double.isNaN(number)) {
            quantities.add(Quantity.of(name, rule, number));
        }
    }

    private static void addTransfers(Operation operation, boolean namesPeers, List<Quantity> quantities) {
        var name = operation.name() + ": ";
        var transfers = operation.transfers();
        var completed = transfers.stream().filter(Transfer::isComplete).toList();
        quantities.add(Quantity.of(
                name + "sessions", Rule.EQUAL, words(transfers.stream().map(Transfer::route))));
        if (transfers.isEmpty()) {
            return;
        }
        quantities.add(Quantity.of(
                name + "completed sessions",
                Rule.EQUAL,
                words(completed.stream().map(Transfer::route))));
        completed.stream()
                .mapToDouble(transfer -> transfer.completed() - transfer.prepared())
                .max()
                .ifPresent(longest -> add(name + "longest completed session", Rule.DURATION, longest, quantities));

        var bytes = new TreeMap<String, Long>();
        for (int i = 0; i < transfers.size(); i++) {
            var transfer = transfers.get(i);
            var what = namesPeers ? transfer.route() : "of session " + (i + 1) + " by size";
            bytes.merge(operation.choosesSources() ? "to " + transfer.to() : what, transfer.bytes(), Long::sum);
        }
        bytes.forEach((what, sum) -> add(name + "bytes " + what, Rule.BYTES, sum / MIB, quantities));
    }

    private static void addOutage(Outage outage, List<Quantity> quantities) {
        var name = outage.name() + ": ";
        double stopped = outage.stop().time();
        double markedDown = median(outage.first(Kind.MARKED_DOWN, outage.down()).values());
        double evicted = median(outage.first(Kind.EVICTED, outage.down()).values());
        add(name + "marked down after", Rule.GOSSIP_DURATION, markedDown - stopped, quantities);
        add(name + "evicted after", Rule.GOSSIP_DURATION, evicted - stopped, quantities);
        if (outage.back().isEmpty()) {
            return;
        }
        var returned = outage.back().get(0);
        var markedUp = outage.first(Kind.MARKED_UP, outage.back());
        if (returned.kind() == Kind.SIGCONT) { // after a start, the time depends on the JVM
            add(
                    name + "marked up after",
                    Rule.GOSSIP_DURATION,
                    median(markedUp.values()) - returned.time(),
                    quantities);
        }
        var durations = new ArrayList<Double>();
        outage.deliveries().forEach((peer, time) -> durations.add(time - markedUp.getOrDefault(peer, returned.time())));
        quantities.add(Quantity.of(name + "hints from", Rule.EQUAL, words(outage.deliveries().keySet().stream())));
        add(name + "hint delivery", Rule.HINT_DURATION, median(durations), quantities);
    }

    /** An observer with a status from before the first operation or fault was polled throughout. */
    private void addStates(Observations real, List<Quantity> quantities) {
        var nodes = new TreeSet<String>();
        var observers = new TreeSet<String>();
        real.of(Kind.JOIN).forEach(join -> nodes.add(join.node()));
        for (var status : real.of(Kind.STATUS)) {
            observers.add(status.node());
            NODE.matcher(status.detail()).results().map(MatchResult::group).forEach(nodes::add);
        }
        var atFirst = real.events.stream()
                .takeWhile(event -> !event.kind().isAction() || event.kind() == Kind.START_CLIENTS)
                .toList();
        for (var observer : observers) {
            boolean isPolled = atFirst.stream().anyMatch(event -> event.is(Kind.STATUS, observer));
            for (var node : nodes) {
                var states = states(observer, node, equals(real) ? 0 : POLL_INTERVAL);
                var name = "states of " + node + " at " + observer;
                quantities.add(Quantity.of(name, isPolled ? Rule.EQUAL : Rule.SAMPLED_STATES, states));
            }
        }
    }

    /** Returns the first and the last state, and those between them that lasted; {@code --} if the node is not listed. */
    private String states(String observer, String node, double shortest) {
        var changes = new ArrayList<Event>();
        for (var status : events) {
            if (status.is(Kind.STATUS, observer)) {
                int at = (status.detail() + " ").indexOf(":" + node + " ");
                var state = at < 0 ? "--" : status.detail().substring(at - 2, at);
                if (changes.isEmpty()
                        || !changes.get(changes.size() - 1).detail().equals(state)) {
                    changes.add(new Event(status.time(), observer, Kind.STATUS, state));
                }
            }
        }
        var states = new ArrayList<String>();
        for (int i = 0; i < changes.size(); i++) {
            var change = changes.get(i);
            boolean counts =
                    i == 0 || i == changes.size() - 1 || changes.get(i + 1).time() - change.time() >= shortest;
            if (counts && (states.isEmpty() || !states.get(states.size() - 1).equals(change.detail()))) {
                states.add(change.detail());
            }
        }
        return String.join(" ", states);
    }

    private void addRequests(List<Quantity> quantities) {
        var byType = new TreeMap<String, List<Requests>>();
        requests.forEach(some ->
                byType.computeIfAbsent(some.type(), any -> new ArrayList<>()).add(some));
        byType.forEach((type, all) -> {
            var failures = new TreeMap<String, Integer>();
            var latencies = new ArrayList<Double>();
            for (var some : all) {
                if (!some.error().isEmpty()) {
                    failures.merge(some.error(), some.count(), Integer::sum);
                } else if (!Double.isNaN(some.millis())) {
                    latencies.add(some.millis());
                }
            }
            quantities.add(Quantity.of(type + ": errors", Rule.EQUAL, words(failures.keySet().stream())));
            failures.forEach((error, count) -> add(type + ": " + error, Rule.FAILURES, count, quantities));
            add(type + ": median latency", Rule.LATENCY, median(latencies), quantities);
        });
    }

    private static String words(Stream<String> words) {
        return words.distinct().sorted().collect(joining(" "));
    }

    /** Returns the median, or NaN of no values. */
    static double median(Collection<Double> values) {
        var sorted = values.stream().sorted().toList();
        int size = sorted.size();
        return size == 0 ? Double.NaN : (sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2;
    }
}
