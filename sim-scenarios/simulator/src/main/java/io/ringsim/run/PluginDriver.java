package io.ringsim.run;

import io.ringsim.deployment.InjectedFault;
import io.ringsim.deployment.RingDriver;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Executes the calls of a plug-in on the ring while the timeline runs. A change that bypassed the run would be unknown to
 * the checks, so faults are recorded, and all other changes are rejected.
 *
 * @param faults the injector; empty for an invariant
 */
record PluginDriver(Optional<FaultInjector> faults) implements RingDriver {
    /** Calls a plug-in. The caller is a part of the run, so the ring has no other driver. */
    void call(RunningRing ring, Runnable plugin) {
        ring.driveWith(this);
        try {
            plugin.run();
        } finally {
            ring.driveWith(null);
        }
    }

    @Override
    public boolean isTest() {
        return false;
    }

    @Override
    public InjectedFault step(String keys) {
        return injector().injectNow("{ " + keys + " }");
    }

    @Override
    public void clear(String kind, NodeId node) {
        injector().end(fault -> fault.name().equals(kind) && fault.target().equals(FaultTarget.of(node)));
    }

    private FaultInjector injector() {
        return faults.orElseThrow(
                () -> new IllegalStateException("an invariant cannot inject or clear a fault; use a fault plug-in"));
    }

    @Override
    public boolean runUntil(BooleanSupplier condition, Optional<Duration> within) {
        throw cannotWait();
    }

    @Override
    public void settle() {
        throw cannotWait();
    }

    @Override
    public void finishClients() {
        throw cannotWait();
    }

    private IllegalStateException cannotWait() {
        return new IllegalStateException("a plug-in cannot wait while the timeline runs; "
                + (faults.isPresent() ? "use context.inject with a delay" : "remove the wait, or the key every"));
    }

    @Override
    public RingNode add(NodeId node, Optional<Location> location) {
        throw cannot("add a node");
    }

    @Override
    public RingNode add(NodeId node, Location location, List<Token> tokens) {
        throw cannot("add a node");
    }

    @Override
    public RingOperation operate(RingNode node, Request request) {
        throw cannot("start an operation");
    }

    @Override
    public RingOperation restart(RingNode node, Duration downtime) {
        throw cannot("start an operation");
    }

    @Override
    public RunningWorkload startClients(Workload workload, List<Token> joining) {
        throw cannot("start clients");
    }

    private static IllegalStateException cannot(String action) {
        return new IllegalStateException("a plug-in cannot " + action + "; do that in the scenario");
    }

    @Override
    public List<String> activeFaults() {
        return faults.stream()
                .flatMap(all -> all.active().stream())
                .map(Object::toString)
                .toList();
    }
}
