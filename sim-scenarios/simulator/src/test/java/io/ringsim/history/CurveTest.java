package io.ringsim.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class CurveTest {
    @Test
    void hasACornerOnlyWhereTheRateChanges() {
        var curve = new Curve(1_000, 0, 5);
        for (int second = 1; second <= 60; second++) {
            boolean isStill = second > 20 && second <= 45;
            curve.add(1_000 + second * 1_000L, isStill ? curve.lastValue() : curve.lastValue() + 100);
        }

        assertThat(curve.points()).containsExactly(1_000L, 0L, 21_000L, 2_000L, 46_000L, 2_000L, 61_000L, 3_500L);
    }

    @Test
    void isOnePointWhenNothingMoves() {
        var curve = new Curve(7, 0, 0);
        curve.add(7, 0);

        assertThat(curve.points()).containsExactly(7L, 0L);
    }

    @Test
    void staysNearEveryValue() {
        for (long seed = 0; seed < 50; seed++) {
            var random = new Random(seed);
            var curve = new Curve(0, 0, 10);
            var values = new long[400];
            for (int at = 1; at < values.length; at++) {
                values[at] = values[at - 1] + random.nextInt(at % 100 < 50 ? 3 : 40);
                curve.add(at, values[at]);
            }

            var corners = curve.points().stream().mapToLong(Long::longValue).toArray();
            for (int i = 2; i < corners.length; i += 2) {
                for (long at = corners[i - 2]; at <= corners[i]; at++) {
                    double line = corners[i - 1]
                            + (corners[i + 1] - corners[i - 1])
                                    * (at - corners[i - 2])
                                    / (double) (corners[i] - corners[i - 2]);
                    assertThat(line)
                            .as("seed %d at %d", seed, at)
                            .isBetween(values[(int) at] - 20.0, values[(int) at] + 20.0);
                }
            }
        }
    }
}
