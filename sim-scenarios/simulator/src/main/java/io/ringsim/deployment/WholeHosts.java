package io.ringsim.deployment;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.ringsim.host.HostSettings;
import io.ringsim.host.config.HostConfig;
import io.ringsim.network.Network;
import io.ringsim.network.simulated.NetworkTap;
import io.ringsim.node.Node;
import io.ringsim.node.Subsystems;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.HostLayout;
import io.ringsim.streaming.StreamMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Runs the nodes on whole hosts, as {@code ringsim node} starts them: each host has an actor system with Akka Cluster,
 * Artery, data channels and CQL servers, on simulated sockets. Requires the Java agent.
 *
 * <p>Size-only tables have no bytes to send, so a ring that has some streams over the model of the network.
 */
final class WholeHosts implements Deployment {
    private static final Duration FOUNDING_MAX = Duration.ofMinutes(5);

    private final RunningRing ring;
    private final Optional<HostLayout> layout;
    private final UnaryOperator<Subsystems> decorator;
    private final HostAddresses addresses;
    private final NetworkTap tap;
    private final SortedMap<NodeId, SimulatedHost> hosts = new TreeMap<>();

    /**
     * Creates the deployment.
     *
     * @param layout the hosts, if the caller starts them; otherwise each node has its own host, and the members found
     *     the ring before it is used
     */
    WholeHosts(RunningRing ring, Optional<HostLayout> layout, UnaryOperator<Subsystems> decorator) {
        this.ring = ring;
        this.layout = layout;
        this.decorator = decorator;
        this.addresses = HostAddresses.install(ring);
        this.tap = new NetworkTap(ring.network(), channel -> streamsSizes() && channel.type() == StreamMessage.class);
    }

    private boolean streamsSizes() {
        return !ring.design().tables().isEmpty();
    }

    @Override
    public void startMembers() {
        for (var member : ring.design().members()) {
            ring.enter(
                    member.node(),
                    member.location(),
                    member.tokens(),
                    ring.disks().ofMember(member.node()));
        }
        layout.ifPresentOrElse(given -> given.hosts().forEach(this::add), this::found);
    }

    private void add(HostLayout.Host host) {
        var nodes = host.nodes().stream()
                .map(id -> ring.find(id)
                        .orElseGet(
                                () -> ring.enter(id, host.location(), List.of(), ring.emptyDisk(id, host.location()))))
                .toList();
        add(nodes, HostSettings.Joining.defaults().withTokens(host.numTokens(), host.allocateFor()));
    }

    private SimulatedHost add(List<RingNode> nodes, HostSettings.Joining joining) {
        var host = new SimulatedHost(ring, this, addresses.add(nodes.get(0).id()), nodes, joining);
        nodes.forEach(node -> hosts.put(node.id(), host));
        return host;
    }

    /** Starts all members as founders, and runs until each accepts clients and is marked up by all others. */
    private void found() {
        var founding = HostSettings.Joining.defaults()
                .asSeed()
                .withInitialHosts(ring.nodes().size());
        ring.nodes().forEach(node -> add(List.of(node), founding));
        ring.nodes().forEach(ring::start);
        while (!ring.nodes().stream().allMatch(RingNode::isUp)) {
            if (ring.now().compareTo(FOUNDING_MAX) > 0) {
                throw new IllegalStateException("the hosts did not found a ring (seed " + ring.seed() + ")");
            }
            ring.simulation().runFor(Duration.ofSeconds(1));
        }
        ring.resetTime();
    }

    SimulatedHost hostOf(RingNode node) {
        var known = hosts.get(node.id());
        return known != null ? known : add(List.of(node), HostSettings.Joining.defaults());
    }

    /** Returns whether a host may start without having been asked to join. A node that a test adds waits for that. */
    boolean startsUnasked(RingNode node) {
        return layout.isPresent() || ring.design().ring().isMember(node.id());
    }

    /** Returns the configuration that the deployment guide recommends for a host, with the settings of the ring. */
    HostConfig config(String address) {
        int seeds = layout.map(HostLayout::seeds).orElse(ring.design().seeds().size());
        var config = HostConfigs.of(
                address, addresses.first(seeds), layout.map(HostLayout::config).orElse(""));
        var design = ring.design();
        var settings = config.settings()
                .with(new HostSettings.RingSettings(
                        config.settings().ring().cluster(),
                        design.partitioner(),
                        design.keyspaces(),
                        design.rowMetadata()))
                .with(ring.settings().tuning());
        return new HostConfig(
                config.name(),
                streamsSizes() ? settings.withoutChannels() : settings,
                config.admin(),
                config.akka(),
                config.warnings());
    }

    Network tapped(Network transport) {
        return tap.around(transport);
    }

    Subsystems decorated(Subsystems subsystems) {
        return decorator.apply(subsystems);
    }

    @Override
    public List<RingNode> sharingProcess(RingNode node) {
        return hostOf(node).members();
    }

    @Override
    public Behavior<Node.Command> start(RingNode node, ActorRef<Node.Event> watcher) {
        return hostOf(node).start(node);
    }

    @Override
    public Optional<ActorRef<Node.Command>> actorOf(RingNode node) {
        return hostOf(node).actorOf(node.id());
    }

    @Override
    public Optional<NodeId> nodeOf(ActorPath actor) {
        return ring.nodes().stream()
                .filter(node -> node.isRunning()
                        && actorOf(node).filter(own -> own.path().equals(actor)).isPresent())
                .map(RingNode::id)
                .findFirst()
                .or(() -> actor.parent().equals(actor) ? Optional.empty() : nodeOf(actor.parent()));
    }

    @Override
    public void stop(RingNode node, Shutdown shutdown) {
        hostOf(node).stop(shutdown);
    }

    @Override
    public Runnable pause(RingNode node) {
        return hostOf(node).pause();
    }

    @Override
    public void setClock(RingNode node) {
        hostOf(node).setClock(node.clockAhead());
    }

    @Override
    public void erase(RingNode node) {
        hostOf(node).erase();
    }
}
