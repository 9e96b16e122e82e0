package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.inspect.ActorNames;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The first point at which an actor received a different message in a failed run than in a passing run.
 *
 * @param index the position of the message in the failed run
 * @param instead the message that the actor received in the passing run; null if it received no more messages
 */
record MessageDivergence(
        int index, Message message, @Nullable Message instead) {
    /**
     * Finds the first divergence. Message types are compared first, because differences in content may be merely
     * random.
     */
    static Optional<MessageDivergence> between(List<Message> run, List<Message> other) {
        return first(run, other, message -> sender(message) + " " + message.kind() + isReceived(message))
                .or(() -> first(run, other, message -> message.from() + " " + message.content()));
    }

    private static Optional<MessageDivergence> first(
            List<Message> run, List<Message> other, Function<Message, String> comparisonKey) {
        Map<String, Queue<Message>> others = new HashMap<>(); // never iterated, so its order does not matter
        other.stream()
                .filter(message -> !message.isEvent())
                .forEach(message -> others.computeIfAbsent(message.to(), any -> new ArrayDeque<>())
                        .add(message));
        for (int i = 0; i < run.size(); i++) {
            var message = run.get(i);
            if (message.isEvent() || message.mark() == Mark.INTERNAL) {
                continue;
            }
            var instead = others.getOrDefault(message.to(), new ArrayDeque<>()).poll();
            if (instead == null || !comparisonKey.apply(instead).equals(comparisonKey.apply(message))) {
                return Optional.of(new MessageDivergence(i, message, instead));
            }
        }
        return Optional.empty();
    }

    /** Returns the sender, unless it is a stream as a whole: which stream completes a shared future does not matter. */
    private static String sender(Message message) {
        return message.from().replaceFirst("flow-\\d+$", "");
    }

    private static boolean isReceived(Message message) {
        return message.mark() != Mark.DEAD_LETTER && message.mark() != Mark.DROPPED && message.mark() != Mark.LOST;
    }

    /** Describes the divergence from the named passing run. */
    String describe(String passing) {
        return "Diverges from " + passing + " here: " + message.to() + " " + receipt(message) + "; in the passing run "
                + (instead == null ? "there is no such message" : "it " + receipt(instead)) + ".";
    }

    private static String receipt(Message message) {
        return (isReceived(message) || message.to().equals(ActorNames.NOBODY) ? "receives " : "misses ")
                + message.content() + " from " + message.from();
    }
}
