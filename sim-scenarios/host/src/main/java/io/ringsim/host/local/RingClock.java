package io.ringsim.host.local;

import akka.actor.typed.ActorSystem;
import io.ringsim.data.Amounts;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.RealTime;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;

/** Advances the wall clock of a {@link LocalRing}. Its offset is saved with the data, whose timestamps would otherwise shadow writes after a restart. */
final class RingClock {
    /** Generations are seconds since 1970 in 32 bits, which overflow on 19 January 2038. */
    private static final Instant CLOCK_MAX = Instant.parse("2038-01-01T00:00:00Z");

    private final LinesFile file;

    RingClock(HostDisks disks) throws IOException {
        this.file = new LinesFile(disks.ofHost(), "clock-offset");
    }

    Duration savedOffset() throws IOException {
        try {
            return file.read().stream().findFirst().map(Duration::parse).orElse(Duration.ZERO);
        } catch (DateTimeParseException malformed) {
            throw new IOException("the file " + file.name() + " must contain a duration such as PT24H", malformed);
        }
    }

    /** See {@link LocalRing#advanceClock}. */
    void advance(ActorSystem<?> system, Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException(
                    "the clock only moves forward; use a positive duration, not " + Amounts.duration(duration));
        }
        var remaining = Duration.between(Clock.of(system).instant(), CLOCK_MAX);
        if (duration.compareTo(remaining) > 0) {
            throw new IllegalArgumentException("the clock cannot pass " + CLOCK_MAX + "; advance it by at most "
                    + Amounts.duration(remaining) + ", or start a new ring");
        }
        var offset = Clock.of(system).offset().plus(duration);
        save(Collections.max(List.of(offset, Clock.of(system).timestampOffset())));
        RealTime.setOffset(system, offset);
    }

    private void save(Duration offset) {
        try {
            file.write(List.of(offset.toString()));
        } catch (IOException failure) {
            throw new IllegalStateException("cannot save the clock: " + failure.getMessage(), failure);
        }
    }
}
