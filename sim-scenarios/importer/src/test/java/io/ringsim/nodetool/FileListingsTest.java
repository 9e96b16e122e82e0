package io.ringsim.nodetool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileListingsTest {
    private static final String TABLE = """
            Snapshot name Keyspace name Column family name True size Size on disk
            daily         shop          t                  1 GiB     5 GiB
            """;

    @ParameterizedTest
    @CsvSource({"1.2.3 GiB, 5 GiB, 1.2.3 GiB", "1 GiB, 16384 PiB, 16384 PiB"})
    void anInvalidSnapshotSizeIsRejectedWithItsLine(String trueSize, String sizeOnDisk, String invalid) {
        var source = Source.of("snapshots.txt", "Snapshot Details:\nbackup shop t " + trueSize + " " + sizeOnDisk);

        assertThatThrownBy(() -> new FileListings(List.of()).readSnapshots(source))
                .isInstanceOf(BadInputException.class)
                .hasMessageContainingAll("snapshots.txt:2", "'" + invalid + "' is not a valid size");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?", "? ?", "? 5 GiB", "-1 bytes 5 GiB", "1 GiB"})
    void aSnapshotWithoutBothSizesIsRejectedWithItsLine(String sizes) {
        var source = Source.of("snapshots.txt", TABLE + "weekly shop t " + sizes);

        assertThatThrownBy(() -> new FileListings(List.of()).readSnapshots(source))
                .isInstanceOf(BadInputException.class)
                .hasMessageContainingAll("snapshots.txt:3", "cannot be read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "db1: Total TrueDiskSpaceUsed: 1 GiB", "== db2 ==", "$ nodetool -h db2 listsnapshots"})
    void textAfterTheTableOfSnapshotsIsNotARow(String end) {
        var source = Source.of("snapshots.txt", TABLE + end + "\nConnection to db1 closed by remote host.");

        assertThat(new FileListings(List.of()).readSnapshots(source)).startsWith("snapshots of an unnamed node");
    }
}
