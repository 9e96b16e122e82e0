package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.ringsim.node.Mode;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningRingTest {
    /** A view per node would make the work grow with the square of the ring's size. */
    @Tag("full")
    @Test
    void eachViewOfTheRingIsComputedOnceForAllNodes() {
        try (var ring = Rings.of(20).start()) {
            assertThat(computedViews(ring)).isEqualTo(1);

            var joining = Rings.add(ring, "n21").bootstrap();
            ring.runUntil(joining::isDone, Duration.ofHours(1));
            ring.runFor(Duration.ofSeconds(30));

            assertThat(joining.isCompleted()).isTrue();
            assertThat(computedViews(ring))
                    .as("the members' view, and the new node's")
                    .isLessThanOrEqualTo(2);
        }
    }

    @Tag("full")
    @Test
    void aLargeRingLearnsOfADepartureFromItsVotersAlone() {
        try (var ring = Rings.of(110).data(0, 1).start()) {
            var leaving = ring.node("n50").operate(new Decommission(new NodeId("n50"), false));
            ring.runFor(Duration.ofSeconds(10));
            Rings.isolate(ring, "n60");
            ring.runUntil(leaving::isDone, Duration.ofHours(1));
            ring.network().heal();
            ring.runFor(Duration.ofMinutes(1));

            assertThat(ring.nodeStates())
                    .filteredOn(state -> state.mode() == Mode.NORMAL)
                    .hasSize(109)
                    .allMatch(state -> state.record().metadata().epoch() > 0);
            assertThat(ring.network().traffic().total())
                    .hasEntrySatisfying(
                            "Delta", sent -> assertThat(sent.messages()).isLessThan(110 * 110 / 2));
        }
    }

    private static int computedViews(RunningRing ring) {
        var instances = Collections.newSetFromMap(new IdentityHashMap<>());
        ring.nodeStates().forEach(state -> instances.add(state.knowledge().view()));
        return instances.size();
    }

    @Test
    void anIdleRingSendsNoMessagesAndStillBroadcastsANewLoadOnSchedule() {
        try (var ring = Rings.of(4).data(100L << 20, 4).start()) {
            var trace = ring.simulation().trace();
            var broadcastsAt = new TreeSet<Long>();
            ring.runFor(Duration.ofSeconds(90));
            long events = trace.events();
            trace.observe((actor, message) -> {
                if (message instanceof Membership.AnnounceLoad) {
                    broadcastsAt.add(ring.now().toSeconds());
                }
            });

            ring.runFor(Duration.ofHours(1));
            assertThat(trace.events()).isEqualTo(events);

            ring.node("n2").operate(new Decommission(new NodeId("n2"), false));
            ring.runFor(Duration.ofMinutes(5));
            assertThat(broadcastsAt).isNotEmpty().allMatch(second -> second % 60 == 2);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aNodeLeavesAfterGivingItsDataAway(long seed) {
        try (var ring = Rings.of(5).data(100L << 20, 4).seed(seed).start()) {
            var leaving = ring.node("n2").operate(new Decommission(new NodeId("n2"), false));

            assertThat(ring.runUntil(leaving::isDone, Duration.ofHours(1))).isTrue();

            assertThat(leaving.outcome()).get().isInstanceOf(Operation.Completed.class);
            assertThat(ring.node("n2").mode()).isEqualTo(Mode.DECOMMISSIONED);
            ring.runFor(Duration.ofSeconds(30));
            Rings.expectAtRest(ring);
        }
    }

    @Test
    void aFailedBootstrapLeavesTheRingAsItWasAndIsResumed() {
        try (var ring = Rings.of(5).data(100L << 20, 4).seed(1).start()) {
            var node = Rings.add(ring, "n6");
            var first = node.bootstrap();
            ring.runUntil(() -> first.progress().bytes() > 0, Duration.ofHours(1));
            ring.node("n2").crash();
            ring.runUntil(first::isDone, Duration.ofHours(3));
            assertThat(first.outcome()).get().isInstanceOf(Operation.Failed.class);
            assertThat(node.mode()).isEqualTo(Mode.JOINING);

            ring.node("n2").restart();
            ring.runFor(Duration.ofSeconds(60));
            var second = node.bootstrap();
            ring.runUntil(second::isDone, Duration.ofHours(1));

            assertThat(second.outcome()).get().isInstanceOf(Operation.Completed.class);
            ring.runFor(Duration.ofSeconds(30));
            Rings.expectAtRest(ring);
        }
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertThat(traceOf(7)).isEqualTo(traceOf(7)).isNotEqualTo(traceOf(8));
    }

    private static long traceOf(long seed) {
        try (var ring = Rings.of(4).data(20L << 20, 2).seed(seed).start()) {
            var joining = Rings.add(ring, "n5").bootstrap();
            ring.runUntil(joining::isDone, Duration.ofHours(1));
            return ring.simulation().trace().hash();
        }
    }

    @Test
    void closesWhileANodeIsPaused() {
        var ring = Rings.of(3).start();
        ring.nodes().iterator().next().pause();

        assertThatCode(ring::close).doesNotThrowAnyException();
    }
}
