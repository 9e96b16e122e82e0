package io.ringsim.host.local;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.disk.HostDisks;
import java.io.IOException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;

/** How far a ring's clock has been advanced. It is saved with the data, whose timestamps would otherwise shadow writes after a restart. */
final class SavedClockOffset {
    private final LinesFile file;

    SavedClockOffset(HostDisks disks) throws IOException {
        this.file = new LinesFile(disks.ofHost(), "clock-offset");
    }

    Duration read() throws IOException {
        try {
            return file.read().stream().findFirst().map(Duration::parse).orElse(Duration.ZERO);
        } catch (DateTimeParseException malformed) {
            throw new IOException("the file " + file.name() + " must contain a duration such as PT24H", malformed);
        }
    }

    void write(Duration offset) {
        try {
            file.write(List.of(offset.toString()));
        } catch (IOException failure) {
            throw new IllegalStateException("cannot save the clock: " + failure.getMessage(), failure);
        }
    }
}
