package io.ringsim.operation;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Handoff;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.SessionResult;
import io.ringsim.spi.Snapshots;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * The protocol of the actor that runs one operation on a node. The actor executes its steps in order and ends with
 * exactly one outcome. The owning node sends it ring changes and receives an event for each step. All messages are
 * immutable.
 */
public interface Operation {
    /** A message for the operation's actor. */
    @API(status = API.Status.INTERNAL)
    sealed interface Command
            permits RingChanged,
                    Cancel,
                    Force,
                    DelayElapsed,
                    Streamed,
                    StoreReplied,
                    HeartbeatReplied,
                    Confirmed,
                    Superseded,
                    BootstrapTokenChosen,
                    MetadataReplied,
                    HandoffReplied,
                    SnapshotsFound,
                    RepairResponded {}

    /** Signals that the ring or the liveness of a peer has changed. The node may send it after the operation has stopped. */
    record RingChanged(RingKnowledge knowledge) implements Command, DeadLetterSuppression {}

    /** Aborts the operation. States that were already announced are not rolled back. */
    record Cancel(Failure why) implements Command {
        /** Creates a cancellation that is no node's fault. */
        public Cancel(String reason) {
            this(Failure.of(Cause.OTHER, reason));
        }

        /** {@return the details of the failure} */
        public String reason() {
            return why.reason();
        }
    }

    /**
     * Completes a node removal without waiting for outstanding confirmations, like {@code nodetool removenode force}.
     */
    enum Force implements Command {
        /** The only instance. */
        INSTANCE
    }

    /** Signals that the delay of the current step has elapsed. */
    enum DelayElapsed implements Command {
        /** The only instance. */
        INSTANCE
    }

    /** Delivers an event of the operation's stream plan. */
    record Streamed(RangeStreamer.Event event) implements Command {}

    /** Delivers the result of a maintenance command that was sent to the local store. */
    record StoreReplied(Maintenance.Result outcome) implements Command {}

    /** Delivers a peer's heartbeat from the local membership actor. */
    record HeartbeatReplied(Membership.Heartbeat heartbeat) implements Command {}

    /** The store's reply to a search for snapshots. */
    record SnapshotsFound(Snapshots.SearchOutcome outcome) implements Command {}

    /**
     * Another node began to remove the same dead node at the same time, and its announcement prevailed.
     *
     * @param coordinator the node to which the replicas now confirm
     */
    record Superseded(NodeId coordinator) implements Command {}

    /**
     * Signals that a peer has finished restoring replicas for a node removal.
     *
     * @param missing the data that the peer could not fetch
     * @param failure why the peer could not fetch it, if a node is at fault
     * @param incomplete the ranges that the peer has fetched and recorded as incomplete, because their sources lack data
     */
    record Confirmed(NodeId peer, List<MissingData> missing, Optional<Failure> failure, List<MissingData> incomplete)
            implements Command {
        /** Creates the message with an unmodifiable copy of the list. */
        public Confirmed {
            missing = List.copyOf(missing);
        }
    }

    /**
     * Delivers the bootstrap token that a member chose.
     *
     * @param token the token that splits the member's keys in half
     */
    record BootstrapTokenChosen(Token token) implements Command {}

    /** Delivers the outcome of a request to the metadata log. */
    record MetadataReplied(SchemaOutcome outcome) implements Command {}

    /** The reply to a {@link Handoff}. */
    record HandoffReplied(Handoff.Remaining remaining) implements Command {}

    /**
     * Delivers a replica's response to a repair request.
     *
     * @param sequence the sequence number of the request, used to discard stale responses
     */
    record RepairResponded(NodeId replica, int sequence, RepairResponse response) implements Command {}

    /** A replica's response to a request of a repair. */
    sealed interface RepairResponse permits Trees, Synced, ReplicaState, RepairFailure {}

    /**
     * The result of a successful validation.
     *
     * @param trees the replica's Merkle trees by table, one for each range
     */
    record Trees(SortedMap<TableId, List<MerkleTree>> trees) implements RepairResponse {
        /** Creates the response with an unmodifiable copy of the map. */
        public Trees {
            trees = Collections.unmodifiableSortedMap(new TreeMap<>(trees));
        }
    }

    /** Signals that the replica has finished syncing the mismatching ranges. */
    enum Synced implements RepairResponse {
        /** The only instance. */
        INSTANCE
    }

    /** The replica's clock, topology and purge bounds. */
    @API(status = API.Status.INTERNAL)
    record ReplicaState(Maintenance.RepairState state) implements RepairResponse {}

    /** Signals that a request failed on the replica. */
    record RepairFailure(Failure why) implements RepairResponse {}

