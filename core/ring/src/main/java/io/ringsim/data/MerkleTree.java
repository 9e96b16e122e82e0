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
     * Partitions are usually added in token order, so the search first tries this many leaves after the previous one.
     */
    private static final int NEAR = 7;

    private final TokenRange range;
    private final int depth;
    /** The right bounds of all leaves except the last, in token order. */
    private final List<Token> bounds;
    /** Two longs per tree node, in breadth-first order. The leaves occupy the second half. */
    private final long[] hashes;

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
    public static MerkleTree over(TokenRange range, Partitioner partitioner, int depth) {
        if (depth < 0 || depth > MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "Merkle tree depth must be between 0 and " + MAX_DEPTH + ", not " + depth);
        }
        var ranges = List.of(range);
        int reached = 0;
        while (reached < depth) {
            var halves = new ArrayList<TokenRange>(ranges.size() * 2);
            for (var parent : ranges) {
                var middle = partitioner.midpoint(parent.left(), parent.right());
                if (middle.equals(parent.left()) || middle.equals(parent.right())) {
                    return tree(range, reached, ranges);
                }
                halves.add(new TokenRange(parent.left(), middle));
                halves.add(new TokenRange(middle, parent.right()));
            }
            ranges = halves;
            reached++;
        }
        return tree(range, reached, ranges);
    }

    /** Creates an empty tree with a single leaf. */
    public static MerkleTree leaf(TokenRange range) {
        return tree(range, 0, List.of(range));
    }

    private static MerkleTree tree(TokenRange range, int depth, List<TokenRange> leaves) {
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
        for (int node = (1 << depth) + leafOf(token); node > 0; node /= 2) {
            hashes[HASH_LONGS * node] += high;
            hashes[HASH_LONGS * node + 1] += low;
        }
    }

    private int leafOf(Token token) {
        boolean isNear = (lastLeaf == 0 || bounds.get(lastLeaf - 1).compareTo(token) < 0)
                && lastLeaf + NEAR < bounds.size()
                && bounds.get(lastLeaf + NEAR).compareTo(token) >= 0;
        int lowest = isNear ? lastLeaf : 0;
        int highest = isNear ? lastLeaf + NEAR : bounds.size();
        while (lowest < highest) {
            int middle = (lowest + highest) >>> 1;
            if (bounds.get(middle).compareTo(token) < 0) {
                lowest = middle + 1;
            } else {
                highest = middle;
            }
        }
        lastLeaf = lowest;
        return lowest;
    }

    public int leaves() {
        return 1 << depth;
    }

    /** Returns the hashes of {@code count} leaves starting at {@code first}, 16 bytes each. */
    public Bytes hashes(int first, int count) {
        var bytes = ByteBuffer.allocate(count * HASH_LONGS * Long.BYTES);
        for (int i = HASH_LONGS * (leaves() + first); i < HASH_LONGS * (leaves() + first + count); i++) {
            bytes.putLong(hashes[i]);
        }
        return Bytes.wrap(bytes.array());
    }

    /** Adds leaf hashes from another tree of the same depth, starting at leaf {@code first}. */
    public void add(int first, Bytes leafHashes) {
        int parts = leafHashes.size() / Long.BYTES;
        for (int i = 0; i < parts; i++) {
            long part = leafHashes.longAt(i * Long.BYTES);
            for (int node = leaves() + first + i / HASH_LONGS; node > 0 && part != 0; node /= 2) {
                hashes[HASH_LONGS * node + i % HASH_LONGS] += part;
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
        compare(1, 0, other, differing);
        return TokenRange.normalise(differing);
    }

    private void compare(int node, int level, MerkleTree other, List<TokenRange> differing) {
        if (Arrays.equals(
                hashes,
                HASH_LONGS * node,
                HASH_LONGS * (node + 1),
                other.hashes,
                HASH_LONGS * node,
                HASH_LONGS * (node + 1))) {
            return;
        }
        if (level == depth) {
            int leaf = node - (1 << depth);
            differing.add(new TokenRange(
                    leaf == 0 ? range.left() : bounds.get(leaf - 1),
                    leaf == bounds.size() ? range.right() : bounds.get(leaf)));
            return;
        }
        compare(2 * node, level + 1, other, differing);
        compare(2 * node + 1, level + 1, other, differing);
    }
}
