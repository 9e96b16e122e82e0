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
import io.ringsim.network.Inbox;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * The membership actor of one node in the simulated model of Akka Cluster. It keeps the node's view, publishes its
 * announcements, replies to peers and notifies its listener. Heartbeats and digest comparisons that find no difference
 * bypass this actor; see {@link SimulatedClusterLayer}.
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
        CONTACT,
        DELTA_TICK,
        NOTIFY_TICK
    }

    private final TimerScheduler<Message> timers;
    private final SimulatedClusterLayer layer;
    private final ClusterSettings settings;
    private final MemberState row;

    /** The contact points other than this node. */
    private final List<NodeId> contacts;

    private final EvictedNodes forgotten = new EvictedNodes();
    /** The peers that are joining, by number. */
    private final BitSet joining = new BitSet();
    /** The joining peers that are unreachable. Each is evicted after the failed bootstrap timeout. */
    private BitSet unreachableJoiners = new BitSet();

    private final DeltaPropagation deltas;
    private ListenerState listener;
    private AnnouncedState self;
    private boolean announced;
    private boolean isNewcomer;
    private boolean isDiscoveryComplete;
    private List<Endpoint> savedPeers = List.of();
    /** On a contact point, the states of the peers that it knows only from its disk. */
    private final List<AnnouncedState> unconfirmed = new ArrayList<>();

    static Behavior<Message> create(
            SimulatedClusterLayer layer, NodeId node, Location location, int generation, String schema) {
        var self = new Endpoint(node, location, generation, 0, Status.BOOT, List.of(), List.of(), schema, 0);
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new Member(context, timers, layer, self)));
    }

    private Member(
            ActorContext<Message> context, TimerScheduler<Message> timers, SimulatedClusterLayer layer, Endpoint self) {
        super(context);
        this.timers = timers;
        this.layer = layer;
        this.settings = layer.settings();
        this.contacts = settings.contactPoints().stream()
                .filter(contact -> !contact.equals(self.node()))
                .toList();
        int number = layer.number(self.node());
        var random = layer.forkRandom(self.node() + " " + self.generation());
        this.row = new MemberState(number, self.node(), self.generation(), context.getSelf(), random);
        this.deltas = new DeltaPropagation(timers, layer, row);
        this.listener = new ListenerState(context.getSystem().ignoreRef(), layer::node);
        this.self = new AnnouncedState(number, self, 0, List.of(), Long.MAX_VALUE);
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(LocalCommand.class, local -> local.command().accept(this))
                .onMessage(Received.class, this::onReceived)
                .onMessage(GossipDue.class, due -> {
                    layer.send(row, layer.node(due.peer()), new ClusterMessage.Status(row.table.digest()));
                    return this;
                })
                .onMessage(BootstrapTimedOut.class, timedOut -> evict(timedOut.number()))
                .onMessage(Expired.class, expired -> evict(expired.number()))
                .onMessageEquals(Signal.REACHABILITY_CHANGED, this::updateReachability)
                .onMessageEquals(Signal.CONTACT, this::onContact)
                .onMessageEquals(Signal.DELTA_TICK, () -> {
                    deltas.onTick(self);
                    return this;
                })
                .onMessageEquals(Signal.NOTIFY_TICK, this::onNotifyTick)
                .onSignal(PostStop.class, stopped -> {
                    layer.stopped(row);
                    return this;
                })
                .build();
    }

    @Override
    public Behavior<Message> onEvict(Membership.Evict forgotten) {
        return evict(layer.number(forgotten.node()));
    }

    @Override
    public Behavior<Message> onStop() {
        layer.network().attach(row.node, ClusterMessage.CHANNEL, Inbox.ofDatagrams((from, message) -> {}));
        return Behaviors.stopped();
    }

    @Override
    public Behavior<Message> onStart(Membership.Start start) {
        listener = new ListenerState(start.listener(), layer::node);
        isNewcomer = start.isNewcomer();
        var actor = getContext().getSelf();
        layer.network()
                .attach(
                        row.node,
                        ClusterMessage.CHANNEL,
                        Inbox.ofDatagrams((from, message) -> actor.tell(new Received(from, message))));
        layer.started(row);
        var preloadedTable = layer.preloaded(row.number, self.generation());
        // On an empty disk, a restart in the first second has the generation of the preloaded process.
        var preloadedSelf = isNewcomer ? null : preloadedTable.state(row.number);
        if (preloadedSelf != null) {
            self = preloadedSelf;
            announced = true;
            row.members.or(preloadedTable.numbers());
            row.members.clear(row.number);
            layer.preloadedNotNormal().forEach(this::onStateAccepted);
            layer.setTable(row, preloadedTable);
        } else {
            savedPeers = start.savedPeers(self.endpoint());
        }
        if (preloadedSelf != null && start.savedMembers().size() == preloadedTable.size()) {
            listener.omitSavedPeers(preloadedSelf.endpoint());
        }
        if (preloadedSelf != null
                || contacts.isEmpty()
                || settings.contactPoints().contains(row.node)) {
            join();
        }
        if (preloadedSelf != null || contacts.isEmpty()) {
            completeDiscovery();
        }
        return contact();
    }

    private void join() {
        row.joined = true;
        layer.setTable(row, row.table);
        listener.publishAll(row.table);
        updateReachability();
    }

    /**
     * Retries the contact points. A node that has joined without a complete reply assumes that the whole ring is
     * starting, and completes discovery.
     */
    private Behavior<Message> onContact() {
        if (row.joined) {
            completeDiscovery();
        }
        return contact();
    }

    private void completeDiscovery() {
        var saved = savedPeers.stream()
                .map(peer -> new AnnouncedState(layer.number(peer.node()), peer, 0, List.of(), Long.MAX_VALUE))
                .toList();
        merge(saved.stream()
                .filter(state -> row.table.state(state.number()) == null)
                .toList());
        if (settings.contactPoints().contains(row.node)) {
            unconfirmed.addAll(saved);
        }
        savedPeers = List.of();
        isDiscoveryComplete = true;
        listener.publishDiscoveryComplete();
    }

    /**
     * Sends a Join to the contact points while this node can reach no peer. This applies even if it knows members: they
     * may have retracted unreachability reports, but cannot send the update until they know this node. It then retries
     * at the gossip interval, because peers must know it before its data moves.
     *
     * <p>A contact point also sends it to the peers that it knows only from its disk. Otherwise contact points that
     * restart together would find each other, and stay apart from the members that kept running.
     */
    private Behavior<Message> contact() {
        unconfirmed.removeIf(saved -> {
            var knownState = row.table.state(saved.number());
            return knownState == null || knownState.isNewerThan(saved);
        });
        boolean isAlone = !row.joined || row.reachable().isEmpty();
        var targets = new LinkedHashSet<NodeId>(isAlone ? contacts : List.of());
        unconfirmed.forEach(saved -> targets.add(saved.node()));
        if (!targets.isEmpty()) {
            targets.forEach(contact -> layer.send(row, contact, new ClusterMessage.Join(self.generation())));
            boolean isCutOff = isAlone && row.joined && !row.members.isEmpty();
            Probe.MEMBER_ISOLATED.reachIf(isCutOff);
            timers.startSingleTimer(Signal.CONTACT, isCutOff ? settings.gossipInterval() : settings.contactRetry());
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounce(Membership.Announce announce) {
        var last = self.endpoint();
        boolean isUpdate = !announced || announce.differsFrom(last);
        announced = true;
        if (isUpdate) {
            updateEndpoint(announce.after(last, self.version() + 1));
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceLoad(Membership.AnnounceLoad report) {
        var last = self.endpoint();
        if (report.load() != last.load()) {
            updateEndpoint(last.with(self.version() + 1, report.load()));
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceSchema(Membership.AnnounceSchema announcement) {
        var last = self.endpoint();
        if (!announcement.schema().equals(last.schema())) {
            updateEndpoint(last.withSchema(self.version() + 1, announcement.schema()));
        }
        return this;
    }

    /** Announces the removal of a dead peer, and propagates it along with this node's own state. */
    @Override
    public Behavior<Message> onAnnounceRemoval(Membership.AnnounceRemoval removal) {
        int number = layer.number(removal.dead());
        var last = Optional.ofNullable(row.table.state(number)).map(AnnouncedState::endpoint);
        removal.after(last, row.node).ifPresent(dead -> {
            merge(List.of(new AnnouncedState(number, dead, dead.version(), List.of(), layer.expiry(dead))));
            deltas.begin(number);
        });
        return this;
    }

    /**
     * Updates the local endpoint. Once the node has announced itself, the change goes to the listener and to its peers.
     */
    private void updateEndpoint(Endpoint endpoint) {
        if (self.endpoint().status().isRemoval()) {
            return;
        }
        publish(new AnnouncedState(
                row.number, endpoint, endpoint.version(), row.unreachablePeers(), layer.expiry(endpoint)));
        if (announced) {
            listener.publishLocal(row.number, endpoint);
        }
    }

    private void publish(AnnouncedState state) {
        self = state;
        if (announced) {
            layer.resumeTicks();
            row.hasAnnouncedActive = state.endpoint().status().isTakingPart();
            layer.setTable(row, row.table.with(List.of(state)));
            deltas.begin();
        }
    }

    /**
     * Handles a message. As in Akka, messages from a peer that this node finds unreachable are ignored, unless the peer
     * has restarted.
     */
    private Behavior<Message> onReceived(Received received) {
        var message = received.message();
        if (message instanceof ClusterMessage.Join && row.joined) {
            layer.send(row, received.from(), new ClusterMessage.Welcome(row.table.states(), isDiscoveryComplete));
        } else if (!layer.isSenderUnreachable(row, received.from())) {
            onReceived(received.from(), message);
        }
        return this;
    }

    private void onReceived(NodeId from, ClusterMessage message) {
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
        var buckets = row.table.differences(status.digest());
        if (!buckets.isEmpty()) {
            layer.send(row, peer, new ClusterMessage.Gossip(buckets, row.table.statesIn(buckets), true));
        }
    }

    /** Merges a peer's states and, if the peer asks for them, replies with the states that are newer here. */
    private void onGossip(NodeId peer, ClusterMessage.Gossip gossip) {
        merge(gossip.states());
        if (gossip.wantsReply()) {
            var newer = row.table.newerThan(gossip.states(), gossip.buckets());
            if (!newer.isEmpty()) {
                Probe.GOSSIP_REPAIRED.reach();
                layer.send(row, peer, new ClusterMessage.Gossip(List.of(), newer, false));
            }
        }
    }

    private void onWelcome(ClusterMessage.Welcome welcome) {
        merge(welcome.states());
        if (row.joined) {
            onNotifyTick();
        } else {
            timers.cancel(Signal.CONTACT); // if no peer is reachable, join() schedules an earlier retry
            join();
        }
        if (welcome.isComplete()) {
            completeDiscovery();
        } else if (!isDiscoveryComplete && !timers.isTimerActive(Signal.CONTACT)) {
            Probe.CONTACT_POINT_STARTING.reach();
            // The contact point is starting too. Gossip delivers what it learns until the timer completes discovery.
            timers.startSingleTimer(Signal.CONTACT, settings.contactRetry());
        }
    }

    /** Announces a new version after a peer has evicted this node while it was unreachable. */
    private void onForgotten(ClusterMessage.Forgotten forgotten) {
        var last = self.endpoint();
        if (announced && forgotten.generation() == last.generation() && forgotten.version() == last.version()) {
            updateEndpoint(last.with(self.version() + 1, last.load()));
        } else if (isNewcomer && forgotten.generation() > last.generation()) {
            raiseGenerationAbove(forgotten.generation());
        }
    }

    /** Returns whether a state is from an earlier process of this node, and yet would win over the node's announcements. */
    private boolean mustSupersede(AnnouncedState state) {
        if (state.number() != row.number || state.generation() < self.generation()) {
            return false;
        }
        return state.endpoint().status().isRemoval()
                ? isNewcomer && !announced
                : !announced || state.generation() > self.generation();
    }

    private void raiseGenerationAbove(int remembered) {
        if (!self.endpoint().status().isRemoval()) {
            row.generation = remembered + 1;
            listener.publishGeneration(row.generation);
            updateEndpoint(self.endpoint()
                    .withGeneration(row.generation)
                    .with(self.version(), self.endpoint().load()));
        }
    }

    private void merge(List<AnnouncedState> states) {
        var updates = new ArrayList<AnnouncedState>();
        boolean changesMembers = false;
        for (var state : states) {
            if (mustSupersede(state)) {
                raiseGenerationAbove(state.generation());
            }
            if (isUpdate(state)) {
                changesMembers |= state.changesMembers(row.table.state(state.number()));
                onStateAccepted(state);
                updates.add(state);
                self = isRemoval(state) ? state : self;
            }
        }
        if (updates.isEmpty()) {
            return;
        }
        layer.setTable(row, row.table.with(updates));
        if (changesMembers) {
            updateReachability();
        }
        if (row.joined && !timers.isTimerActive(Signal.NOTIFY_TICK)) {
            timers.startSingleTimer(Signal.NOTIFY_TICK, row.untilNextTick(settings.notifyInterval(), layer.now()));
        }
    }

    /**
     * Returns whether a received state should be applied. Expired and evicted states are rejected. A state about this
     * node is accepted only if it is a removal by a peer, or a previous generation that arrives before the node has
     * announced itself.
     */
    private boolean isUpdate(AnnouncedState state) {
        if (state.expires() <= layer.now() || (state.number() == row.number && !concernsSelf(state))) {
            return false;
        }
        var answer = forgotten.evictionNotice(state);
        answer.ifPresent(message -> layer.send(row, state.node(), message));
        return answer.isEmpty() && state.isNewerThan(row.table.state(state.number()));
    }

    private boolean concernsSelf(AnnouncedState state) {
        return state.generation() < self.generation() ? !announced : isRemoval(state);
    }

    private boolean isRemoval(AnnouncedState state) {
        return state.number() == row.number && state.endpoint().status().isRemoval() && state.isNewerThan(self);
    }

    private void onStateAccepted(AnnouncedState state) {
        int number = state.number();
        var knownState = row.table.state(number);
        if (knownState == null || state.endpoint().isNewerThan(knownState.endpoint())) {
            listener.markChanged(number);
        }
        if (number == row.number) {
            return;
        }
        forgotten.remove(number);
        row.update(state);
        joining.set(number, state.endpoint().status().isBootstrapping());
        var expired = new Expired(number);
        if (state.expires() < Long.MAX_VALUE) {
            timers.startSingleTimer(expired, Duration.ofNanos(state.expires() - layer.now()));
        } else {
            timers.cancel(expired);
        }
    }

    private Behavior<Message> onNotifyTick() {
        listener.publishChanges(row.table);
        publishReachability();
        return this;
    }

    /**
     * Reselects the monitored peers and reports which peers are up and down, after a change in membership or
     * reachability.
     */
    private Behavior<Message> updateReachability() {
        layer.heartbeats().selectPeers(row);
        layer.heartbeats().selectReported(row, !isDiscoveryComplete);
        var down = row.unreachable();
        boolean wasCutOff = row.reachable().isEmpty();
        if (!down.equals(row.down)) {
            layer.resumeTicks();
            row.down = down;
            layer.heartbeats().selectPeers(row);
        }
        if (wasCutOff && announced) {
            deltas.begin();
        }
        boolean mayAnnounce = announced && !self.endpoint().status().isRemoval();
        if (mayAnnounce && !row.unreachablePeers().equals(self.unreachable())) {
            publish(new AnnouncedState(
                    row.number, self.endpoint(), self.version() + 1, row.unreachablePeers(), self.expires()));
        }
        publishReachability();
        return timers.isTimerActive(Signal.CONTACT) || !row.joined ? this : contact();
    }

    private void publishReachability() {
        if (row.joined) {
            listener.publishReachability(row.members, row.markedDown());
        }
        updateBootstrapTimers();
    }

    /** Starts a timer for each joining peer that became unreachable, and cancels those of peers that no longer are. */
    private void updateBootstrapTimers() {
        var changed = unreachableJoiners;
        unreachableJoiners = (BitSet) joining.clone();
        unreachableJoiners.and(row.down);
        changed.xor(unreachableJoiners);
        changed.stream().forEach(number -> {
            if (unreachableJoiners.get(number)) {
                timers.startSingleTimer(new BootstrapTimedOut(number), settings.failedBootstrapTimeout());
            } else {
                timers.cancel(new BootstrapTimedOut(number));
            }
        });
    }

    private Behavior<Message> evict(int number) {
        var state = row.table.state(number);
        if (state != null && number != row.number) {
            Probe.MEMBER_EVICTED.reach();
            forgotten.add(state);
            row.evict(number);
            layer.setTable(row, row.table.without(number));
            joining.clear(number);
            updateReachability();
            listener.publishRemoved(number);
        }
        return this;
    }
}
