package io.ringsim.gossip.cluster;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializerWithStringManifest;
import io.ringsim.gossip.cluster.Entry.Present;
import io.ringsim.gossip.cluster.Entry.Removed;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Endpoint;
import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Serializes {@link EndpointStates} as a {@link Form} in {@link WireCodec} encoding.
 * Equal states produce identical bytes, which Distributed Data relies on to detect differences between hosts.
 */
final class EndpointStatesSerializer extends SerializerWithStringManifest {
    private static final int IDENTIFIER = 0x52_43_53; // "RCS"; Akka reserves 0 to 40
    private static final String MANIFEST = "S";

    private static final int MAX_BYTES = 64 << 20;

    private final WireCodec codec = new WireCodec(MAX_BYTES);

    /** Akka calls this constructor by reflection. */
    EndpointStatesSerializer(ExtendedActorSystem system) {}

    /** The serialized form: entries in sorted order, grouped by host so that each host is written once. */
    private record Form(List<Host> hosts, List<Removed> tombstones) {}

    private record Host(Incarnation host, List<Node> nodes) {}

    private record Node(Endpoint endpoint, boolean isRunning, long expires) {}

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object states) {
        return MANIFEST;
    }

    @Override
    public byte[] toBinary(Object states) {
        SortedMap<Incarnation, List<Node>> hosts = new TreeMap<>();
        var tombstones = new ArrayList<Removed>();
        for (var entry : ((EndpointStates) states).entries().values()) {
            if (entry instanceof Present present) {
                hosts.computeIfAbsent(present.host(), host -> new ArrayList<>())
                        .add(new Node(present.endpoint(), present.isRunning(), present.expires()));
            } else if (entry instanceof Removed tombstone) {
                tombstones.add(tombstone);
            }
        }
        return codec.write(new Form(
                hosts.entrySet().stream()
                        .map(host -> new Host(host.getKey(), host.getValue()))
                        .toList(),
                tombstones));
    }

    @Override
    public EndpointStates fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        if (!manifest.equals(MANIFEST)) {
            throw new NotSerializableException(
                    "endpoint states with the unknown manifest '" + manifest + "' in " + bytes.length + " bytes");
        }
        try {
            return toStates(codec.read(Form.class, bytes));
        } catch (UnreadableException unreadable) {
            var failure = new NotSerializableException("endpoint states: " + unreadable.getMessage());
            failure.initCause(unreadable);
            throw failure;
        }
    }

    private static EndpointStates toStates(Form form) {
        var entries = new ArrayList<Entry>(form.tombstones());
        for (var host : form.hosts()) {
            for (var node : host.nodes()) {
                entries.add(new Present(node.endpoint(), host.host(), node.isRunning(), node.expires()));
            }
        }
        return EndpointStates.of(entries);
    }
}
