package io.ringsim.sim;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import io.ringsim.client.RequestListener;
import io.ringsim.host.HostParts;
import io.ringsim.host.HostSettings;
import io.ringsim.host.LiveRing;
import io.ringsim.host.RingHost;
import io.ringsim.host.SimulatedHostDisks;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.config.HostConfig;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * Complete hosts, as {@code ringsim node} starts them, in one simulation: a real Akka cluster on a simulated network
 * and simulated disks. Hosts are numbered from 1. Their disks survive stops and crashes.
 */
@API(status = API.Status.INTERNAL)
public final class SimulatedHosts implements AutoCloseable {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);
    private static final long MEMORY = 4L << 20; // per node; small, so that one JVM can simulate many nodes

    /** A host's configuration, disks and current actor system. */
    private static final class Host {
        private final SimulatedHostDisks disks;
        private HostConfig config;
        private Optional<ActorSystem<RingHost.Command>> system = Optional.empty();
        private RequestListener requests = RequestListener.NONE;
        private boolean isStopped = true;

        private Host(HostConfig config, SimulatedHostDisks disks) {
            this.disks = disks;
            this.config = config;
        }
    }

    private final Simulation simulation;
    private final Randomness random;
    private final List<Host> hosts = new ArrayList<>();

    private SimulatedHosts(SimulationSettings world) {
        this.simulation = Simulation.with(world);
        this.random = simulation.randomness().fork("disks");
    }

    /**
     * Creates the given number of hosts, without starting them.
     *
     * @param configuration returns the configuration of a host by its number, in the format of {@code ringsim node
     *     --config}
     */
    public static SimulatedHosts of(SimulationSettings world, int hosts, Function<Integer, String> configuration) {
        var all = new ArrayList<HostConfig>();
        for (int number = 1; number <= hosts; number++) {
            var written = ConfigFactory.parseString(configuration.apply(number));
            all.add(HostConfig.of(Path.of("host" + number + ".conf"), written, () -> LibraryConfig.DEFAULTS));
        }
        return of(world, all);
    }

    /** Creates hosts with the given configurations, without starting them. */
    public static SimulatedHosts of(SimulationSettings world, List<HostConfig> configurations) {
        var all = new SimulatedHosts(world);
        configurations.forEach(
                each -> all.hosts.add(new Host(each, new SimulatedHostDisks(all.simulation.clock(), all.random))));
        return all;
    }

    public Simulation simulation() {
        return simulation;
    }

    public int size() {
        return hosts.size();
    }

    /** Returns the host's address in the simulated network. */
    public String address(int number) {
        return host(number).config.akka().getString("akka.remote.artery.canonical.hostname");
    }

    public boolean isRunning(int number) {
        return host(number).system.filter(simulation::isRunning).isPresent();
    }

    /** Returns the reason why a host terminated and will not restart by itself, if it did. */
    public Optional<String> refusal(int number) {
        return host(number).system.flatMap(ClusterFormation::refusal);
    }

    /** Starts a stopped host on its existing disks. */
    public void start(int number) {
        if (isRunning(number)) {
            throw new IllegalStateException("host " + number + " is already running");
        }
        var host = host(number);
        host.disks.processDied(false);
        var engine = EngineSettings.simulated()
                .with(host.config.settings().tuning().engine().sync())
                .with(CommitLogSettings.simulated()
                        .onCorruption(host.config
                                .settings()
                                .tuning()
                                .engine()
                                .commitLog()
                                .onCorruption()))
                .withMemory(MEMORY);
        var settings = host.config.settings().with(engine);
        var system = simulation.start(
                HostConfig.SYSTEM, HostParts.of(host.disks, host.requests).host(settings), host.config.akka());
        HostParts.drainOnShutdown(system);
        host.system = Optional.of(system);
        host.isStopped = false;
    }

    /** Advances virtual time. Hosts that terminate in order to restart are restarted, as {@code ringsim node} does. */
    public void runFor(Duration duration) {
        var end = simulation.now().plus(duration);
        while (simulation.now().compareTo(end) < 0) {
            var left = end.minus(simulation.now());
            simulation.runFor(left.compareTo(SECOND) < 0 ? left : SECOND);
            for (int number = 1; number <= hosts.size(); number++) {
                if (!host(number).isStopped
                        && !isRunning(number)
                        && refusal(number).isEmpty()) {
                    start(number);
                }
            }
        }
    }

    /** Returns the disks of a stopped host: see {@link SimulatedHostDisks#byName}. */
    Map<NodeId, SimulatedDisk> disks(int number) {
        return host(number).disks.byName();
    }

    /** Returns a node's disk. Each start and crash replaces the instance. */
    public SimulatedDisk disk(int number, NodeId node) {
        var disk = disks(number).get(node);
        if (disk == null) {
            throw new IllegalArgumentException("host " + number + " never had a node " + node);
        }
        return disk;
    }

    /** Drains a host and makes it leave the cluster, as SIGTERM does, and waits for it to terminate. */
    public void stop(int number) {
        host(number).isStopped = true;
        simulation.stop(system(number));
    }

    /** Simulates a power loss of a host. Data that was not fsynced is lost. */
    public void crash(int number) {
        host(number).isStopped = true;
        simulation.crash(system(number));
        host(number).disks.processDied(true);
    }

    /** Kills the process of a host. Its connections are reset, and its disks keep what was not fsynced. */
    public void kill(int number) {
        host(number).isStopped = true;
        simulation.kill(system(number));
    }

    /** Replaces the disks of a stopped host by empty ones. */
    public void wipe(int number) {
        if (isRunning(number)) {
            throw new IllegalStateException("host " + number + " is running");
        }
        disks(number).clear();
    }

    /** Changes the configuration of a host, from its next start on. */
    public void configure(int number, HostConfig config) {
        host(number).config = config;
    }

    /** Returns the ring identity on the disk of a running host, or empty if the host has not stored one. */
    public Optional<String> ringIdentity(int number) {
        var name = new NodeId(host(number).config.name());
        try {
            return new LinesFile(host(number).disks.ofHost(), ClusterFormation.IDENTITY)
                    .read().stream().findFirst();
        } catch (IOException failed) {
            throw new UnreadableDisk(name, failed);
        }
    }

    /** Returns the state of a running host, or empty if the request times out. */
    public Optional<RingHost.State> state(int number) {
        return ask(number, RingHost.GetState::new);
    }

    /** Returns a node of a running host, or empty if the host has no such node. */
    public Optional<ActorRef<Node.Command>> node(int number, NodeId node) {
        return this.<RingHost.Found>ask(number, replyTo -> new RingHost.FindNode(node, replyTo))
                .flatMap(RingHost.Found::node);
    }

    /** Returns a running host's state and ring view, or empty if the request times out. */
    public Optional<LiveRing> ring(int number) {
        var settings = host(number).config.settings();
        return state(number).map(state -> {
            var source = LiveRing.source(state).flatMap(node -> node(number, node));
            var seen = source.flatMap(node -> ask(number, node, Node.GetState::new));
            return new LiveRing(settings.ring().partitioner(), state, seen);
        });
    }

    public HostSettings settings(int number) {
        return host(number).config.settings();
    }

    /** Reports the client requests of a host to {@code requests}, from its next start on. */
    public void watchRequests(int number, RequestListener requests) {
        host(number).requests = requests;
    }

    private <T> Optional<T> ask(int number, Function<ActorRef<T>, RingHost.Command> request) {
        return isRunning(number) ? ask(number, system(number), request) : Optional.empty();
    }

    private <C, T> Optional<T> ask(int number, ActorRef<C> recipient, Function<ActorRef<T>, C> request) {
        var answer = AskPattern.<C, T>ask(
                        recipient, request::apply, ASK_TIMEOUT, system(number).scheduler())
                .toCompletableFuture();
        simulation.runUntil(answer::isDone, ASK_TIMEOUT.multipliedBy(2));
        return answer.isDone() && !answer.isCompletedExceptionally() ? Optional.of(answer.join()) : Optional.empty();
    }

    /** Runs until all nodes of the given hosts are NORMAL. Returns false on timeout. */
    public boolean awaitServing(List<Integer> numbers, Duration within) {
        var end = simulation.now().plus(within);
        while (simulation.now().compareTo(end) < 0) {
            if (numbers.stream().allMatch(this::serves)) {
                return true;
            }
            runFor(SECOND);
        }
        return false;
    }

    /** Runs until all nodes are NORMAL and all hosts are reachable in one Akka cluster. Returns false on timeout. */
    public boolean awaitOneCluster(Duration within) {
        var end = simulation.now().plus(within);
        while (simulation.now().compareTo(end) < 0) {
            if (numbers()
                    .allMatch(number -> isRunning(number) && reachable(number) == hosts.size() && serves(number))) {
                return true;
            }
            runFor(SECOND);
        }
        return false;
    }

    private IntStream numbers() {
        return IntStream.rangeClosed(1, hosts.size());
    }

    private int reachable(int number) {
        var state = Cluster.get(system(number)).state();
        int reachable = 0;
        for (var member : state.getMembers()) {
            reachable += state.getUnreachable().contains(member) ? 0 : 1;
        }
        return reachable;
    }

    private boolean serves(int number) {
        return state(number)
                .filter(state -> state.phase() == RingHost.Phase.RUNNING)
                .filter(state -> state.nodes().stream().allMatch(node -> node.mode() == Mode.NORMAL))
                .isPresent();
    }

    private Host host(int number) {
        return hosts.get(number - 1);
    }

    /** Returns the actor system of a running host. */
    public ActorSystem<RingHost.Command> system(int number) {
        return host(number).system.orElseThrow(() -> new IllegalStateException("host " + number + " is not running"));
    }

    @Override
    public void close() {
        simulation.close();
    }
}
