package io.ringsim.operation.service;

import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.operation.service.RepairMessage.Part;
import io.ringsim.operation.service.RepairMessage.Trees;
import io.ringsim.ring.Partitioner;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Splits Merkle trees into messages of bounded size, and reassembles them at the receiver. */
final class MerkleTreeAssembler {
    /** The maximum number of leaves per message, which is about 1 MiB of hashes. */
    private static final int MAX_LEAVES = 1 << 16;

    private final Partitioner partitioner;
    private final SortedMap<TableId, List<MerkleTree>> trees = new TreeMap<>();
    private int nextBatchIndex;

    MerkleTreeAssembler(Partitioner partitioner) {
        this.partitioner = partitioner;
    }

    /** Splits the trees into messages. The last message is flagged as such. */
    static List<Trees> splitIntoMessages(long id, SortedMap<TableId, List<MerkleTree>> trees) {
        var messages = new ArrayList<Trees>();
        var parts = new ArrayList<Part>();
        int leavesInMessage = 0;
        for (var table : trees.entrySet()) {
            for (var tree : table.getValue()) {
                for (int first = 0; first < tree.leafCount(); first += MAX_LEAVES) {
                    int count = Math.min(MAX_LEAVES, tree.leafCount() - first);
                    if (leavesInMessage + count > MAX_LEAVES) {
                        messages.add(new Trees(id, messages.size(), parts, /* isLast= */ false));
                        parts.clear();
                        leavesInMessage = 0;
                    }
                    parts.add(new Part(table.getKey(), tree.range(), tree.depth(), first, tree.hashes(first, count)));
                    leavesInMessage += count;
                }
            }
        }
        messages.add(new Trees(id, messages.size(), parts, /* isLast= */ true));
        return messages;
    }

    /**
     * Adds a batch, and returns whether the trees are complete. Ignores a batch that is out of order. The first batch of
     * a repeated response starts the trees again.
     */
    boolean addAndCheckComplete(Trees batch) {
        if (batch.index() == 0) {
            trees.clear();
        } else if (batch.index() != nextBatchIndex) {
            return false;
        }
        nextBatchIndex = batch.index() + 1;
        for (var part : batch.parts()) {
            var tableTrees = trees.computeIfAbsent(part.table(), any -> new ArrayList<>());
            if (part.first() == 0) {
                tableTrees.add(MerkleTree.create(part.range(), partitioner, part.depth()));
            }
            tableTrees.get(tableTrees.size() - 1).add(part.first(), part.hashes());
        }
        return batch.isLast();
    }

    SortedMap<TableId, List<MerkleTree>> trees() {
        return trees;
    }
}
