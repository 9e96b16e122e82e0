package io.ringsim.process;

import io.ringsim.node.Mode;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.Operation.Refused;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.NodeOptions.Option;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.spi.NodeRecord.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Decides what a node does when its process starts, as Cassandra's {@code StorageService#initServer} does: the node
 * resumes its place, begins to join, or is refused. In the Cassandra profiles, a refused node exits. Whole hosts decide
 * this by themselves.
 */
public final class NodeStarts {
    private static final Outcome COMPLETED = new Operation.Completed(List.of());

    private final RunningRing ring;
    private final SortedMap<NodeId, NodeOptions> options = new TreeMap<>();

    /** The latest start of each node that is tracked as an operation. */
    private final SortedMap<NodeId, TrackedOperation> starts = new TreeMap<>();

    /** When each node last announced NORMAL as its first status, in a Cassandra profile. */
    private final SortedMap<NodeId, Duration> resumedAt = new TreeMap<>();

    private final Set<NodeId> awaitingRequest = new TreeSet<>();
    private Optional<BiFunction<RunningNode, List<Token>, Request>> joinFactory = Optional.empty();

    NodeStarts(RunningRing ring) {
        this.ring = ring;
    }

    /** Sets the function that creates the request of a node that joins by itself, from its configured tokens. */
    public void setJoinFactory(BiFunction<RunningNode, List<Token>, Request> factory) {
        joinFactory = Optional.of(factory);
    }

    public NodeOptions optionsOf(NodeId node) {
        return options.getOrDefault(node, NodeOptions.DEFAULTS);
    }

    /** Sets the options for all later starts of a node, which need not exist yet. */
    public void setOptions(NodeId node, NodeOptions next) {
        options.put(node, next);
    }

    /** Sets the given options, and keeps the others. */
    public void changeOptions(NodeId node, NodeOptions changes) {
        changes.values()
                .forEach((option, value) -> setOptions(node, optionsOf(node).with(option, value)));
    }

    /** Makes the next process of a node wait for the caller's request to join, instead of joining by itself. */
    public void expectRequest(NodeId node) {
        awaitingRequest.add(node);
    }

    /** Returns the operation for a start that the caller is about to make. It ends when the node announces a status. */
    public TrackedOperation track(RunningNode node) {
        if (node.isRunning()) {
            var refusal = new Refused(Cause.WRONG_STATE, node + " is already running");
            return TrackedOperation.refused(OperationKind.START, node.id(), ring, refusal);
        }
        var start = TrackedOperation.withoutRequest(ring, OperationKind.START, node.id());
        starts.put(node.id(), start);
        ring.operationTracker().track(node, start);
        return start;
    }

    void onStarted(RunningNode node) {
        if (awaitingRequest.remove(node.id()) || ring.deployment().joinsAutomatically()) {
            return;
        }
        var unfinished = node.unfinishedJoin();
        if (unfinished.isPresent() && followsCassandra()) {
            repeatJoin(node, unfinished.get());
        } else if (unfinished.isPresent()) {
            endStart(node, COMPLETED);
        } else if (!node.hasLostDisk()) {
            limitShadowRound(node);
        } else if (isMemberForPeers(node)) {
            abort(node, nameTaken(node), Optional.empty());
        } else {
            joinAnew(node, List.of());
        }
    }

    /** Repeats a join, as {@code StorageService#joinTokenRing} does. The options may have changed whether it streams. */
    private void repeatJoin(RunningNode node, Request join) {
        boolean streams = join.kind().has(Effect.STREAMS_GAINED_RANGES);
        if (join instanceof Replace || streams == optionsOf(node.id()).bootstraps()) {
            ring.operationTracker().joinAutomatically(node, join);
        } else {
            joinAnew(node, ((JoinRequest) join).tokens());
        }
    }

    private void joinAnew(RunningNode node, List<Token> tokens) {
        joinFactory.ifPresent(factory -> ring.operationTracker().joinAutomatically(node, factory.apply(node, tokens)));
    }

    /** Fails the start after the timeout of {@code Gossiper#doShadowRound}. The node keeps trying to reach the ring. */
    private void limitShadowRound(RunningNode node) {
        var start = starts.get(node.id());
        if (start != null && !start.isDone()) {
            var timeout = ring.settings().operations().ringDelay().multipliedBy(2);
            var failure =
                    Operation.Failure.of(Cause.UNREACHABLE, node + " has not heard from any seed or peer", node.id());
            ring.simulation()
                    .events()
                    .schedule(
                            timeout.toNanos(),
                            () -> ring.operationTracker().end(start, new Operation.Failed(failure, List.of())));
        }
    }

    /** Ends the start of a node that announces its first status. {@code StorageService#prepareToJoin} rejects one that has left. */
    void onFirstMode(RunningNode node, Mode mode) {
        if (mode.hasLeft()) {
            var reason = node + " has left the ring, and will not rejoin with its data; start it with an empty disk";
            abort(node, new Refused(Cause.NOT_A_MEMBER, reason), Optional.empty());
            return;
        }
        if (mode == Mode.NORMAL && !node.isMemberInSurvey()) {
            resumePlace(node);
        }
        endStart(node, COMPLETED);
    }

    /** Records that a node announces NORMAL as its first status, which a member also does in write survey mode. */
    private void resumePlace(RunningNode node) {
        if (followsCassandra() && !node.hasLostDisk()) {
            resumedAt.put(node.id(), ring.now());
            if (!node.isPresent()) {
                readmit(node);
            }
        }
    }

