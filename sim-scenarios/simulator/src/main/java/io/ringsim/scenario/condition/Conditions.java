package io.ringsim.scenario.condition;

import io.ringsim.input.MalformedTextException;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The registry and parser of all condition kinds. */
public final class Conditions {
    private static final List<Function<String, Optional<Function<NodeId, Condition>>>> KINDS =
            List.of(Streams::read, HasStreamed::read, InState::read);

    private Conditions() {}

    /**
     * Parses the part of a condition that follows the node name.
     *
     * @param text the whole condition, including the node name, for the error message
     * @return a function from the nodes that the subject matches to the condition
     */
    public static Function<List<NodeId>, Condition> read(String subject, String words, String text) {
        return Reaches.read(subject, words).orElseGet(() -> ofEveryNode(subject, words, text));
    }

    private static Function<List<NodeId>, Condition> ofEveryNode(String subject, String words, String text) {
        var factory = UpOrDownMark.read(words, List.of()).orElseGet(() -> parseKind(words, text));
        return nodes -> {
            var perNode = nodes.stream()
                    .map(UpOrDownMark.read(words, nodes).orElse(factory))
                    .toList();
            return perNode.get(0).subject().equals(subject) ? perNode.get(0) : new EveryNode(subject, perNode);
        };
    }

    private static Function<NodeId, Condition> parseKind(String words, String text) {
        return KINDS.stream()
                .flatMap(parser -> parser.apply(words).stream())
                .findFirst()
                .orElseThrow(
                        () -> new MalformedTextException(
                                "'" + text + "' is not a valid condition",
                                "use \"n7 is NORMAL\", \"n7 is up\", \"n7 is down\", \"n7 streams\", \"n7 has received 30%\""
                                        + ", \"n7 has sent 30%\" or \"n7 reaches file-retried\"; or compare a metric, as in \"clients.p99 > 20ms for 1m\""));
    }
}
