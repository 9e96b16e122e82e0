package io.ringsim.scenario.fault;

import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A fault that blocks all messages on some links. */
public record LinkOutage(Kind kind, Links links, Optional<Duration> duration) implements Fault {
    /** The effect on the messages that are sent during the outage. */
    public enum Kind {
        /** The messages are dropped. */
        PARTITION,
        /** The messages are held back, and delivered in order when the outage ends. */
        HOLD;

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        FaultKind definition() {
            return new FaultKind(word(), Links.SOME.optionalKey("for", "time"), this::read, this::generate);
        }

        private Optional<LinkOutage> read(FaultKeys step) {
            var duration = step.duration();
            return step.links().map(links -> new LinkOutage(this, links, duration));
        }

        private Optional<LinkOutage> generate(FaultDraw faultDraw) {
            return Optional.of(new LinkOutage(this, faultDraw.links(), faultDraw.duration()));
        }
    }

    @Override
    public String name() {
        return kind.word();
    }

    @Override
    public void write(InlineYaml step) {
        links.write(step);
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.of(links, duration, (fewer, time) -> new LinkOutage(kind, fewer, time));
    }

    @Override
    public Impact impact() {
        return kind == Kind.PARTITION ? Impact.PARTITION : Impact.HOLD;
    }

    @Override
    public void inject(FaultContext context) {
        var network = context.ring().network();
        Runnable end = switch (kind) {
            case PARTITION -> network.partition(linkSet())::heal;
            case HOLD -> network.hold(linkSet())::release;
        };
        context.recordStart(this, links.toString(), duration, end);
    }
}
