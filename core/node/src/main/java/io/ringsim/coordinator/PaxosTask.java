package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.coordinator.StorageMessage.Accepted;
import io.ringsim.coordinator.StorageMessage.Commit;
import io.ringsim.coordinator.StorageMessage.Committed;
import io.ringsim.coordinator.StorageMessage.PaxosRequest;
import io.ringsim.coordinator.StorageMessage.Prepare;
import io.ringsim.coordinator.StorageMessage.Promised;
import io.ringsim.coordinator.StorageMessage.Propose;
import io.ringsim.coordinator.StorageMessage.Refused;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles one Paxos request on a replica: loads the partition's Paxos state, updates it, and responds once the new
 * state is stored.
 *
 * <p>Each node writes its state to a column of its own name. Streaming can therefore add the states of former replicas
 * without overwriting it. A loss of data starts a new column, because it may include the commits that the
 * earlier state records as applied.
 */
final class PaxosTask {

    /**
     * The minimum TTL of the Paxos state, which otherwise expires after the table's gc grace period. The state must
     * expire, because repeating an older commit could bring back a deleted row. [db/SystemKeyspace.paxosTtlSec]
     */
    private static final Duration STATE_TTL_MIN = Duration.ofHours(3);

    private static final int MAX_STATE_BYTES = 256 << 20;
    private static final WireCodec CODEC = new WireCodec(MAX_STATE_BYTES);

    /** A coordinator's Paxos request, with a reply callback that runs on the task's actor. */
    record Invocation(PaxosRequest request, Consumer<StorageMessage.Response> reply) {
        PartitionId partitionId() {
            return new PartitionId(request.table(), request.key());
        }
    }

    /** Gives the codec the type of the proposed values. */
    private record Stored(PaxosState<Mutation> state) {}

    /**
     * Converts the states of one node to cell values and back. A phase of a round usually reads the state that was
     * written last, which then needs no decoding. Thread-safe.
     */
    static final class StateCodec {
        private record Encoded(PaxosState<Mutation> state, Bytes value) {}

        private volatile @Nullable Encoded last;

        private Bytes write(PaxosState<Mutation> state) {
            var value = Bytes.wrap(CODEC.write(new Stored(state)));
            last = new Encoded(state, value);
            return value;
        }

        private PaxosState<Mutation> read(Bytes value) {
            var cached = last;
            if (cached != null && cached.value().equals(value)) {
                return cached.state();
            }
            try {
                return CODEC.read(Stored.class, value.toArray()).state();
            } catch (UnreadableException e) {
                throw new IllegalStateException("cannot deserialize the stored Paxos state: " + e.getMessage(), e);
            }
        }
    }

    /** The step that follows a successful write to the store. */
    private interface Next {
        Behavior<Event> begin();
    }

    private sealed interface Event {}

    private record ReadFinished(LocalStore.ReadOutcome outcome) implements Event {}

    private record WriteFinished(LocalStore.ApplyOutcome outcome) implements Event {}

    private final ActorContext<Event> context;
    private final ActorRef<LocalStore.Command> store;
    private final NodeId self;
    private final StateCodec codec;
    private final PartitionId partitionId;
    private final Invocation invocation;
    private final ActorRef<? super Coordinator.PartitionTaskEnded> ended;
    private final int ttlSeconds;
    private Bytes column = Bytes.EMPTY;
    private long stateTimestamp;
    private boolean hasTriedToCreateTable;
    private boolean isUpdateSkipped;

    /** The state before and after the request, and the writes that the store has applied. Only assertions use them. */
    private PaxosState<Mutation> stateBefore = PaxosState.initial();

    private PaxosState<Mutation> stateAfter = PaxosState.initial();
    private int appliedWrites;

    private PaxosTask(
            ActorContext<Event> context,
            Coordinator.Setup node,
            StateCodec codec,
            Invocation invocation,
            Duration gcGrace,
            ActorRef<? super Coordinator.PartitionTaskEnded> ended) {
        this.ttlSeconds = (int) Math.max(gcGrace.toSeconds(), STATE_TTL_MIN.toSeconds());
        this.context = context;
        this.store = node.store();
        this.self = node.self();
        // A node that lost its disk may get its former state back by streaming. Timestamps start at the generation, so
        // that the states written from now on win over that former state.
        this.stateTimestamp = (long) node.generation().getAsInt() << Integer.SIZE;
        this.codec = codec;
        this.partitionId = invocation.partitionId();
        this.invocation = invocation;
        this.ended = ended;
    }

