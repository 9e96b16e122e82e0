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
        var state = incarnation.stateAt(code);
        var endpoint = Optional.ofNullable(state.endpoint());
        var values = new ArrayList<GossipState.Value>();
        for (var entry : state.states().entrySet()) {
            String name = format.key(entry.getKey());
            var value = entry.getValue();
            if (!name.isEmpty()) {
                var text = entry.getKey() == ApplicationState.TOKENS ? formatTokens(state) : value.value();
                values.add(new GossipState.Value(name, value.version(), text));
            }
        }
        int version = incarnation.versionOf(code);
        return new GossipState(
                incarnation.node, incarnation.generation, state.heartbeatAt(version), version, values, endpoint);
    }

    /** Formats the tokens as readable text, because the value of TOKENS is binary. */
    private static String formatTokens(EndpointState state) {
        var endpoint = state.endpoint();
        return endpoint == null
                ? ""
                : endpoint.tokens().stream().map(Token::toString).collect(Collectors.joining(","));
    }
}
