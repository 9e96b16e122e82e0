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
    private static final int MAX_TEXT = 70;
    private static final int BAR_STEP = 3; // characters from one event to the next

    String undecided(int stateLimit) {
        return "the search" + onKey() + " reached its limit of " + stateLimit + " states, with "
                + count(partition.returned.size(), "completed call") + " and "
                + count(partition.with(Outcome.UNKNOWN).size(), "unknown outcome")
                + ". It found no order that includes "
                + partition.stuckCall().describe(format) + ", which returned "
                + text(partition.stuckCall().result()) + " at "
                + seconds(partition.stuckCall().end())
                + " s. That need not be a bug.\nUse more keys or fewer concurrent clients, wait longer after a timeout,"
                + " call failed() for calls that certainly had no effect, or raise history.stateLimit(states).";
    }

    Failure violation() {
        var conflict = partition.shrink();
        var causes = conflict.earlier() > 0 ? List.<RecordedCall<C>>of() : causes(conflict.calls());
        var context = causes.size() > MAX_LISTED ? List.<RecordedCall<C>>of() : causes;
        var times = moments(HistoryPartition.concat(conflict.calls(), context)).stream()
                .filter(moment -> !moment.equals(Moment.NEVER))
                .map(Moment::time)
                .toList();
        return new Failure(false, describe(conflict, context), times);
    }

    private String describe(HistoryPartition.Conflict<C> conflict, List<RecordedCall<C>> context) {
        var calls = conflict.calls();
        var subject = (calls.size() == 1 ? "this call" : "these " + calls.size() + " calls")
                + onKey()
                + (calls.size() == 1 ? " cannot have its result" : " cannot be ordered");
        var notes = allowedResults(calls) + failedCalls();
        if (conflict.earlier() > 0) {
            var before = partition.requiring(partition.returned.subList(0, conflict.earlier()));
            var state = before.verdict == Verdict.LINEARIZABLE
                    ? ", which can end in state " + text(before.finalState())
                    : "";
            int unknown = partition.with(Outcome.UNKNOWN).size();
            return "after " + count(conflict.earlier(), "earlier call") + state + ", " + subject
                    + (unknown == 0 ? "" : ", even with " + count(unknown, "unknown outcome")) + ".\n\n"
                    + timeline(calls, context) + notes;
        }
        int others = partition.calls.size() - calls.size();
        return subject + (others == 0 ? "" : ", even without the results of " + count(others, "other call")) + ".\n\n"
                + timeline(calls, context) + notes;
    }

    /** Returns the other calls that the results of a conflict depend on, such as a write that timed out and was read. */
    private List<RecordedCall<C>> causes(List<RecordedCall<C>> conflict) {
        var causes = new LinkedHashSet<RecordedCall<C>>();
        for (var omitted : conflict) {
            var rest = new ArrayList<>(conflict);
            rest.remove(omitted);
            causes.addAll(partition.requiring(rest).usedCalls());
        }
        conflict.forEach(causes::remove);
        return List.copyOf(causes);
    }

    private String allowedResults(List<RecordedCall<C>> shown) {
        var call = partition.stuckCall();
        var allowed = partition.search.allowedResults();
        if (!shown.contains(call)) {
            return "";
        }
        var sentence = "\nFor " + call.describe(format) + ", the model allows " + list(allowed, " or ") + ".";
        var types = allowed.stream()
                .flatMap(allowedValue -> type(allowedValue).stream())
                .toList();
        var actual = type(call.result());
        if (actual.isPresent() && !types.isEmpty() && !types.contains(actual.get())) {
            return sentence + " The recorded value is of type " + actual.get() + ", and the model's of type "
                    + types.get(0) + ".";
        }
        var recorded = format.text(call.result());
        boolean looksEqual = recorded.length() <= MAX_TEXT
                && allowed.stream().map(format::text).anyMatch(recorded::equals);
        return sentence + (looksEqual ? " The recorded result looks the same, but equals returns false." : "");
    }

    /** Returns the type of a result's value, if values of other types cannot be equal to that value. */
    private static Optional<String> type(@Nullable Object result) {
        Optional<?> value = result instanceof Optional<?> optional ? optional : Optional.ofNullable(result);
        return value.filter(content -> !(content instanceof Collection || content instanceof Map))
                .map(content -> content.getClass().getSimpleName());
    }

    private String failedCalls() {
        var failed = partition.with(Outcome.FAILED);
        var effective = failed.isEmpty()
                ? failed
                : partition.search(partition.returned, call -> call.outcome() != Outcome.RETURNED).usedCalls().stream()
                        .filter(failed::contains)
                        .toList();
        var descriptions = effective.stream().map(call -> call.describe(format)).toList();
        return effective.isEmpty()
                ? ""
                : "\nThe results are correct if " + list(descriptions, " and ") + " took effect despite failed().";
    }

    /** Draws the calls in the order of their starts. The bars show the order of the events, and are not to scale. */
    private String timeline(List<RecordedCall<C>> conflict, List<RecordedCall<C>> causes) {
        var calls = HistoryPartition.concat(conflict, causes);
        calls.sort(Comparator.comparingInt(call -> call.start().sequence()));
        var moments = moments(calls);
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("client", "call", "result", "start (s)", "end (s)", ""));
        for (var call : calls) {
            boolean isOpen = call.outcome() == Outcome.UNKNOWN;
            int from = BAR_STEP * moments.indexOf(call.start());
            int to = BAR_STEP * moments.indexOf(call.end());
            var bar = " ".repeat(from) + "[" + "-".repeat(to - from - 1) + (isOpen ? ">" : "]");
            rows.add(List.of(
                    call.client(),
                    text(call.call()),
                    isOpen ? "unknown" : text(call.result()),
                    seconds(call.start()),
                    isOpen ? "" : seconds(call.end()),
                    bar + (causes.contains(call) ? "  (for context)" : "")));
        }
        return table(rows);
    }

    private List<Moment> moments(List<RecordedCall<C>> calls) {
        return calls.stream()
                .flatMap(call -> Stream.of(call.start(), call.end()))
                .sorted(Comparator.comparingInt(Moment::sequence))
                .toList();
    }

    private static String table(List<List<String>> rows) {
        var rowFormat = new StringBuilder();
        for (int i = 0; i < rows.get(0).size(); i++) {
            int column = i;
            int width = rows.stream().mapToInt(row -> row.get(column).length()).reduce(1, Math::max);
            rowFormat.append("  %-").append(width).append('s');
        }
        return rows.stream()
                .map(row -> String.format(Locale.ROOT, rowFormat.toString(), row.toArray())
                                .stripTrailing() + "\n")
                .collect(Collectors.joining());
    }

    private String onKey() {
        return key.map(presentKey -> " on key " + text(presentKey)).orElse("");
    }

    /** Abbreviates a long value in the middle, because logs and queues differ at their ends. */
    private String text(@Nullable Object value) {
        var text = format.text(value);
        if (text.length() <= MAX_TEXT) {
            return text;
        }
        var whole = String.valueOf(value);
        var end = whole.substring(Math.max(0, whole.length() - MAX_TEXT / 2));
        return text.substring(0, MAX_TEXT / 2) + "..." + format.text(end);
    }

    private static String seconds(Moment moment) {
        return String.format(Locale.ROOT, "%.6f", moment.time().toNanos() / 1e9);
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private String list(Collection<?> values, String conjunction) {
        var omittedSuffix = values.size() > MAX_LISTED ? conjunction + (values.size() - MAX_LISTED) + " more" : "";
        return values.stream()
                .limit(MAX_LISTED)
                .map(this::text)
                .collect(Collectors.joining(conjunction, "", omittedSuffix));
    }
}
