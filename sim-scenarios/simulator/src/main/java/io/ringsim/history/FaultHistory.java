package io.ringsim.history;

import io.ringsim.data.Amounts;
import io.ringsim.intercept.ArrivingMessage;
import io.ringsim.network.MessageFilter.Effect;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.StreamMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The faults of a run, with the times at which they really took effect. The fault injector writes this record, and all
 * checks read it. It depends neither on the scenario's text nor on any node's knowledge. Not thread-safe.
 */
public final class FaultHistory {
    /** One injected fault, and the time during which it had its impact. */
    public final class Period {
        private final RunEvent.FaultStarted start;
        private final Set<NodeId> nodes;
        private final LinkSet links;
        private final Duration delay;

        /** The first message that the fault has met in each direction and stream session. */
        private final Map<Route, Hit> hits = new LinkedHashMap<>();

        private final Map<Route, Long> hitCounts = new HashMap<>();
        private final Set<String> loggedHits = new HashSet<>();

        private String step;
        private String name;
        private boolean isTriggered;
        private boolean isEndless = true;
        private long matchCount;
        private @Nullable Duration endedAt;
        private @Nullable Duration lastMatch;

        private Period(RunEvent.FaultStarted start, LinkSet links, Duration delay) {
            this.start = start;
            this.nodes = new HashSet<>(start.whom().nodes());
            this.links = links;
            this.delay = delay;
            this.step = start.fault() + " at " + Amounts.timestamp(start.at());
            this.name = start.fault();
        }

        /** Returns what the fault did; {@link Impact#NONE} if it found no target. */
        public Impact impact() {
            return start.impact();
        }

        /** Returns the kind of the fault, as a scenario names it. */
        public String kind() {
            return start.fault();
        }

        public FaultTarget target() {
            return start.whom();
        }

        /** Returns the directed links on which a network fault acted. */
        public LinkSet links() {
            return links;
        }

        /** Returns the time by which a network fault delayed a message. */
        public Duration delay() {
            return delay;
        }

        public Duration startedAt() {
            return start.at();
        }

        /** Returns the end of the impact, or the current time if the fault is active. */
        public Duration endedAt() {
            return endedAt == null ? clock.get() : endedAt;
        }

        public boolean isActive() {
            return endedAt == null;
        }

        /** Returns whether the fault was active at any time between the given ones, inclusive. */
        public boolean overlaps(Duration from, Duration until) {
            return startedAt().compareTo(until) <= 0 && endedAt().compareTo(from) >= 0;
        }

        /** Returns whether a fault on one type of message has met such a message, or one on sent files a file. */
        public boolean hasMatched() {
            return lastMatch != null;
        }

        /** Returns whether the fault has {@linkplain #hasMatched matched} at or after the given time. */
        public boolean hasMatchedSince(Duration time) {
            return lastMatch != null && lastMatch.compareTo(time) >= 0;
        }

        /** Returns the number of messages or files that the fault has met. */
        public long matchCount() {
            return matchCount;
        }

        /** Returns the number of messages or files that the fault has met between two nodes in one stream plan. */
        public long matchCountIn(String plan, NodeId node, NodeId peer) {
            return hitCounts.entrySet().stream()
                    .filter(count -> count.getKey().isIn(plan, List.of(node, peer)))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }

        /** Returns the first message that the fault has met in each direction and stream session, oldest first. */
        public Stream<Hit> hits() {
            return hits.values().stream();
        }

        /** Records the message whose arrival has triggered the fault. */
        public void setTrigger(String message) {
            step += " on " + message;
            isTriggered = true;
        }

        /** Returns whether the fault has acted on a message, or a message has triggered it. */
        public boolean concernsMessage() {
            return isTriggered || !hits.isEmpty();
        }

        /** Records that the end of the fault is scheduled. */
        public void setEndScheduled() {
            isEndless = false;
        }

        public boolean isEndless() {
            return isEndless;
        }

        /** Records the name of the step that has injected the fault. */
        public void setStepName(String label) {
            step = "step " + label + " (" + step + ")";
            name = "step " + label + " (" + name + ")";
        }

        /** Records that the end of another fault has injected this one, as a stuck disk ends with a crash. */
        public void setInjectedBy(Period earlier) {
            step = earlier.step;
            isTriggered |= earlier.concernsMessage();
        }

        /** Returns the step as its author recognizes it: {@code partition at 12s}, or {@code step cut (partition at 12s)}. */
        public String step() {
            return step;
        }

        /** Returns the step without its time, which may be long before that of a hit: {@code loss}, or {@code step cut (loss)}. */
        public String name() {
            return name;
        }

        public boolean isOn(NodeId node) {
            return nodes.contains(node);
        }

        /** Returns whether the fault acted on either direction of a link. */
        public boolean isOnLink(NodeId node, NodeId peer) {
            return links.contains(node, peer) || links.contains(peer, node);
        }

        /** Returns whether the fault had the given impact on the node. */
        public boolean hadImpactOn(Impact kind, NodeId node) {
            return impact() == kind && isOn(node);
        }

        /** Formats the fault as evidence: {@code partition n1 | n2 at 12s}. */
        @Override
        public String toString() {
            return start.fault() + " " + start.detail() + " at " + Amounts.timestamp(startedAt());
        }
    }

    /**
     * A message on which a fault has acted.
     *
     * @param session the message's stream session, if any
     * @param text what has happened: {@code dropped RETRY of file 2 of shop.orders from n5 to n1}
     */
    public record Hit(Duration at, NodeId from, NodeId to, Optional<SessionId> session, String text) {}

    private record Route(NodeId from, NodeId to, Optional<SessionId> session) {
        boolean isIn(String plan, List<NodeId> ends) {
            return session.filter(id -> id.plan().equals(plan)).isPresent() && ends.containsAll(List.of(from, to));
        }
    }

