package io.ringsim.storage.sstable;

import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the tokens that a {@link Scrubber} could not read, in ascending order. Each lost key has its own range, unless
 * there are more than {@link #MAX_KEYS}: consecutive lost keys then share a range, which includes the tokens between them.
 */
final class LostTokens {
    private static final int MAX_KEYS = 1_000;

    private final List<TokenRange> keys = new ArrayList<>();
    private final List<TokenRange> runs = new ArrayList<>();

    /** A token below those of all partitions that are still to come. */
    private Token lowerBound;

    private boolean isInRun;

    LostTokens(Token minimum) {
        this.lowerBound = minimum;
    }

    /** Notes that no partition to come has a lower token. A token that preserves key order has no predecessor. */
    void skipTo(Token token) {
        if (token instanceof Token.LongToken hash) {
            lowerBound = new Token.LongToken(hash.value() - 1);
        } else if (token instanceof Token.BigIntegerToken hash) {
            lowerBound = new Token.BigIntegerToken(hash.value().subtract(BigInteger.ONE));
        }
    }

    void addIntactKey(Token token) {
        isInRun = false;
        pass(token);
    }

    /** The next key can have the same hash, but not the same token of a partitioner that preserves key order. */
    private void pass(Token token) {
        lowerBound = token;
        skipTo(token);
    }

    void addKey(Token token) {
        skipTo(token);
        addUpTo(token);
        pass(token);
    }

    /** Adds all tokens from the latest key up to the given one, or up to the end of the ring for the minimum token. */
    void addUpTo(Token token) {
        if (keys.size() <= MAX_KEYS) {
            keys.add(new TokenRange(lowerBound, token));
        }
        var left = isInRun ? runs.remove(runs.size() - 1).left() : lowerBound;
        runs.add(new TokenRange(left, token));
        isInRun = true;
    }

    List<TokenRange> ranges() {
        return TokenRange.normalise(keys.size() <= MAX_KEYS ? keys : runs);
    }
}
