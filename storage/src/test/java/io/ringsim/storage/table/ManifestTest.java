package io.ringsim.storage.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.sstable.SSTableId;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ManifestTest {

    @Test
    void fieldsThatALaterReleaseHasAddedAreSkipped() throws IOException {
        var disk = SimulatedDisk.empty();
        var body = "ringsim-manifest 1\nflushed 3 40 added\nnext 9 added\nrepaired 7\n7 added\n8\nlevel 2\n";
        var text = body + "crc " + HexFormat.of().toHexDigits(Bytes.utf8(body).crc32c()) + "\n";
        WholeFiles.write(disk, "table/manifest", Bytes.utf8(text).toArray());

        assertThat(Manifest.read(disk, "table", Partitioner.MURMUR3.minimum()))
                .contains(new Manifest(
                        List.of(new SSTableId(7), new SSTableId(8)),
                        new CommitLogPosition(3, 40),
                        9,
                        new TreeMap<>(),
                        IncompleteRanges.NONE,
                        RepairTimes.NONE,
                        new TreeMap<>(),
                        new TreeSet<>()));
    }
}
