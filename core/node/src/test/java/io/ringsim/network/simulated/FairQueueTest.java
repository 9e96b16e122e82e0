package io.ringsim.network.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.Letter;
import io.ringsim.network.Traffic;
import io.ringsim.ring.Location;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.VirtualClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FairQueueTest {
    private static final Flow ANY = anyFlow();

    private final FairQueue queue = new FairQueue();

    @Test
    void equalMessagesTakeTurns() {
        var flows = flows(5);
        for (int i = 0; i < 20; i++) {
            flows.forEach(flow -> queue.add(flow, packet(1_000)));
        }

        var served = new int[5];
        for (int round = 1; round <= 20; round++) {
            for (int i = 0; i < 5; i++) {
                served[laneServed(flows)]++;
            }
            assertThat(served).containsOnly(round);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void busyFlowsDifferByAtMostTheirLongestMessages(long seed) {
        var random = Randomness.of(seed);
        var flows = flows(2 + random.nextInt(20));
        var longest = new long[flows.size()];
        for (int i = 0; i < flows.size(); i++) {
            long most = 1L + random.nextInt(1 << (1 + random.nextInt(20)));
            for (int k = 0; k < 500; k++) {
                long bytes = 1 + random.nextLong(most);
                longest[i] = Math.max(longest[i], bytes);
                queue.add(flows.get(i), packet(bytes));
            }
        }

        var given = new long[flows.size()];
        while (flows.stream().noneMatch(FlowQueue::isEmpty)) {
            var before = flows.stream().mapToLong(FlowQueue::headBytes).toArray();
            int flow = laneServed(flows);
            given[flow] += before[flow];
            for (int i = 0; i < given.length; i++) {
                assertThat(Math.abs(given[flow] - given[i])).isLessThanOrEqualTo(longest[flow] + longest[i]);
            }
        }
    }

    @Test
    void aSmallMessageOfAnIdleFlowIsNext() {
        var flows = flows(50);
        for (int k = 0; k < 10; k++) {
            flows.forEach(flow -> queue.add(flow, packet(1 << 20)));
        }
        for (int i = 0; i < 123; i++) {
            queue.poll();
        }

        var small = packet(100);
        queue.add(new FlowQueue(), small);

        assertThat(queue.poll()).isSameAs(small);
    }

    @Test
    void aBlockedFlowKeepsItsMessagesInOrder() {
        var flow = new FlowQueue();
        var other = new FlowQueue();
        var first = packet(10);
        var second = packet(10);
        var third = packet(10);
        queue.add(flow, first);
        queue.block(flow);
        queue.add(flow, second);
        queue.add(other, third);

        assertThat(queue.poll()).isSameAs(third);
        assertThat(queue.poll()).isNull();
        queue.unblock(flow);
        assertThat(queue.poll()).isSameAs(first);
        assertThat(queue.poll()).isSameAs(second);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void preservesMessagesAndFlowOrderUnderBlockingAndClearing(long seed) {
        var random = Randomness.of(seed);
        var flows = flows(8);
        var waiting = new ArrayList<List<Packet>>();
        flows.forEach(flow -> waiting.add(new ArrayList<>()));

        for (int step = 0; step < 20_000; step++) {
            int i = random.nextInt(flows.size());
            var flow = flows.get(i);
            switch (random.nextInt(12)) {
                case 0 -> queue.block(flow);
                case 1 -> queue.unblock(flow);
                case 2 -> {
                    assertThat(queue.clear(flow)).isEqualTo(waiting.get(i).size());
                    waiting.get(i).clear();
                }
                case 3, 4, 5, 6 -> {
                    var packet = packet(1 + random.nextInt(5_000));
                    queue.add(flow, packet);
                    waiting.get(i).add(packet);
                }
                default -> {
                    var packet = queue.poll();
                    if (packet == null) {
                        assertThat(flows.stream().filter(l -> !l.isBlocked).allMatch(FlowQueue::isEmpty))
                                .isTrue();
                    } else {
                        assertThat(waiting.stream()
                                        .filter(list -> list.remove(packet))
                                        .count())
                                .isEqualTo(1);
                    }
                }
            }
        }
    }

    /** Polls once and returns the flow that was served. */
    private int laneServed(List<FlowQueue> flows) {
        var before = flows.stream().mapToLong(flow -> flow.finish).toArray();
        queue.poll();
        var after = flows.stream().mapToLong(flow -> flow.finish).toArray();
        return Arrays.mismatch(before, after);
    }

    private static Flow anyFlow() {
        var clock = new VirtualClock();
        var wire = new Wire(clock, new EventQueue(clock), NetworkSettings.defaults(), new Traffic());
        var unlimited = new Bandwidth(0);
        var place = new Location("dc", "rack");
        var host = new NetworkNode(
                0,
                NetworkWorld.N1,
                1,
                place,
                new Egress(wire, new InterfaceLoad(unlimited, Randomness.of(1))),
                new Ingress(wire, new InterfaceLoad(unlimited, Randomness.of(2))));
        return new Flow(wire, host, host, new OpenChannel(Letter.RADIO, 0));
    }

    private static List<FlowQueue> flows(int count) {
        var flows = new ArrayList<FlowQueue>();
        for (int i = 0; i < count; i++) {
            flows.add(new FlowQueue());
        }
        return flows;
    }

    private static Packet packet(long bytes) {
        return new Packet(ANY, new Letter("x", bytes));
    }
}
