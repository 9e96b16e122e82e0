package io.ringsim.node.log;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataMessage.Agreed;
import io.ringsim.metadata.MetadataMessage.Applied;
import io.ringsim.metadata.MetadataMessage.Commit;
import io.ringsim.metadata.MetadataMessage.Fetch;
import io.ringsim.metadata.MetadataMessage.FromVoter;
import io.ringsim.metadata.MetadataMessage.ToVoter;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.metadata.Voter;
import io.ringsim.network.Network;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.Snapshots;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node's replica of the metadata log. Saves each chosen entry and applies it to the node. Runs on the node's actor,
 * which is the only writer of the saved state.
 *
 * <p>An entry passes through three stages:
 *
 * <ol>
 *   <li>It is <em>learned</em> when this node knows that the voters have chosen it.
 *   <li>It is <em>saved</em> when the store has fsynced it.
 *   <li>It is <em>served</em> when the store has created and dropped its tables. The node then announces the entry's
 *       epoch in gossip, and acknowledges it to the peers that wait for it.
 * </ol>
 *
 * <p>A starting node does not take its place in the ring until it serves the newest entry that it has heard of: see
 * {@link #onMembership}.
 *
 * <p>The other roles of the protocol have their own classes, to which this class dispatches messages and timers. The
 * main ones are the {@link MetadataProposer}, the {@link MetadataAcceptor} and the {@link MetadataFetcher}.
 */
public final class MetadataLog {
    private static final Duration STORE_RETRY_DELAY = Duration.ofSeconds(5);

    /** How long a starting node tries to catch up before it continues, because the peers that are ahead may be down. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    /** The number of later entries for which a warning is kept. */
    private static final int WARNING_EPOCHS = 16;

    /** A message for the metadata log of a node. */
    public interface Event {}

    private record FromPeer(NodeId peer, MetadataMessage message) implements Event {}

    private record Saved(Maintenance.Result result) implements Event {}

    private record TablesDefined(LocalStore.ApplyOutcome outcome) implements Event {}

    /** The events without content. All are timers except {@code CONNECTION_LOST}, which comes from the network. */
    enum Timer implements Event {
        CONNECTION_LOST,
        FETCH,
        STORE_RETRY,
        CATCH_UP_TIMED_OUT
    }

    /** The effects of the log on the rest of the node. */
    public interface Owner {
        /** Makes the coordinator and the node's subscribers use the schema, and announces the epoch. */
        void serve(Schema schema, LogHistory.Link entry);

        /** Makes the coordinator and the node's subscribers use a schema whose tables the store may lack. */
        void useSchema(Schema schema);

        /** Applies a membership event, which the log may have filtered, delayed or generated itself. */
        void onMembership(Membership.Event event);

        /** Records that the nodes have the same schema as this node, before gossip reports it. */
        void onSchemaAgreement(List<NodeId> nodes);

        /** Takes the node out of service, because the ring has removed it. */
        void onRemoved();

        /** Saves and announces that the node has left the ring, because the log has completed its decommission. */
        void onDecommissioned();

        /** Takes the node out of service until it restarts, because the ring continues another history. */
        void onDiverged(String reason);

        /** Reports a step of the log to the simulator's checks. */
        void onStep(MetadataStep step, SavedMetadata state);

        /** Passes a new view of the ring, already stored in {@link Local}, to the rest of the node. */
        void onTopology(RingView before);

        /** Changes the node's mode, and announces it. */
        void announce(Membership.Announce announcement);

        /** Reports to the running operation that a node serves its old copy of some ranges. */
        void onOldCopyServed(MissingData stale);

        void cancelOperation(Operation.Failure why);

        void tellMembership(Membership.Command command);
    }

    /** The node's state, as far as the log reads and changes it. */
    public interface Local {
        /** Returns the node's view of the ring, and of which peers are up. */
        RingKnowledge knowledge();

        /** Replaces the node's view, without notifying any other part of the node. */
        void setKnowledge(RingKnowledge next);

        /** Returns the node's part of the metadata log as it is in memory, which may be ahead of the disk. */
        SavedMetadata metadata();

        /** Replaces the node's metadata in memory. The next write of the saved state includes it. */
        void setMetadata(SavedMetadata metadata);

        /** Returns the saved state as it is in memory. */
        NodeRecord record();

        /** Replaces the saved state, and sends it to the store without waiting for the write. */
        void save(NodeRecord next);

        /** Returns the schema that the node serves. */
        Schema schema();

        String schemaVersion();

        /**
         * Returns the generation with which this process started, and which identifies it in the metadata log. Gossip
         * may have raised the generation in {@link #record()} since.
         */
        int startGeneration();

        boolean isNormal();

        boolean isDraining();

        boolean isDrained();

        /** Returns whether the node is decommissioned or drained. */
        boolean hasLeft();
    }

    /** The startup settings of the node that the log reads. {@code NodeSettings} describes them. */
    public record Settings(
            NodeId node,
            Location location,
            String host,
            RingView emptyView,
            List<String> sizeOnlyKeyspaces,
            OperationSettings operations,
            CoordinatorSettings requests) {}

    /** The parts of the node that the log uses. */
    record Setup(
            LogMailbox<?> mailbox,
            Settings settings,
            Network network,
            ActorRef<LocalStore.Command> store,
            Local local,
            Owner owner) {

        ActorContext<?> context() {
            return mailbox.context();
        }

        void send(NodeId peer, MetadataMessage message) {
            network.send(settings.node(), peer, MetadataMessage.CHANNEL, message);
        }

        /** Returns the node's time, in seconds since the epoch. */
        long nowSeconds() {
            return Clock.of(context().getSystem()).instant().getEpochSecond();
        }

        Voter asVoter() {
            return new Voter(settings.node(), local.metadata().incarnation(), settings.location(), settings.host());
        }
    }

    private final Setup setup;
    private final NodeId self;
    private final Local local;
    private final MetadataAcceptor acceptor;
    private final MetadataFetcher fetcher;
    private final EntryPushes pushes;
    private final MetadataProposer proposer;
    private final MetadataRequestHandler requestHandler;
    private final MembershipRecords records;
    private final TopologySource topology;
    private final RegainedRanges regainedRanges;
    private final ForkDetector forks;

    /** The latest barrier of each requester: the running operation, and the driver of changes of replication. */
    private final Map<ActorRef<? super SchemaOutcome>, BarrierWait> barriers = new LinkedHashMap<>();

    /** The latest request of each proposer that is ahead, to be answered after catching up. */
    private final SortedMap<NodeId, ToVoter> postponedRequests = new TreeMap<>();

    /** The epoch that each peer waits for this node to serve. */
    private final SortedMap<NodeId, Long> unacknowledgedCommits = new TreeMap<>();

    /** The store's warnings about the latest entries, for the clients that requested them. */
    private final List<MetadataMessage.Warning> warnings = new ArrayList<>();

    /** The epoch that each peer's progress barrier waits for. */
    private final SortedMap<NodeId, Long> awaitedEpochs = new TreeMap<>();
    /** The state that the store is writing, or null if no write is running. */
    private @Nullable SavedMetadata stateBeingSaved;

    /** The entry whose tables the store is creating and dropping, or null if the store is doing neither. */
    private @Nullable ClusterMetadata entryBeingDefined;

    /** The last state that was fsynced. It lags behind {@link #state()}. */
    private SavedMetadata savedState;

    private long servedEpoch;

    /** The schema whose tables the store has. */
    private Schema storeSchema;

    /**
     * The epoch of the latest schema that the node began to use early, because the store was failing; 0 if there is
     * none. Serving an older entry afterwards must not take the node back to that entry's schema.
     */
    private long earlySchemaEpoch;

    /** Whether {@link Membership.DiscoveryCompleted} has arrived, and is held back until the node has caught up. */
    private boolean isDiscoveryHeld;

    /**
     * Creates the log of a node, attaches it to the network, and resumes its tasks in the store.
     *
     * @param wrapper wraps an event in a command, whose handler must pass the event to {@link #on}
     */
    public static <C> MetadataLog start(
            ActorContext<C> context,
            TimerScheduler<C> timers,
            Function<Event, C> wrapper,
            Settings settings,
            Network network,
            ActorRef<LocalStore.Command> store,
            Local local,
            Owner owner) {
        var mailbox = new LogMailbox<>(context, timers, wrapper);
        return new MetadataLog(new Setup(mailbox, settings, network, store, local, owner));
    }

    private MetadataLog(Setup setup) {
        this.setup = setup;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.savedState = local.metadata();
        this.servedEpoch = savedState.epoch();
        this.storeSchema = local.schema();
        this.fetcher = new MetadataFetcher(setup);
        this.regainedRanges = new RegainedRanges(setup, this::hasNewestTables, this::reportBlocked);
        this.topology = TopologySource.of(setup, regainedRanges);
        this.pushes = new EntryPushes(setup);
        this.proposer = new MetadataProposer(setup, pushes, this::learn);
        this.requestHandler = new MetadataRequestHandler(setup, topology, proposer);
        this.records = new MembershipRecords(setup, topology, proposer);
        this.forks = new ForkDetector(setup, proposer, this::onMembership);
        this.acceptor = new MetadataAcceptor(setup, this::maybeSave, records::scheduleProposalIfNeeded);
        setup.owner().onStep(MetadataStep.LOADED, savedState);
        setup.network()
                .attach(self, MetadataMessage.CHANNEL, setup.mailbox().inbox(FromPeer::new, Timer.CONNECTION_LOST));
    }

    /** Returns the state in memory, which has the newest learned entry. */
    private SavedMetadata state() {
        return local.metadata();
    }

    private boolean hasNewestTables() {
        return state().schema().stream().allMatch(storeSchema::equals);
    }

    /**
     * Returns the record without the streaming progress that a restart invalidates. Progress is invalid in two cases. If
     * the metadata log controls the topology, the restart aborts the change for which the ranges were streamed. If the
     * node is a member, the nodes to which it streamed have missed writes since it stopped.
     */
    public static NodeRecord recordAfterRestart(OperationSettings operations, NodeRecord stored) {
        boolean isOutdated = operations.topologyProtocol() == TopologyProtocol.LOG || stored.isMember();
        return isOutdated && operations.forgetsStreamedRanges() ? stored.withDone(List.of()) : stored;
    }

    /** Returns whether an operation may change the node's stage and tokens. */
    public boolean letsOperationsSetStage() {
        return topology.letsOperationsSetStage();
    }

    /** Handles a peer's message, a reply of the store, or a timer. */
    public void on(Event event) {
        if (event instanceof FromPeer from) {
            onMessage(from.peer(), from.message());
        } else if (event instanceof Saved written) {
            onSaved(written.result());
        } else if (event instanceof TablesDefined reply) {
            onTablesDefined(reply.outcome());
        } else if (event instanceof MetadataProposer.Timer timer) {
            proposer.on(timer);
        } else if (event instanceof MetadataProposer.PushTimedOut push) {
            pushes.onTimeout(push);
        } else if (event == MembershipRecords.Timer.PROPOSE) {
            records.propose();
        } else if (event instanceof MembershipRecords.JoinerTimedOut timedOut) {
            records.onJoinerTimedOut(timedOut);
        } else if (event instanceof TopologyFollower.GossipOverdue overdue) {
            topology.onGossipOverdue(overdue);
        } else if (event instanceof RegainedRanges.Event task) {
            regainedRanges.on(task);
            saveAndApplyChanges();
        } else if (event instanceof BarrierWait.Resend resend) {
            Optional.ofNullable(barriers.get(resend.requester())).ifPresent(BarrierWait::resend);
        } else if (event == ForkDetector.Timer.COMPARE) {
            forks.compare();
        } else if (event == Timer.FETCH) {
            fetcher.fetchFromPeersAhead();
        } else if (event == Timer.STORE_RETRY) {
            maybeSave();
            applyEntries();
        } else if (event == Timer.CATCH_UP_TIMED_OUT) {
            maybeReleaseDiscovery();
        } // A lost connection needs no action, because every request is repeated.
    }

    /** Handles a request of this node's operations, clients or host. */
    public void onRequest(MetadataRequest request) {
        if (request instanceof MetadataRequest.PassBarrier pass) {
            barriers.values().removeIf(BarrierWait::hasEnded);
            var barrier = new BarrierWait(setup, topology, pass);
            barriers.put(pass.replyTo(), barrier);
            barrier.resend();
        } else if (request instanceof MetadataRequest.Recover) {
            recoverWithoutMajority(request);
        } else {
            requestHandler.submit(request);
        }
    }

    private void recoverWithoutMajority(MetadataRequest request) {
        if (state().committed().isEmpty() || fetcher.isLivePeerAhead()) {
            request.replyTo()
                    .tell(new SchemaOutcome.Refused(self + " does not have the newest metadata yet; try again"));
            return;
        }
        var recovered = state().committed().get().recoveryEntry(setup.asVoter(), proposer.newChangeId());
        setup.context().getLog().warn("{} recovers the cluster metadata without a majority: {}", self, recovered);
        requestHandler.publish(recovered, request.replyTo());
    }

    private void onMessage(NodeId peer, MetadataMessage message) {
        if (!forks.checkMessage(peer, message)) {
            return;
        }
        if (message instanceof ToVoter request) {
            onVoteRequest(peer, request);
        } else if (message instanceof FromVoter answer) {
            proposer.onAnswer(peer, answer);
        } else if (message instanceof Commit commit) {
            onCommit(peer, commit);
        } else if (message instanceof MetadataMessage.Await await) {
            onAwait(peer, await);
        } else if (message instanceof MetadataMessage.Reached reached) {
            onReached(peer, reached);
        } else if (message instanceof MetadataMessage.Blocked blocked) {
            barriers.values().forEach(barrier -> barrier.onBlocked(peer, blocked));
        } else if (message instanceof MetadataMessage.Filled filled) {
            regainedRanges.onFilled(filled);
            maybeSave();
        } else if (message instanceof MetadataMessage.Restored restored) {
            regainedRanges.onRestoredBy(peer, restored.ranges());
            setup.owner().onOldCopyServed(restored.asMissingOn(peer));
            maybeSave();
        } else if (message instanceof Applied applied) {
            pushes.onApplied(peer, applied);
        } else if (message instanceof Agreed agreed) {
            if (agreed.version().equals(local.schemaVersion())) {
                setup.owner().onSchemaAgreement(agreed.nodes());
            }
        } else if (message instanceof MetadataMessage.Fetched fetched) {
            learn(fetched.entry());
        } else if (message instanceof Fetch fetch) {
            sendIfLater(peer, fetch.epoch());
        }
    }

    private void onCommit(NodeId peer, Commit commit) {
        learn(commit.entry());
        if (commit.acknowledge()) {
            unacknowledgedCommits.merge(peer, commit.entry().epoch(), Math::max);
            maybeAcknowledge();
        }
    }

    private void onReached(NodeId peer, MetadataMessage.Reached reached) {
        if (reached.epoch() > state().epoch()) {
            fetchFrom(peer);
        }
        barriers.values().forEach(barrier -> barrier.onReached(peer, reached));
        topology.onReached(peer);
    }

    private void onAwait(NodeId peer, MetadataMessage.Await await) {
        if (awaitedEpochs.put(peer, await.epoch()) == null) {
            await.planned().ifPresent(regainedRanges::prepareFor);
        }
        if (await.epoch() > state().epoch()) {
            fetchFrom(peer);
        }
        maybeAcknowledge();
    }

    private void sendIfLater(NodeId peer, long peerEpoch) {
        state().committed()
                .filter(entry -> entry.epoch() > peerEpoch)
                .ifPresent(entry -> setup.send(peer, new MetadataMessage.Fetched(entry)));
    }

    /** Votes if both nodes have the same newest entry. Otherwise, first catches up the node that is behind. */
    private void onVoteRequest(NodeId proposer, ToVoter request) {
        if (request.epoch() < state().epoch()) {
            sendIfLater(proposer, request.epoch());
        } else if (request.epoch() > state().epoch()) {
            Probe.VOTE_POSTPONED.reach();
            postponedRequests.put(proposer, request);
            fetchFrom(proposer);
        } else if (state().isVoter(self)) {
            acceptor.vote(proposer, request);
        }
    }

    /** Adopts a chosen entry, unless it is not newer or belongs to another history. */
    private void learn(ClusterMetadata entry) {
        if (entry.epoch() > state().epoch() && checkExtendsHistory(entry)) {
            adopt(entry);
            resumeWorkAfterLearning();
        }
    }

    /** Returns whether the entry extends this node's history, and reports a failed assertion if it does not. */
    private boolean checkExtendsHistory(ClusterMetadata entry) {
        var localEntry = state().committed().orElse(entry);
        return Assertion.FOREIGN_ENTRIES_ARE_IGNORED.check(
                entry.history().contains(localEntry.history().newest()), "%s does not extend %s", entry, localEntry);
    }

    /** Makes the entry the newest one in memory, and starts to apply and save it. */
    private void adopt(ClusterMetadata entry) {
        var before = state();
        Probe.EPOCHS_SKIPPED.reachIf(before.epoch() > 0 && entry.epoch() > before.epoch() + 1);
        Probe.VOTERS_CHANGED.reachIf(before.committed().isPresent()
                && !before.committed().get().voters().equals(entry.voters()));

        // The node's stage and gained ranges must reach the disk no later than the entry that changes them, or a
        // restart would find them out of date. The topology source therefore updates both before the write starts.
        topology.beforeLearning(entry);
        local.setMetadata(before.withLearnedEntry(entry, local.record().generation()));
        Probe.ENTRY_LEARNED.reach();
        setup.owner().onStep(MetadataStep.LEARNED, state());
        before.committed().ifPresent(previous -> topology.onLearned(previous, entry));

        applyEntries();
        fetcher.onLearned(entry.epoch());
        maybeSave();
    }

    /** Resumes the parts of the protocol that were waiting for a newer entry. */
    private void resumeWorkAfterLearning() {
        answerPostponedRequests();
        proposer.onLearned();
        forks.onLearned();
        records.scheduleProposalIfNeeded();
    }

    /** Handles the postponed requests again. Uses a copy, because a request that is still ahead is postponed again. */
    private void answerPostponedRequests() {
        var requests = new TreeMap<>(postponedRequests);
        postponedRequests.clear();
        requests.forEach(this::onMessage);
    }

    /** Starts a write if the state has unsaved changes and no write is running. Later changes share the next write. */
    private void maybeSave() {
        boolean isChanged = savedState.epoch() < state().epoch()
                || !savedState.suspended().equals(state().suspended())
                || !savedState.unfetched().equals(state().unfetched())
                || !savedState.unfilled().equals(state().unfilled());
        boolean needsWrite = isChanged || acceptor.hasUnsavedVotes();
        if (stateBeingSaved == null && needsWrite) {
            stateBeingSaved = state();
            acceptor.onSaveStarted();
            var replyTo = setup.mailbox().adapter(Maintenance.Result.class, Saved::new);
            setup.store().tell(new Maintenance.SaveRecordAndReply(local.record(), replyTo));
        }
    }

    private void onSaved(Maintenance.Result result) {
        var written = requireNonNull(stateBeingSaved);
        stateBeingSaved = null;
        if (result instanceof Maintenance.Failed failed) {
            Probe.METADATA_SAVE_FAILED.reach();
            acceptor.onSaveFailed(failed.reason());
            reportBlocked(failed);
            onStoreFailed("save", failed.reason());
            return;
        }
        savedState = written;
        setup.owner().onStep(MetadataStep.SAVED, savedState);
        acceptor.onSaveCompleted();
        saveAndApplyChanges();
    }

    /** Takes all steps that became possible when the store finished a write, or when {@link RegainedRanges} progressed. */
    private void saveAndApplyChanges() {
        maybeSave();
        boolean isFullySaved = stateBeingSaved == null;
        if (isFullySaved) {
            regainedRanges.onSaved(savedState);
        }
        applyEntries();
        maybeAcknowledge();
        if (!isBehind()) {
            maybeReleaseDiscovery();
        }
    }

    /** Handles a failure of the store: schedules a retry, and uses the newest entry in the meantime. */
    private void onStoreFailed(String action, String reason) {
        if (!isStoreFailing()) {
            setup.context().getLog().warn("{} cannot {} the cluster metadata, retrying: {}", self, action, reason);
            setup.mailbox().startSingleTimer(Timer.STORE_RETRY, STORE_RETRY_DELAY);
        }
        setup.owner().onStep(MetadataStep.FAILED, state());
        if (!regainedRanges.isPausing()) {
            state().committed().ifPresent(this::useLearnedEntry);
        }
    }

    /** Sends the reason why this node does not confirm to the peers whose barriers wait for it. */
    private void reportBlocked(Maintenance.Failed failure) {
        var obstacle = switch (failure.cause()) {
            case CORRUPT_FILE -> SchemaOutcome.Obstacle.CORRUPT_REPLICA;
            case NO_SPACE -> SchemaOutcome.Obstacle.DISK_FULL;
            default -> SchemaOutcome.Obstacle.DISK_FAILED;
        };
        awaitedEpochs
                .keySet()
                .forEach(peer -> setup.send(peer, new MetadataMessage.Blocked(obstacle, failure.reason())));
    }

    /** Returns whether the store has failed, and the retry is still pending. */
    private boolean isStoreFailing() {
        return setup.mailbox().isTimerActive(Timer.STORE_RETRY);
    }

    /**
     * Applies the newest learned entry to the node, and the newest saved entry to the store. Both wait while {@link
     * RegainedRanges} asks for a pause.
     */
    private void applyEntries() {
        if (!regainedRanges.isPausing()) {
            state().committed().ifPresent(this::useLearnedEntry);
            maybeServeSavedEntry();
        }
    }

    /**
     * Uses as much of an entry as possible before it is served, so that a node with a failing disk can still coordinate
     * requests.
     *
     * <p>A new schema is used early only while the store is failing, because the old schema would then keep returning
     * the rows of truncated tables and granting revoked permissions. The store rejects requests for tables that it
     * lacks. The topology is used as soon as the node uses the entry's schema.
     */
    private void useLearnedEntry(ClusterMetadata entry) {
        if (isStoreFailing() && !entry.schema().equals(local.schema())) {
            earlySchemaEpoch = entry.epoch();
            setup.owner().useSchema(entry.schema());
        }
        if (entry.schema().equals(local.schema())) {
            useTopology(entry);
        }
    }

    /**
     * Starts to serve the newest saved entry, unless it is already served or the store is still busy with an earlier
     * one. Only a saved entry may create tables, because a restart would otherwise lose their rows.
     */
    private void maybeServeSavedEntry() {
        if (entryBeingDefined != null || savedState.epoch() == servedEpoch) {
            return;
        }
        var entry = savedState.committed().orElseThrow();
        if (entry.schema().equals(storeSchema)) {
            onServed(entry);
            return;
        }
        Probe.SCHEMA_SAVED.reach();
        entryBeingDefined = entry;
        var replyTo = setup.mailbox().adapter(LocalStore.ApplyOutcome.class, TablesDefined::new);
        var dropped = storeSchema.droppedIn(entry.schema());
        var ring = local.knowledge().view().ring();
        var snapshots = dropped.stream()
                .map(table -> Snapshots.Spec.automatic(self, ring, storeSchema, table))
                .toList();
        setup.store()
                .tell(new LocalStore.DefineTables(
                        snapshots, dropped, entry.schema().metadata(), replyTo));
    }

    /** Updates the node's view of the ring to the entry. The new view may end a barrier, or call for a proposal. */
    private void useTopology(ClusterMetadata entry) {
        topology.follow(entry);
        barriers.values().forEach(BarrierWait::endIfDecided);
        records.scheduleProposalIfNeeded();
    }

    private void onTablesDefined(LocalStore.ApplyOutcome outcome) {
        var entry = requireNonNull(entryBeingDefined);
        entryBeingDefined = null;
        if (outcome instanceof LocalStore.Refused refused) {
            onStoreFailed("apply", refused.reason().toString());
        } else {
            for (var text : ((LocalStore.Applied) outcome).warnings()) {
                warnings.add(new MetadataMessage.Warning(servedEpoch + 1, entry.epoch(), text));
            }
            onServed(entry);
            applyEntries();
        }
    }

    private void onServed(ClusterMetadata entry) {
        servedEpoch = entry.epoch();
        storeSchema = entry.schema();
        useTopology(entry);
        boolean usesNewerSchema = entry.epoch() < earlySchemaEpoch;
        setup.owner()
                .serve(
                        usesNewerSchema ? local.schema() : storeSchema,
                        entry.history().newest());
        maybeAcknowledge();
        if (!isBehind()) {
            maybeReleaseDiscovery();
        }
    }

    /** Answers the peers that wait for an epoch that this node now serves. */
    private void maybeAcknowledge() {
        for (var commit : unacknowledgedCommits.entrySet()) {
            if (commit.getValue() <= servedEpoch) {
                setup.send(commit.getKey(), new Applied(servedEpoch, List.copyOf(warnings)));
            }
        }
        unacknowledgedCommits.values().removeIf(epoch -> epoch <= servedEpoch);
        if (unacknowledgedCommits.isEmpty()) {
            warnings.removeIf(warning -> warning.lastEpoch() < servedEpoch - WARNING_EPOCHS);
        }

        for (var wait : awaitedEpochs.entrySet()) {
            if (wait.getValue() <= servedEpoch && !regainedRanges.hasFailed()) {
                setup.send(wait.getKey(), new MetadataMessage.Reached(servedEpoch, regainedRanges.isBusy()));
            }
        }
        awaitedEpochs.values().removeIf(epoch -> epoch <= servedEpoch && !regainedRanges.isBusy());
    }

    /**
     * Passes a membership event to the node, and to the parts of the log that depend on gossip or liveness. The end of
     * discovery is held back until the node has caught up, so that the node neither joins nor resumes its place in the
     * ring with old metadata.
     */
    public void onMembership(Membership.Event received) {
        var event = forks.filter(received);
        if (event instanceof Membership.DiscoveryCompleted && isBehind()) {
            Probe.STARTUP_BEHIND.reach();
            isDiscoveryHeld = true;
            setup.mailbox().startSingleTimer(Timer.CATCH_UP_TIMED_OUT, CATCH_UP_TIMEOUT);
        } else {
            if (event instanceof Membership.EndpointsChanged changed) {
                fetcher.onEndpointsChanged(changed.endpoints());
            }
            topology.onMembership(event);
            setup.owner().onMembership(event);
        }
        if (event instanceof Membership.PeersDown down) {
            pushes.onDown(down.peers());
        } else if (event instanceof Membership.EndpointRemoved removed) {
            fetcher.onPeerRemoved(removed.node());
        }
        fetcher.maybeStartFetching();
        records.onMembership(event);
    }

    /** Returns whether the node may still have to fetch, verify or apply an entry. */
    private boolean isBehind() {
        return fetcher.isAnyPeerAhead()
                || servedEpoch < state().epoch()
                || forks.hasForeignPeers()
                || regainedRanges.isBusy();
    }

    /** Passes the end of discovery to the node, if that event is being held back. */
    private void maybeReleaseDiscovery() {
        if (isDiscoveryHeld) {
            isDiscoveryHeld = false;
            setup.mailbox().cancel(Timer.CATCH_UP_TIMED_OUT);
            if (!local.hasLeft()) {
                setup.owner().onMembership(Membership.DiscoveryCompleted.INSTANCE);
                records.scheduleProposalIfNeeded();
            }
        }
    }

    /** Asks a peer for its newest entry. */
    public void fetchFrom(NodeId peer) {
        fetcher.fetchFrom(peer);
    }
}
