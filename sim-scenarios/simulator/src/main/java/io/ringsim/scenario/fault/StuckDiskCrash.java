package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.COUNT_MAX;
import static io.ringsim.scenario.fault.FaultKeys.DURATION;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Freezes the node's disk in the middle of its work while the process keeps running, then resets the machine with a
 * one-second {@link Crash}. Everything written since the disk froze is lost. This tests that a node acknowledges only
 * durable writes, and that it can recover from half-finished file operations. {@link Heal} does not clear this fault.
 *
 * @param changes the number of file creations, renames, deletions and directory syncs that still succeed before the
 *     disk freezes
 * @param duration the time until the reset
 */
public record StuckDiskCrash(NodeId node, int changes, Duration duration) implements NodeFault {
    static final String NAME = "stuck-disk-crash";
    static final FaultKind<StuckDiskCrash> KIND = new FaultKind<>(
            NAME,
            StuckDiskCrash.class,
            Form.of(
                    StuckDiskCrash::new,
                    NODE.asField(StuckDiskCrash::node),
                    FormKey.withDefault("after_changes", KeyType.count(0, COUNT_MAX), 0)
                            .asField(StuckDiskCrash::changes),
                    FormKey.required("for", DURATION, "use for: 20s, after which the machine is reset")
                            .asField(StuckDiskCrash::duration)),
            StuckDiskCrash::generate);

    /** Roughly the number of directory changes in a flush and the following compaction. */
    private static final int MAX_RANDOM_CHANGES = 40;

    private static final Duration RESET_TIME = Duration.ofSeconds(1);

    static Optional<StuckDiskCrash> generate(FaultDraw faultDraw) {
        int changes = (int) faultDraw.pickLogUniform(1, MAX_RANDOM_CHANGES) - 1;
        return faultDraw.pickNodesToCrash().stream()
                .findFirst()
                .map(node -> new StuckDiskCrash(node, changes, faultDraw.requiredDuration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorterVariants(
                Optional.of(duration), time -> new StuckDiskCrash(node, changes, time.orElse(duration)));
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
            var cancel = target.disk().hang(changes, duration);
            context.recordStart(this, node.toString(), Optional.of(duration), () -> {
                cancel.run();
                new Crash(node, Optional.of(RESET_TIME)).inject(context);
            });
        });
    }
}
