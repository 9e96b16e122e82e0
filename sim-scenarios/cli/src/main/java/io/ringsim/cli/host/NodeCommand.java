package io.ringsim.cli.host;

import com.typesafe.config.ConfigValueFactory;
import io.ringsim.cli.run.SweepWorkers;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.Ports;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.host.config.HostConfig;
import io.ringsim.input.BadInputException;
import io.ringsim.runtime.RealWorld;
import io.ringsim.server.HostProcess;
import io.ringsim.server.StorageConfHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code node} command, which runs one host of a deployed ring, or a sweep worker. */
@Command(
        name = "node",
        description = "Runs a host: a process with one or more nodes that joins a cluster of hosts.",
        footer = {
            "",
            "The host runs until it is stopped (SIGTERM, Ctrl-C or ringsim admin stop). It then drains its nodes, leaves the"
                    + " cluster, and exits with code 0. If it must rejoin the cluster, it restarts"
                    + " automatically.",
            "",
            "With a Cassandra 0.6 storage-conf.xml, the host runs one node that is named after its ListenAddress. Settings"
                    + " that have no effect are reported with the reason.",
            "",
            "With --worker, the host runs no nodes. It runs seeds for ringsim run --seeds A..B --listen HOST:PORT, and then waits"
                    + " for the next sweep at that address.",
            "",
            "Examples:",
            "  ringsim node --config examples/rings/host.conf",
            "  ringsim node --storage-conf examples/internals/storage-conf.xml --check",
            "  ringsim node --worker 127.0.0.1:25600 --secret-file secret --jobs 8"
        })
public final class NodeCommand implements Callable<Integer> {
    private static final String LOG_PROPERTY = "ringsim.log";
    private static final String DNS_TTL_PROPERTY = "networkaddress.cache.ttl";
    /** The value of a file option that was not given. */
    private static final Path NO_FILE = Path.of("");

    /**
     * The shutdown timeout. It is longer than the time that a host waits for its nodes and its actor system to stop.
     */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMinutes(2);

    private final Shell shell;

    /** The mutually exclusive options that select what to run. Exactly one is required. */
    static final class Configuration {
        @Option(names = "--config", paramLabel = "FILE", description = "The host's configuration file (HOCON).")
        private Path config = NO_FILE;

        @Option(
                names = "--storage-conf",
                paramLabel = "FILE",
                description = "The configuration file of a Cassandra 0.6 node (XML).")
        private Path storageConf = NO_FILE;

        @ArgGroup(exclusive = false)
        private Worker worker = new Worker();

        private Path file() {
            return config.equals(NO_FILE) ? storageConf : config;
        }
    }

    /** The options of a sweep worker. */
    static final class Worker {
        @Option(
                names = "--worker",
                required = true,
                paramLabel = "HOST:PORT",
                description = "Runs seeds for the sweep that listens at this address.")
        private String sweepAddress = "";

        @Option(
                names = "--listen",
                paramLabel = "HOST:PORT",
                description = "The worker's own address (default: a free port).")
        private String listenAddress = "";

        @Option(names = "--secret-file", paramLabel = "FILE", description = SweepWorkers.SECRET_FILE)
        private String secretFile = "";

        @Option(
                names = "--jobs",
                paramLabel = "N",
                description = "The number of seeds that the worker runs in parallel (default: one per core).")
        private int jobs = Runtime.getRuntime().availableProcessors();
    }

    @ArgGroup(multiplicity = "1")
    private Configuration configuration = new Configuration();

    @Option(
            names = "--check",
            description = "Validates the configuration, prints the effective values without passwords, and exits.")
    private boolean checksOnly;

    NodeCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        return configuration.worker.sweepAddress.isEmpty() ? runHost() : runWorker(configuration.worker);
    }

    private int runWorker(Worker worker) {
        if (checksOnly) {
            throw BadInputException.in("--check", "a worker has no configuration", "omit the option");
        }
        System.getProperties().putIfAbsent(LOG_PROPERTY, "OFF"); // simulated nodes would log the faults of every seed
        SweepWorkers.work(shell, worker.sweepAddress, worker.listenAddress, worker.secretFile, worker.jobs);
        return ExitCode.OK;
    }

    @RealWorld("measures how long the configuration takes to read")
    private int runHost() {
        setJvmDefaults();

        long startNanos = System.nanoTime();
        Optional<StorageConfHost> storageConfHost = configuration.config.equals(NO_FILE)
                ? Optional.of(StorageConfHost.of(configuration.storageConf))
                : Optional.empty();
        HostConfig config =
                storageConfHost.map(StorageConfHost::config).orElseGet(() -> HostConfig.read(configuration.config));
        var readTime = Duration.ofNanos(System.nanoTime() - startNanos);
        shell.warn(config.warnings());

        try {
            if (checksOnly) {
                HostProcess.check(config);
                shell.out().print(storageConfHost.map(StorageConfHost::render).orElseGet(config::render));
                return ExitCode.OK;
            }

            // This also initializes logging before several threads use it.
            LoggerFactory.getLogger(NodeCommand.class)
                    .info(
                            "{} read {} ({}); its nodes start when it has joined or founded a ring",
                            config.name(),
                            configuration.file(),
                            Amounts.duration(readTime));
            return runUntilStopped(config);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /** Sets the JVM properties that a host needs, unless the user has set them. */
    private static void setJvmDefaults() {
        if (System.getProperty(LOG_PROPERTY) == null) {
            // Set before the first logger is created: the operator of a long-running process needs its log.
            System.setProperty(LOG_PROPERTY, "WARN");
            System.setProperty(LOG_PROPERTY + ".own", "INFO");
            System.setProperty(LOG_PROPERTY + ".time", "%date{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} ");
        }
        // Netty uses this id only to name its channels. Without it, Netty searches for a MAC address, and warns if the
        // machine has none.
        System.getProperties().putIfAbsent("io.netty.machineId", "02:00:00:00:00:01");
        if (Security.getProperty(DNS_TTL_PROPERTY) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(
                    DNS_TTL_PROPERTY, "5"); // the default of 30s would delay the contact with a seed that has moved
        }
    }

    /** Runs the host, and restarts it whenever it must rejoin the cluster. Returns the exit code. */
    private int runUntilStopped(HostConfig config) throws IOException {
        try (var interrupt = Interrupt.watch(SHUTDOWN_TIMEOUT)) {
            // Only the first start checks that the ports are free.
            Runnable portCheck = () -> checkPorts(config);
            while (true) {
                var reason = runOnce(withoutShutdownHooks(config), interrupt, portCheck);
                if (reason == HostProcess.TerminationReason.FAILED) {
                    shell.printErr(config.name() + " has terminated unexpectedly; the cause is in the log above");
                    return ExitCode.BUG;
                }
                if (reason == HostProcess.TerminationReason.STOPPED || interrupt.isRequested()) {
                    return ExitCode.OK;
                }
                shell.printErr(config.name() + " is restarting to rejoin the cluster");
                portCheck = () -> {};
            }
        }
    }

    /**
     * Turns off Akka's JVM shutdown hooks, because {@link Interrupt} stops the host on a signal. They would also delay the exit
     * after {@link HostProcess} has stopped waiting for Akka's connections, and then log a timeout.
     */
    private static HostConfig withoutShutdownHooks(HostConfig config) {
        var akka = config.akka().withValue("akka.jvm-shutdown-hooks", ConfigValueFactory.fromAnyRef(false));
        return new HostConfig(config.name(), config.settings(), config.admin(), akka, config.warnings());
    }

    private static void checkPorts(HostConfig config) {
        var artery = config.akka().getConfig("akka.remote.artery");
        Ports.requireFree(
                "port in the configuration",
                artery.getString("bind.hostname"),
                artery.getInt(artery.getString("bind.port").isEmpty() ? "canonical.port" : "bind.port"));
        Ports.requireFree("admin.port", config.admin().address(), config.admin().port());
        var settings = config.settings();
        settings.channels().ifPresent(channels -> Ports.requireFree("stream-port", channels.bind(), channels.port()));
        // With port 0, each node binds any free port.
        var fixedCqlPorts = settings.clients().filter(ports -> ports.first() != 0);
        if (fixedCqlPorts.isPresent()) {
            var ports = fixedCqlPorts.get();
            for (int node = 0; node < settings.nodes().size(); node++) {
                Ports.requireFree("cql-port", ports.bindAddress(), ports.first() + node);
            }
        }
    }

    private HostProcess.TerminationReason runOnce(HostConfig config, Interrupt interrupt, Runnable portCheck)
            throws IOException {
        try (var host = HostProcess.start(config, portCheck)) {
            interrupt.onInterrupt(host::stop);
            shell.printErr(config.name() + " is running; status at "
                    + (config.admin().tls().isPresent() ? "https://" : "http://")
                    + host.admin().getHostString() + ":" + host.admin().getPort() + "/status");
            return host.awaitTermination();
        }
    }
}
