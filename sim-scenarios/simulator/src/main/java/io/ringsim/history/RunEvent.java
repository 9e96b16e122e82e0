package io.ringsim.history;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.ringsim.data.Amounts;
import io.ringsim.node.Mode;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.SessionRecord;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * An event of a run: one line of {@code events.ndjson}. Events are immutable and thread-safe.
 *
 * <p>To add a kind, add a record to this file. Its {@link JsonTypeName} is the {@code kind} of the line, and its components are the
 * fields, in snake_case; so renaming a component changes the file format. A component is a string, a primitive, an enum, a duration,
 * a {@link NodeId}, a {@link FaultTarget}, a replication, or an {@code Optional} or a list of these. Override {@link #logText} to show the event in {@code log.txt} and in the report's table.
 */
public sealed interface RunEvent {
    /** Returns the virtual time since the start of the run. */
    Duration at();

    /** Returns the node that the event concerns, or empty if it concerns the whole ring or several nodes. */
    default Optional<NodeId> subject() {
        return Optional.empty();
    }

    /** Returns the log text, without time and node, or empty for an event that appears only in charts. */
    default Optional<String> logText() {
        return Optional.empty();
    }

    /** Returns a shorter text for a page that shows the details elsewhere, or empty if the log text should be used. */
    default Optional<String> briefText() {
        return Optional.empty();
    }

    /** An event about one node. */
    sealed interface OfNode extends RunEvent {
        NodeId node();

        @Override
        default Optional<NodeId> subject() {
            return Optional.of(node());
        }
    }

    /**
     * The first event of a run.
     *
     * @param keyspace the name of the first keyspace; empty if there is none
     * @param replication the replication of that keyspace
     */
    @JsonTypeName("scenario")
    record ScenarioStarted(
            Duration at, String name, String description, String keyspace, KeyspaceSpec.Replication replication)
            implements RunEvent {}

    /** A node changed its mode. Tokens, datacenter and rack are given if the node may be new to the ring, and are empty otherwise. */
    @JsonTypeName("state")
    record StateChanged(Duration at, NodeId node, Mode state, List<String> tokens, String datacenter, String rack)
            implements OfNode {
        public StateChanged {
            tokens = List.copyOf(tokens);
        }

        public StateChanged(Duration at, NodeId node, Mode state) {
            this(at, node, state, List.of(), "", "");
        }

        @Override
        public Optional<String> logText() {
            return Optional.of(
                    "is " + state + formatDetails(tokens.isEmpty() ? "" : Amounts.count(tokens.size(), "token")));
        }
    }

    /**
     * An operation was requested.
     *
     * @param operation its name in scenario files: {@code bootstrap}
     * @param dead the node that it replaces, unless that is {@code node} itself
     * @param operationId the number of the operation in the run, from 1, which its end and its sessions repeat; 0 in the
     *     events of a host
     */
    @JsonTypeName("operation-started")
    record OperationStarted(Duration at, NodeId node, String operation, Optional<NodeId> dead, int operationId)
            implements OfNode {
        @Override
        public Optional<String> logText() {
            return Optional.of(operation + " started"
                    + formatDetails(dead.map(id -> "dead " + id).orElse("")));
        }
    }

    /** An operation reached its next step. */
    @JsonTypeName("step")
    record StepReached(Duration at, NodeId node, String operation, String step) implements OfNode {
        @Override
        public Optional<String> logText() {
            return Optional.of(operation + ": " + step);
        }
    }

    /**
     * An operation ended.
     *
     * @param reason why the operation did not complete; empty if it did
     */
    @JsonTypeName("operation-ended")
    record OperationEnded(
            Duration at, NodeId node, String operation, Expectation.Outcome outcome, String reason, int operationId)
            implements OfNode {
        boolean isEndOf(OperationStarted start) {
            return operationId == start.operationId()
                    && node.equals(start.node())
                    && operation.equals(start.operation());
        }

        @Override
        public Optional<String> logText() {
            return Optional.of(operation + " ended: " + outcome.word() + formatDetails(reason));
        }
    }

    /**
     * A stream session has determined which files to transfer. {@code plan} and {@code peer} identify the session in
     * later events.
     */
    @JsonTypeName("session-prepared")
    record SessionPrepared(
            Duration at,
            NodeId node,
            String operation,
            String plan,
            NodeId peer,
            int filesToSend,
            long bytesToSend,
            int filesToReceive,
            long bytesToReceive,
            int operationId,
            @ZeroIfAbsent int attempt,
            @ZeroIfAbsent long bytesReused)
            implements OfNode {
        @Override
        public Optional<String> logText() {
            return Optional.of(formatSession(operation, peer, attempt) + " prepared" + details());
        }

        private String details() {
            if (bytesReused == 0) {
                return formatDetails(
                        formatSize("to receive", bytesToReceive),
                        formatSize("to send", bytesToSend),
                        formatCount("files to receive", filesToReceive),
                        formatCount("files to send", filesToSend));
            }
            long selected = bytesToReceive + bytesToSend;
            return formatDetails(
                    formatSize("selected", selected),
                    formatSize("reused", bytesReused),
                    formatSize("to transfer", selected - bytesReused),
                    formatCount("files selected", filesToReceive + filesToSend));
        }
    }

    /** The transfer of a file has reached {@code bytes} of {@code total}. A run logs only the curve of the session. */
    @JsonTypeName("progress")
    record FileProgressed(
            Duration at,
            NodeId node,
            String plan,
            NodeId peer,
            RangeStreamer.Direction direction,
            String file,
            long bytes,
            long total)
            implements OfNode {}

    /**
     * A stream session ended, or the run ended first.
     *
     * @param failure why it failed; empty if it did not
     * @param curve pairs of milliseconds and transferred bytes, one for each change of the rate; empty if unknown
     * @param attempt the number of broken sessions that this one succeeds
     */
    @JsonTypeName("session-ended")
    @Value.Builder
    @CopyStyle
    record SessionEnded(
            Duration at,
            NodeId node,
            String operation,
            String plan,
            NodeId peer,
            State state,
            String failure,
            int filesSent,
            long bytesSent,
            int filesReceived,
            long bytesReceived,
            int retries,
            List<Long> curve,
            int operationId,
            @ZeroIfAbsent int attempt,
            @ZeroIfAbsent int filesReused,
            @ZeroIfAbsent long bytesReused)
            implements OfNode {
        /** The last state of a session. */
        public enum State {
            COMPLETE,
            FAILED,
            /** The run ended during the session. */
            STREAMING
        }

        public SessionEnded {
            curve = List.copyOf(curve);
        }

        SessionEnded withCurveAndOperationId(List<Long> newCurve, int newOperationId) {
            return new SessionEndedBuilder()
                    .from(this)
                    .curve(newCurve)
                    .operationId(newOperationId)
                    .build();
        }

        /** Returns the record of this session with the given start. */
        public RunResult.SessionRun toSessionRun(Duration start) {
            return new RunResult.SessionRun(
                    node,
                    peer,
                    state.name(),
                    failure,
                    start,
                    at,
                    filesSent,
                    filesReceived,
                    bytesSent,
                    bytesReceived,
                    retries,
                    plan,
                    attempt,
                    filesReused,
                    bytesReused);
        }

        @Override
        public Optional<String> logText() {
            return Optional.of(formatSession(operation, peer, attempt) + " ended: " + state + formatDetails(failure)
                    + formatDetails(
                            formatSize("received", bytesReceived),
                            formatSize("sent", bytesSent),
                            formatCount("files received", filesReceived),
                            formatCount("files sent", filesSent),
                            formatCount("files reused", filesReused),
                            formatCount("retries", retries)));
        }
    }

    /**
     * A node sent a message of a stream session.
     *
     * @param message the type of the message: {@code Prepare}
     * @param ranges the number of token ranges that it requests
     * @param files the number of files that it offers
     * @param bytes the length of the file that it announces
     * @param text the reason of a failure that it reports
     * @param file the file that it announces or asks for again: {@code shop.orders file 0, SSTable 3}
     * @param retries 1 if it asks for a file again, and otherwise 0
     */
    @JsonTypeName("message")
    record MessageSent(
            Duration at,
            NodeId node,
            NodeId to,
            String message,
            String plan,
            int ranges,
            int files,
            long bytes,
            String text,
            String file,
            int retries,
            @ZeroIfAbsent int attempt)
            implements OfNode {
        /** Returns whether the message asks for a file again. In older run folders, only its type says so. */
        public boolean isRetry() {
            return retries > 0 || message.equals("Retry");
        }

        @Override
        public Optional<String> logText() {
            var name = file.isEmpty() ? "a file" : file;
            return isRetry() ? Optional.of("asks " + to + " to resend " + name) : Optional.empty();
        }
    }

    /**
     * A file of the session whose {@link SessionEnded} follows, as {@code node} has recorded it. A session logs the files
     * that were repeated or did not arrive, and its first 400 others.
     *
     * @see SessionRecord.File
     */
    @JsonTypeName("file")
    record FileEnded(
            Duration at,
            NodeId node,
            NodeId sender,
            String table,
            int sequence,
            String sstable,
            long bytes,
            int attempts,
            SessionRecord.Outcome outcome,
            @ZeroIfAbsent long bytesReused)
            implements OfNode {
        /** Returns whether the file has reached the receiver's disk at its first attempt. */
        public boolean isUneventful() {
            return attempts <= 1
                    && (outcome == SessionRecord.Outcome.DURABLE || outcome == SessionRecord.Outcome.VISIBLE);
        }
    }

    /**
     * A fault has acted on a message of a stream session, which {@code node} sent. Repeats on one file are not logged.
     *
     * @param text the step and its effect: {@code loss dropped RETRY of file 2 of shop.orders from n5 to n1}
     * @param sender the sender of the file that the message is about; empty if it is about none
     * @param lost the type of the message, as in {@link MessageSent}, if the fault has dropped it; otherwise empty
     * @param sstable the SSTable of the file that the message announces; empty if it announces none
     * @param bytes the length of that file
     */
    @JsonTypeName("fault-hit")
    record FaultHit(
            Duration at,
            NodeId node,
            NodeId to,
            String plan,
            String text,
            Optional<NodeId> sender,
            String table,
            int sequence,
            String lost,
            String sstable,
            long bytes,
            @ZeroIfAbsent int attempt)
            implements OfNode {
        public boolean isLoss() {
            return !lost.isEmpty();
        }

        @Override
        public Optional<String> logText() {
            return Optional.of("fault: " + text);
        }
    }

    /**
     * A fault was injected.
     *
     * @param fault its name in scenario files: {@code partition}
     * @param detail its target and severity, as reports show them
     * @param impact what it does to its target; {@code NONE} if it had no effect
     */
    @JsonTypeName("fault")
    record FaultStarted(
            Duration at, String fault, String detail, FaultTarget whom, Impact impact, Fault.Injection injection)
            implements RunEvent {
        /** Returns the record of this fault with the given end. */
        public RunResult.FaultRun toFaultRun(Duration end) {
            return new RunResult.FaultRun(fault, detail, at, end, whom, impact, injection);
        }

        @Override
        public Optional<String> logText() {
            return Optional.of("fault: " + fault + " " + detail);
        }
    }

    /**
     * A fault ended. The matching {@link FaultStarted} has the same name, detail and target. Only a lasting fault has this event.
     *
     * @param since the start of the fault, which distinguishes equal faults that overlap; empty for the oldest of them
     */
    @JsonTypeName("fault-ended")
    record FaultEnded(Duration at, String fault, String detail, FaultTarget whom, Optional<Duration> since)
            implements RunEvent {
        boolean isEndOf(FaultStarted start) {
            return fault.equals(start.fault())
                    && detail.equals(start.detail())
                    && whom.equals(start.whom())
                    && since.map(start.at()::equals).orElse(true);
        }

        @Override
        public Optional<String> logText() {
            return Optional.of("fault ended: " + fault + " " + detail);
        }
    }

    /**
     * The requests of one workload and consistency level that ended in an interval, if there were any. To get the
     * percentiles of several events, add their {@link #latencyCounts}.
     *
     * @param millis the length of the interval, which ends at {@code at}; five seconds at first, and of any length in a long run
     * @param unchecked the declared requests that may have failed or succeeded, because the network can time them out
     * @param longestMs the latency of the slowest request, successful or not, in milliseconds; 0 for declared traffic
     * @param errors {@code KIND:COUNT} for each kind of error
     * @param latencies a histogram: {@code MICROS:COUNT} for each bucket that is not empty, by ascending upper bound;
     *     empty for declared traffic
     */
    @JsonTypeName("requests")
    record RequestsCounted(
            Duration at,
            long millis,
            String workload,
            String level,
            long succeeded,
            long failed,
            long unchecked,
            long longestMs,
            List<String> errors,
            List<String> latencies)
            implements RunEvent {
        public RequestsCounted {
            errors = List.copyOf(errors);
            latencies = List.copyOf(latencies);
        }

        /**
         * Returns one event for each consistency level among the requests of one workload.
         *
         * @param unchecked 0 unless the requests are the declared traffic of a table, which has one level
         */
        public static List<RequestsCounted> of(
                Duration at, Duration interval, List<MeasuredRequest> requests, long unchecked) {
            return requests.stream()
                    .collect(Collectors.groupingBy(MeasuredRequest::level, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .map(levelRequests -> ofOneLevel(at, interval, levelRequests, unchecked))
                    .toList();
        }

        private static RequestsCounted ofOneLevel(
                Duration at, Duration interval, List<MeasuredRequest> requests, long unchecked) {
            var stats = RequestStats.of(requests, request -> true, unchecked);
            return new RequestsCounted(
                    at,
                    Math.max(1, interval.toMillis()),
                    requests.get(0).workload(),
                    requests.get(0).level().name(),
                    stats.succeeded(),
                    stats.failed(),
                    stats.unchecked(),
                    stats.max().orElse(Duration.ZERO).toMillis(),
                    count(requests.stream().filter(request -> !request.isSuccess()), MeasuredRequest::error),
                    count(requests.stream().filter(MeasuredRequest::hasLatency), RequestsCounted::bucketOf));
        }

        /**
         * Returns the upper bound of a latency's bucket, in microseconds. As in HdrHistogram, each doubling of the latency
         * is divided into 64 equal buckets, so a bucket is at most 1.6 % wide.
         */
        private static long bucketOf(MeasuredRequest request) {
            long micros = (request.latency().toNanos() + 999) / 1000;
            long width = Math.max(1, Long.highestOneBit(micros) / 64);
            return (micros + width - 1) / width * width;
        }

        private static <T extends Comparable<T>> List<String> count(
                Stream<MeasuredRequest> requests, Function<MeasuredRequest, T> value) {
            var counts = new TreeMap<T, Long>();
            requests.forEach(request -> counts.merge(value.apply(request), request.weight(), Long::sum));
            return counts.entrySet().stream()
                    .map(entry -> entry.getKey() + ":" + entry.getValue())
                    .toList();
        }

        /** Returns the number of failed requests by kind of error. */
        public SortedMap<String, Long> errorCounts() {
            return parse(errors, kind -> kind);
        }

        /** Returns the number of requests by the upper bound of their latency, in microseconds. */
        public SortedMap<Long, Long> latencyCounts() {
            return parse(latencies, Long::valueOf);
        }

        private static <T extends Comparable<T>> SortedMap<T, Long> parse(
                List<String> entries, Function<String, T> key) {
            var counts = new TreeMap<T, Long>();
            for (var entry : entries) {
                int colon = entry.indexOf(':');
                counts.put(key.apply(entry.substring(0, colon)), Long.valueOf(entry.substring(colon + 1)));
            }
            return counts;
        }
    }

    /** A node marked peers down, or up again. Exactly one of the two lists is empty. */
    @JsonTypeName("liveness")
    record LivenessChanged(Duration at, NodeId node, List<NodeId> down, List<NodeId> up) implements OfNode {
        public LivenessChanged {
            down = List.copyOf(down);
            up = List.copyOf(up);
        }

        /** Returns the names of the peers, separated by spaces. */
        public String peers() {
            return (down.isEmpty() ? up : down).stream().map(NodeId::value).collect(Collectors.joining(" "));
        }

        @Override
        public Optional<String> logText() {
            return Optional.of("marks " + peers() + (down.isEmpty() ? " up" : " down"));
        }
    }

    /**
     * A ring change is spreading through gossip.
     *
     * @param unaware the number of nodes that have not received the change yet, without stopped, drained and former members
     */
    @JsonTypeName("gossip")
    record GossipSpread(Duration at, long unaware) implements RunEvent {
        @Override
        public Optional<String> logText() {
            if (unaware == 0) {
                return Optional.of("topology change gossiped to all nodes");
            }
            return Optional.of("topology change not yet gossiped to " + unaware + (unaware == 1 ? " node" : " nodes"));
        }
    }

    /**
     * The utilization of a node's resources changed. The values are percentages, averaged over the {@code millis} before
     * {@code at}. They hold until the node's next such event, and are 0 before its first.
     */
    @JsonTypeName("utilization")
    record Utilization(Duration at, NodeId node, long millis, long cpu, long disk, long networkIn, long networkOut)
            implements OfNode {}

    /**
     * The postponed work of a node changed. The values hold until the node's next such event, and are 0 before its first.
     *
     * @param compactionBytes the bytes that compaction has yet to rewrite
     * @param hints the hints that the node stores
     */
    @JsonTypeName("backlog")
    record Backlog(Duration at, NodeId node, long compactionBytes, long hints) implements OfNode {}

    /** A sample of a node's live data, in bytes, which differs from its previous sample or its initial load. */
    @JsonTypeName("node-load")
    record LoadSampled(Duration at, NodeId node, long bytes) implements OfNode {}

    /** A node's effective ownership of the first keyspace, from 0 to 1, has changed. */
    @JsonTypeName("ownership")
    record OwnershipChanged(Duration at, NodeId node, double owns) implements OfNode {}

    /**
     * The ranges of the first keyspace that a node is about to gain have changed.
     *
     * @param bounds the left and the right token of each range
     */
    @JsonTypeName("pending")
    record PendingChanged(Duration at, NodeId node, List<String> bounds) implements OfNode {
        public PendingChanged {
            bounds = List.copyOf(bounds);
        }
    }

    /**
     * The part of the run to which a bound on latency or disk space was applied.
     *
     * @param expectation the name of the expectation
     * @param workload the only workload that counts; empty for all
     * @param level the only consistency level that counts; empty for all
     * @param otherSelectors the number of further selectors of requests, such as their type
     * @param periods the start and the end of each period
     */
    @JsonTypeName("bound")
    record BoundApplied(
            Duration at, String expectation, String workload, String level, int otherSelectors, List<Duration> periods)
            implements RunEvent {
        public BoundApplied {
            periods = List.copyOf(periods);
        }
    }

    /**
     * The process of a host ended by itself.
     *
     * @param change what happened: {@code had to restart}
     */
    @JsonTypeName("host")
    record HostChanged(Duration at, String host, String change) implements RunEvent {
        @Override
        public Optional<String> logText() {
            return Optional.of(host + " " + change);
        }
    }

    /**
     * A client received the response to a CQL statement, or gave up. The log shows the
     * statements that concern a whole table.
     *
     * @param row the id of the row that the statement changes; empty if it concerns a whole table
     * @param outcome {@code ok}; {@code invalid} or {@code rejected} if the statement had no effect; or {@code unknown}.
     *     A {@code cql} step has {@code ok} or the name of its error.
     * @param result the rows of a read, or the error
     */
    @JsonTypeName("statement")
    record StatementEnded(
            Duration at,
            NodeId node,
            Duration started,
            String cql,
            Optional<Integer> row,
            String outcome,
            String result)
            implements OfNode {
        @Override
        public Optional<String> logText() {
            return row.isPresent() ? Optional.empty() : Optional.of(cql + ": " + outcome + formatDetails(result));
        }
    }

    /**
     * A step with a {@code key} sent its request to a coordinator.
     *
     * @param request the number of the request in the run, from 1
     */
    @JsonTypeName("request")
    record RequestSent(Duration at, NodeId node, int request, String action, String key, String text)
            implements OfNode {
        @Override
        public Optional<String> logText() {
            return Optional.of("request " + request + ": " + text);
        }
    }

    /** The request of a {@code read} or {@code write} step ended. */
    @JsonTypeName("response")
    record RequestEnded(Duration at, NodeId node, int request, boolean succeeded, String result) implements OfNode {
        @Override
        public Optional<String> logText() {
            return Optional.of("request " + request + (succeeded ? " succeeded: " : " failed: ") + result);
        }
    }

    /**
     * An invariant check failed. The verdict has all fields of the violation.
     *
     * @param problem the kind of the violation
     */
    @JsonTypeName("violation")
    record InvariantViolated(
            Duration at, String invariant, String detail, ViolationKind problem, String headline, List<NodeId> nodes)
            implements RunEvent {
        public InvariantViolated {
            nodes = List.copyOf(nodes);
        }

        public InvariantViolated(Duration at, String invariant, Violation violation) {
            this(at, invariant, violation.message(), violation.kind(), violation.headline(), violation.nodes());
        }

        @Override
        public Optional<String> logText() {
            return Optional.of("check failed: " + invariant + ": " + detail);
        }

        @Override
        public Optional<String> briefText() {
            return Optional.of("check failed: " + invariant + ": " + headline);
        }
    }

    /**
     * An event of unknown type. Runs never emit one: the reader of {@code events.ndjson} returns it for a line that
     * matches no other record, such as a line written by a later version.
     *
     * @param fields the line's fields, keyed by their JSON names
     */
    record Untyped(Duration at, String kind, Optional<NodeId> subject, SortedMap<String, String> fields)
            implements RunEvent {
        public Untyped {
            fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        }

        @Override
        public Optional<String> logText() {
            var fieldTexts = fields.entrySet().stream()
                    .filter(field -> !field.getKey().equals("plan"))
                    .map(field -> describe(field.getKey(), field.getValue()));
            return Optional.of(kind.replace('-', ' ') + formatDetails(fieldTexts.toArray(String[]::new)));
        }

        private static String describe(String name, String value) {
            boolean isSize = name.startsWith("bytes") && value.matches("\\d{1,18}");
            return name.replace('_', ' ') + " " + (isSize ? Amounts.bytes(Long.parseLong(value)) : value);
        }
    }

    /** Joins the non-empty parts and puts them in parentheses. */
    private static String formatSession(String operation, NodeId peer, int attempt) {
        return operation + ": session with " + peer + (attempt == 0 ? "" : " (attempt " + (attempt + 1) + ")");
    }

    private static String formatDetails(String... parts) {
        var text = Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private static String formatCount(String label, long count) {
        return count == 0 ? "" : label + " " + count;
    }

    private static String formatSize(String label, long bytes) {
        return bytes == 0 ? "" : label + " " + Amounts.bytes(bytes);
    }
}
