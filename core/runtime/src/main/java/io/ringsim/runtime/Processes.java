package io.ringsim.runtime;

import akka.actor.ActorSystemImpl;
import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.library.RemoteReferences;
import io.ringsim.runtime.socket.VirtualSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Starts, pauses, crashes and restarts the actor systems of a simulation, each as a process on a simulated host. */
@API(status = API.Status.INTERNAL)
public final class Processes {
    /**
     * A started actor system, with the arguments needed to restart it. Typed systems with the same name are equal, so
     * they are compared by identity.
     */
    private record Started<T>(
            ActorSystem<T> system,
            VirtualProcess process,
            String name,
            @Nullable Behavior<T> guardian,
            Config config) {
        private boolean isRunning() {
            return !process.hasCrashed() && !system.whenTerminated().isCompleted();
        }
    }

    private final World world;
    private final List<Started<?>> systems = new ArrayList<>();
    private final Map<String, Integer> generations = new LinkedHashMap<>();
    private final List<VirtualProcess> processes = new ArrayList<>();
    private final Map<String, VirtualDevice> devices = new LinkedHashMap<>();
    private int hosts;

    Processes(World world) {
        this.world = world;
    }

    <T> ActorSystem<T> start(String name, Behavior<T> guardian, Config config) {
        return start(name, guardian, config, ConfigFactory.empty());
    }

    /** Starts a system with overrides that apply to this incarnation only. */
    private <T> ActorSystem<T> start(String name, Behavior<T> guardian, Config config, Config overrides) {
        var placement = placementFor(name, config);
        var setup = overrides.isEmpty()
                ? placement.setup
                : placement.setup.withConfig(overrides.withFallback(placement.config));
        var system = world.starting(placement.process, () -> ActorSystem.create(guardian, name, setup));
        systems.add(new Started<>(system, placement.process, name, guardian, placement.config));
        world.faults.onStarted(system);
        return system;
    }

    /** The process assigned to an actor system that is about to start, and the Akka configuration for it. */
    public final class Placement {
        private final VirtualProcess process;
        private final Config config;
        private final BootstrapSetup setup;

        private Placement(VirtualProcess process, Config config, BootstrapSetup setup) {
            this.process = process;
            this.config = WorldConfig.in(world, processes.size(), config);
            this.setup = setup.withConfig(this.config);
            processes.add(process);
        }

        public Config config() {
            return config;
        }

        public BootstrapSetup setup() {
            return setup;
        }

        /** Starts an actor system that application code created inside the simulation. */
        public ActorSystemImpl start(ActorSystemImpl system, Supplier<ActorSystemImpl> start) {
            world.starting(process, start);
            systems.add(new Started<>(Adapter.toTyped(system), process, system.name(), null, config));
            world.faults.onStarted(Adapter.toTyped(system));
            return system;
        }
    }

    Placement placementFor(String name, Config config) {
        var provider = WorldConfig.provider(config);
        if (provider.isEmpty()) {
            var host = WorldConfig.host(config);
            return new Placement(
                    new VirtualProcess(host.isEmpty() ? VirtualNetwork.LOCALHOST : host, name, 0),
                    WorldConfig.local(config),
                    BootstrapSetup.create());
        }
        Simulation.requireAgent("a simulated cluster or remoting");
        var named = WorldConfig.host(config);
        var host = named.isEmpty() ? "10.0.0." + ++hosts : named;
        int port = WorldConfig.port(config) == 0 ? world.network.ephemeralPort(host) : WorldConfig.port(config);
        var address = name + "@" + host + ":" + port;
        return new Placement(
                new VirtualProcess(host, address, generations.merge(address, 1, Integer::sum) - 1),
                WorldConfig.remote(config, host, port),
                BootstrapSetup.create().withActorRefProvider(provider.get()));
    }

    List<VirtualSocketChannel> socketsOn(String host) {
        return processes.stream()
                .filter(process -> process.host().equals(host))
                .flatMap(process -> process.sockets().stream())
                .toList();
    }

    /** Returns the process with the given number, which is stored in the configuration of its actor system. */
    VirtualProcess withNumber(int number) {
        return processes.get(number);
    }

