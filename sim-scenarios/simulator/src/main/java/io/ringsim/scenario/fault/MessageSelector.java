package io.ringsim.scenario.fault;

import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.network.simulated.MessageFilter;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.setup.TableTraffic;
import io.ringsim.yaml.Keys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restricts a {@link MessageFault} to one type of message. The fault then acts as the messages reach their receiver, so
 * TCP does not repair it.
 *
 * @param next the number of affected messages after which the fault ends; empty for no limit
 */
public record MessageSelector(Verb verb, Optional<Integer> next) {
    private static final FormKey<Optional<Verb>> MESSAGE =
            FormKey.optional("message", KeyType.of("word", Verb::parse, Verb::name));
    private static final FormKey<Optional<Integer>> NEXT =
            FormKey.optional("next", KeyType.count(1, FaultKeys.COUNT_MAX));
    static final Form<Optional<MessageSelector>> FORM = Form.of(
                    (verb, next) -> verb.map(type -> new MessageSelector(type, next)),
                    MESSAGE.<Optional<MessageSelector>>asField(selector -> selector.map(MessageSelector::verb)),
                    NEXT.asField(selector -> selector.flatMap(MessageSelector::next)))
            .withSchemaRule("{ \"dependentRequired\": { \"next\": [ \"message\" ] } }")
            .withCheck(MessageSelector::requireMessage);

    private static void requireMessage(Keys step) {
        if (step.has("next")) {
            step.require("message", "next counts the messages of one type; use message: PAXOS_PROPOSE");
        }
    }

    /** Returns whether the step has any key of a selector. */
    static boolean isPresentIn(Keys step) {
        return step.has("message") || step.has("next");
    }

    /** Returns the selectors that match fewer messages, for shrinking. */
    Stream<MessageSelector> narrowerSelectors() {
        return Stream.concat(Stream.of(1), next.filter(count -> count > 3).map(count -> count / 2).stream())
                .map(count -> new MessageSelector(verb, Optional.of(count)))
                .filter(selector -> !selector.equals(this));
    }

    /**
     * Returns whether the selector matches a verb of the declared traffic, which is the background {@link TableTraffic}
     * that is modelled without sending messages. A selector with a count matches only real messages.
     */
    public boolean affectsDeclaredTraffic(Verb sentVerb) {
        boolean isResponse = sentVerb == Verb.READ_RSP || sentVerb == Verb.MUTATION_RSP;
        return next.isEmpty() && (verb == sentVerb || (verb == Verb.REQUEST_RESPONSE && isResponse));
    }

    private boolean affects(TableTraffic traffic) {
        boolean affectsReads = affectsDeclaredTraffic(Verb.READ) || affectsDeclaredTraffic(Verb.READ_RSP);
        boolean affectsWrites = affectsDeclaredTraffic(Verb.MUTATION) || affectsDeclaredTraffic(Verb.MUTATION_RSP);
        return (affectsReads && traffic.reads().peak() > 0)
                || (affectsWrites && traffic.writes().peak() > 0);
    }

    /** Returns the membership protocols that a scenario must use for the verb to be sent, or empty if any will do. */
    Optional<Fault.Need> need() {
        if (verb == Verb.CHUNK || verb == Verb.CREDIT) {
            return Optional.of(Fault.Need.modelledNetwork("hosts send rows over data channels, without " + verb));
        }
        return verb.membership()
                .map(sender -> new Fault.Need(List.of(sender), "only membership " + sender + " sends " + verb));
    }

    /**
     * Injects a fault that has this selector. The fault's end is postponed by its delay, so that it stays active until
     * its last delayed message has been delivered.
     */
    void inject(MessageFault fault, InjectionContext context) {
        var filter = new Filter(fault, context);
        var installed = context.ring().network().filter(filter);
        context.recordStart(fault, fault.detail(), fault.duration().map(fault.delay()::plus), () -> {
            installed.uninstall();
            filter.reportIfUnmatched();
        });
    }

    /** Formats the selector for reports: {@code PAXOS_PROPOSE (next 1)}. */
    @Override
    public String toString() {
        return verb + next.map(count -> " (next " + count + ")").orElse("");
    }

    /** Applies one injected fault, and counts its messages. */
    private final class Filter implements MessageFilter {
        private final MessageFault fault;
        private final InjectionContext context;
        private final LinkSet links;
        private final Optional<Duration> endTime;
        private long matchCount;

        private Filter(MessageFault fault, InjectionContext context) {
            this.fault = fault;
            this.context = context;
            this.links = fault.linkSet();
            this.endTime = fault.duration().map(context.ring().now()::plus);
        }

        /**
         * Returns the delay of each copy of the message that arrives: none for a loss, and two for a duplicate. Also
         * counts and records a match, and schedules the end of the fault after its last message.
         */
        @Override
        public List<Duration> deliveries(NodeId from, NodeId to, WireMessage message) {
            boolean isSelected = verb.matches(message) && links.contains(from, to);
            if (!isSelected || hasEnded() || passesAtRandom()) {
                return PASS;
            }
            matchCount++;
            context.recordMatch(fault);
            if (hasReachedCount()) {
                context.ring().simulation().events().schedule(fault.delay().toNanos(), this::end);
            }
            if (fault.kind() == MessageFault.Kind.DUPLICATE) {
                return List.of(Duration.ZERO, Duration.ZERO);
            }
            if (verb.servesRequests()) {
                context.recordDisturbedMessage(
                        from, to, verb.competesWithOtherRequests() ? fault.delay() : Duration.ZERO);
            }
            return fault.kind() == MessageFault.Kind.DELAY ? List.of(fault.delay()) : List.of();
        }

        /** Keeps stream messages in order if one of them is delayed, because a session has one TCP connection. */
        @Override
        public boolean keepsOrder(WireMessage message) {
            return verb.isStreaming()
                    && Verb.of(message).filter(Verb::isStreaming).isPresent();
        }

        /** Records that the fault had no effect, if it has matched neither a message nor the declared traffic of a table. */
        private void reportIfUnmatched() {
            if (matchCount == 0
                    && context.ring().design().tables().stream().noneMatch(table -> affects(table.traffic()))) {
                context.recordInstant(fault, fault.detail() + " matched no message", Fault.Injection.NO_MATCH);
            }
        }

        private boolean hasReachedCount() {
            return next.isPresent() && matchCount >= next.get();
        }

        private boolean hasEnded() {
            return hasReachedCount()
                    || (endTime.isPresent() && context.ring().now().compareTo(endTime.get()) >= 0);
        }

        /** Decides at random, according to the fault's rate, whether a selected message passes unaffected. */
        private boolean passesAtRandom() {
            return fault.rate() < 1 && !context.random().withProbability(fault.rate());
        }

        /**
         * Ends this filter's fault. Compares by identity, because two steps can have equal faults with separate counts.
         */
        @SuppressWarnings("ReferenceEquality")
        private void end() {
            context.endFaults(active -> active == fault);
        }
    }
}
