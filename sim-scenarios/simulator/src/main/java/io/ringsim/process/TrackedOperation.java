package io.ringsim.process;

import io.ringsim.operation.Alter;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.Operation.Refused;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.Request;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A handle to an operation requested from a node. It is updated as the simulation runs, and remains valid after the
 * operation has ended. Not thread-safe.
 */
public final class TrackedOperation {
    private final OperationKind kind;
    private final Optional<Request> request;
    private final NodeId node;
    private final Duration startedAt;
    private final TopologyProtocol protocol;
    private final StreamTotals progress = new StreamTotals();
    private final List<String> warnings = new ArrayList<>();
    private boolean wasInterrupted;
    private boolean isAutomatic;
    private boolean isSurvey;
    private String step = "";
    private Duration endedAt = Duration.ZERO;
    private @Nullable Outcome outcome;

    TrackedOperation(
            OperationKind kind, NodeId node, Optional<Request> request, Duration startedAt, TopologyProtocol protocol) {
        this.kind = kind;
        this.node = node;
        this.request = request;
        this.startedAt = startedAt;
        this.protocol = protocol;
    }

    private static TrackedOperation create(
            RunningRing ring, OperationKind kind, NodeId node, Optional<Request> request) {
        return new TrackedOperation(
                kind, node, request, ring.now(), ring.settings().operations().topologyProtocol());
    }

    static TrackedOperation of(RunningRing ring, Request request) {
        return create(ring, request.kind(), request.node(), Optional.of(request));
    }

    static TrackedOperation automatic(RunningRing ring, Request request) {
        var operation = of(ring, request);
        operation.isAutomatic = true;
        return operation;
    }

    /**
     * {@return whether the node has begun the operation by itself} A host retries a join until it succeeds, and a
     * Cassandra node repeats an unfinished join at each start.
     */
    public boolean isAutomatic() {
        return isAutomatic;
    }

    static TrackedOperation withoutRequest(RunningRing ring, OperationKind kind, NodeId node) {
        return create(ring, kind, node, Optional.empty());
    }

    /** {@return whether this is the start of a process} */
    public boolean isStart() {
        return kind == OperationKind.START;
    }

    /** {@return whether this is a join in write survey mode, whose completion does not make its node a member} */
    public boolean isSurvey() {
        return isSurvey;
    }

    void markSurvey() {
        isSurvey = true;
    }

    /** {@return whether this is an orderly restart} */
    public boolean isRestart() {
        return kind == OperationKind.RESTART;
    }

    /**
     * Creates an operation that was rejected before it reached a node.
     *
     * @return an operation that is already done
     */
    public static TrackedOperation refused(OperationKind kind, NodeId node, RunningRing ring, Refused refusal) {
        var operation = withoutRequest(ring, kind, node);
        operation.end(refusal, ring.now());
        return operation;
    }

    /** Describes the last step reached, for the end of a message. */
    public String describeStep() {
        return step.isEmpty() ? "it has reached no step" : step;
    }

    /** Describes the step and the open streams that a running operation waits for. */
    public String describeWait() {
        var open = progress.describeOpenSessions();
        return this
                + (step.isEmpty() ? " waits for its node to accept the request" : " is at step '" + step + "'")
                + (open.isEmpty() ? "" : ", and waits for its streams with " + String.join(", ", open));
    }

    /** Returns the other node that this operation has removed or replaced. */
    Optional<NodeId> evictedNode() {
        if (request.isEmpty() || !isCompleted() || isSurvey) {
            return Optional.empty();
        }
        return request.get().isRunByAnotherNode()
                ? Optional.of(node)
                : deadNode().filter(dead -> !dead.equals(node));
    }

    @Override
    public String toString() {
        return kind + " " + node;
    }

    /** {@return the operation's name, as in {@link Request#name}} */
    public String name() {
        return kind.toString();
    }

    /** {@return the operation's kind, which it has even if it was refused before it had a request} */
    public OperationKind kind() {
        return kind;
    }

    /** {@return whether the operation's request is of the given type} */
    public boolean hasRequestType(Class<? extends Request> type) {
        return request.filter(type::isInstance).isPresent();
    }

    /** Returns the request, if the operation has one of that type. */
    public <R extends Request> Optional<R> request(Class<R> type) {
        return request.filter(type::isInstance).map(type::cast);
    }

    /** {@return whether the operation has a request, and its kind has the given effect} */
    public boolean hasEffect(Effect effect) {
        return request.isPresent() && kind.has(effect, protocol);
    }

