package io.ringsim.workload;

import io.ringsim.ring.NodeId;
import io.ringsim.workload.Attempt.Failure;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.Attempt.Open;
import io.ringsim.workload.Attempt.Refused;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Formats histories in the EDN format of Jepsen's checkers: one line for the arrival and one for the final outcome of each
 * request. Values are {@code [key value]} tuples, as in {@code jepsen.independent}; a deletion writes {@code nil}.
 *
 * <p>A Jepsen process has one open operation at a time, and ends at its first indeterminate one. Each operation therefore
 * takes the lowest process number that is free.
 */
public final class Edn {
    /** Jepsen's outcome for an operation whose effect is unknown. */
    private static final String INDETERMINATE = ":info";

    /**
     * A request with all its attempts.
     *
     * @param firstKey the offset that is added to the workload's key indexes, so that keys are unique across workloads
     * @param measured empty for a final read, the second write of a batch, and a request without a final outcome
     */
    private record Entry(Workload workload, int firstKey, Optional<MeasuredRequest> measured, List<Attempt> attempts) {
        Optional<Attempt> lastAttempt() {
            return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.get(attempts.size() - 1));
        }

        Optional<WorkloadRequest> content() {
            return lastAttempt().map(Attempt::request).or(() -> measured.flatMap(MeasuredRequest::content));
        }

        RequestType type() {
            return measured.map(MeasuredRequest::type)
                    .orElseGet(() -> RequestType.of(content().orElseThrow()));
        }

        boolean isFinalRead() {
            return content()
                    .filter(request -> request.number() > workload.requests())
                    .isPresent();
        }

        Duration began() {
            return measured.map(MeasuredRequest::arrival)
                    .orElseGet(() -> attempts.get(0).began());
        }

        Optional<Duration> ended() {
            return measured.map(MeasuredRequest::ended)
                    .or(() -> lastAttempt()
                            .filter(attempt -> attempt.result() != Open.INSTANCE)
                            .map(Attempt::ended));
        }

        /** Returns Jepsen's type of the completion. A failed write is indeterminate unless all attempts were refused. */
        String outcome() {
            boolean isSuccess = measured.map(MeasuredRequest::isSuccess)
                    .orElseGet(() -> lastAttempt().orElseThrow().result().isSuccess());
            if (isSuccess) {
                return ":ok";
            }
            boolean wasRefused =
                    content().isPresent() && attempts.stream().allMatch(attempt -> attempt.result() instanceof Refused);
            return type().isRead() || wasRefused ? ":fail" : INDETERMINATE;
        }
    }

    private record Line(Duration at, Entry entry, int process, boolean isInvocation) {}

    private Edn() {}

    /** Returns the lines of one file for all workloads, without line breaks. They are formatted on demand. */
    public static Stream<String> formatLines(List<History> histories) {
        var lines = new ArrayList<Line>();
        var pendingCompletions = new PriorityQueue<Line>(Comparator.comparing(Line::at));
        var freeProcesses = new PriorityQueue<Integer>();
        int processCount = 0;
        for (var entry : entries(histories)) {
            while (!pendingCompletions.isEmpty()
                    && pendingCompletions.element().at().compareTo(entry.began()) <= 0) {
                freeProcesses.add(pendingCompletions.remove().process());
            }
            int process = freeProcesses.isEmpty() ? processCount++ : freeProcesses.remove();
            lines.add(new Line(entry.began(), entry, process, /* isInvocation= */ true));

            var end = entry.ended();
            if (end.isPresent()) {
                var completion = new Line(end.get(), entry, process, /* isInvocation= */ false);
                lines.add(completion);
                // The process of an indeterminate operation is never freed.
                if (!entry.outcome().equals(INDETERMINATE)) {
                    pendingCompletions.add(completion);
                }
            }
        }
        lines.sort(Comparator.comparing(Line::at));
        return IntStream.range(0, lines.size()).mapToObj(index -> formatLine(index, lines.get(index)));
    }

    private static List<Entry> entries(List<History> histories) {
        var entries = new ArrayList<Entry>();
        int firstKey = 0;
        for (var history : histories) {
            entries.addAll(entriesOf(history, firstKey));
            firstKey += history.keys().size();
        }
        entries.sort(Comparator.comparing(Entry::began));
        return entries;
    }

    /** Joins the requests of a history with their attempts. The attempts without a measured request come last. */
    private static List<Entry> entriesOf(History history, int firstKey) {
        var attemptsByRequest = new LinkedHashMap<Long, List<Attempt>>();
        for (var attempt : history.attempts()) {
            attemptsByRequest
                    .computeIfAbsent(attempt.request().number(), any -> new ArrayList<>(1))
                    .add(attempt);
        }

        var entries = new ArrayList<Entry>();
        for (var request : history.requests()) {
            if (request.standsFor() > 0) {
                continue; // a weighted copy was never sent
            }
            var attempts = request.content()
                    .map(content -> attemptsByRequest.remove(content.number()))
                    .orElse(List.of());
            entries.add(new Entry(history.workload(), firstKey, Optional.of(request), attempts));
        }
        for (var attempts : attemptsByRequest.values()) {
            entries.add(new Entry(history.workload(), firstKey, Optional.empty(), attempts));
        }
        return entries;
    }

    private static String formatLine(int index, Line line) {
        var entry = line.entry();
        var function = formatFunction(entry);
        var value = entry.content()
                .map(content -> "[" + (entry.firstKey() + content.key()) + " " + formatValue(line, content) + "]")
                .orElse("nil");
        return "{:index " + index + ", :time " + line.at().toNanos() + ", :type "
                + (line.isInvocation() ? ":invoke" : entry.outcome()) + ", :process " + line.process() + ", :f "
                + function + ", :value " + value + (line.isInvocation() ? "" : formatDetails(entry))
                + (entry.isFinalRead() ? ", :final true}" : "}");
    }

    private static String formatFunction(Entry entry) {
        if (entry.content().isEmpty()) {
            return ":other";
        }
        return entry.type().isRead() ? ":read" : ":write";
    }

    private static String formatValue(Line line, WorkloadRequest content) {
        if (content instanceof Write write) {
            return write.version().isDeletion()
                    ? "nil"
                    : Long.toString(write.version().number());
        }
        if (line.isInvocation()) {
            return "nil";
        }
        var result = line.entry().lastAttempt().map(Attempt::result).orElse(Open.INSTANCE);
        return result instanceof Found found && found.value() != Found.NOTHING ? Long.toString(found.value()) : "nil";
    }

    private static String formatDetails(Entry entry) {
        var level = entry.measured()
                .map(MeasuredRequest::level)
                .orElseGet(() -> entry.content().orElseThrow().level());
        return ", :level :" + level.name().toLowerCase(Locale.ROOT)
                + entry.lastAttempt().map(Edn::formatResponse).orElse("")
                + entry.measured().map(Edn::formatMeasurement).orElse("");
    }

    private static String formatResponse(Attempt attempt) {
        var replicas =
                attempt.replicas().stream().map(NodeId::value).map(Edn::quote).collect(Collectors.joining(" "));
        return ", :node " + quote(attempt.coordinator().value())
                + (attempt.result() instanceof Failure failure
                        ? ", :error " + quote(failure.reason())
                        : ", :replicas [" + replicas + "]");
    }

    private static String formatMeasurement(MeasuredRequest request) {
        return ", :workload " + quote(request.workload()) + ", :request "
                + quote(request.type().toString()) + ", :datacenter " + quote(request.datacenter()) + ", :retries "
                + request.retries() + (request.isSuccess() ? "" : ", :error-kind :" + request.error());
    }

    private static String quote(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
