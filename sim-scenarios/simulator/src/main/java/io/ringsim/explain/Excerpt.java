package io.ringsim.explain;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.KeyRequests;
import io.ringsim.explain.KeyHistory.Entry;
import io.ringsim.explain.KeyHistory.Focus;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.explain.KeyHistory.Mark;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the events that explain the first failure of a history. It reads the fields of the {@link Violation} and of
 * the events, and never their text.
 */
final class Excerpt {
    /** With the heading and the legend, this fills one screen. */
    private static final int EVENTS_MAX = 18;

    /** The limit for the causes, and for the events of the lost data, so that neither crowds out the rest. */
    private static final int SHARE = 7;

    /** The limit for the faults and operations that are in progress at the start. */
    private static final int EARLIER_MAX = 2;

    /** The number of metadata entries before a failed assertion that its probes cannot crowd out. */
    private static final int ENTRIES_MAX = 3;

    private static final Set<ViolationKind> OF_COUNTERS =
            EnumSet.of(ViolationKind.INCREMENT_MISSED, ViolationKind.INCREMENT_REPEATED);
    private static final Set<ConsistencyLevel> QUORUMS =
            EnumSet.of(ConsistencyLevel.QUORUM, ConsistencyLevel.LOCAL_QUORUM, ConsistencyLevel.EACH_QUORUM);
    private static final Set<Kind> CAUSES = EnumSet.of(Kind.FAULT, Kind.OPERATION, Kind.RESTARTED, Kind.STREAMED);
    private static final Set<Kind> ROUTINE =
            EnumSet.of(Kind.SENT, Kind.SYNCED, Kind.FLUSHED, Kind.COMPACTED, Kind.PROMISED);

    /** The indexes of a request's first and last event. */
    private record Span(int from, int to) {}

    private final List<DraftEvent> events;

    /** The index of the failure. */
    private final int last;

    private final Map<Integer, Focus> chosen = new TreeMap<>();

    private Excerpt(List<DraftEvent> events, int last) {
        this.events = events;
        this.last = last;
    }

    /** Returns the events, of which the chosen ones have a {@link Focus}. Without a failure these are the last ones. */
    static List<Entry> mark(List<DraftEvent> events) {
        int failure = events.stream().map(event -> event.kind).toList().indexOf(Kind.FAILED);
        var excerpt = new Excerpt(events, failure);
        if (failure < 0) {
            excerpt.show(excerpt.where(0, events.size(), any -> true), events.size(), EVENTS_MAX);
        } else {
            excerpt.explain(events.get(failure).violation.orElseThrow());
        }
        return IntStream.range(0, events.size())
                .mapToObj(i -> events.get(i).toEntry(Optional.ofNullable(excerpt.chosen.get(i))))
                .toList();
    }

    private void explain(Violation violation) {
        var named = named(violation);
        chosen.put(last, Focus.CONTEXT);
        named.forEach(span -> chosen.put(span.from(), Focus.CONTEXT));
        named.forEach(span -> chosen.put(span.to(), Focus.NAMED));
        // An assertion fails at the event that is wrong, so no earlier event is the suspect.
        var suspect = named.stream()
                .findFirst()
                .filter(span -> !violation.isOfAssertion() && (named.size() > 1 || has(span, Kind.ANSWERED)));
        var contradicted = named.stream()
                .reduce((first, second) -> second)
                .filter(span -> has(span, Kind.ANSWERED) && (named.size() > 1 || !isRead(span)));
        var timestamp = contradicted.flatMap(this::timestamp);
        int end = suspect.filter(span -> named.size() > 1 || isRead(span))
                .map(Span::to)
                .orElse(last);
        int start = contradicted.map(Span::from).orElseGet(() -> lastReadBefore(end));
        // The counter shares its key with the register of the conditional writes.
        boolean isOfCounter = OF_COUNTERS.contains(violation.kind());
        var decisive = where(start, end, event -> isLoss(event, timestamp) && (event.hasCounter || !isOfCounter))
                .filter(loss -> !isRestored(loss, end))
                .max(Integer::compare)
                .or(() -> suspect.map(Span::to));
        decisive.ifPresent(index -> chosen.put(index, Focus.DECISIVE));

        int center = decisive.orElse(last);
        var since = events.get(start).at;
        Predicate<DraftEvent> isNotable = event -> !ROUTINE.contains(event.kind);
        Predicate<DraftEvent> hasTheData = event -> timestamp.isPresent() && event.timestamp.equals(timestamp);
        show(where(0, start, event -> event.until.orElse(since).compareTo(since) > 0), start, EARLIER_MAX);
        show(where(start, last, event -> CAUSES.contains(event.kind) || isLoss(event, timestamp)), center, SHARE);
        if (violation.isOfAssertion()) {
            show(where(start, last, event -> event.kind == Kind.CHOSEN), last, ENTRIES_MAX);
        }
        show(where(start, last, isNotable.and(hasTheData)), start, SHARE);
        show(named.stream().flatMap(span -> where(span.from(), span.to(), isNotable)), center, EVENTS_MAX);
        show(where(start, last, isNotable), center, contradicted.isPresent() ? 0 : EVENTS_MAX);
    }

