package io.ringsim.scenario.fault;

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

/** Makes writes to the node's disk fail as if the disk were full. */
public record DiskFull(NodeId node, Optional<Duration> duration) implements Fault {
    static final String NAME = "disk-full";
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY.requiredKey("node", "nodes").optionalKey("for", "time"),
            DiskFull::read,
            DiskFull::generate);

    static Optional<DiskFull> read(FaultKeys step) {
        var duration = step.duration();
        return step.node().map(node -> new DiskFull(node, duration));
    }

    static Optional<DiskFull> generate(FaultDraw faultDraw) {
        return Optional.of(new DiskFull(faultDraw.node(), faultDraw.duration()));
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
        return FaultShrinker.shorter(duration, time -> new DiskFull(node, time));
    }

    @Override
    public Impact impact() {
        return Impact.DISK;
    }

    @Override
    public void inject(FaultContext context) {
        context.find(this, node).ifPresent(found -> {
            var disk = found.disk();
            disk.full(true);
            context.recordStart(this, node.toString(), duration, () -> disk.full(false));
        });
    }
}
