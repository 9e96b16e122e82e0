package io.ringsim.runtime.linearizability;

import io.ringsim.runtime.linearizability.HistoryChecker.Failure;
import io.ringsim.runtime.linearizability.HistoryChecker.ValueFormat;
import io.ringsim.runtime.linearizability.OrderSearch.Verdict;
import io.ringsim.runtime.linearizability.RecordedCall.Moment;
import io.ringsim.runtime.linearizability.RecordedCall.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text that explains why a partition of a history is not linearizable, or is undecided.
 *
 * @param key the key of the partition, if the model has keys
 */
record HistoryReport<S, C>(HistoryPartition<S, C> partition, Optional<Object> key, ValueFormat format) {
    private static final int MAX_LISTED = 4;
    private static final int MAX_TEXT_LENGTH = 70;
    private static final int CHARACTERS_PER_EVENT = 3; // the scale of the bars of a timeline

    String describeUndecided(int stateLimit) {
        return "the search" + keyPhrase() + " reached its limit of " + stateLimit + " states, with "
                + pluralize(partition.returnedCalls.size(), "completed call") + " and "
                + pluralize(partition.callsWith(Outcome.UNKNOWN).size(), "unknown outcome")
                + ". It found no order that includes "
                + partition.stuckCall().describe(format) + ", which returned "
                + abbreviate(partition.stuckCall().result()) + " at "
                + formatSeconds(partition.stuckCall().end())
                + " s. That need not be a bug.\nUse more keys or fewer concurrent clients, wait longer after a timeout,"
                + " call failed() for calls that certainly had no effect, or raise history.stateLimit(states).";
    }

    /**
     * Shrinks the violation, and describes the conflicting calls. The calls that their results depend on are shown as
     * context, unless there are too many or the conflict summarizes earlier calls.
     */
    Failure explainViolation() {
        var conflict = partition.shrink();
        var causes = conflict.earlierCallCount() > 0 ? List.<RecordedCall<C>>of() : findCauses(conflict.calls());
        var contextCalls = causes.size() > MAX_LISTED ? List.<RecordedCall<C>>of() : causes;
        var times = moments(HistoryPartition.concat(conflict.calls(), contextCalls)).stream()
                .filter(moment -> !moment.equals(Moment.NEVER))
                .map(Moment::time)
                .toList();
        return new Failure(/* isUndecided= */ false, describe(conflict, contextCalls), times);
    }

    private String describe(HistoryPartition.Conflict<C> conflict, List<RecordedCall<C>> contextCalls) {
        var calls = conflict.calls();
        var subject = (calls.size() == 1 ? "this call" : "these " + calls.size() + " calls")
                + keyPhrase()
                + (calls.size() == 1 ? " cannot have its result" : " cannot be ordered");
        var notes = describeAllowedResults(calls) + describeFailedCalls();
        if (conflict.earlierCallCount() > 0) {
            var earlierSearch =
                    partition.searchRequiring(partition.returnedCalls.subList(0, conflict.earlierCallCount()));
            var state = earlierSearch.verdict == Verdict.LINEARIZABLE
                    ? ", which can end in state " + abbreviate(earlierSearch.finalState())
                    : "";
            int unknownCount = partition.callsWith(Outcome.UNKNOWN).size();
            return "after " + pluralize(conflict.earlierCallCount(), "earlier call") + state + ", " + subject
                    + (unknownCount == 0 ? "" : ", even with " + pluralize(unknownCount, "unknown outcome")) + ".\n\n"
                    + drawTimeline(calls, contextCalls) + notes;
        }
        int otherCount = partition.calls.size() - calls.size();
        return subject + (otherCount == 0 ? "" : ", even without the results of " + pluralize(otherCount, "other call"))
                + ".\n\n" + drawTimeline(calls, contextCalls) + notes;
    }

    /** Returns the other calls that the results of a conflict depend on, such as a write that timed out and was read. */
    private List<RecordedCall<C>> findCauses(List<RecordedCall<C>> conflict) {
        var causes = new LinkedHashSet<RecordedCall<C>>();
        for (var omitted : conflict) {
            var rest = new ArrayList<>(conflict);
            rest.remove(omitted);
            causes.addAll(partition.searchRequiring(rest).usedCalls());
        }
        conflict.forEach(causes::remove);
        return List.copyOf(causes);
    }

    /**
     * Returns a note on the results that the model allows for the call at which the search got stuck, or an empty
     * string if that call is not part of the conflict. The note also points out two likely mistakes in a test: a result
     * of the wrong type, and a result that prints like an allowed one but is not equal to it.
     */
    private String describeAllowedResults(List<RecordedCall<C>> conflictCalls) {
        var call = partition.stuckCall();
        var allowedResults = partition.search.allowedResults();
        if (!conflictCalls.contains(call)) {
            return "";
        }
        var sentence =
                "\nFor " + call.describe(format) + ", the model allows " + formatList(allowedResults, " or ") + ".";
        var types = allowedResults.stream()
                .flatMap(allowedValue -> valueTypeName(allowedValue).stream())
                .toList();
        var recordedType = valueTypeName(call.result());
        boolean hasUnexpectedType = recordedType.isPresent() && !types.contains(recordedType.get());
        if (hasUnexpectedType && !types.isEmpty()) {
            return sentence + " The recorded value is of type " + recordedType.get() + ", and the model's of type "
                    + types.get(0) + ".";
        }
        var recordedText = format.text(call.result());
        boolean looksEqual = recordedText.length() <= MAX_TEXT_LENGTH
                && allowedResults.stream().map(format::text).anyMatch(recordedText::equals);
        return sentence + (looksEqual ? " The recorded result looks the same, but equals returns false." : "");
    }

