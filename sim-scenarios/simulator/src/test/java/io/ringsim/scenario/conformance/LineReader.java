package io.ringsim.scenario.conformance;

import io.ringsim.scenario.conformance.Event.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates one line of a recording's {@code events.csv}. */
final class LineReader {
    private static final String NODE = "(?<node>n\\d+)";
    private static final String PEER = "(?<detail>n\\d+)";
    private static final String FILES = "(\\d+ files\\(([\\d.]+)(B|KiB|MiB|GiB)\\))";
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB");

    private static final Pattern PREPARED =
            Pattern.compile("StreamResultFuture - Prepare completed. Receiving " + FILES + ", sending " + FILES);

    private static final Pattern COMPACTED =
            Pattern.compile("CompactionTask - Compacted \\d+ sstables\\. \\S+ to (([\\d.]+)(B|KiB|MiB|GiB))");

    /** A line has one event for each rule that matches all of it. The named groups are the event's components. */
    private record Rule(Kind kind, String regex) {}

    private static final List<Rule> OF_THE_OPERATOR = List.of(
            new Rule(Kind.START, "start " + NODE),
            new Rule(Kind.JOIN, "start " + NODE + " (?<detail>in \\w+/\\w+)"),
            new Rule(Kind.JOIN, "start " + NODE + " -Dcassandra.replace_address_first_boot=" + PEER),
            new Rule(Kind.SIGKILL, "SIGKILL " + NODE),
            new Rule(Kind.SIGTERM, "SIGTERM " + NODE),
            new Rule(Kind.SIGSTOP, "SIGSTOP " + NODE),
            new Rule(Kind.SIGCONT, "SIGCONT " + NODE),
            new Rule(Kind.NODETOOL, "nodetool on " + NODE + ": (?<detail>.+)"),
            new Rule(Kind.CQL, "cql on " + NODE + ": (?<detail>.+)"),
            new Rule(Kind.CAUSE, "nodetool on " + NODE + " ended: .* failed with error (?<detail>.+)"),
            new Rule(Kind.COMPLETED, "nodetool on " + NODE + " ended: (.* \\| )?exit 0"),
            new Rule(Kind.FAILED, "nodetool on " + NODE + " ended: (?!(.* \\| )?exit 0).*"),
            new Rule(Kind.WRITE, "(?<amount>\\d+) (writes sent, 0 failed|rows are written to .*; none fails)"),
            new Rule(Kind.COUNT_ROWS, NODE + " (?<detail>\\w+): Number of partitions \\(estimate\\): (?<amount>\\d+)"),
            new Rule(Kind.STATUS, NODE + " shows (?<detail>[UD][NJLM]:n\\d+( [UD][NJLM]:n\\d+)*)"));

    private static final List<Rule> OF_A_NODE = List.of(
            new Rule(Kind.JOIN_BEGAN, "StorageService - JOINING: waiting for ring information"),
            new Rule(Kind.DELAY_BEGAN, "StorageService - \\w+: sleeping \\d+ ms for .*pending range setup"),
            new Rule(Kind.DELAY_BEGAN, "StorageService - MOVING: Sleeping \\d+ ms before start streaming.*"),
            new Rule(Kind.DELAY_BEGAN, "Gossiper - Sleeping for \\d+ms to ensure n\\d+ does not change"),
            new Rule(Kind.DELAY_ENDED, "StorageService - JOINING: Starting to bootstrap.*"),
            new Rule(Kind.DELAY_ENDED, "StorageService - LEAVING: replaying batch log and streaming data.*"),
            new Rule(Kind.DELAY_ENDED, "StorageService - MOVING: fetching new ranges and streaming old ranges"),
            new Rule(Kind.DELAY_ENDED, "Gossiper - Advertising removal for n\\d+"),
            new Rule(Kind.COMPLETED, "StorageService - JOINING: Finish joining ring"),
            new Rule(Kind.CAUSE, "ERROR RangeStreamer - (?<detail>.+?) and .*; aborting bootstrap.*"),
            new Rule(Kind.FAILED, "ERROR CassandraDaemon - Exception encountered during startup"),
            new Rule(Kind.SESSION_COMPLETED, "StreamResultFuture - Session with " + PEER + " is complete"),
            new Rule(Kind.MARKED_DOWN, "Gossiper - InetAddress " + PEER + " is now DOWN"),
            new Rule(Kind.MARKED_UP, "Gossiper - InetAddress " + PEER + " is now UP"),
            new Rule(Kind.EVICTED, "Gossiper - FatClient " + PEER + " has been silent for .*"),
            new Rule(Kind.HINTS_DELIVERED, "HintsDispatchExecutor - Finished hinted handoff to (endpoint )?" + PEER));