    <T> ActorSystem<T> restart(ActorSystem<T> system, Config overrides) {
        var started = find(system);
        if (started.isRunning()) {
            throw new IllegalStateException(
                    started.process.name() + " is still running; crash or stop it before restarting it");
        }
        if (started.guardian == null) {
            throw new IllegalStateException(started.process.name()
                    + " was created by application code; only systems started with Simulation.start"
                    + " can be restarted");
        }
        clearThreadLocals(started);
        world.recordFault(started.process.name(), "RESTARTS");
        var restarted = start(started.name, started.guardian, started.config, overrides);
        started.process.restartedAs(process(restarted));
        systems.remove(started);
        return restarted;
    }

    <T> ActorSystem<T> current(ActorSystem<T> system) {
        return find(system).system;
    }

    VirtualProcess process(ActorSystem<?> system) {
        return find(system).process;
    }

    ActorSystem<?> system(VirtualProcess process) {
        return systems.stream()
                .filter(started -> started.process == process)
                .findFirst()
                .orElseThrow()
                .system;
    }

    boolean isRunning(VirtualProcess process) {
        return systems.stream().anyMatch(started -> started.process == process && started.isRunning());
    }

    boolean isRestartable(VirtualProcess process) {
        return systems.stream().anyMatch(started -> started.process == process && started.guardian != null);
    }

    VirtualDevice open(VirtualProcess process, String name, Supplier<? extends VirtualDevice> factory) {
        var device = devices.computeIfAbsent(process.host() + " " + name, any -> factory.get());
        process.devices().add(device);
        return device;
    }

    String host(ActorSystem<?> system) {
        return find(system).process.host();
    }

    boolean crash(ActorSystem<?> system) {
        var process = find(system).process;
        boolean isShared = systems.stream()
                .anyMatch(other -> other.isRunning()
                        && other.process != process
                        && other.process.host().equals(process.host()));
        return end(process, !isShared, true);
    }

    boolean kill(ActorSystem<?> system) {
        return end(find(system).process, false, false);
    }

    /** Local systems share a host's address, but each stands for a machine with its own disks. */
    private boolean end(VirtualProcess process, boolean isPowerLoss, boolean losesUnsynced) {
        var disks = world.disks.of(process);
        world.recordFault(process.name(), isPowerLoss || (losesUnsynced && !disks.isEmpty()) ? "CRASHES" : "KILLED");
        disks.forEach(disk -> disk.ownerDied(process, losesUnsynced));
        if (losesUnsynced) {
            process.warnOfRealWrite();
        }
        process.crash();
        world.supervisor.cancelRestart(process);
        world.events.cancelAllOf(process, never -> {});
        world.network.closePortsOf(process);
        process.devices().forEach(device -> device.processDied(isPowerLoss));
        process.devices().clear();
        try {
            for (var socket : List.copyOf(process.sockets())) {
                socket.abort(!isPowerLoss);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        if (isPowerLoss) {
            world.network.down(process.host());
        }
        return true;
    }

    boolean pause(ActorSystem<?> system) {
        world.recordFault(process(system).name(), "PAUSED");
        find(system).process.pause();
        return true;
    }

    void resume(ActorSystem<?> system) {
        var process = process(system);
        if (!process.isRunning() && !process.hasCrashed()) {
            world.recordFault(process.name(), "RESUMES");
        }
        process.resume();
    }

    /** Clears the calling thread's thread-local references to the actor systems. */
    void clearThreadLocals() {
        systems.forEach(Processes::clearThreadLocals);
    }

    private static void clearThreadLocals(Started<?> started) {
        if (WorldConfig.provider(started.config).isPresent()) {
            RemoteReferences.clear(started.system);
        }
    }

    /** Returns the actor systems that have neither crashed nor terminated. */
    List<ActorSystem<?>> running() {
        var running = new ArrayList<ActorSystem<?>>();
        for (var started : systems) {
            if (started.isRunning()) {
                running.add(started.system);
            }
        }
        return running;
    }

    /** Finds the latest incarnation of a system. */
    @SuppressWarnings("unchecked")
    private <T> Started<T> find(ActorSystem<T> system) {
        var scheduler = VirtualScheduler.of(system);
        for (var started : systems) {
            if (scheduler != null && started.process == scheduler.process().current()) {
                return (Started<T>) started;
            }
        }
        throw new IllegalArgumentException(system.name() + " does not belong to this simulation");
    }
}
