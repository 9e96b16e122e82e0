package io.ringsim.scenario.conformance;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares recordings with their simulated runs. Each series of recordings is simulated once for each seed. */
final class Comparison {
    private final List<Recording> recordings;
    private final List<String> overrides;
    private final Duration latencyAfterRestart;
    private final Map<String, Map<String, Observations>> runs = new HashMap<>();

    /** A real quantity and its simulated counterpart. */
    record Pair(Quantity real, Quantity simulated) {
        boolean agrees() {
            return real.accepts(simulated);
        }

        @Override
        public String toString() {
            return real.name() + " is " + simulated.value() + " instead of " + real.value();
        }
    }

    /**
     * Creates a comparison, which simulates nothing yet.
     *
     * @param overrides settings that replace those of the rings, such as {@code model.ring_delay=1s}
     */
    Comparison(List<Recording> recordings, List<String> overrides) {
        this(recordings, overrides, Duration.ZERO);
    }

    /** Creates a comparison in which the messages of a restarted node have the given latency, unless it is zero. */
    Comparison(List<Recording> recordings, List<String> overrides, Duration latencyAfterRestart) {
        this.recordings = recordings;
        this.overrides = overrides;
        this.latencyAfterRestart = latencyAfterRestart;
    }

    /** Returns the quantities of a simulated run. Without a real run, it has all that the recorder would observe. */
    List<Quantity> simulated(Recording recording, long seed) {
        var last = recordings.stream()
                .filter(other -> includes(other.series(), recording))
                .max(Comparator.comparingInt(other -> other.series().size()))
                .orElse(recording);
        var series = runs.computeIfAbsent(
                last.name() + " " + seed, any -> Replay.of(last, seed, overrides, latencyAfterRestart));
        var run = requireNonNull(series.get(recording.name()));
        return run.quantities(recording.isRecorded() ? recording.observed() : asPolledAtFirstNode(run));
    }

    private static boolean includes(List<Recording> series, Recording recording) {
        return series.stream().anyMatch(other -> other.name().equals(recording.name()));
    }

    private static Observations asPolledAtFirstNode(Observations run) {
        var events = run.events().stream()
                .filter(event ->
                        event.kind() != Event.Kind.STATUS || event.node().equals("n1"))
                .toList();
        return new Observations(events, run.requests(), run.peaks());
    }

    /** Returns a pair for each quantity of the recording. */
    List<Pair> pairs(Recording recording, long seed) {
        var simulated = new HashMap<String, Quantity>();
        simulated(recording, seed).forEach(quantity -> simulated.put(quantity.name(), quantity));
        var pairs = new ArrayList<Pair>();
        for (var real : recording.observed().quantities(recording.observed())) {
            pairs.add(new Pair(real, simulated.getOrDefault(real.name(), real.missing())));
        }
        return pairs;
    }

    List<Pair> disagreements(Recording recording, long seed) {
        return pairs(recording, seed).stream().filter(pair -> !pair.agrees()).toList();
    }
}
