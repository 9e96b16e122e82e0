package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class DynamicSnitchTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final List<NodeId> BY_LOCATION = List.of(N1, N2, N3);
    private static final ReadRouting DEFAULTS = ReadRouting.defaults(ReadRouting.Speculation.UNBOUNDED);
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private static DynamicSnitch snitch(ReadRouting settings, long... millis) {
        var snitch = new DynamicSnitch(settings, 0);
        for (int i = 0; i < millis.length; i++) {
            snitch.add(BY_LOCATION.get(i), millis[i] * MILLI, 0);
        }
        return snitch;
    }

    @Test
    void theOrderChangesOnlyBeyondTheBadnessThreshold() {
        assertThat(snitch(DEFAULTS, 20, 10, 10).sortByScore(BY_LOCATION, SECOND))
                .isEqualTo(BY_LOCATION);
        assertThat(snitch(DEFAULTS, 21, 11, 10).sortByScore(BY_LOCATION, SECOND))
                .containsExactly(N3, N2, N1);
        assertThat(snitch(DEFAULTS.withBadnessThreshold(0.1), 12, 10, 10).sortByScore(BY_LOCATION, SECOND))
                .containsExactly(N2, N3, N1);
    }

    @Test
    void aReplicaWithoutLatenciesIsTriedFirst() {
        assertThat(snitch(DEFAULTS, 3, 3).sortByScore(BY_LOCATION, SECOND)).containsExactly(N3, N1, N2);
    }

    @Test
    void aFewRecentTimeoutsOutweighManyOlderResponses() {
        var snitch = snitch(DEFAULTS, 1, 1, 1);
        for (int i = 0; i < 90; i++) {
            snitch.add(N1, MILLI, SECOND);
        }
        snitch.add(N1, 5 * SECOND, 6 * SECOND);
        assertThat(snitch.sortByScore(BY_LOCATION, 6 * SECOND)).isEqualTo(BY_LOCATION);

        snitch.add(N1, 5 * SECOND, 6 * SECOND);
        snitch.add(N1, 5 * SECOND, 6 * SECOND);
        assertThat(snitch.sortByScore(BY_LOCATION, 6 * SECOND + 99 * MILLI)).isEqualTo(BY_LOCATION);
        assertThat(snitch.sortByScore(BY_LOCATION, 6 * SECOND + 100 * MILLI)).containsExactly(N2, N3, N1);
    }

    @Test
    void aSlowReplicaIsTriedAgainAfterTheResetInterval() {
        var snitch = snitch(DEFAULTS, 5_000, 1, 1);

        assertThat(snitch.sortByScore(BY_LOCATION, 599 * SECOND)).containsExactly(N2, N3, N1);
        assertThat(snitch.sortByScore(BY_LOCATION, 600 * SECOND)).isEqualTo(BY_LOCATION);
    }

    @Test
    void aDisabledSnitchKeepsTheOrder() {
        assertThat(snitch(DEFAULTS.withDynamicSnitch(false), 5_000, 1, 1).sortByScore(BY_LOCATION, SECOND))
                .isEqualTo(BY_LOCATION);
    }
}
