package io.ringsim.gossip.cassandra;

import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of a Syn, Ack or Ack2 as it was sent, with nodes, generations and versions in place of version codes.
 * Immutable.
 *
 * @param digests the latest version that the sender of a Syn knows of each node; empty in a shadow round
 * @param requests the versions that the sender of an Ack has, of the nodes whose newer states it requests
 * @param states the states that an Ack or Ack2 carries
 */
public record DecodedGossip(List<Digest> digests, List<Digest> requests, List<State> states) {
    /**
     * A node's generation and highest version, as in Cassandra's {@code GossipDigest}. Both are 0 for an unknown node.
     *
     * @param generation the node's start time in epoch seconds
     */
    public record Digest(NodeId endpoint, int generation, int version) {}

    /**
     * A node's heartbeat and the application states that the receiver lacks, as in Cassandra's {@code EndpointState}.
     *
     * @param generation the node's start time in epoch seconds
     * @param heartbeat the version of the heartbeat
     */
    public record State(NodeId endpoint, int generation, int heartbeat, List<Value> applicationStates) {
        public State {
            applicationStates = List.copyOf(applicationStates);
        }
    }

    /** An application state. The binary value of TOKENS is {@code <hidden>}, as in {@code nodetool gossipinfo}. */
    public record Value(String key, String value, int version) {}

    public DecodedGossip {
        digests = List.copyOf(digests);
        requests = List.copyOf(requests);
        states = List.copyOf(states);
    }

    /** Returns the content of a message, or empty if it is not a Syn, Ack or Ack2. */
    static Optional<DecodedGossip> of(WireMessage message, Directory directory, WireFormat format) {
        if (message instanceof GossipMessage.Syn syn) {
            int[] codes = syn.digests().codes;
            var digests = new ArrayList<Digest>();
            for (int node = 0; node < codes.length; node++) {
                if (codes[node] > 0) {
                    digests.add(digest(directory, node, codes[node]));
                }
            }
            return Optional.of(new DecodedGossip(digests, List.of(), List.of()));
        } else if (message instanceof GossipMessage.Ack ack) {
            return Optional.of(of(ack.delta().entries(), directory, format));
        }
        return message instanceof GossipMessage.Ack2 ack2
                ? Optional.of(of(ack2.delta().entries(), directory, format))
                : Optional.empty();
    }

    private static DecodedGossip of(Delta.Entries entries, Directory directory, WireFormat format) {
        var requests = new ArrayList<Digest>();
        var states = new ArrayList<State>();
        for (int node = 0; node < entries.codes.length; node++) {
            int code = entries.codes[node];
            if (code > 0) {
                states.add(state(directory.incarnation(node, code), entries.since(node), code, format));
            } else if (code < 0) {
                requests.add(digest(directory, node, ~code));
            }
        }
        return new DecodedGossip(List.of(), requests, states);
    }

    private static Digest digest(Directory directory, int node, int code) {
        var incarnation = directory.incarnation(node, code);
        return code == 0
                ? new Digest(incarnation.node, 0, 0)
                : new Digest(incarnation.node, incarnation.generation, incarnation.versionOf(code));
    }

    private static State state(Generation incarnation, int since, int code, WireFormat format) {
        var state = incarnation.at(code);
        int version = incarnation.versionOf(code);
        if (state.version() <= incarnation.versionOf(since)) { // the usual case: only the heartbeat is newer
            return new State(incarnation.node, incarnation.generation, version, List.of());
        }
        var values = new ArrayList<Value>();
        state.states().forEach((key, value) -> {
            if (value.version() > incarnation.versionOf(since)
                    && !format.key(key).isEmpty()) {
                var text = key == ApplicationState.TOKENS ? "<hidden>" : value.value();
                values.add(new Value(format.key(key), text, value.version()));
            }
        });
        // If the latest version belongs to a state that the format lacks, the heartbeat has to carry that version.
        boolean isCarried = values.stream().anyMatch(value -> value.version() == version);
        return new State(
                incarnation.node, incarnation.generation, isCarried ? state.heartbeatAt(version) : version, values);
    }
}
