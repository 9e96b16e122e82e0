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

    private static final Pattern MEMBER =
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
        for (int number = 1; number <= source.lines().size(); number++) {
            String line = source.line(number);
            String text = line.strip();
            if (text.startsWith(BEGIN)) {
                new Reader(source, number, line, problems).read(ranges);
            } else if (text.startsWith(BEGIN_JSON) && !problems.hasErrors()) {
                json(source, number, problems).ifPresent(ranges::add);
            }
        }
        if (ranges.isEmpty() && !problems.hasErrors()) {
            problems.error(source, "lists no range", "provide the complete output of nodetool describering KEYSPACE");
        }
        return new DescribeRing(source, ranges);
    }

    private static Optional<DescribedRange> json(Source source, int number, Problems problems) {
        String line = source.line(number);
        Map<String, Text> members = new HashMap<>();
        var replicas = new ArrayList<Replica>();
        Matcher member = MEMBER.matcher(line);
        while (member.find()) {
            String text = member.group(2).strip();
            if (text.isEmpty()) {
                problems.error(
                        new SourceSpan(
                                source,
                                number,
                                member.start() + 1,
                                member.group().length()),
                        "the " + member.group(1).replace('_', ' ')
                                + " is empty, as in the output of some Scylla versions",
                        "use the output of nodetool ring instead");
                return Optional.empty();
            }
            members.put(
                    member.group(1),
                    new Text(text, new SourceSpan(source, number, member.start(2) + 1, text.length())));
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
                    new SourceSpan(source, number, 1, line.length()),
                    "the range is incomplete",
                    "check whether the line was truncated");
            return Optional.empty();
        }
        return Optional.of(new DescribedRange(start, end, replicas));
    }

    private static final class Reader {
        private final Source source;
        private final int number;
        private final String line;
        private final Problems problems;
        private int at;
        private boolean failed;

        Reader(Source source, int number, String line, Problems problems) {
            this.source = source;
            this.number = number;
            this.line = line;
            this.problems = problems;
            at = line.indexOf(BEGIN) + BEGIN.length();
        }

        void read(List<DescribedRange> ranges) {
            expect("start_token:");
            Text start = token(", end_token:");
            Text end = token(", endpoints:[");
            String endpoints = until("]");
            until("endpoint_details:[");
            SortedMap<String, Replica> details = details();
            if (!failed && line.indexOf(')', at) < 0) {
                fail("the closing parenthesis is missing");
            }
            var replicas = new ArrayList<Replica>();
            for (String endpoint : endpoints.isBlank() ? new String[0] : endpoints.split(",\\s*", -1)) {
                Replica replica = details.get(host(endpoint));
                if (replica == null && !failed) {
                    fail("endpoint_details has no entry for " + endpoint);
                }
                replicas.add(replica == null ? new Replica(endpoint, "?", "?") : replica);
            }
            if (!failed) {
                ranges.add(new DescribedRange(start, end, replicas));
            }
        }

        private Text token(String after) {
            int column = at + 1;
            String text = until(after);
            return new Text(text, new SourceSpan(source, number, column, Math.max(1, text.length())));
        }

        private SortedMap<String, Replica> details() {
            var details = new TreeMap<String, Replica>();
            while (!failed && line.startsWith("EndpointDetails(", at)) {
                expect("EndpointDetails(host:");
                String host = host(until(", datacenter:"));
                String datacenter = until(", rack:");
                String rack = until(")");
                if (!failed && (host.isEmpty() || host.contains(" ") || datacenter.isEmpty() || rack.isEmpty())) {
                    fail("the host, datacenter or rack is missing before this position");
                }
                details.put(host, new Replica(host, datacenter, rack));
                if (line.startsWith(", ", at)) {
                    at += 2;
                }
            }
            return details;
        }

        /** Strips the leading slash that some Cassandra versions print, as in {@code /127.0.0.1}. */
        private static String host(String text) {
            return text.substring(text.indexOf('/') + 1).strip();
        }

        private void expect(String word) {
            if (!failed && line.startsWith(word, at)) {
                at += word.length();
            } else {
                fail("'" + word + "' is missing");
            }
        }

        private String until(String word) {
            int wordStart = failed ? -1 : line.indexOf(word, at);
            if (wordStart < 0) {
                fail("'" + word + "' is missing");
                return "";
            }
            String text = line.substring(at, wordStart);
            at = wordStart + word.length();
            return text.strip();
        }

        private void fail(String description) {
            if (!failed) {
                failed = true;
                int column = Math.min(at, line.length()) + 1;
                problems.error(
                        source,
                        number,
                        column,
                        line.length() - column + 1,
                        description,
                        "check whether the line was truncated");
            }
        }
    }
}
