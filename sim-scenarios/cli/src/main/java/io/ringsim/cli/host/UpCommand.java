package io.ringsim.cli.host;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cql.server.Passwords;
import io.ringsim.host.DataFormat;
import io.ringsim.host.UsersFile;
import io.ringsim.host.local.EmbeddedRing;
import io.ringsim.host.local.RingLayout;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.List;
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
            "The nodes listen on the loopback address only, on consecutive ports starting at PORT. Data is kept in memory"
                    + " unless --directory is given. Press Ctrl-C to stop the ring; nodes with a directory flush first.",
            "",
            "Examples:",
            "  ringsim up",
            "  ringsim up --nodes 1 --port 19042 --directory data"
        })
public final class UpCommand implements Callable<Integer> {
    private final Shell shell;

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "3", description = "The number of nodes (default: 3).")
    private int nodes;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "9042",
            description = "The CQL port of the first node (default: 9042).")
    private int port;

    @Option(names = "--directory", paramLabel = "DIRECTORY", description = "The data directory of the nodes.")
    private @Nullable Path directory;

    @Option(
            names = "--users",
            paramLabel = "FILE",
            description =
                    "Enables authentication with a file of user=password lines, like passwd.properties. Authentication is off"
                            + " by default.")
    private @Nullable Path users;

    UpCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (nodes < 1 || nodes > 100 || port < 0 || port + nodes > 65_536) {
            shell.printErr(
                    "ringsim up: --nodes must be between 1 and 100, and the port of each node must be at most 65535");
            return ExitCode.BAD_INPUT;
        }
        if (directory != null) {
            NodeCommand.checkFormat(directory);
        }
        LoggerFactory.getLogger(UpCommand.class)
                .debug("Starting {} nodes", nodes); // initializes logging before several threads use it
        try (var interrupt = Interrupt.watch();
                var ring = EmbeddedRing.start(
                        RingLayout.ofNodes(nodes),
                        port,
                        Optional.ofNullable(directory),
                        users == null ? Passwords.NONE : UsersFile.read(users))) {
            var end = new CountDownLatch(1);
            interrupt.onInterrupt(end::countDown);
            var unused = ring.whenTerminated().whenComplete((done, failure) -> end.countDown());
            printContactPoints(ring);
            end.await();
            if (!interrupt.isRequested()) {
                shell.printErr("ringsim up: the ring has terminated unexpectedly; the cause is in the log above");
                return ExitCode.BUG;
            }
            var problems = directory == null ? List.<String>of() : ring.drain();
            problems.forEach(problem -> shell.printErr("ringsim up: " + problem));
            return problems.isEmpty() ? ExitCode.OK : ExitCode.ENVIRONMENT;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } catch (DataFormat.Unsupported unusable) {
            shell.printErr("ringsim up: " + unusable.getMessage());
            return ExitCode.ENVIRONMENT;
        } catch (IOException failure) {
            shell.printErr("ringsim up: " + failure.getMessage() + "; " + remedy(failure));
            return ExitCode.ENVIRONMENT;
        }
    }

    private String remedy(IOException failure) {
        if (failure instanceof BindException) {
            return "choose another --port, or stop the process that uses the port";
        }
        return directory == null
                ? "fix the first error in the log above, and start the ring again"
                : "check that " + directory + " is a writable directory with intact files and free space, or choose"
                        + " another --directory";
    }

    private void printContactPoints(EmbeddedRing ring) {
        var first = ring.contactPoints().get(0).getPort();
        shell.out()
                .println(nodes + (nodes == 1 ? " node serves" : " nodes serve") + " CQL at 127.0.0.1:" + first
                        + (nodes == 1 ? "" : " to " + (first + nodes - 1)) + ", datacenter datacenter1");
        shell.out().println();
        shell.out()
                .println("Java    CqlSession.builder().addContactPoint(new InetSocketAddress(\"127.0.0.1\", " + first
                        + ")).withLocalDatacenter(\"datacenter1\").build()");
        shell.out().println("Spring  spring.cassandra.contact-points=127.0.0.1:" + first);
        shell.out().println("        spring.cassandra.local-datacenter=datacenter1");
        shell.out().println("Python  Cluster([\"127.0.0.1\"], port=" + first + ").connect()");
        shell.out().flush();
    }
}
