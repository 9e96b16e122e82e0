package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FOR;

import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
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

        FaultKind<LinkOutage> definition() {
            var form = Form.of(
                    (links, duration) -> new LinkOutage(this, links, duration),
                    LinkKeys.BETWEEN_GROUPS.asField(LinkOutage::links),
                    FOR.asField(LinkOutage::duration));
            return new FaultKind<>(word(), LinkOutage.class, form, this::generate);
        }

        private Optional<LinkOutage> generate(FaultDraw faultDraw) {
            return Optional.of(new LinkOutage(this, faultDraw.pickLinks(), faultDraw.duration()));
        }
    }

    @Override
    public String name() {
        return kind.word();
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        return FaultShrinker.shrinkLinkFault(
                links, duration, (fewerLinks, time) -> new LinkOutage(kind, fewerLinks, time));
    }

    @Override
    public Fault withDuration(Duration time) {
        return new LinkOutage(kind, links, Optional.of(time));
    }

    @Override
    public Impact impact() {
        return kind == Kind.PARTITION ? Impact.PARTITION : Impact.HOLD;
    }

    @Override
    public void inject(InjectionContext context) {
        var network = context.ring().network();
        Runnable end = switch (kind) {
            case PARTITION -> network.partition(linkSet())::heal;
            case HOLD -> network.hold(linkSet())::release;
        };
        context.recordStart(this, links.toString(), duration, end);
    }
}