    /**
     * Returns the simple class name of a result, or of its content if it is an {@code Optional}. Returns empty if there
     * is no value, and for collections and maps, which can be equal even if their classes differ.
     */
    private static Optional<String> valueTypeName(@Nullable Object result) {
        Optional<?> value = result instanceof Optional<?> optional ? optional : Optional.ofNullable(result);
        return value.filter(content -> !(content instanceof Collection || content instanceof Map))
                .map(content -> content.getClass().getSimpleName());
    }

    /** Returns a hint if the history would be linearizable had some calls not been marked as failed. */
    private String describeFailedCalls() {
        var failedCalls = partition.callsWith(Outcome.FAILED);
        if (failedCalls.isEmpty()) {
            return "";
        }
        var search = partition.search(partition.returnedCalls, call -> call.outcome() != Outcome.RETURNED);
        var descriptions = search.usedCalls().stream()
                .filter(failedCalls::contains)
                .map(call -> call.describe(format))
                .toList();
        return descriptions.isEmpty()
                ? ""
                : "\nThe results are correct if " + formatList(descriptions, " and ")
                        + " took effect despite failed().";
    }

    /** Draws the calls in the order of their starts. The bars show the order of the events, and are not to scale. */
    private String drawTimeline(List<RecordedCall<C>> conflict, List<RecordedCall<C>> causes) {
        var calls = HistoryPartition.concat(conflict, causes);
        calls.sort(Comparator.comparingInt(call -> call.start().sequence()));
        var moments = moments(calls);
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("client", "call", "result", "start (s)", "end (s)", ""));
        for (var call : calls) {
            boolean isOpen = call.outcome() == Outcome.UNKNOWN;
            int from = CHARACTERS_PER_EVENT * moments.indexOf(call.start());
            int to = CHARACTERS_PER_EVENT * moments.indexOf(call.end());
            var bar = " ".repeat(from) + "[" + "-".repeat(to - from - 1) + (isOpen ? ">" : "]");
            rows.add(List.of(
                    call.client(),
                    abbreviate(call.call()),
                    isOpen ? "unknown" : abbreviate(call.result()),
                    formatSeconds(call.start()),
                    isOpen ? "" : formatSeconds(call.end()),
                    bar + (causes.contains(call) ? "  (for context)" : "")));
        }
        return formatTable(rows);
    }

    private List<Moment> moments(List<RecordedCall<C>> calls) {
        return calls.stream()
                .flatMap(call -> Stream.of(call.start(), call.end()))
                .sorted(Comparator.comparingInt(Moment::sequence))
                .toList();
    }

    private static String formatTable(List<List<String>> rows) {
        var rowFormat = new StringBuilder();
        for (int i = 0; i < rows.get(0).size(); i++) {
            int column = i;
            int width = rows.stream().mapToInt(row -> row.get(column).length()).reduce(1, Math::max);
            rowFormat.append("  %-").append(width).append('s');
        }
        var table = new StringBuilder();
        for (var row : rows) {
            var line = String.format(Locale.ROOT, rowFormat.toString(), row.toArray());
            table.append(line.stripTrailing()).append('\n');
        }
        return table.toString();
    }

    private String keyPhrase() {
        return key.map(presentKey -> " on key " + abbreviate(presentKey)).orElse("");
    }

    /** Abbreviates a long value in the middle, because two states of a log or queue usually differ at their ends. */
    private String abbreviate(@Nullable Object value) {
        var text = format.text(value);
        if (text.length() <= MAX_TEXT_LENGTH) {
            return text;
        }
        var fullText = String.valueOf(value);
        var end = fullText.substring(Math.max(0, fullText.length() - MAX_TEXT_LENGTH / 2));
        return text.substring(0, MAX_TEXT_LENGTH / 2) + "..." + format.text(end);
    }

    private static String formatSeconds(Moment moment) {
        return String.format(Locale.ROOT, "%.6f", moment.time().toNanos() / 1e9);
    }

    private static String pluralize(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private String formatList(Collection<?> values, String conjunction) {
        var omittedSuffix = values.size() > MAX_LISTED ? conjunction + (values.size() - MAX_LISTED) + " more" : "";
        return values.stream()
                .limit(MAX_LISTED)
                .map(this::abbreviate)
                .collect(Collectors.joining(conjunction, "", omittedSuffix));
    }
}
