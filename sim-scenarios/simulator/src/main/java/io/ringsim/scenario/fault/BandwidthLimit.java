package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FOR;

import io.ringsim.input.Units;
import io.ringsim.network.simulated.Installed;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Limits the total bandwidth of a node, or between two groups of nodes. Each direction has its own limit. */
public record BandwidthLimit(Links links, long bytesPerSecond, Optional<Duration> duration) implements Fault {
    static final String NAME = "bandwidth";
    private static final KeyType<Long> RATE = KeyType.of("finite_rate", Units::rate, Units::formatRate)
            .withConstraint(
                    rate -> rate > 0,
                    "a bandwidth limit cannot be unlimited",
                    "use 1MiB/s, and end the limit with for");
    static final FaultKind<BandwidthLimit> KIND = new FaultKind<>(
            NAME,
            BandwidthLimit.class,
            Form.of(
                    BandwidthLimit::new,
                    LinkKeys.NODE_OR_GROUPS.asField(BandwidthLimit::links),
                    FormKey.required("rate", RATE, "use rate: 1MiB/s").asField(BandwidthLimit::bytesPerSecond),
                    FOR.asField(BandwidthLimit::duration)),
            BandwidthLimit::generate,
            Faults.Scope.PROCESS);

    private static final double RANDOM_RATE_MIN = 1_000;
    private static final double RANDOM_RATE_MAX = 10_000_000;

    private static Optional<BandwidthLimit> generate(FaultDraw faultDraw) {
        long rate = (long) faultDraw.pickLogUniform(RANDOM_RATE_MIN, RANDOM_RATE_MAX);
        return Optional.of(new BandwidthLimit(faultDraw.pickNodeOrLinks(), rate, faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shrinkLinkFault(
                links, duration, (fewerLinks, time) -> new BandwidthLimit(fewerLinks, bytesPerSecond, time));
    }

    @Override
    public Fault withDuration(Duration time) {
        return new BandwidthLimit(links, bytesPerSecond, Optional.of(time));
    }

    @Override
    public Impact impact() {
        return Impact.BANDWIDTH;
    }

    @Override
    public void inject(InjectionContext context) {
        var limits = links.directions().stream()
                .map(direction -> context.ring().network().limit(direction, bytesPerSecond))
                .toList();
        context.recordStart(
                this,
                Units.formatRate(bytesPerSecond) + " on " + links,
                duration,
                () -> limits.forEach(Installed::uninstall));
    }
}
