package io.ringsim.explain;

import io.ringsim.explain.KeyHistory.Entry;
import io.ringsim.explain.KeyHistory.Focus;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.explain.KeyHistory.Mark;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.check.client.StoredValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the events that explain the first failure of a history. The messages of checks name a request as {@code through
 * n1 at 3m1.013s}, first the request that went wrong and last the request that it contradicts. They name data and metadata
 * entries as the history does: {@code row 3}, {@code epoch 3}.
 */
final class Excerpt {
    /** With the heading and the legend, this fills one screen. */
    private static final int EVENTS_MAX = 18;

    /** The limit for the causes, and for the events of the lost data, so that neither crowds out the rest. */
    private static final int SHARE = 7;

    /** The limit for the faults and operations that are in progress at the start. */
    private static final int EARLIER_MAX = 2;

    private static final Pattern REQUEST = Pattern.compile("through (\\S+) at (\\d[\\d.hm]*[hms])");
    private static final Set<Kind> CAUSES = EnumSet.of(Kind.FAULT, Kind.OPERATION, Kind.RESTARTED, Kind.STREAMED);
    private static final Set<Kind> ROUTINE =
            EnumSet.of(Kind.SENT, Kind.SYNCED, Kind.FLUSHED, Kind.COMPACTED, Kind.PROMISED);

    /** The indexes of a request's first and last event. */
    private record Span(int from, int to) {}

    private final List<Entry> events;

    /** The index of the failure. */
    private final int last;

    private final Map<Integer, Focus> chosen = new TreeMap<>();

    private Excerpt(List<Entry> events, int last) {
        this.events = events;
        this.last = last;
    }

    /** Returns the events, of which the chosen ones have a {@link Focus}. Without a failure these are the last ones. */
    static List<Entry> mark(List<Entry> events) {
        int failure = events.stream().map(Entry::event).toList().indexOf(Kind.FAILED);
        var excerpt = new Excerpt(events, failure);
        if (failure < 0) {
            excerpt.show(excerpt.where(0, events.size(), any -> true), events.size(), EVENTS_MAX);
        } else {
            excerpt.explain();
        }
        return IntStream.range(0, events.size())
                .mapToObj(i -> events.get(i).with(Optional.ofNullable(excerpt.chosen.get(i))))
                .toList();
    }

    private void explain() {
        var named = named();
        chosen.put(last, Focus.CONTEXT);
        named.forEach(span -> chosen.put(span.from(), Focus.CONTEXT));
        named.forEach(span -> chosen.put(span.to(), Focus.NAMED));
        var suspect = named.stream().findFirst().filter(span -> named.size() > 1 || has(span, Kind.ANSWERED));
        var contradicted = named.stream()
                .reduce((first, second) -> second)
                .filter(span -> has(span, Kind.ANSWERED) && (named.size() > 1 || !isRead(span)));
        var timestamp = contradicted.flatMap(this::timestamp);
        int end = suspect.filter(span -> named.size() > 1 || isRead(span))
                .map(Span::to)
                .orElse(last);
        int start = contradicted.map(Span::from).orElseGet(() -> lastReadBefore(end));
        // The counter shares its key with the register of the conditional writes.
        String noun = events.get(end).value().startsWith("counter") ? "counter" : "";
        var decisive = where(
                        start,
                        end,
                        event -> isLoss(event, timestamp) && event.value().contains(noun))
                .filter(loss -> !isRestored(loss, end))
                .max(Integer::compare)
                .or(() -> suspect.map(Span::to));
        decisive.ifPresent(index -> chosen.put(index, Focus.DECISIVE));

        int center = decisive.orElse(last);
        var since = events.get(start).at();
        Predicate<Entry> isNotable = event -> !ROUTINE.contains(event.event());
        Predicate<Entry> hasTheData =
                event -> timestamp.isPresent() && event.timestamp().equals(timestamp);
        show(where(0, start, event -> event.until().orElse(since).compareTo(since) > 0), start, EARLIER_MAX);
        show(where(start, last, event -> CAUSES.contains(event.event()) || isLoss(event, timestamp)), center, SHARE);
        show(where(start, last, isNotable.and(hasTheData)), start, SHARE);
        show(named.stream().flatMap(span -> where(span.from(), span.to(), isNotable)), center, EVENTS_MAX);
        show(where(start, last, isNotable), center, contradicted.isPresent() ? 0 : EVENTS_MAX);
    }

