package io.ringsim.storage.sized;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the set operations with sets of cells: 16 ranges by 16 times, of 1,000 bytes each. */
class SizedDataTest {
    private static final int SIDE = 16;

    @Test
    void unionsAndDifferencesHaveTheBytesAndTheHashOfTheirCells() {
        var random = Randomness.of(1);
        var data = SizedData.NONE;
        var cells = new BitSet();
        for (int step = 0; step < 200; step++) {
            int left = random.nextInt(SIDE);
            int right = random.nextInt(left, SIDE) + 1;
            int from = random.nextInt(SIDE);
            int until = random.nextInt(from, SIDE) + 1;
            boolean adds = random.nextBoolean();
            var before = data;

            data = adds ? data.plus(box(left, right, from, until)) : data.minus(box(left, right, from, until));
            for (int token = left; token < right; token++) {
                cells.set(token * SIDE + from, token * SIDE + until, adds);
            }

            var single =
                    cells.stream().mapToObj(cell -> box(cell / SIDE, cell / SIDE + 1, cell % SIDE, cell % SIDE + 1));
            assertThat(data.bytes()).isEqualTo(1000L * cells.cardinality());
            assertThat(differ(data, SizedData.union(single.toList()))).isFalse();
            assertThat(differ(data, before)).isEqualTo(data.bytes() != before.bytes());
            assertThat(SizedData.decode(data.encode())).isEqualTo(data);
        }
    }

    private static boolean differ(SizedData left, SizedData right) {
        return !TableDifference.buildTree(left, range(0, SIDE))
                .difference(TableDifference.buildTree(right, range(0, SIDE)))
                .isEmpty();
    }

    private static TokenRange range(int left, int right) {
        return new TokenRange(new LongToken(left), new LongToken(right));
    }

    private static SizedData box(int left, int right, int from, int until) {
        return SizedData.of(
                Coverage.of(List.of(range(left, right))),
                WriteTimes.between(from, until),
                1000L * (right - left) * (until - from));
    }
}
