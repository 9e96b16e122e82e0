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

/**
 * Freezes the node's disk in the middle of its work while the process keeps running, then resets the machine with a
 * one-second {@link Crash}. Everything written since the disk froze is lost. This tests that a node acknowledges only
 * durable writes, and that it can recover from half-finished file operations. {@link Heal} does not clear this fault.
 *
 * @param changes the number of file creations, renames, deletions and directory syncs that still succeed before the
 *     disk freezes
 * @param duration the time until the reset
 */
public record StuckDiskCrash(NodeId node, int changes, Duration duration) implements Fault {
    static final String NAME = "stuck-disk-crash";
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY
                    .requiredKey("node", "nodes")
                    .requiredKey("for", "time")
                    .optionalKey("after_changes", "{ \"$ref\": \"#/$defs/count\", \"maximum\": 1000000 }"),
            StuckDiskCrash::read,
            StuckDiskCrash::generate);
    private static final int MAX_CHANGES = 1_000_000;

    /** Roughly the number of directory changes in a flush and the following compaction. */
    private static final int MAX_RANDOM_CHANGES = 40;

    private static final Duration RESET_TIME = Duration.ofSeconds(1);

    static Optional<StuckDiskCrash> read(FaultKeys step) {
        var duration = step.keys().require("for", "use for: 20s, after which the machine is reset")
                ? step.duration()
                : Optional.<Duration>empty();
        int changes = step.keys()
                .read("after_changes", text -> Units.count(text, 0, MAX_CHANGES))
                .orElse(0);
        return step.node().flatMap(node -> duration.map(time -> new StuckDiskCrash(node, changes, time)));
    }

    static Optional<StuckDiskCrash> generate(FaultDraw faultDraw) {
        int changes = (int) faultDraw.between(1, MAX_RANDOM_CHANGES) - 1;
        return faultDraw.nodesToCrash().stream()
                .findFirst()
                .map(node -> new StuckDiskCrash(node, changes, faultDraw.time()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        step.text("node", node.value())
                .put("after_changes", Integer.toString(changes))
                .put("for", Units.formatDuration(duration));
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.of(node);
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorter(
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
    public void inject(FaultContext context) {
        context.find(this, node).ifPresent(found -> {
            var cancel = found.disk().hang(changes, duration);
            context.recordStart(this, node.toString(), Optional.of(duration), () -> {
                cancel.run();
                new Crash(node, Optional.of(RESET_TIME)).inject(context);
            });
        });
    }
}
