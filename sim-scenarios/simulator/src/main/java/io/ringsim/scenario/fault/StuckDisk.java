package io.ringsim.scenario.fault;

import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stalls all I/O on the node's disk for the given duration. {@link Heal} does not clear this fault. */
public record StuckDisk(NodeId node, Duration duration) implements Fault {
    static final String NAME = "stuck-disk";
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY.requiredKey("node", "nodes").requiredKey("for", "time"),
            StuckDisk::read,
            StuckDisk::generate);

    static Optional<StuckDisk> read(FaultKeys step) {
        var duration = step.keys().require("for", "use for: 20s, after which the disk resumes")
                ? step.duration()
                : Optional.<Duration>empty();
        return step.node().flatMap(node -> duration.map(time -> new StuckDisk(node, time)));
    }

    static Optional<StuckDisk> generate(FaultDraw faultDraw) {
        return Optional.of(new StuckDisk(faultDraw.node(), faultDraw.time()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        step.text("node", node.value()).put("for", Units.formatDuration(duration));
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.of(node);
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorter(Optional.of(duration), time -> new StuckDisk(node, time.orElse(duration)));
    }

    @Override
    public Impact impact() {
        return Impact.DISK;
    }

    @Override
    public boolean hasFixedDuration() {
        return true;
    }

    @Override
    public void inject(FaultContext context) {
        context.find(this, node).ifPresent(found -> {
            found.disk().stall(duration);
            context.recordStart(this, node.toString(), Optional.of(duration), () -> {});
        });
    }
}
