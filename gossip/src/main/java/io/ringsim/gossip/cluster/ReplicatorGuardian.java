package io.ringsim.gossip.cluster;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.Identify;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.Props;
import akka.actor.Status;
import akka.actor.Terminated;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityChanged;
import akka.cluster.Member;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.Replicator;
import akka.cluster.ddata.ReplicatorSettings;
import akka.event.Logging;
import io.ringsim.gossip.cluster.Entry.Present;
import io.ringsim.network.wire.FormatVersion;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The parent of a layer's Distributed Data replicator. It performs reads and writes on behalf of the
 * {@link HostRegistry}, and reports to the registry which hosts are {@linkplain HostReachability unreachable}. The
 * guardian outlives the registry, and marks the registry's nodes as stopped when the registry terminates.
 *
 * <p>The replicator learns only about cluster members that run such a replicator. Guardians find each
 * other with a handshake:
 *
 * <ol>
 *   <li>Probe: a guardian sends {@link Identify} to its own path on another member. Any actor system answers that
 *       message without logging a dead letter.
 *   <li>Introduction: if the other member has a guardian, the first guardian sends it the UID of its actor system.
 *   <li>Acceptance: the other guardian adds the sender to its replicator, and replies with its own UID in a
 *       {@link Status.Success}.
 * </ol>
 *
 * <p>This is a classic actor because these messages, and the replicator's, need a sender.
 */
final class ReplicatorGuardian extends AbstractActorWithTimers {
    /**
     * The timeout of each read, and of the wait for probe replies before an initial read. After a timeout, the
     * host continues with the entries that it has locally.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** A guardian that starts later introduces itself, so the repeated probes only make up for lost messages. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

    /** The interval of the probes to a host that only other hosts report as unreachable: Akka's default heartbeat interval. */
    private static final Duration REPORTED_PROBE_INTERVAL = Duration.ofSeconds(1);

    /** Subscribes the sender, a registry, to all entries, and starts its initial read once this host has joined. */
    record Attach(ClusterLayerSettings settings) implements NoSerializationVerificationNeeded {}

    /** Replicates entries of the sender, an attached registry. */
    record Publish(List<Entry> entries) implements NoSerializationVerificationNeeded {}

    /** The request context of an initial read. */
    private record ReadContext(ActorRef registry, RegistryState state) {}

    private enum Signal implements NoSerializationVerificationNeeded {
        PROBE_DUE,
        REPORTED_PROBE_DUE,
        PROBES_TIMED_OUT
    }

    /** A key whose name includes the format and the number of keys, so that hosts that differ in either share no entries. */
    private static final class StatesKey extends Key<EndpointStates> {
        private static final long serialVersionUID = 1;

        StatesKey(int index, int keyCount) {
            super("ringsim-" + FormatVersion.current() + "-endpoints-" + index + "-of-" + keyCount);
        }
    }

    /** The guardian's state for one attached registry. */
    private static final class RegistryState {
        private final List<StatesKey> keys;
        private final SortedMap<NodeId, Present> runningNodes = new TreeMap<>();
        private int unreadKeyCount;

        RegistryState(int keyCount) {
            keys = IntStream.range(0, keyCount)
                    .mapToObj(index -> new StatesKey(index, keyCount))
                    .toList();
            unreadKeyCount = keyCount;
        }

        void track(List<Entry> entries) {
            for (var entry : entries) {
                if (entry instanceof Present present && present.isRunning()) {
                    runningNodes.put(entry.node(), present);
                } else {
                    runningNodes.remove(entry.node());
                }
            }
        }

        /**
         * Stops tracking the nodes for which the cluster has a newer entry. If such a node were marked as stopped when
         * the registry terminates, that entry could win over the entry of the host that now runs the node.
         */
        void forgetSuperseded(EndpointStates states) {
            for (var entry : states.entries().values()) {
                var runningEntry = runningNodes.get(entry.node());
                if (runningEntry != null && entry.isNewerThan(runningEntry)) {
                    runningNodes.remove(entry.node());
                }
            }
        }

        /** Counts one key as read, and returns the message that passes its value to the registry. */
        HostRegistry.InitialRead onKeyRead(EndpointStates states) {
            unreadKeyCount--;
            return new HostRegistry.InitialRead(states, /* isLast= */ unreadKeyCount == 0);
        }

        /** Returns the index of a node's key. The hash is the same on every host and JVM. */
        int keyIndexOf(NodeId node) {
            int hash = node.value().hashCode() * 0x9E3779B9;
            return Math.floorMod(hash ^ (hash >>> 16), keys.size());
        }
    }

    private final Cluster cluster = Cluster.get(getContext().getSystem());
    private final long localUid = cluster.selfUniqueAddress().longUid();
    private final HostReachability reachability = new HostReachability(Incarnation.of(cluster.selfUniqueAddress()));
    private final ReplicatorPeers peers;
    private final ActorRef replicator;

    /** The attached registries. A new one can attach before its predecessor has terminated. */
    private final Map<ActorRef, RegistryState> registries = new LinkedHashMap<>();

