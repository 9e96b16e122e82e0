package io.ringsim.cli.host;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.Ports;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cql.server.Passwords;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.host.local.LocalRing;
import io.ringsim.host.local.RingLayout;
import io.ringsim.host.security.UsersFile;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import io.ringsim.operation.Operation;
import io.ringsim.report.Json;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.server.LoopbackAdmin;
import io.ringsim.storage.disk.SystemErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code up} command, which runs a development ring until it is interrupted. */
@Command(
        name = "up",
        description = "Starts a local development ring that Cassandra drivers and tools can connect to.",
        footer = {
            "",
            "The nodes n1, n2, ... listen on 127.0.0.1, 127.0.0.2, ... at PORT. Where only 127.0.0.1 exists, as on macOS, they"
                    + " use consecutive ports. The first line of output appears when the ring is ready. Use ringsim admin to"
                    + " inject faults. Data is kept in memory"
                    + " unless --directory is given. Press Ctrl-C to stop the ring; nodes with a directory flush first.",
            "",
            "Examples:",
            "  ringsim up",
            "  ringsim up --nodes 1 --port 19042 --directory data",
            "  ringsim up --datacenters dc1,dc2 --racks 3 --num-tokens 16"
        })
public final class UpCommand implements Callable<Integer> {
    private static final int CQL_PORT = 9042;
    private static final int ADMIN_PORT = 7180;
    private static final int PORT_MAX = 65_535;
    private static final int NODES_PER_DATACENTER = 3;
    private static final int NODES_MAX = 100;

    /** The limit of Cassandra's {@code num_tokens} ({@code DatabaseDescriptor#applyTokensConfig}). */
    private static final int VNODES_MAX = 1536;

