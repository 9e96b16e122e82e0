package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.disk.WholeFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastEntryTest extends TableWorld {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlipInTheNewestEntryStopsTheStartFromASecondAfterItsFsyncAndAfterACleanStop(boolean isClosed)
            throws IOException {
        write(0, 20, 1);
        int end = engine.log().durablePosition().offset();
        if (isClosed) {
            engine.close();
        } else {
            world.pass(Duration.ofSeconds(1));
        }
        world.forget();
        disk = disk.restart();
        var segment = disk.list("commitlog").stream()
                .filter(CommitLog::isSegment)
                .toList()
                .getLast();

        var path = "commitlog/" + segment;
        // Removes the end marker of a clean stop, which would reveal the damage too.
        WholeFiles.write(disk, path, Arrays.copyOf(WholeFiles.read(disk, path, 0, 1 << 20, ""), end));
        disk.flip(path, end - 6, 3);

        assertThatThrownBy(this::begin).hasMessageContainingAll(segment, "in data that had been fsynced");
    }
}
