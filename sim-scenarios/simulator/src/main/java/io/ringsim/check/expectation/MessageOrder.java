package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.input.MalformedTextException;
import io.ringsim.intercept.Verb;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.SentMessage;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.setup.Shortcut;
import io.ringsim.streaming.SessionMessage;
import io.ringsim.yaml.Keys;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Expects two nodes to send each other some messages in a given order.
 *
 * @param isExact whether they send no further message of a listed type; otherwise any may lie between the listed ones
 */
record MessageOrder(List<Entry> messages, List<NodeId> between, boolean isExact) implements Expectation {
    private static final int SHOWN_MAX = 12;

    /** The verbs that a fault can select, and the outcomes of a stream session. */
    private static final Function<String, String> TYPES = KeyType.choiceParser(
            "message",
            Stream.concat(Verb.names().stream(), Stream.of(SessionMessage.Type.SESSION_COMPLETED.name()))
                    .toList(),
            Function.identity());

    private static final KeyType<List<Entry>> ENTRIES = new KeyType<List<Entry>>(
                    "{ \"type\": \"array\", \"minItems\": 1, \"items\": { \"type\": \"string\" } }",
                    MessageOrder::readEntries,
                    List::toString)
            .withCheck((entries, symbols) ->
                    KeyType.require(!entries.isEmpty(), "the list is empty", "use [FILE, RETRY, FILE]"));

    private static final KeyType<List<NodeId>> ENDS = KeyType.NODES.withCheck((nodes, symbols) ->
            KeyType.require(nodes.stream().distinct().count() == 2, "messages pass between two nodes", "use [n1, n5]"));

    static final ExpectationKind<MessageOrder> KIND = new ExpectationKind<>(
            MessageOrder.class,
            Form.of(
                    MessageOrder::new,
                    key("messages", ENTRIES).asField(MessageOrder::messages),
                    FormKey.required("between", ENDS, "use between: [n1, n5]").asField(MessageOrder::between),
                    FormKey.withDefault("exactly", KeyType.FLAG, false).asField(MessageOrder::isExact)));

    /** A type of message, with its sender if that matters: {@code FILE from n1}. */
    record Entry(String type, Optional<String> sender) {
        static Entry parse(String text) {
            var words = text.strip().split("\\s+", -1);
            if (words.length != 1 && (words.length != 3 || !words[1].equals("from"))) {
                throw new MalformedTextException("'" + text + "' is not a message", "use FILE, or FILE from n1");
            }
            var type = Verb.named(words[0]).map(Verb::name).orElseGet(() -> TYPES.apply(words[0]));
            return new Entry(type, words.length == 1 ? Optional.empty() : Optional.of(words[2]));
        }

        boolean matches(SentMessage sent) {
            return sent.types().contains(type)
                    && sender.map(sent.from().value()::equals).orElse(true);
        }

        @Override
        public String toString() {
            return type + sender.map(node -> " from " + node).orElse("");
        }
    }

    private static Optional<List<Entry>> readEntries(Keys keys, String key, ScenarioSymbols symbols) {
        var items = keys.list(key);
        var entries = items.stream()
                .flatMap(item -> Keys.read(item, key, Entry::parse, symbols.problems()).stream())
                .toList();
        return Optional.of(entries).filter(any -> entries.size() == items.size());
    }

    @Override
    public List<String> messageTypes() {
        return messages.stream().map(Entry::type).toList();
    }

    @Override
    public boolean rulesOut(Shortcut shortcut) {
        var verbs = messageTypes().stream().flatMap(type -> Verb.named(type).stream());
        return switch (shortcut) {
            case LARGE_STEPS -> verbs.anyMatch(verb -> verb == Verb.CHUNK || verb == Verb.CREDIT);
            case BUNDLE_FILES -> true;
            case SKIP_QUIET_GOSSIP -> verbs.anyMatch(Verb::isMembership);
            case SKIP_STEADY_UPDATES, SAMPLE_REQUESTS -> false;
        };
    }

    @Override
    public Finding evaluate(Observations run) {
        var types = messageTypes();
        var sent = run.sentMessages().stream()
                .filter(message -> between.containsAll(List.of(message.from(), message.to())))
                .filter(message -> !Collections.disjoint(types, message.types()))
                .toList();
        int matched = 0;
        for (var message : sent) {
            if (matched < messages.size() && messages.get(matched).matches(message)) {
                matched++;
            }
        }
        boolean isInOrder = matched == messages.size();
        var name = between.get(0) + " and " + between.get(1) + " send " + (isExact ? "exactly " : "") + join(messages);
        var gap = isInOrder ? "" : "no match for entry " + (matched + 1) + ", " + messages.get(matched) + "; ";
        return new Finding(
                name,
                isInOrder && (!isExact || sent.size() == matched),
                /* isOpen= */ isExact || !isInOrder,
                gap + "they sent "
                        + (sent.isEmpty()
                                ? "none of these types"
                                : join(sent.stream().map(this::entryOf).toList())));
    }

    private Entry entryOf(SentMessage message) {
        var type = message.types().stream().filter(messageTypes()::contains).findFirst();
        return new Entry(type.orElseThrow(), Optional.of(message.from().value()));
    }

    private static String join(List<Entry> entries) {
        return entries.stream().limit(SHOWN_MAX).map(Entry::toString).collect(Collectors.joining(", "))
                + (entries.size() > SHOWN_MAX ? " and " + (entries.size() - SHOWN_MAX) + " more" : "");
    }
}
