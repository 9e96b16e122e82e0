package io.ringsim.node;

import static java.util.Objects.requireNonNull;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataMessage.Accept;
import io.ringsim.metadata.MetadataMessage.Agreed;
import io.ringsim.metadata.MetadataMessage.Applied;
import io.ringsim.metadata.MetadataMessage.Commit;
import io.ringsim.metadata.MetadataMessage.Confirm;
import io.ringsim.metadata.MetadataMessage.Confirmed;
import io.ringsim.metadata.MetadataMessage.Fetch;
import io.ringsim.metadata.MetadataMessage.FromVoter;
import io.ringsim.metadata.MetadataMessage.Prepare;
import io.ringsim.metadata.MetadataMessage.Promise;
import io.ringsim.metadata.MetadataMessage.Propose;
import io.ringsim.metadata.MetadataMessage.Reject;
import io.ringsim.metadata.MetadataMessage.ToVoter;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.RingFormat;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.metadata.Voter;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.paxos.PaxosState;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.Snapshots;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node's replica of the metadata log. It votes, learns chosen entries, catches up with peers, and applies each entry to
 * the node. It runs on the node's actor, which is the only writer of the saved state.
 *
 * <p>An entry passes through three stages. It is <em>learned</em> when this node knows that it was chosen, <em>saved</em>
 * when it is fsynced, and <em>served</em> when the store has its tables. The node announces the epoch that it serves, and
 * fetches the newest entry from any peer that announces a later one. A vote is sent only after it is fsynced.
 *
 * <p>In a ring of more than 100 members, a NORMAL node that is no voter announces only the epochs that change the
 * schema, because each announcement goes to all nodes. A voter that cannot fsync its vote abstains with the disk's
 * error, which the proposer reports if the change fails.
 */
final class MetadataLog {
    private static final Duration FETCH_INTERVAL = Duration.ofSeconds(1);
    private static final Duration STORE_RETRY_DELAY = Duration.ofSeconds(5);

    /** How long a starting node tries to catch up before it continues, because the peers that are ahead may be down. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    /** A message for the metadata log of a node. */
    non-sealed interface Event extends Node.Command, DeadLetterSuppression {}

    private record FromPeer(NodeId peer, MetadataMessage message) implements Event {}

    private record Saved(Maintenance.Result result) implements Event {}

    private record TablesDefined(LocalStore.ApplyOutcome outcome) implements Event {}

    private record Vote(NodeId proposer, FromVoter answer) {}

    record Requested(MetadataRequest request) implements Event {}

    private enum Timer implements Event {
        CONNECTION_LOST,
        FETCH,
        STORE_RETRY,
        CATCH_UP_TIMED_OUT
    }

    /** The effects of the log on the rest of the node. */
    interface Owner {
        /** Makes the coordinator and the node's subscribers use the schema, and announces the epoch. */
        void serve(Schema schema, LogHistory.Link entry);

        /** Makes the coordinator and the node's subscribers use a schema whose tables the store may lack. */
        void use(Schema schema);

        void onMembership(Membership.Event event);

        void onSchemaAgreement(List<NodeId> nodes);

        /** Takes the node out of service, because the ring has removed it. */
        void onRemoved();

        void onDecommissioned();

        /** Takes the node out of service until it restarts, because the ring continues another history or a newer format. */
        void onDiverged(String reason);

        void onStep(MetadataStep step, SavedMetadata state);

        /** Makes the rest of the node use a new topology, which the node's knowledge already has. */
        void onTopology(RingView before);

        /** Changes the node's mode, and announces it. */
        void announce(Membership.Announce announcement);

        /** Reports to the running operation that a node serves its old copy of some ranges. */
        void onOldCopyServed(MissingData stale);

        void cancelOperation(String reason);

        void tellMembership(Membership.Command command);
    }

    /** The parts of the node that the log uses. */
    record Setup(
            ActorContext<Node.Command> context,
            TimerScheduler<Node.Command> timers,
            NodeSettings settings,
            Network network,
            ActorRef<LocalStore.Command> store,
            LocalNodeState local,
            Owner owner) {

        void send(NodeId peer, MetadataMessage message) {
            network.send(settings.node(), peer, MetadataMessage.CHANNEL, message);
        }

        Voter asVoter() {
            return new Voter(
                    settings.node(), local.record().metadata().incarnation(), settings.location(), settings.host());
        }
    }

