package io.ringsim.scenario.condition;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Observations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * True at the instant at which one of the nodes reaches a probe. The step then starts before any other actor runs.
 *
 * @param earliest the time before which the probe is ignored
 * @param deadline the time at which the step is left out; if empty, a step that never starts fails the run
 */
public record Reaches(String subject, List<NodeId> nodes, Probe probe, Duration earliest, Optional<Duration> deadline)
        implements Condition {
    private static final Pattern WORDS = Pattern.compile("reaches (\\S+)(?: after (\\S+))?(?: before (\\S+))?");

    public Reaches {
        nodes = List.copyOf(nodes);
    }

    static Optional<Function<List<NodeId>, Condition>> read(String subject, String description) {
        var words = WORDS.matcher(description);
        if (!words.matches()) {
            return Optional.empty();
        }
        var probe = parseProbe(words.group(1));
        var earliest = Optional.ofNullable(words.group(2)).map(Units::time).orElse(Duration.ZERO);
        var deadline = Optional.ofNullable(words.group(3)).map(Units::time);
        if (deadline.filter(end -> end.compareTo(earliest) <= 0).isPresent()) {
            throw new MalformedTextException(
                    "the period of '" + description + "' is empty", "use for example after 10s before 1m");
        }
        return Optional.of(nodes -> new Reaches(subject, nodes, probe, earliest, deadline));
    }

    private static Probe parseProbe(String name) {
        return Probe.named(name)
                .orElseThrow(() -> new MalformedTextException(
                        "probe '" + name + "' is not known",
                        Suggestion.remedy(
                                name,
                                Stream.of(Probe.values()).map(Probe::toString).toList())));
    }

    @Override
    public String description() {
        return "reaches " + probe + (earliest.isZero() ? "" : " after " + Units.formatDuration(earliest))
                + deadline.map(end -> " before " + Units.formatDuration(end)).orElse("");
    }

    @Override
    public boolean holds(Observations run) {
        return run.ring().now().compareTo(earliest) >= 0 && nodes.stream().anyMatch(node -> run.isAt(node, probe));
    }
}
