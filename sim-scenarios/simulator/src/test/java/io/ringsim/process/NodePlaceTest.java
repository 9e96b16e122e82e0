package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.node.Mode;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodePlaceTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final NodeId DEAD = new NodeId("n2");
    private static final Location RACK = new Location("dc1", "r1");
    private static final List<Token> TOKENS = List.of(new Token.LongToken(100));
    private static final List<Token> OTHER_TOKENS = List.of(new Token.LongToken(200));
    private static final Bootstrap BOOTSTRAP = new Bootstrap(SELF, RACK, TOKENS);
    private static final Bootstrap SECOND_BOOTSTRAP = new Bootstrap(SELF, RACK, OTHER_TOKENS);

    private final NodePlace place = new NodePlace(TOKENS);

    private void request(Request request, boolean isNewMember, Stage stage) {
        var tokens = Map.of(SELF, place.tokens(), DEAD, OTHER_TOKENS);
        place.onRequested(request, node -> Optional.ofNullable(tokens.get(node)));
        place.beginJoin(request, isNewMember, () -> stage);
    }

    private void completeJoin() {
        place.onModeChanged(Mode.JOINING);
        place.onModeChanged(Mode.NORMAL);
    }

    private Request resumeRequest(Mode mode) {
        return place.resumeRequest(SELF, RACK, mode);
    }

    @Test
    void aJoinIsUnfinishedUntilTheNodeIsNormal() {
        request(BOOTSTRAP, /* isNewMember= */ false, Stage.NEEDS_BOOTSTRAP);
        place.onModeChanged(Mode.JOINING);

        assertThat(place.hasJoined()).isFalse();
        assertThat(place.isMember()).isFalse();
        assertThat(place.unfinishedJoin()).contains(BOOTSTRAP);

        place.onModeChanged(Mode.NORMAL);

        assertThat(place.hasJoined()).isTrue();
        assertThat(place.isMember()).isTrue();
        assertThat(place.unfinishedJoin()).isEmpty();
    }

    @Test
    void aJoinResumesAsRequestedUntilItHasAllocatedItsTokens() {
        var allocating = Bootstrap.of(SELF.value(), RACK, /* numTokens= */ 1);
        request(allocating, /* isNewMember= */ true, Stage.NEEDS_BOOTSTRAP);
        assertThat(resumeRequest(Mode.JOINING)).isEqualTo(allocating);

        place.setTokens(OTHER_TOKENS);
        assertThat(resumeRequest(Mode.JOINING)).isEqualTo(SECOND_BOOTSTRAP);
    }

    @Test
    void aJoinThatIsRefusedBecauseTheNameIsTakenKeepsTheMembersPlace() {
        completeJoin();

        place.onModeChanged(Mode.STARTING);
        request(SECOND_BOOTSTRAP, /* isNewMember= */ false, Stage.NEEDS_BOOTSTRAP);

        assertThat(place.isMember()).isTrue();
        assertThat(place.tokens()).isEqualTo(TOKENS);
    }

    @Test
    void aBootstrapSupersedesARefusedReplacementOfAnUnknownNode() {
        request(new Replace(SELF, new NodeId("unknown"), RACK), /* isNewMember= */ false, Stage.NEEDS_BOOTSTRAP);
        request(BOOTSTRAP, /* isNewMember= */ false, Stage.NEEDS_BOOTSTRAP);

        assertThat(resumeRequest(Mode.JOINING)).isEqualTo(BOOTSTRAP);
    }

    @Test
    void anEvictedNodeIsNoMemberEvenIfItRestartsAsNormal() {
        completeJoin();

        place.markEvicted();
        place.onModeChanged(Mode.STARTING);
        place.onModeChanged(Mode.NORMAL);

        assertThat(place.hasJoined()).isTrue();
        assertThat(place.isMember()).isFalse();
        assertThat(place.isPresent(Mode.NORMAL)).isFalse();
    }

    @Test
    void aNodeIsAMemberUntilItsDecommissionEnds() {
        completeJoin();

        place.onModeChanged(Mode.LEAVING);
        assertThat(place.isMember()).isTrue();
        assertThat(resumeRequest(Mode.LEAVING)).isEqualTo(new Decommission(SELF, /* force= */ false));

        place.onModeChanged(Mode.DECOMMISSIONED);
        assertThat(place.hasJoined()).isTrue();
        assertThat(place.isMember()).isFalse();
        assertThat(place.isPresent(Mode.DECOMMISSIONED)).isFalse();
    }

    @Test
    void anEvictedNodeRejoinsFromAnEmptyDiskWithNewTokens() {
        completeJoin();
        place.markEvicted();

        request(SECOND_BOOTSTRAP, /* isNewMember= */ true, Stage.NEEDS_BOOTSTRAP);

        assertThat(place.hasJoined()).isFalse();
        assertThat(place.isPresent(Mode.STARTING)).isTrue();
        assertThat(place.tokens()).isEqualTo(OTHER_TOKENS);

        completeJoin();
        assertThat(place.isMember()).isTrue();
    }

    @Test
    void aJoinThatTheDiskHasRecordedKeepsItsTokens() {
        request(SECOND_BOOTSTRAP, /* isNewMember= */ true, Stage.IN_PROGRESS);

        assertThat(place.tokens()).isEqualTo(TOKENS);
    }

    @Test
    void aReplacementTakesTheTokensOfTheDeadNodeAndResumesAsAReplacement() {
        var replace = new Replace(SELF, DEAD, RACK);

        request(replace, /* isNewMember= */ true, Stage.NEEDS_BOOTSTRAP);

        assertThat(place.tokens()).isEqualTo(OTHER_TOKENS);
        assertThat(resumeRequest(Mode.JOINING)).isEqualTo(replace);
    }

    @Test
    void aNodeThatReplacesItselfKeepsItsTokensAndItsMembership() {
        completeJoin();
        var replace = new Replace(SELF, SELF, RACK);

        request(replace, /* isNewMember= */ false, Stage.NEEDS_BOOTSTRAP);
        place.onModeChanged(Mode.JOINING);

        assertThat(place.isMember()).isTrue();
        assertThat(place.tokens()).isEqualTo(TOKENS);
        assertThat(resumeRequest(Mode.JOINING)).isEqualTo(replace);
    }
}
