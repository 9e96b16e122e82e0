package io.ringsim.bench.storage;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Partitioner;
import java.util.Arrays;
import java.util.SplittableRandom;

/** Generated rows of 1 KiB with random 16-byte keys. The values compress to about half their size. */
public final class SampleRows {
    public static final TableMetadata TABLE = TableMetadata.standard(new TableId("bench", "rows"));

    private static final int KEY_BYTES = 16;
    private static final int VALUE_BYTES = 1024;
    /** A value consists of segments of this size, each half random and half constant. */
    private static final int SEGMENT_BYTES = 64;

    private static final Bytes COLUMN = Bytes.utf8("v");

    private final byte[][] keys;
    private final byte[][] values;

    private SampleRows(int count) {
        this.keys = new byte[count][KEY_BYTES];
        this.values = new byte[count][VALUE_BYTES];
    }

    static SampleRows of(int count, long seed) {
        var rows = new SampleRows(count);
        var random = new SplittableRandom(seed);
        var noise = new byte[SEGMENT_BYTES / 2];
        for (int i = 0; i < count; i++) {
            random.nextBytes(rows.keys[i]);
            for (int offset = 0; offset < VALUE_BYTES; offset += SEGMENT_BYTES) {
                random.nextBytes(noise);
                System.arraycopy(noise, 0, rows.values[i], offset, noise.length);
                Arrays.fill(rows.values[i], offset + noise.length, offset + SEGMENT_BYTES, (byte) 'x');
            }
        }
        return rows;
    }

    int count() {
        return keys.length;
    }

    byte[] key(int index) {
        return keys[index];
    }

    byte[] value(int index) {
        return values[index];
    }

    Mutation mutation(int index) {
        return Mutation.of(TABLE.id(), partition(index));
    }

    Partition partition(int index) {
        return Partition.of(ringKey(index), Row.of(COLUMN, Cell.live(COLUMN, index + 1, Bytes.wrap(values[index]))));
    }

    Key ringKey(int index) {
        return Key.of(Partitioner.MURMUR3, Bytes.wrap(keys[index]));
    }

    /** Returns a query for the row with the given index. */
    PartitionQuery query(int index) {
        return PartitionQuery.all(TABLE.id(), ringKey(index));
    }
}
