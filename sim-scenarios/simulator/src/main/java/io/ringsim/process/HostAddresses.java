package io.ringsim.process;

import static java.util.Objects.requireNonNull;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.network.simulated.Route;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.VirtualNetwork;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assigns an IP address to each host, and routes the TCP connections between hosts over the links of the ring's
 * simulated network, with their latency, bandwidth and faults. Clients reach every host without faults.
 */
final class HostAddresses implements VirtualNetwork.Links, NetworkObserver {
    /** A TCP segment between two hosts. */
    record Segment(long wireBytes) implements WireMessage {
        @Override
        public String kind() {
            return "TCP";
        }
    }

    private record Direction(String from, String to) {}

    private static final Channel<Segment> CHANNEL = new Channel<>("tcp", Segment.class, Channel.Guarantee.RELIABLE);
    private static final int HEADER_BYTES = 52; // IP and TCP headers, in bytes
    private static final long CLIENT_LATENCY_NANOS = 200_000;

    private final RunningRing ring;

    /** The first node of the host at each address, in the order of the hosts. The host uses that node's links. */
    private final Map<String, NodeId> firstNodeByAddress = new LinkedHashMap<>();

    private final Map<Direction, Route<Segment>> routes = new HashMap<>();

    /** The time until which the network interface of each host is sending, in nanoseconds. */
    private final Map<String, Long> sendingUntilNanos = new HashMap<>();

    private HostAddresses(RunningRing ring) {
        this.ring = ring;
    }

    static HostAddresses install(RunningRing ring) {
        var addresses = new HostAddresses(ring);
        ring.simulation().network().follow(addresses);
        ring.network().observe(addresses);
        return addresses;
    }

    /** Returns an unused address for a new host, or for one that moves. */
    String allocate(NodeId firstNode) {
        int number = firstNodeByAddress.size() + 1;
        var address = "10.0." + (number >> 8) + "." + (number & 255);
        firstNodeByAddress.put(address, firstNode);
        return address;
    }

    /** Returns the latest address of each of the first {@code count} hosts. A host that has moved has had several. */
    List<String> firstAddresses(int count) {
        var current = new LinkedHashMap<NodeId, String>();
        firstNodeByAddress.forEach((address, node) -> current.put(node, address));
        return current.values().stream().limit(count).toList();
    }

    /** Returns the route between two hosts, or null if one end is a client or both ends are the same host. */
    private @Nullable Route<Segment> route(String from, String to) {
        var sender = firstNodeByAddress.get(from);
        var receiver = firstNodeByAddress.get(to);
        if (sender == null || receiver == null || sender.equals(receiver)) {
            return null;
        }
        return routes.computeIfAbsent(
                new Direction(from, to), any -> ring.network().route(sender, receiver, CHANNEL));
    }

    @Override
    public boolean isCut(String from, String to) {
        var route = route(from, to);
        return route != null && route.isCut();
    }

    @Override
    public boolean isHeld(String from, String to) {
        var route = route(from, to);
        return route != null && route.isHeld();
    }

    @Override
    public void onReleased() {
        ring.simulation().network().resumeHeld();
    }

    @Override
    public void onReset(LinkSet links) {
        for (var host : firstNodeByAddress.entrySet()) {
            for (var peer : firstNodeByAddress.entrySet()) {
                boolean isOrderedPair = host.getKey().compareTo(peer.getKey()) < 0; // visits each pair once
                if (isOrderedPair && links.contains(host.getValue(), peer.getValue())) {
                    ring.simulation().network().reset(host.getKey(), peer.getKey());
                }
            }
        }
    }

    @Override
    public void deliver(String from, String to, SocketChannel receiver, int bytes, Runnable arrival) {
        var route = route(from, to);
        if (route == null) {
            arrival.run();
        } else {
            route.limit(receiver, new Segment(HEADER_BYTES + bytes), arrival);
        }
    }

    /** Only data channels are corrupted: they carry the files, and their content has checksums. */
    @Override
    public boolean corrupts(String from, String to, int port) {
        var route = port == HostConfigs.STREAM_PORT ? route(from, to) : null;
        return route != null && route.drawCorruption();
    }

    @Override
    public long transit(String from, String to, int bytes) {
        var route = route(from, to);
        if (route == null) {
            return CLIENT_LATENCY_NANOS;
        }
        long now = ring.simulation().clock().nanos();
        long egressBytesPerSecond = ring.node(requireNonNull(firstNodeByAddress.get(from)))
                .settings()
                .network()
                .egress();
        long sendNanos = (long) ((HEADER_BYTES + bytes) * 1e9 / egressBytesPerSecond);
        long sentAt = Math.max(now, sendingUntilNanos.getOrDefault(from, now)) + sendNanos;
        sendingUntilNanos.put(from, sentAt);
        return sentAt - now + route.sampleTransit(new Segment(HEADER_BYTES + bytes));
    }
}
