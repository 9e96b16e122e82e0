package io.ringsim.process;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.ringsim.host.HostSettings;
import io.ringsim.host.config.HostConfig;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkTap;
import io.ringsim.node.Node;
import io.ringsim.node.Subsystems;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.setup.HostLayout;
import io.ringsim.setup.RingDesign;
import io.ringsim.streaming.StreamMessage;
import io.ringsim.streaming.Streamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Runs the nodes on whole hosts, as {@code ringsim node} starts them: each host has an actor system with Akka Cluster,
 * Artery, data channels and CQL servers, on simulated sockets. Requires the Java agent.
 *
 * <p>Size-only tables have no bytes to send, so their chunks cross the model of the network. All other tables use data channels.
 */
final class WholeHosts implements Deployment {
    private static final Duration FOUNDING_TIMEOUT = Duration.ofMinutes(5);

    /** The time for which hosts can still lose messages after a reset, while Artery restarts its streams. */
    private static final Duration RECONNECTION_TIME = Duration.ofSeconds(5);

    private final RunningRing ring;
    private final HostLayout layout;
    private final UnaryOperator<Subsystems> decorator;
    private final HostAddresses addresses;
    private final NetworkTap tap;
    private final SortedMap<NodeId, SimulatedHost> hosts = new TreeMap<>();

    /** The number of hosts, from the first, that are seeds. */
    private int seedCount;

    WholeHosts(RunningRing ring, HostLayout layout, UnaryOperator<Subsystems> decorator) {
        this.ring = ring;
        this.layout = layout;
        this.decorator = decorator;
        this.addresses = HostAddresses.install(ring);
        this.tap = new NetworkTap(
                ring.network(),
                channel -> hasSizeOnlyTables() && channel.type() == StreamMessage.class,
                WholeHosts::isOfSizeOnlyTable);
    }

    /**
     * Returns whether a message carries data of a size-only table, and so crosses the model of the network. Ordinary credit
     * messages stay on Artery, because they must not overtake the handshake.
     */
    private static boolean isOfSizeOnlyTable(WireMessage message) {
        if (message instanceof StreamMessage.Numbered numbered) {
            return numbered.lane() != StreamMessage.Numbered.Lane.CONTROL;
        }
        return message instanceof StreamMessage.File || message instanceof StreamMessage.Chunk || message.hasArrived();
    }

    /** Adds the pacer if the ring has size-only tables. Without a pacer, a streamer sends all files over data channels. */
    Streamer.Setup withPacer(Streamer.Setup setup) {
        return hasSizeOnlyTables() ? setup.with(ring.pacer()) : setup;
    }

    private boolean hasSizeOnlyTables() {
        return !ring.design().tables().isEmpty();
    }

    @Override
    public void startMembers() {
        var disks = ring.disks().createForMembers();
        for (var member : ring.design().members()) {
            ring.createNode(
                    member.node(),
                    member.location(),
                    member.tokens(),
                    Objects.requireNonNull(disks.get(member.node())));
        }
        // Each host is represented by its first node.
        var founders = ring.nodes().stream()
                .filter(node -> layoutOf(node).nodes().get(0).id().equals(node.id()))
                .toList();
        if (layout.isFounding()) {
            seedCount = founders.size();
            founders.forEach(this::getOrCreateHost);
        } else {
            seedCount = Math.min(founders.size(), RingDesign.SEEDS);
            var founding = HostSettings.Joining.defaults().asSeed().withInitialHosts(founders.size());
            founders.forEach(node -> addHost(layoutOf(node), founding));
            foundRing(founders);
        }
    }

    /** Returns the host of a node as the layout declares it, or else a host with only that node. */
    private HostLayout.Host layoutOf(RunningNode node) {
        for (var host : layout.hosts()) {
            if (host.nodes().stream().anyMatch(hosted -> hosted.id().equals(node.id()))) {
                return host;
            }
        }
        var defaults = HostSettings.Joining.defaults();
        var onlyNode = new HostLayout.Node(node.id(), node.tokens(), Optional.empty());
        return new HostLayout.Host(List.of(onlyNode), node.location(), defaults.tokens(), defaults.allocateFor());
    }

    /** Creates a host, and those of its nodes that do not exist yet. */
    private SimulatedHost addHost(HostLayout.Host hostLayout, HostSettings.Joining joining) {
        var nodes = new ArrayList<RunningNode>();
        var replaced = new TreeMap<NodeId, NodeId>();
        for (var node : hostLayout.nodes()) {
            node.replaced().ifPresent(dead -> replaced.put(node.id(), dead));
            nodes.add(ring.find(node.id()).orElseGet(() -> createHostedNode(node, hostLayout.location())));
        }
        var address = addresses.allocate(nodes.get(0).id());
        var host = new SimulatedHost(
                ring,
                this,
                address,
                nodes,
                joining.withTokens(hostLayout.numTokens(), hostLayout.allocateFor()),
                replaced);
        nodes.forEach(node -> hosts.put(node.id(), host));
        return host;
    }

