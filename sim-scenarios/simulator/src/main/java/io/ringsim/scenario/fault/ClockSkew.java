package io.ringsim.scenario.fault;

import io.ringsim.input.MalformedText;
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
 * Skews the node's clock. The writes that the node coordinates get skewed timestamps, so a later write can lose to an
 * earlier one.
 *
 * @param ahead the offset from the other nodes' clocks; negative if the clock is behind
 */
public record ClockSkew(NodeId node, Duration ahead, Optional<Duration> duration) implements Fault {
    static final String NAME = "wrong-clock";
    static final FaultKind KIND = new FaultKind(
            NAME,
            MappingSchema.EMPTY
                    .requiredKey("node", "nodes")
                    .optionalKey("ahead", "time")
                    .optionalKey("behind", "time")
                    .optionalKey("for", "time")
                    .where("{ \"oneOf\": [ { \"required\": [ \"ahead\" ] }, { \"required\": [ \"behind\" ] } ] }"),
            ClockSkew::read,
            ClockSkew::generate,
            Faults.Scope.PROCESS);
    private static final double MILLIS_MIN = 100;
    private static final double MILLIS_MAX = 600_000;

    static Optional<ClockSkew> read(FaultKeys step) {
        var duration = step.duration();
        var ways = step.keys().present(List.of("ahead", "behind"));
        if (ways.size() != 1) {
            step.error(
                    ways.isEmpty()
                            ? "the step does not specify the clock offset"
                            : "ahead and behind are mutually exclusive",
                    "use ahead: 5s or behind: 5s");
        }
        var ahead = step.keys().read("ahead", ClockSkew::difference);
        var behind = step.keys().read("behind", ClockSkew::difference).map(Duration::negated);
        var node = step.node();
        return ways.size() != 1
                ? Optional.empty()
                : ahead.or(() -> behind).flatMap(by -> node.map(one -> new ClockSkew(one, by, duration)));
    }

    private static Duration difference(String text) {
        var difference = Units.time(text);
        if (difference.isZero()) {
            throw new MalformedText("the clock offset must not be zero", "use ahead: 5s or behind: 5s");
        }
        return difference;
    }

    static Optional<ClockSkew> generate(FaultDraw faultDraw) {
        var by = Duration.ofMillis((long) faultDraw.between(MILLIS_MIN, MILLIS_MAX));
        return Optional.of(
                new ClockSkew(faultDraw.node(), faultDraw.nextBoolean() ? by : by.negated(), faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        step.text("node", node.value()).put(ahead.isNegative() ? "behind" : "ahead", Units.formatDuration(ahead.abs()));
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        return FaultTarget.of(node);
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorter(duration, time -> new ClockSkew(node, ahead, time));
    }

    @Override
    public Impact impact() {
        return Impact.NONE;
    }

    @Override
    public void inject(FaultContext context) {
        context.find(this, node).ifPresent(skewed -> {
            skewed.setClock(ahead);
            var detail = node + ", " + Units.formatDuration(ahead.abs()) + (ahead.isNegative() ? " behind" : " ahead");
            context.recordStart(this, detail, duration, () -> skewed.setClock(Duration.ZERO));
        });
    }
}
