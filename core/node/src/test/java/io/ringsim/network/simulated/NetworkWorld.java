package io.ringsim.network.simulated;

import io.ringsim.network.Inbox;
import io.ringsim.network.Letter;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A simulated network without actors, which records the calls to each node's inboxes. */
final class NetworkWorld {
    /** One call to an inbox. {@code lost} is empty unless the call reported a lost connection. */
    record InboxCall(NodeId node, NodeId peer, String text, Duration at, long bytes, boolean lost) {}

    static final NodeId N1 = new NodeId("n1");
    static final NodeId N2 = new NodeId("n2");
    static final NodeId N3 = new NodeId("n3");

    final VirtualClock clock = new VirtualClock();
    final EventQueue events = new EventQueue(clock);
    final SimulatedNetwork network;
    final List<InboxCall> calls = new ArrayList<>();

    NetworkWorld(long seed, NetworkSettings settings) {
        network = new SimulatedNetwork(clock, events, Randomness.of(seed), settings);
    }

    /** Returns settings under which a message of any size takes exactly 1 ms. */
    static NetworkWorld steady() {
        return new NetworkWorld(1, steadySettings());
    }

    static NetworkSettings steadySettings() {
        var link = LinkQuality.of(new Latency.Constant(Duration.ofMillis(1)));
        return NetworkSettings.defaults()
                .withinDatacenters(link)
                .betweenDatacenters(link)
                .withBandwidth(NetworkSettings.UNLIMITED);
    }

    NetworkWorld attach(NodeId... nodes) {
        for (var node : nodes) {
            network.attach(node, Letter.POST, inbox(node));
            network.attach(node, Letter.RADIO, inbox(node));
        }
        return this;
    }

    Inbox<Letter> inbox(NodeId node) {
        return new Inbox<>() {
            @Override
            public void onMessage(NodeId from, Letter message) {
                calls.add(new InboxCall(node, from, message.text(), clock.now(), message.wireBytes(), false));
            }

            @Override
            public void onConnectionLost(NodeId peer, String reason) {
                calls.add(new InboxCall(node, peer, reason, clock.now(), 0, true));
            }
        };
    }

    void sendReliable(NodeId from, NodeId to, String text) {
        network.send(from, to, Letter.POST, Letter.of(text));
    }

    void sendDatagram(NodeId from, NodeId to, String text) {
        network.send(from, to, Letter.RADIO, Letter.of(text));
    }

    void at(Duration time, Runnable task) {
        events.schedule(time.minus(clock.now()).toNanos(), task);
    }

    /** Partitions the links, and heals the partition after {@code duration}. */
    void partitionFor(LinkSet links, Duration duration) {
        var partition = network.partition(links);
        events.schedule(duration.toNanos(), partition::heal);
    }

    /** Runs all events up to the given time, and advances the clock to it. */
    void runUntil(Duration time) {
        boolean[] reached = {false};
        at(time, () -> reached[0] = true);
        while (!reached[0]) {
            events.runNext();
        }
    }

    void run() {
        while (events.runNext()) {
            // polling runs the events
        }
    }

    /** Returns the messages that a node received, in order. */
    List<String> received(NodeId node) {
        return calls.stream()
                .filter(calls -> calls.node().equals(node) && !calls.lost())
                .map(InboxCall::text)
                .toList();
    }

    /** Returns the lost connections that were reported to a node. */
    List<InboxCall> losses(NodeId node) {
        return calls.stream()
                .filter(calls -> calls.node().equals(node) && calls.lost())
                .toList();
    }
}
