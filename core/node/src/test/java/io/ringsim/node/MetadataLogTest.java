package io.ringsim.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.RingTopology;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.junit.Seeds;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.schema.SchemaOutcome.Changed;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that schema changes and removals need a majority, happen in one order, and are durable. */
class MetadataLogTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private static SmallRing ringOf(int members) {
        var ring = new SmallRing(1, 2);
        ring.members(members);
        return ring;
    }

    private static NodeId id(String name) {
        return new NodeId(name);
    }

    private static List<SchemaOutcome> create(SmallRing ring, String node, String keyspace) {
        var schema = ring.state(node).schema();
        return ring.change(node, schema, schema.withDefinition(Definitions.keyspace(keyspace, 1)));
    }

    private static List<String> keyspaces(SmallRing ring, String node) {
        return ring.state(node).schema().keyspaces().stream()
                .map(definition -> definition.keyspace().name())
                .toList();
    }

    private static List<NodeId> voters(SmallRing ring, String node) {
        return ring.disk(node).record().metadata().committed().orElseThrow().voterNames();
    }

    @Test
    void aMinorityRejectsAChangeAndNeverAppliesIt() {
        try (var ring = ringOf(3)) {
            ring.network.partition(List.of(id("n3")));

            var minority = create(ring, "n3", "cut_off");
            var majority = create(ring, "n1", "agreed");
            ring.runFor(LONG);
            ring.network.partition(List.of());
            ring.runFor(LONG);

            assertThat(majority).singleElement().isInstanceOf(Changed.class);
            assertThat(minority)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            SchemaOutcome.Unavailable.class,
                            failure -> assertThat(failure.reason()).contains("[n1, n2] did not respond to n3"));
            assertThat(keyspaces(ring, "n3")).containsExactly("agreed", "shop");
        }
    }

    @Test
    void aChangeThatBreaksAnAssertionIsRefusedAndTheLogContinues() {
        try (var ring = ringOf(3)) {
            var base = ring.state("n1").record().metadata().committed().orElseThrow();
            var leaving = base.withDeparture(id("n3"), RingTopology.Departure.Reason.DECOMMISSIONED);
            long failures = Assertion.FINISH_FOLLOWS_SWITCH.failures();

            var outcomes = ring.ask(
                    "n1",
                    SchemaOutcome.class,
                    replyTo -> new Node.AskMetadata(
                            new MetadataRequest.ChangeTopology((entry, self) -> leaving, replyTo)));
            ring.runFor(LONG);
            var later = create(ring, "n1", "later");
            ring.runFor(LONG);

            assertThat(outcomes).singleElement().isInstanceOf(SchemaOutcome.Refused.class);
            assertThat(Assertion.FINISH_FOLLOWS_SWITCH.failures()).isGreaterThan(failures);
            assertThat(voters(ring, "n1")).hasSize(3);
            assertThat(later).singleElement().isInstanceOf(Changed.class);
        }
    }

    @Test
    void aChangeThatTheVotersCannotStoreNamesTheirDisks() {
        try (var ring = ringOf(3)) {
            ring.disk("n2").full(true);
            ring.disk("n3").full(true);

            var outcome = create(ring, "n1", "first");
            ring.runFor(LONG);

            assertThat(outcome)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            SchemaOutcome.Unavailable.class,
                            failure -> assertThat(failure.reason())
                                    .contains("The disk of n2 failed: no space left")
                                    .doesNotContain("no majority"));
        }
    }

    @Test
    void aNodeThatCannotStoreAnEntryDoesNotServeTheOldSchemaOrAcknowledgeTheNew() {
        try (var ring = ringOf(3)) {
            ring.disk("n3").full(true);

            var outcome = create(ring, "n1", "first");
            ring.runFor(LONG);

            assertThat(keyspaces(ring, "n3")).containsExactly("first", "shop");
            assertThat(outcome)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Changed.class, changed -> assertThat(changed.late()).containsExactly(id("n3")));
            ring.disk("n3").full(false);
            ring.runFor(LONG);
            assertThat(ring.disk("n3").record().metadata().schema())
                    .contains(ring.state("n1").schema());
        }
    }

    @Test
    void aVoterThatLostItsDiskDoesNotVoteUntilItIsAdmittedAgain() {
        try (var ring = ringOf(3)) {
            ring.crash("n3");
            ring.loseDisk("n3");
            ring.start("n3");
            ring.crash("n2");

            var withoutN2 = create(ring, "n1", "first");
            ring.runFor(LONG);
            ring.start("n2");
            ring.replace("n3", "n3");
            ring.runFor(LONG);
            ring.crash("n2");

            assertThat(withoutN2).singleElement().isInstanceOf(SchemaOutcome.Unavailable.class);
            assertThat(create(ring, "n1", "second")).singleElement().isInstanceOf(Changed.class);
        }
    }

    @Test
    void aNodeDoesNotReplaceItselfFromAMinority() {
        try (var ring = ringOf(3)) {
            ring.crash("n2");
            ring.crash("n3");
            ring.loseDisk("n3");
            ring.start("n3");

            var outcome = ring.replace("n3", "n3");
            ring.runFor(LONG);

            assertThat(outcome).singleElement().isInstanceOf(Operation.Refused.class);
            assertThat(ring.streams.asked()).isEmpty();
        }
    }

    @Test
    void theVotersFollowTheRingFromOneNodeToAnother() {
        try (var ring = ringOf(1)) {
            create(ring, "n1", "first");
            ring.start("n2");
            ring.bootstrap("n2", 50);
            ring.runFor(LONG);
            assertThat(voters(ring, "n1")).containsExactly(id("n1"), id("n2"));

            ring.decommission("n1", true);
            ring.runFor(LONG);
            ring.crash("n1");

            assertThat(create(ring, "n2", "second")).singleElement().isInstanceOf(Changed.class);
            assertThat(keyspaces(ring, "n2")).containsExactly("first", "second", "shop");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "assassinate", "replace"})
    void aRemovedNodeCannotReturnAfterGossipHasForgottenIt(String operation) {
        try (var ring = ringOf(4)) {
            ring.crash("n4");
            switch (operation) {
                case "remove" -> ring.remove("n1", "n4");
                case "assassinate" -> ring.operate("n1", new Assassinate(id("n4")));
                default -> {
                    ring.start("n5");
                    ring.replace("n5", "n4");
                }
            }
            ring.runFor(LONG);
            ring.membership.forget(id("n4"));
            ring.network.partition(List.of(id("n4")));

            ring.start("n4");
            ring.runFor(Duration.ofSeconds(10));
            assertThat(ring.state("n1").knowledge().view().knows(id("n4"))).isFalse();
            ring.network.partition(List.of());
            ring.runFor(LONG);

            assertThat(ring.disk("n4").record().stage()).isEqualTo(NodeRecord.Stage.REMOVED);
        }
    }

    /** Replaces n4 with n6 while n2 is down. Returns the state that n6 announced while it was joining. */
    private static Endpoint replaceWithoutN2(SmallRing ring) {
        ring.crash("n2");
        ring.crash("n4");
        ring.start("n6");
        var outcome = ring.replace("n6", "n4");
        ring.runFor(LONG);
        assertThat(outcome).singleElement().isInstanceOf(Operation.Completed.class);
        return ring.membership.endpoint(id("n6")).orElseThrow().asReplacementOf(1, id("n4"), SmallRing.tokens(300));
    }

    private static TokenRing tokenRing(SmallRing ring, String node) {
        return ring.state(node).knowledge().view().ring();
    }

    @Test
    void aNodeThatLearnsOfAReplacementFromTheLogFirstGivesTheTokensToTheSuccessor() {
        try (var ring = ringOf(5)) {
            var joining = replaceWithoutN2(ring);
            ring.membership.hide(id("n6"));

            ring.start("n2");
            ring.runFor(LONG);
            assertThat(tokenRing(ring, "n2")).isEqualTo(tokenRing(ring, "n6"));

            ring.membership.know(joining);
            ring.runFor(LONG);
            assertThat(tokenRing(ring, "n2")).isEqualTo(tokenRing(ring, "n6"));
        }
    }

    @Test
    void aNodeThatMissedAReplacementAndTheRemovalOfTheSuccessorDropsBoth() {
        try (var ring = ringOf(5)) {
            replaceWithoutN2(ring);
            ring.crash("n6");
            ring.operate("n1", new Assassinate(id("n6")));
            ring.runFor(LONG);
            ring.membership.forget(id("n6"));

            ring.start("n2");
            ring.runFor(LONG);

            assertThat(tokenRing(ring, "n2").nodes()).containsExactly(id("n1"), id("n2"), id("n3"), id("n5"));
        }
    }

    @Test
    void aSuccessorVotesFromTheEntryThatRecordsTheReplacement() {
        try (var ring = ringOf(3)) {
            ring.crash("n3");
            ring.start("n4");
            ring.replace("n4", "n3");

            for (int millis = 0; millis < LONG.toMillis() && !voters(ring, "n1").contains(id("n4")); millis++) {
                assertThat(voters(ring, "n1")).hasSize(3);
                ring.runFor(Duration.ofMillis(1));
            }

            assertThat(voters(ring, "n1")).containsExactlyInAnyOrder(id("n1"), id("n2"), id("n4"));
        }
    }

    @Test
    void anEvictionThatOvertakesTheSuccessorLeavesTheTokensWithTheReplacedNode() {
        try (var ring = ringOf(4)) {
            ring.crash("n4");

            ring.membership.forget(id("n4"));
            ring.runFor(LONG);

            assertThat(tokenRing(ring, "n1").isMember(id("n4"))).isTrue();
        }
    }

    @Test
    void theNameOfARemovedNodeCanJoinAgainWithAnEmptyDisk() {
        try (var ring = ringOf(4)) {
            ring.crash("n3");
            ring.crash("n4");
            ring.start("n3");
            ring.remove("n1", "n4");
            ring.runFor(LONG);
            ring.loseDisk("n4");

            ring.start("n4");
            var outcome = ring.bootstrap("n4", 350);
            ring.runFor(LONG);

            assertThat(outcome).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.state("n1").knowledge().view().ring().isMember(id("n4")))
                    .isTrue();
            assertThat(voters(ring, "n1")).contains(id("n4"));
        }
    }

    @Test
    void aMinorityRejectsEveryOperationThatDeletesDataOrEvictsANode() {
        try (var ring = ringOf(3)) {
            ring.network.partition(List.of(id("n1")));
            ring.membership.down(id("n2"));
            for (var request : List.<Request>of(
                    new Cleanup(id("n1")),
                    new RemoveNode(id("n2")),
                    new Assassinate(id("n2")),
                    new Decommission(id("n1"), true))) {
                var outcome = ring.operate("n1", request);
                ring.runFor(LONG);

                assertThat(outcome)
                        .singleElement()
                        .isInstanceOfSatisfying(
                                Operation.Refused.class,
                                refused -> assertThat(refused.reason()).startsWith("no majority"));
            }
            assertThat(ring.disk("n1").cleanups()).isEmpty();
        }
    }

    @Test
    void aNodeThatKnowsOnlyAPartOfTheRingDoesNotJoinUnderTheNameOfAMember() {
        try (var ring = ringOf(4)) {
            ring.crash("n4");
            ring.loseDisk("n4");
            ring.membership.hide(id("n4"));
            ring.start("n4");

            var outcome = ring.bootstrap("n4", 350);
            ring.runFor(LONG);

            assertThat(outcome).singleElement().isInstanceOf(Operation.Refused.class);
            assertThat(ring.state("n1").knowledge().view().ring().tokensOf(id("n4")))
                    .isEqualTo(SmallRing.tokens(300));
        }
    }

    @Test
    void aRingThatLostItsMajorityRecoversOnlyByForce() {
        try (var ring = ringOf(5)) {
            assertThat(ring.operate("n1", new UnsafeRecover(id("n1"), true)))
                    .singleElement()
                    .isInstanceOf(Operation.Refused.class);
            List.of("n3", "n4", "n5").forEach(ring::crash);

            var unforced = ring.operate("n1", new UnsafeRecover(id("n1"), false));
            ring.runFor(LONG);
            var forced = ring.operate("n1", new UnsafeRecover(id("n1"), true));
            ring.runFor(LONG);

            assertThat(unforced).singleElement().isInstanceOf(Operation.Refused.class);
            assertThat(forced).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(voters(ring, "n2")).containsExactly(id("n1"), id("n2"));
            assertThat(create(ring, "n2", "recovered")).singleElement().isInstanceOf(Changed.class);
        }
    }

    @Tag("full")
    @Test
    void concurrentChangesUnderCrashesAndMessageLossEndInOneSchemaWithExactlyTheAcknowledgedChanges() {
        var kinds = new TreeSet<String>();
        for (long seed : Seeds.upTo(20)) {
            try (var ring = new SmallRing(seed, 2)) {
                ring.members(5);
                var outcomes = changeUnderFaults(ring, Randomness.of(seed));

                var all = keyspaces(ring, "n1");
                for (var node : List.of("n2", "n3", "n4", "n5")) {
                    assertThat(keyspaces(ring, node)).as("seed %d", seed).isEqualTo(all);
                }
                for (var change : outcomes.entrySet()) {
                    for (var outcome : change.getValue()) {
                        kinds.add(outcome.getClass().getSimpleName());
                        if (!(outcome instanceof SchemaOutcome.TimedOut)) {
                            assertThat(all.contains(change.getKey()))
                                    .as("seed %d: %s ended with %s", seed, change.getKey(), outcome)
                                    .isEqualTo(outcome instanceof Changed);
                        }
                    }
                }
            }
        }
        assertThat(kinds).containsExactly("Changed", "Outdated", "TimedOut", "Unavailable");
    }

    private static SortedMap<String, List<SchemaOutcome>> changeUnderFaults(SmallRing ring, Randomness random) {
        var nodes = List.of("n1", "n2", "n3", "n4", "n5");
        var outcomes = new TreeMap<String, List<SchemaOutcome>>();
        ring.loses = message -> random.nextInt(3) == 0;
        for (int step = 0; step < 80; step++) {
            var node = random.pick(nodes);
            switch (random.nextInt(8)) {
                case 0 -> {
                    ring.crash(node);
                    ring.start(node);
                }
                case 1 -> ring.network.partition(List.of(id(node), id(random.pick(nodes))));
                case 2 -> ring.runFor(Duration.ofSeconds(random.nextInt(9)));
                default -> outcomes.put("k" + step, create(ring, node, "k" + step));
            }
            ring.runFor(Duration.ofMillis(random.nextInt(600)));
        }
        ring.loses = message -> false;
        ring.network.partition(List.of());
        ring.runFor(LONG);
        return outcomes;
    }
}
