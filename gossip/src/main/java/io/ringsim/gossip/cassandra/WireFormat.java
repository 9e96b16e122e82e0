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
    V0_6(/* addressBytes= */ 5, MessagePacket.gossipEnvelopeBytes(), /* hasTextKeys= */ true),
    /** Cassandra 2.1: magic number, ID and timestamp, followed by sender, verb, parameter count and payload length. */
    V2_1(
            /* addressBytes= */ 5,
            /* envelopeBytes= */ 3 * Integer.BYTES + 5 + 3 * Integer.BYTES,
            /* hasTextKeys= */ false),

    /**
     * Cassandra 4.1: a frame header and trailer, with ID, timestamp, expiry, verb, flags and length in compact form.
     */
    V4_1(/* addressBytes= */ 7, /* envelopeBytes= */ 10 + 18, /* hasTextKeys= */ false);

    /** The size of an address: a length byte and 4 bytes of IPv4, plus 2 bytes for the port since Cassandra 4.0. */
    private final int addressBytes;

    /** The framing overhead of a message in bytes. */
    private final int envelopeBytes;

    /** Whether application state keys are strings rather than 4-byte integers. */
    private final boolean hasTextKeys;

    WireFormat(int addressBytes, int envelopeBytes, boolean hasTextKeys) {
        this.addressBytes = addressBytes;
        this.envelopeBytes = envelopeBytes;
        this.hasTextKeys = hasTextKeys;
    }

    int envelopeBytes() {
        return envelopeBytes;
    }

    int digestBytes() {
        return addressBytes + 2 * Integer.BYTES;
    }

    /** Returns the size of a heartbeat-only state: address, generation, version and the count of application states. */
    int heartbeatBytes() {
        return addressBytes + 3 * Integer.BYTES;
    }

    long synBytes(String clusterName, String partitioner, int digestCount) {
        int partitionerBytes = partitioner.isEmpty() ? 0 : StateText.utfBytes(partitioner);
        return (long) envelopeBytes
                + StateText.utfBytes(clusterName)
                + partitionerBytes
                + Integer.BYTES
                + (long) digestCount * digestBytes();
    }

    long ackBytes(Delta delta) {
        return envelopeBytes + 2L * Integer.BYTES + (hasTextKeys ? 1 : 0) + delta.bytes();
    }

    long ack2Bytes(Delta delta) {
        return envelopeBytes + Integer.BYTES + delta.bytes();
    }

    /** Returns the serialized size of the application states newer than the given version. */
    long bytesNewerThan(int version, SortedMap<ApplicationState, VersionedValue> states) {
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
        int keyBytes = hasTextKeys ? StateText.utfBytes(key.oldKey) : Integer.BYTES;
        return (long) keyBytes + StateText.utfBytes(value.value()) + Integer.BYTES;
    }
}
