package io.ringsim.report;

import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.operation.OperationKind;
import io.ringsim.report.Play.PlayedNode;
import io.ringsim.report.player.Recording;
import io.ringsim.report.player.Recording.StateChange;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Impact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the part of a {@link Play} that describes the ring: its racks, its nodes, and the changes of their states,
 * tokens, ownership and load.
 */
final class PlayedRing {
    /** Ownership is rounded to six decimal places, as in {@code nodes.csv}. */
    private static final double ROUNDING_SCALE = 1e6;

    /** The number of load samples in a page, which the nodes that have any share. */
    private static final int LOAD_SAMPLES_MAX = 20_000;

    private static final int LOAD_SAMPLES_PER_NODE_MIN = 10;

    private record NodeInfo(Location location, Optional<NodeRun> before, Optional<NodeRun> after, List<Token> tokens) {}

    private final RunResult run;
    private final Recording recording;
    private final Map<NodeId, NodeInfo> nodes = new LinkedHashMap<>();
    private final List<Location> racks = new ArrayList<>();
    private final Positions positions;
    private final List<StateChange> changes;
    private final Map<NodeId, List<StateChange>> changesByNode;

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
        this.changes = stateChanges();
        this.changesByNode = Groups.groupBy(changes, StateChange::node);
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

    List<PlayedNode> playedNodes(Palette palette) {
        var loads = Groups.groupBy(recording.samples().loads(), RunEvent.LoadSampled::node);
        var shares = Groups.groupBy(recording.samples().ownership(), RunEvent.OwnershipChanged::node);
        int limit = Math.max(LOAD_SAMPLES_PER_NODE_MIN, LOAD_SAMPLES_MAX / Math.max(1, loads.size()));
        var played = new ArrayList<PlayedNode>();
        nodes.forEach((id, info) -> played.add(new PlayedNode(
                id,
                racks.indexOf(info.location()),
                info.before().isPresent(),
                positions.encode(info.tokens()),
                palette.hueOf(id),
                series(
                        info,
                        NodeRun::load,
                        thin(loads.getOrDefault(id, List.of()), limit),
                        RunEvent.LoadSampled::bytes),
                series(
                        info,
                        node -> round(node.owns()),
                        shares.getOrDefault(id, List.of()),
                        share -> round(share.owns())))));
        return played;
    }

    private static double round(double share) {
        return Math.round(share * ROUNDING_SCALE) / ROUNDING_SCALE;
    }

    /** Returns all samples or, if there are too many, the last one in each of that many windows. */
    private <E extends RunEvent> Collection<E> thin(List<E> samples, int limit) {
        if (samples.size() <= limit) {
            return samples;
        }
        long windowMillis = 1 + run.virtualTime().toMillis() / limit;
        var byWindow = new TreeMap<Long, E>();
        samples.forEach(sample -> byWindow.put(sample.at().toMillis() / windowMillis, sample));
        return byWindow.values();
    }

    /** Returns a node's value at the start, in each event and at the end, as alternating times and values. */
    private <E extends RunEvent> List<Number> series(
            NodeInfo info, Function<NodeRun, Number> ofNode, Collection<E> events, Function<E, Number> ofEvent) {
        var series = new ArrayList<Number>();
        info.before().ifPresent(node -> Collections.addAll(series, 0, ofNode.apply(node)));
        events.forEach(event -> Collections.addAll(series, event.at().toMillis(), ofEvent.apply(event)));
        // The nodes of a run in progress have no statistics.
        info.after()
                .filter(any -> !run.isPartial())
                .map(ofNode)
                .filter(last -> series.isEmpty() || !last.equals(series.get(series.size() - 1)))
                .ifPresent(last -> Collections.addAll(series, run.virtualTime().toMillis(), last));
        return series;
    }

    List<Play.Pending> pendingRanges() {
        return recording.samples().pending().stream()
                .filter(change -> nodes.containsKey(change.node()))
                .map(change -> new Play.Pending(
                        change.at().toMillis(),
                        change.node(),
                        change.bounds().isEmpty()
                                ? ""
                                : positions.encode(parseTokens(String.join(" ", change.bounds())))))
                .toList();
    }

