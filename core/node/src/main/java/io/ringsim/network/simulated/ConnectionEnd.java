package io.ringsim.network.simulated;

import io.ringsim.runtime.DurationText;
import io.ringsim.runtime.EventQueue;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * One end of a simulated TCP connection. Assigns sequence numbers, reorders received packets, retransmits
 * unacknowledged packets, and detects a broken connection independently of the peer.
 *
 * <p>Successive connections between two nodes are numbered. After a break, the two ends can disagree about the current
 * connection until a packet of the wrong connection triggers a reset, or keep-alive times out.
 */
final class ConnectionEnd {
    private static final int NONE = 0;

    private final Flow flow;
    private final Wire wire;
    private @Nullable ConnectionEnd peer;

    /** The number of the current connection; {@code newest} is the highest number that this end has used. */
    private int connection = NONE;

    private int newest = NONE;
    private long lastReceivedAt;

    private long nextSequence;
    private long expected;
    private final PriorityQueue<Packet> outOfOrder = bySequence();

    /** Packets known to be unacknowledged. No new packets are sent until all of them have been retransmitted. */
    private final PriorityQueue<Packet> unacknowledged = bySequence();

    private final FlowQueue retransmissions = new FlowQueue();
    private boolean recovering;
    private @Nullable Packet retransmission;
    private int backoff;
    private long deadline;
    private EventQueue.@Nullable Event retry;

    ConnectionEnd(Flow flow) {
        this.flow = flow;
        this.wire = flow.wire;
    }

    private static PriorityQueue<Packet> bySequence() {
        return new PriorityQueue<>(1, Comparator.comparingLong(packet -> packet.sequence));
    }

    ConnectionEnd peer() {
        if (peer == null) {
            peer = wire.end(flow.to, flow.from, flow.channel);
        }
        return peer;
    }

    boolean isOpen() {
        return connection != NONE;
    }

    boolean isIn(int id) {
        return connection == id;
    }

    Flow flow() {
        return flow;
    }

    void send(Packet packet) {
        if (!isOpen()) {
            int peerConnection = peer().connection;
            enter(peerConnection > newest ? peerConnection : Math.max(newest, peer().newest) + 1);
        }
        packet.connection = connection;
        packet.sequence = nextSequence++;
        flow.from.egress.offer(flow.egress, packet);
    }

    /** Accepts a packet from the peer, or replies with a reset if the packet belongs to an old connection. */
    void receive(Packet packet) {
        if (packet.connection > newest) {
            switchTo(packet.connection);
        } else if (packet.connection != connection) {
            reject(packet);
            return;
        }
        lastReceivedAt = wire.now();
        peer().arrived(packet);
        if (packet.sequence == expected) {
            expected++;
            wire.deliver(packet);
            deliverBuffered();
        } else if (packet.sequence > expected) {
            outOfOrder.add(packet);
        }
    }

    private void deliverBuffered() {
        for (var first = outOfOrder.peek(); first != null && first.sequence <= expected; first = outOfOrder.peek()) {
            outOfOrder.poll();
            if (first.sequence == expected) {
                expected++;
                wire.deliver(first);
            }
        }
    }

    /** Switches to a new connection that the peer opened, and reports the previous one as lost if it was still open. */
    private void switchTo(int id) {
        boolean wasOpen = isOpen();
        close();
        enter(id);
        if (wasOpen) {
            wire.notifyConnectionLost(flow, flow.to + " opened a new connection");
        }
    }

    /** Rejects a packet from the peer, because this node has no inbox or the connection is closed. */
    void reject(Packet packet) {
        if (wire.isCut(flow.from, flow.to)) {
            peer().onLoss(packet);
        } else {
            sendReset(packet.connection);
        }
    }

    /** Called when a packet from this end reaches the peer. The acknowledgement can still be lost. */
    private void arrived(Packet packet) {
        if (packet.connection != connection) {
            return;
        }
        if (wire.isCut(flow.to, flow.from)) {
            onLoss(packet);
        } else if (packet == retransmission) {
            retransmitNext();
        }
    }

