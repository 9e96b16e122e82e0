package io.ringsim.process;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.client.RequestListener;
import io.ringsim.hardware.UnreadableDiskException;
import io.ringsim.host.HostParts;
import io.ringsim.host.HostSettings;
import io.ringsim.host.LiveRing;
import io.ringsim.host.RingHost;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.disk.SimulatedHostDisks;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * Complete hosts, as {@code ringsim node} starts them, in one simulation: a real Akka cluster on a simulated network
 * and simulated disks. Hosts are numbered from 1. Their disks survive stops and crashes.
 */
@API(status = API.Status.INTERNAL)
public class SimulatedHosts implements AutoCloseable {
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);
    private static final long MEMORY = 4L << 20; // per node; small, so that one JVM can simulate many nodes

    /** A host's configuration, disks and current actor system. */
    private static final class Host {
        private final SimulatedHostDisks disks;
        private HostConfig config;
        private Optional<ActorSystem<RingHost.Command>> system = Optional.empty();
        private RequestListener requests = RequestListener.NONE;

        private Host(HostConfig config, SimulatedHostDisks disks) {
            this.disks = disks;
            this.config = config;
        }
    }

    private final Simulation simulation;
    private final Randomness random;
    private final List<Host> hosts = new ArrayList<>();

    SimulatedHosts(SimulationSettings world, List<HostConfig> configurations) {
        this.simulation = Simulation.with(world);
        simulation.runOnDriverThread();
        this.random = simulation.randomness().fork("disks");
        for (var config : configurations) {
            hosts.add(new Host(config, new SimulatedHostDisks(simulation.clock(), random)));
        }
    }

    /** Creates hosts with the given configurations, without starting them. */
    public static SimulatedHosts of(SimulationSettings world, List<HostConfig> configurations) {
        return new SimulatedHosts(world, configurations);
    }

    public Simulation simulation() {
        return simulation;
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
        host.disks.onProcessDied(false);
        var settings = host.config
                .settings()
                .with(withSmallBuffers(host.config.settings().tuning().engine()));
        var system = simulation.start(
                HostConfig.SYSTEM, HostParts.of(host.disks, host.requests).hostBehavior(settings), host.config.akka());
        HostParts.drainOnShutdown(system);
        host.system = Optional.of(system);
    }

    /** Reduces the memory of an engine. A commit log whose sizes are configured keeps them. */
    private static EngineSettings withSmallBuffers(EngineSettings engine) {
        var policy = engine.commitLog().onCorruption();
        boolean hasDefaultSizes =
                engine.commitLog().equals(CommitLogSettings.defaults().withOnCorruption(policy));
        return engine.withCommitLog(
                        hasDefaultSizes ? CommitLogSettings.simulated().withOnCorruption(policy) : engine.commitLog())
                .withMemory(MEMORY);
    }

    /** Returns the disks of a stopped host: see {@link SimulatedHostDisks#byName}. */
    Map<NodeId, SimulatedDisk> disks(int number) {
        return host(number).disks.byName();
    }

    /** Simulates a power loss of a host. Data that was not fsynced is lost. */
    public void crash(int number) {
        simulation.crash(system(number));
        host(number).disks.onProcessDied(true);
    }

    /** Kills the process of a host. Its connections are reset, and its disks keep what was not fsynced. */
    public void kill(int number) {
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
            throw new UnreadableDiskException(name, failed);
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
