package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FOR;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes writes to the node's disk fail as if the disk were full. */
public record DiskFull(NodeId node, Optional<Duration> duration) implements NodeFault {
    public static final String NAME = "disk-full";
    static final FaultKind<DiskFull> KIND = new FaultKind<>(
            NAME,
            DiskFull.class,
            Form.of(DiskFull::new, NODE.asField(DiskFull::node), FOR.asField(DiskFull::duration)),
            DiskFull::generate);

    static Optional<DiskFull> generate(FaultDraw faultDraw) {
        return Optional.of(new DiskFull(faultDraw.pickNode(), faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorterVariants(duration, time -> new DiskFull(node, time));
    }

    @Override
    public Fault withDuration(Duration time) {
        return new DiskFull(node, Optional.of(time));
    }

    @Override
    public Impact impact() {
        return Impact.DISK;
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> {
            var disk = target.disk();
            disk.setFull(true);
            context.recordStart(this, node.toString(), duration, () -> disk.setFull(false));
        });
    }
}
