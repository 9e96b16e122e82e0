package io.ringsim.process;

import static java.util.Objects.requireNonNull;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Amounts;
import io.ringsim.gossip.GossipState;
import io.ringsim.gossip.SimulatedMembershipLayer;
import io.ringsim.gossip.cassandra.Gossip;
import io.ringsim.gossip.cassandra.PacketCodec;
import io.ringsim.gossip.cassandra.WireFormat;
import io.ringsim.gossip.simulated.SimulatedClusterLayer;
import io.ringsim.metadata.Founding;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Launch;
import io.ringsim.node.MembershipObserver;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.node.NodeSettings;
import io.ringsim.node.Subsystems;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.Shortcut;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.StartupLog;
import io.ringsim.streaming.Streamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs all nodes as actors of one actor system, on the model of the network, with Cassandra's gossip or the model of the
 * cluster layer. It creates and connects the subsystems of each node.
 */
final class SharedSystem implements Deployment, Subsystems {
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    private final RunningRing ring;
    private final RingSettings settings;
    private final SimulatedMembershipLayer memberships;
    private final SimulatedNetwork network;
    private final List<NodeId> seeds;
    private final Subsystems subsystems;

    /** The nodes by the names of their actors. Each start of a node adds a new name. */
    private final Map<String, NodeId> nodesByActor = new HashMap<>();

    /**
     * The view from which every node starts. It must be one instance: a view caches its transitions, so a ring change
     * is then computed once instead of once per node.
     */
    private final RingView emptyView;

    SharedSystem(RunningRing ring, UnaryOperator<Subsystems> decorator) {
        this.ring = ring;
        this.settings = ring.settings();
        this.network = ring.network();
        this.emptyView = RingView.empty(ring.design().partitioner());
        boolean isGossip = settings.membership() == MembershipKind.GOSSIP;
        var configuredSeeds =
                isGossip ? settings.gossip().seeds() : settings.cluster().contactPoints();
        this.seeds = configuredSeeds.isEmpty() ? ring.design().seeds() : configuredSeeds;
        this.memberships = isGossip
                ? Gossip.of(
                        ring.simulation(),
                        network,
                        settings.gossip()
                                .withSeeds(seeds)
                                .scaledToRingDelay(settings.operations().ringDelay()))
                : SimulatedClusterLayer.of(
                        ring.simulation(), network, settings.cluster().withContactPoints(seeds));
        this.subsystems = decorator.apply(this);
        if (settings.gossip().rules().wire() == WireFormat.V0_6) {
            network.serializeWith(
                    memberships instanceof Gossip gossip ? gossip.packetCodec() : PacketCodec.withoutGossip());
        }
    }

    /** Starts the members as if they had all been restarted: each disk lists all of them. */
    @Override
    public void startMembers() {
        var design = ring.design();
        int generation =
                NodeRecord.NEW.startedAt(ring.simulation().clock().instant()).generation();
        var disks = ring.disks().createForMembers();
        var peers = new ArrayList<Endpoint>();
        for (var member : design.members()) {
            var disk = requireNonNull(disks.get(member.node()));
            peers.add(design.endpoint(member, generation, disk.bytes()));
        }

        var knownPeers = List.copyOf(peers);
        memberships.preload(knownPeers);
        if (memberships instanceof Gossip gossip && ring.usesShortcut(Shortcut.SKIP_QUIET_GOSSIP)) {
            gossip.skipQuietRoundsAfter(SteadyState.isLongRun(ring.design()) ? Duration.ZERO : SteadyState.SHORT_RUN);
        }

        var metadata = foundingMetadata(knownPeers);
        for (var member : design.members()) {
            var node = ring.createNode(
                    member.node(), member.location(), member.tokens(), requireNonNull(disks.get(member.node())));
            node.disk()
                    .writeRecord(new NodeRecord(
                            /* generation= */ 0,
                            member.tokens(),
                            NodeRecord.Stage.COMPLETED,
                            List.of(),
                            knownPeers,
                            metadata));
            ring.processes().start(node);
            ring.onMemberStarted();
        }
        awaitNormalMode();
    }

    private SavedMetadata foundingMetadata(List<Endpoint> peers) {
        var members = ring.design().members();
        var founders = members.stream()
                .filter(member -> ring.mayVote(member.node()))
                .map(member -> new Founding.Founder(
                        member.node(), member.location(), member.node().value()))
                .toList();
        var first = members.get(0);
        return SavedMetadata.ofFounder(
                new Founding("simulated", founders),
                settingsOf(first.node(), first.location()).configuredSchema(),
                peers);
    }

    private void awaitNormalMode() {
        for (var node : ring.nodes()) {
            if (node.mode() == Mode.NORMAL) {
                continue;
            }
            boolean isNormal = ring.simulation().runUntil(() -> node.mode() == Mode.NORMAL, STARTUP_TIMEOUT);
            if (!isNormal) {
                throw new IllegalStateException("not every member came up (seed " + ring.seed() + ")");
            }
        }
    }

