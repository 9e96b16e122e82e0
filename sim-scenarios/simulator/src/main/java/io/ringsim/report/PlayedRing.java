package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.report.Play.PlayedNode;
import io.ringsim.report.player.Recording;
import io.ringsim.report.player.Recording.StateChange;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the part of a {@link Play} that describes the ring: its racks, its nodes, and the changes of their states and
 * tokens.
 */
final class PlayedRing {
    /** Ownership is rounded to four decimal places, which keeps the page small. */
    private static final double ROUNDING_SCALE = 10_000;

    private record NodeInfo(Location location, Optional<NodeRun> before, Optional<NodeRun> after, List<Token> tokens) {
        List<Long> loadBeforeAndAfter() {
            return Stream.of(before, after)
                    .map(node -> node.map(NodeRun::load).orElse(0L))
                    .toList();
        }

        List<Double> ownershipBeforeAndAfter() {
            return Stream.of(before, after)
                    .map(node -> Math.round(node.map(NodeRun::owns).orElse(0.0) * ROUNDING_SCALE) / ROUNDING_SCALE)
                    .toList();
        }
    }

    private final RunResult run;
    private final Recording recording;
    private final Map<NodeId, NodeInfo> nodes = new LinkedHashMap<>();
    private final List<Location> racks = new ArrayList<>();
    private final Positions positions;

    PlayedRing(StoredRun stored) {
        this.run = stored.result();
        this.recording = stored.recording();
        for (var row : NodeTable.rows(stored.initialNodes(), run.nodes())) {
            var location = row.latest().location();
            if (!racks.contains(location)) {
                racks.add(location);
            }
            nodes.put(row.node(), new NodeInfo(location, row.before(), row.after(), firstTokens(row)));
        }
        this.positions = new Positions(Stream.concat(
                        nodes.values().stream().flatMap(info -> info.tokens().stream()),
                        run.nodes().stream().flatMap(node -> node.tokens().stream()))
                .toList());
    }

    /**
     * Returns the tokens with which a node is first drawn: its tokens at the start of the run, or else its tokens at
     * the end, or else the first tokens that it announced.
     */
    private List<Token> firstTokens(NodeTable.Row row) {
        return row.before()
                .map(NodeRun::tokens)
                .filter(tokens -> !tokens.isEmpty())
                .or(() -> row.after().map(NodeRun::tokens).filter(tokens -> !tokens.isEmpty()))
                .orElseGet(() -> firstAnnouncedTokens(row.node()));
    }

    private List<Token> firstAnnouncedTokens(NodeId node) {
        for (var state : recording.states()) {
            if (state.node().equals(node) && !state.tokens().isEmpty()) {
                return parseTokens(state.tokens());
            }
        }
        return List.of();
    }

    /**
     * Parses space-separated tokens with the partitioner of the nodes that are in {@link #nodes} so far. Returns an
     * empty list if none of those nodes has a token, or if the text is not valid for the partitioner.
     */
    private List<Token> parseTokens(String tokens) {
        return nodes.values().stream()
                .flatMap(info -> info.tokens().stream())
                .findFirst()
                .map(EventJson::partitionerOf)
                .map(partitioner -> parseTokens(partitioner, tokens))
                .orElse(List.of());
    }

    private static List<Token> parseTokens(String partitioner, String tokens) {
        try {
            return Arrays.stream(tokens.split(" ", -1))
                    .map(token -> EventJson.parseToken(partitioner, token))
                    .toList();
        } catch (IllegalArgumentException malformed) {
            return List.of();
        }
    }

    /** Returns the datacenter and the name of each rack. */
    List<Play.Place> places() {
        return racks.stream()
                .map(location -> new Play.Place(location.datacenter(), location.rack()))
                .toList();
    }

    List<PlayedNode> playedNodes() {
        return nodes.entrySet().stream()
                .map(node -> playedNode(node.getKey(), node.getValue()))
                .toList();
    }

    private PlayedNode playedNode(NodeId id, NodeInfo info) {
        return new PlayedNode(
                id,
                racks.indexOf(info.location()),
                info.before().isPresent(),
                positions.encode(info.tokens()),
                info.loadBeforeAndAfter(),
                info.ownershipBeforeAndAfter());
    }

    /** Returns each state change, with the new tokens if the node has moved. */
    List<Play.PlayedState> playedStates() {
        var currentTokens = new LinkedHashMap<NodeId, List<Token>>();
        nodes.forEach((node, info) -> currentTokens.put(node, sorted(info.tokens())));

        var states = new ArrayList<Play.PlayedState>();
        for (var change : stateChanges()) {
            var state = hasLeft(change) ? "LEFT" : change.state();
            var tokens = change.tokens().isEmpty() ? List.<Token>of() : sorted(parseTokens(change.tokens()));
            if (!tokens.isEmpty() && !tokens.equals(currentTokens.get(change.node()))) {
                currentTokens.put(change.node(), tokens);
                states.add(new Play.NewStateAndTokens(change.at(), change.node(), state, positions.encode(tokens)));
            } else {
                states.add(new Play.NewState(change.at(), change.node(), state));
            }
        }
        return states;
    }

    private static List<Token> sorted(List<Token> tokens) {
        return tokens.stream().sorted().toList();
    }

    /**
     * Returns whether a state change takes the node out of the ring. A drained node keeps its ranges, so it counts as
     * having left only if it has no tokens at the end of the run.
     */
    private boolean hasLeft(StateChange change) {
        return switch (change.state()) {
            case "DECOMMISSIONED" -> true;
            case "DRAINED" ->
                run.nodes().stream()
                        .anyMatch(node -> node.node().equals(change.node())
                                && node.tokens().isEmpty());
            default -> false;
        };
    }

    /**
     * Returns the state changes in time order. A dead node reports no state, so its changes are derived from the
     * operation that removed or replaced it.
     */
    private List<StateChange> stateChanges() {
        var states = new ArrayList<>(recording.states());
        for (var operation : recording.operations()) {
            var departedNode = departedNode(operation).filter(nodes::containsKey);
            if (departedNode.isEmpty()) {
                continue;
            }
            NodeId node = departedNode.get();
            if (node.equals(operation.node())) {
                states.add(new StateChange(operation.started().toMillis(), node, "LEAVING", /* tokens= */ ""));
            }
            states.add(new StateChange(operation.ended().toMillis(), node, "LEFT", /* tokens= */ ""));
        }
        states.sort(Comparator.comparing(StateChange::at));
        return states;
    }

    /**
     * Returns the dead node that the operation removed or replaced, or empty if there is none or the operation did not
     * complete.
     */
    static Optional<NodeId> departedNode(OperationRun operation) {
        if (operation.outcome() != Outcome.COMPLETED) {
            return Optional.empty();
        }
        return operation.operation().equals("remove") ? Optional.of(operation.node()) : operation.dead();
    }
}
