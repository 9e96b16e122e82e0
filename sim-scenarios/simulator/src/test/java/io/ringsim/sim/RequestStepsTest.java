package io.ringsim.sim;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.RingTemplate;
import io.ringsim.history.RunResult;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.operation.StreamRanges;
import io.ringsim.ring.Location;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the requests of a Java scenario become nodes, steps and refusals. Each scenario also replays from its lock file. */
class RequestStepsTest {
    private static final Location R1 = new Location("dc1", "r1");
    private static final Location R2 = new Location("dc1", "r2");
    private static final RingTemplate RACKS = RingTemplate.ofNodes(6)
            .withRacks(3)
            .withNumTokens(OptionalInt.of(4))
            .withDataPerNode("100MiB");

    private static void assertPasses(RingTemplate template, Consumer<SimulatedRing> test) {
        var result = LockFiles.assertReplays(template, test);
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    private static void assertRefused(RunningOperation operation, Cause cause, String reason) {
        var outcome = operation.awaitFailure();
        assertThat(outcome).isInstanceOf(Operation.Refused.class);
        assertThat(outcome.reason()).contains(reason);
        assertThat(outcome.cause()).as(outcome.reason()).isEqualTo(cause);
    }

    @Test
    void aReplacementThatWasAddedWithoutARackTakesTheRackOfTheDeadNode() {
        assertPasses(RACKS, ring -> {
            var replacement = ring.add("n7");
            ring.node("n3").crash();
            ring.runFor(ofMinutes(1));
            assertThat(replacement.location()).isEqualTo(R1);

            replacement.replace("n3").await();

            assertThat(replacement.location())
                    .isEqualTo(ring.node("n3").location())
                    .isNotEqualTo(R1);
        });
    }

    @Test
    void aReplacementKeepsTheRackThatTheTestHasNamed() {
        assertPasses(RACKS, ring -> {
            ring.node("n3").crash();
            ring.runFor(ofMinutes(1));
            var replacement = ring.add("n7", "dc1", "r1");

            assertThat(replacement.replace("n3").awaitFailure().reason()).contains("r3");
            assertThat(replacement.location()).isEqualTo(R1);
        });
    }

    @Test
    void aJoinThatNoLockFileCouldRepeatIsRefused() {
        assertPasses(RACKS, ring -> {
            var formerMember = ring.node("n1");
            var tokens = formerMember.tokens();
            formerMember.decommission().await();
            var pause = ring.node("n2").pause();
            ring.runFor(ofMinutes(1));

            assertRefused(ring.operate(Bootstrap.of("n7", R1, tokens)), Cause.TOKEN_TAKEN, "n1 has or had");
            assertRefused(ring.add("n8").replace("n2"), Cause.NODE_ALIVE, "n2 has not crashed");
            pause.heal();
        });
    }

    @Test
    void anAddedNodeStartsWithItsBootstrap() {
        assertPasses(RACKS, ring -> {
            var node = ring.add("n7");
            ring.partition("n7", "n1").lasting(ofSeconds(3));
            ring.runFor(ofSeconds(10));
            assertThat(ring.nodes()).contains(node);
            assertThat(node.isRunning()).isFalse();
            assertThatIllegalStateException().isThrownBy(node::start).withMessageContaining("call bootstrap");

            assertThat(node.bootstrap().await().sessions()).isNotEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6", "2.1", "5.0"})
    void aRequestCreatesItsNodeInACassandraProfile(String profile) {
        assertPasses(RingTemplate.ofNodes(3).withProfile(profile).withDataPerNode("10MiB"), ring -> {
            ring.operate(Bootstrap.of("n4", R1, 1)).await();
            ring.runFor(ofMinutes(2));
            ring.add("n5").bootstrap().await();
        });
    }

    @Test
    void aRepeatedBootstrapResumesUnlessItAsksForAnotherJoin() {
        assertPasses(RACKS, ring -> {
            var joining = ring.operate(Bootstrap.of("n7", R2, 4));
            joining.awaitPercent(30);
            ring.node("n7").crash().lasting(ofSeconds(5));
            joining.awaitFailure();
            ring.runFor(ofMinutes(3));

            assertRefused(ring.operate(Bootstrap.of("n7", R1, 4)), Cause.INVALID_REQUEST, "with other options");
            ring.operate(Bootstrap.of("n7", R2, 4)).await();
        });
    }

    @Test
    void aRequestThatCannotRunIsRefused() {
        assertPasses(RACKS, ring -> {
            ring.add("n7", "dc1", "r1");
            var load = LoadSnapshot.of("n1", "monday").withDirectory(Path.of("backup"));

            assertRefused(ring.operate(Cleanup.of("n9")), Cause.NOT_A_MEMBER, "n9 is not a node");
            assertRefused(ring.node("n7").repair(), Cause.NOT_A_MEMBER, "n7 is not a node");
            assertRefused(ring.node("n1").operate(Cleanup.of("n2")), Cause.INVALID_REQUEST, "is for n2");
            assertRefused(ring.node("n1").bootstrap(), Cause.ALREADY_A_MEMBER, "n1 has already joined");
            assertRefused(ring.operate(Bootstrap.of("n7", R2, 4)), Cause.INVALID_REQUEST, "is located in");
            assertRefused(ring.operate(Replace.of("n8", "n1", R1)), Cause.NODE_ALIVE, "n1 has not crashed");
            assertRefused(ring.operate(Alter.of("n1", 2).withDatacenter("dc9")), Cause.INVALID_REQUEST, "dc9");
            assertRefused(ring.operate(StreamRanges.of("n1", "n2", "shop")), Cause.INVALID_REQUEST, "shop");
            assertRefused(ring.operate(StreamRanges.of("n1", "n9", "ks")), Cause.NOT_A_MEMBER, "n9");
            assertRefused(ring.operate(load), Cause.INVALID_REQUEST, "backup");
            assertRefused(ring.operate(Bootstrap.of("n8", R1, ring.node("n1").tokens())), Cause.TOKEN_TAKEN, "n1");

            ring.node("n2").crash().lasting(ofSeconds(5));
            assertRefused(ring.node("n2").cleanup(), Cause.NODE_DOWN, "n2");
            assertRefused(ring.node("n2").operate(RemoveNode.of("n3")), Cause.NODE_DOWN, "n2");
        });
    }

    @Test
    void aRefusalThatTheTestHasNotSeenFailsTheRun() {
        var ring = SimulatedRing.ofNodes(3).start();
        ring.operate(Cleanup.of("n9"));

        assertThatThrownBy(ring::close).hasMessageContaining("cleanup n9 refused");
    }

    @Test
    void aRepairNamesSeveralDatacenters() {
        assertPasses(
                RACKS.addDatacenter("dc2", 3),
                ring -> ring.operate(Repair.of("n1").withDatacenters("dc1", "dc2"))
                        .await());
    }

    @Tag("agent")
    @Tag("full")
    @Test
    void aRequestCreatesAWholeHost() {
        assertPasses(RingTemplate.ofNodes(3).withRows(20, 20).set("membership", "akka-cluster"), ring -> {
            ring.operate(Bootstrap.of("n4", R1, 2)).await();
            assertThat(ring.node("n4").tokens()).hasSize(2);
        });
    }
}