    /** Ends the start of a member in write survey mode, whose mode does not change. Returns false for any other node. */
    boolean maybeBeginSurvey(RunningNode node) {
        boolean surveys =
                optionsOf(node.id()).has(Option.WRITE_SURVEY) && node.disk().stage() == Stage.COMPLETED;
        if (surveys) {
            resumePlace(node);
            endStart(node, COMPLETED);
        }
        return surveys;
    }

    /** Records a completed removal or replacement. A node that has started in the meantime has the newer generation. */
    void onEvicted(RunningNode node, TrackedOperation eviction) {
        node.place().markEvicted();
        boolean hasRestarted = resumedAt.getOrDefault(node.id(), Duration.ZERO).compareTo(eviction.startedAt()) > 0;
        if (hasRestarted && (node.isServing() || node.isMemberInSurvey()) && eviction.leadsTo(Status.REMOVED)) {
            readmit(node);
        }
    }

    /**
     * Records that an evicted node is a member again. {@code StorageService#handleStateNormal} gives a token to the node
     * that started last, so the node also evicts its replacement.
     */
    private void readmit(RunningNode node) {
        var replacements = ring.nodes().stream()
                .filter(other -> other.ownsTokens() && node.tokens().containsAll(other.tokens()))
                .toList();
        replacements.forEach(replacement -> replacement.place().markEvicted());
        node.place().markReturned(ring.now());
        var text = node + " was removed or replaced, and has rejoined with its old data. It lacks the writes since then"
                + replacements.stream()
                        .map(other -> ". " + other + " has lost its tokens to " + node + ", and serves no clients")
                        .collect(Collectors.joining());
        var warning = new Operation.Step(text, List.of(), /* isWarning= */ true);
        Optional.ofNullable(starts.get(node.id())).ifPresent(start -> start.onEvent(ring.now(), warning));
    }

    /**
     * Returns why a starting node must not begin a join. The rules are those of {@code
     * StorageService#prepareForReplacement}, and of {@code Gossiper#isSafeForStartup}, for which a hibernating node is a
     * member.
     */
    Optional<Refused> checkJoin(RunningNode node, Request join) {
        var set = optionsOf(node.id());
        if (!followsCassandra() || node.disk().stage() == Stage.COMPLETED) {
            return Optional.empty();
        }
        if (!set.bootstraps() && set.has(Option.WRITE_SURVEY)) {
            return invalid("write_survey is not supported on a node that does not stream; remove one of the options");
        }
        if (join instanceof Replace && !set.bootstraps() && !set.has(Option.ALLOW_UNSAFE_REPLACE)) {
            return invalid(
                    node + " is a seed or has auto_bootstrap: false, so it would replace a node without its data."
                            + " Change that option, or set allow_unsafe_replace and run a repair");
        }
        boolean replacesItself = join.deadNode().equals(Optional.of(node.id()));
        return !replacesItself && isMemberForPeers(node) ? Optional.of(nameTaken(node)) : Optional.empty();
    }

    private static Optional<Refused> invalid(String reason) {
        return Optional.of(new Refused(Cause.INVALID_REQUEST, reason));
    }

    private static Refused nameTaken(RunningNode node) {
        return new Refused(
                Cause.NAME_TAKEN,
                "the ring has a member " + node + ", whose data this node lacks. Replace or remove it");
    }

    /** Returns the answer that a shadow round would get from a running member. */
    boolean isMemberForPeers(RunningNode node) {
        return ring.nodes().stream()
                .filter(RunningNode::isServing)
                .flatMap(peer -> ring.peekState(peer).stream())
                .findFirst()
                .map(state -> state.ring().isMember(node.id()))
                .orElseGet(node::isMember);
    }

    /**
     * Ends the first join of a process. An exception before streaming ends {@code CassandraDaemon#setup}, and with it the
     * process. {@code StorageService#bootstrap} catches only the failures of streams.
     */
    void onJoinEnded(RunningNode node, TrackedOperation join, Outcome outcome) {
        boolean hasFailedEarly =
                outcome.failure().isPresent() && outcome.sessions().isEmpty();
        if (hasFailedEarly && node.disk().stage() != Stage.COMPLETED) {
            abort(node, outcome, Optional.of(join));
        } else {
            ring.operationTracker().end(join, outcome);
        }
    }

    /** Ends a start and its join, and in a Cassandra profile the process. No step runs between the two. */
    private void abort(RunningNode node, Outcome outcome, Optional<TrackedOperation> join) {
        int startCount = node.startCount();
        Runnable end = () -> {
            join.ifPresent(operation -> ring.operationTracker().end(operation, outcome));
            endStart(node, outcome);
        };
        if (!followsCassandra()) {
            end.run();
            return;
        }
        ring.simulation().events().schedule(0, () -> {
            if (node.isRunning() && node.startCount() == startCount) {
                end.run();
                // A test may have asked the node to replace itself in the meantime.
                if (node.isIdle()) {
                    node.exit();
                }
            }
        });
    }

    private void endStart(RunningNode node, Outcome outcome) {
        Optional.ofNullable(starts.remove(node.id()))
                .ifPresent(start -> ring.operationTracker().end(start, outcome));
    }

    private boolean followsCassandra() {
        return !ring.deployment().joinsAutomatically()
                && ring.settings().operations().topologyProtocol() == TopologyProtocol.GOSSIP;
    }
}
