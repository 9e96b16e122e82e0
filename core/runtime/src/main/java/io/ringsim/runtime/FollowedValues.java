package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows the values that a failed assertion misses, or did not expect, through the messages of a run. The values are
 * taken from the text of the assertion, so this only selects what a report shows, and decides nothing.
 */
final class FollowedValues {
    private static final int MAX_VALUES = 6;

    /** Expected and actual values, as JUnit, AssertJ, ScalaTest and Akka's probes print them. */
    private static final List<Pattern> COMPARISONS = Stream.of(
                    "expected: ?<(?<expected>.*)> but was: ?<(?<actual>.*)>",
                    "(?:could not find|elements (?:were )?not found)[^:]*:\\s*(?<expected>.*)(?:\\s+and .*:\\s*)?(?<actual>.*)",
                    "(?:not expected|but found|empty but was)[^:]*:\\s*(?<actual>.*)(?<expected>)",
                    "expected: (?<expected>.*)\\s+but was: (?<actual>.*)",
                    "Expecting actual:\\s*(?<actual>.*)\\s+to .*:\\s*(?<expected>.*)",
                    "(?m)^\\s*(?<actual>\\S.*) (?:did not equal|was not equal to|did not contain element) (?<expected>.*)",
                    "expected (?<expected>.*), found (?<actual>.*)",
                    "waiting for (?<expected>.*)(?<actual>)")
            .map(Pattern::compile)
            .toList();

    private static final Pattern COLLECTION =
            Pattern.compile("\\[(.*)]|(?:List|Vector|Set|\\w*Buffer|\\w*Seq)\\((.*)\\)");
    private static final Pattern SEPARATOR = Pattern.compile(", (?![^\\[(]*[])])"); // except inside an element

    private FollowedValues() {}

    /** Returns the elements in which the expected and the actual value differ. A mere count or flag is left out. */
    static List<String> in(Throwable thrown) {
        for (var comparison : COMPARISONS) {
            var found = comparison.matcher(String.valueOf(thrown.getMessage()));
            if (found.find()) {
                var surplus = new ArrayList<>(elements(found.group("actual")));
                var missing = elements(found.group("expected")).stream()
                        .filter(value -> !surplus.remove(value))
                        .toList();
                return Stream.concat(missing.stream(), surplus.stream())
                        .distinct()
                        .limit(MAX_VALUES)
                        .toList();
            }
        }
        return List.of();
    }

    private static List<String> elements(String value) {
        var collection = COLLECTION.matcher(value);
        var elements = collection.matches()
                ? SEPARATOR.splitAsStream(collection.group(collection.group(1) == null ? 2 : 1))
                : Stream.of(value).filter(one -> !one.matches("[-\\d.]+L?|true|false|null"));
        return elements.map(element -> element.replace("\"", "").strip())
                .filter(element -> !element.isEmpty())
                .toList();
    }

    static Optional<Message> lastSeen(String value, List<Message> messages) {
        var word = word(value);
        return messages.stream()
                .filter(message -> word.matcher(message.content()).find())
                .reduce((earlier, later) -> later);
    }

    /** Removes the messages between Akka's own actors, except between two actors that passed one of the values. */
    static List<Message> withoutUnrelated(List<String> values, List<Message> messages) {
        var words = values.stream().map(FollowedValues::word).toList();
        var pairs = messages.stream()
                .filter(message -> message.mark() == Mark.INTERNAL
                        && words.stream()
                                .anyMatch(
                                        word -> word.matcher(message.content()).find()))
                .flatMap(message ->
                        Stream.of(List.of(message.from(), message.to()), List.of(message.to(), message.from())))
                .distinct()
                .toList();
        return messages.stream()
                .filter(message ->
                        message.mark() != Mark.INTERNAL || pairs.contains(List.of(message.from(), message.to())))
                .toList();
    }

    private static Pattern word(String value) {
        return Pattern.compile("(?<!\\w)" + Pattern.quote(value) + "(?!\\w)");
    }
}
