package io.ringsim.cql.server;

import io.ringsim.cql.system.CqlServerInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * The access settings of a CQL server: authentication, authorization, TLS and resource limits.
 *
 * @param permissions the keyspace permissions of each user; if empty, the grants in the schema apply
 * @param tls the TLS settings; if empty, connections are not encrypted
 */
public record CqlAccessSettings(
        Passwords passwords, Optional<Permissions> permissions, Optional<Tls> tls, CqlServerLimits limits) {
    /** The settings for a server without authentication, authorization or TLS. */
    public static final CqlAccessSettings OPEN = of(Passwords.NONE);

    /**
     * The server's TLS settings.
     *
     * @param provesClients whether clients must present a certificate that the SSL context trusts
     */
    public record Tls(SSLContext context, boolean provesClients) {
        /** Creates the engine for one accepted connection. */
        public SSLEngine createEngine() {
            var engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setNeedClientAuth(provesClients);
            return engine;
        }
    }

    /**
     * Returns settings with password authentication, authorization by grants, no TLS and default limits.
     */
    public static CqlAccessSettings of(Passwords passwords) {
        return new CqlAccessSettings(passwords, Optional.empty(), Optional.empty(), CqlServerLimits.defaults());
    }

    public CqlAccessSettings withPermissions(Permissions newPermissions) {
        return new CqlAccessSettings(passwords, Optional.of(newPermissions), tls, limits);
    }

    public CqlAccessSettings withTls(Optional<Tls> newTls) {
        return new CqlAccessSettings(passwords, permissions, newTls, limits);
    }

    /** Returns true if clients need neither a password nor a client certificate. */
    public boolean allowsAnonymous() {
        return !passwords.isLoginRequired() && tls.filter(Tls::provesClients).isEmpty();
    }

    /** Describes a server with these settings. Without authentication, it reports Cassandra's default superuser. */
    CqlServerInfo serverInfo(Supplier<List<Map<String, Object>>> clients, int tombstoneThreshold) {
        boolean hasLogins = passwords.isLoginRequired();
        var settings = new TreeMap<String, Object>();
        settings.put("authenticator.class_name", hasLogins ? "PasswordAuthenticator" : "AllowAllAuthenticator");
        if (permissions.isEmpty()) {
            settings.put("authorizer.class_name", hasLogins ? "CassandraAuthorizer" : "AllowAllAuthorizer");
        }
        settings.put("tombstone_failure_threshold", tombstoneThreshold);
        settings.put("client_encryption_options.enabled", tls.isPresent());
        settings.put("native_transport_max_concurrent_connections", limits.connections());
        settings.put(
                "native_transport_max_frame_size",
                limits.frame() % (1 << 20) == 0 ? (limits.frame() >> 20) + "MiB" : limits.frame() + "B");
        return new CqlServerInfo(
                hasLogins ? List.copyOf(passwords.byUser().keySet()) : List.of("cassandra"), settings, clients);
    }
}
