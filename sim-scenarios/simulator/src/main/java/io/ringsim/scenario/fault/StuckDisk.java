package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.DURATION;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stalls all I/O on the node's disk for the given duration. {@link Heal} does not clear this fault. */
public record StuckDisk(NodeId node, Duration duration) implements NodeFault {
    static final String NAME = "stuck-disk";
    private static final FormKey<Duration> TIME =
            FormKey.required("for", DURATION, "use for: 20s, after which the disk resumes");
    static final FaultKind<StuckDisk> KIND = new FaultKind<>(
            NAME,
            StuckDisk.class,
            Form.of(StuckDisk::new, NODE.asField(StuckDisk::node), TIME.asField(StuckDisk::duration)),
            StuckDisk::generate);

    static Optional<StuckDisk> generate(FaultDraw faultDraw) {
        return Optional.of(new StuckDisk(faultDraw.pickNode(), faultDraw.requiredDuration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorterVariants(Optional.of(duration), time -> new StuckDisk(node, time.orElse(duration)));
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
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> {
            target.disk().stall(duration);
            context.recordStart(this, node.toString(), Optional.of(duration), () -> {});
        });
    }
}
