package io.ringsim.server;

import io.ringsim.network.guard.ThrottledLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Protects the admin HTTP server against cross-site requests and DNS rebinding, and logs invalid tokens. */
final class AdminGuard {
    private static final Logger LOG = LoggerFactory.getLogger(AdminGuard.class);
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-fA-F:.]+]");

    private final Set<String> names = new TreeSet<>();
    private final ThrottledLog invalidTokens = new ThrottledLog(LOG::warn);

    /** Creates a guard that accepts the given host names, in addition to {@code localhost} and IP addresses. */
    AdminGuard(String... names) {
        this.names.add("localhost");
        this.names.addAll(List.of(names));
    }

    /**
     * Returns the reason to reject a request whose {@code Host} or {@code Origin} header names another site, or empty
     * if the request is allowed.
     */
    Optional<String> rejectionReason(@Nullable String host, @Nullable String origin) {
        if (host != null && !isAllowed(host)) {
            return Optional.of("invalid Host header " + host + "; use the host's IP address or one of " + names);
        }
        if (origin != null && !isAllowed(origin.replaceFirst("^https?://", ""))) {
            return Optional.of("cross-origin requests from " + origin + " are not allowed");
        }
        return Optional.empty();
    }

    private boolean isAllowed(String authority) {
        var name = authority.replaceFirst(":\\d*$", "");
        return IP_ADDRESS.matcher(name).matches() || names.contains(name);
    }

    void onInvalidToken(String client) {
        invalidTokens.warn("Rejected an admin request from " + client + ": invalid token");
    }
}