    private final Map<ActorRef, RegistryState> awaitingInitialRead = new LinkedHashMap<>();
    private List<Incarnation> unreachableHosts = List.of();
    private boolean hasJoined;

    static Props props(String role) {
        return Props.create(ReplicatorGuardian.class, () -> new ReplicatorGuardian(role));
    }

    private ReplicatorGuardian(String role) {
        var config = getContext().getSystem().settings().config();
        var settings = ReplicatorSettings.apply(config.getConfig("ringsim.cluster-layer.distributed-data")
                .withFallback(config.getConfig("akka.cluster.distributed-data")));
        peers = new ReplicatorPeers(role);
        replicator = getContext()
                .actorOf(
                        Replicator.props(settings).withMailbox("ringsim.cluster-layer.replicator-mailbox"),
                        "replicator");
        cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), MemberEvent.class, ReachabilityChanged.class);
        getTimers().startTimerWithFixedDelay(Signal.PROBE_DUE, Signal.PROBE_DUE, PROBE_INTERVAL);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Attach.class, attach -> onAttach(attach.settings()))
                .match(Publish.class, publish -> onPublish(publish.entries()))
                .match(Terminated.class, terminated -> onRegistryStopped(terminated.actor()))
                .match(MemberEvent.class, this::onMemberEvent)
                .match(ReachabilityChanged.class, this::onReachabilityChanged)
                .match(ActorIdentity.class, this::onProbeReply)
                .match(Long.class, this::onIntroduction)
                .match(Status.Success.class, reply -> onAccepted((Long) reply.status()))
                .match(Replicator.Changed.class, this::onChanged)
                .match(Replicator.GetResponse.class, this::onReadReply)
                .match(Replicator.UpdateResponse.class, this::onUpdateReply)
                .matchEquals(Signal.PROBE_DUE, due -> peers.candidates().forEach(this::probe))
                .matchEquals(Signal.REPORTED_PROBE_DUE, due -> probeReportedHosts())
                .matchEquals(Signal.PROBES_TIMED_OUT, timeout -> startInitialReads())
                .build();
    }

    private void onAttach(ClusterLayerSettings settings) {
        var registry = new RegistryState(settings.keys());
        registries.put(getContext().watch(getSender()), registry);
        awaitingInitialRead.put(getSender(), registry);
        peers.setRole(settings.role());
        getSender().tell(new HostRegistry.Unreachable(unreachableHosts), getSelf());
        registry.keys.forEach(key -> replicator.tell(new Replicator.Subscribe<>(key, getSelf()), getSelf()));
        maybeStartInitialReads();
    }

    private void onPublish(List<Entry> entries) {
        var registry = Objects.requireNonNull(registries.get(getSender()));
        registry.track(entries);
        write(registry, entries);
    }

    private void onRegistryStopped(ActorRef stopped) {
        var registry = Objects.requireNonNull(registries.remove(stopped));
        awaitingInitialRead.remove(stopped);
        write(
                registry,
                registry.runningNodes.values().stream().map(Present::asStopped).toList());
    }

    private void write(RegistryState registry, Collection<? extends Entry> entries) {
        SortedMap<Integer, List<Entry>> byKey = new TreeMap<>();
        for (var entry : entries) {
            byKey.computeIfAbsent(registry.keyIndexOf(entry.node()), index -> new ArrayList<>())
                    .add(entry);
        }
        byKey.forEach((index, keyEntries) -> replicator.tell(
                new Replicator.Update<>(
                        registry.keys.get(index),
                        EndpointStates.NONE,
                        Replicator.writeLocal(),
                        states -> states.withEntries(keyEntries)),
                getSelf()));
    }

    private void onUpdateReply(Replicator.UpdateResponse<?> reply) {
        if (!(reply instanceof Replicator.UpdateSuccess)) {
            Logging.getLogger(getContext().getSystem(), this)
                    .error("Distributed Data failed to replicate this host's node states: {}", reply);
        }
    }

    private void onChanged(Replicator.Changed<?> changed) {
        var states = (EndpointStates) changed.dataValue();
        registries.forEach((actor, registry) -> {
            registry.forgetSuperseded(states);
            actor.tell(new HostRegistry.Replicated(states), getSelf());
        });
    }

    private void onMemberEvent(MemberEvent event) {
        // The removal of this host is not forwarded: the replicator would stop, although a registry may still write.
        if (event instanceof ClusterEvent.MemberRemoved && ReplicatorPeers.uid(event.member()) != localUid) {
            replicator.tell(event, getSelf());
            reachability.onRemoved(ReplicatorPeers.uid(event.member()));
        }
        updateMember(event.member());
        maybeStartInitialReads();
    }

    private void onReachabilityChanged(ReachabilityChanged change) {
        reachability.onReports(change);
        if (!getTimers().isTimerActive(Signal.REPORTED_PROBE_DUE)) {
            probeReportedHosts();
        }
        publishReachability();
    }

    private void probeReportedHosts() {
        if (reachability.needsProbes()) {
            reachability.startProbeRound().forEach(this::probe);
            getTimers().startSingleTimer(Signal.REPORTED_PROBE_DUE, Signal.REPORTED_PROBE_DUE, REPORTED_PROBE_INTERVAL);
            publishReachability();
        }
    }

    /** Sends any change of the unreachable hosts to the registries, and probes the members that are reachable again. */
    private void publishReachability() {
        var hosts = List.copyOf(reachability.unreachableHosts());
        if (hosts.equals(unreachableHosts)) {
            return;
        }
        unreachableHosts = hosts;
        registries.keySet().forEach(registry -> registry.tell(new HostRegistry.Unreachable(hosts), getSelf()));
        var earlierCandidates = peers.candidates();
        peers.setUnreachable(hosts);
        peers.candidates().stream()
                .filter(member -> !earlierCandidates.contains(member))
                .forEach(this::probe);
        maybeStartInitialReads();
    }

    private void updateMember(Member member) {
        if (ReplicatorPeers.uid(member) == localUid) {
            hasJoined |= ReplicatorPeers.hasJoined(member);
        } else {
            peers.update(member);
            probeIfCandidate(member);
        }
    }

    private void probeIfCandidate(Member member) {
        if (peers.candidates().contains(member)) {
            probe(member);
        }
    }

    private void probe(Member member) {
        probe(Incarnation.of(member.uniqueAddress()));
    }

    private void probe(Incarnation host) {
        getContext()
                .actorSelection(getSelf().path().toStringWithAddress(host.toAddress()))
                .tell(new Identify(host.uid()), getSelf());
    }

    private void onProbeReply(ActorIdentity reply) {
        reply.getActorRef()
                .ifPresentOrElse(
                        guardian -> guardian.tell(localUid, getSelf()),
                        () -> peers.markAbsent((Long) reply.correlationId()));
        maybeStartInitialReads();
    }

    /**
     * Accepts the introduction of a known cluster member. The introduction of an unknown member is ignored; this host
     * starts the handshake itself when it learns of that member.
     */
    private void onIntroduction(long peerUid) {
        peers.member(peerUid).ifPresent(member -> {
            addToReplicator(member);
            getSender().tell(new Status.Success(localUid), getSelf());
            probeIfCandidate(member);
        });
    }

    /**
     * Completes the handshake, and counts the member as a peer for reads. The member is not counted earlier,
     * because its replicator ignores reads from a host that it has not accepted.
     */
    private void onAccepted(long peerUid) {
        // Unlike the reply to Identify, an acceptance shows which incarnation of the host runs at the address.
        reachability.onReply(peerUid);
        publishReachability();
        peers.member(peerUid).ifPresent(member -> {
            addToReplicator(member);
            peers.markPeer(peerUid);
            maybeStartInitialReads();
        });
    }

    /**
     * Adds a member to the replicator with the status Up, whatever its real status. The replicator reads only from
     * members that are Up, but a WeaklyUp member runs nodes too.
     */
    private void addToReplicator(Member member) {
        replicator.tell(new ClusterEvent.MemberUp(member.copyUp(0)), getSelf());
    }

    /**
     * Starts the initial reads of newly attached registries once this host has joined the cluster and all members have
     * answered their probes. If some answers are missing, the reads start after {@link #TIMEOUT}.
     */
    private void maybeStartInitialReads() {
        if (!hasJoined || awaitingInitialRead.isEmpty()) {
            return;
        }
        if (peers.haveAllAnswered()) {
            startInitialReads();
        } else if (!getTimers().isTimerActive(Signal.PROBES_TIMED_OUT)) {
            getTimers().startSingleTimer(Signal.PROBES_TIMED_OUT, Signal.PROBES_TIMED_OUT, TIMEOUT);
        }
    }

    private void startInitialReads() {
        getTimers().cancel(Signal.PROBES_TIMED_OUT);
        var consistency = readConsistency();
        awaitingInitialRead.forEach((actor, registry) -> {
            var reader = new ReadContext(actor, registry);
            registry.keys.forEach(key -> read(key, consistency, reader));
        });
        awaitingInitialRead.clear();
    }

    private Replicator.ReadConsistency readConsistency() {
        int peerCount = peers.peerCountToRead();
        return peerCount == 0 ? Replicator.readLocal() : new Replicator.ReadFrom(peerCount + 1, TIMEOUT);
    }

    private void read(Key<?> key, Replicator.ReadConsistency consistency, ReadContext reader) {
        replicator.tell(new Replicator.Get<>(key, consistency, Optional.<Object>of(reader)), getSelf());
    }

    private void onReadReply(Replicator.GetResponse<?> reply) {
        var reader = (ReadContext) reply.getRequest().orElseThrow();
        if (reply instanceof Replicator.GetFailure) {
            read(reply.key(), Replicator.readLocal(), reader);
        } else {
            var states = reply instanceof Replicator.GetSuccess<?> success
                    ? (EndpointStates) success.dataValue()
                    : EndpointStates.NONE;
            reader.registry().tell(reader.state().onKeyRead(states), getSelf());
        }
    }
}
