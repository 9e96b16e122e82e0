package io.ringsim.storage.commitlog;

import static io.ringsim.storage.commitlog.Writes.ORDERS;
import static io.ringsim.storage.commitlog.Writes.USERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Mutation;
import io.ringsim.data.TableId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.storage.commitlog.Writes.Replayed;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.disk.PowerLostException;
import io.ringsim.storage.disk.SimulatedDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a commit log through several restarts. Each run ends with a power loss at a random operation, a process crash,
 * or a clean close.
 */
class CommitLogCrashTest {
    private static final int SEEDS = 1_000;
    private static final List<TableId[]> TABLES =
            List.of(new TableId[] {USERS}, new TableId[] {ORDERS}, new TableId[] {USERS, ORDERS});

    /** The appended mutations that were neither lost nor flushed for both tables, by position. */
    private final NavigableMap<CommitLogPosition, Mutation> appended = new TreeMap<>();

    private final Map<TableId, FlushedPositions> flushed = new TreeMap<>();

    /** The positions up to which all entries survive a power loss and a process crash, respectively. */
    private CommitLogPosition safe = CommitLogPosition.NONE;

    private CommitLogPosition survives = CommitLogPosition.NONE;
    private int writes;

    static LongStream seeds() {
        return TestTier.seedStream(SEEDS);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void replaysDurableMutationsInOrderAndNothingElse(long seed) throws IOException {
        var random = Randomness.of(seed);
        int segment = random.nextInt(600, 4000);
        var settings = new CommitLogSettings(
                segment,
                3L * segment,
                segment / 2,
                random.nextInt(100, 2000),
                ReplayPolicy.STOP,
                random.pick(List.of(0, 0, 600)),
                random.nextInt(3),
                Duration.ZERO);
        var disk = SimulatedDisk.empty();

        for (int life = 0; life < 4; life++) {
            if (random.withProbability(0.8)) {
                disk.faults().failAt(random.nextInt(1, 120));
            }
            boolean powerLost = random.nextBoolean();
            try {
                live(disk, settings, random);
            } catch (IOException lost) {
                assertThat(Stream.<Throwable>iterate(lost, Objects::nonNull, Throwable::getCause))
                        .hasAtLeastOneElementOfType(PowerLostException.class);
                powerLost = true;
            }
            disk.faults().clearNoSpace();
            disk = powerLost ? disk.crash(random) : disk.restart();
            survives = powerLost ? safe : survives;
            check(restore(disk, settings));
            disk = disk.restart();
        }
    }

    /** A power loss cuts a segment at a section's end, and a second one loses the new header of the next segment. */
    @Test
    void theOldHeaderOfARecycledSegmentDoesNotMakeAnEarlierSegmentCorrupt() throws IOException {
        replaysDurableMutationsInOrderAndNothingElse(762);
    }

    private void live(SimulatedDisk disk, CommitLogSettings settings, Randomness random) throws IOException {
        var restored = restore(disk, settings);
        check(restored);
        var log = CommitLog.open(disk, "commitlog", settings, CommitLogPosition.NONE, task -> {
            if (random.withProbability(0.3)) {
                task.run();
            }
        });
        appended.keySet().retainAll(restored.stream().map(Replayed::position).toList());
        if (!restored.isEmpty()) {
            safe = restored.get(restored.size() - 1).position();
            survives = safe;
        }
        if (random.nextBoolean()) {
            flush(log.appendedPosition());
            log.discardReplayed();
        }
        int steps = random.nextInt(60);
        for (int i = 0; i < steps; i++) {
            try {
                step(disk, log, random);
            } catch (NoSpaceLeftException full) {
                disk.faults().clearNoSpace();
            }
        }
        disk.faults().clearNoSpace();
        if (random.nextBoolean()) {
            log.close();
            safe = log.durablePosition();
            survives = safe;
        }
    }

    private void step(SimulatedDisk disk, CommitLog log, Randomness random) throws IOException {
        int kind = random.nextInt(20);
        if (kind < 3) {
            safe = log.sync();
            assertThat(safe).isEqualTo(log.appendedPosition());
            survives = safe;
        } else if (kind < 6) {
            var upTo = log.appendedPosition();
            log.writeThrough(upTo);
            survives = upTo;
        } else if (kind < 8) {
            var table = random.pick(List.of(USERS, ORDERS));
            var from = random.pick(List.of(CommitLogPosition.NONE, safe, log.appendedPosition()));
            flushed.put(table, flushed(table).union(from, log.appendedPosition()));
            log.markClean(table, from, log.appendedPosition());
        } else if (kind == 8) {
            log.overflow().ifPresent(upTo -> assertThat(log.dirtyTables(upTo)).isSubsetOf(USERS, ORDERS));
            disk.faults().noSpaceFrom(disk.operations() + random.nextInt(10));
        } else {
            var mutation = Writes.of(writes++, random.nextInt(110), random.pick(TABLES));
            appended.put(log.append(mutation), mutation);
        }
    }

    private void flush(CommitLogPosition upTo) {
        for (var table : List.of(USERS, ORDERS)) {
            flushed.put(table, flushed(table).union(CommitLogPosition.NONE, upTo));
        }
    }

    private FlushedPositions flushed(TableId table) {
        return flushed.getOrDefault(table, FlushedPositions.NOTHING);
    }

    private List<Replayed> restore(SimulatedDisk disk, CommitLogSettings settings) throws IOException {
        var restored = new ArrayList<Replayed>();
        var report = Writes.replay(disk, settings, table -> Optional.of(flushed(table)), restored);
        assertThat(report.corrupt()).isEmpty();
        return restored;
    }

    private void check(List<Replayed> restored) {
        var positions = restored.stream().map(Replayed::position).toList();
        assertThat(positions).isSorted().doesNotHaveDuplicates();
        for (var each : restored) {
            assertThat(unflushed(each.position())).contains(each.mutation());
        }
        var needed = appended.headMap(survives, true).keySet().stream()
                .filter(position -> unflushed(position).isPresent())
                .toList();
        assertThat(positions).containsAll(needed);
    }

    /** Returns the unflushed part of the mutation at the position. */
    private Optional<Mutation> unflushed(CommitLogPosition position) {
        var mutation = appended.get(position);
        if (mutation == null) {
            return Optional.empty();
        }
        var updates = mutation.updates().stream()
                .filter(update -> !flushed(update.table()).contains(position))
                .toList();
        return updates.isEmpty() ? Optional.empty() : Optional.of(new Mutation(mutation.key(), updates));
    }
}
