package io.ringsim.gossip.cluster;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.Identify;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.Props;
import akka.actor.Status;
import akka.actor.Terminated;
import akka.actor.typed.javadsl.Receive;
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
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The parent of a layer's Distributed Data replicator, which reads and writes for the {@link HostRegistry}. It outlives
 * the registry, and then marks the registry's nodes as stopped.
 *
 * <p>The replicator learns only of the members that run one too. To find them, the guardian sends {@link Identify} to
 * its own path on the other members, which any actor system answers without a dead letter. It then sends its system's
 * UID to each guardian found. That guardian introduces the member to its replicator, and replies with its own UID in a
 * {@link Status.Success}. This is a classic actor because these messages, and the replicator's, need a sender.
 */
final class ReplicatorGuardian extends AbstractActorWithTimers {
    /** The timeout of the first probes, and of each read or write. The host then continues with the entries it has. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** A guardian that starts later introduces itself, so the repeated probes only make up for lost messages. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

    /** The interval of the probes to a host that only other hosts report as unreachable: Akka's default heartbeat interval. */
    private static final Duration REPORTED_PROBE_INTERVAL = Duration.ofSeconds(1);

    /** Subscribes the sender, a registry, to all entries, and starts its initial read once this host has joined. */
    record Attach(ClusterLayerSettings settings) implements NoSerializationVerificationNeeded {}

    /** Replicates entries of the sender, an attached registry. */
    record Publish(List<Entry> entries) implements NoSerializationVerificationNeeded {}

    /** Runs {@link Replication#exchange} for the sender, an attached registry. */
    record Exchange(NodeId node, List<Entry> changes) implements NoSerializationVerificationNeeded {}

    /** The request context of a read: the registry, and the message that it receives for the value. */
    private record Reader(ActorRef registry, Function<EndpointStates, HostRegistry.Command> reply) {}

    private enum Signal implements NoSerializationVerificationNeeded {
        PROBE_DUE,
        REPORTED_PROBE_DUE,
        PROBES_TIMED_OUT
    }

    /** A key whose name includes the number of keys, so that hosts with different settings share no entries. */
    private static final class StatesKey extends Key<EndpointStates> {
        private static final long serialVersionUID = 1;

        StatesKey(int index, int of) {
            super("ringsim-endpoints-" + index + "-of-" + of);
        }
    }

    private static final class Registry {
        private final List<StatesKey> keys;
        private final SortedMap<NodeId, Present> running = new TreeMap<>();
        private int unreadKeys;

        Registry(int keyCount) {
            keys = IntStream.range(0, keyCount)
                    .mapToObj(index -> new StatesKey(index, keyCount))
                    .toList();
            unreadKeys = keyCount;
        }

        void track(List<Entry> entries) {
            for (var entry : entries) {
                if (entry instanceof Present present && present.isRunning()) {
                    running.put(entry.node(), present);
                } else {
                    running.remove(entry.node());
                }
            }
        }

        /** Returns the index of a node's key. The hash is the same on every host and JVM. */
        int keyOf(NodeId node) {
            int hash = node.value().hashCode() * 0x9E3779B9;
            return Math.floorMod(hash ^ (hash >>> 16), keys.size());
        }
    }

    private final Cluster cluster = Cluster.get(getContext().getSystem());
    private final long uid = cluster.selfUniqueAddress().longUid();
    private final HostReachability reachability = new HostReachability(Incarnation.of(cluster.selfUniqueAddress()));
    private final ReplicatorPeers peers;
    private final ActorRef replicator;

    /** The attached registries. A new one can attach before its predecessor has terminated. */
    private final Map<ActorRef, Registry> registries = new LinkedHashMap<>();