    private record Direction(NodeId from, NodeId to) {}

    private final Supplier<Duration> clock;
    private final List<Period> periods = new ArrayList<>();
    private final List<Period> periodsView = Collections.unmodifiableList(periods);
    /** The lasting faults that the injector has not cleared yet. The impact of a pause may already have ended. */
    private final List<Period> unclearedPeriods = new ArrayList<>();

    private final List<RunResult.FaultRun> clearedFaults = new ArrayList<>();
    private final List<Runnable> observers = new ArrayList<>();
    private Consumer<RunEvent> hitObserver = hit -> {};

    /** The latest time at which a dropped or delayed message could disturb the requests on each link. */
    private final Map<Direction, Duration> disturbances = new HashMap<>();

    public FaultHistory(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Sets the receiver of the {@link RunEvent.FaultHit}s. */
    void observeHits(Consumer<RunEvent> observer) {
        hitObserver = observer;
    }

    /** Registers a task that runs just before the start or the end of a lasting fault is recorded. */
    public void addChangeObserver(Runnable observer) {
        observers.add(observer);
    }

    /**
     * Records a fault. Unless it is {@link Fault.Injection#LASTING}, it ends at once.
     *
     * @param links the directed links on which a network fault acts
     * @param delay the time by which a network fault delays a message
     */
    public Period recordStart(RunEvent.FaultStarted start, LinkSet links, Duration delay) {
        var period = new Period(start, links, delay);
        if (start.injection() == Fault.Injection.LASTING) {
            observers.forEach(Runnable::run);
            unclearedPeriods.add(period);
        } else {
            period.endedAt = start.at();
            clearedFaults.add(start.toFaultRun(start.at()));
        }
        periods.add(period);
        return period;
    }

    /** Records that the injector has cleared a lasting fault. */
    public void recordCleared(Period period) {
        endImpact(period);
        unclearedPeriods.remove(period);
        clearedFaults.add(period.start.toFaultRun(clock.get()));
    }

    /** Records that a node is not paused. A pause ends with its process, even if the injector clears it later. */
    void recordNotPaused(NodeId node) {
        for (var period : unclearedPeriods) {
            if (period.hadImpactOn(Impact.PAUSED, node)) {
                endImpact(period);
            }
        }
    }

    private void endImpact(Period period) {
        if (period.isActive()) {
            observers.forEach(Runnable::run);
            period.endedAt = clock.get();
        }
    }

    /** Records that a fault has met its object. */
    public void recordMatch(Period period) {
        period.lastMatch = clock.get();
        period.matchCount++;
    }

    /** Records that a fault has acted on a message. */
    public void recordMatch(Period period, ArrivingMessage message, Effect effect) {
        recordMatch(period);
        var session = message.wire() instanceof StreamMessage ofSession
                ? Optional.of(ofSession.session())
                : Optional.<SessionId>empty();
        var route = new Route(message.sender(), message.receiver(), session);
        period.hitCounts.merge(route, 1L, Long::sum);
        period.hits.computeIfAbsent(
                route,
                any -> new Hit(clock.get(), route.from(), route.to(), session, effect.pastTense() + " " + message));
        session.ifPresent(id -> logHit(period, id, message, effect));
    }

    private void logHit(Period period, SessionId session, ArrivingMessage message, Effect effect) {
        var text = period.name() + " " + effect.pastTense() + " " + message;
        if (period.loggedHits.add(session + text)) {
            boolean carriesFile =
                    message.wire() instanceof StreamMessage.File || message.wire() instanceof StreamMessage.Chunk;
            hitObserver.accept(new RunEvent.FaultHit(
                    clock.get(),
                    message.sender(),
                    message.receiver(),
                    session.plan(),
                    text,
                    message.table().map(any -> carriesFile ? message.sender() : message.receiver()),
                    message.table().orElse(""),
                    message.file().orElse(0),
                    effect.equals(Effect.DROP) ? message.wire().kind() : "",
                    message.wire() instanceof StreamMessage.File file
                            ? file.header().sstable()
                            : "",
                    message.wire() instanceof StreamMessage.File file
                            ? file.header().bytes() - file.offset()
                            : 0,
                    session.attempt()));
        }
    }

    /**
     * Records that a message of a client request was dropped or delayed. Such messages do not affect failure detectors.
     *
     * @param until the latest time at which the drop or delay can affect a request
     */
    public void recordDisturbance(NodeId from, NodeId to, Duration until) {
        disturbances.merge(new Direction(from, to), until, BinaryOperator.maxBy(Duration::compareTo));
    }

    /** Returns whether a dropped or delayed message has disturbed any request at or after the given time. */
    public boolean isAnyRequestDisturbed(Duration since) {
        return disturbances.values().stream().anyMatch(until -> until.compareTo(since) >= 0);
    }

    /** Returns whether a dropped or delayed message has disturbed the requests in one direction since the given time. */
    public boolean areRequestsDisturbed(NodeId from, NodeId to, Duration since) {
        var until = disturbances.get(new Direction(from, to));
        return until != null && until.compareTo(since) >= 0;
    }

    /** Returns an unmodifiable view of all faults so far, in the order of their starts. */
    public List<Period> all() {
        return periodsView;
    }

    /** Returns whether any fault so far meets the condition. */
    public boolean anyMatch(Predicate<Period> condition) {
        for (var period : periods) {
            if (condition.test(period)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the faults for the run's result: first the cleared ones in the order of their ends, then the others as if
     * they ended now.
     */
    public List<RunResult.FaultRun> results() {
        var results = new ArrayList<>(clearedFaults);
        unclearedPeriods.forEach(period -> results.add(period.start.toFaultRun(clock.get())));
        return results;
    }
}