    private RunningNode createHostedNode(HostLayout.Node node, Location location) {
        var tokens = node.replaced().map(dead -> ring.node(dead).tokens()).orElse(node.tokens());
        return ring.createNode(node.id(), location, tokens, ring.createEmptyDisk(node.id(), location));
    }

    /** Starts the hosts of the given nodes, and runs until each member accepts clients and is marked up by all others. */
    private void foundRing(List<RunningNode> founders) {
        founders.forEach(ring.processes()::start);
        while (!ring.nodes().stream().allMatch(RunningNode::isUp)) {
            if (ring.now().compareTo(FOUNDING_TIMEOUT) > 0) {
                throw new IllegalStateException("the hosts did not found a ring (seed " + ring.seed() + ")");
            }
            ring.simulation().runFor(Duration.ofSeconds(1));
        }
        ring.resetTime();
    }

    /** Returns the host of a node. A host is created on first use, together with its other nodes. */
    SimulatedHost getOrCreateHost(RunningNode node) {
        var existing = hosts.get(node.id());
        return existing != null ? existing : addHost(layoutOf(node), HostSettings.Joining.defaults());
    }

    /** Returns the new address of a host that is about to start, or empty if it keeps its address. */
    Optional<String> maybeRelocate(RunningNode first, Randomness random) {
        return layout.changesAddresses() && random.nextBoolean()
                ? Optional.of(addresses.allocate(first.id()))
                : Optional.empty();
    }

    /** Returns whether a host may start without having been asked to join. Only the hosts of initial members may. */
    boolean startsWithoutJoinRequest(RunningNode node) {
        return ring.design().ring().isMember(node.id());
    }

    /** Returns the configuration that the deployment guide recommends for a host, with the settings of the ring. */
    HostConfig configOf(String address) {
        var config = HostConfigs.of(address, addresses.firstAddresses(seedCount), layout.config());
        var design = ring.design();
        var settings = config.settings()
                .with(new HostSettings.RingSettings(
                        config.settings().ring().cluster(),
                        design.partitioner(),
                        design.keyspaces(),
                        design.rowMetadata()))
                .with(ring.settings().tuning());
        return new HostConfig(config.name(), settings, config.admin(), config.akka(), config.warnings());
    }

    Network tapNetwork(Network transport) {
        return tap.wrap(transport);
    }

    Subsystems decorate(Subsystems subsystems) {
        return decorator.apply(subsystems);
    }

    @Override
    public List<RunningNode> nodesInProcessOf(RunningNode node) {
        return getOrCreateHost(node).hostedNodes();
    }

    @Override
    public Behavior<Node.Command> start(RunningNode node, ActorRef<Node.Event> watcher) {
        return getOrCreateHost(node).start(node);
    }

    @Override
    public Optional<ActorRef<Node.Command>> actorOf(RunningNode node) {
        return getOrCreateHost(node).actorOf(node.id());
    }

    @Override
    public Optional<NodeId> nodeOf(ActorPath actor) {
        for (var node : ring.nodes()) {
            if (node.isRunning() && actorOf(node).map(ActorRef::path).equals(Optional.of(actor))) {
                return Optional.of(node.id());
            }
        }
        boolean isRoot = actor.parent().equals(actor);
        return isRoot ? Optional.empty() : nodeOf(actor.parent());
    }

    @Override
    public void stop(RunningNode node, Shutdown shutdown) {
        getOrCreateHost(node).stop(shutdown);
    }

    @Override
    public Runnable pause(RunningNode node) {
        return getOrCreateHost(node).pause();
    }

    @Override
    public void setClock(RunningNode node) {
        getOrCreateHost(node).setClock(node.clockAhead());
    }

    @Override
    public void erase(RunningNode node) {
        getOrCreateHost(node).erase();
    }

    @Override
    public boolean joinsAutomatically() {
        return true;
    }

    @Override
    public boolean drainsOnStop() {
        return true;
    }

    @Override
    public boolean obeysEviction() {
        return true;
    }

    @Override
    public boolean servesCql() {
        return true;
    }

    @Override
    public boolean usesDataChannels() {
        return true;
    }

    @Override
    public Duration reconnectionTime() {
        return RECONNECTION_TIME;
    }

    @Override
    public boolean isRestartedByAkka(String actor) {
        return !actor.contains("/user");
    }

    @Override
    public boolean isShuttingDown(RunningNode node) {
        return getOrCreateHost(node).isShuttingDown();
    }

    @Override
    public void tryWrongDirectory(RunningNode node) {
        getOrCreateHost(node).tryWrongDirectory();
    }
}
