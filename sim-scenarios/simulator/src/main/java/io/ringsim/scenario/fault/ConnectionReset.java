package io.ringsim.scenario.fault;

import io.ringsim.process.RunningNode;
import io.ringsim.runtime.Injection;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.yaml.Keys;
import java.util.List;
import java.util.Optional;

/** Resets the TCP connections on some links. Data in flight is lost, stream sessions fail, and messaging reconnects. */
public record ConnectionReset(Links links) implements Fault {
    static final String NAME = "reset";
    static final FaultKind<ConnectionReset> KIND = new FaultKind<>(
            NAME,
            ConnectionReset.class,
            LinkKeys.NODE_OR_GROUPS_BOTH_WAYS
                    .map(ConnectionReset::new, ConnectionReset::links)
                    .withCheck(ConnectionReset::rejectInapplicableKeys),
            faultDraw -> Optional.of(
                    new ConnectionReset(new Links(faultDraw.pickNodeOrLinks().groups(), /* oneWay= */ false))),
            Faults.Scope.PROCESS);

    private static void rejectInapplicableKeys(Keys step) {
        for (var key : step.presentKeys(List.of("for", "one_way"))) {
            step.error(key, "a reset is instantaneous, and ends both directions of a connection", "remove " + key);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shrinkLinkFault(
                links, Optional.empty(), (fewerLinks, time) -> new ConnectionReset(fewerLinks));
    }

    @Override
    public Impact impact() {
        return Impact.RESET;
    }

    @Override
    public void inject(InjectionContext context) {
        var ring = context.ring();
        var affectedLinks = links.linkSet();
        var runningNodes = ring.nodes().stream()
                .filter(RunningNode::isRunning)
                .map(RunningNode::id)
                .toList();
        boolean hasTarget = false;
        for (var from : runningNodes) {
            for (var to : runningNodes) {
                if (affectedLinks.contains(from, to)) {
                    hasTarget = true;
                    context.recordDisturbedMessage(from, to, ring.deployment().reconnectionTime());
                }
            }
        }
        if (hasTarget) {
            context.recordInstant(this, links.toString(), Injection.INSTANT);
            ring.network().reset(affectedLinks);
        } else {
            context.recordInstant(this, links + " had no connection", Injection.NO_TARGET);
        }
    }
}
