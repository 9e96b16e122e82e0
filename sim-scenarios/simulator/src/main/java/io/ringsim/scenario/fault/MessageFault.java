package io.ringsim.scenario.fault;

import io.ringsim.input.Units;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A fault that affects a random fraction of the messages on some links.
 *
 * @param rate the fraction, from 0 to 1
 */
public record MessageFault(Kind kind, Links links, double rate, Optional<Duration> duration) implements Fault {
    private static final double CORRUPTION_RATE_MIN = 0.05;
    private static final double CORRUPTION_RATE_MAX = 0.9;

    /** The effect on a message. */
    public enum Kind {
        /** The message is lost. */
        LOSS("loss"),
        /** The message is late, and datagrams sent after it overtake it. */
        REORDER("reorder"),
        /** The datagram arrives twice. Connections hide duplicates, as TCP does. */
        DUPLICATE("duplicate"),
        /** File content arrives with a flipped bit. The file on disk is unchanged. */
        CORRUPT("corrupt-message");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        FaultKind definition() {
            return new FaultKind(
                    word,
                    Links.ANY.requiredKey("rate", "share").optionalKey("for", "time"),
                    this::read,
                    this::generate);
        }

        private Optional<MessageFault> read(FaultKeys step) {
            var duration = step.duration();
            Optional<Double> rate = step.keys().require("rate", "use rate: 1%")
                    ? step.keys().read("rate", Units::fraction)
                    : Optional.empty();
            var links = step.linksOrAll();
            return rate.flatMap(share -> links.map(on -> new MessageFault(this, on, share, duration)));
        }

        /** Few messages carry file content, so corruption needs a high rate and a long time to hit any. */
        private Optional<MessageFault> generate(FaultDraw faultDraw) {
            var links = faultDraw.linksOrAll();
            return Optional.of(
                    this == CORRUPT
                            ? new MessageFault(
                                    this,
                                    links,
                                    faultDraw.between(CORRUPTION_RATE_MIN, CORRUPTION_RATE_MAX),
                                    faultDraw.maxDuration())
                            : new MessageFault(this, links, faultDraw.rate(), faultDraw.duration()));
        }
    }

    @Override
    public String name() {
        return kind.word;
    }

    @Override
    public void write(InlineYaml step) {
        step.put("rate", Units.formatFraction(rate));
        links.write(step);
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.of(links, duration, (fewer, time) -> new MessageFault(kind, fewer, rate, time));
    }

    @Override
    public Impact impact() {
        return switch (kind) {
            case LOSS -> Impact.LOSS;
            case REORDER -> Impact.REORDER;
            case DUPLICATE -> Impact.NONE;
            case CORRUPT -> Impact.CORRUPTION;
        };
    }

    @Override
    public Optional<Need> need() {
        return kind == Kind.DUPLICATE
                ? Optional.of(Need.modelledNetwork("hosts send everything over TCP, which hides duplicate packets"))
                : Optional.empty();
    }

    @Override
    public void inject(FaultContext context) {
        var network = context.ring().network();
        var rule = switch (kind) {
            case LOSS -> network.impair(linkSet(), rate, 0, 0);
            case DUPLICATE -> network.impair(linkSet(), 0, rate, 0);
            case REORDER -> network.impair(linkSet(), 0, 0, rate);
            case CORRUPT -> network.corrupt(linkSet(), rate);
        };
        context.recordStart(
                this, String.format(Locale.ROOT, "%.3g%% on %s", rate * 100, links), duration, rule::uninstall);
    }
}