    private final Setup setup;
    private final NodeId self;
    private final LocalNodeState local;
    private final PaxosState<ClusterMetadata> loadedVote;
    private final MetadataProposer proposer;
    private final MembershipRecords records;
    private final TopologySource topology;
    private final RegainedRanges regained;
    private final BarrierWait barrier;
    private final ForkDetector forks;

    /** The epoch of each peer that has announced a later one than this node has learned. */
    private final SortedMap<NodeId, Long> ahead = new TreeMap<>();

    /** The latest request of each proposer that is ahead, to be answered after catching up. */
    private final SortedMap<NodeId, ToVoter> postponed = new TreeMap<>();

    /** The epoch that each peer waits for this node to serve. */
    private final SortedMap<NodeId, Long> unacknowledged = new TreeMap<>();

    /** The epoch that each peer's progress barrier waits for. */
    private final SortedMap<NodeId, Long> awaited = new TreeMap<>();
    /** The votes that wait for the next write of the saved state, and those that wait for the running write. */
    private List<Vote> unsavedVotes = new ArrayList<>();

    private List<Vote> savingVotes = List.of();
    private @Nullable SavedMetadata saving;
    private @Nullable ClusterMetadata defining;
    private SavedMetadata saved;
    private long servedEpoch;

    /** The schema whose tables the store has. */
    private Schema defined;

    /** The epoch of the latest schema that the node has used without having served it. */
    private long unservedEpoch;

    private boolean isDiscoveryHeld;
    private int fetches;

    MetadataLog(Setup setup) {
        this.setup = setup;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.saved = local.record().metadata();
        this.servedEpoch = saved.epoch();
        this.defined = local.schema();
        this.loadedVote = saved.vote();
        this.regained = new RegainedRanges(setup);
        this.topology = TopologySource.of(setup, regained);
        this.proposer = new MetadataProposer(setup, topology, this::learn);
        this.records = new MembershipRecords(setup, topology, proposer);
        this.barrier = new BarrierWait(setup, topology);
        this.forks = new ForkDetector(setup, proposer, this::onMembership);
        Probe.VOTE_RESTORED.reachIf(loadedVote.promised().isPresent());
        setup.owner().onStep(MetadataStep.LOADED, saved);
        setup.network()
                .attach(
                        self,
                        MetadataMessage.CHANNEL,
                        Inbox.<MetadataMessage, Event>of(
                                setup.context().getSelf(), FromPeer::new, (peer, reason) -> Timer.CONNECTION_LOST));
    }

    private SavedMetadata state() {
        return local.record().metadata();
    }

    TopologySource topology() {
        return topology;
    }

    void on(Event event) {
        if (event instanceof FromPeer from) {
            onMessage(from.peer(), from.message());
        } else if (event instanceof Requested requested) {
            onRequest(requested.request());
        } else if (event instanceof Saved written) {
            onSaved(written.result());
        } else if (event instanceof TablesDefined defined) {
            onTablesDefined(defined.outcome());
        } else if (event instanceof MetadataProposer.Timer timer) {
            proposer.on(timer);
        } else if (event instanceof MetadataProposer.PushTimedOut push) {
            proposer.on(push);
        } else if (event == MembershipRecords.Timer.PROPOSE) {
            records.propose();
        } else if (event instanceof MembershipRecords.JoinerTimedOut timedOut) {
            records.on(timedOut);
        } else if (event instanceof TopologyFollower.GossipOverdue overdue) {
            topology.on(overdue);
        } else if (event instanceof RegainedRanges.Event task) {
            regained.on(task);
            proceed();
        } else if (event == BarrierWait.Resend.INSTANCE) {
            barrier.resend();
        } else if (event == ForkDetector.Timer.COMPARE) {
            forks.compare();
        } else if (event == Timer.FETCH) {
            fetch();
        } else if (event == Timer.STORE_RETRY) {
            save();
            serve();
        } else if (event == Timer.CATCH_UP_TIMED_OUT) {
            releaseDiscovery();
        } // A lost connection needs no action, because every request is repeated.
    }

    private void onRequest(MetadataRequest request) {
        if (request instanceof MetadataRequest.PassBarrier pass) {
            barrier.begin(pass);
        } else if (!(request instanceof MetadataRequest.Recover)) {
            proposer.submit(request);
        } else if (state().committed().isEmpty()
                || ahead.keySet().stream().anyMatch(local.knowledge().alive(self))) {
            request.replyTo()
                    .tell(new SchemaOutcome.Refused(self + " does not have the newest metadata yet; try again"));
        } else {
            var recovered = state().committed().get().recoveredBy(setup.asVoter(), proposer.newChangeId());
            setup.context().getLog().warn("{} recovers the cluster metadata without a majority: {}", self, recovered);
            proposer.publish(recovered, request.replyTo());
        }
    }

