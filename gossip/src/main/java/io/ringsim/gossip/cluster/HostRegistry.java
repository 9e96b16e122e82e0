package io.ringsim.gossip.cluster;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.MemberEvent;
import io.ringsim.gossip.cluster.Entry.Present;
import io.ringsim.gossip.cluster.Entry.Removed;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The actor that holds one host's view of all nodes. It publishes the announcements of local nodes to the other hosts,
 * and delivers remote changes to each local {@link HostedMember} as a {@link MembershipSnapshot}. A node is up if it is
 * active and its host is reachable.
 *
 * <p>The registry also evicts expired states and failed bootstraps.
 */
final class HostRegistry extends AbstractBehavior<HostRegistry.Command> {
    /** The time for which changes are batched into one snapshot, because each snapshot goes to every local node. */
    private static final Duration SNAPSHOT_DELAY = Duration.ofMillis(20);

    /** A message for the registry. A layer may stop at any time, so undelivered messages are not logged. */
    sealed interface Command extends DeadLetterSuppression
            permits Register,
                    Announce,
                    AnnounceRemoval,
                    Evict,
                    WithdrawJoin,
                    Stopped,
                    Replicated,
                    InitialRead,
                    MemberChanged,
                    Unreachable,
                    BootstrapTimedOut,
                    Expired,
                    Signal {}

    /** A local node has started a new generation, and has not announced its state yet. */
    record Register(
            NodeId node,
            int generation,
            boolean isNewcomer,
            List<Endpoint> savedPeers,
            ActorRef<HostedMember.Message> member)
            implements Command {}

    /** A local node announces its endpoint. */
    record Announce(Endpoint endpoint, ActorRef<HostedMember.Message> member) implements Command {}

    /** A local node announces the removal of a dead node. */
    record AnnounceRemoval(Membership.AnnounceRemoval removal, NodeId by) implements Command {}

    /** Evicts a node that has lost its place in the ring to another node. */
    record Evict(NodeId node) implements Command {}

    /** Evicts the joining state that a local node announced before its restart. */
    record WithdrawJoin(NodeId node) implements Command {}

    /** The membership actor of a local node has stopped. */
    private record Stopped(NodeId node, ActorRef<HostedMember.Message> member) implements Command {}

    /** The value of one Distributed Data key has changed. */
    record Replicated(EndpointStates states) implements Command {}

    /**
     * The result of the initial read of one key. {@code isLast} is set once all keys have been read or have
     * timed out.
     */
    record InitialRead(EndpointStates states, boolean isLast) implements Command {}

    /** The status of a host in the Akka cluster has changed. */
    record MemberChanged(MemberEvent event) implements Command {}

    /** All hosts that this host cannot reach now. */
    record Unreachable(List<Incarnation> hosts) implements Command {}

    private record BootstrapTimedOut(NodeId node) implements Command {}

    private record Expired(NodeId node) implements Command {}

    enum Signal implements Command {
        SNAPSHOT_DUE,
        BATCH_DUE
    }

    /** A node whose membership actor runs on this host. */
    private record LocalNode(
            int generation, boolean isNewcomer, boolean hasAnnounced, ActorRef<HostedMember.Message> member) {}

    private final TimerScheduler<Command> timers;
    private final Clock clock;
    private final NodeIndex index;
    private final ClusterLayerSettings settings;
    private final Replication replication;
    private final SnapshotBuilder snapshotBuilder;
    private final LiveHosts hosts;
    private final Outbox outbox;
    private final SortedMap<NodeId, Entry> entries = new TreeMap<>();
    private final SortedMap<NodeId, LocalNode> localNodes = new TreeMap<>();

    /**
     * The members that local nodes saved in their last run. They are held here until the initial read of the cluster's
     * state completes, because only then can {@link #shareSavedPeers} determine which of them the cluster lacks.
     */
    private final SortedMap<NodeId, Endpoint> savedPeers = new TreeMap<>();

    private boolean isDiscoveryComplete;

