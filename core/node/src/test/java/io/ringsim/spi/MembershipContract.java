package io.ringsim.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.Membership.AnnounceRemoval;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The tests that every membership implementation must pass on a healthy network. {@code n1} starts first and is the
 * seed.
 */
public abstract class MembershipContract {
    private final Simulation simulation = Simulation.seeded(3);
    protected Members members;

    /** Returns the membership implementation under test for the given simulation. */
    protected abstract Members.Layer layer(Simulation simulation);

    /** Simulates a crash of the node's process. */
    protected abstract void crash(NodeId node);

    @BeforeEach
    void begin() {
        members = new Members(simulation, layer(simulation));
        members.start("n1");
        members.announce("n1", Status.NORMAL, 1);
        settle();
    }

    @AfterEach
    void end() {
        members.all()
                .values()
                .forEach(received -> assertThat(received.violations()).isEmpty());
        simulation.close();
    }

    @Test
    void aNodeReceivesItsOwnAnnouncementImmediately() {
        members.announce("n1", Status.LEAVING, 1);
        simulation.runFor(Duration.ZERO);

        assertThat(members.viewOf("n1").picture()).containsExactly("n1 LEAVING [1]");
    }

    @Test
    void aStartingNodeReceivesTheRingStateBeforeAnnouncing() {
        var received = members.start("n2");
        settle();

        assertThat(received.picture()).containsExactly("n1 NORMAL [1]");
        assertThat(received.up()).containsExactly("n1");
        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]");
    }

    @Test
    void allNodesReceiveAnAnnouncement() {
        members.start("n2");
        members.start("n3");
        settle();

        members.announce("n2", Status.BOOT, 2);
        settle();

        for (var name : new String[] {"n1", "n2", "n3"}) {
            assertThat(members.viewOf(name).picture()).containsExactly("n1 NORMAL [1]", "n2 BOOT [2]");
        }
        assertThat(members.viewOf("n1").up()).containsExactly("n2");
        assertThat(members.viewOf("n3").up()).containsExactly("n1", "n2");
    }

    @Test
    void allNodesLearnWhichNodeIsBeingReplaced() {
        members.start("n2");
        settle();
        members.tell("n2", Announce.replacing(new NodeId("n1"), List.of(new LongToken(1))));
        settle();

        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 BOOT_REPLACE n1 [1]");
        assertThat(members.viewOf("n2").picture()).containsExactly("n1 NORMAL [1]", "n2 BOOT_REPLACE n1 [1]");
    }

    @Test
    void allNodesReceiveTheLoad() {
        members.start("n2");
        settle();
        members.announce("n2", Status.NORMAL, 2);
        members.tell("n2", new Membership.AnnounceLoad(77));
        settle();

        assertThat(members.viewOf("n1").load("n2")).isEqualTo(77);
        assertThat(members.viewOf("n2").load("n2")).isEqualTo(77);
    }

    @Test
    void allNodesReceiveTheSchemaVersion() {
        joinNormally("n2", 2);
        members.tell("n2", new Membership.AnnounceSchema("another"));
        settle();

        assertThat(members.viewOf("n1").schema("n2")).isEqualTo("another");
        assertThat(members.viewOf("n2").schema("n2")).isEqualTo("another");
    }

    @Test
    void aLoadReportAloneDoesNotAnnounceANode() {
        members.start("n2");
        members.tell("n2", new Membership.AnnounceLoad(77));
        settle();

        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]");

        members.announce("n2", Status.BOOT, 2);
        settle();
        assertThat(members.viewOf("n1").load("n2")).isEqualTo(77);
    }

    @Test
    void aCrashedNodeGoesDownAndStaysKnown() {
        joinNormally("n2", 2);

        die("n2");

        assertThat(members.viewOf("n1").up()).isEmpty();
        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 NORMAL [2]");
    }

    @Test
    void aRestartedNodeIsReportedAndMarkedUp() {
        joinNormally("n2", 2);
        die("n2");

        var received = members.start("n2");
        settle();
        members.announce("n2", Status.NORMAL, 22);
        settle();

        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 NORMAL [22]");
        assertThat(members.viewOf("n1").up()).containsExactly("n2");
        assertThat(received.picture()).containsExactly("n1 NORMAL [1]", "n2 NORMAL [22]");
    }

    @Test
    void aNodeThatStopsGoesDown() {
        joinNormally("n2", 2);

        members.announce("n2", Status.LEFT, 2);
        settle();
        members.tell("n2", Membership.Stop.INSTANCE);
        settle();

        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 LEFT [2]");
        assertThat(members.viewOf("n1").up()).isEmpty();
    }

    @Test
    void aNodeCompletesDiscoveryBeforeItHasAStatus() {
        var received = members.start("n2");
        settle();

        assertThat(received.hasLookedAround()).isTrue();
        assertThat(members.viewOf("n1").hasLookedAround()).isTrue();
    }

    @Test
    void aNewcomerSeesItsEarlierGenerationWithoutChangingIt() {
        joinNormally("n2", 2);
        die("n2");

        var received = members.startAsNewcomer("n2");
        settle();
        simulation.runFor(Duration.ofMinutes(3));

        assertThat(received.hasLookedAround()).isTrue();
        assertThat(received.picture()).contains("n2 NORMAL [2]");
        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 NORMAL [2]");
        assertThat(members.viewOf("n1").up()).isEmpty();
    }

    @Test
    void aMemberThatHibernatesCountsAsDownUntilItIsNormal() {
        joinNormally("n2", 2);
        die("n2");
        var received = members.startAsNewcomer("n2");
        settle();

        members.announce("n2", Status.HIBERNATE, 2);
        settle();
        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 HIBERNATE [2]");
        assertThat(members.viewOf("n1").up()).isEmpty();
        assertThat(received.picture()).containsExactly("n1 NORMAL [1]", "n2 HIBERNATE [2]");
        assertThat(received.up()).containsExactly("n1");

        simulation.runFor(Duration.ofMinutes(3));
        members.announce("n2", Status.NORMAL, 2);
        settle();
        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 NORMAL [2]");
        assertThat(members.viewOf("n1").up()).containsExactly("n2");
    }

    @Test
    void anEvictedNodeIsRemovedFromTheView() {
        joinNormally("n2", 2);
        die("n2");

        members.tell("n1", new Membership.Evict(new NodeId("n2")));
        settle();
        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]");

        members.start("n2");
        settle();
        simulation.runFor(Duration.ofMinutes(2));
        members.announce("n2", Status.NORMAL, 22);
        settle();
        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 NORMAL [22]");
        assertThat(members.viewOf("n1").up()).containsExactly("n2");
    }

    @Test
    void allNodesLearnOfTheRemovalOfADeadNode() {
        joinNormally("n2", 2);
        joinNormally("n3", 3);
        die("n2");

        members.tell("n1", new AnnounceRemoval(new NodeId("n2"), 2, Status.REMOVING));
        settle();
        for (var name : new String[] {"n1", "n3"}) {
            assertThat(members.viewOf(name).picture())
                    .containsExactly("n1 NORMAL [1]", "n2 REMOVING n1 [2]", "n3 NORMAL [3]");
        }

        members.tell("n1", new AnnounceRemoval(new NodeId("n2"), 3, Status.REMOVED));
        settle();
        for (var name : new String[] {"n1", "n3"}) {
            assertThat(members.viewOf(name).picture())
                    .containsExactly("n1 NORMAL [1]", "n2 REMOVED [2]", "n3 NORMAL [3]");
        }
        assertThat(members.viewOf("n3").up()).containsExactly("n1");
    }

    @Test
    void aRemovedNodeLearnsOfItsRemovalDuringDiscovery() {
        withN2Removed();
        removed();

        var received = members.startMuchLater("n2");
        settle();

        assertThat(received.events().get(received.events().size() - 1)).endsWith("looked around");
        assertThat(received.picture()).contains("n2 REMOVED [2]");
        members.kill("n2");
        simulation.runFor(Duration.ofMinutes(3));
        assertN2IsOut();
    }

    @Test
    void aRestartDuringRemovalDoesNotPreventTheRemoval() {
        withN2Removed();

        var received = members.startMuchLater("n2");
        settle();
        assertThat(received.picture()).contains("n2 REMOVING n1 [2]");
        members.kill("n2");
        settle();

        removed();
        assertN2IsOut();
    }

    @Test
    void aLiveNodeLearnsOfItsRemovalAndIsIgnoredAfterwards() {
        joinNormally("n2", 2);
        joinNormally("n3", 3);
        members.tell("n1", new AnnounceRemoval(new NodeId("n2"), 2, Status.REMOVING));
        removed();

        assertThat(members.viewOf("n2").picture()).contains("n2 REMOVED [2]");
        members.announce("n2", Status.NORMAL, 22);
        settle();
        assertN2IsOut();
    }

    @Test
    void aRemovedNodeWithAnEarlierGenerationIsIgnored() {
        withN2Removed();
        removed();

        var received = members.start("n2");
        members.announce("n2", Status.NORMAL, 22);
        settle();
        settle();

        assertThat(received.picture()).contains("n2 REMOVED [2]");
        assertN2IsOut();
    }

    @Test
    void aNewcomerMayHaveTheNameOfARemovedNode() {
        withN2Removed();
        removed();
        simulation.runFor(Duration.ofMinutes(1));

        var received = members.startAsNewcomer("n2");
        settle();
        assertThat(received.hasLookedAround()).isTrue();
        members.announce("n2", Status.BOOT, 22);
        settle();

        assertThat(members.viewOf("n3").picture()).containsExactly("n1 NORMAL [1]", "n2 BOOT [22]", "n3 NORMAL [3]");
        assertThat(members.viewOf("n3").up()).containsExactly("n1", "n2");
        assertThat(received.up()).containsExactly("n1", "n3");
    }

    @Test
    void aRemovalIsNotAnnouncedForANodeThatHasRestarted() {
        joinNormally("n2", 2);
        die("n2");
        joinNormally("n2", 22);

        members.tell("n1", new AnnounceRemoval(new NodeId("n2"), 2, Status.REMOVING));
        settle();

        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 NORMAL [22]");
        assertThat(members.viewOf("n1").up()).containsExactly("n2");
    }

    /** Sets up three nodes, of which the second is dead and has the status REMOVING. */
    private void withN2Removed() {
        joinNormally("n2", 2);
        joinNormally("n3", 3);
        die("n2");
        members.tell("n1", new AnnounceRemoval(new NodeId("n2"), 2, Status.REMOVING));
        settle();
    }

    private void removed() {
        members.tell("n1", new AnnounceRemoval(new NodeId("n2"), 3, Status.REMOVED));
        settle();
    }

    private void assertN2IsOut() {
        for (var name : new String[] {"n1", "n3"}) {
            assertThat(members.viewOf(name).picture())
                    .containsExactly("n1 NORMAL [1]", "n2 REMOVED [2]", "n3 NORMAL [3]");
            assertThat(members.viewOf(name).up()).doesNotContain("n2");
        }
    }

    protected void die(String name) {
        crash(new NodeId(name));
        members.kill(name);
        settle();
    }

    private void joinNormally(String name, long token) {
        members.start(name);
        settle();
        members.announce(name, Status.NORMAL, token);
        settle();
    }

    protected void settle() {
        simulation.runFor(Duration.ofSeconds(20));
    }
}