    private NodeSettings settingsOf(NodeId node, Location location) {
        return NodeSettings.defaults(node, location, emptyView, ring.design().keyspaces())
                .withTables(ring.design().rowMetadata())
                .withSizeOnlyKeyspaces(ring.design().sizeOnlyKeyspaces())
                .withOperations(settings.operations())
                .withRequests(settings.requests());
    }

    @Override
    public List<RunningNode> nodesInProcessOf(RunningNode node) {
        return List.of(node);
    }

    @Override
    public Behavior<Node.Command> start(RunningNode node, ActorRef<Node.Event> watcher) {
        var operations = ring.starts().optionsOf(node.id()).applyTo(settings.operations());
        return MembershipObserver.intercept(
                Node.create(settingsOf(node.id(), node.location()).withOperations(operations), subsystems, watcher),
                event -> ring.onMembershipEvent(node, event));
    }

    @Override
    public Optional<ActorRef<Node.Command>> actorOf(RunningNode node) {
        return Optional.of(node.process());
    }

    @Override
    public Optional<NodeId> nodeOf(ActorPath actor) {
        var node = nodesByActor.get(actor.name());
        boolean isRoot = actor.parent().equals(actor);
        return node != null || isRoot ? Optional.ofNullable(node) : nodeOf(actor.parent());
    }

    /** Stops the node at once. That also holds for an orderly shutdown, because the caller has already drained it. */
    @Override
    public void stop(RunningNode node, Shutdown shutdown) {
        network.detach(node.id());
        ring.releaseDisk(node, shutdown, /* losesUnsynced= */ shutdown != Shutdown.KILL);
    }

    @Override
    public Runnable pause(RunningNode node) {
        var process = node.process();
        ring.simulation().pause(process);
        return () -> ring.simulation().resume(process);
    }

    @Override
    public void setClock(RunningNode node) {
        ring.simulation().setClock(node.process(), node.clockAhead());
    }

    @Override
    public Object decode(WireMessage message) {
        return memberships.decode(message);
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Launch beginLaunch(ActorContext<?> node, NodeId self) {
        nodesByActor.put(node.getSelf().path().name(), self);
        var runningNode = ring.node(self);
        boolean isGossip = settings.membership() == MembershipKind.GOSSIP;
        var protocol = isGossip
                ? "a round every " + Amounts.duration(settings.gossip().interval())
                : "the cluster layer replaces gossip";
        var options = ring.starts().optionsOf(self);
        return new Launch(
                runningNode.startupLog(),
                isGossip ? Optional.of(settings.gossip().clusterName()) : Optional.empty(),
                runningNode.tokens(),
                runningNode.tokenOrigin(),
                seeds.contains(self) || options.has(NodeOptions.Option.SEED),
                options.has(NodeOptions.Option.AUTO_BOOTSTRAP),
                "attached to the simulated network",
                protocol + "; seeds " + seeds.stream().map(NodeId::value).collect(Collectors.joining(" ")),
                steps ->
                        steps.reportSkipped(StartupLog.Step.GC_INSPECTOR, "a simulated node has no garbage collector"));
    }

    @Override
    public void expose(NodeId self, ExposedState state) {
        ring.probes().expose(self, state);
    }

    @Override
    public void onMetadata(NodeId node, MetadataStep step, SavedMetadata state) {
        ring.onMetadata(node, step, state);
    }

    @Override
    public List<GossipState> gossipStates(NodeId node) {
        return memberships.statesKnownBy(node);
    }

    @Override
    public ActorRef<LocalStore.Command> spawnStore(ActorContext<?> node, NodeId self) {
        var runningNode = ring.node(self);
        return node.spawn(runningNode.attachStore(runningNode.disk().createStore(runningNode.startupLog())), "store");
    }

    @Override
    public ActorRef<Membership.Command> spawnMembership(ActorContext<?> node, Self self) {
        return node.spawn(
                memberships.member(self.node(), self.location(), self.record().generation(), self.schema()),
                "membership");
    }

    @Override
    public ActorRef<RangeStreamer.Command> spawnStreamer(
            ActorContext<?> node,
            Self self,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super RangeStreamer.Event> watcher) {
        var localDatacenter = self.location().datacenter();
        var setup = new Streamer.Setup(
                        self.node(),
                        settings.streaming(),
                        network,
                        store,
                        peer -> !ring.node(peer).location().datacenter().equals(localDatacenter),
                        watcher)
                .withRequests(self.requests())
                .with(ring.pacer());
        return ring.probes().spawnStreamer(node, setup);
    }

    @Override
    public RequestListener requestListener() {
        return ring.coordinatorReports();
    }
}