    static Behavior<Command> create(NodeIndex index, ClusterLayerSettings settings) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new HostRegistry(context, timers, index, settings)));
    }

    private HostRegistry(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeIndex index,
            ClusterLayerSettings settings) {
        super(context);
        context.setLoggerName(HostRegistry.class);
        this.timers = timers;
        this.clock = Clock.of(context.getSystem());
        this.index = index;
        this.settings = settings;
        this.replication = Replication.of(context, settings);
        this.hosts = new LiveHosts(replication.localHost());
        this.snapshotBuilder = new SnapshotBuilder(index);
        this.outbox = new Outbox(settings);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Register.class, this::onRegister)
                .onMessage(Announce.class, this::onAnnounce)
                .onMessage(AnnounceRemoval.class, this::onAnnounceRemoval)
                .onMessage(Evict.class, this::onEvict)
                .onMessage(WithdrawJoin.class, withdraw -> onWithdrawJoin(withdraw.node()))
                .onMessage(Stopped.class, this::onStopped)
                .onMessage(Replicated.class, replicated -> onReplicated(replicated.states()))
                .onMessage(InitialRead.class, this::onInitialRead)
                .onMessage(MemberChanged.class, this::onMemberChanged)
                .onMessage(Unreachable.class, this::onUnreachable)
                .onMessage(BootstrapTimedOut.class, this::onBootstrapTimedOut)
                .onMessage(Expired.class, this::onExpired)
                .onMessageEquals(Signal.SNAPSHOT_DUE, this::onSnapshotDue)
                .onMessageEquals(Signal.BATCH_DUE, this::onBatchDue)
                .onSignal(PostStop.class, signal -> onPostStop())
                .build();
    }

    /**
     * Registers a local node, and sends it the last snapshot so that it starts in step with the other local nodes. An
     * entry that an earlier generation of the node wrote on this host is marked as stopped.
     */
    private Behavior<Command> onRegister(Register register) {
        var node = register.node();
        if (entries.get(node) instanceof Present earlier && earlier.host().equals(replication.localHost())) {
            markStopped(earlier);
        }
        localNodes.put(
                node,
                new LocalNode(
                        register.generation(), register.isNewcomer(), /* hasAnnounced= */ false, register.member()));
        raiseIfSuperseded(node);
        updateHostOf(node);
        getContext().watchWith(register.member(), new Stopped(node, register.member()));
        register.member().tell(snapshotBuilder.initialSnapshot());
        for (var peer : register.savedPeers()) {
            savedPeers.merge(peer.node(), peer, BinaryOperator.maxBy(Comparator.comparingInt(Endpoint::generation)));
        }
        if (isDiscoveryComplete) {
            shareSavedPeers();
            register.member().tell(HostedMember.DiscoveryCompleted.INSTANCE);
        }
        return this;
    }

    /**
     * Raises the generation of a local node above the generation of its known entry, if that entry was left by an
     * earlier process with the same node name and would otherwise win over the node's announcements.
     */
    private void raiseIfSuperseded(NodeId node) {
        var local = localNodes.get(node);
        var knownEntry = entries.get(node);
        if (local != null && knownEntry != null && mustSupersede(local, knownEntry)) {
            int generation = knownEntry.generation() + 1;
            localNodes.put(node, new LocalNode(generation, local.isNewcomer(), local.hasAnnounced(), local.member()));
            updateHostOf(node);
            local.member().tell(new HostedMember.RaiseGeneration(generation));
        }
    }

    /**
     * Returns whether a local node must raise its generation to supersede the known entry.
     *
     * <p>Before its first announcement, a node supersedes any entry of the same or a higher generation, except that a
     * former member never supersedes its own removal or eviction. After that announcement, the node supersedes only
     * the entry of a stopped process. Otherwise, two running processes with one name would keep superseding each other.
     */
    private boolean mustSupersede(LocalNode local, Entry knownEntry) {
        if (!local.hasAnnounced()) {
            boolean isRemoved = knownEntry instanceof Removed || isRemovedByPeer(knownEntry);
            return knownEntry.generation() >= local.generation() && (local.isNewcomer() || !isRemoved);
        }
        return knownEntry.generation() > local.generation() && isStoppedMember(knownEntry);
    }

    private static boolean isStoppedMember(Entry entry) {
        return entry instanceof Present present
                && !isRemovedByPeer(present)
                && !present.endpoint().status().hasLeft()
                && !present.isRunning();
    }

    private Behavior<Command> onEvict(Evict command) {
        if (!localNodes.containsKey(command.node())) {
            evict(command.node());
        }
        return this;
    }

    private Behavior<Command> onWithdrawJoin(NodeId node) {
        if (entries.get(node) instanceof Present last
                && last.endpoint().status().isBootstrapping()) {
            evict(node);
        }
        return this;
    }

    private Behavior<Command> onAnnounce(Announce announce) {
        var endpoint = announce.endpoint();
        var local = localNodes.get(endpoint.node());
        if (local == null || isStale(announce, local)) {
            return this;
        }

        localNodes.put(
                endpoint.node(),
                new LocalNode(local.generation(), local.isNewcomer(), /* hasAnnounced= */ true, local.member()));
        var entry = new Present(endpoint, replication.localHost(), /* isRunning= */ true, expiresAtMillis(endpoint));
        var knownEntry = entries.get(endpoint.node());
        if (knownEntry == null || entry.isNewerThan(knownEntry)) {
            putAndReplicate(entry);
        } else {
            onConflict(local, knownEntry);
        }
        return this;
    }

    /** Returns whether an announcement comes from an earlier actor or generation of the node. */
    private static boolean isStale(Announce announce, LocalNode local) {
        return !local.member().equals(announce.member()) || announce.endpoint().generation() < local.generation();
    }

    private Behavior<Command> onAnnounceRemoval(AnnounceRemoval command) {
        var removal = command.removal();
        if (entries.get(removal.dead()) instanceof Present present) {
            removal.applyTo(Optional.of(present.endpoint()), command.by())
                    .ifPresent(dead -> putAndReplicate(present.withRemoval(dead, expiresAtMillis(dead))));
        }
        return this;
    }

    private long expiresAtMillis(Endpoint endpoint) {
        return endpoint.status().hasLeft()
                ? clock.instant().plus(settings.leftExpiry()).toEpochMilli()
                : Entry.NEVER;
    }

    private Behavior<Command> onStopped(Stopped stopped) {
        var local = localNodes.get(stopped.node());
        if (local != null && local.member().equals(stopped.member())) {
            localNodes.remove(stopped.node());
            if (entries.get(stopped.node()) instanceof Present last && isEntryOf(local, last)) {
                markStopped(last);
            }
            updateHostOf(stopped.node());
        }
        return this;
    }

    private boolean isEntryOf(LocalNode local, Present entry) {
        return entry.host().equals(replication.localHost()) && entry.generation() == local.generation();
    }

    private void markStopped(Present last) {
        if (last.isRunning()) {
            putAndReplicate(last.asStopped());
        }
    }

    private Behavior<Command> onInitialRead(InitialRead read) {
        onReplicated(read.states());
        if (read.isLast()) {
            isDiscoveryComplete = true;
            shareSavedPeers();
            onSnapshotDue();
            localNodes.values().forEach(local -> local.member().tell(HostedMember.DiscoveryCompleted.INSTANCE));
        }
        return this;
    }

    /** Publishes the saved members that the cluster lacks as stopped nodes, and clears {@link #savedPeers}. */
    private void shareSavedPeers() {
        for (var peer : savedPeers.values()) {
            // This includes peers that run on this host: if that node has lost its disk, it must learn that it was a
            // member.
            if (isUnknownOrOutdated(peer)) {
                putAndReplicate(new Present(peer, replication.localHost(), /* isRunning= */ false, Entry.NEVER));
            }
        }
        savedPeers.clear();
    }

    /**
     * Returns whether the cluster lacks a saved member, or has only an earlier generation of it from another host's
     * disk. A node ignores earlier generations, so it would never see the removal of that member, nor confirm it.
     */
    private boolean isUnknownOrOutdated(Endpoint saved) {
        var knownEntry = entries.get(saved.node());
        return knownEntry == null
                || (knownEntry instanceof Present present
                        && !present.endpoint().status().hasLeft()
                        && present.generation() < saved.generation());
    }

    private Behavior<Command> onReplicated(EndpointStates states) {
        for (var entry : states.entries().values()) {
            var knownEntry = entries.get(entry.node());
            if (knownEntry == null || entry.isNewerThan(knownEntry)) {
                mergeRemote(entry);
            }
        }
        return this;
    }

    /** Stores a newer entry from another host, unless it conflicts with the generation in which the node runs here. */
    private void mergeRemote(Entry entry) {
        var local = localNodes.get(entry.node());
        if (local != null && conflictsWith(local, entry)) {
            onConflict(local, entry);
            if (entry.generation() == local.generation()) {
                return;
            }
        }
        put(entry);
    }

    /** Returns whether a remote entry wins over a running local node, and a higher generation would not resolve that. */
    private boolean conflictsWith(LocalNode local, Entry entry) {
        return entry.generation() >= local.generation() && !isRemovedByPeer(entry) && !mustSupersede(local, entry);
    }

    /**
     * Returns whether the entry is a removal by another node. A removal is accepted even for a node that is running
     * here.
     */
    private static boolean isRemovedByPeer(Entry entry) {
        return entry instanceof Present present && present.endpoint().status().isRemoval();
    }

    /**
     * Handles an entry that supersedes a running local node. After an eviction the node announces itself again; a
     * conflicting generation is logged.
     */
    private void onConflict(LocalNode local, Entry entry) {
        if (entry instanceof Removed && entry.generation() == local.generation()) {
            local.member().tell(new HostedMember.Reannounce(entry.version()));
        } else if (!isRemovedByPeer(entry)) {
            getContext()
                    .getLog()
                    .warn(
                            "{} runs here in generation {}, but the cluster has the newer entry {}: the node's announcements are not replicated",
                            entry.node(),
                            local.generation(),
                            entry);
        }
    }

    private Behavior<Command> onMemberChanged(MemberChanged change) {
        hosts.update(change.event().member());
        scheduleSnapshot();
        return this;
    }

    private Behavior<Command> onUnreachable(Unreachable change) {
        hosts.setUnreachable(change.hosts());
        scheduleSnapshot();
        return this;
    }

    private Behavior<Command> onBootstrapTimedOut(BootstrapTimedOut timeout) {
        evict(timeout.node());
        return this;
    }

    private Behavior<Command> onExpired(Expired expired) {
        evict(expired.node());
        return this;
    }

    /** Publishes the waiting entries, which can include a node's last announcement. */
    private Behavior<Command> onPostStop() {
        for (var batch = outbox.takeBatch(); !batch.isEmpty(); batch = outbox.takeBatch()) {
            replication.publish(batch);
        }
        return this;
    }

    private void evict(NodeId node) {
        if (entries.get(node) instanceof Present present) {
            putAndReplicate(present.tombstone());
        }
    }

    private void putAndReplicate(Entry entry) {
        put(entry);
        replicate(entry);
    }

    private void put(Entry entry) {
        entries.put(entry.node(), entry);
        snapshotBuilder.put(entry);
        raiseIfSuperseded(entry.node());
        updateHostOf(entry.node());
        scheduleExpiry(entry);
        scheduleSnapshot();
    }

    private void scheduleExpiry(Entry entry) {
        if (entry instanceof Present present && present.expires() != Entry.NEVER) {
            // The delay is clamped, because the clock of this host or of the entry's writer may be wrong. The lower
            // bound gives the nodes time to see the state, and the upper bound keeps the timer within Akka's maximum
            // delay.
            long maxMillis = settings.leftExpiry().toMillis();
            long millis = Math.max(
                    settings.failedBootstrapTimeout().toMillis(),
                    present.expires() - clock.instant().toEpochMilli());
            timers.startSingleTimer(new Expired(entry.node()), Duration.ofMillis(Math.min(maxMillis, millis)));
        } else {
            timers.cancel(new Expired(entry.node()));
        }
    }

    /** Updates the index with the host on which the node currently runs, or last ran. */
    private void updateHostOf(NodeId node) {
        var local = localNodes.get(node);
        if (entries.get(node) instanceof Present present && determinesHost(present, local)) {
            index.setHost(node, present.host().toAddress());
        } else if (local != null) {
            index.setHost(node, replication.localHost().toAddress());
        } else {
            index.removeHost(node);
        }
    }

    /** Returns whether the entry names the node's host. A node that runs here overrides it unless the entry is newer. */
    private static boolean determinesHost(Present entry, @Nullable LocalNode local) {
        return entry.hasHost() && (local == null || entry.generation() > local.generation());
    }

    private void scheduleSnapshot() {
        if (!timers.isTimerActive(Signal.SNAPSHOT_DUE)) {
            timers.startSingleTimer(Signal.SNAPSHOT_DUE, SNAPSHOT_DELAY);
        }
    }

    /**
     * Sends the accumulated changes to all local nodes in one snapshot. Also starts or cancels the eviction timer of
     * each joining node that has gone down or is no longer down.
     */
    private Behavior<Command> onSnapshotDue() {
        var snapshot = snapshotBuilder.buildNext(entries.values(), hosts);
        localNodes.values().forEach(local -> local.member().tell(snapshot));
        snapshotBuilder
                .newlyDownJoiners()
                .forEach(node ->
                        timers.startSingleTimer(new BootstrapTimedOut(node), settings.failedBootstrapTimeout()));
        snapshotBuilder.noLongerDownJoiners().forEach(node -> timers.cancel(new BootstrapTimedOut(node)));
        return this;
    }

    private void replicate(Entry entry) {
        outbox.add(entry);
        if (!timers.isTimerActive(Signal.BATCH_DUE)) {
            onBatchDue();
        }
    }

    /**
     * Publishes the next batch. The first batch is sent immediately, and later ones at most once per update interval.
     */
    private Behavior<Command> onBatchDue() {
        var batch = outbox.takeBatch();
        if (!batch.isEmpty()) {
            replication.publish(batch);
            timers.startSingleTimer(Signal.BATCH_DUE, settings.updateInterval());
        }
        return this;
    }
}