    private void onMessage(NodeId peer, MetadataMessage message) {
        if (!forks.admits(peer, message)) {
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
        } else if (message instanceof MetadataMessage.Filled filled) {
            regained.onFilled(filled);
            save();
        } else if (message instanceof MetadataMessage.Restored restored) {
            regained.onRestoredBy(peer, restored.ranges());
            setup.owner().onOldCopyServed(restored.asMissingOn(peer));
            save();
        } else if (message instanceof Applied applied) {
            proposer.onApplied(peer, applied.epoch());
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
            unacknowledged.merge(peer, commit.entry().epoch(), Math::max);
            acknowledge();
        }
    }

    private void onReached(NodeId peer, MetadataMessage.Reached reached) {
        if (reached.epoch() > state().epoch()) {
            fetchFrom(peer);
        }
        barrier.onReached(peer, reached);
        topology.onReached(peer);
    }

    private void onAwait(NodeId peer, MetadataMessage.Await await) {
        if (awaited.put(peer, await.epoch()) == null) {
            await.planned().ifPresent(regained::prepareFor);
        }
        if (await.epoch() > state().epoch()) {
            fetchFrom(peer);
        }
        acknowledge();
    }

    private void sendIfLater(NodeId peer, long theirEpoch) {
        state().committed()
                .filter(entry -> entry.epoch() > theirEpoch)
                .ifPresent(entry -> setup.send(peer, new MetadataMessage.Fetched(entry)));
    }

    private void onVoteRequest(NodeId proposer, ToVoter request) {
        if (request.epoch() < state().epoch()) {
            sendIfLater(proposer, request.epoch());
        } else if (request.epoch() > state().epoch()) {
            Probe.VOTE_POSTPONED.reach();
            postponed.put(proposer, request);
            fetchFrom(proposer);
        } else if (state().isVoter(self)) {
            vote(proposer, request, state().vote());
        }
    }

    private void vote(NodeId proposer, ToVoter request, PaxosState<ClusterMetadata> vote) {
        if (request instanceof Confirm confirm) {
            if (vote.accepted().isEmpty()) {
                setup.send(proposer, new Confirmed(confirm.ballot()));
            }
            return;
        }
        var ballot = request instanceof Propose propose ? propose.proposal().ballot() : ((Prepare) request).ballot();
        Probe.VOTE_REPEATED.reachIf(vote.promised().isPresent() && vote.equals(loadedVote));
        if (!vote.allows(ballot)) {
            Probe.BALLOT_REJECTED.reach();
            setup.send(proposer, new Reject(ballot, vote.promised().orElseThrow()));
        } else if (request instanceof Propose propose) {
            saveVote(vote.accept(propose.proposal()), proposer, new Accept(ballot));
            records.review();
        } else {
            saveVote(vote.promise(ballot), proposer, new Promise(ballot, vote.accepted()));
        }
    }

    private void saveVote(PaxosState<ClusterMetadata> vote, NodeId proposer, FromVoter answer) {
        var before = state().vote();
        boolean isHighest = vote.promised().equals(Optional.of(answer.ballot()))
                && before.promised().orElse(answer.ballot()).compareTo(answer.ballot()) <= 0;
        boolean hidesNothing = !(answer instanceof Promise promise)
                || (promise.accepted().equals(before.accepted())
                        && vote.accepted().equals(before.accepted()));
        if (!Assertion.VOTES_RESPECT_BALLOTS.check(isHighest && hidesNothing, "%s after %s", answer, before)) {
            setup.send(proposer, new MetadataMessage.Abstain(answer.ballot(), "internal error; see its log"));
            return;
        }
        local.set(state().with(vote));
        unsavedVotes.add(new Vote(proposer, answer));
        Probe.VOTE_CAST.reach();
        save();
    }