    static Behavior<?> create(
            Coordinator.Setup node,
            StateCodec codec,
            Invocation invocation,
            Duration gcGrace,
            ActorRef<? super Coordinator.PartitionTaskEnded> ended) {
        return Behaviors.<Event>setup(context -> {
            var task = new PaxosTask(context, node, codec, invocation, gcGrace, ended);
            return AssertionGuard.around(task.loadingState(), reason -> task.reject(new Rejection.Other(reason)));
        });
    }

    /**
     * Returns the clustering of the row that holds the state. Each incarnation of a table has its own row, so a
     * proposal from before a drop or truncation is never completed.
     */
    private Bytes stateClustering() {
        return LocalStore.paxosRow(partitionId.table());
    }

    /** Reads the partition's Paxos state from the local store. */
    private Behavior<Event> loadingState() {
        store.tell(new LocalStore.Read(
                PartitionQuery.forClusterings(LocalStore.PAXOS.id(), partitionId.key(), List.of(stateClustering())),
                context.messageAdapter(LocalStore.ReadOutcome.class, ReadFinished::new)));
        return Behaviors.receive(Event.class)
                .onMessage(ReadFinished.class, finished -> onStateRead(finished.outcome()))
                .build();
    }

    /** Continues with the stored state. After a first rejection, creates the Paxos table, which may not exist yet. */
    private Behavior<Event> onStateRead(LocalStore.ReadOutcome outcome) {
        if (outcome instanceof LocalStore.Rows rows) {
            column = Bytes.utf8(self.value() + rows.lossSuffix());
            return decide(restoreState(rows.partition()));
        }
        return hasTriedToCreateTable ? reject(((LocalStore.Refused) outcome).reason()) : creatingTable();
    }

    /** Waits for the Paxos table to be created, then retries the read. */
    private Behavior<Event> creatingTable() {
        hasTriedToCreateTable = true;
        store.tell(new LocalStore.DefineTables(
                List.of(),
                List.of(LocalStore.PAXOS),
                context.messageAdapter(LocalStore.ApplyOutcome.class, WriteFinished::new)));
        return Behaviors.receive(Event.class)
                .onMessage(WriteFinished.class, written -> loadingState())
                .build();
    }

    /** Merges this node's stored state with the streamed states, and remembers the result and its newest timestamp. */
    private PaxosState<Mutation> restoreState(Partition partition) {
        var localState = PaxosState.<Mutation>initial();
        var streamed = PaxosState.<Mutation>initial();
        var storedStates = new ArrayList<PaxosState<Mutation>>();
        for (var row : partition.rows()) {
            for (var cell : row.cells()) {
                stateTimestamp = Math.max(stateTimestamp, cell.timestamp());
                var state = cell.isTombstone() ? PaxosState.<Mutation>initial() : codec.read(cell.value());
                storedStates.add(state);
                if (cell.column().equals(column)) {
                    localState = state;
                } else {
                    streamed = streamed.adopt(state);
                }
            }
        }
        stateBefore = localState.adopt(streamed);
        Assertion.PAXOS_STATE_IS_MERGED.require(
                storedStates.stream().allMatch(part -> includes(stateBefore, part)),
                "%s has lost a vote",
                partitionId.key());
        return stateBefore;
    }

    /** Returns whether a state has the promise and the proposals of another, or later ones. */
    private static boolean includes(PaxosState<Mutation> state, PaxosState<Mutation> other) {
        if (promisedMicros(other) > promisedMicros(state)) {
            return false;
        }
        return Stream.concat(other.accepted().stream(), other.committed().stream())
                .noneMatch(
                        proposal -> proposal.isLaterThan(state.accepted()) && proposal.isLaterThan(state.committed()));
    }

    private static long promisedMicros(PaxosState<Mutation> state) {
        return state.promised().map(Ballot::micros).orElse(0L);
    }

