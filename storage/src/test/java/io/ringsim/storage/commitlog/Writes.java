package io.ringsim.storage.commitlog;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Test helpers that create distinguishable mutations and replay a commit log. */
final class Writes {
    static final TableId USERS = new TableId("shop", "users");
    static final TableId ORDERS = new TableId("shop", "orders");

    /** A mutation as it was replayed from a log. */
    record Replayed(Mutation mutation, CommitLogPosition position) {}

    private Writes() {}

    /** Returns the mutation with this number, which writes a value of {@code size} bytes to each table. */
    static Mutation of(int number, int size, TableId... tables) {
        var key = Key.of(Partitioner.MURMUR3, Bytes.utf8("key " + number));
        var value = new byte[size];
        Arrays.fill(value, (byte) (number * 31 + 7));
        var row = Row.of(Bytes.EMPTY, Cell.live(Bytes.utf8("v"), number, Bytes.wrap(value)));
        return new Mutation(
                key,
                Arrays.stream(tables)
                        .map(table -> new Mutation.Update(table, Partition.of(key, row)))
                        .toList());
    }

    static Mutation of(int number, int size) {
        return of(number, size, USERS);
    }

    static ReplayReport replay(Disk disk, CommitLogSettings settings, List<Replayed> into) throws IOException {
        return replay(disk, settings, table -> Optional.of(FlushedPositions.NOTHING), into);
    }

    static ReplayReport replay(Disk disk, CommitLogSettings settings, ReplayFilter filter, List<Replayed> into)
            throws IOException {
        return LogReplay.replay(
                disk,
                "commitlog",
                settings,
                Partitioner.MURMUR3,
                filter,
                (mutation, position) -> into.add(new Replayed(mutation, position)));
    }
}
