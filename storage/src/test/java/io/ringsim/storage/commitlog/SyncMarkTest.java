package io.ringsim.storage.commitlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.storage.commitlog.Writes.Replayed;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.disk.WriteBehind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SyncMarkTest {
    private static final CommitLogSettings SETTINGS =
            new CommitLogSettings(1500, 100_000, 700, 400, ReplayPolicy.STOP, 0, 0, Duration.ZERO);
    private static final String FIRST = "commitlog/" + SegmentFormat.fileName(1);
    private static final String MARK = "commitlog/" + SyncMark.NAME;

    private final List<Replayed> appended = new ArrayList<>();
    private SimulatedDisk disk = SimulatedDisk.empty();

    private CommitLog open() throws IOException {
        return CommitLog.open(disk, "commitlog", SETTINGS, CommitLogPosition.NONE, WriteBehind.NONE);
    }

    private void append(CommitLog log, int writes) throws IOException {
        for (int i = 0; i < writes; i++) {
            var mutation = Writes.of(appended.size(), 10);
            appended.add(new Replayed(mutation, log.append(mutation)));
        }
    }

    private List<Replayed> replay() throws IOException {
        var replayed = new ArrayList<Replayed>();
        Writes.replay(disk, SETTINGS, replayed);
        return replayed;
    }

    /** Returns the offset after the last entry. */
    private int writeTwoSections(boolean isClosed) throws IOException {
        var log = open();
        for (int i = 0; i < 2; i++) {
            append(log, 2);
            log.sync();
        }
        if (isClosed) {
            log.close();
        }
        log.markSynced();
        disk = disk.crash(Randomness.of(1));
        return appended.getLast().position().offset();
    }

    private void assertIsRefused(String damage) {
        assertThatThrownBy(this::replay, damage)
                .isInstanceOf(CorruptFileException.class)
                .hasMessageContaining(FIRST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlipInAnySyncedByteIsCorruption(boolean isClosed) throws IOException {
        int end = writeTwoSections(isClosed);

        for (int offset = 0; offset < end; offset++) {
            disk.flip(FIRST, offset, offset % 8);
            assertIsRefused("a flip at " + offset);
            disk.flip(FIRST, offset, offset % 8);
        }
        assertThat(replay()).isEqualTo(appended);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSegmentThatLacksAnySyncedByteIsCorrupt(boolean isClosed) throws IOException {
        int end = writeTwoSections(isClosed);
        var content = WholeFiles.read(disk, FIRST, 0, 1_500, "");

        for (int length = 0; length < end; length++) {
            WholeFiles.write(disk, FIRST, Arrays.copyOf(content, length));
            assertIsRefused("cut to " + length);
        }
    }

    @Test
    void aDamagedMarkLosesNoEntryAndRefusesNothing() throws IOException {
        writeTwoSections(/* isClosed= */ false);
        var content = WholeFiles.read(disk, MARK, 0, 100, "");

        for (int bit = 0; bit < 8 * content.length; bit++) {
            WholeFiles.write(disk, MARK, content);
            disk.flip(MARK, bit / 8, bit % 8);
            assertThat(SyncMark.read(disk, "commitlog")).isEmpty();
            WholeFiles.write(disk, MARK, Arrays.copyOf(content, bit / 8));
            assertThat(replay()).isEqualTo(appended);
        }
    }

    @Test
    void aMissingOrOldMarkLosesNoEntryAndRefusesNothing() throws IOException {
        var oldMarks = new ArrayList<byte[]>();
        for (int generation = 0; generation < 3; generation++) {
            var log = open();
            for (int i = 0; i < 4; i++) {
                append(log, 7);
                log.sync();
                log.markSynced();
                oldMarks.add(WholeFiles.read(disk, MARK, 0, 100, ""));
            }
            disk = disk.crash(Randomness.of(generation));
        }

        for (var mark : oldMarks) {
            WholeFiles.write(disk, MARK, mark);
            assertThat(replay()).isEqualTo(appended);
        }
        disk.delete(MARK);
        assertThat(replay()).isEqualTo(appended);
    }

    @Test
    void anIdleLogNeedsNoMark() throws IOException {
        var log = open();
        assertThat(log.needsSyncMark()).isFalse();
        append(log, 1);
        log.sync();
        assertThat(log.needsSyncMark()).isTrue();

        log.markSynced();
        log.sync();

        assertThat(log.needsSyncMark()).isFalse();
    }

    @Test
    void aTornWriteOfAnyGenerationIsNoCorruption() throws IOException {
        for (long seed = 0; seed < TestTier.count(300); seed++) {
            var random = Randomness.of(seed);
            var synced = new ArrayList<Replayed>();
            disk = SimulatedDisk.empty();
            for (int generation = 0; generation < 3; generation++) {
                var log = open();
                int first = appended.size();
                append(log, 1 + random.nextInt(30));
                log.sync();
                synced.addAll(appended.subList(first, appended.size()));
                append(log, random.nextInt(30));
                log.writeThrough(log.appendedPosition());
                if (random.nextInt(3) > 0) {
                    log.markSynced();
                }
                disk = disk.crash(random);

                assertThat(replay()).as("seed %d", seed).containsSubsequence(synced);
            }
        }
    }

    @Test
    void theMarkOfDeletedSegmentsDoesNotCoverNewOnes() throws IOException {
        writeTwoSections(/* isClosed= */ true);
        disk.delete(FIRST);
        appended.clear();

        var log = open();
        append(log, 1);
        log.sync();

        assertThat(replay()).isEqualTo(appended);
    }
}