    /** Asserts that a granted vote breaks no earlier promise, and that the state with the vote has been stored. */
    private void requireVote(Ballot ballot, Optional<Proposal<Mutation>> accepted) {
        var promised = stateBefore.promised().orElse(ballot);
        boolean isAllowed = ballot.equals(promised) || ballot.micros() > promised.micros();
        Assertion.REPLICA_KEEPS_PROMISES.require(
                isAllowed, "%s follows %s for %s", ballot, promised, partitionId.key());
        requireStored(
                /* expectedWrites= */ 1,
                stateAfter.equals(new PaxosState<>(Optional.of(ballot), accepted, stateBefore.committed())));
    }

    private void requireStored(int expectedWrites, boolean isInState) {
        Assertion.VOTE_IS_STORED_FIRST.require(
                appliedWrites == expectedWrites && isInState, "the state of %s lacks the response", partitionId.key());
    }

    private Behavior<Event> decide(PaxosState<Mutation> state) {
        var request = invocation.request();
        if (request instanceof Prepare prepare) {
            boolean granted = state.allows(prepare.ballot());
            var response = new Promised(prepare.id(), prepare.ballot(), granted, state);
            return granted ? persist(state.promise(prepare.ballot()), response) : end(response);
        }
        if (request instanceof Propose propose) {
            var ballot = propose.proposal().ballot();
            boolean granted = state.allows(ballot);
            var response = new Accepted(propose.id(), ballot, granted, state.promised());
            return granted ? persist(state.accept(propose.proposal()), response) : end(response);
        }
        var commit = (Commit) request;
        Next persistCommit = () -> persist(
                state.commit(commit.proposal()),
                new Committed(commit.id(), commit.proposal().ballot(), !isUpdateSkipped));
        var update = commit.proposal().value();
        return update.isPresent() ? apply(update.get(), persistCommit) : persistCommit.begin();
    }

    private Behavior<Event> persist(PaxosState<Mutation> state, StorageMessage.Response response) {
        Probe.PAXOS_APPLIED.reachIf(response instanceof Committed);
        stateAfter = state;
        long now = Clock.of(context.getSystem()).instant().getEpochSecond();
        var cell = Cell.expiring(column, stateTimestamp + 1, ttlSeconds, now, codec.write(state));
        var write =
                Mutation.of(LocalStore.PAXOS.id(), Partition.of(partitionId.key(), Row.of(stateClustering(), cell)));
        return apply(write, () -> end(response));
    }

    /** Applies a mutation to the local store and waits for the acknowledgement. */
    private Behavior<Event> apply(Mutation write, Next next) {
        store.tell(
                new LocalStore.Apply(write, context.messageAdapter(LocalStore.ApplyOutcome.class, WriteFinished::new)));
        return Behaviors.receive(Event.class)
                .onMessage(WriteFinished.class, finished -> {
                    if (finished.outcome() instanceof LocalStore.Refused refused) {
                        // An old commit is recorded all the same, or it would be repeated for ever.
                        isUpdateSkipped = refused.reason() instanceof Rejection.WriteTooOld;
                        if (!isUpdateSkipped) {
                            return reject(refused.reason());
                        }
                    }
                    appliedWrites++;
                    return next.begin();
                })
                .build();
    }

    private Behavior<Event> reject(Rejection reason) {
        return end(new Refused(invocation.request().id(), reason));
    }

    /** Asserts that the stored state justifies a response. */
    private void requireJustified(StorageMessage.Response response) {
        if (response instanceof Promised vote && vote.granted()) {
            requireVote(vote.ballot(), vote.state().accepted());
        } else if (response instanceof Accepted vote && vote.granted()) {
            requireVote(vote.ballot(), Optional.of(((Propose) invocation.request()).proposal()));
        } else if (response instanceof Committed) {
            var agreed = ((Commit) invocation.request()).proposal();
            int expectedWrites = agreed.value().isPresent() ? 2 : 1; // the update, if any, and the state
            requireStored(
                    expectedWrites, includes(stateAfter, stateBefore) && !agreed.isLaterThan(stateAfter.committed()));
        }
    }

    private Behavior<Event> end(StorageMessage.Response response) {
        requireJustified(response);
        invocation.reply().accept(response);
        ended.tell(new Coordinator.PartitionTaskEnded(partitionId));
        return Behaviors.stopped();
    }
}
