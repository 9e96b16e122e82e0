package io.ringsim.data;

import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A hash tree over a token range, which two replicas compare from the root to find the subranges in which their data
 * differs. Corresponds to Cassandra's {@code utils.MerkleTree}.
 *
 * <p>Partition hashes are summed, so the order in which they are added does not matter.
 */
@API(status = API.Status.INTERNAL)
public final class MerkleTree {
    /** The maximum depth. Repair gains nothing from a finer resolution. */
    public static final int MAX_DEPTH = 20;

    private static final int HASH_LONGS = 2;

    /**
     * The number of leaves after {@link #lastLeaf} to which the search for a token's leaf is narrowed if possible.
     * Partitions are usually added in token order, so the next one tends to fall into those leaves.
     */
    private static final int LOOKAHEAD_LEAVES = 7;

    private final TokenRange range;
    private final int depth;

    /** The right bounds of all leaves except the last, in token order. */
    private final List<Token> bounds;

    /** Two longs per tree node, in breadth-first order from the root at index 1. The leaves occupy the second half. */
    private final long[] hashes;

    /** The leaf of the partition that was added last. */
    private int lastLeaf;

    private MerkleTree(TokenRange range, int depth, List<Token> bounds) {
        this.range = range;
        this.depth = depth;
        this.bounds = bounds;
        this.hashes = new long[HASH_LONGS << (depth + 1)];
    }

    /**
     * Creates an empty tree.
     *
     * @param range a range that does not wrap around
     * @param depth the depth, from 0 to {@link #MAX_DEPTH}; reduced if the range cannot be split that often
     */
    public static MerkleTree create(TokenRange range, Partitioner partitioner, int depth) {
        if (depth < 0 || depth > MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "Merkle tree depth must be between 0 and " + MAX_DEPTH + ", not " + depth);
        }
        var ranges = List.of(range);
        int level = 0;
        while (level < depth) {
            var halves = new ArrayList<TokenRange>(ranges.size() * 2);
            for (var parent : ranges) {
                var middle = partitioner.midpoint(parent.left(), parent.right());
                if (middle.equals(parent.left()) || middle.equals(parent.right())) {
                    return ofLeaves(range, level, ranges);
                }
                halves.add(new TokenRange(parent.left(), middle));
                halves.add(new TokenRange(middle, parent.right()));
            }
            ranges = halves;
            level++;
        }
        return ofLeaves(range, level, ranges);
    }

    /** Creates an empty tree with a single leaf. */
    public static MerkleTree leaf(TokenRange range) {
        return ofLeaves(range, /* depth= */ 0, List.of(range));
    }

    private static MerkleTree ofLeaves(TokenRange range, int depth, List<TokenRange> leaves) {
        var bounds = leaves.subList(0, leaves.size() - 1).stream()
                .map(TokenRange::right)
                .toList();
        return new MerkleTree(range, depth, bounds);
    }

    public TokenRange range() {
        return range;
    }

    public int depth() {
        return depth;
    }

    /**
     * Adds the hash of one partition.
     *
     * @param hash a well-distributed 16-byte hash of the partition's content
     */
    public void add(Token token, byte[] hash) {
        if (!range.contains(token) || hash.length != HASH_LONGS * Long.BYTES) {
            throw new IllegalArgumentException(token + " is not in " + range + ", or its hash is not 16 bytes long");
        }
        var parts = ByteBuffer.wrap(hash);
        long high = parts.getLong();
        long low = parts.getLong();
        lastLeaf = leafOf(token);
        for (int node = leafCount() + lastLeaf; node > 0; node /= 2) {
            hashes[HASH_LONGS * node] += high;
            hashes[HASH_LONGS * node + 1] += low;
        }
    }

    /** Returns the zero-based index of the leaf that contains a token, by binary search. */
    private int leafOf(Token token) {
        boolean isNear = isInLookahead(token);
        int lowest = isNear ? lastLeaf : 0;
        int highest = isNear ? lastLeaf + LOOKAHEAD_LEAVES : bounds.size();
        while (lowest < highest) {
            int middle = (lowest + highest) >>> 1;
            if (bounds.get(middle).compareTo(token) < 0) {
                lowest = middle + 1;
            } else {
                highest = middle;
            }
        }
        return lowest;
    }

    /** Returns whether the token is in {@link #lastLeaf} or one of the {@link #LOOKAHEAD_LEAVES} that follow it. */
    private boolean isInLookahead(Token token) {
        if (lastLeaf > 0 && bounds.get(lastLeaf - 1).compareTo(token) >= 0) {
            return false;
        }
        int farthestLeaf = lastLeaf + LOOKAHEAD_LEAVES;
        return farthestLeaf < bounds.size() && bounds.get(farthestLeaf).compareTo(token) >= 0;
    }

    public int leafCount() {
        return 1 << depth;
    }

    /** Returns the hashes of {@code count} leaves starting at {@code first}, 16 bytes each. */
    public Bytes hashes(int first, int count) {
        var bytes = ByteBuffer.allocate(count * HASH_LONGS * Long.BYTES);
        for (int i = HASH_LONGS * (leafCount() + first); i < HASH_LONGS * (leafCount() + first + count); i++) {
            bytes.putLong(hashes[i]);
        }
        return Bytes.wrap(bytes.array());
    }

    /**
     * Adds the leaf hashes of another tree of the same depth to the corresponding leaves and their ancestors.
     *
     * @param firstLeaf the index of the leaf to which the first hash belongs
     * @param leafHashes the hashes of consecutive leaves, as {@link #hashes(int, int)} returns them
     */
    public void add(int firstLeaf, Bytes leafHashes) {
        int longCount = leafHashes.size() / Long.BYTES;
        for (int i = 0; i < longCount; i++) {
            long hashPart = leafHashes.longAt(i * Long.BYTES);
            int leaf = firstLeaf + i / HASH_LONGS;
            for (int node = leafCount() + leaf; node > 0 && hashPart != 0; node /= 2) {
                hashes[HASH_LONGS * node + i % HASH_LONGS] += hashPart;
            }
        }
    }

    /**
     * Returns the normalised subranges in which the trees differ, at the resolution of the shallower tree.
     *
     * @throws IllegalArgumentException if the trees cover different ranges
     */
    public List<TokenRange> difference(MerkleTree other) {
        if (!range.equals(other.range)) {
            throw new IllegalArgumentException(
                    "Merkle trees over " + range + " and " + other.range + " cannot be compared");
        }
        if (other.depth < depth) {
            return other.difference(this);
        }
        var differing = new ArrayList<TokenRange>();
        collectDifferences(/* node= */ 1, /* level= */ 0, other, differing);
        return TokenRange.normalise(differing);
    }

    private void collectDifferences(int node, int level, MerkleTree other, List<TokenRange> differing) {
        int from = HASH_LONGS * node;
        int to = from + HASH_LONGS;
        if (Arrays.equals(hashes, from, to, other.hashes, from, to)) {
            return;
        }
        if (level == depth) {
            int leaf = node - leafCount();
            differing.add(new TokenRange(
                    leaf == 0 ? range.left() : bounds.get(leaf - 1),
                    leaf == bounds.size() ? range.right() : bounds.get(leaf)));
            return;
        }
        collectDifferences(2 * node, level + 1, other, differing);
        collectDifferences(2 * node + 1, level + 1, other, differing);
    }
}
