package io.ringsim.gossip.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.runtime.Randomness;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when Cassandra's failure detector marks a peer down. */
class ArrivalWindowsTest {
    private static final int PEER = 3;
    /** The silence, in mean heartbeat intervals, at which phi reaches the default threshold of 8. */
    private static final double INTERVALS = 8 * Math.log(10);

    private final ArrivalWindows modern =
            new ArrivalWindows(GossipSettings.profile21(List.of()).failureDetection(), PeerVersions.BLOCK_SIZE);
    private final ArrivalWindows old =
            new ArrivalWindows(GossipSettings.profile06(List.of()).failureDetection(), PeerVersions.BLOCK_SIZE);

    @Test
    void convictsAfterEighteenAndAHalfMeanIntervals() {
        beat(modern, 0, 2_000_000, 1_000);

        assertThat(silent(modern, 2_000_000 + 18_300)).isEmpty();
        assertThat(silent(modern, 2_000_000 + 18_500)).containsExactly(PEER);
        assertThat(millisToConviction(modern, PEER, 2_000_000)).isCloseTo(18_421, within(46));
    }

    @Test
    void beginsWithTwoRoundsInProfile21AndWithHalfOfOneIn06() {
        modern.report(PEER, 0);
        old.report(PEER, 0);

        assertThat(millisToConviction(modern, PEER, 0)).isCloseTo((int) (2_000 * INTERVALS), within(1));
        assertThat(millisToConviction(old, PEER, 0)).isCloseTo((int) (500 * INTERVALS), within(1));
    }

    @Test
    void doesNotCountLongIntervalsFromProfile21On() {
        beat(modern, 0, 10_000, 1_000);
        beat(old, 0, 10_000, 1_000);
        int before = millisToConviction(modern, PEER, 10_000);
        int oldBefore = millisToConviction(old, PEER, 10_000);
        modern.report(PEER, 50_000);
        old.report(PEER, 50_000);

        assertThat(millisToConviction(modern, PEER, 50_000)).isEqualTo(before);
        assertThat(millisToConviction(old, PEER, 50_000)).isGreaterThan(oldBefore * 2);
    }

    @Test
    void ignoresAPeerWithoutHeartbeats() {
        assertThat(silent(modern, 1_000_000)).isEmpty();
    }

    @Test
    void rejectsAThresholdOutOfRange() {
        assertThatThrownBy(() -> GossipSettings.profile21(List.of()).withThreshold(4.9))
                .hasMessageContaining("between 5 and 16");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void isExactForAThousandIntervalsAndCloseAfterwards(long seed) {
        var random = Randomness.of(seed);
        var window = new ArrayDeque<Integer>(List.of(2_000));
        int now = 0;
        modern.report(PEER, now);
        for (int i = 0; i < 5_000; i++) {
            int interval = 200 + random.nextInt(1_800);
            now += interval;
            modern.report(PEER, now);
            window.add(interval);
            if (window.size() > 1_000) {
                window.remove();
            }
            double mean = window.stream().mapToInt(Integer::intValue).average().orElseThrow();
            int expected = (int) (mean * INTERVALS);
            assertThat(millisToConviction(modern, PEER, now)).isCloseTo(expected, within(i < 990 ? 1 : expected / 20));
        }
    }

    @Test
    void suspendsConvictionsAfterALocalPause() {
        var guard = new PauseGuard(5_000);

        guard.recordCheck(0);
        assertThat(guard.mayConvict()).isTrue();
        guard.recordCheck(5_000);
        assertThat(guard.mayConvict()).isTrue();
        guard.recordCheck(10_001);
        assertThat(guard.mayConvict()).isFalse();
        guard.recordCheck(12_000);
        assertThat(guard.mayConvict()).isFalse();
        guard.recordCheck(15_000);
        assertThat(guard.mayConvict()).isFalse();
        guard.recordCheck(15_001);
        assertThat(guard.mayConvict()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aBlockOfHeartbeatsHasTheSameEffectAsSingleOnes(long seed) {
        var random = Randomness.of(seed);
        var settings = GossipSettings.profile21(List.of()).failureDetection();
        var together = new ArrivalWindows(settings, PeerVersions.BLOCK_SIZE);
        var single = new ArrivalWindows(settings, PeerVersions.BLOCK_SIZE);
        var codes = new int[PeerVersions.BLOCK_SIZE];
        for (int i = 0; i < codes.length; i++) {
            codes[i] = 10;
            together.report(i, 0);
            single.report(i, 0);
        }
        for (int now = 700; now < 60_000; now += 700) {
            var entries = new int[codes.length];
            for (int i = 0; i < codes.length; i++) {
                entries[i] = random.withProbability(0.3) ? ~5 : codes[i] - 1 + random.nextInt(3);
                if (entries[i] > codes[i]) {
                    single.report(i, now);
                }
            }
            together.applyHeartbeats(entries, codes, 0, codes.length, now);
            for (int i = 0; i < codes.length; i++) {
                assertThat(millisToConviction(together, i, now)).isEqualTo(millisToConviction(single, i, now));
                assertThat(codes[i]).isGreaterThanOrEqualTo(entries[i]);
            }
        }
    }

    private static void beat(ArrivalWindows arrivals, int from, int to, int every) {
        for (int now = from; now <= to; now += every) {
            arrivals.report(PEER, now);
        }
    }

    private static int millisToConviction(ArrivalWindows arrivals, int peer, int now) {
        return arrivals.convictSilentPeers(new long[] {1L << peer}, now, any -> {});
    }

    private static List<Integer> silent(ArrivalWindows arrivals, int now) {
        var silent = new ArrayList<Integer>();
        arrivals.convictSilentPeers(new long[] {1L << PEER}, now, silent::add);
        return silent;
    }
}
