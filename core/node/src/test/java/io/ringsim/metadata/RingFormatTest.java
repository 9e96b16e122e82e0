package io.ringsim.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RingFormatTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final List<NodeId> ALL = List.of(A, B, C);

    private final RingFormat first = new RingFormat(1, List.of());
    private final RingFormat twoUpgraded = first.withMemberFormat(A, 2, ALL).withMemberFormat(B, 2, ALL);

    @Test
    void risesWithTheLastMember() {
        assertThat(twoUpgraded.agreed()).isEqualTo(1);
        assertThat(twoUpgraded.withMemberFormat(C, 2, ALL)).isEqualTo(new RingFormat(2, List.of()));
    }

    @Test
    void risesOnlyToTheFormatThatAllUnderstand() {
        assertThat(twoUpgraded.withMemberFormat(C, 3, ALL))
                .isEqualTo(new RingFormat(2, List.of(new RingFormat.Upgraded(C, 3))));
    }

    @Test
    void waitsForAMemberThatWasRolledBack() {
        assertThat(twoUpgraded
                        .withMemberFormat(A, 1, ALL)
                        .withMemberFormat(C, 2, ALL)
                        .agreed())
                .isEqualTo(1);
    }

    @Test
    void waitsForAMemberThatHasJoinedMeanwhile() {
        var larger = List.of(A, B, C, new NodeId("d"));

        assertThat(twoUpgraded.withMemberFormat(C, 2, larger).agreed()).isEqualTo(1);
    }

    @Test
    void risesWhenTheLastMemberOfTheEarlierReleaseHasLeft() {
        assertThat(twoUpgraded.withMemberFormat(A, 2, List.of(A, B))).isEqualTo(new RingFormat(2, List.of()));
    }

    @Test
    void aMemberThatHasNothingNewToRecordChangesNothing() {
        assertThat(twoUpgraded.withMemberFormat(A, 2, ALL)).isEqualTo(twoUpgraded);
        assertThat(twoUpgraded.withMemberFormat(C, 1, ALL)).isEqualTo(twoUpgraded);
    }
}
