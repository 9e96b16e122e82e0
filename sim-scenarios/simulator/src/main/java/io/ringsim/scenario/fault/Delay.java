package io.ringsim.scenario.fault;

import io.ringsim.input.Units;
import io.ringsim.network.simulated.Verdict;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the latency of the given links with a fixed value.
 *
 * @param latency the one-way latency
 */
public record Delay(Links links, Duration latency, Optional<Duration> duration) implements Fault {
    static final String NAME = "delay";
    static final FaultKind KIND = new FaultKind(
            NAME, Links.ANY.requiredKey("latency", "time").optionalKey("for", "time"), Delay::read, Delay::generate);
    private static final double LATENCY_MIN = 5;
    private static final double LATENCY_MAX = 5_000;

    static Optional<Delay> read(FaultKeys step) {
        var duration = step.duration();
        Optional<Duration> latency = step.keys().require("latency", "use latency: 200ms")
                ? step.keys().read("latency", Units::time)
                : Optional.empty();
        var links = step.linksOrAll();
        return latency.flatMap(time -> links.map(on -> new Delay(on, time, duration)));
    }

    static Optional<Delay> generate(FaultDraw faultDraw) {
        var latency = Duration.ofMillis((long) faultDraw.between(LATENCY_MIN, LATENCY_MAX));
        return Optional.of(new Delay(faultDraw.linksOrAll(), latency, faultDraw.duration()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void write(InlineYaml step) {
        step.put("latency", Units.formatDuration(latency));
        links.write(step);
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.of(links, duration, (fewer, time) -> new Delay(fewer, latency, time));
    }

    @Override
    public Impact impact() {
        return Impact.DELAY;
    }

    @Override
    public Duration delay() {
        return latency;
    }

    @Override
    public void inject(FaultContext context) {
        var slow = linkSet();
        var late = Verdict.deliverAfter(latency);
        var rule = context.ring()
                .network()
                .install((from, to, channel, message) -> slow.contains(from, to) ? late : Verdict.PASS);
        context.recordStart(this, Units.formatDuration(latency) + " on " + links, duration, rule::uninstall);
    }
}
