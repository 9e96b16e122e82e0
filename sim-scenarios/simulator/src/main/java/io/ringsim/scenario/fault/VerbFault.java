package io.ringsim.scenario.fault;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Units;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.network.simulated.MessageFilter;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Injection;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultContext;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Drops, delays or duplicates the messages of one type as they reach their receiver. TCP does not repair the fault.
 *
 * @param from the senders; empty for any node
 * @param to the receivers; empty for any node
 * @param delay how late a message is delivered; zero unless the effect is {@link Effect#DELAY}
 * @param next the number of messages after which the fault ends
 * @param duration the time after which the fault matches no more messages
 */
public record VerbFault(
        Effect effect,
        Verb verb,
        List<NodeId> from,
        List<NodeId> to,
        Duration delay,
        Optional<Integer> next,
        Optional<Duration> duration)
        implements Fault {
    private static final int NEXT_MAX = 1_000_000;
    private static final double RANDOM_NEXT_MAX = 20;
    private static final double RANDOM_DELAY_MILLIS_MIN = 5;
    private static final double RANDOM_DELAY_MILLIS_MAX = 15_000;

    /** The effect on a matching message. */
    public enum Effect {
        /** The receiver never sees the message. */
        DROP("drop-message"),
        /** The receiver sees the message late, after messages that were sent later. */
        DELAY("delay-message"),
        /** The receiver sees the message twice. */
        DUPLICATE("duplicate-message");

        private final String word;

        Effect(String word) {
            this.word = word;
        }

        FaultKind definition() {
            var keys = MappingSchema.EMPTY
                    .requiredKey("message", "word")
                    .optionalKey("from", "nodes")
                    .optionalKey("to", "nodes")
                    .optionalKey("next", "{ \"$ref\": \"#/$defs/count\", \"minimum\": 1, \"maximum\": 1000000 }")
                    .optionalKey("for", "time");
            return new FaultKind(
                    word, this == DELAY ? keys.requiredKey("delay", "time") : keys, this::read, this::generate);
        }

        private Optional<VerbFault> read(FaultKeys step) {
            var keys = step.keys();
            Optional<Verb> verb = keys.require("message", "use message: PAXOS_PROPOSE")
                    ? keys.read("message", Verb::parse)
                    : Optional.empty();
            var from = step.nodesOrAll("from");
            var to = step.nodesOrAll("to");
            var next = keys.read("next", VerbFault::count);
            var duration = step.duration();
            var delay = this != DELAY
                    ? Optional.of(Duration.ZERO)
                    : keys.require("delay", "use delay: 2s")
                            ? keys.read("delay", VerbFault::delay)
                            : Optional.<Duration>empty();
            if (verb.isEmpty() || from.isEmpty() || to.isEmpty() || delay.isEmpty()) {
                return Optional.empty();
            }
            if (from.get().size() == 1 && from.equals(to)) {
                keys.error("to", "a node sends no messages to itself", "use different nodes in from and to");
                return Optional.empty();
            }
            return Optional.of(new VerbFault(this, verb.get(), from.get(), to.get(), delay.get(), next, duration));
        }

        /** A fault on the next few messages gets the longest possible time to match them. */
        private Optional<VerbFault> generate(FaultDraw faultDraw) {
            return faultDraw
                    .verb(verb -> this != DUPLICATE || verb.isIdempotent())
                    .map(verb -> {
                        List<NodeId> one = List.of(faultDraw.node());
                        List<NodeId> some = faultDraw.nextBoolean() ? one : List.of();
                        boolean isSender = faultDraw.nextBoolean();
                        boolean isCounted = faultDraw.nextBoolean();
                        long millis = this == DELAY
                                ? (long) faultDraw.between(RANDOM_DELAY_MILLIS_MIN, RANDOM_DELAY_MILLIS_MAX)
                                : 0;
                        return new VerbFault(
                                this,
                                verb,
                                isSender ? some : List.of(),
                                isSender ? List.of() : some,
                                Duration.ofMillis(millis),
                                isCounted ? Optional.of((int) faultDraw.between(1, RANDOM_NEXT_MAX)) : Optional.empty(),
                                isCounted ? faultDraw.maxDuration() : faultDraw.duration());
                    });
        }
    }

    public VerbFault {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    private static int count(String text) {
        long count = Units.count(text);
        if (count < 1 || count > NEXT_MAX) {
            throw new MalformedText("'" + text + "' is out of range", "use a number from 1 to 1M");
        }
        return (int) count;
    }

    private static Duration delay(String text) {
        var delay = Units.time(text);
        if (delay.isZero()) {
            throw new MalformedText("the delay must be positive", "use delay: 2s");
        }
        return delay;
    }

    @Override
    public boolean awaitsMessages() {
        return next.isPresent() && duration.isEmpty();
    }

    @Override
    public boolean reportsAtEnd() {
        return true;
    }

    @Override
    public LinkSet linkSet() {
        return (sender, receiver) ->
                (from.isEmpty() || from.contains(sender)) && (to.isEmpty() || to.contains(receiver));
    }

    @Override
    public String name() {
        return effect.word;
    }

    @Override
    public void write(InlineYaml step) {
        step.put("message", verb.name());
        FaultKeys.writeNodes(step, "from", from);
        FaultKeys.writeNodes(step, "to", to);
        if (effect == Effect.DELAY) {
            step.put("delay", Units.formatDuration(delay));
        }
        next.ifPresent(count -> step.put("next", Integer.toString(count)));
        FaultKeys.writeDuration(step, duration);
    }

    @Override
    public FaultTarget target() {
        if (from.isEmpty() || to.isEmpty()) {
            return from.isEmpty() && to.isEmpty() ? FaultTarget.ALL : FaultTarget.of(from.isEmpty() ? to : from);
        }
        return new FaultTarget(List.of(from, to), true);
    }

    /** Describes the fault for reports: {@code PAXOS_PROPOSE to n2, the next 1}. */
    private String detail() {
        return verb
                + (from.isEmpty() ? "" : " from " + names(from))
                + (to.isEmpty() ? "" : " to " + names(to))
                + (delay.isZero() ? "" : " by " + Units.formatDuration(delay))
                + next.map(count -> " (next " + count + ")").orElse("");
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }

    @Override
    public List<Fault> shrinkCandidates() {
        var smaller = new ArrayList<Fault>();
        if (next.orElse(NEXT_MAX) > 1) {
            smaller.add(new VerbFault(effect, verb, from, to, delay, Optional.of(1), duration));
        }
        next.filter(count -> count > 3)
                .ifPresent(count ->
                        smaller.add(new VerbFault(effect, verb, from, to, delay, Optional.of(count / 2), duration)));
        smaller.addAll(
                FaultShrinker.shorter(duration, time -> new VerbFault(effect, verb, from, to, delay, next, time)));
        FaultShrinker.without(from)
                .forEach(fewer -> smaller.add(new VerbFault(effect, verb, fewer, to, delay, next, duration)));
        FaultShrinker.without(to)
                .forEach(fewer -> smaller.add(new VerbFault(effect, verb, from, fewer, delay, next, duration)));
        return smaller;
    }

    /** Client requests are affected only once the fault matches a message. Its filter records that. */
    @Override
    public Impact impact() {
        if (verb.isStreaming()) {
            return Impact.STREAM_MESSAGES;
        }
        return verb.isMembership() && effect != Effect.DUPLICATE ? Impact.MEMBERSHIP_MESSAGES : Impact.NONE;
    }

    @Override
    public Optional<Need> need() {
        if (verb == Verb.CHUNK || verb == Verb.CREDIT) {
            return Optional.of(Need.modelledNetwork("hosts send file content over data channels, and no " + verb));
        }
        return verb.membership()
                .map(sender -> new Need(List.of(sender), "only membership " + sender + " sends " + verb));
    }

    /** The fault stays active until its last delayed message has been delivered. */
    @Override
    public void inject(FaultContext context) {
        var filter = new Filter(this, context);
        var installed = context.ring().network().filter(filter);
        context.recordStart(this, detail(), duration.map(delay::plus), () -> {
            installed.uninstall();
            filter.endImpact.run();
            if (filter.matched == 0) {
                context.recordInstant(this, detail() + " matched no message", Injection.NO_MATCH);
            }
        });
    }

    /** Applies one injected fault, and counts its messages. */
    private static final class Filter implements MessageFilter {
        private final VerbFault fault;
        private final FaultContext context;
        private final LinkSet links;
        private final Optional<Duration> until;
        private long matched;
        private Runnable endImpact = () -> {};

        private Filter(VerbFault fault, FaultContext context) {
            this.fault = fault;
            this.context = context;
            this.links = fault.linkSet();
            this.until = fault.duration.map(context.ring().now()::plus);
        }

        @Override
        public List<Duration> deliveries(NodeId from, NodeId to, WireMessage message) {
            if (!fault.verb.matches(message) || !links.contains(from, to) || isUsedUp() || isOver()) {
                return PASS;
            }
            matched++;
            if (fault.effect != Effect.DUPLICATE) {
                recordImpact(from, to);
            }
            if (isUsedUp()) {
                context.ring().simulation().events().schedule(fault.delay.toNanos(), this::end);
            }
            return switch (fault.effect) {
                case DROP -> List.of();
                case DELAY -> List.of(fault.delay);
                case DUPLICATE -> List.of(Duration.ZERO, Duration.ZERO);
            };
        }

        private void recordImpact(NodeId from, NodeId to) {
            if (fault.verb.servesRequests()) {
                context.recordDisturbedMessage(from, to, fault.verb.competes() ? fault.delay : Duration.ZERO);
            } else if (fault.verb.isMembership() && matched == 1) {
                endImpact = context.recordImpact(Impact.LOSS, fault.target());
            }
        }

        private boolean isUsedUp() {
            return fault.next.isPresent() && matched >= fault.next.get();
        }

        private boolean isOver() {
            return until.isPresent() && context.ring().now().compareTo(until.get()) >= 0;
        }

        /** Two steps can have equal faults, each with its own count. */
        @SuppressWarnings("ReferenceEquality")
        private void end() {
            context.end(active -> active == fault);
        }
    }
}
