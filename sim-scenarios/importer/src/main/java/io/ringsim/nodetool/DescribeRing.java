package io.ringsim.nodetool;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed output of {@code nodetool describering KEYSPACE}, which has one line per range with the replicas and their
 * locations. Other lines are ignored, because a missing range is detected as a gap between the ranges.
 */
record DescribeRing(Source source, List<DescribedRange> ranges) {
    private static final String BEGIN = "TokenRange(";
    /** The start of a range in Scylla's output, which has the same fields as JSON. */
    private static final String BEGIN_JSON = "{\"";

    private static final Pattern JSON_MEMBER =
            Pattern.compile("\"(start_token|end_token|host|datacenter|rack)\":\\s*\"([^\"]*)\"");

    DescribeRing {
        ranges = List.copyOf(ranges);
    }

    /** A token range with its replicas. The start is exclusive and the end is inclusive. */
    record DescribedRange(Text start, Text end, List<Replica> replicas) {
        DescribedRange {
            replicas = List.copyOf(replicas);
        }
    }

    /** An unparsed token and its location in the source. */
    record Text(String text, SourceSpan place) {}

    record Replica(String host, String datacenter, String rack) {}

    static DescribeRing read(Source source, Problems problems) {
        var ranges = new ArrayList<DescribedRange>();
        for (int lineNumber = 1; lineNumber <= source.lines().size(); lineNumber++) {
            String line = source.line(lineNumber);
            String text = line.strip();
            if (text.startsWith(BEGIN)) {
                new Reader(source, lineNumber, line, problems).read().ifPresent(ranges::add);
            } else if (text.startsWith(BEGIN_JSON) && !problems.hasErrors()) {
                parseJsonRange(source, lineNumber, problems).ifPresent(ranges::add);
            }
        }
        if (ranges.isEmpty() && !problems.hasErrors()) {
            problems.error(source, "lists no range", "provide the complete output of nodetool describering KEYSPACE");
        }
        return new DescribeRing(source, ranges);
    }

    /** Parses a range in JSON. Each complete set of host, datacenter and rack, in any order, is one replica. */
    private static Optional<DescribedRange> parseJsonRange(Source source, int lineNumber, Problems problems) {
        String line = source.line(lineNumber);
        Map<String, Text> members = new HashMap<>();
        var replicas = new ArrayList<Replica>();
        Matcher member = JSON_MEMBER.matcher(line);
        while (member.find()) {
            String text = member.group(2).strip();
            if (text.isEmpty()) {
                var place = new SourceSpan(
                        source, lineNumber, member.start() + 1, member.group().length());
                problems.error(
                        place,
                        "the " + member.group(1).replace('_', ' ')
                                + " is empty, as in the output of some Scylla versions",
                        "use the output of nodetool ring instead");
                return Optional.empty();
            }
            members.put(
                    member.group(1),
                    new Text(text, new SourceSpan(source, lineNumber, member.start(2) + 1, text.length())));
            Text host = members.get("host");
            Text datacenter = members.get("datacenter");
            Text rack = members.get("rack");
            if (host != null && datacenter != null && rack != null) {
                replicas.add(new Replica(host.text(), datacenter.text(), rack.text()));
                members.keySet().removeAll(List.of("host", "datacenter", "rack"));
            }
        }
        Text start = members.get("start_token");
        Text end = members.get("end_token");
        if (start == null || end == null || !line.stripTrailing().endsWith("}")) {
            problems.error(
                    new SourceSpan(source, lineNumber, 1, line.length()),
                    "the range is incomplete",
                    "check whether the line was truncated");
            return Optional.empty();
        }
        return Optional.of(new DescribedRange(start, end, replicas));
    }

    /** Parses one {@code TokenRange(...)} line. Only the first error is reported; later reads return empty text. */
    private static final class Reader {
        private final Source source;
        private final int lineNumber;
        private final String line;
        private final Problems problems;
        private int position;
        private boolean hasFailed;

        Reader(Source source, int lineNumber, String line, Problems problems) {
            this.source = source;
            this.lineNumber = lineNumber;
            this.line = line;
            this.problems = problems;
            position = line.indexOf(BEGIN) + BEGIN.length();
        }

        /** Returns the range, or reports an error and returns empty. */
        Optional<DescribedRange> read() {
            expect("start_token:");
            Text start = readToken(", end_token:");
            Text end = readToken(", endpoints:[");
            String endpoints = readUntil("]");
            readUntil("endpoint_details:[");
            SortedMap<String, Replica> details = readDetails();
            if (!hasFailed && line.indexOf(')', position) < 0) {
                fail("the closing parenthesis is missing");
            }
            var replicas = new ArrayList<Replica>();
            for (String endpoint : endpoints.isBlank() ? new String[0] : endpoints.split(",\\s*", -1)) {
                Replica replica = details.get(host(endpoint));
                if (replica == null && !hasFailed) {
                    fail("endpoint_details has no entry for " + endpoint);
                }
                replicas.add(replica == null ? new Replica(endpoint, "?", "?") : replica);
            }
            return hasFailed ? Optional.empty() : Optional.of(new DescribedRange(start, end, replicas));
        }

        private Text readToken(String after) {
            int column = position + 1;
            String text = readUntil(after);
            return new Text(text, new SourceSpan(source, lineNumber, column, Math.max(1, text.length())));
        }

        private SortedMap<String, Replica> readDetails() {
            var details = new TreeMap<String, Replica>();
            while (!hasFailed && line.startsWith("EndpointDetails(", position)) {
                expect("EndpointDetails(host:");
                String host = host(readUntil(", datacenter:"));
                String datacenter = readUntil(", rack:");
                String rack = readUntil(")");
                boolean isHostValid = !host.isEmpty() && !host.contains(" ");
                boolean hasLocation = !datacenter.isEmpty() && !rack.isEmpty();
                if (!isHostValid || !hasLocation) {
                    fail("the host, datacenter or rack is missing before this position");
                }
                details.put(host, new Replica(host, datacenter, rack));
                if (line.startsWith(", ", position)) {
                    position += 2;
                }
            }
            return details;
        }

        /** Strips the leading slash that some Cassandra versions print, as in {@code /127.0.0.1}. */
        private static String host(String text) {
            return text.substring(text.indexOf('/') + 1).strip();
        }

        private void expect(String word) {
            if (!hasFailed && line.startsWith(word, position)) {
                position += word.length();
            } else {
                fail("'" + word + "' is missing");
            }
        }

        private String readUntil(String word) {
            int wordStart = hasFailed ? -1 : line.indexOf(word, position);
            if (wordStart < 0) {
                fail("'" + word + "' is missing");
                return "";
            }
            String text = line.substring(position, wordStart);
            position = wordStart + word.length();
            return text.strip();
        }

        private void fail(String description) {
            if (!hasFailed) {
                hasFailed = true;
                int column = Math.min(position, line.length()) + 1;
                problems.error(
                        source,
                        lineNumber,
                        column,
                        line.length() - column + 1,
                        description,
                        "check whether the line was truncated");
            }
        }
    }
}
