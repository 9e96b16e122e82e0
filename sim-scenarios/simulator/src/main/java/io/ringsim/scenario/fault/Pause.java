package io.ringsim.scenario.fault;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Injection;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Pauses the node's process, as a long GC pause does. When the node resumes, it processes everything that was queued
 * meanwhile.
 */
public record Pause(NodeId node, Optional<Duration> duration) implements Fault {
    static final String NAME = "pause";
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY.requiredKey("node", "nodes").optionalKey("for", "time"),
            Pause::read,
            Pause::generate,
            Faults.Scope.PROCESS);

    static Optional<Pause> read(FaultKeys step) {
        var duration = step.duration();
        return step.node().map(node -> new Pause(node, duration));
    }

    static Optional<Pause> generate(FaultDraw faultDraw) {
        return Optional.of(new Pause(faultDraw.node(), faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        step.text("node", node.value());
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.of(node);
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorter(duration, time -> new Pause(node, time));
    }

    @Override
    public Impact impact() {
        return Impact.PAUSED;
    }

    @Override
    public void inject(FaultContext context) {
        context.find(this, node).ifPresent(paused -> {
            if (paused.isRunning() && !paused.isPaused()) {
                int starts = paused.starts();
                paused.pause();
                Runnable resume = () -> {
                    // If the node has restarted since, any current pause belongs to another fault.
                    if (paused.starts() == starts) {
                        paused.resume();
                    }
                };
                paused.sharingProcess()
                        .forEach(each ->
                                context.recordStart(new Pause(each.id(), duration), each.toString(), duration, resume));
            } else {
                context.recordInstant(
                        this,
                        node + (paused.isPaused() ? " was already paused" : " was not running"),
                        Injection.NO_TARGET);
            }
        });
    }
}
