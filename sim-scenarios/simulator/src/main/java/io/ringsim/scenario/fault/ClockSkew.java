package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FOR;
import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.Keys;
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
public record ClockSkew(NodeId node, Duration ahead, Optional<Duration> duration) implements NodeFault {
    static final String NAME = "wrong-clock";
    private static final String REMEDY = "use ahead: 5s or behind: 5s";
    private static final KeyType<Duration> OFFSET_TYPE =
            KeyType.TIME.withConstraint(time -> !time.isZero(), "the clock offset must not be zero", REMEDY);
    private static final Form<Duration> OFFSET = Form.<Duration, Duration, Duration>of(
                    Duration::minus,
                    FormKey.optional("ahead", OFFSET_TYPE, Duration.ZERO)
                            .asField(offset -> offset.isNegative() ? Duration.ZERO : offset),
                    FormKey.optional("behind", OFFSET_TYPE, Duration.ZERO)
                            .asField(offset -> offset.isNegative() ? offset.abs() : Duration.ZERO))
            .withSchemaRule(MappingSchema.exactlyOne("ahead", "behind"))
            .withCheck(ClockSkew::requireOneOffset);
    static final FaultKind<ClockSkew> KIND = new FaultKind<>(
            NAME,
            ClockSkew.class,
            Form.of(
                    ClockSkew::new,
                    NODE.asField(ClockSkew::node),
                    OFFSET.asField(ClockSkew::ahead),
                    FOR.asField(ClockSkew::duration)),
            ClockSkew::generate,
            Faults.Scope.PROCESS);
    private static final double RANDOM_SKEW_MILLIS_MIN = 100;
    private static final double RANDOM_SKEW_MILLIS_MAX = 600_000;

    private static void requireOneOffset(Keys step) {
        if (step.has("ahead") == step.has("behind")) {
            step.error(
                    step.has("ahead")
                            ? "ahead and behind are mutually exclusive"
                            : "the step does not specify the clock offset",
                    REMEDY);
        }
    }

    static Optional<ClockSkew> generate(FaultDraw faultDraw) {
        long millis = (long) faultDraw.pickLogUniform(RANDOM_SKEW_MILLIS_MIN, RANDOM_SKEW_MILLIS_MAX);
        var skew = Duration.ofMillis(Math.min(
                millis, Math.max(1, greatestOffsetFor(faultDraw.gcGrace()).toMillis())));
        return Optional.of(new ClockSkew(
                faultDraw.pickNode(), faultDraw.nextBoolean() ? skew : skew.negated(), faultDraw.duration()));
    }

    /**
     * Returns the greatest random offset of a clock. Deleted rows stay deleted only while clocks differ by less than half
     * of {@code gc_grace}, and a timestamp and a tombstone can each depend on two clocks with opposite offsets.
     */
    public static Duration greatestOffsetFor(Duration gcGrace) {
        return gcGrace.dividedBy(10);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shorterVariants(duration, time -> new ClockSkew(node, ahead, time));
    }

    @Override
    public Fault withDuration(Duration time) {
        return new ClockSkew(node, ahead, Optional.of(time));
    }

    @Override
    public Impact impact() {
        return Impact.NONE;
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> {
            target.setClock(ahead);
            var detail = node + ", " + Units.formatDuration(ahead.abs()) + (ahead.isNegative() ? " behind" : " ahead");
            context.recordStart(this, detail, duration, () -> target.setClock(Duration.ZERO));
        });
    }
}
