package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Restores all hosts from copies of their directories that were taken in turn, while clients wrote. A later copy can
 * prove that an earlier one is old, so the operator accepts the directories.
 */
@Tag("agent")
@Tag("full")
class RestoredRingTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);
    private static final List<Integer> ALL = List.of(1, 2, 3);

    @Test
    void aRestoredRingHasAllWritesAcknowledgedBeforeTheBackup() throws IOException {
        try (var hosts = SimulatedHostsTest.three(6)) {
            ALL.forEach(hosts::start);
            assertThat(hosts.awaitServing(ALL, MINUTES)).isTrue();
            var before = new AcknowledgedWrites(hosts);
            assertThat(before.write(60, 1)).isEqualTo(60);

            var backups = new ArrayList<Map<NodeId, SimulatedDisk>>();
            for (int host : ALL) {
                hosts.stop(host);
                backups.add(copy(hosts.disks(host)));
                new AcknowledgedWrites(hosts).write(10, 1 + host % 3);
                hosts.start(host);
                assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            }
            ALL.forEach(hosts::crash);
            for (int host : ALL) {
                hosts.disks(host).putAll(backups.get(host - 1));
                new LinesFile(hosts.disk(host, new NodeId("host")), "accept-directories").write(List.of());
                hosts.start(host);
            }

            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            assertThat(before.missing(2)).isEmpty();
            assertThat(before.write(10, 3)).isEqualTo(10);
        }
    }

    private static Map<NodeId, SimulatedDisk> copy(Map<NodeId, SimulatedDisk> disks) throws IOException {
        var copies = new LinkedHashMap<NodeId, SimulatedDisk>();
        for (var disk : disks.entrySet()) {
            var copy = SimulatedDisk.empty();
            copy(disk.getValue(), "", copy);
            copies.put(disk.getKey(), copy);
        }
        return copies;
    }

    private static void copy(Disk from, String directory, Disk to) throws IOException {
        for (var name : from.list(directory)) {
            var path = directory.isEmpty() ? name : directory + "/" + name;
            if (name.endsWith("/")) {
                copy(from, path.substring(0, path.length() - 1), to);
                continue;
            }
            try (var file = from.openRead(path);
                    var copy = to.create(path)) {
                var bytes = ByteBuffer.allocate((int) file.size());
                file.readFully(bytes, 0);
                copy.write(bytes.flip(), 0);
                copy.force(true);
            }
            to.syncDirectory(directory);
        }
    }
}
