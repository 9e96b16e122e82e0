package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.disk.DataDirectories;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreProblemsTest {
    private static final NodeId NODE = new NodeId("h-1");
    private static final Path DATA = Path.of("data");
    private static final HostSettings SETTINGS = HostSettings.of(
            new HostSettings.RingSettings("Shop", Partitioner.MURMUR3, List.of(), List.of()),
            "h",
            new Location("dc1", "r1"),
            1,
            DATA);

    @TempDir
    private Path folder;

    private static String problem(long freeBytes, HostDisks disks) {
        var store = new HostMetrics.Store(
                freeBytes,
                0,
                0,
                0,
                0,
                0,
                Duration.ZERO,
                Duration.ZERO,
                0,
                0,
                0,
                0,
                0,
                0,
                1,
                Optional.of("no space left"),
                new TreeMap<>(),
                new TreeMap<>(),
                0,
                List.of(),
                new TreeMap<>());
        return StoreProblems.of(new TreeMap<>(Map.of(NODE, store)), SETTINGS, disks)
                .describe(NODE);
    }

    @Test
    void freeSpaceThatDoesNotExplainAnErrorIsNotShown() throws IOException {
        assertThat(problem(274 << 20, HostDisks.inDirectory(folder)))
                .isEqualTo("the disk rejects writes in " + DATA.resolve("h-1") + ": no space left");
    }

    @Test
    void aSeparateCommitLogDirectoryIsNamed() throws IOException {
        var log = folder.resolve("log");
        var disks = new DataDirectories(List.of(folder.resolve("data")), Optional.of(log)).open();

        assertThat(problem(0, disks)).contains("0 B free in " + DATA.resolve("h-1") + " or " + log.resolve("h-1"));
    }
}