    private final Map<ActorRef, Registry> awaitingRead = new LinkedHashMap<>();
    private List<Incarnation> unreachable = List.of();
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
                .match(Exchange.class, this::onExchange)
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
                .matchEquals(Signal.REPORTED_PROBE_DUE, due -> probeReported())
                .matchEquals(Signal.PROBES_TIMED_OUT, timeout -> startReads())
                .build();
    }

    private void onAttach(ClusterLayerSettings settings) {
        var registry = new Registry(settings.keys());
        registries.put(getContext().watch(getSender()), registry);
        awaitingRead.put(getSender(), registry);
        peers.setRole(settings.role());
        getSender().tell(new HostRegistry.Unreachable(unreachable), getSelf());
        registry.keys.forEach(key -> replicator.tell(new Replicator.Subscribe<>(key, getSelf()), getSelf()));
        readWhenReady();
    }

    private void onPublish(List<Entry> entries) {
        var registry = Objects.requireNonNull(registries.get(getSender()));
        registry.track(entries);
        write(registry, entries);
    }

    private void onExchange(Exchange exchange) {
        var registry = Objects.requireNonNull(registries.get(getSender()));
        var key = registry.keys.get(registry.keyOf(exchange.node()));
        var reader = new Reader(getSender(), HostRegistry.Exchanged::new);
        if (exchange.changes().isEmpty()) {
            read(key, readConsistency(), reader);
            return;
        }
        registry.track(exchange.changes());
        int remote = peers.reachablePeers();
        var consistency = remote == 0 ? Replicator.writeLocal() : new Replicator.WriteTo(remote + 1, TIMEOUT);
        replicator.tell(
                new Replicator.Update<>(
                        key,
                        EndpointStates.NONE,
                        consistency,
                        Optional.<Object>of(reader),
                        states -> states.with(exchange.changes())),
                getSelf());
    }

    private void onRegistryStopped(ActorRef stopped) {
        var registry = Objects.requireNonNull(registries.remove(stopped));
        awaitingRead.remove(stopped);
        write(registry, registry.running.values().stream().map(Present::stopped).toList());
    }

    private void write(Registry registry, Collection<? extends Entry> entries) {
        SortedMap<Integer, List<Entry>> byKey = new TreeMap<>();
        for (var entry : entries) {
            byKey.computeIfAbsent(registry.keyOf(entry.node()), index -> new ArrayList<>())
                    .add(entry);
        }
        byKey.forEach((index, keyEntries) -> replicator.tell(
                new Replicator.Update<>(
                        registry.keys.get(index),
                        EndpointStates.NONE,
                        Replicator.writeLocal(),
                        states -> states.with(keyEntries)),
                getSelf()));
    }

    private void onUpdateReply(Replicator.UpdateResponse<?> reply) {
        boolean isSuccess = reply instanceof Replicator.UpdateSuccess;
        reply.getRequest()
                .ifPresent(reader ->
                        read(reply.key(), isSuccess ? readConsistency() : Replicator.readLocal(), (Reader) reader));
        if (!isSuccess && !(reply instanceof Replicator.UpdateTimeout)) {
            Logging.getLogger(getContext().getSystem(), this)
                    .error("Distributed Data failed to replicate this host's node states: {}", reply);
        }
    }

    private void onChanged(Replicator.Changed<?> changed) {
        var states = (EndpointStates) changed.dataValue();
        registries.forEach((actor, registry) -> {
            // Marking a superseded entry as stopped could make it win over the running node of another host.
            for (var entry : states.entries().values()) {
                registry.running.computeIfPresent(
                        entry.node(), (node, runningEntry) -> entry.isNewerThan(runningEntry) ? null : runningEntry);
            }
            actor.tell(new HostRegistry.Replicated(states), getSelf());
        });
    }

    private void onMemberEvent(MemberEvent event) {
        // The replicator would stop at the removal of its own member, while a registry may still write.
        if (event instanceof ClusterEvent.MemberRemoved && ReplicatorPeers.uid(event.member()) != uid) {
            replicator.tell(event, getSelf());
            reachability.onRemoved(ReplicatorPeers.uid(event.member()));
        }
        update(event.member());
        readWhenReady();
    }

    private void onReachabilityChanged(ReachabilityChanged change) {
        reachability.onReports(change);
        if (!getTimers().isTimerActive(Signal.REPORTED_PROBE_DUE)) {
            probeReported();
        }
        publishReachability();
    }

    private void probeReported() {
        if (reachability.needsProbes()) {
            reachability.nextProbes().forEach(this::probe);
            getTimers().startSingleTimer(Signal.REPORTED_PROBE_DUE, Signal.REPORTED_PROBE_DUE, REPORTED_PROBE_INTERVAL);
            publishReachability();
        }
    }

    private void publishReachability() {
        var hosts = List.copyOf(reachability.unreachable());
        if (hosts.equals(unreachable)) {
            return;
        }
        unreachable = hosts;
        registries.keySet().forEach(registry -> registry.tell(new HostRegistry.Unreachable(hosts), getSelf()));
        var before = peers.candidates();
        peers.setUnreachable(hosts);
        peers.candidates().stream().filter(member -> !before.contains(member)).forEach(this::probe);
        readWhenReady();
    }

    private void update(Member member) {
        if (ReplicatorPeers.uid(member) == uid) {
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
                        guardian -> guardian.tell(uid, getSelf()),
                        () -> peers.markAbsent((Long) reply.correlationId()));
        readWhenReady();
    }

    /** Accepts a known member. An unknown one is probed when this host learns of it. */
    private void onIntroduction(long peer) {
        peers.member(peer).ifPresent(member -> {
            addToReplicator(member);
            getSender().tell(new Status.Success(uid), getSelf());
            probeIfCandidate(member);
        });
    }

    /** Counts a member as a peer. Until it has accepted this host, its replicator would ignore a read. */
    private void onAccepted(long peer) {
        reachability.onReply(peer); // Unlike the reply to Identify, this one shows which incarnation is at the address.
        publishReachability();
        peers.member(peer).ifPresent(member -> {
            addToReplicator(member);
            peers.markPeer(peer);
            readWhenReady();
        });
    }

    /** Reports every member as Up: the replicator reads from no other, but a WeaklyUp member runs nodes too. */
    private void addToReplicator(Member member) {
        replicator.tell(new ClusterEvent.MemberUp(member.copyUp(0)), getSelf());
    }

    private void readWhenReady() {
        if (!hasJoined || awaitingRead.isEmpty()) {
            return;
        }
        if (peers.haveAllAnswered()) {
            startReads();
        } else if (!getTimers().isTimerActive(Signal.PROBES_TIMED_OUT)) {
            getTimers().startSingleTimer(Signal.PROBES_TIMED_OUT, Signal.PROBES_TIMED_OUT, TIMEOUT);
        }
    }

    private void startReads() {
        getTimers().cancel(Signal.PROBES_TIMED_OUT);
        var consistency = readConsistency();
        awaitingRead.forEach((actor, registry) -> {
            var reader = new Reader(actor, states -> new HostRegistry.InitialRead(states, --registry.unreadKeys == 0));
            registry.keys.forEach(key -> read(key, consistency, reader));
        });
        awaitingRead.clear();
    }

    private Replicator.ReadConsistency readConsistency() {
        int remote = peers.peersToRead();
        return remote == 0 ? Replicator.readLocal() : new Replicator.ReadFrom(remote + 1, TIMEOUT);
    }

    private void read(Key<?> key, Replicator.ReadConsistency consistency, Reader reader) {
        replicator.tell(new Replicator.Get<>(key, consistency, Optional.<Object>of(reader)), getSelf());
    }

    private void onReadReply(Replicator.GetResponse<?> reply) {
        var reader = (Reader) reply.getRequest().orElseThrow();
        if (reply instanceof Replicator.GetFailure) {
            read(reply.key(), Replicator.readLocal(), reader);
        } else {
            var states = reply instanceof Replicator.GetSuccess<?> success
                    ? (EndpointStates) success.dataValue()
                    : EndpointStates.NONE;
            reader.registry().tell(reader.reply().apply(states), getSelf());
        }
    }
}
