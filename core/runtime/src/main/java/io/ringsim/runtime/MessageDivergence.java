package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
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
        return first(
                        run,
                        other,
                        message -> message.from() + " " + message.kind() + (message.mark() == Mark.DEAD_LETTER))
                .or(() -> first(run, other, message -> message.from() + " " + message.content()));
    }

    private static Optional<MessageDivergence> first(
            List<Message> run, List<Message> other, Function<Message, String> comparisonKey) {
        Map<String, Queue<Message>> others = new HashMap<>(); // never iterated, so its order does not matter
        other.forEach(message ->
                others.computeIfAbsent(message.to(), any -> new ArrayDeque<>()).add(message));
        for (int i = 0; i < run.size(); i++) {
            var message = run.get(i);
            var instead = others.getOrDefault(message.to(), new ArrayDeque<>()).poll();
            if (instead == null || !comparisonKey.apply(instead).equals(comparisonKey.apply(message))) {
                return Optional.of(new MessageDivergence(i, message, instead));
            }
        }
        return Optional.empty();
    }

    String describe(long passing) {
        var before = "Diverges from passing seed " + passing + " here: " + message.to() + " receives "
                + message.content() + " from " + message.from();
        return instead == null
                ? before + "; in the passing run it receives no more messages."
                : before + "; in the passing run it receives " + instead.content() + " from " + instead.from() + ".";
    }
}
