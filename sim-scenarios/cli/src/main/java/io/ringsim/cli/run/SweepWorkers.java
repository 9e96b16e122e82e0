package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.LauncherAgent;
import io.ringsim.cli.terminal.Ports;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.file.PluginJars;
import io.ringsim.input.BadInputException;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.SecretFile;
import io.ringsim.input.Source;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.streaming.channel.SharedSecret;
import io.ringsim.sweep.cluster.SweepHost;
import io.ringsim.sweep.cluster.SweepWorker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** The command-line side of distributed sweeps: {@code run --listen} and {@code node --worker}. */
public final class SweepWorkers {
    private static final Pattern ADDRESS = Pattern.compile("(.+):(\\d{1,5})");
    private static final int PORT_MAX = 65_535;
    private static final String SECRET_VARIABLE = "RINGSIM_SWEEP_SECRET";

    /** The description of the {@code --secret-file} option. */
    public static final String SECRET_FILE = "The file with the secret that the sweep and its workers share, at least "
            + SharedSecret.MIN_LENGTH + " characters (default: the environment variable " + SECRET_VARIABLE + ").";

    private SweepWorkers() {}

    /** Starts the host of a distributed sweep and prints the command with which workers join it. */
    static SweepHost listen(Shell shell, String address, String secretFile) {
        try {
            var self = Arguments.read("--listen", address, SweepWorkers::address);
            var secret = readSecret(secretFile);
            var host = new SweepHost(requireFreePort(self), secret, buildId(), shell::printErr);
            shell.printErr("add workers on other machines, with the same secret: ringsim node --worker "
                    + ShellWord.quote(address));
            return host;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /**
     * Runs seeds for successive sweeps. Blocks until the process is interrupted.
     *
     * @param workerAddress the worker's address, or empty for a free port on the interface that reaches the sweep
     */
    public static void work(Shell shell, String address, String workerAddress, String secretFile, int jobs) {
        var sweepAddress = Arguments.read("--worker", address, SweepWorkers::address);
        SweepOptions.checkJobs(jobs);
        var secret = readSecret(secretFile);
        LauncherAgent.install(); // Akka starts before the worker learns which scenarios it will run.
        try (var interrupt = Interrupt.watch()) {
            var self = workerAddress.isEmpty()
                    ? localAddressFor(sweepAddress)
                    : requireFreePort(Arguments.read("--listen", workerAddress, SweepWorkers::address));
            String buildId = buildId();
            while (!interrupt.isRequested()) {
                shell.printErr("waiting for a sweep at " + address + ", with " + Amounts.count(jobs, "job"));
                var worker = new SweepWorker(shell.runner().get(), buildId, shell::printErr);
                interrupt.onInterrupt(worker::stop);
                shell.printErr("ran " + Amounts.count(worker.work(self, sweepAddress, secret, jobs), "seed"));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /** Reads the shared secret. No option takes the secret itself, because other users can see a process's arguments. */
    private static SharedSecret readSecret(String file) {
        var secret = System.getenv().getOrDefault(SECRET_VARIABLE, "");
        if (!file.isEmpty()) {
            SecretFile.check(Path.of(file));
            secret = Source.read(Path.of(file)).text();
        }
        try {
            return new SharedSecret(secret);
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(
                    "--secret-file",
                    "a sweep and its workers need a shared secret of at least " + SharedSecret.MIN_LENGTH
                            + " random characters, on one line",
                    "create one with (umask 077; head -c 24 /dev/urandom | base64 > secret), and pass that file, or set "
                            + SECRET_VARIABLE,
                    invalid);
        }
    }

    private static InetSocketAddress requireFreePort(InetSocketAddress address) {
        Ports.requireFree("port for --listen", address.getHostString(), address.getPort());
        return address;
    }

    private static InetSocketAddress address(String text) {
        var parts = ADDRESS.matcher(text);
        int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
        if (port < 1 || port > PORT_MAX) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid HOST:PORT",
                    "use for example 10.0.0.1:25600; only IPv4 is supported");
        }
        var address = new InetSocketAddress(parts.group(1), port);
        if (address.isUnresolved() || address.getAddress().isAnyLocalAddress()) {
            throw new MalformedTextException(
                    "'" + parts.group(1) + "' is unresolvable or a wildcard address",
                    "use an address that the other machines can reach");
        }
        return address;
    }

    /** Returns the local address that routes to {@code remote}. No packet is sent. */
    private static InetSocketAddress localAddressFor(InetSocketAddress remote) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(remote);
            return new InetSocketAddress(socket.getLocalAddress(), 0);
        }
    }

    /** Returns the CRC32 of the running jar and of the plug-in jars, which identify the build. */
    private static String buildId() throws IOException {
        var jar = Path.of(URI.create(SweepWorkers.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        var checksum = new CRC32();
        if (Files.isRegularFile(jar)) {
            checksum.update(Files.readAllBytes(jar));
        }
        return Long.toHexString(checksum.getValue()) + PluginJars.fingerprint();
    }
}
