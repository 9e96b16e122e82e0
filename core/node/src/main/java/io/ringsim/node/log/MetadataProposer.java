package io.ringsim.node.log;

import static java.util.Objects.requireNonNull;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataMessage.Commit;
import io.ringsim.metadata.MetadataMessage.Confirm;
import io.ringsim.metadata.MetadataMessage.FromVoter;
import io.ringsim.metadata.MetadataMessage.Prepare;
import io.ringsim.metadata.MetadataMessage.Promise;
import io.ringsim.metadata.MetadataMessage.Propose;
import io.ringsim.metadata.MetadataMessage.Reject;
import io.ringsim.metadata.MetadataMessage.ToVoter;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.Proposal;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's requests to the metadata log, one at a time, on the node's actor. Any node may propose; there is no leader.
 *
 * <p>A change has the phases of a conditional write: prepare, propose and commit. If a voter has accepted an earlier
 * proposal, that proposal may already have been chosen, so it is completed first. The change is then computed again from
 * the newest entry, so of two concurrent changes the second sees the first.
 *
 * <p>A request fails after 8 s, or after 1 s if the failure detector already sees no majority. Ballots are taken
 * from the clock. After a rejection, the proposer continues above the ballot that the voter has promised, so a node
 * with a slow clock can still propose.
 *
 * <p>A request is queued as a <em>task</em>. A task takes one or more <em>rounds</em>, each with a new ballot, and each
 * round consists of <em>phases</em> that wait for a majority of the voters. See {@link RunningTask} and {@link
 * VotingPhase} for their state.
 */
final class MetadataProposer {
    /** The timeout of a request. It is below the 10 s after which cqlsh and most drivers give up. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** The timeout while the failure detector sees no majority. The voters are still asked, because it may be wrong. */
    private static final Duration MINORITY_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RESEND_INTERVAL = Duration.ofMillis(500);
    private static final int BACKOFF_MILLIS = 20;
    private static final int BACKOFF_MILLIS_MAX = 500;

    enum Timer implements MetadataLog.Event {
        RESEND,
        BACKOFF_ELAPSED,
        TIMED_OUT
    }

    record PushTimedOut(long number) implements MetadataLog.Event {}

    /** What a task asks of the voters. */
    enum Kind {
        /** Proposes an entry unless the change has no effect. */
        CHANGE,
        /** Proposes an entry in any case, to decide a proposal that its proposer has abandoned. */
        DECIDE,
        /** Proposes nothing, and only checks that a majority has the newest entry of this node. */
        CONFIRM
    }

    /** The receiver of a task's result. */
    interface Callback {
        /**
         * Reports success.
         *
         * @param entry the newest entry
         * @param isChanged whether the task added an entry
         */
        void onSuccess(ClusterMetadata entry, boolean isChanged);
    }

    /** A queued request. Exactly one of {@code callback} and {@code onFailure} receives its result. */
    record Task(
            Kind kind, UnaryOperator<ClusterMetadata> change, Callback callback, Consumer<SchemaOutcome> onFailure) {}

    private final MetadataLog.Setup setup;
    private final NodeId self;
    private final MetadataLog.Local local;
    private final Consumer<ClusterMetadata> learner;
    private final EntryPushes pushes;
    private final Deque<Task> queuedTasks = new ArrayDeque<>();

    /** The running task, or null between tasks. */
    private @Nullable RunningTask running;

    /** The phase that waits for answers; null while the proposer is idle, backing off or waiting for its first entry. */
    private @Nullable VotingPhase phase;

    /** Created at the first backoff. */
    private @Nullable Randomness backoffRandom;

    private Ballot ballot;

    /** Numbers the tasks and pushes. The generation in the upper half makes the numbers unique across restarts. */
    private long sequenceNumber;

    MetadataProposer(MetadataLog.Setup setup, EntryPushes pushes, Consumer<ClusterMetadata> learner) {
        this.pushes = pushes;
        this.setup = setup;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.learner = learner;
        this.sequenceNumber = (long) local.record().generation() << Integer.SIZE;
        this.ballot = new Ballot(/* micros= */ 0, self, sequenceNumber);
    }

    /**
     * Proposes a change that no client has requested.
     *
     * @param onEnd runs after success or failure
     */
    void propose(Kind kind, UnaryOperator<ClusterMetadata> change, Runnable onEnd) {
        enqueue(new Task(kind, change, (entry, isChanged) -> onEnd.run(), failure -> onEnd.run()));
    }

    /** Reports whether a majority of the voters has this node's history. */
    void confirm(Consumer<Boolean> onEnd) {
        enqueue(new Task(
                Kind.CONFIRM,
                UnaryOperator.identity(),
                (entry, isChanged) -> onEnd.accept(true),
                failure -> onEnd.accept(false)));
    }

    /** Queues a task, and begins it at once if no other task is running or queued. */
    void enqueue(Task task) {
        boolean isIdle = running == null && queuedTasks.isEmpty();
        queuedTasks.add(task);
        if (isIdle) {
            beginNextTask();
        }
    }

