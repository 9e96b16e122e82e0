package io.ringsim.storage.memtable;

import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableMetadata;
import io.ringsim.storage.codec.TokenPrefix;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** A concurrent sorted map of partitions, sharded by token to reduce lock contention. */
final class Partitions {
    private static final int SHARD_BITS = 4;

    private final TableMetadata table;
    private final List<PartitionTree> shards = new ArrayList<>();

    Partitions(TableMetadata table) {
        this.table = table;
        for (int i = 0; i < 1 << SHARD_BITS; i++) {
            shards.add(new PartitionTree());
        }
    }

    private static int shardOf(long prefix) {
        return (int) ((prefix ^ Long.MIN_VALUE) >>> (Long.SIZE - SHARD_BITS));
    }

    /** Merges the update into the existing partition, and returns the change in heap size, in bytes. */
    long put(Partition update, MergeObserver observer) {
        long prefix = TokenPrefix.of(update.key().token());
        var entry = shards.get(shardOf(prefix)).putIfAbsent(prefix, update);
        if (entry == null) {
            observer.onInserted(update);
            return Memtable.footprint(update);
        }
        for (int attempts = 1; ; attempts++) {
            var current = entry.partition();
            var merged = current.merge(update, table);
            if (entry.replace(current, merged)) {
                observer.onMerged(current, update, merged, attempts);
                return Memtable.footprint(merged) - Memtable.footprint(current);
            }
        }
    }

    long count() {
        return shards.stream().mapToLong(PartitionTree::size).sum();
    }

    Optional<Partition> get(Key key) {
        long prefix = TokenPrefix.of(key.token());
        var entry = shards.get(shardOf(prefix)).get(prefix, key);
        return entry == null ? Optional.empty() : Optional.of(entry.partition());
    }

    /** Returns a weakly consistent iterator over all partitions in token order. It may reflect concurrent writes. */
    Iterator<Partition> iterator() {
        return new ShardIterator(0, shards.get(0).firstEntries());
    }

    /** Returns a weakly consistent iterator that starts at the key, or after it if {@code inclusive} is false. */
    Iterator<Partition> iteratorFrom(Key key, boolean inclusive) {
        long prefix = TokenPrefix.of(key.token());
        int shard = shardOf(prefix);
        return new ShardIterator(shard, shards.get(shard).entriesAfter(prefix, key, inclusive));
    }

    private final class ShardIterator implements Iterator<Partition> {
        private int shard;
        private PartitionTree.Entry[] batch;
        private int next;

        private ShardIterator(int shard, PartitionTree.Entry[] batch) {
            this.shard = shard;
            this.batch = batch;
        }

        @Override
        public boolean hasNext() {
            while (next == batch.length) {
                if (batch.length > 0) {
                    var last = batch[batch.length - 1].key();
                    batch = shards.get(shard).entriesAfter(TokenPrefix.of(last.token()), last, /* inclusive= */ false);
                } else if (shard + 1 < shards.size()) {
                    shard++;
                    batch = shards.get(shard).firstEntries();
                } else {
                    return false;
                }
                next = 0;
            }
            return true;
        }

        @Override
        public Partition next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return batch[next++].partition();
        }
    }
}
