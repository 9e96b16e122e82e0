package io.ringsim.host.config;

import io.ringsim.host.HostSettings;
import io.ringsim.input.Problem;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Detects a configuration in which clients must authenticate but hosts need not. Anyone who reaches the ports between
 * hosts can then join the ring with a host of their own, and read all data through it.
 */
public final class OpenPorts {

    private OpenPorts() {}

    /** Returns a warning if authentication is enabled, and the ports between hosts have no TLS. */
    public static Optional<Problem> warning(Path file, HostSettings settings) {
        boolean requiresLogin = settings.clients()
                .filter(ports -> !ports.admission().allowsAnonymous())
                .isPresent();
        if (HostConfig.tls(settings).isPresent() || !requiresLogin) {
            return Optional.empty();
        }
        return Optional.of(Problem.warning(
                file.toString(),
                "authentication is enabled for clients, but the ports between hosts are open and unencrypted, so anyone who reaches them can read all data without a login",
                "set ringsim.host.internode-tls.secret-file (see docs/guides/secure.md)"));
    }
}
