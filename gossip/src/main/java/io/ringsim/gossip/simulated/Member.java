package io.ringsim.gossip.simulated;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.gossip.AnnouncedState;
import io.ringsim.gossip.ListenerState;
import io.ringsim.gossip.MembershipTable;
import io.ringsim.network.Inbox;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The membership actor of one node in the simulated model of Akka Cluster. It keeps the node's view, publishes its
 * announcements, replies to peers and notifies its listener. Heartbeats and digest comparisons that find no difference
 * bypass this actor; see {@link SimulatedClusterLayer}.
 *
 * <p>A node starts in two steps. It <em>joins</em> when a contact point replies to its {@linkplain JoinRequests Join},
 * or at once if it is a contact point itself. It <em>completes discovery</em> when that reply comes from a node that has
 * completed its own discovery, or when it has joined and no such reply arrives in time.
 */
final class Member extends AbstractBehavior<Member.Message>
        implements Membership.CommandHandler<Behavior<Member.Message>> {
    sealed interface Message permits LocalCommand, Received, GossipDue, BootstrapTimedOut, Expired, Signal {}

    /** A command from the local node. */
    record LocalCommand(Membership.Command command) implements Message {}

    record Received(NodeId from, ClusterMessage message) implements Message {}

    /** The peer's view differs from this node's, so a digest exchange is needed. */
    record GossipDue(int peer) implements Message {}

    record BootstrapTimedOut(int number) implements Message {}

    record Expired(int number) implements Message {}

    enum Signal implements Message {
        /** A monitored peer has become unreachable or reachable. */
        REACHABILITY_CHANGED,
        /** The wait for a reply to a Join has timed out. */
        CONTACT,
        /** This node's changes are due to be sent to the next group of peers. */
        DELTA_TICK,
        /** The listener is due to be notified of the changes received from peers. */
        NOTIFY_TICK
    }

    private final TimerScheduler<Message> timers;
    private final SimulatedClusterLayer layer;
    private final ClusterSettings settings;
    private final MemberState memberState;

    private final EvictedNodes evictedNodes = new EvictedNodes();
    private final JoinRequests joinRequests;
    private final BootstrapTimers bootstrapTimers;
    private final DeltaPropagation deltas;

    /** The node's membership listener. Events are discarded until the Start command arrives. */
    private ListenerState listener;

    /** This node's own latest state. It becomes visible to peers once the node has announced itself. */
    private AnnouncedState self;

    private boolean hasAnnounced;

    /** Whether the node was not a member in its previous run. */
    private boolean isNewcomer;

    private boolean isDiscoveryComplete;

    /** The peers saved in the node's previous run. Those that discovery does not find are added when it completes. */
    private List<Endpoint> savedPeers = List.of();

    static Behavior<Message> create(
            SimulatedClusterLayer layer, NodeId node, Location location, int generation, String schema) {
        var endpoint = new Endpoint(
                node, location, generation, /* version= */ 0, Status.BOOT, List.of(), List.of(), schema, /* load= */ 0);
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Member(context, timers, layer, endpoint)));
    }

    private Member(
            ActorContext<Message> context,
            TimerScheduler<Message> timers,
            SimulatedClusterLayer layer,
            Endpoint endpoint) {
        super(context);
        this.timers = timers;
        this.layer = layer;
        this.settings = layer.settings();
        int number = layer.getOrAssignNumber(endpoint.node());
        var random = layer.forkRandom(endpoint.node() + " " + endpoint.generation());
        this.memberState = new MemberState(number, endpoint.node(), endpoint.generation(), context.getSelf(), random);
        this.joinRequests = new JoinRequests(timers, layer, memberState);
        this.bootstrapTimers = new BootstrapTimers(timers, settings.failedBootstrapTimeout());
        this.deltas = new DeltaPropagation(timers, layer, memberState);
        this.listener = new ListenerState(context.getSystem().ignoreRef(), layer::node);
        this.self = initialState(number, endpoint);
    }

    /** Returns a state of version 0 that never expires and reports no unreachable peers. */
    private static AnnouncedState initialState(int number, Endpoint endpoint) {
        return new AnnouncedState(number, endpoint, /* version= */ 0, List.of(), /* expires= */ Long.MAX_VALUE);
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(LocalCommand.class, local -> local.command().accept(this))
                .onMessage(Received.class, this::onReceived)
                .onMessage(GossipDue.class, due -> onGossipDue(due.peer()))
                .onMessage(BootstrapTimedOut.class, timedOut -> evict(timedOut.number()))
                .onMessage(Expired.class, expired -> evict(expired.number()))
                .onMessageEquals(Signal.REACHABILITY_CHANGED, this::updateReachability)
                .onMessageEquals(Signal.CONTACT, this::onContactRetry)
                .onMessageEquals(Signal.DELTA_TICK, this::onDeltaTick)
                .onMessageEquals(Signal.NOTIFY_TICK, this::onNotifyTick)
                .onSignal(PostStop.class, any -> onPostStop())
                .build();
    }

    private Behavior<Message> onGossipDue(int peer) {
        layer.send(memberState, layer.node(peer), new ClusterMessage.Status(memberState.table.digest()));
        return this;
    }

    private Behavior<Message> onDeltaTick() {
        deltas.onTick(self);
        return this;
    }

    private Behavior<Message> onPostStop() {
        layer.onStopped(memberState);
        return this;
    }

    @Override
    public Behavior<Message> onGetHeartbeat(Membership.GetHeartbeat request) {
        request.replyTo().tell(Membership.Heartbeat.UNKNOWN);
        return this;
    }

    @Override
    public Behavior<Message> onEvict(Membership.Evict command) {
        return evict(layer.getOrAssignNumber(command.node()));
    }

    @Override
    public Behavior<Message> onStop() {
        layer.network().attach(memberState.node, ClusterMessage.CHANNEL, Inbox.ofDatagrams((from, message) -> {}));
        return Behaviors.stopped();
    }

    @Override
    public Behavior<Message> onStart(Membership.Start start) {
        listener = new ListenerState(start.listener(), layer::node);
        isNewcomer = start.isNewcomer();
        var actor = getContext().getSelf();
        layer.network()
                .attach(
                        memberState.node,
                        ClusterMessage.CHANNEL,
                        Inbox.ofDatagrams((from, message) -> actor.tell(new Received(from, message))));
        layer.onStarted(memberState);
        var preloadedTable = layer.preloadedTable(memberState.number, self.generation());
        // A newcomer never takes the preloaded state. Its generation can match by coincidence, if the node restarts
        // with an empty disk during the first second.
        var preloadedSelf = isNewcomer ? null : preloadedTable.state(memberState.number);
        if (preloadedSelf != null) {
            startPreloaded(start, preloadedSelf, preloadedTable);
        } else {
            startDiscovery(start);
        }
        joinRequests.maybeSend(self.generation());
        return this;
    }

    /** Starts as a member of a ring that has already converged. */
    private void startPreloaded(Membership.Start start, AnnouncedState preloadedSelf, MembershipTable table) {
        self = preloadedSelf;
        hasAnnounced = true;
        memberState.members.or(table.numbers());
        memberState.members.clear(memberState.number);
        layer.preloadedNonNormalStates().forEach(this::onStateAccepted);
        layer.setTable(memberState, table);

        if (start.savedMembers().size() == table.size()) {
            listener.omitSavedPeers(preloadedSelf.endpoint());
        }
        join();
        completeDiscovery();
    }

    /** Starts with an empty view. A contact point joins at once, and any other node when a contact point replies. */
    private void startDiscovery(Membership.Start start) {
        savedPeers = start.savedPeers(self.endpoint());
        if (!joinRequests.hasOtherContactPoints()) {
            join();
            completeDiscovery();
        } else if (settings.contactPoints().contains(memberState.node)) {
            join();
        }
    }

    private void join() {
        memberState.hasJoined = true;
        layer.setTable(memberState, memberState.table); // now that the node has joined, this shares its table
        listener.publishTableOrChanges(memberState.table);
        updateReachability();
    }

    /**
     * Retries the contact points. A node that has joined without a complete reply assumes that the whole ring is
     * starting, and completes discovery.
     */
    private Behavior<Message> onContactRetry() {
        if (memberState.hasJoined) {
            completeDiscovery();
        }
        joinRequests.maybeSend(self.generation());
        return this;
    }

    /** Adds the saved peers that are still unknown to the view, and notifies the listener that discovery is complete. */
    private void completeDiscovery() {
        var savedStates = savedPeers.stream()
                .map(peer -> initialState(layer.getOrAssignNumber(peer.node()), peer))
                .toList();
        merge(savedStates.stream()
                .filter(state -> memberState.table.state(state.number()) == null)
                .toList());
        if (settings.contactPoints().contains(memberState.node)) {
            joinRequests.addUnconfirmedPeers(savedStates);
        }
        savedPeers = List.of();
        isDiscoveryComplete = true;
        listener.publishDiscoveryComplete();
    }

    @Override
    public Behavior<Message> onAnnounce(Membership.Announce announce) {
        var current = self.endpoint();
        boolean isUpdate = !hasAnnounced || announce.differsFrom(current);
        hasAnnounced = true;
        if (isUpdate) {
            updateEndpoint(announce.applyTo(current, self.version() + 1));
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceLoad(Membership.AnnounceLoad report) {
        var current = self.endpoint();
        if (report.load() != current.load()) {
            updateEndpoint(current.withLoad(self.version() + 1, report.load()));
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceSchema(Membership.AnnounceSchema announcement) {
        var current = self.endpoint();
        if (!announcement.schema().equals(current.schema())) {
            updateEndpoint(current.withSchema(self.version() + 1, announcement.schema()));
        }
        return this;
    }

    /** Announces the removal of a dead peer, and propagates it along with this node's own state. */
    @Override
    public Behavior<Message> onAnnounceRemoval(Membership.AnnounceRemoval removal) {
        int number = layer.getOrAssignNumber(removal.dead());
        var current = Optional.ofNullable(memberState.table.state(number)).map(AnnouncedState::endpoint);
        removal.applyTo(current, memberState.node).ifPresent(dead -> {
            merge(List.of(new AnnouncedState(number, dead, dead.version(), List.of(), layer.expiresAtNanos(dead))));
            deltas.propagateRemoval(number);
        });
        return this;
    }

    /**
     * Updates the local endpoint, unless a peer has removed this node. Once the node has announced itself, the change
     * is also sent to the listener and to the peers.
     */
    private void updateEndpoint(Endpoint endpoint) {
        if (self.endpoint().status().isRemoval()) {
            return;
        }
        setOwnState(new AnnouncedState(
                memberState.number,
                endpoint,
                endpoint.version(),
                memberState.unreachabilityReports(),
                layer.expiresAtNanos(endpoint)));
        if (hasAnnounced) {
            listener.publishLocal(memberState.number, endpoint);
        }
    }

    /** Replaces this node's own state. Once the node has announced itself, also adds it to the view and propagates it. */
    private void setOwnState(AnnouncedState state) {
        self = state;
        if (hasAnnounced) {
            layer.resumeTicks();
            memberState.hasAnnouncedActive = state.endpoint().status().canBeMarkedUp();
            layer.setTable(memberState, memberState.table.withStates(List.of(state)));
            deltas.propagateChange();
        }
    }

    /**
     * Handles a message from a peer. A node that has joined always answers a Join. As in Akka, any other message from a
     * peer that this node finds unreachable is ignored, unless the peer has restarted.
     */
    private Behavior<Message> onReceived(Received received) {
        var message = received.message();
        if (message instanceof ClusterMessage.Join && memberState.hasJoined) {
            layer.send(
                    memberState,
                    received.from(),
                    new ClusterMessage.Welcome(memberState.table.states(), isDiscoveryComplete));
        } else if (!layer.isSenderUnreachable(memberState, received.from())) {
            onReachablePeerMessage(received.from(), message);
        }
        return this;
    }

    private void onReachablePeerMessage(NodeId from, ClusterMessage message) {
        if (message instanceof ClusterMessage.Delta delta) {
            merge(delta.states());
        } else if (message instanceof ClusterMessage.Status status) {
            onStatus(from, status);
        } else if (message instanceof ClusterMessage.Gossip gossip) {
            onGossip(from, gossip);
        } else if (message instanceof ClusterMessage.Welcome welcome) {
            onWelcome(welcome);
        } else if (message instanceof ClusterMessage.Forgotten forgotten) {
            onForgotten(forgotten);
        }
    }

    /** Replies to a peer's digest with this node's states where the digests differ. */
    private void onStatus(NodeId peer, ClusterMessage.Status status) {
        var buckets = memberState.table.differingBuckets(status.digest());
        if (!buckets.isEmpty()) {
            layer.send(
                    memberState,
                    peer,
                    new ClusterMessage.Gossip(buckets, memberState.table.statesIn(buckets), /* wantsReply= */ true));
        }
    }

    /** Merges a peer's states and, if the peer asks for them, replies with the states that are newer here. */
    private void onGossip(NodeId peer, ClusterMessage.Gossip gossip) {
        merge(gossip.states());
        if (gossip.wantsReply()) {
            var newerStates = memberState.table.statesNewerThan(gossip.states(), gossip.buckets());
            if (!newerStates.isEmpty()) {
                Probe.GOSSIP_REPAIRED.reach();
                layer.send(
                        memberState, peer, new ClusterMessage.Gossip(List.of(), newerStates, /* wantsReply= */ false));
            }
        }
    }

    private void onWelcome(ClusterMessage.Welcome welcome) {
        merge(welcome.states());
        if (memberState.hasJoined) {
            onNotifyTick();
        } else {
            timers.cancel(Signal.CONTACT); // if no peer is reachable, join() schedules an earlier retry
            join();
        }
        if (welcome.isComplete()) {
            completeDiscovery();
        } else if (!isDiscoveryComplete && !timers.isTimerActive(Signal.CONTACT)) {
            Probe.CONTACT_POINT_STARTING.reach();
            // The contact point is starting too, so its view may be incomplete. Wait for gossip to deliver further
            // states, and complete discovery when the timer fires.
            timers.startSingleTimer(Signal.CONTACT, settings.contactRetry());
        }
    }

    /**
     * Handles a peer's notice that it has evicted this node. If the peer evicted the current state, the node announces
     * a new version to return. If the peer evicted a higher generation, a newcomer raises its own generation above it.
     */
    private void onForgotten(ClusterMessage.Forgotten forgotten) {
        var current = self.endpoint();
        boolean isCurrentState =
                forgotten.generation() == current.generation() && forgotten.version() == current.version();
        if (hasAnnounced && isCurrentState) {
            updateEndpoint(current.withLoad(self.version() + 1, current.load()));
        } else if (isNewcomer && forgotten.generation() > current.generation()) {
            raiseGenerationAbove(forgotten.generation());
        }
    }

    /**
     * Returns whether this node must raise its generation, because the state is from an earlier process of this node and
     * would win over the node's announcements. Only a newcomer that has not announced itself supersedes a removal.
     */
    private boolean mustSupersede(AnnouncedState state) {
        if (state.number() != memberState.number || state.generation() < self.generation()) {
            return false;
        }
        return state.endpoint().status().isRemoval()
                ? isNewcomer && !hasAnnounced
                : !hasAnnounced || state.generation() > self.generation();
    }

    private void raiseGenerationAbove(int earlierGeneration) {
        if (!self.endpoint().status().isRemoval()) {
            memberState.generation = earlierGeneration + 1;
            listener.publishGeneration(memberState.generation);
            updateEndpoint(self.endpoint()
                    .withGeneration(memberState.generation)
                    .withLoad(self.version(), self.endpoint().load()));
        }
    }

    /**
     * Adds the states that are newer than the view to the view, and schedules a notification of the listener. A state
     * that this node has evicted is not added; its node is sent an eviction notice instead. A state from an earlier
     * process of this node can raise this node's generation; see {@link #mustSupersede}.
     */
    private void merge(List<AnnouncedState> states) {
        var updates = new ArrayList<AnnouncedState>();
        boolean changesMembers = false;
        for (var state : states) {
            if (mustSupersede(state)) {
                raiseGenerationAbove(state.generation());
            }
            if (isIgnored(state)) {
                continue;
            }
            var evictionNotice = evictedNodes.evictionNotice(state);
            var knownState = memberState.table.state(state.number());
            if (evictionNotice.isPresent()) {
                layer.send(memberState, state.node(), evictionNotice.get());
            } else if (state.isNewerThan(knownState)) {
                changesMembers |= state.changesMembers(knownState);
                onStateAccepted(state);
                updates.add(state);
                if (isOwnRemoval(state)) {
                    self = state;
                }
            }
        }
        if (updates.isEmpty()) {
            return;
        }

        layer.setTable(memberState, memberState.table.withStates(updates));
        if (changesMembers) {
            updateReachability();
        }
        if (memberState.hasJoined && !timers.isTimerActive(Signal.NOTIFY_TICK)) {
            timers.startSingleTimer(
                    Signal.NOTIFY_TICK, memberState.untilNextTick(settings.notifyInterval(), layer.now()));
        }
    }

    /**
     * Returns whether a received state must be ignored. An expired state is always ignored. A state of this node itself
     * is ignored too, unless it is a removal by a peer, or it belongs to an earlier generation and this node has not
     * announced itself yet.
     */
    private boolean isIgnored(AnnouncedState state) {
        if (state.expires() <= layer.now()) {
            return true;
        }
        if (state.number() != memberState.number) {
            return false;
        }
        return state.generation() < self.generation() ? hasAnnounced : !isOwnRemoval(state);
    }

    private boolean isOwnRemoval(AnnouncedState state) {
        return state.number() == memberState.number && state.endpoint().status().isRemoval() && state.isNewerThan(self);
    }

    /**
     * Updates the pending notifications, member sets and expiry timer for a state. Must be called before the state is
     * added to the view, because it compares the state with the one that the view still has.
     */
    private void onStateAccepted(AnnouncedState state) {
        int number = state.number();
        var knownState = memberState.table.state(number);
        if (knownState == null || state.endpoint().isNewerThan(knownState.endpoint())) {
            listener.markChanged(number);
        }
        if (number == memberState.number) {
            return;
        }
        evictedNodes.remove(number);
        memberState.update(state);
        bootstrapTimers.setJoining(number, state.endpoint().status().isBootstrapping());
        var expired = new Expired(number);
        if (state.expires() < Long.MAX_VALUE) {
            timers.startSingleTimer(expired, Duration.ofNanos(state.expires() - layer.now()));
        } else {
            timers.cancel(expired);
        }
    }

    private Behavior<Message> onNotifyTick() {
        listener.publishChanges(memberState.table);
        publishReachability();
        return this;
    }

    /**
     * Handles a change in membership or reachability: recomputes which peers are down, and then informs the peers and
     * the listener. A node that has joined but can reach no peer also sends Join requests again.
     */
    private Behavior<Message> updateReachability() {
        boolean wasCutOff = memberState.reachablePeers().isEmpty();
        updateDownPeers();
        if (wasCutOff && hasAnnounced) {
            deltas.propagateChange();
        }
        maybeAnnounceUnreachablePeers();
        publishReachability();
        if (memberState.hasJoined && !timers.isTimerActive(Signal.CONTACT)) {
            joinRequests.maybeSend(self.generation());
        }
        return this;
    }

    /** Reselects the peers to monitor and to probe, and marks down those that do not reply. */
    private void updateDownPeers() {
        layer.heartbeats().selectPeers(memberState);
        boolean haveReportsChanged = layer.heartbeats().selectReportedPeers(memberState);
        if (haveReportsChanged && !isDiscoveryComplete) {
            // A starting node probes at once, so that it does not begin with dead peers marked up.
            layer.heartbeats().probeReportedPeers(memberState);
        }

        var down = memberState.locallyUnreachablePeers();
        if (!down.equals(memberState.down)) {
            layer.resumeTicks();
            memberState.down = down;
            // The selection depends on which peers are down, so it must be repeated.
            layer.heartbeats().selectPeers(memberState);
        }
    }

    /** Announces the peers that this node's failure detector finds unreachable, if they have changed. */
    private void maybeAnnounceUnreachablePeers() {
        boolean mayAnnounce = hasAnnounced && !self.endpoint().status().isRemoval();
        if (mayAnnounce && !memberState.unreachabilityReports().equals(self.unreachable())) {
            setOwnState(new AnnouncedState(
                    memberState.number,
                    self.endpoint(),
                    self.version() + 1,
                    memberState.unreachabilityReports(),
                    self.expires()));
        }
    }

    /** Reports the peers that went up or down to the listener, and updates the eviction timers of joining peers. */
    private void publishReachability() {
        if (memberState.hasJoined) {
            listener.publishReachability(memberState.members, memberState.peersMarkedDown());
        }
        bootstrapTimers.update(memberState.down);
    }

    private Behavior<Message> evict(int number) {
        var state = memberState.table.state(number);
        if (state != null && number != memberState.number) {
            Probe.MEMBER_EVICTED.reach();
            evictedNodes.add(state);
            memberState.evict(number);
            layer.setTable(memberState, memberState.table.withoutNode(number));
            bootstrapTimers.setJoining(number, /* isJoining= */ false);
            updateReachability();
            listener.publishRemoved(number);
        }
        return this;
    }
}
