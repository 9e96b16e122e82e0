package io.ringsim.explain;

import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.node.Node;
import io.ringsim.probe.Probe;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records the metadata log, and the probes before a failed assertion, while a run is replayed. It sends no message. */
public final class MetadataRecorder implements RunListener {
    /**
     * The entries of a run, in the order in which they were first seen. Immutable.
     *
     * @param schema the version of the JSON form
     * @param events the entries between the faults and operations, and the first failure, in time order. After a failed
     *     assertion, also the last time at which each of its nodes reached each probe.
     */
    public record Log(String schema, String scenario, long seed, List<Entry> entries, List<KeyHistory.Entry> events) {
        public Log {
            entries = List.copyOf(entries);
            events = List.copyOf(events);
        }
    }

    /**
     * One entry. Immutable.
     *
     * @param at the time at which the first node had the entry
     * @param parent the hash of the previous entry; empty for entry 0
     * @param node the first node that had the entry
     * @param change the difference from the previous entry
     */
    public record Entry(Duration at, long epoch, String hash, String parent, NodeId node, String change) {
        private DraftEvent asEvent() {
            String detail = change + "; hash " + hash + (parent.isEmpty() ? "" : ", parent " + parent);
            var event = new DraftEvent(at, Optional.of(node), KeyHistory.Kind.CHOSEN, detail);
            event.value = "epoch " + epoch;
            event.epoch = Optional.of(epoch);
            return event;
        }
    }

    /** A probe that a node has reached. */
    private record Visit(NodeId node, Probe probe) {
        DraftEvent asEvent(Duration at) {
            return new DraftEvent(at, Optional.of(node), KeyHistory.Kind.REACHED, probe + ": " + probe.description());
        }
    }

    private static final String SCHEMA = "ringsim/explain-metadata/1";

    private final Map<LogHistory.Link, ClusterMetadata> metadataByLink = new TreeMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<RunEvent.InvariantViolated> violations = new ArrayList<>();

    /** The time at which each node last reached each probe before an assertion failed, oldest first. */
    private final Map<Visit, Duration> visits = new LinkedHashMap<>();

    private boolean hasAssertionFailed;

    @Override
    public void beforeStart(RingInspector ring) {
        ring.listen(new RingObserver() {
            @Override
            public void onEvent(Duration now, Node.Event event) {}

            @Override
            public void onMetadata(Duration now, NodeId node, MetadataStep step, SavedMetadata state) {
                state.committed().ifPresent(entry -> maybeAddEntry(now, node, entry));
            }
        });
    }

    /**
     * Starts to observe the probes. The run resets its clock once the initial members are up, so the entries that were
     * recorded before that point get the time 0.
     */
    @Override
    public void onRing(RingInspector ring) {
        ring.probes().observeProbes((probe, node) -> node.ifPresent(id -> onProbe(ring.now(), new Visit(id, probe))));
        entries.replaceAll(entry ->
                new Entry(Duration.ZERO, entry.epoch(), entry.hash(), entry.parent(), entry.node(), entry.change()));
    }

    private void onProbe(Duration now, Visit visit) {
        if (!hasAssertionFailed) {
            // Removing the visit first moves it to the end of the map.
            visits.remove(visit);
            visits.put(visit, now);
        }
    }

    @Override
    public void onEvent(RunEvent event) {
        if (event instanceof RunEvent.InvariantViolated violation) {
            violations.add(violation);
            hasAssertionFailed |= violation.invariant().equals(Check.ASSERTIONS_HOLD.title());
        }
    }

    private void maybeAddEntry(Duration now, NodeId node, ClusterMetadata entry) {
        var link = entry.history().newest();
        if (metadataByLink.containsKey(link)) {
            return;
        }
        metadataByLink.put(link, entry);

        var links = entry.history().links();
        Optional<LogHistory.Link> parent =
                links.size() == 1 ? Optional.empty() : Optional.of(links.get(links.size() - 2));
        var parentHash = parent.map(MetadataRecorder::hash).orElse("");
        var change = parent.map(metadataByLink::get)
                .map(entry::changesSince)
                .orElseGet(() -> "voters " + entry.voterNames());
        entries.add(new Entry(now, entry.epoch(), hash(link), parentHash, node, change));
    }

    private static String hash(LogHistory.Link link) {
        return Long.toHexString(link.hash());
    }

    /** Returns the log after the replay. */
    public Log log(RunResult replay) {
        var events = new ArrayList<DraftEvent>();
        replay.faults().forEach(fault -> events.addAll(HistoryRecorder.faultEvents(fault, replay.virtualTime())));
        replay.operations().forEach(operation -> events.add(HistoryRecorder.operationStartEvent(operation)));
        entries.forEach(entry -> events.add(entry.asEvent()));
        var assertionNodes = replay.failure()
                .filter(Violation::isOfAssertion)
                .map(Violation::nodes)
                .orElse(List.of());
        for (var visit : visits.entrySet()) {
            if (assertionNodes.contains(visit.getKey().node())) {
                events.add(visit.getKey().asEvent(visit.getValue()));
            }
        }
        replay.operations().forEach(operation -> events.add(HistoryRecorder.operationEndEvent(operation)));
        failure(replay).ifPresent(events::add);
        events.sort(Comparator.comparing(event -> event.at));

        return new Log(SCHEMA, replay.scenario(), replay.seed(), entries, Excerpt.toFocusedEntries(events));
    }

    /** Returns the failure of the run, or else its first expected violation. */
    private Optional<DraftEvent> failure(RunResult replay) {
        var loggedFailures = HistoryRecorder.failures(violations, replay).stream();
        if (replay.outcome() != RunResult.Verdict.FAILED) {
            return loggedFailures.findFirst();
        }
        return loggedFailures
                .filter(event -> event.violation.equals(replay.failure()))
                .findFirst()
                .or(() -> replay.failure()
                        .map(failure -> DraftEvent.failure(replay.virtualTime(), failure, replay.summary())));
    }
}