    /** {@return whether the operation is of a kind that can change replica placement: neither maintenance nor a start or restart} */
    public boolean movesRanges() {
        boolean isJoinOfMember = kind == OperationKind.JOIN && request.isEmpty();
        return !kind.has(Effect.MAINTENANCE) && !isRestart() && !isStart() && !isJoinOfMember;
    }

    /** Returns whether this is a replacement or removal that has reported missing data on a replica. */
    boolean hasLeftIncomplete(NodeId replica) {
        return request.flatMap(Request::deadNode).isPresent()
                && outcome().orElse(null) instanceof Operation.Completed completed
                && completed.missing().stream().anyMatch(data -> data.replica().equals(replica));
    }

    /** {@return whether this is a completed repair of all the node's data} */
    public boolean hasRepaired() {
        return isCompleted() && request.equals(Optional.of(new Repair(node, RepairOptions.ALL)));
    }

    /** {@return whether this is a completed repair of the node's ranges or primary ranges of a keyspace, on all replicas} */
    public boolean hasRepaired(String keyspace) {
        var options = request(Repair.class).map(Repair::options).orElse(null);
        if (options == null || !isCompleted() || options.isPreview()) {
            return false;
        }
        boolean coversKeyspace =
                options.keyspaces().isEmpty() || options.keyspaces().contains(keyspace);
        boolean coversAllReplicas =
                options.datacenters().isEmpty() && options.hosts().isEmpty();
        return coversKeyspace && coversAllReplicas && options.start().isEmpty();
    }

    /** {@return whether the operation's node has the given status once the operation has completed} */
    public boolean leadsTo(Status status) {
        return request.map(Request::statuses)
                .filter(statuses -> !statuses.isEmpty() && statuses.get(statuses.size() - 1) == status)
                .isPresent();
    }

    /** Returns whether the streams that a node reports for a request belong to this operation. */
    public boolean ownsStreamsOf(Request reported) {
        return request.filter(own -> own.ownsStreamsOf(reported)).isPresent();
    }

    /** {@return the dead member that the operation replaces or removes, if any} */
    public Optional<NodeId> deadNode() {
        return request.flatMap(Request::deadNode);
    }

    /** {@return the node that the operation applies to} For a removal this is the dead node, not the coordinator. */
    public NodeId node() {
        return node;
    }

    /** {@return the virtual time at which the operation was requested} */
    public Duration startedAt() {
        return startedAt;
    }

    /** {@return the virtual time at which the operation ended, or empty while it is running} */
    public Optional<Duration> endedAt() {
        return outcome == null ? Optional.empty() : Optional.of(endedAt);
    }

    /** {@return whether the operation has ended, with any outcome} */
    public boolean isDone() {
        return outcome != null;
    }

    /** {@return whether the operation has not been refused, and so may have changed the ring} */
    public boolean hasBegun() {
        return !(outcome instanceof Refused);
    }

    /**
     * {@return whether the node that ran the operation stopped before the operation ended} Such an operation counts as
     * failed, although it may already have changed the ring.
     */
    public boolean wasInterrupted() {
        return wasInterrupted;
    }

    void markInterrupted() {
        wasInterrupted = true;
    }

    /** {@return whether the operation has completed, even with data missing} */
    public boolean isCompleted() {
        return outcome instanceof Completed;
    }

    /** {@return the outcome, or empty while the operation is running} */
    public Optional<Outcome> outcome() {
        return Optional.ofNullable(outcome);
    }

    /** {@return the description of the last step reached, or an empty string before the first step} */
    public String step() {
        return step;
    }

    /** {@return the warnings that the node has logged about the planned streams, as an unmodifiable list} */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** {@return a text such as {@code decommission n4} or {@code alter shop}} */
    public String label() {
        return request(Alter.class)
                .map(alter -> kind + " " + alter.keyspace().orElse("keyspaces"))
                .orElseGet(this::toString);
    }

    /** {@return the live progress of the operation's streams} */
    public StreamTotals progress() {
        return progress;
    }

    void onEvent(Duration now, Operation.Event event) {
        if (event instanceof Operation.Step reached) {
            step = reached.text();
            if (reached.isWarning()) {
                warnings.add(step);
            }
        } else if (event instanceof Operation.Streaming streaming) {
            progress.add(now, streaming.event());
        }
    }

    void end(Outcome result, Duration now) {
        outcome = result;
        endedAt = now;
    }

    /** {@return whether the operation can affect a keyspace} Only an alter of another keyspace cannot. */
    public boolean affectsKeyspace(String keyspace) {
        return request(Alter.class)
                .flatMap(Alter::keyspace)
                .map(keyspace::equals)
                .orElse(true);
    }
}
