package io.ringsim.storage.table;

import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.util.List;

/**
 * One cause of a table's {@link IncompleteRanges}. Immutable.
 *
 * @param ranges the normalised ranges in which the cause has cost data, and that no repair has filled since
 */
record Loss(Cause cause, List<TokenRange> ranges) {
    enum Kind {
        SSTABLE,
        MANIFEST,
        PAXOS_STATE,
        /** No file can undo the loss. */
        OTHER
    }

    /**
     * What was lost.
     *
     * @param generation that of the SSTable; for a manifest, the next generation that it is known to have reached
     * @param digest that of the SSTable, or {@link Manifest#NO_DIGEST}
     */
    record Cause(Kind kind, long generation, long digest) {
        static final Cause PAXOS_STATE = new Cause(Kind.PAXOS_STATE, /* generation= */ 0, Manifest.NO_DIGEST);
        static final Cause OTHER = new Cause(Kind.OTHER, /* generation= */ 0, Manifest.NO_DIGEST);

        SSTableId sstable() {
            return new SSTableId(generation);
        }

        String describe(String directory) {
            return switch (kind) {
                case SSTABLE ->
                    "the corrupt or missing " + directory + "/" + sstable().filePattern();
                case MANIFEST -> "the corrupt or missing manifest of " + directory;
                case PAXOS_STATE -> "a corrupt or missing file of " + LocalStore.PAXOS.id();
                case OTHER -> "a corrupt or missing file, or a removal while the node was down";
            };
        }

        boolean matches(SSTableReader sstable) {
            return digest == Manifest.NO_DIGEST || digest == sstable.digest();
        }
    }

    Loss without(List<TokenRange> complete) {
        return new Loss(cause, TokenRange.difference(ranges, complete));
    }
}