    private void beginNextTask() {
        running = new RunningTask(queuedTasks.remove(), self, newChangeId());
        boolean seesMajority = newestEntry().stream()
                .allMatch(entry -> entry.hasMajority(local.knowledge().alive(self)));
        setup.mailbox().startSingleTimer(Timer.TIMED_OUT, seesMajority ? TIMEOUT : MINORITY_TIMEOUT);
        startRound();
    }

    /**
     * Generates the random id of a change. The time is part of the seed, because a node that was restored from a backup
     * repeats its sequence numbers.
     */
    long newChangeId() {
        var system = setup.context().getSystem();
        sequenceNumber++;
        var streamName =
                "change " + self + " " + sequenceNumber + " " + Clock.of(system).instant();
        return Randomness.of(system, streamName).nextLong();
    }

    private Optional<ClusterMetadata> newestEntry() {
        return local.metadata().committed();
    }

    /**
     * Starts a round of the running task on the newest entry, or ends the task if that entry already decides it. A node
     * without any entry waits until it has fetched one.
     */
    private void startRound() {
        phase = null;
        var task = running;
        var base = newestEntry().orElse(null);
        if (task == null || base == null) {
            return;
        }
        if (task.isIncludedIn(base)) {
            endTask(() -> task.reportSuccess(base, /* isChanged= */ true));
            return;
        }
        if (task.hasProposed() && task.proposedEpoch() <= base.epoch()) {
            // The epoch is decided. Another change has won it, unless the history is too short to show the winner.
            if (base.epoch() - task.proposedEpoch() >= LogHistory.LINKS_MAX) {
                endTask(() -> task.reportFailure(task.unknownOutcome(base, /* accepted= */ List.of())));
                return;
            }
            Probe.PROPOSAL_SUPERSEDED.reach();
            task.onSuperseded();
        }
        if (local.record().stage() == NodeRecord.Stage.REMOVED) {
            fail(task, task.refusal(self + " was removed from the ring"));
            return;
        }
        if (task.hasNoEffectOn(base)) {
            endTask(() -> task.reportSuccess(base, /* isChanged= */ false));
            return;
        }
        ballot = nextBallot();
        startPhase(
                task,
                base,
                switch (task.kind()) {
                    case CHANGE, DECIDE -> new Prepare(base.history().newest(), ballot);
                    case CONFIRM -> new Confirm(base.history().newest(), ballot);
                });
    }

    private Ballot nextBallot() {
        var now = Clock.of(setup.context().getSystem()).instant();
        long micros = TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + TimeUnit.NANOSECONDS.toMicros(now.getNano());
        return new Ballot(Math.max(micros, ballot.micros() + 1), self, sequenceNumber);
    }

    private void startPhase(RunningTask task, ClusterMetadata base, ToVoter request) {
        request.carriedEntry().ifPresent(task::onSent);
        phase = new VotingPhase(base, request, new TreeMap<>());
        sendToSilentVoters(phase);
    }

    /** Sends the request to the voters that have not answered it, and schedules the next attempt. */
    private void sendToSilentVoters(VotingPhase current) {
        for (var voter : current.base().voterNames()) {
            if (!current.answers().containsKey(voter)) {
                setup.send(voter, current.request());
            }
        }
        setup.mailbox().startSingleTimer(Timer.RESEND, RESEND_INTERVAL);
    }

    /** Records the answer of a voter, and takes the next step once a majority has agreed. */
    void onAnswer(NodeId voter, FromVoter answer) {
        var current = phase;
        if (current == null || !answer.ballot().equals(ballot)) {
            return;
        }
        var task = requireNonNull(running);
        if (answer instanceof MetadataMessage.Abstain abstain) {
            task.recordAbstention(voter, abstain.reason());
            return;
        }
        task.clearAbstention(voter);
        if (answer instanceof Reject reject) {
            backOff(task, reject.promised());
            return;
        }
        // A late promise has the same ballot as the proposal, but does not accept it.
        if (answer instanceof Promise && current.request() instanceof Propose) {
            return;
        }
        current.answers().put(voter, answer);
        if (!current.hasMajority()) {
            return;
        }
        if (current.request() instanceof Prepare) {
            onPromised(task, current);
        } else if (current.request() instanceof Propose propose) {
            onChosen(task, current.base(), propose.proposal().value().orElseThrow());
        } else {
            endTask(() -> task.reportSuccess(current.base(), /* isChanged= */ false));
        }
    }

    /** Proposes the entry that a voter has already accepted, or else a new entry with the task's change. */
    private void onPromised(RunningTask task, VotingPhase prepare) {
        var base = prepare.base();
        var entry = prepare.latestAcceptedEntry().orElseGet(() -> task.nextEntry(base, setup.nowSeconds()));
        if (!prepare.checkProposal(entry, ballot, setup.settings().emptyView())) {
            fail(task, task.refusal("internal error: " + self + " computed an invalid entry; see its log"));
            return;
        }
        task.onProposing(entry);
        Probe.ENTRY_PROPOSED.reach();
        Probe.PROPOSAL_ADOPTED.reachIf(task.proposedEpoch() != entry.epoch());
        startPhase(task, base, new Propose(base.history().newest(), new Proposal<>(ballot, Optional.of(entry))));
    }

