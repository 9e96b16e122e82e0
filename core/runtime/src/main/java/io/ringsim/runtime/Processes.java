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
     *
     * @param guardian null if application code created the system, which then cannot be restarted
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

    /** The ways in which a process dies. */
    private enum Death {
        /** Only the process dies. Its peers see their connections reset. */
        KILL,
        /** Like {@link #KILL}, but its disks also lose unsynced data. Local systems share an address, but not disks. */
        CRASH_ON_SHARED_HOST,
        /** The disks lose unsynced data, and the host no longer responds. */
        POWER_LOSS
    }

    private final World world;
    private final List<Started<?>> systems = new ArrayList<>();
    private final Map<String, Integer> generations = new LinkedHashMap<>();
    private final List<VirtualProcess> processes = new ArrayList<>();
    private final Map<String, VirtualDevice> devices = new LinkedHashMap<>();
    private int assignedHosts;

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
        var system = world.startSystem(placement.process, () -> ActorSystem.create(guardian, name, setup));
        systems.add(new Started<>(system, placement.process, name, guardian, placement.config));
        world.faults.onStarted(system);
        return system;
    }

    /** The process assigned to an actor system that is about to start, and the Akka configuration for it. */
    public final class Placement {
        private final VirtualProcess process;
        private final Config config;
        private final BootstrapSetup setup;

        /** Registers the process under the next number, which the configuration passes on to the system's scheduler. */
        private Placement(VirtualProcess process, Config config, BootstrapSetup setup) {
            this.process = process;
            this.config = WorldConfig.bindToWorld(world, processes.size(), config);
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
            world.startSystem(process, start);
            systems.add(new Started<>(Adapter.toTyped(system), process, system.name(), /* guardian= */ null, config));
            world.faults.onStarted(Adapter.toTyped(system));
            return system;
        }
    }

    /** Creates the process for a system that is about to start, and assigns a host and a port if it uses remoting. */
    Placement placementFor(String name, Config config) {
        var provider = WorldConfig.provider(config);
        if (provider.isEmpty()) {
            var host = WorldConfig.host(config);
            return new Placement(
                    new VirtualProcess(host.isEmpty() ? VirtualNetwork.LOCALHOST : host, name, /* generation= */ 0),
                    WorldConfig.local(config),
                    BootstrapSetup.create());
        }
        Simulation.requireAgent("a simulated cluster or remoting");
        var configuredHost = WorldConfig.host(config);
        var host = configuredHost.isEmpty() ? assignHost() : configuredHost;
        int port = WorldConfig.port(config) == 0 ? world.network.ephemeralPort(host) : WorldConfig.port(config);
        var address = name + "@" + host + ":" + port;
        int generation = generations.merge(address, 1, Integer::sum) - 1;
        return new Placement(
                new VirtualProcess(host, address, generation),
                WorldConfig.remote(config, host, port),
                BootstrapSetup.create().withActorRefProvider(provider.get()));
    }

    private String assignHost() {
        assignedHosts++;
        return "10.0.0." + assignedHosts;
    }

    List<VirtualSocketChannel> socketsOn(String host) {
        return processes.stream()
                .filter(process -> process.host().equals(host))
                .flatMap(process -> process.sockets().stream())
                .toList();
    }

    /** Returns the process with the given number, which is stored in the configuration of its actor system. */
    VirtualProcess processByNumber(int number) {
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
        started.process.setSuccessor(process(restarted));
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

    void crash(ActorSystem<?> system) {
        var process = find(system).process;
        end(process, sharesHost(process) ? Death.CRASH_ON_SHARED_HOST : Death.POWER_LOSS);
    }

    private boolean sharesHost(VirtualProcess process) {
        return systems.stream()
                .filter(other -> other.isRunning() && other.process != process)
                .anyMatch(other -> other.process.host().equals(process.host()));
    }

    void kill(ActorSystem<?> system) {
        end(find(system).process, Death.KILL);
    }

    /** Stops a process at once, and applies the effects of its death to its disks, timers, devices and connections. */
    private void end(VirtualProcess process, Death death) {
        boolean isPowerLoss = death == Death.POWER_LOSS;
        boolean losesUnsynced = death != Death.KILL;
        var disks = world.disks.of(process);
        boolean mayLoseFiles = losesUnsynced && !disks.isEmpty();
        world.recordFault(process.name(), isPowerLoss || mayLoseFiles ? "CRASHES" : "KILLED");
        disks.forEach(disk -> disk.onOwnerDied(process, losesUnsynced));
        if (losesUnsynced) {
            process.warnOfRealWrite();
        }

        process.crash();
        world.supervisor.cancelRestart(process);
        world.events.cancelAllOf(process, any -> {});
        world.network.closePortsOf(process);
        process.devices().forEach(device -> device.onProcessDied(isPowerLoss));
        process.devices().clear();
        try {
            for (var socket : List.copyOf(process.sockets())) {
                socket.abort(!isPowerLoss); // a host without power cannot reset its connections
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        if (isPowerLoss) {
            world.network.powerOff(process.host());
        }
    }

    void pause(ActorSystem<?> system) {
        world.recordFault(process(system).name(), "PAUSED");
        find(system).process.pause();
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
