package io.ringsim.gossip.cassandra;

import io.ringsim.gossip.GossipState;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Expands the version codes of one gossiper into the content of Cassandra's {@code Gossiper.endpointStateMap}. */
final class EndpointStateMap {
    private EndpointStateMap() {}

    /** Returns the state of each node that the gossiper knows, in name order. */
    static List<GossipState> of(PeerVersions view, Directory directory, WireFormat format) {
        var states = new ArrayList<GossipState>();
        for (int number = 0; number < view.codes.length; number++) {
            if (view.knows(number)) {
                states.add(stateAt(directory.incarnation(number, view.codes[number]), view.codes[number], format));
            }
        }
        states.sort(Comparator.comparing(GossipState::node));
        return states;
    }

    private static GossipState stateAt(Generation incarnation, int code, WireFormat format) {
        var state = incarnation.at(code);
        var endpoint = Optional.ofNullable(state.endpoint());
        var values = new ArrayList<GossipState.Value>();
        state.states().forEach((key, value) -> {
            var name = format == WireFormat.V0_6 ? key.oldKey : key.name();
            // TOKENS is binary on the wire.
            var text = key == ApplicationState.TOKENS
                    ? endpoint.stream()
                            .flatMap(announced -> announced.tokens().stream())
                            .map(Token::toString)
                            .collect(Collectors.joining(","))
                    : value.value();
            if (!name.isEmpty()) {
                values.add(new GossipState.Value(name, value.version(), text));
            }
        });
        int version = incarnation.versionOf(code);
        return new GossipState(
                incarnation.node, incarnation.generation, state.heartbeatAt(version), version, values, endpoint);
    }
}