    /**
     * Fails the running task. If its change was chosen or can still be chosen, the only truthful outcome is a timeout,
     * because all other failures promise that nothing was changed. An assertion enforces this.
     */
    private void fail(RunningTask task, SchemaOutcome outcome) {
        boolean mayBeChosen = newestEntry().filter(task::mayBeChosen).isPresent();
        boolean isTruthful = Assertion.UNAVAILABLE_NEVER_APPLIED.check(
                !mayBeChosen || outcome instanceof SchemaOutcome.TimedOut,
                "%s proposed it, but reports %s",
                self,
                outcome);
        endTask(() -> task.reportFailure(
                isTruthful ? outcome : task.unknownOutcome(newestEntry().orElseThrow(), /* accepted= */ List.of())));
    }

    /**
     * Sends a chosen entry to the live nodes and to the voters that are marked down, and then learns it. For the running
     * task's own schema change, the live nodes are skipped, because {@link MetadataRequestHandler#publish} sends them
     * the entry afterwards.
     */
    private void onChosen(RunningTask task, ClusterMetadata base, ClusterMetadata entry) {
        boolean isPublishedLater = task.isIncludedIn(entry) && !entry.schema().equals(base.schema());
        var nodes =
                new TreeSet<>(isPublishedLater ? List.of() : local.knowledge().up());
        nodes.addAll(base.voterNames().stream()
                .filter(local.knowledge().alive(self).negate())
                .toList());
        nodes.forEach(node -> setup.send(node, new Commit(entry, /* acknowledge= */ false)));
        learner.accept(entry);
    }

    /** Abandons the round after a rejection, and starts the next one after a random delay. */
    private void backOff(RunningTask task, Ballot promised) {
        phase = null;
        ballot = ballot.withMicros(Math.max(ballot.micros(), promised.micros()));
        if (backoffRandom == null) {
            backoffRandom = Randomness.of(setup.context().getSystem(), "metadata " + self + " " + sequenceNumber);
        }
        int boundMillis = Math.min(BACKOFF_MILLIS_MAX, BACKOFF_MILLIS * task.incrementBackoffCount());
        setup.mailbox()
                .startSingleTimer(Timer.BACKOFF_ELAPSED, Duration.ofMillis(1 + backoffRandom.nextInt(boundMillis)));
    }

    /** Starts a new round on the entry that the node has just learned. Any new entry completes a DECIDE task. */
    void onLearned() {
        setup.mailbox().cancel(Timer.BACKOFF_ELAPSED);
        var task = running;
        if (task != null && task.kind() == Kind.DECIDE) {
            endTask(() -> task.reportSuccess(newestEntry().orElseThrow(), /* isChanged= */ false));
        } else {
            startRound();
        }
    }

    void on(Timer timer) {
        var current = phase;
        if (timer == Timer.TIMED_OUT) {
            onTimeout();
        } else if (timer == Timer.BACKOFF_ELAPSED) {
            startRound();
        } else if (current != null) {
            Probe.PROPOSAL_RESENT.reach();
            sendToSilentVoters(current);
        }
    }

    /**
     * Fails the running task, and also the queued tasks, which would only wait for the same voters again. A DECIDE task
     * remains: a voter confirms nothing while its vote is undecided, so that task may be what the failed one lacked.
     */
    private void onTimeout() {
        var task = requireNonNull(running);
        var answered =
                phase == null ? List.<NodeId>of() : List.copyOf(phase.answers().keySet());
        var unavailable = task.unavailableOutcome(newestEntry().orElse(null), answered);
        var outcome = task.hasProposed() ? task.unknownOutcome(newestEntry().orElseThrow(), answered) : unavailable;
        Probe.PROPOSAL_TIMED_OUT.reachIf(task.hasProposed());
        Probe.MAJORITY_UNAVAILABLE.reachIf(!task.hasProposed());
        var queued =
                queuedTasks.stream().filter(each -> each.kind() != Kind.DECIDE).toList();
        queuedTasks.removeIf(each -> each.kind() != Kind.DECIDE);
        fail(task, outcome);
        queued.forEach(queuedTask -> queuedTask.onFailure().accept(unavailable));
    }

    /** Ends the running task, runs {@code reply} to report its result, and begins the next task. */
    private void endTask(Runnable reply) {
        phase = null;
        running = null;
        List.of(Timer.values()).forEach(setup.mailbox()::cancel);
        // Evaluated before the reply, which may enqueue a task. On an empty queue, enqueue() begins that task itself.
        boolean hasMore = !queuedTasks.isEmpty();
        reply.run();
        if (hasMore) {
            beginNextTask();
        }
    }

    /** Sends a chosen entry to the nodes. {@code onEnd} learns which nodes did not serve the entry in time. */
    void push(ClusterMetadata entry, Collection<NodeId> nodes, Consumer<SchemaOutcome.Changed> onEnd) {
        sequenceNumber++;
        pushes.start(sequenceNumber, entry, nodes, onEnd);
    }
}
