package io.ringsim.host.config;

import com.typesafe.config.Config;
import io.ringsim.host.HostSettings;
import io.ringsim.input.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Detects a configuration in which clients must authenticate but hosts need not. Anyone who reaches the ports between
 * hosts can then join the ring with a host of their own, and read all data through it.
 */
public final class OpenPorts {
    private static final String ARTERY = "akka.remote.artery.";

    private OpenPorts() {}

    /** Returns a warning that names the unprotected ports, if there are any and authentication is enabled. */
    public static Optional<Problem> warning(Path file, HostSettings settings, Config config) {
        boolean hasAuthentication = !isBlank(config, "ringsim.host.cql-users")
                || settings.clients()
                        .filter(ports -> !ports.admission().allowsAnonymous())
                        .isPresent();
        var open = new ArrayList<String>();
        var port = "port " + config.getInt(ARTERY + "canonical.port");
        if (!has(config, ARTERY + "transport", "tls-tcp")) {
            open.add(port + " has no TLS");
        } else if (has(config, ARTERY + "ssl.config-ssl-engine.require-mutual-authentication", "off|false|no")) {
            open.add(port + " requires no certificate");
        }
        if (isBlank(config, "ringsim.host.stream-tls.key") && isBlank(config, "ringsim.host.stream-tls.key-store")) {
            open.add("stream-port has no TLS");
        }
        if (!hasAuthentication || open.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                file.toString(),
                0,
                1,
                0,
                true,
                "authentication is enabled for clients, but the ports between hosts are open and unencrypted ("
                        + String.join(", ", open) + "), so anyone who reaches them can read all data without a login",
                "enable mutual TLS with " + ARTERY + "transport = tls-tcp and stream-tls (see docs/guides/secure.md)",
                ""));
    }

    private static boolean isBlank(Config config, String key) {
        return !has(config, key, "(?s).+");
    }

    private static boolean has(Config config, String key, String pattern) {
        return config.hasPath(key) && String.valueOf(config.getAnyRef(key)).matches(pattern);
    }
}
