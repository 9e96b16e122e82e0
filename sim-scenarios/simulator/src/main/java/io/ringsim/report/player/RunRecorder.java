package io.ringsim.report.player;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunActivity;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener.Stream;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.report.player.Recording.Link;
import io.ringsim.report.player.Recording.SessionMessage;
import io.ringsim.report.player.Recording.StateChange;
import io.ringsim.scenario.Fault.Injection;
import io.ringsim.scenario.Impact;
import io.ringsim.storage.StreamableFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds a {@link Recording} from the events of a run. A recording can also be taken while the run is in progress. */
public final class RunRecorder {
    private final RunActivity activity = new RunActivity();
    private final List<StateChange> states = new ArrayList<>();
    private final List<RunEvent.InvariantViolated> violations = new ArrayList<>();
    private final List<RunEvent.LivenessChanged> livenessChanges = new ArrayList<>();
    private final List<RunEvent.GossipSpread> gossipSpreads = new ArrayList<>();
    private final List<RunEvent.Utilization> utilization = new ArrayList<>();
    private final List<RunEvent.Backlog> backlogs = new ArrayList<>();

    private final List<RunEvent.LoadSampled> loads = new ArrayList<>();
    private final List<RunEvent.OwnershipChanged> ownership = new ArrayList<>();
    private final List<RunEvent.PendingChanged> pending = new ArrayList<>();
    private final List<RunEvent.FaultHit> hits = new ArrayList<>();
    private final List<RunEvent.BoundApplied> bounds = new ArrayList<>();
    private final RequestIntervals clients = new RequestIntervals();
    private final Map<Link, SessionMessageLog> messageLogs = new LinkedHashMap<>();
    private String description = "";

    public void onEvent(RunEvent event) {
        activity.onEvent(event);
        switch (event) {
            case RunEvent.ScenarioStarted scenario -> description = scenario.description();
            case RunEvent.StateChanged changed -> onState(changed);
            case RunEvent.MessageSent message -> onMessage(message);
            case RunEvent.RequestsCounted requests -> clients.add(requests);
            case RunEvent.LivenessChanged changed -> livenessChanges.add(changed);
            case RunEvent.GossipSpread spread -> gossipSpreads.add(spread);
            case RunEvent.InvariantViolated violation -> violations.add(violation);
            case RunEvent.FaultHit hit -> onHit(hit);
            case RunEvent.BoundApplied bound -> bounds.add(bound);
            default -> onSample(event);
        }
    }

    private void onSample(RunEvent event) {
        if (event instanceof RunEvent.Utilization sample) {
            utilization.add(sample);
        } else if (event instanceof RunEvent.Backlog sample) {
            backlogs.add(sample);
        } else if (event instanceof RunEvent.LoadSampled sample) {
            loads.add(sample);
        } else if (event instanceof RunEvent.OwnershipChanged change) {
            ownership.add(change);
        } else if (event instanceof RunEvent.PendingChanged change) {
            pending.add(change);
        }
    }

    /**
     * Records a state change and ends any crash fault of the node. A node that reports its state is running: it may
     * have been restarted manually, or with an empty disk.
     */
    private void onState(RunEvent.StateChanged event) {
        var node = event.node();
        states.add(
                new StateChange(event.at().toMillis(), node, event.state().name(), String.join(" ", event.tokens())));
        activity.endFault(
                event.at(),
                fault ->
                        fault.impact() == Impact.STOPPED && fault.whom().nodes().contains(node));
    }

    private void onHit(RunEvent.FaultHit hit) {
        hits.add(hit);
        messageLog(Link.of(hit)).add(hit);
    }

    private SessionMessageLog messageLog(Link link) {
        return messageLogs.computeIfAbsent(link, any -> new SessionMessageLog());
    }

    private void onMessage(RunEvent.MessageSent event) {
        long at = event.at().toMillis();
        var node = event.node();
        var parts = new ArrayList<String>();
        if (event.ranges() > 0) {
            parts.add("requests " + Amounts.count(event.ranges(), "range"));
        }
        if (event.files() > 0) {
            parts.add("offers " + Amounts.count(event.files(), "file"));
        }
        parts.add(event.text());
        parts.add(event.file());
        parts.removeIf(String::isEmpty);
        messageLog(Link.of(event))
                .add(new SessionMessage(
                        at,
                        /* lastAt= */ at,
                        node,
                        event.message(),
                        /* count= */ StreamableFile.sstableCountOf(event.file()),
                        event.bytes(),
                        String.join(", ", parts),
                        event.isRetry(),
                        SessionMessage.Fate.SENT));
    }

    /** Records the progress of the active stream sessions. */
    public void onStreams(Duration now, List<Stream> streams) {
        activity.onStreams(now, streams);
    }

    /** Returns everything recorded so far. Operations and faults that have not ended last until {@code now}. */
    public Recording recording(Duration now) {
        var messages = new LinkedHashMap<Link, List<SessionMessage>>();
        messageLogs.forEach((link, log) -> messages.put(link, log.rows()));
        var faults = activity.faults(now).stream()
                .filter(fault -> fault.injection() != Injection.NO_TARGET && fault.injection() != Injection.NO_MATCH)
                .sorted(Comparator.comparing(FaultRun::started))
                .toList();
        return new Recording(
                description,
                states,
                activity.operations(now),
                activity.sessions(),
                messages,
                faults,
                hits,
                bounds,
                violations,
                new Recording.Gossip(livenessChanges, gossipSpreads),
                clients.series(),
                new Recording.NodeSamples(utilization, backlogs, loads, ownership, pending));
    }
}