    /** The only lines without an event. */
    private static final List<String> IGNORED = List.of(
            // The start and the stop of a JVM, which are not modelled.
            "WARN FailureDetector - Not marking nodes down due to local pause.*",
            "PipelineConfigurator - Starting listening for CQL clients.*",
            // Steps within a wait or an operation that is compared as a whole.
            "StorageService - JOINING: (schema complete|calculation complete), ready to bootstrap",
            "StorageService - JOINING: (waiting for pending range calculation|getting bootstrap token)",
            "StorageService - JOINING: Replacing a node with token.*",
            "StorageService - (Gathering node replacement information|Sleeping for \\d+ms waiting to make sure).*",
            "WARN StorageService - Detected previous bootstrap failure; retrying",
            "StorageService - LEAVING: streaming hints to other nodes",
            "StorageService - Announcing that I have left the ring.*",
            "StorageService - (MOVING: Moving .*|DRAINING: starting drain process)",
            "Gossiper - (Removing host: .*|Completing removal of n\\d+|Announcing shutdown)",
            "RepairCoordinator - Starting repair command.*",
            // The outcome of the operation repeats these.
            "StorageService - (Bootstrap completed for tokens|DECOMMISSIONED|DECOMMISSION_FAILED|DRAINED)",
            "ERROR StorageService - Error while decommissioning node.*",
            "(ERROR )?RepairCoordinator - .*(failed:|finished with error)",
            // The set of completed sessions repeats these.
            "StreamResultFuture - (All sessions completed|Session with n\\d+ is failed)",
            "ERROR StreamSession - (Streaming error occurred|Socket closed before session completion).*",
            // The states and the marks repeat these.
            "StorageService - Node n\\d+ state jump to \\w+",
            "Gossiper - Node n\\d+ has restarted, now UP",
            "RuntimeException: Bootstrap Token collision between .*",
            "StorageService - Nodes n\\d+ and n\\d+ have the same token.*",
            // The disk samples show the effect of this.
            "CompactionManager - Cleaned up .*",
            // An attempt to deliver hints to a node that is dead, but not marked down yet.
            "HintsDispatchExecutor - Finished hinted handoff to n\\d+ partially");

    private LineReader() {}

    /**
     * Returns the events of a line; none if the line is on the ignore list.
     *
     * @param source a node, or {@code operator}
     * @throws IllegalArgumentException if the line is unknown
     */
    static List<Event> read(double time, String source, String text) {
        var prepared = PREPARED.matcher(text);
        if (prepared.matches()) {
            return List.of(
                    sized(time, source, Kind.RECEIVES, prepared, 1), sized(time, source, Kind.SENDS, prepared, 4));
        }
        var compacted = COMPACTED.matcher(text);
        if (compacted.matches()) {
            return List.of(sized(time, source, Kind.COMPACTED, compacted, 1));
        }
        var events = new ArrayList<Event>();
        for (var rule : source.equals("operator") ? OF_THE_OPERATOR : OF_A_NODE) {
            var line = Pattern.compile(rule.regex()).matcher(text);
            if (line.matches()) {
                var node = group(line, "node", source);
                long amount = Long.parseLong(group(line, "amount", "0"));
                events.add(new Event(time, node, rule.kind(), group(line, "detail", ""), amount));
            }
        }
        if (events.isEmpty() && IGNORED.stream().noneMatch(text::matches)) {
            throw new IllegalArgumentException(
                    "unknown line of " + source + ": '" + text + "'; add a rule to LineReader, or ignore it there");
        }
        return Collections.unmodifiableList(events);
    }

    private static Event sized(double time, String node, Kind kind, Matcher line, int group) {
        double bytes = Double.parseDouble(line.group(group + 1)) * Math.pow(1024, UNITS.indexOf(line.group(group + 2)));
        return new Event(time, node, kind, line.group(group), Math.round(bytes));
    }

    private static String group(Matcher line, String name, String otherwise) {
        return line.pattern().pattern().contains("<" + name + ">") ? line.group(name) : otherwise;
    }
}
