package io.ringsim.check.client;

import io.ringsim.check.exemption.ProtocolRules;
import io.ringsim.history.FaultHistory;
import io.ringsim.history.RunHistory;
import io.ringsim.process.MissingData;
import io.ringsim.process.RunningRing;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.History;
import io.ringsim.workload.Workload;
import io.ringsim.workload.Workloads;
import java.util.Collections;
import java.util.List;

/** The clients of a ring without a scenario, and what their checks have found. */
public record CheckedClients(WorkloadChecks checks) {
    public static CheckedClients start(RunningRing ring, Workload workload) {
        var history = new RunHistory(ring, new FaultHistory(ring::now), false);
        var workloads = new Workloads(
                ring,
                history.rings(),
                ProtocolRules.of(ring)::withRelevantViewAge,
                table -> new MissingData(Collections.emptyMap()));
        ring.listen(history);
        var running = workloads.prepare(workload, List.of());
        var started = new WorkloadChecks(history, running, List.of(), () -> {});
        history.rings().startWatching();
        running.start(started, started.sideWorkloads());
        history.add(running);
        return new CheckedClients(started);
    }

    public void finish() {
        checks.clients().finish();
    }

    public boolean isDone() {
        return checks.clients().isDone();
    }

    public History history() {
        return checks.clients().history();
    }

    public List<Violation> unanswered() {
        return checks.findUnansweredRequests();
    }

    /** Returns all anomalies, including those that a rule allows. */
    public List<Violation> anomalies() {
        return checks.anomalies().stream().map(Anomaly::violation).toList();
    }

    /** Returns the anomalies that no rule allows. */
    public List<Violation> violations() {
        return checks.anomalies().stream()
                .filter(anomaly -> anomaly.exemption().isEmpty())
                .map(Anomaly::violation)
                .toList();
    }
}
