package io.ringsim.scenario.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.deployment.RingObserver;
import io.ringsim.deployment.RunningRing;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.run.RingRunner;
import io.ringsim.spi.Membership;
import io.ringsim.workload.History;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/** Observes a simulated run as the real ones were observed. */
final class SimulatedRecorder implements RunListener {
    private static final NodeId N1 = new NodeId("n1");

    private final List<ObservedRun.Line> lines = new ArrayList<>();
    private final List<ObservedRun.Requests> requests = new ArrayList<>();
    private final Set<NodeId> withHints = new HashSet<>();

    private SimulatedRecorder() {}

    static ObservedRun run(Path scenario) {
        var recorder = new SimulatedRecorder();
        var read = ScenarioReader.read(scenario);
        var result = new RingRunner().run(read, read.seed(), recorder);
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return new ObservedRun(recorder.lines, recorder.requests);
    }

    private void add(Duration time, String text) {
        lines.add(new ObservedRun.Line(time.toNanos() / 1e9, text));
    }

    @Override
    public void onRing(RunningRing ring) {
        addStatus(ring);
        ring.listen(new RingObserver() {
            @Override
            public void onEvent(Duration now, Node.Event event) {}

            @Override
            public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
                if (!node.equals(N1)) {
                    return;
                }
                if (event instanceof Membership.PeersDown down) {
                    down.peers().forEach(peer -> add(now, "n1 marks " + peer + " DOWN"));
                } else if (event instanceof Membership.PeersUp up) {
                    up.peers().forEach(peer -> add(now, "n1 marks " + peer + " UP"));
                } else if (event instanceof Membership.EndpointRemoved removed) {
                    add(now, "n1 evicts " + removed.node());
                }
                // The node handles the event later, and an operator sees only a state that lasts.
                ring.simulation().events().schedule(Duration.ofMillis(100).toNanos(), () -> addStatus(ring));
            }
        });
    }

    private void addStatus(RunningRing ring) {
        ring.peek(ring.node(N1)).map(Node.State::knowledge).ifPresent(known -> {
            var view = known.view();
            var status = new StringJoiner(" ", ObservedRun.STATUS, "");
            for (var node : ring.nodes()) {
                var id = node.id();
                if (view.ring().isMember(id) || view.joiners().containsKey(id)) {
                    var state = view.leaving().contains(id) ? "L" : view.ring().isMember(id) ? "N" : "J";
                    status.add((known.alive(N1).test(id) ? "U" : "D") + state + ":" + id);
                }
            }
            add(ring.now(), status.toString());
        });
    }

    @Override
    public void onEvent(RunEvent event) {
        var source = event instanceof RunEvent.OfNode ofNode ? ofNode.node() + " " : "";
        event.logText().ifPresent(text -> add(event.at(), source + text));
        if (event instanceof RunEvent.Backlog backlog) {
            if (backlog.hints() > 0) {
                withHints.add(backlog.node());
            } else if (withHints.remove(backlog.node()) && withHints.isEmpty()) {
                add(event.at(), "no hints are pending");
            }
        }
    }

    @Override
    public void onHistory(List<History> histories) {
        for (var history : histories) {
            for (var request : history.requests()) {
                var type = request.type() + (request.level() == ConsistencyLevel.ALL ? " at ALL" : "");
                requests.add(new ObservedRun.Requests(request.arrival().toNanos() / 1e9, type, request.error(), 1));
            }
        }
    }
}
