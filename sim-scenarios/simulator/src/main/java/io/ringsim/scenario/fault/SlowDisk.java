package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FOR;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.input.MalformedTextException;
import io.ringsim.process.RunningNode;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.Keys;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Limits the read and write rates of the node's disk. */
public record SlowDisk(NodeId node, Rate read, Rate write, Optional<Duration> duration) implements NodeFault {
    static final String NAME = "slow-disk";
    private static final String FACTOR_SCHEMA = "{ \"type\": \"number\", \"exclusiveMinimum\": 1 }";
    private static final String ONE_SPEED_RULE = """
        { "oneOf": [
          { "required": [ "factor" ] }, { "required": [ "rate" ] },
          { "anyOf": [ { "required": [ "read" ] }, { "required": [ "write" ] } ] } ] }\
        """;
    static final FaultKind<SlowDisk> KIND = new FaultKind<>(
            NAME,
            SlowDisk.class,
            form().withSchemaRule(ONE_SPEED_RULE).withCheck(SlowDisk::requireOneSpeed),
            SlowDisk::generate);
    private static final double RANDOM_FACTOR_MIN = 10;
    private static final double RANDOM_FACTOR_MAX = 10_000;
    private static final double FACTOR_MAX = 1e9;
    private static final String REMEDY = "use factor: 10, or rate: 5MiB/s, or read: and write:";

    /**
     * Returns the keys of the fault. {@code factor} and {@code rate} are shorthands, which are converted to {@code
     * read} and {@code write} when the step is parsed.
     */
    private static Form<SlowDisk> form() {
        var form = new Form.Builder<SlowDisk>();
        var node = form.add(NODE.asField(SlowDisk::node));
        var factor = form.addShorthand(
                FormKey.optional("factor", KeyType.of(FACTOR_SCHEMA, SlowDisk::parseFactor, String::valueOf), 1.0));
        var rate = form.addShorthand(FormKey.optional("rate", KeyType.DISK_RATE));
        var read = form.add(FormKey.optional("read", KeyType.DISK_RATE).asField(disk -> Optional.of(disk.read)));
        var write = form.add(FormKey.optional("write", KeyType.DISK_RATE).asField(disk -> Optional.of(disk.write)));
        var duration = form.add(FOR.asField(SlowDisk::duration));
        return form.build((keys, symbols) -> {
            double slowdownFactor = factor.readOrDefault(keys, symbols);
            var commonRate = rate.readOrDefault(keys, symbols);
            var reads = read.readOrDefault(keys, symbols).or(() -> commonRate);
            var writes = write.readOrDefault(keys, symbols).or(() -> commonRate);
            var time = duration.readOrDefault(keys, symbols);
            NodeId target = node.read(keys, symbols).orElse(null);
            if (target == null) {
                return Optional.empty();
            }

            var normalSpeed = symbols.model()
                    .forNode(target, symbols.locations().get(target))
                    .disk();
            Rate readRate = reads.orElse(divide(normalSpeed.read(), slowdownFactor));
            Rate writeRate = writes.orElse(divide(normalSpeed.write(), slowdownFactor));
            return Optional.of(new SlowDisk(target, readRate, writeRate, time));
        });
    }

    private static void requireOneSpeed(Keys step) {
        var speedKeys = step.presentKeys(List.of("factor", "rate", "read", "write"));
        if (speedKeys.isEmpty()) {
            step.error("the step does not specify the disk's speed", REMEDY);
        } else if (speedKeys.size() > 1 && !speedKeys.equals(List.of("read", "write"))) {
            step.error(String.join(" and ", speedKeys) + " are mutually exclusive", REMEDY);
        }
    }

    private static Rate divide(Rate normalSpeed, double factor) {
        return new Rate(Math.max(1, Math.round(normalSpeed.bytesPerSecond() / factor)));
    }

    private static double parseFactor(String text) {
        try {
            double factor = Double.parseDouble(text);
            if (factor > 1 && factor <= FACTOR_MAX) {
                return factor;
            }
        } catch (NumberFormatException notANumber) {
            throw new MalformedTextException(
                    "'" + text + "' is not a number", "use factor: 10 for a tenth of the speed", notANumber);
        }
        throw new MalformedTextException(
                "'" + text + "' is not a valid slowdown factor", "use factor: 10 for a tenth of the speed");
    }

    static Optional<SlowDisk> generate(FaultDraw faultDraw) {
        double factor = faultDraw.pickLogUniform(RANDOM_FACTOR_MIN, RANDOM_FACTOR_MAX);
        var node = faultDraw.pickNode();
        var normalSpeed = faultDraw.disk(node);
        return Optional.of(new SlowDisk(
                node, divide(normalSpeed.read(), factor), divide(normalSpeed.write(), factor), faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorterVariants(duration, time -> new SlowDisk(node, read, write, time));
    }

    @Override
    public Fault withDuration(Duration time) {
        return new SlowDisk(node, read, write, Optional.of(time));
    }

    @Override
    public Impact impact() {
        return Impact.DISK;
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> slowDown(target, context));
    }

    /** Applies the larger of the read and write slowdowns, because a disk has one factor for all operations. */
    private void slowDown(RunningNode target, InjectionContext context) {
        var disk = target.disk();
        var normalSpeed = context.normalDisk(target);
        double factor =
                Math.max(slowdownFactorOf(normalSpeed.read(), read), slowdownFactorOf(normalSpeed.write(), write));
        disk.slowDown(factor, duration);
        var detail = String.format(Locale.ROOT, "%s, %.3g times slower", node, factor);
        context.recordStart(this, detail, duration, () -> disk.slowDown(/* factor= */ 1));
    }

    private static double slowdownFactorOf(Rate normalSpeed, Rate slow) {
        return slow.isUnlimited() || normalSpeed.isUnlimited()
                ? 1
                : Math.max(1, (double) normalSpeed.bytesPerSecond() / slow.bytesPerSecond());
    }
}