    /** Called when a transmission from this end, or its acknowledgement, is lost. */
    void onLoss(Packet packet) {
        if (packet.connection != connection) {
            return;
        }
        unacknowledged.add(packet);
        if (packet == retransmission) {
            retransmission = null;
            backoff++;
            retryAfter(packet);
        } else if (!recovering) {
            recovering = true;
            backoff = 0;
            deadline = packet.sentAt + wire.userTimeout(flow.channel);
            flow.from.egress.block(flow.egress);
            retryAfter(packet);
        }
    }

    private void retryAfter(Packet packet) {
        long due = packet.sentAt + wire.retransmissionTimeout(flow, backoff);
        retry = wire.schedule(Math.min(due, deadline), this::retry);
    }

    private void retry() {
        retry = null;
        if (wire.now() >= deadline) {
            lose(flow.to + " acknowledged nothing for "
                    + DurationText.of(Duration.ofNanos(wire.userTimeout(flow.channel))));
        } else {
            retransmit(unacknowledged.poll());
        }
    }

    private void retransmitNext() {
        backoff = 0;
        retransmission = null;
        if (unacknowledged.isEmpty()) {
            recovering = false;
            flow.from.egress.unblock(flow.egress);
        } else {
            deadline = wire.now() + wire.userTimeout(flow.channel);
            retransmit(unacknowledged.poll());
        }
    }

    private void retransmit(@Nullable Packet packet) {
        if (packet != null) {
            retransmission = packet;
            flow.from.egress.offer(retransmissions, packet);
        }
    }

    private void sendReset(int id) {
        wire.schedule(wire.arrivalOfReset(flow), () -> {
            if (wire.isCut(flow.from, flow.to)) {
                scheduleKeepAliveTimeout(peer(), id);
            } else {
                peer().reset(id);
            }
        });
    }

    /** Handles a TCP reset from the peer. */
    private void reset(int id) {
        if (isOpen() && connection == id) {
            lose("connection reset by " + flow.to);
        }
    }

    /** Closes this end if the connection is idle and nothing has arrived for the keep-alive timeout. */
    void checkKeepAlive() {
        if (isOpen() && !recovering && wire.now() - lastReceivedAt >= wire.keepAlive()) {
            lose(flow.to + " did not answer keep-alive");
        }
    }

    /** Closes this end because the node's process ended. The peer receives a reset unless the link is partitioned. */
    void abandon() {
        if (isOpen()) {
            int abandoned = connection;
            close();
            if (peer().connection == abandoned) {
                sendReset(abandoned);
            }
        }
    }

    /** Closes this end as if it had received a reset. The peer rejects what this end has in flight. */
    void abort() {
        if (isOpen()) {
            peer().newest = Math.max(peer().newest, connection);
            close();
            wire.notifyConnectionLost(flow, "connection reset");
        }
    }

    private void lose(String reason) {
        int lost = connection;
        close();
        if (peer().connection == lost) {
            scheduleKeepAliveTimeout(peer(), lost);
        }
        wire.notifyConnectionLost(flow, reason);
    }

    /** Schedules the keep-alive timeout that closes a half-open connection. */
    private void scheduleKeepAliveTimeout(ConnectionEnd halfOpen, int id) {
        wire.schedule(wire.now() + wire.keepAlive(), () -> {
            if (halfOpen.connection == id) {
                halfOpen.lose(halfOpen.flow.to + " did not answer keep-alive");
            }
        });
    }

    private void enter(int id) {
        connection = id;
        newest = id;
        nextSequence = 0;
        expected = 0;
        lastReceivedAt = wire.now();
    }

    private void close() {
        connection = NONE;
        recovering = false;
        retransmission = null;
        unacknowledged.clear();
        outOfOrder.clear();
        flow.from.egress.clear(flow.egress);
        flow.from.egress.clear(retransmissions);
        if (retry != null) {
            retry.cancel();
            retry = null;
        }
    }
}
