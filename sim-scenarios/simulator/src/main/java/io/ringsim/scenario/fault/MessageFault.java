package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.FOR;

import io.ringsim.input.Units;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.network.simulated.Verdict;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fault that affects messages on some links. Without a selector it acts on their packets, below TCP.
 *
 * @param rate the fraction of the messages that is affected, from 0 to 1; 1 for {@link Kind#DELAY}
 * @param delay the one-way latency of the links, or the additional delay of selected messages; zero unless the kind is
 *     {@link Kind#DELAY}
 */
public record MessageFault(
        Kind kind,
        Links links,
        Optional<MessageSelector> selector,
        double rate,
        Duration delay,
        Optional<Duration> duration)
        implements Fault {
    private static final Form.Field<MessageFault, Optional<MessageSelector>> SELECTOR =
            MessageSelector.FORM.from(MessageFault::selector);
    private static final Form.Field<MessageFault, Links> LINKS = LinkKeys.ANY.from(MessageFault::links);
    private static final Form.Field<MessageFault, Optional<Duration>> TIME = FOR.from(MessageFault::duration);
    private static final double CORRUPTION_RATE_MIN = 0.05;
    private static final double CORRUPTION_RATE_MAX = 0.9;
    private static final double DELAY_MILLIS_MIN = 5;
    private static final double DELAY_MILLIS_MAX = 5_000;
    private static final double SELECTED_DELAY_MILLIS_MAX = 15_000;
    private static final double NEXT_MAX = 20;
    private static final double LASTING_RATE_MIN = 0.5;
    private static final double LASTING_DELAY_MILLIS_MIN = 100;
    private static final double LASTING_DELAY_DIVISOR = 6;

    /** The effect on a message. */
    public enum Kind {
        /** The message is lost. */
        LOSS("loss", Impact.LOSS),
        /** The message is late. Later messages overtake a selected one. */
        DELAY("delay", Impact.DELAY),
        /** The message is late, and datagrams sent after it overtake it. */
        REORDER("reorder", Impact.REORDER),
        /** The message arrives twice. Connections hide duplicate packets, as TCP does. */
        DUPLICATE("duplicate", Impact.NONE),
        /** File content arrives with a flipped bit. The file on disk is unchanged. */
        CORRUPT("corrupt-message", Impact.CORRUPTION);

        private final String word;
        private final Impact impact;

        Kind(String word, Impact impact) {
            this.word = word;
            this.impact = impact;
        }

        FaultKind<MessageFault> definition() {
            var form = switch (this) {
                case LOSS, DUPLICATE -> selectorOrRateForm();
                case DELAY -> latencyForm();
                case REORDER, CORRUPT -> rateForm();
            };
            return new FaultKind<>(word, MessageFault.class, form, this::generate);
        }

        private Form<MessageFault> rateForm() {
            return Form.of(
                    (rate, links, time) -> new MessageFault(this, links, Optional.empty(), rate, Duration.ZERO, time),
                    FormKey.required("rate", KeyType.SHARE, "use rate: 1%").from(MessageFault::rate),
                    LINKS,
                    TIME);
        }

        /** With a selector, the rate is optional. */
        private Form<MessageFault> selectorOrRateForm() {
            Form<MessageFault> form = Form.of(
                    (selector, rate, links, time) ->
                            new MessageFault(this, links, selector, rate.orElse(1.0), Duration.ZERO, time),
                    SELECTOR,
                    FormKey.optional("rate", KeyType.SHARE).from(MessageFault::writtenRate),
                    LINKS,
                    TIME);
            return form.where(MappingSchema.anyOf("rate", "message")).checking(step -> {
                if (!MessageSelector.isIn(step)) {
                    step.require("rate", "use rate: 1%");
                }
            });
        }

        private Form<MessageFault> latencyForm() {
            Form<MessageFault> form = Form.of(
                    (selector, delay, links, time) -> new MessageFault(this, links, selector, 1, delay, time),
                    SELECTOR,
                    FormKey.required("latency", KeyType.TIME, "use latency: 200ms")
                            .from(MessageFault::delay),
                    LINKS,
                    TIME);
            return form.checking(step -> {
                if (MessageSelector.isIn(step)
                        && step.read("latency", Units::time)
                                .filter(Duration::isZero)
                                .isPresent()) {
                    step.error("latency", "the delay of a message must be positive", "use latency: 2s");
                }
            });
        }

        /** Returns the definition of the random faults of this kind that have a selector. */
        FaultKind<MessageFault> withSelector() {
            return new FaultKind<>("message-" + word, MessageFault.class, null, this::generateSelected);
        }

        /** Few messages carry file content, so corruption needs a high rate and a long time to hit any. */
        private Optional<MessageFault> generate(FaultDraw faultDraw) {
            var delay = delay(faultDraw, DELAY_MILLIS_MAX);
            var links = faultDraw.linksOrAll();
            double rate = switch (this) {
                case DELAY -> 1;
                case CORRUPT -> faultDraw.between(CORRUPTION_RATE_MIN, CORRUPTION_RATE_MAX);
                case LOSS, REORDER, DUPLICATE -> faultDraw.rate();
            };
            var duration = this == CORRUPT ? faultDraw.maxDuration() : faultDraw.duration();
            return Optional.of(new MessageFault(this, links, Optional.empty(), rate, delay, duration));
        }

        private Optional<MessageFault> generateSelected(FaultDraw faultDraw) {
            return faultDraw.verb(this::canTarget).map(verb -> generateFor(verb, faultDraw));
        }

        /** A stream session has its own TCP connection, which neither loses nor repeats a message without ending the session. */
        private boolean canTarget(Verb verb) {
            if (verb.isStreaming()) {
                return this == DELAY;
            }
            return this == DELAY || this == LOSS || verb.isIdempotent();
        }

        /** A fault on the next few messages gets the longest possible time to match them. */
        private MessageFault generateFor(Verb verb, FaultDraw faultDraw) {
            List<NodeId> singleNode = List.of(faultDraw.node());
            List<NodeId> endpoints = faultDraw.nextBoolean() ? singleNode : List.of();
            var links =
                    faultDraw.nextBoolean() ? Links.fromTo(endpoints, List.of()) : Links.fromTo(List.of(), endpoints);

            boolean isCounted = faultDraw.nextBoolean();
            var delay = delay(faultDraw, SELECTED_DELAY_MILLIS_MAX);
            Optional<Integer> next = isCounted ? Optional.of((int) faultDraw.between(1, NEXT_MAX)) : Optional.empty();
            var duration = isCounted ? faultDraw.maxDuration() : faultDraw.duration();
            return new MessageFault(this, links, Optional.of(new MessageSelector(verb, next)), 1, delay, duration);
        }

        /** Returns a fault on all messages of a type, or on a large share of them. */
        MessageFault generateLasting(Verb verb, FaultDraw faultDraw) {
            var links = Links.fromTo(
                    List.of(),
                    verb == Verb.MUTATION || faultDraw.nextBoolean() ? List.of(faultDraw.node()) : List.of());
            double rate = this == LOSS && verb.servesRequests() ? faultDraw.between(LASTING_RATE_MIN, 1) : 1;
            // Most of the delayed messages arrive while the fault, and so the workload, still lasts.
            double longest = Math.min(
                    DELAY_MILLIS_MAX,
                    LASTING_DELAY_MILLIS_MIN + faultDraw.time().toMillis() / LASTING_DELAY_DIVISOR);
            var delay =
                    Duration.ofMillis(this == DELAY ? (long) faultDraw.between(LASTING_DELAY_MILLIS_MIN, longest) : 0);
            return new MessageFault(
                    this,
                    links,
                    Optional.of(new MessageSelector(verb, Optional.empty())),
                    rate,
                    delay,
                    faultDraw.duration());
        }

        private Duration delay(FaultDraw faultDraw, double millisMax) {
            return Duration.ofMillis(this == DELAY ? (long) faultDraw.between(DELAY_MILLIS_MIN, millisMax) : 0);
        }
    }

    @Override
    public String name() {
        return kind.word;
    }

    private Optional<Double> writtenRate() {
        return rate < 1 || selector.isEmpty() ? Optional.of(rate) : Optional.empty();
    }

    @Override
    public FaultTarget target() {
        return links.target();
    }

    @Override
    public LinkSet linkSet() {
        return links.linkSet();
    }

    @Override
    public List<Fault> shrinkCandidates() {
        Stream<Fault> onFewerMessages = selector.stream()
                .flatMap(MessageSelector::narrower)
                .map(fewer -> new MessageFault(kind, links, Optional.of(fewer), rate, delay, duration));
        var shorterOrOnFewerLinks = FaultShrinker.of(
                links, duration, (fewer, time) -> new MessageFault(kind, fewer, selector, rate, delay, time));
        return Stream.concat(onFewerMessages, shorterOrOnFewerLinks.stream()).toList();
    }

    @Override
    public Fault lasting(Duration time) {
        return new MessageFault(kind, links, selector, rate, delay, Optional.of(time));
    }

    /** A fault with a selector affects client requests only once it matches a message. The selector records that. */
    @Override
    public Impact impact() {
        if (selector.isEmpty()) {
            return kind.impact;
        }
        var verb = selector.get().verb();
        if (verb.isStreaming()) {
            return Impact.STREAM_MESSAGES;
        }
        if (kind == Kind.DUPLICATE) {
            return Impact.NONE;
        }
        return verb.isMembership() ? Impact.MEMBERSHIP_MESSAGES : Impact.REQUEST_MESSAGES;
    }

    @Override
    public Optional<Need> need() {
        return kind == Kind.DUPLICATE && selector.isEmpty()
                ? Optional.of(Need.modelledNetwork("hosts send everything over TCP, which hides duplicate packets"))
                : selector.flatMap(MessageSelector::need);
    }

    @Override
    public boolean awaitsMessages() {
        return selector.flatMap(MessageSelector::next).isPresent() && duration.isEmpty();
    }

    @Override
    public boolean reportsAtEnd() {
        return selector.isPresent();
    }

    /** Describes the fault for reports: {@code 20.0% of READ on the links to n2}. */
    String detail() {
        var amount =
                kind == Kind.DELAY ? Units.formatDuration(delay) : String.format(Locale.ROOT, "%.3g%%", rate * 100);
        var ratePrefix = rate < 1 ? amount + " of " : "";
        var prefix = kind == Kind.DELAY ? amount + " for " : ratePrefix;
        return selector.map(messages -> prefix + messages).orElse(amount) + " on " + links;
    }

    @Override
    public void inject(InjectionContext context) {
        if (selector.isPresent()) {
            selector.get().inject(this, context);
            return;
        }
        var network = context.ring().network();
        var affectedLinks = linkSet();
        var delayVerdict = Verdict.deliverAfter(delay);
        var rule = switch (kind) {
            case LOSS -> network.impair(affectedLinks, rate, 0, 0);
            case DELAY ->
                network.install(
                        (from, to, channel, message) -> affectedLinks.contains(from, to) ? delayVerdict : Verdict.PASS);
            case DUPLICATE -> network.impair(affectedLinks, 0, rate, 0);
            case REORDER -> network.impair(affectedLinks, 0, 0, rate);
            case CORRUPT -> network.corrupt(affectedLinks, rate);
        };
        context.recordStart(this, detail(), duration, rule::uninstall);
    }
}
