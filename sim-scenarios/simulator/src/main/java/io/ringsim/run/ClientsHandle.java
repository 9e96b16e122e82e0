package io.ringsim.run;

import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.data.Amounts;
import io.ringsim.scenario.ClientStep;
import io.ringsim.sim.RingClients;
import io.ringsim.workload.History;
import io.ringsim.yaml.YamlText;
import java.util.Optional;

/** The implementation of {@link RingClients}. */
record ClientsHandle(RingHandle ring, WorkloadChecks checks) implements RingClients {
    @Override
    public void moveTo(String datacenter) {
        ring.control()
                .requireScriptedRun("move the clients")
                .inject("do: " + ClientStep.Move.NAME + ", workload: "
                        + YamlText.quoteIfNeeded(checks.clients().workload().name()) + ", dc: "
                        + YamlText.quoteIfNeeded(datacenter));
    }

    @Override
    public void stop() {
        ring.control().requireScriptedRun("stop the clients");
        checks.clients().stop();
    }

    private boolean isDone() {
        return checks.clients().isDone();
    }

    @Override
    public History history() {
        return checks.clients().history();
    }

    @Override
    public long acknowledgedWritesLost() {
        if (!isDone()) {
            ring.control().requireScriptedRun("wait for the clients").finishClients();
        }
        if (!isDone()) {
            ring.await("the final reads of the clients", checks.clients()::isDone, Optional.empty());
        }
        var unread = history().unread();
        if (!unread.isEmpty()) {
            throw new AssertionError("the number of lost writes is unknown, because the final read of "
                    + Amounts.count(unread.size(), "key") + " failed; restart the replicas and heal the faults first");
        }
        return checks.lostWrites().size();
    }
}