    /** A message from a running operation to its node. */
    @API(status = API.Status.INTERNAL)
    sealed interface Report permits Event, PersistState, Filled, EndedWithProgress {}

    /** Reports the outcome like {@link Ended}, and leaves the progress of a logged change to the node's next operation. */
    @API(status = API.Status.INTERNAL)
    record EndedWithProgress(Outcome outcome, ChangeProgress progress) implements Report {}

    /** Reports that the replicas have received all data that the sources had in the ranges. */
    @API(status = API.Status.INTERNAL)
    record Filled(KeyspaceRanges ranges, List<NodeId> sources, List<NodeId> replicas) implements Report {}

    /** An event of a running operation, which its node publishes. */
    @API(status = API.Status.EXPERIMENTAL)
    sealed interface Event extends Report permits Step, Checkpoint, Streaming, Ended {}

    /**
     * Reports that the operation has asked its node to save its progress, so that the progress survives a restart.
     *
     * @param tokens the tokens that the node has, or with which it joins
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Checkpoint(List<Token> tokens) implements Event {
        /** Creates the event with an unmodifiable copy of the list. */
        public Checkpoint {
            tokens = List.copyOf(tokens);
        }
    }

    /**
     * Reports that the operation has reached a step.
     *
     * @param text the description of the step, worded like Cassandra's log line
     * @param missing the data that a logged topology change will not stream, if the step reports that; immutable
     * @param isWarning whether the text warns of a risk of the planned streams
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Step(String text, List<MissingData> missing, boolean isWarning) implements Event {
        /** Creates a step that is no warning, and reports no missing data. */
        public Step(String text) {
            this(text, List.of(), /* isWarning= */ false);
        }
    }

    /**
     * Asks the node to persist its membership state, so that the state survives a restart.
     *
     * @param done the transfers that have completed
     * @param replyTo the actor to notify of the write's result, if any
     */
    @API(status = API.Status.INTERNAL)
    record PersistState(
            NodeRecord.Stage stage,
            List<Token> tokens,
            List<Transfer> done,
            Optional<ActorRef<Maintenance.Result>> replyTo)
            implements Report {
        /** Creates the message with unmodifiable copies of the lists. */
        public PersistState {
            tokens = List.copyOf(tokens);
            done = List.copyOf(done);
        }

        /** Creates the message without requesting an acknowledgement. */
        public PersistState(NodeRecord.Stage stage, List<Token> tokens, List<Transfer> done) {
            this(stage, tokens, done, Optional.empty());
        }
    }

    /** Reports streaming progress of the operation. */
    @API(status = API.Status.EXPERIMENTAL)
    record Streaming(RangeStreamer.Event event) implements Event {}

    /** Reports that the operation has ended. Sent exactly once. */
    @API(status = API.Status.EXPERIMENTAL)
    record Ended(Outcome outcome) implements Event {}

    /**
     * The cause of a rejection or failure, by which a caller can choose a remedy. If stream sessions fail with different
     * causes, their operation reports the one that is declared first.
     */
    @API(status = API.Status.EXPERIMENTAL)
    enum Cause {
        /** The ring already has a member with the name of the joining node. */
        NAME_TAKEN,
        /** The node's CQL server cannot bind its address. */
        CANNOT_BIND,
        /** Cassandra 5.0 does not resume a failed join unless {@code cassandra.reset_bootstrap_progress} is set. */
        RESUME_DISABLED,
        /** A join must wait until another node has joined, left or moved. */
        RANGES_MOVING,
        /** A node of the request is not a member of the ring. */
        NOT_A_MEMBER,
        /** The joining node is a member. */
        ALREADY_A_MEMBER,
        /** A node that the operation needs is down. */
        NODE_DOWN,
        /** The node to remove or replace is alive. */
        NODE_ALIVE,
        /** Another node has the token. */
        TOKEN_TAKEN,
        /** Another topology change is in progress. */
        CONCURRENT_CHANGE,
        /** Too few nodes would remain. */
        TOO_FEW_NODES,
        /** A range has no replica to stream from. */
        NO_SOURCE,
        /** An argument of the request does not fit the ring or its schema. */
        INVALID_REQUEST,
        /** The state of the node does not allow the operation, as when it is running another one. */
        WRONG_STATE,
        /** The metadata log did not accept or confirm the change, as when no majority of its voters responds. */
        METADATA_REJECTED,
        /** A node has a corrupt SSTable, or has lost data to one. A repair restores the data. */
        CORRUPT_REPLICA,
        /** Too few replicas hold some keys completely. Restore the files, or accept the loss with {@link Repair#withForce}. */
        NO_HEALTHY_REPLICA,
        /** The disk of a node is full. */
        DISK_FULL,
        /** The disk of a node rejects reads or writes, or does not respond. */
        DISK_FAILED,
        /** A streamed file arrived corrupt, and no retry was left. */
        CORRUPT_TRANSFER,
        /** A stream session made no progress, although its ends could reach each other. */
        STALLED,
        /** A node did not respond, or its connection was lost. */
        UNREACHABLE,
        /** The ends of a stream session disagree about the replicas of a range. */
        RING_MISMATCH,
        /** A change has taken effect, but some replicas have not received their data. */
        MISSING_DATA,
        /** Any other cause, or none. */
        OTHER
    }

    /**
     * The reason why an operation failed or was rejected. Immutable.
     *
     * @param cause the kind of failure, which determines the remedy
     * @param nodes the nodes at fault, the likeliest first, as an unmodifiable list; empty if no node is. A node cannot
     *     tell a dead peer from a broken link, so it lists both ends. A simulation narrows this to the nodes that were down.
     * @param reason the details, such as files and tokens, for logs and for people; no code may depend on the text
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Failure(Cause cause, List<NodeId> nodes, String reason) {
        /** Creates the failure with an unmodifiable copy of the list. */
        public Failure {
            nodes = List.copyOf(nodes);
        }

        /** {@return a failure that is the fault of the given nodes} */
        public static Failure of(Cause cause, String reason, NodeId... nodes) {
            return new Failure(cause, List.of(nodes), reason);
        }

        /** {@return a copy with other details} */
        public Failure withReason(String details) {
            return new Failure(cause, nodes, details);
        }
    }

    /** The result of an operation: completed, failed or rejected. Immutable. */
    @API(status = API.Status.EXPERIMENTAL)
    sealed interface Outcome permits Completed, Failed, Refused {
        /** {@return the results of the operation's stream sessions in order of completion, as an unmodifiable list} */
        default List<SessionResult> sessions() {
            return List.of();
        }

        /** {@return why the operation did not fully succeed, or an empty string if it did} */
        String reason();

        /** {@return the kind of the {@link #reason}} */
        default Cause cause() {
            return failure().map(Failure::cause).orElse(Cause.OTHER);
        }

        /** {@return why the operation failed or was rejected, or empty if it completed} */
        default Optional<Failure> failure() {
            return Optional.empty();
        }
    }

    /**
     * The outcome of an operation that made the requested change.
     *
     * @param sessions the results of the stream sessions, in order of completion
     * @param missing the data that did not reach its new replicas; Cassandra also completes in this case and only logs
     *     the problem
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Completed(List<SessionResult> sessions, List<MissingData> missing) implements Outcome {
        /** Creates the outcome with unmodifiable copies of the lists. */
        public Completed {
            sessions = List.copyOf(sessions);
            missing = List.copyOf(missing);
        }

        /**
         * Creates an outcome without missing data.
         *
         * @param sessions the results of the stream sessions, in order of completion
         */
        public Completed(List<SessionResult> sessions) {
            this(sessions, List.of());
        }

        @Override
        public String reason() {
            return missing.stream().map(MissingData::toString).collect(Collectors.joining("; "));
        }
    }

    /**
     * The outcome of an operation that started but could not finish. The node stays in the state that it announced.
     * Most operations can be resumed by requesting them again.
     *
     * @param sessions the results of the stream sessions, in order of completion
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Failed(Failure why, List<SessionResult> sessions) implements Outcome {
        /** Creates the outcome with an unmodifiable copy of the list. */
        public Failed {
            sessions = List.copyOf(sessions);
        }

        /**
         * Creates an outcome with the cause {@link Cause#OTHER}.
         *
         * @param reason why the operation failed
         * @param sessions the results of the stream sessions, in order of completion
         */
        public Failed(String reason, List<SessionResult> sessions) {
            this(Cause.OTHER, reason, sessions);
        }

        /** Creates an outcome without a node at fault. */
        public Failed(Cause cause, String reason, List<SessionResult> sessions) {
            this(Failure.of(cause, reason), sessions);
        }

        @Override
        public String reason() {
            return why.reason();
        }

        @Override
        public Optional<Failure> failure() {
            return Optional.of(why);
        }
    }

    /** The outcome of an operation that was rejected before it started. Nothing has changed. */
    @API(status = API.Status.EXPERIMENTAL)
    record Refused(Failure why) implements Outcome {
        /**
         * Creates an outcome with the cause {@link Cause#OTHER}.
         *
         * @param reason why the operation was rejected
         */
        public Refused(String reason) {
            this(Cause.OTHER, reason);
        }

        /** Creates an outcome without a node at fault. */
        public Refused(Cause cause, String reason) {
            this(Failure.of(cause, reason));
        }

        @Override
        public String reason() {
            return why.reason();
        }

        @Override
        public Optional<Failure> failure() {
            return Optional.of(why);
        }
    }
}
