package io.ringsim.workload;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The number of keys that a workload uses, and the distribution of requests over them. Immutable.
 *
 * @param count the number of keys; at least 1
 */
@API(status = API.Status.EXPERIMENTAL)
public record KeyChoice(int count, Spread spread) {
    /** The default: 50 keys, chosen uniformly. */
    public static final KeyChoice DEFAULTS = new KeyChoice(50, Spread.UNIFORM);

    /** The distribution of requests over the keys. */
    public enum Spread {
        /** All keys are equally likely. */
        UNIFORM,
        /** A Zipf distribution: the n-th key is chosen 1/n as often as the first. */
        ZIPF,
        /** 90% of the requests go to 10% of the keys. */
        HOT,
        /**
         * All keys are equally likely, and their tokens equal node tokens, so each key lies at the inclusive end of a
         * range.
         */
        ON_TOKENS
    }

    private static final double HOT_KEY_SHARE = 0.1;
    private static final double HOT_REQUEST_SHARE = 0.9;

    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if {@code count} is less than 1
     */
    public KeyChoice {
        if (count < 1) {
            throw new IllegalArgumentException("a workload needs at least one key, but got " + count);
        }
    }

    /**
     * Generates the keys.
     *
     * @param tokens the nodes' tokens; with {@link Spread#ON_TOKENS} there is at most one key per token
     * @throws IllegalArgumentException if the partitioner cannot derive a key from a token
     */
    List<Key> generateKeys(String prefix, Partitioner partitioner, List<Token> tokens, Randomness random) {
        var keys = new ArrayList<Key>();
        if (spread != Spread.ON_TOKENS) {
            for (int i = 0; i < count; i++) {
                keys.add(Key.of(partitioner, Bytes.utf8(prefix + "k" + i)));
            }
            return keys;
        }

        // Tokens can repeat, because a joining node can get the token of one that has left.
        var shuffled = new ArrayList<>(new LinkedHashSet<>(tokens));
        random.shuffle(shuffled);
        for (var token : shuffled.subList(0, Math.min(count, shuffled.size()))) {
            var key = partitioner
                    .keyOf(token)
                    .orElseThrow(() ->
                            new IllegalArgumentException(partitioner.name() + " cannot derive a key from a token"));
            keys.add(Key.of(partitioner, Bytes.wrap(key)));
        }
        return keys;
    }

    /** Returns the cumulative probability distribution over the given number of keys. */
    double[] cumulativeShares(int keys) {
        var shares = new double[keys];
        double sum = 0;
        int hotKeys = (int) Math.max(1, keys * HOT_KEY_SHARE);
        for (int i = 0; i < keys; i++) {
            sum += switch (spread) {
                case UNIFORM, ON_TOKENS -> 1;
                case ZIPF -> 1.0 / (i + 1);
                case HOT -> i < hotKeys ? HOT_REQUEST_SHARE / hotKeys : (1 - HOT_REQUEST_SHARE) / (keys - hotKeys);
            };
            shares[i] = sum;
        }
        for (int i = 0; i < keys; i++) {
            shares[i] /= sum;
        }
        return shares;
    }

    /** Returns the index of a random key, given the result of {@link #cumulativeShares}. */
    static int pick(double[] cumulative, Randomness random) {
        int index = Arrays.binarySearch(cumulative, random.nextDouble());
        return Math.min(index >= 0 ? index + 1 : -index - 1, cumulative.length - 1);
    }
}