    /** Returns the times in which nodes were crashed, or stopped for a restart. */
    List<Play.Downtime> downtimes(List<PlayedFaults.Fault> faults) {
        var downtimes = new ArrayList<Play.Downtime>();
        for (var fault : faults) {
            var played = fault.played();
            if (played.impact() == Impact.STOPPED || played.impact() == Impact.DOWN) {
                played.a().forEach(node -> downtimes.add(new Play.Downtime(node, played.start(), played.end())));
            }
        }
        for (var operation : recording.operations()) {
            if (OperationKind.findByName(operation.operation()).orElse(null) == OperationKind.RESTART) {
                downtimeOf(operation).ifPresent(downtimes::add);
            }
        }
        return downtimes;
    }

    /** Returns the time from the end of a restart's drain until the node reports its next state. */
    private Optional<Play.Downtime> downtimeOf(OperationRun restart) {
        long end = restart.ended().toMillis();
        var sinceDrain = changesByNode.getOrDefault(restart.node(), List.of()).stream()
                .filter(change -> change.at() >= restart.started().toMillis() && change.at() <= end)
                .dropWhile(change -> !change.state().equals("DRAINED"))
                .map(StateChange::at)
                .toList();
        return sinceDrain.stream()
                .findFirst()
                .map(start ->
                        new Play.Downtime(restart.node(), start, sinceDrain.size() > 1 ? sinceDrain.get(1) : end + 1));
    }

    boolean hasLeft(NodeId node, Duration time) {
        return changesByNode.getOrDefault(node, List.of()).stream()
                .filter(change -> change.at() <= time.toMillis())
                .reduce((earlier, later) -> later)
                .filter(this::hasLeft)
                .isPresent();
    }

    /** Returns those of the nodes that the page knows, by name. */
    List<NodeId> sorted(Stream<NodeId> ids) {
        return ids.filter(nodes::containsKey)
                .distinct()
                .sorted(Comparator.comparing(NodeId::value, NaturalOrder.INSTANCE))
                .toList();
    }

    /** Returns the datacenter, if several nodes are all in one, and include all of its initial nodes. */
    Optional<String> wholeDatacenter(List<NodeId> ids) {
        var side = new HashSet<>(ids);
        return ids.stream()
                .findFirst()
                .map(nodes::get)
                .map(info -> info.location().datacenter())
                .filter(datacenter -> ids.size() > 1
                        && nodes.entrySet().stream()
                                .allMatch(node ->
                                        node.getValue().location().datacenter().equals(datacenter)
                                                ? side.contains(node.getKey())
                                                        || node.getValue()
                                                                .before()
                                                                .isEmpty()
                                                : !side.contains(node.getKey())));
    }

    /** Returns each state change, with the new tokens if the node has moved. */
    List<Play.PlayedState> playedStates() {
        var currentTokens = new LinkedHashMap<NodeId, List<Token>>();
        nodes.forEach((node, info) -> currentTokens.put(node, sorted(info.tokens())));

        var states = new ArrayList<Play.PlayedState>();
        for (var change : changes) {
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
            case "DECOMMISSIONED", "LEFT" -> true;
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
        states.sort(Comparator.comparingLong(StateChange::at));
        return states;
    }

    /**
     * Returns the dead node that the operation removed or replaced, or empty if there is none or the operation has
     * not changed the ring.
     */
    static Optional<NodeId> departedNode(OperationRun operation) {
        if (operation.outcome() != Outcome.COMPLETED && operation.outcome() != Outcome.INCOMPLETE) {
            return Optional.empty();
        }
        boolean evicts = OperationKind.findByName(operation.operation())
                .filter(kind -> kind.has(OperationKind.Effect.TARGETS_DEAD_NODE))
                .isPresent();
        return evicts ? Optional.of(operation.node()) : operation.dead();
    }
}
