package io.ringsim.storage.table;

import io.ringsim.data.MerkleTree;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.codec.RowCodec;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Makes the Merkle tree of a range of a table: of what is known in memtables and SSTables, however it is spread on them.
 *
 * <p>The hash of a partition is two xxHash64 of different seeds. Like the Murmur3 that Cassandra 4.0 validates with, it finds
 * differences but does not resist an attacker. MD5 took half of a validation's time.
 */
final class MerkleTrees {
    /** So many bytes are hashed at once, unless a row has more. */
    private static final int BLOCK = 8192;

    private static final long HIGH_SEED = 0;
    private static final long LOW_SEED = 0x9E3779B97F4A7C15L;

    private final XXHash64 function = XXHashFactory.fastestInstance().hash64();
    private ByteBuffer buffer = ByteBuffer.allocate(BLOCK);
    private long high;
    private long low;

    private MerkleTrees() {}

    /** The depth of a tree that has about as many leaves as there are partitions in these. */
    static int depth(List<SSTableReader> sstables, TokenRange range) {
        long partitions = 1;
        for (var sstable : sstables) {
            partitions += sstable.estimatedKeys(range);
        }
        return Math.min(Long.SIZE - Long.numberOfLeadingZeros(partitions), MerkleTree.MAX_DEPTH);
    }

    /**
     * The tree of a range.
     *
     * @param range that does not wrap
     */
    static MerkleTree of(TableStore store, TokenRange range, int depth) throws IOException {
        var tree = MerkleTree.over(range, store.partitioner(), depth);
        var hashes = new MerkleTrees();
        try (var snapshot = Snapshot.of(store)) {
            var partitions = RangeReads.partitions(store, snapshot, List.of(range), Optional.empty());
            while (partitions.hasNext()) {
                var rows = partitions.next().purge(store.readPurge());
                if (!rows.isEmpty()) {
                    tree.add(rows.key().token(), hashes.hash(rows));
                }
            }
        }
        return tree;
    }

    private byte[] hash(UnfilteredRows rows) {
        high = HIGH_SEED;
        low = LOW_SEED;
        rows.key().bytes().writeTo(room(rows.key().bytes().size()));
        if (!rows.deletion().isLive()) {
            RowCodec.write(rows.deletion(), room(RowCodec.size(rows.deletion())));
        }
        if (!rows.staticRow().isEmpty()) {
            RowCodec.write(rows.staticRow(), room(RowCodec.size(rows.staticRow())));
        }
        while (rows.hasNext()) {
            var next = rows.next();
            RowCodec.write(next, room(RowCodec.size(next)));
        }
        hashBuffer();
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
    }

    /** The buffer, with room for so many more bytes. Where it is emptied depends on the content alone, as the hash must. */
    private ByteBuffer room(int bytes) {
        if (buffer.position() + bytes > BLOCK) {
            hashBuffer();
        }
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(2 * bytes);
        }
        return buffer;
    }

    /** Hashes what is in the buffer, with the hash so far as the seed, and empties it. */
    private void hashBuffer() {
        high = function.hash(buffer.array(), buffer.arrayOffset(), buffer.position(), high);
        low = function.hash(buffer.array(), buffer.arrayOffset(), buffer.position(), low);
        buffer.clear();
    }
}
