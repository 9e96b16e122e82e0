package io.ringsim.runtime;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The filter and the log through which every delay and fault from the seed passes. */
final class Injections {
    private final VirtualClock clock;
    private final Predicate<Injection> filter;
    private final @Nullable Recorder recorder;
    private final Map<String, Injection> admittedById = new LinkedHashMap<>();
    private final Map<Long, Long> pauses = new LinkedHashMap<>();
    private Map<Long, Long> originalPauses = new LinkedHashMap<>();

    Injections(VirtualClock clock, Predicate<Injection> filter, @Nullable Recorder recorder) {
        this.recorder = recorder;
        this.clock = clock;
        this.filter = filter;
    }

    /**
     * Returns whether the caller may inject this now, and logs it if so. The caller generates all its random numbers
     * first, so that a refusal does not change later injections.
     */
    boolean admit(Injection.Kind kind, String target, long number, long nanos) {
        var injection = new Injection(kind, target, number, clock.now(), Duration.ofNanos(nanos));
        if (!filter.test(injection)) {
            return false;
        }
        if (kind == Injection.Kind.PAUSE) {
            pauses.put(number, nanos);
        }
        if (admittedById.putIfAbsent(injection.id(), injection) == null && recorder != null) {
            recorder.onInjected(injection);
        }
        return true;
    }

    /** Corrects the log for a pause that ends earlier than planned. */
    void shorten(long number, long nanos) {
        var id = new Injection(Injection.Kind.PAUSE, "", number, Duration.ZERO, Duration.ZERO).id();
        var corrected = admittedById.computeIfPresent(
                id,
                (any, planned) ->
                        new Injection(planned.kind(), planned.target(), number, planned.at(), Duration.ofNanos(nanos)));
        if (corrected != null && recorder != null) {
            recorder.onInjected(corrected);
        }
    }

    /** Returns the intended length of each pause in nanoseconds, by its number. */
    Map<Long, Long> pauses() {
        return new LinkedHashMap<>(pauses);
    }

    /** Makes this a rerun, which offers the {@link #pauses} of the original run to the filter again. */
    void repeatPauses(Map<Long, Long> original) {
        originalPauses = original;
    }

    /** Returns the length of the pause with this number in the original run, or 0 if there was none. */
    long originalPause(long number) {
        return originalPauses.getOrDefault(number, 0L);
    }

    List<Injection> list() {
        return List.copyOf(admittedById.values());
    }
}
