package io.ringsim.gossip.cassandra;

import java.util.SortedMap;

/**
 * The Cassandra serialization format that decides the sizes of gossip messages. With {@link #V0_6}, a simulated ring also
 * serializes all of its messages.
 */
public enum WireFormat {
    /**
     * Cassandra 0.6: each message is a packet with a magic number and headers, and application states have string keys.
     */
    V0_6(5, MessagePacket.gossipEnvelope(), true),
    /** Cassandra 2.1: magic number, ID and timestamp, followed by sender, verb, parameter count and payload length. */
    V2_1(5, 3 * WireFormat.NUMBER + 5 + 3 * WireFormat.NUMBER, false),

    /**
     * Cassandra 4.1: a frame header and trailer, with ID, timestamp, expiry, verb, flags and length in compact form.
     */
    V4_1(7, 10 + 18, false);

    private static final int NUMBER = 4;

    /** The size of an address: a length byte and 4 bytes of IPv4, plus 2 bytes for the port since Cassandra 4.0. */
    private final int address;

    /** The framing overhead of a message in bytes. */
    private final int envelope;

    /** Whether application state keys are strings rather than 4-byte integers. */
    private final boolean hasTextKeys;

    WireFormat(int address, int envelope, boolean hasTextKeys) {
        this.address = address;
        this.envelope = envelope;
        this.hasTextKeys = hasTextKeys;
    }

    int envelope() {
        return envelope;
    }

    int digest() {
        return address + 2 * NUMBER;
    }

    /** Returns the size of a heartbeat-only state: address, generation, version and the count of application states. */
    int heartbeat() {
        return address + 3 * NUMBER;
    }

    long syn(String clusterName, String partitioner, int digests) {
        int ofPartitioner = partitioner.isEmpty() ? 0 : StateText.utfBytes(partitioner);
        return (long) envelope + StateText.utfBytes(clusterName) + ofPartitioner + NUMBER + (long) digests * digest();
    }

    long ack(Delta delta) {
        return envelope + 2L * NUMBER + (hasTextKeys ? 1 : 0) + delta.bytes();
    }

    long ack2(Delta delta) {
        return envelope + NUMBER + delta.bytes();
    }

    /** Returns the serialized size of the application states newer than the given version. */
    long newerThan(int version, SortedMap<ApplicationState, VersionedValue> states) {
        long bytes = 0;
        for (var state : states.entrySet()) {
            if (state.getValue().version() > version) {
                bytes += bytes(state.getKey(), state.getValue());
            }
        }
        return bytes;
    }

    /** Returns the name of an application state; empty if this format has no such state. */
    String key(ApplicationState state) {
        return hasTextKeys ? state.oldKey : state.name();
    }

    private long bytes(ApplicationState key, VersionedValue value) {
        if (hasTextKeys && key.oldKey.isEmpty()) {
            return 0;
        }
        int keyBytes = hasTextKeys ? StateText.utfBytes(key.oldKey) : NUMBER;
        return (long) keyBytes + StateText.utfBytes(value.value()) + NUMBER;
    }
}
