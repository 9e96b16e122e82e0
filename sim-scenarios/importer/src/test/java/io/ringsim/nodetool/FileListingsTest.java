package io.ringsim.nodetool;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileListingsTest {
    @ParameterizedTest
    @CsvSource({"1.2.3 GiB, 5 GiB, 1.2.3 GiB", "1 GiB, 16384 PiB, 16384 PiB"})
    void anInvalidSnapshotSizeIsRejectedWithItsLine(String trueSize, String sizeOnDisk, String invalid) {
        var source = Source.of("snapshots.txt", "Snapshot Details:\nbackup shop t " + trueSize + " " + sizeOnDisk);

        assertThatThrownBy(() -> new FileListings(List.of()).readSnapshots(source))
                .isInstanceOf(BadInputException.class)
                .hasMessageContainingAll("snapshots.txt:2", "'" + invalid + "' is not a valid size");
    }
}