    /** Adopts a chosen entry if it is newer. The node's stage and its gained ranges are saved no later than the entry. */
    private void learn(ClusterMetadata entry) {
        var before = state();

        if (entry.epoch() <= before.epoch()) {
            return;
        }
        var localEntry = before.committed().orElse(entry);
        if (!Assertion.FOREIGN_ENTRIES_ARE_IGNORED.check(
                entry.history().contains(localEntry.history().newest()), "%s does not extend %s", entry, localEntry)) {
            return;
        }
        if (entry.format().agreed() > RingFormat.supported()) {
            if (local.mode() != Mode.DRAINED) {
                setup.owner().onDiverged(RingFormat.refusal(entry.format().agreed(), RingFormat.supported()));
            }
            return;
        }

        Probe.EPOCHS_SKIPPED.reachIf(before.epoch() > 0 && entry.epoch() > before.epoch() + 1);
        Probe.VOTERS_CHANGED.reachIf(before.committed().isPresent()
                && !before.committed().get().voters().equals(entry.voters()));
        topology.beforeLearning(entry);
        local.set(before.learned(entry, local.record().generation()));
        Probe.ENTRY_LEARNED.reach();
        setup.owner().onStep(MetadataStep.LEARNED, state());
        before.committed().ifPresent(last -> topology.onLearned(last, entry));
        serve();
        ahead.values().removeIf(epoch -> epoch <= entry.epoch());
        save();
        var requests = new TreeMap<>(postponed);
        postponed.clear();
        requests.forEach(this::onMessage);
        proposer.onLearned();
        forks.onLearned();
        records.review();
    }

    /** Writes the saved state, unless a write is running. Changes during a write share the next one. */
    private void save() {
        boolean isChanged = saved.epoch() < state().epoch()
                || !saved.suspended().equals(state().suspended())
                || !saved.unfilled().equals(state().unfilled());
        if (saving == null && (!unsavedVotes.isEmpty() || isChanged)) {
            saving = state();
            savingVotes = unsavedVotes;
            unsavedVotes = new ArrayList<>();
            var replyTo = setup.context().messageAdapter(Maintenance.Result.class, Saved::new);
            setup.store().tell(new Maintenance.SaveRecordAndReply(local.record(), replyTo));
        }
    }

    private void onSaved(Maintenance.Result result) {
        var written = requireNonNull(saving);
        saving = null;
        if (result instanceof Maintenance.Failed failed) {
            Probe.METADATA_SAVE_FAILED.reach();
            savingVotes.forEach(vote -> setup.send(
                    vote.proposer(), new MetadataMessage.Abstain(vote.answer().ballot(), failed.reason())));
            retryLater("save", failed.reason());
            return;
        }
        saved = written;
        setup.owner().onStep(MetadataStep.SAVED, saved);
        savingVotes.forEach(vote -> setup.send(vote.proposer(), vote.answer()));
        Probe.VOTE_SENT.reachIf(!savingVotes.isEmpty());
        proceed();
    }

    /** Continues after a write, or a task for regained ranges. */
    private void proceed() {
        save();
        if (saving == null) {
            regained.onSaved(saved);
        }
        serve();
        acknowledge();
        if (!isBehind()) {
            releaseDiscovery();
        }
    }

    private void retryLater(String action, String reason) {
        if (!setup.timers().isTimerActive(Timer.STORE_RETRY)) {
            setup.context().getLog().warn("{} cannot {} the cluster metadata, retrying: {}", self, action, reason);
            setup.timers().startSingleTimer(Timer.STORE_RETRY, STORE_RETRY_DELAY);
        }
        setup.owner().onStep(MetadataStep.FAILED, state());
        useNewest();
    }

    /**
     * Uses the newest entry before it is saved, as far as possible, so that a node with a failing disk can still coordinate
     * requests. A topology is used at once. A schema is used once the store has failed: the old one would return the rows
     * of truncated tables, and grant revoked permissions. The store rejects the requests for tables that it lacks.
     */
    private void useNewest() {
        var newest = state().committed().orElse(null);
        if (newest == null || regained.isPausing()) {
            return;
        }
        if (setup.timers().isTimerActive(Timer.STORE_RETRY) && !newest.schema().equals(local.schema())) {
            unservedEpoch = newest.epoch();
            setup.owner().use(newest.schema());
        }
        if (newest.schema().equals(local.schema())) {
            follow(newest);
        }
    }

    /**
     * Applies the saved entry to the store. Only a saved entry may create tables, or a restart would lose their rows.
     */
    private void serve() {
        if (regained.isPausing()) {
            return;
        }
        useNewest();
        if (defining != null || saved.epoch() == servedEpoch) {
            return;
        }
        var entry = saved.committed().orElseThrow();
        if (entry.schema().equals(defined)) {
            onServed(entry);
            return;
        }
        Probe.SCHEMA_SAVED.reach();
        defining = entry;
        var replyTo = setup.context().messageAdapter(LocalStore.ApplyOutcome.class, TablesDefined::new);
        var dropped = defined.droppedIn(entry.schema());
        var ring = local.knowledge().view().ring();
        var snapshots = dropped.stream()
                .map(table -> Snapshots.Spec.automatic(self, ring, defined, table))
                .toList();
        setup.store()
                .tell(new LocalStore.DefineTables(
                        snapshots, dropped, entry.schema().metadata(), replyTo));
    }

