package io.ringsim.scenario.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What was observed of a real or simulated ring. Times are in seconds. */
record ObservedRun(List<Line> lines, List<Requests> requests) {
    /** The start of a line with n1's {@code nodetool status}, such as {@code n1 shows UN:n1 DN:n2}. */
    static final String STATUS = "n1 shows ";

    /** A log line or an action of the operator, starting with the name of the node. */
    record Line(double time, String text) {}

    /** Requests of one type that ended with one kind of error; empty for success. */
    record Requests(double time, String type, String error, int count) {}

    static ObservedRun read(Path recording) throws IOException {
        var lines = rows(recording.resolve("events.csv"), 3).stream()
                .map(row -> new Line(Double.parseDouble(row[0]), row[1] + " " + row[2]))
                .toList();
        var requests = new ArrayList<Requests>();
        if (Files.exists(recording.resolve("requests.csv"))) {
            for (var row : rows(recording.resolve("requests.csv"), -1)) {
                var error = row[4].endsWith("Timeout") ? "timeout" : row[4].replace("Unavailable", "unavailable");
                int count = Integer.parseInt(row[error.isEmpty() ? 2 : 3]);
                requests.add(new Requests(Double.parseDouble(row[0]), row[1], error, count));
            }
        }
        return new ObservedRun(lines, requests);
    }

    private static List<String[]> rows(Path csv, int columns) throws IOException {
        return Files.readAllLines(csv).stream()
                .skip(1)
                .map(line -> line.split(",", columns))
                .toList();
    }

    /** Returns the times of the lines that match the patterns, in that order. */
    double[] timesOf(List<String> patterns) {
        var remaining = lines.iterator();
        return patterns.stream()
                .mapToDouble(pattern -> {
                    while (remaining.hasNext()) {
                        var line = remaining.next();
                        if (Pattern.compile(pattern).matcher(line.text()).find()) {
                            return line.time();
                        }
                    }
                    throw new AssertionError("no further line matches " + pattern + " in " + lines);
                })
                .toArray();
    }

    /** Returns the states that n1 shows for a node within a period, starting with the current one; {@code --} if none. */
    List<String> statesOf(String node, double from, double until) {
        var states = new ArrayList<String>();
        for (var line : lines) {
            if (line.text().contains(STATUS) && line.time() <= until) {
                var state = Arrays.stream(line.text().split(" ", -1))
                        .filter(word -> word.endsWith(":" + node))
                        .map(word -> word.substring(0, 2))
                        .findFirst()
                        .orElse("--");
                if (line.time() <= from) {
                    states.clear();
                }
                if (states.isEmpty() || !states.get(states.size() - 1).equals(state)) {
                    states.add(state);
                }
            }
        }
        return states;
    }

    /** Counts the requests of the given types that failed within a period, by type and error. */
    Map<String, Integer> errors(List<String> types, double from, double until) {
        var errors = new TreeMap<String, Integer>();
        requests.stream()
                .filter(some -> !some.error().isEmpty() && types.contains(some.type()))
                .filter(some -> some.time() >= from && some.time() <= until)
                .forEach(some -> errors.merge(some.type() + ": " + some.error(), some.count(), Integer::sum));
        return errors;
    }
}
