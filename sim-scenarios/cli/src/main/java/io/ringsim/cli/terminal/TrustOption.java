package io.ringsim.cli.terminal;

import io.ringsim.input.BadInputException;
import io.ringsim.streaming.channel.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --trust} option of the commands that connect to the admin port of a host. */
public final class TrustOption {
    private static final String VARIABLE = "RINGSIM_TRUST";

    @Option(
            names = "--trust",
            paramLabel = "FILE",
            description =
                    "Connects to the admin port with TLS, and trusts the certificates in this PEM file. For an address"
                            + " that starts with https://, the default is the file in " + VARIABLE
                            + ", or else the JDK's trust store.")
    private @Nullable Path trustFile;

    /** Returns a client for an admin address. */
    public HostAdminClient client(String address) {
        boolean isHttps = address.startsWith(HostAdminClient.HTTPS);
        if (trustFile != null) {
            return new HostAdminClient(
                    isHttps ? address : HostAdminClient.HTTPS + address, Optional.of(loadTrust("--trust", trustFile)));
        }
        return new HostAdminClient(
                address,
                Optional.ofNullable(System.getenv(VARIABLE))
                        .filter(file -> isHttps && !file.isEmpty())
                        .map(file -> loadTrust(VARIABLE, Path.of(file))));
    }

    /**
     * Checks that the option was not given to a command that connects to no host.
     *
     * @throws BadInputException if it was
     */
    public void checkAbsent() {
        if (trustFile != null) {
            throw BadInputException.in("--trust", "this option applies only to the admin address of a host", "omit it");
        }
    }

    private static SSLContext loadTrust(String source, Path file) {
        try {
            return Tls.ofTrustedPem(file);
        } catch (IOException unreadable) {
            throw BadInputException.in(
                    source, String.valueOf(unreadable.getMessage()), "specify a PEM file of certificates", unreadable);
        }
    }
}