    private void follow(ClusterMetadata entry) {
        topology.follow(entry);
        barrier.review();
        records.review();
    }

    private void onTablesDefined(LocalStore.ApplyOutcome outcome) {
        var entry = requireNonNull(defining);
        defining = null;
        if (outcome instanceof LocalStore.Refused refused) {
            retryLater("apply", refused.reason().toString());
        } else {
            onServed(entry);
            serve();
        }
    }

    private void onServed(ClusterMetadata entry) {
        servedEpoch = entry.epoch();
        defined = entry.schema();
        follow(entry);
        setup.owner()
                .serve(
                        entry.epoch() < unservedEpoch ? local.schema() : defined,
                        entry.history().newest());
        acknowledge();
        if (!isBehind()) {
            releaseDiscovery();
        }
    }

    private void acknowledge() {
        unacknowledged.forEach((peer, epoch) -> {
            if (epoch <= servedEpoch) {
                setup.send(peer, new Applied(servedEpoch));
            }
        });
        unacknowledged.values().removeIf(epoch -> epoch <= servedEpoch);
        awaited.forEach((peer, epoch) -> {
            if (epoch <= servedEpoch && !regained.hasFailed()) {
                setup.send(peer, new MetadataMessage.Reached(servedEpoch, regained.isBusy()));
            }
        });
        awaited.values().removeIf(epoch -> epoch <= servedEpoch && !regained.isBusy());
    }

    /**
     * Passes a membership event on to the node. The end of discovery is held
     * back until the node has caught up, so that it neither joins nor resumes its place with old metadata.
     */
    void onMembership(Membership.Event received) {
        var event = forks.filter(received);
        if (event instanceof Membership.DiscoveryCompleted && isBehind()) {
            Probe.STARTUP_BEHIND.reach();
            isDiscoveryHeld = true;
            setup.timers().startSingleTimer(Timer.CATCH_UP_TIMED_OUT, CATCH_UP_TIMEOUT);
        } else {
            if (event instanceof Membership.EndpointsChanged changed) {
                noteEpochs(changed.endpoints());
            }
            topology.onMembership(event);
            setup.owner().onMembership(event);
        }
        if (event instanceof Membership.PeersDown down) {
            proposer.onDown(down.peers());
        } else if (event instanceof Membership.EndpointRemoved removed) {
            ahead.remove(removed.node());
        }
        if (!ahead.isEmpty() && !setup.timers().isTimerActive(Timer.FETCH)) {
            fetch();
        }
        records.onMembership(event);
    }

    private void noteEpochs(List<Endpoint> endpoints) {
        long localEpoch = state().epoch();
        for (var endpoint : endpoints) {
            long epoch = endpoint.metadataEpoch();
            if (epoch > localEpoch && !endpoint.node().equals(self)) {
                ahead.put(endpoint.node(), epoch);
            }
        }
    }

    private boolean isBehind() {
        return !ahead.isEmpty() || servedEpoch < state().epoch() || forks.hasForeignPeers() || regained.isBusy();
    }

    private void releaseDiscovery() {
        if (isDiscoveryHeld) {
            isDiscoveryHeld = false;
            setup.timers().cancel(Timer.CATCH_UP_TIMED_OUT);
            if (!local.mode().hasLeft()) {
                setup.owner().onMembership(Membership.DiscoveryCompleted.INSTANCE);
                records.review();
            }
        }
    }

    /** Asks the peers that are ahead, in turn. A starting node does not know yet which of them are up. */
    private void fetch() {
        var up = ahead.keySet().stream().filter(local.knowledge().alive(self)).toList();
        var peers = up.isEmpty() && !local.knowledge().ringDiscovered() ? List.copyOf(ahead.keySet()) : up;
        if (peers.isEmpty() || local.mode().hasLeft()) {
            return;
        }
        for (int i = 0; i < Math.min(peers.size(), up.isEmpty() ? Voter.MAX : 1); i++) {
            fetchFrom(peers.get(Math.floorMod(fetches++, peers.size())));
        }
        setup.timers().startSingleTimer(Timer.FETCH, FETCH_INTERVAL);
    }

    /** Asks a peer for its newest entry. */
    void fetchFrom(NodeId peer) {
        setup.send(peer, new Fetch(state().epoch()));
    }
}
