package io.ringsim.run;

import io.ringsim.sim.RingClients;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.History;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.Workload;
import java.util.List;
import java.util.Optional;

/** The implementation of {@link RingClients}. */
record ClientsHandle(RingHandle ring, RunningWorkload clients) implements RingClients {
    @Override
    public Workload workload() {
        return clients.workload();
    }

    @Override
    public void stop() {
        clients.stop();
    }

    @Override
    public boolean isStopped() {
        return clients.isStopped();
    }

    @Override
    public void finish() {
        clients.finish();
    }

    @Override
    public boolean isDone() {
        return clients.isDone();
    }

    @Override
    public History history() {
        return clients.history();
    }

    @Override
    public List<String> unanswered() {
        return clients.unanswered().stream().map(Violation::message).toList();
    }

    @Override
    public long acknowledgedWritesLost() {
        if (!isDone()) {
            ring.control().script("wait for the clients").finishClients();
        }
        if (!isDone()) {
            ring.await("the final reads of the clients", clients::isDone, Optional.empty());
        }
        return clients.acknowledgedWritesLost();
    }
}
