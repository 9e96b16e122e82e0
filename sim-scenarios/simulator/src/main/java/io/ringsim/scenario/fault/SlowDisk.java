package io.ringsim.scenario.fault;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Rate;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Limits the read and write rates of the node's disk. */
public record SlowDisk(NodeId node, Rate read, Rate write, Optional<Duration> duration) implements Fault {
    static final String NAME = "slow-disk";
    private static final String WAYS = """
        { "oneOf": [
          { "required": [ "factor" ] }, { "required": [ "rate" ] },
          { "anyOf": [ { "required": [ "read" ] }, { "required": [ "write" ] } ] } ] }\
        """;
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY
                    .requiredKey("node", "nodes")
                    .optionalKey("for", "time")
                    .optionalKey("factor", "{ \"type\": \"number\", \"exclusiveMinimum\": 1 }")
                    .optionalKey("rate", "finite_rate")
                    .optionalKey("read", "finite_rate")
                    .optionalKey("write", "finite_rate")
                    .where(WAYS),
            SlowDisk::read,
            SlowDisk::generate);
    private static final double FACTOR_MIN = 10;
    private static final double FACTOR_MAX = 10_000;
    private static final String REMEDY = "use factor: 10, or rate: 5MiB/s, or read: and write:";

    static Optional<SlowDisk> read(FaultKeys step) {
        var duration = step.duration();
        var target = step.node();
        var normal = target.map(
                        node -> step.model().of(node, step.known().locations().get(node)))
                .orElse(step.model())
                .disk();
        var ways = step.keys().present(List.of("factor", "rate", "read", "write"));
        if (ways.isEmpty() || (ways.size() > 1 && !ways.equals(List.of("read", "write")))) {
            step.error(
                    ways.isEmpty()
                            ? "the step does not specify the disk's speed"
                            : String.join(" and ", ways) + " are mutually exclusive",
                    REMEDY);
            return Optional.empty();
        }
        var rates = switch (ways.get(0)) {
            case "factor" -> slower(normal.read(), normal.write(), step);
            case "rate" -> both(step.rate("rate", normal.read()));
            default -> new Rate[] {step.rate("read", normal.read()), step.rate("write", normal.write())};
        };
        return target.map(node -> new SlowDisk(node, rates[0], rates[1], duration));
    }

    private static Rate[] both(Rate rate) {
        return new Rate[] {rate, rate};
    }

    private static Rate[] slower(Rate read, Rate write, FaultKeys step) {
        double factor = step.keys().read("factor", SlowDisk::factor).orElse(1.0);
        return new Rate[] {divided(read, factor), divided(write, factor)};
    }

    private static Rate divided(Rate normal, double factor) {
        return new Rate(Math.max(1, Math.round(normal.bytesPerSecond() / factor)));
    }

    private static double factor(String text) {
        try {
            double factor = Double.parseDouble(text);
            if (factor > 1 && factor <= 1e9) {
                return factor;
            }
        } catch (NumberFormatException notANumber) {
            throw new MalformedText("'" + text + "' is not a number", "use factor: 10 for a tenth of the speed");
        }
        throw new MalformedText(
                "'" + text + "' is not a valid slowdown factor", "use factor: 10 for a tenth of the speed");
    }

    static Optional<SlowDisk> generate(FaultDraw faultDraw) {
        double factor = faultDraw.between(FACTOR_MIN, FACTOR_MAX);
        var node = faultDraw.node();
        var normal = faultDraw.disk(node);
        return Optional.of(new SlowDisk(
                node, divided(normal.read(), factor), divided(normal.write(), factor), faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        step.text("node", node.value())
                .put("read", Units.formatRate(read.bytesPerSecond()))
                .put("write", Units.formatRate(write.bytesPerSecond()));
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.of(node);
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorter(duration, time -> new SlowDisk(node, read, write, time));
    }

    @Override
    public Impact impact() {
        return Impact.DISK;
    }

    @Override
    public void inject(FaultContext context) {
        context.find(this, node).ifPresent(target -> {
            var disk = target.disk();
            var normal = context.disk(target);
            double factor = Math.max(slowdown(normal.read(), read), slowdown(normal.write(), write));
            disk.slowDown(factor, duration);
            var detail = String.format(Locale.ROOT, "%s, %.3g times slower", node, factor);
            context.recordStart(this, detail, duration, () -> disk.slowDown(1));
        });
    }

    private static double slowdown(Rate normal, Rate slow) {
        return slow.isUnlimited() || normal.isUnlimited()
                ? 1
                : Math.max(1, (double) normal.bytesPerSecond() / slow.bytesPerSecond());
    }
}
