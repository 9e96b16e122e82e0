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
 * @param expected the message that the actor received in the passing run; null if it received no more messages
 */
record MessageDivergence(
        int index, Message message, @Nullable Message expected) {
    /**
     * Finds the first divergence. Message types are compared first, because differences in content may be merely
     * random.
     */
    static Optional<MessageDivergence> between(List<Message> failedRun, List<Message> passingRun) {
        return findFirst(failedRun, passingRun, message -> sender(message) + " " + message.kind() + isReceived(message))
                .or(() -> findFirst(failedRun, passingRun, message -> message.from() + " " + message.content()));
    }

    private static Optional<MessageDivergence> findFirst(
            List<Message> failedRun, List<Message> passingRun, Function<Message, String> comparisonKey) {
        Map<String, Queue<Message>> expectedByRecipient =
                new HashMap<>(); // never iterated, so its order does not matter
        for (var message : passingRun) {
            if (!message.isEvent()) {
                expectedByRecipient
                        .computeIfAbsent(message.to(), any -> new ArrayDeque<>())
                        .add(message);
            }
        }
        for (int i = 0; i < failedRun.size(); i++) {
            var message = failedRun.get(i);
            if (message.isEvent() || message.mark() == Mark.INTERNAL) {
                continue;
            }
            var expected = expectedByRecipient
                    .getOrDefault(message.to(), new ArrayDeque<>())
                    .poll();
            if (expected == null || !comparisonKey.apply(expected).equals(comparisonKey.apply(message))) {
                return Optional.of(new MessageDivergence(i, message, expected));
            }
        }
        return Optional.empty();
    }

    /** Returns the sender's name without the number of a stream. Any of several streams may complete a shared future. */
    private static String sender(Message message) {
        return message.from().replaceFirst("flow-\\d+$", "");
    }

    private static boolean isReceived(Message message) {
        return message.mark() != Mark.DEAD_LETTER && message.mark() != Mark.DROPPED && message.mark() != Mark.LOST;
    }

    /** Describes the divergence from the named passing run. */
    String describe(String passingRunName) {
        return "Diverges from " + passingRunName + " here: " + message.to() + " " + describeReceipt(message)
                + "; in the passing run "
                + (expected == null ? "there is no such message" : "it " + describeReceipt(expected)) + ".";
    }

    private static String describeReceipt(Message message) {
        return (isReceived(message) || message.to().equals(ActorNames.NOBODY) ? "receives " : "misses ")
                + message.content() + " from " + message.from();
    }
}
