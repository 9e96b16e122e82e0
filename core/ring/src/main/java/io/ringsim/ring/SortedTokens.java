package io.ringsim.ring;

import io.ringsim.ring.Token.LongToken;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** A sorted token array for binary search. Murmur3Partitioner tokens are searched as primitive longs. */
final class SortedTokens {
    private final Token[] tokens;
    private final boolean isMurmur3;

    /** The values of the tokens if {@link #isMurmur3}, otherwise empty. */
    private final long[] longs;

    private SortedTokens(Token[] tokens, boolean isMurmur3) {
        this.tokens = tokens;
        this.isMurmur3 = isMurmur3;
        this.longs = isMurmur3 ? toLongs(tokens) : new long[0];
    }

    /** Sorts the tokens, keeping duplicates. */
    static SortedTokens of(Partitioner partitioner, Collection<Token> unsorted) {
        var tokens = unsorted.toArray(new Token[0]);
        boolean isMurmur3 = partitioner.equals(Partitioner.MURMUR3);
        if (isMurmur3) {
            var longs = toLongs(tokens);
            Arrays.sort(longs);
            for (int i = 0; i < longs.length; i++) {
                tokens[i] = new LongToken(longs[i]);
            }
        } else {
            Arrays.sort(tokens);
        }
        return new SortedTokens(tokens, isMurmur3);
    }

    private static long[] toLongs(Token[] tokens) {
        var longs = new long[tokens.length];
        for (int i = 0; i < longs.length; i++) {
            longs[i] = ((LongToken) tokens[i]).value();
        }
        return longs;
    }

    /**
     * Returns a copy with new tokens inserted.
     *
     * @param added the new tokens, ascending
     * @param insertionPoints for each new token, the position of the existing token before which it is inserted
     */
    SortedTokens insert(Token[] added, int[] insertionPoints) {
        var merged = new Token[tokens.length + added.length];
        int from = 0;
        for (int i = 0; i < added.length; i++) {
            System.arraycopy(tokens, from, merged, from + i, insertionPoints[i] - from);
            merged[insertionPoints[i] + i] = added[i];
            from = insertionPoints[i];
        }
        System.arraycopy(tokens, from, merged, from + added.length, tokens.length - from);
        return new SortedTokens(merged, isMurmur3);
    }

    /** Returns a copy with only the tokens at the given ascending positions. */
    SortedTokens select(int[] positions) {
        var selected = new Token[positions.length];
        for (int i = 0; i < selected.length; i++) {
            selected[i] = tokens[positions[i]];
        }
        return new SortedTokens(selected, isMurmur3);
    }

    /** Returns the position of the token, or {@code -(insertion point) - 1} if it is absent. */
    int find(Token token) {
        return isMurmur3 ? Arrays.binarySearch(longs, ((LongToken) token).value()) : Arrays.binarySearch(tokens, token);
    }

    Token get(int position) {
        return tokens[position];
    }

    int size() {
        return tokens.length;
    }

    List<Token> asList() {
        return Collections.unmodifiableList(Arrays.asList(tokens));
    }
}