    private final Shell shell;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "The total number of nodes (default: 3 for each datacenter).")
    private @Nullable Integer nodeCount;

    @Option(
            names = "--datacenters",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "datacenter1",
            description = "The datacenters, to which the nodes are assigned in turn (default: datacenter1).")
    private List<String> datacenters = new ArrayList<>();

    @Option(names = "--racks", paramLabel = "N", description = "The number of racks in each datacenter (default: 1).")
    private int rackCount = 1;

    @Option(names = "--num-tokens", paramLabel = "N", description = "The number of tokens of each node (default: 1).")
    private int tokensPerNode = 1;

    @Option(
            names = "--schema",
            paramLabel = "FILE",
            description = "A CQL script to run at each start, as cqlsh -f does. Repeat it to run several in order.")
    private List<Path> schemaFiles = new ArrayList<>();

    @Option(
            names = "--admin-port",
            paramLabel = "PORT",
            description =
                    "The port of the admin API and the live page (default: 7180 if the CQL port is 9042, otherwise any free port).")
    private @Nullable Integer adminPort;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file with the admin token (default: a generated one, which ringsim admin finds).")
    private @Nullable Path tokenFile;

    @Option(
            names = {"-F", "--format"},
            paramLabel = "FORMAT",
            completionCandidates = Formats.class,
            description = "The format of the addresses: text, or json on one line (default: text).")
    private Format format = Format.TEXT;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "9042",
            description = "The CQL port of the first node, or 0 for any free port (default: 9042).")
    private int port;

    @Option(names = "--directory", paramLabel = "DIRECTORY", description = "The data directory of the nodes.")
    private @Nullable Path directory;

    @Option(
            names = "--users",
            paramLabel = "FILE",
            description =
                    "Enables authentication with a file of user=password lines, like passwd.properties. Authentication is off"
                            + " by default.")
    private @Nullable Path usersFile;

    UpCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        var layout = buildLayout();
        checkRange("--port", port, 0, PORT_MAX);
        checkRange("--admin-port", adminPort(), 0, PORT_MAX);
        if (format == Format.CSV) {
            throw BadInputException.in("--format", "up supports only text and json", "use --format json");
        }
        var scripts = schemaFiles.stream().map(Source::read).toList();
        var admin = createAdmin();
        if (directory != null) {
            checkDataFormat(directory);
        }
        Ports.requireFree("--port", "127.0.0.1", port);
        Ports.requireFree("--admin-port", "127.0.0.1", adminPort());

        // This also initializes logging before several threads use it.
        LoggerFactory.getLogger(UpCommand.class).debug("Starting {} nodes", layout.nodes());
        try (var interrupt = Interrupt.watch();
                var ring = LocalRing.start(
                        layout,
                        port,
                        Optional.ofNullable(directory),
                        usersFile == null ? Passwords.NONE : UsersFile.read(usersFile),
                        admin.requests());
                admin) {
            return runUntilStopped(ring, admin, scripts, interrupt);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } catch (DataFormat.Unsupported unusable) {
            shell.printErr("ringsim up: " + unusable.getMessage());
            return ExitCode.ENVIRONMENT;
        } catch (IOException failure) {
            shell.printErr("ringsim up: " + describe(failure, directory));
            return ExitCode.ENVIRONMENT;
        }
    }

    /** Runs the schema scripts, prints the addresses, and blocks until the ring is interrupted or fails. Returns the exit code. */
    private int runUntilStopped(LocalRing ring, LoopbackAdmin admin, List<Source> scripts, Interrupt interrupt)
            throws InterruptedException {
        var stopSignal = new CountDownLatch(1);
        interrupt.onInterrupt(stopSignal::countDown);
        var _ = ring.whenTerminated().whenComplete((any, failure) -> stopSignal.countDown());

        try {
            scripts.forEach(script -> ring.runScript(script.name(), script.text(), /* keyspace= */ ""));
        } catch (IllegalArgumentException rejected) {
            shell.printErr(String.valueOf(rejected.getMessage()));
            return ExitCode.BAD_INPUT;
        }

        startAdminServer(admin, ring);
        shell.out().println(format == Format.TEXT ? addressesAsText(ring, admin) : addressesAsJson(ring, admin));
        shell.out().flush();

        stopSignal.await();
        if (!interrupt.isRequested()) {
            shell.printErr("ringsim up: the ring has terminated unexpectedly; the cause is in the log above");
            return ExitCode.BUG;
        }
        return directory == null ? ExitCode.OK : drain(ring);
    }

    /** Throws {@link UncheckedIOException} if this release cannot use the format of the data directory. */
    private static void checkDataFormat(Path directory) {
        try {
            DataFormat.check(directory);
        } catch (IOException unsupported) {
            throw new UncheckedIOException(unsupported.getMessage(), unsupported);
        }
    }

    /** Drains the nodes, which flushes their data to the directory, and returns the exit code. */
    private int drain(LocalRing ring) {
        if (ring.drain() instanceof Operation.Failed failed) {
            shell.printErr("ringsim up: " + failed.reason());
            return ExitCode.ENVIRONMENT;
        }
        return ExitCode.OK;
    }

    private RingLayout buildLayout() {
        int count = nodeCount == null ? NODES_PER_DATACENTER * datacenters.size() : nodeCount;
        checkRange("--nodes", count, 1, NODES_MAX);
        checkRange("--racks", rackCount, 1, NODES_MAX);
        checkRange("--num-tokens", tokensPerNode, 1, VNODES_MAX);
        for (var name : datacenters) {
            if (!name.matches("[^\\s:=]+")) {
                throw BadInputException.in(
                        "--datacenters",
                        "'" + name + "' is not a name",
                        "use for example --datacenters dc1,dc2 --nodes 6");
            }
        }
        try {
            return RingLayout.ofNodes(count)
                    .withDatacenters(datacenters.toArray(String[]::new))
                    .withRacks(rackCount)
                    .withVnodes(tokensPerNode);
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(
                    "--datacenters", String.valueOf(invalid.getMessage()), "change the names or --nodes", invalid);
        }
    }

    private static void checkRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw BadInputException.in(
                    option, value + " is out of range", "use a number between " + min + " and " + max);
        }
    }

    /**
     * Returns the admin port, or 0 for any free port. Only a ring on the default CQL port gets the default admin port,
     * so that several rings can run on one machine.
     */
    private int adminPort() {
        return Objects.requireNonNullElse(adminPort, port == CQL_PORT ? ADMIN_PORT : 0);
    }

    private LoopbackAdmin createAdmin() {
        try {
            return new LoopbackAdmin(Optional.ofNullable(tokenFile));
        } catch (IOException unusable) {
            throw BadInputException.in(
                    "--token-file",
                    "cannot use " + unusable.getMessage(),
                    "omit the option to generate a token",
                    unusable);
        }
    }

    private void startAdminServer(LoopbackAdmin admin, LocalRing ring) {
        try {
            admin.serve(ring, adminPort());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage() + "; choose another --admin-port", failure);
        }
    }

    /**
     * Returns the message for an I/O failure, in the form "problem; remedy". A remedy is added unless the message of
     * the exception already has one.
     */
    static String describe(IOException failure, @Nullable Path directory) {
        if (SystemErrors.isDiskFull(failure)) {
            return Objects.toString(directory, "the temporary directory")
                    + ": no space left on the disk; free some space, or choose another --directory";
        }
        var message = String.valueOf(failure.getMessage());
        boolean hasRemedy = message.contains("; ");
        if (failure instanceof BindException || !hasRemedy) {
            return message + "; " + remedy(failure, directory);
        }
        // The storage engine names its files relative to the directory.
        return directory == null || message.contains(directory.toString()) ? message : directory + ": " + message;
    }

    private static String remedy(IOException failure, @Nullable Path directory) {
        if (failure instanceof BindException) {
            return "choose another --port, or stop the process that uses the port";
        }
        return directory == null
                ? "fix the first error in the log above, and start the ring again"
                : "check that " + directory + " is a writable directory with intact files and free space, or choose"
                        + " another --directory";
    }

    private static String hostAndPort(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    private String addressesAsJson(LocalRing ring, LoopbackAdmin admin) {
        record ContactPoint(String host, int port, String datacenter) {}
        record Ready(String schema, List<ContactPoint> contactPoints, String admin, String tokenFile) {}
        var contactPoints = ring.contactPoints().stream()
                .map(point -> new ContactPoint(
                        point.getAddress().getHostAddress(), point.getPort(), datacenterOf(ring, point)))
                .toList();
        return Json.compact(new Ready(
                "ringsim/up/1",
                contactPoints,
                hostAndPort(admin.address()),
                admin.tokenFile().toString()));
    }

    private String datacenterOf(LocalRing ring, InetSocketAddress point) {
        return datacenters.stream()
                .filter(name -> ring.contactPoints(name).contains(point))
                .findFirst()
                .orElseThrow();
    }

    private String addressesAsText(LocalRing ring, LoopbackAdmin admin) {
        var contactPoints = ring.contactPoints();
        var first = contactPoints.get(0);
        var headline = contactPoints.size() == 1
                ? "1 node serves CQL at " + hostAndPort(first)
                : contactPoints.size() + " nodes serve CQL at " + hostAndPort(first) + " to "
                        + hostAndPort(contactPoints.get(contactPoints.size() - 1));
        return headline
                + (datacenters.size() == 1 ? ", datacenter " : ", datacenters ")
                + String.join(", ", datacenters)
                + connectionHelp(first, datacenterOf(ring, first), admin);
    }

    /** Returns the lines that show how to connect a driver, and how to reach the admin server. */
    private String connectionHelp(InetSocketAddress contactPoint, String datacenter, LoopbackAdmin admin) {
        String adminAddress = hostAndPort(admin.address());
        String tokenOption = tokenFile == null ? "" : " --token-file " + ShellWord.quote(tokenFile.toString());
        return """


    Java    CqlSession.builder().addContactPoint(new InetSocketAddress("%1$s", %2$s)).withLocalDatacenter("%3$s").build()
    Spring  spring.cassandra.contact-points=%1$s:%2$s
            spring.cassandra.local-datacenter=%3$s
    Python  Cluster(["%1$s"], port=%2$s).connect()

    Page    http://%4$s/
    Admin   ringsim admin stop n1 --live %6$s%7$s
    Token   %5$s""".formatted(
                        contactPoint.getAddress().getHostAddress(),
                        contactPoint.getPort(),
                        datacenter,
                        adminAddress,
                        admin.tokenFile(),
                        ShellWord.quote(adminAddress),
                        tokenOption);
    }

    /** The supported formats, for shell completion. */
    static final class Formats implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("text", "json").iterator();
        }
    }
}