    /** Returns what the failure names: first what went wrong, and last what that contradicts. */
    private List<Span> named() {
        var named = new ArrayList<Span>();
        REQUEST.matcher(events.get(last).detail())
                .results()
                .forEach(match -> request(new NodeId(match.group(1)), Units.time(match.group(2)))
                        .ifPresent(named::add));
        if (named.size() == 1 && isRead(named.get(0))) {
            where(0, named.get(0).to(), event -> event.detail().startsWith("write at") && isNamed(event))
                    .max(Integer::compare)
                    .ifPresent(write -> named.add(span(write)));
        }
        where(0, last, event -> event.event() == Kind.CHOSEN && isNamed(event))
                .forEach(entry -> named.add(0, new Span(entry, entry)));
        return named;
    }

    private boolean isNamed(Entry event) {
        var words = Pattern.compile("\\b" + Pattern.quote(event.value().replace("deleted ", "")) + "\\b");
        return words.matcher(events.get(last).detail()).find();
    }

    /** Finds the request that a node received or answered at a time, which messages round down to milliseconds. */
    private Optional<Span> request(NodeId node, Duration at) {
        Predicate<Entry> isPresent =
                event -> event.node().equals(Optional.of(node)) && event.at().compareTo(at) >= 0;
        return where(0, last, isPresent.and(event -> event.event() == Kind.REQUESTED || event.event() == Kind.ANSWERED))
                .findFirst()
                .map(this::span);
    }

    /** Pairs a request with its response, or the reverse: the nearest one of the same type and coordinator. */
    private Span span(int index) {
        var known = events.get(index);
        String type = known.detail().split(" at ", 2)[0];
        Predicate<Entry> isAlike =
                event -> event.node().equals(known.node()) && event.detail().startsWith(type);
        var requests = where(0, index + 1, isAlike.and(event -> event.event() == Kind.REQUESTED));
        var responses = where(index, last, isAlike.and(event -> event.event() == Kind.ANSWERED));
        return new Span(
                requests.max(Integer::compare).orElse(index),
                responses.findFirst().orElse(index));
    }

    private boolean has(Span span, Kind end) {
        return events.get(span.to()).event() == end;
    }

    /** Returns the timestamp of a request's data. The response to a conditional write has only the previous value. */
    private Optional<Long> timestamp(Span request) {
        var response = events.get(request.to());
        String proposal = "Paxos proposal of " + response.node().orElseThrow();
        return where(request.from(), request.to(), event -> event.detail().equals(proposal))
                .max(Integer::compare)
                .filter(any -> response.detail().startsWith("conditional"))
                .map(events::get)
                .orElse(response)
                .timestamp();
    }

    private boolean isRead(Span request) {
        return events.get(request.to()).detail().matches("(range )?read .*");
    }

    /** Returns the last successful quorum read before an event, or else the first event. */
    private int lastReadBefore(int suspect) {
        return where(
                        0,
                        suspect,
                        event -> event.event() == Kind.ANSWERED
                                && event.detail().matches("read at \\w*QUORUM succeeded.*"))
                .max(Integer::compare)
                .orElse(0);
    }

    /** Returns whether a replica loses or misses the data that has the timestamp, or any data if that is unknown. */
    private static boolean isLoss(Entry event, Optional<Long> timestamp) {
        int order = timestamp
                .flatMap(own -> event.timestamp().map(other -> other.compareTo(own)))
                .orElse(0);
        return switch (event.event()) {
            case LOST, CLEANED -> order == 0 || (order > 0 && event.holds().isPresent());
            case UNHINTED -> order == 0 && timestamp.isPresent();
            case STREAMED -> event.value().equals(StoredValues.NOTHING);
            default -> order == 0 && (event.has(Mark.TOMBSTONE_PURGED) || event.has(Mark.TOMBSTONE_OMITTED));
        };
    }

    /** Returns whether the node of a loss stores the same data again before the end. */
    private boolean isRestored(int loss, int end) {
        var lost = events.get(loss);
        return lost.event() == Kind.LOST
                && where(
                                loss + 1,
                                end,
                                event -> event.event() != Kind.LOST
                                        && event.holds().isPresent()
                                        && event.node().equals(lost.node())
                                        && event.value().equals(lost.value()))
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

    private Stream<Integer> where(int from, int to, Predicate<Entry> condition) {
        return IntStream.range(from, to)
                .filter(index -> condition.test(events.get(index)))
                .boxed();
    }
}
