package io.ringsim.scenario.fault;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Units;
import io.ringsim.network.simulated.Installed;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Limits the total bandwidth of a node, or between two groups of nodes. Each direction has its own limit. */
public record BandwidthLimit(Links links, long bytesPerSecond, Optional<Duration> duration) implements Fault {
    static final String NAME = "bandwidth";
    static final FaultKind KIND = new FaultKind(
            NAME,
            Links.OF_NODE_OR_SOME
                    .optionalKey("one_way", "flag")
                    .requiredKey("rate", "finite_rate")
                    .optionalKey("for", "time"),
            BandwidthLimit::read,
            BandwidthLimit::generate,
            Faults.Scope.PROCESS);

    private static final double RANDOM_RATE_MIN = 1_000;
    private static final double RANDOM_RATE_MAX = 10_000_000;

    private static Optional<BandwidthLimit> read(FaultKeys step) {
        var duration = step.duration();
        var rate = step.required("rate", "use rate: 1MiB/s", BandwidthLimit::rate);
        return step.nodeOrLinks().flatMap(links -> rate.map(limit -> new BandwidthLimit(links, limit, duration)));
    }

    private static long rate(String text) {
        long rate = Units.rate(text);
        if (rate == 0) {
            throw new MalformedText("a bandwidth limit cannot be unlimited", "use 1MiB/s, and end the limit with for");
        }
        return rate;
    }

    private static Optional<BandwidthLimit> generate(FaultDraw faultDraw) {
        long rate = (long) faultDraw.between(RANDOM_RATE_MIN, RANDOM_RATE_MAX);
        return Optional.of(new BandwidthLimit(faultDraw.nodeOrLinks(), rate, faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        links.write(step);
        step.put("rate", Units.formatRate(bytesPerSecond));
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.of(links, duration, (fewer, time) -> new BandwidthLimit(fewer, bytesPerSecond, time));
    }

    @Override
    public Impact impact() {
        return Impact.BANDWIDTH;
    }

    @Override
    public void inject(FaultContext context) {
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