    /** Returns what the failure names: first what went wrong, and last what that contradicts. */
    private List<Span> named(Violation violation) {
        var named = new ArrayList<Span>();
        violation.requests().forEach(request -> find(request).ifPresent(named::add));
        where(0, last, event -> event.epoch.filter(violation.epochs()::contains).isPresent())
                .forEach(entry -> named.add(0, new Span(entry, entry)));
        return named;
    }

    /** Finds the first request that the coordinator received after it was sent. A range read has only a response. */
    private Optional<Span> find(RequestRef request) {
        Predicate<DraftEvent> isAtCoordinator =
                event -> event.request.isPresent() && event.node.equals(Optional.of(request.coordinator()));
        Predicate<DraftEvent> isFirstEvent =
                event -> event.kind == Kind.REQUESTED || event.is(KeyRequests.Type.RANGE_READ);
        return where(0, last, isAtCoordinator.and(isFirstEvent).and(event -> event.at.compareTo(request.sent()) >= 0))
                .findFirst()
                .map(this::span);
    }

    /** Pairs a request with its response: the next one of the same type and coordinator. */
    private Span span(int index) {
        var requestEvent = events.get(index);
        var type = requestEvent.request.map(KeyRequests.Request::type).orElseThrow();
        var responses = where(
                index,
                last,
                event -> event.kind == Kind.ANSWERED && event.node.equals(requestEvent.node) && event.is(type));
        return new Span(index, responses.findFirst().orElse(index));
    }

    private boolean has(Span span, Kind end) {
        return events.get(span.to()).kind == end;
    }

    /** Returns the timestamp of a request's data. The response to a conditional write has only the previous value. */
    private Optional<Long> timestamp(Span request) {
        var response = events.get(request.to());
        if (!response.is(KeyRequests.Type.CONDITIONAL_WRITE)) {
            return response.timestamp;
        }
        return where(request.from(), request.to(), event -> event.proposer.equals(response.node))
                .max(Integer::compare)
                .map(events::get)
                .orElse(response)
                .timestamp;
    }

    private boolean isRead(Span request) {
        var event = events.get(request.to());
        return event.is(KeyRequests.Type.READ) || event.is(KeyRequests.Type.RANGE_READ);
    }

    /** Returns the last successful quorum read before an event, or else the first event. */
    private int lastReadBefore(int suspect) {
        Predicate<DraftEvent> isAtQuorum =
                event -> QUORUMS.contains(event.request.orElseThrow().level());
        return where(0, suspect, event -> event.isSuccess && event.is(KeyRequests.Type.READ) && isAtQuorum.test(event))
                .max(Integer::compare)
                .orElse(0);
    }

    /** Returns whether a replica loses or misses the data that has the timestamp, or any data if that is unknown. */
    private static boolean isLoss(DraftEvent event, Optional<Long> timestamp) {
        int order = timestamp
                .flatMap(wanted -> event.timestamp.map(other -> other.compareTo(wanted)))
                .orElse(0);
        return switch (event.kind) {
            case LOST, CLEANED -> order == 0 || (order > 0 && event.holds.isPresent());
            case UNHINTED -> order == 0 && timestamp.isPresent();
            case STREAMED -> event.isEmpty;
            default -> order == 0 && (event.has(Mark.TOMBSTONE_PURGED) || event.has(Mark.TOMBSTONE_OMITTED));
        };
    }

    /** Returns whether the node of a loss stores the same data again before the end. */
    private boolean isRestored(int loss, int end) {
        var lost = events.get(loss);
        return lost.kind == Kind.LOST
                && where(
                                loss + 1,
                                end,
                                event -> event.kind != Kind.LOST
                                        && event.holds.isPresent()
                                        && event.node.equals(lost.node)
                                        && event.value.equals(lost.value))
                        .findAny()
                        .isPresent();
    }

    /** Chooses up to {@code limit} more events, those nearest to the center first. */
    private void show(Stream<Integer> indexes, int center, int limit) {
        indexes.filter(index -> !chosen.containsKey(index))
                .distinct()
                .sorted(Comparator.comparingInt(index -> Math.abs(index - center)))
                .limit(Math.max(0, Math.min(limit, EVENTS_MAX - chosen.size())))
                .forEachOrdered(index -> chosen.put(index, Focus.CONTEXT));
    }

    private Stream<Integer> where(int from, int to, Predicate<DraftEvent> condition) {
        return IntStream.range(from, to)
                .filter(index -> condition.test(events.get(index)))
                .boxed();
    }
}
