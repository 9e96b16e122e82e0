package io.ringsim.cli.terminal;

import io.ringsim.input.BadInputException;
import io.ringsim.runtime.RealWorld;
import io.ringsim.storage.disk.SystemErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Checks ports before a server starts, because Akka reports a failed bind late and with several stack traces. */
@RealWorld("binds sockets")
public final class Ports {
    private static final int PORT_MAX = 65_535;

    private Ports() {}

    /**
     * Checks that a server could listen at an address now.
     *
     * @param setting the option or configuration key that selects the port
     * @throws UncheckedIOException if the address cannot be bound
     */
    @SuppressWarnings("AddressSelection") // the servers also bind only the first address of a name
    public static void requireFree(String setting, String host, int port) {
        if (port < 0 || port > PORT_MAX) {
            throw BadInputException.in(setting, port + " is out of range", "use a number between 0 and " + PORT_MAX);
        }
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(host, port));
        } catch (IOException failure) {
            var reason = String.valueOf(failure.getMessage());
            throw new UncheckedIOException(
                    "cannot listen on " + host + ":" + port + " (" + reason + "); "
                            + (SystemErrors.inEnglish(reason).contains("in use")
                                    ? "choose another " + setting + ", or stop the process that uses the port"
                                    : "use an address of this machine and a port above 1023"),
                    failure);
        }
    }
}
