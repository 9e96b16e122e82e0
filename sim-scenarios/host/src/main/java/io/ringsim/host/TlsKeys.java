package io.ringsim.host;

import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.streaming.channel.Tls;
import java.io.IOException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Reads a TLS section of {@code ringsim.host}, which names either PEM files or key stores. */
final class TlsKeys {
    private final HostKeys keys;
    private final String section;

    TlsKeys(HostKeys keys, String section) {
        this.keys = keys;
        this.section = section;
    }

    /** Returns the context for connections between hosts, which always use mutual authentication. */
    Optional<SSLContext> ofPeers() {
        return read(true);
    }

    /**
     * Returns the TLS settings for clients. Client certificates are required if trusted certificates are configured.
     */
    Optional<CqlAccessSettings.Tls> ofClients() {
        boolean requiresClientCertificate = has("trusted") || has("trust-store");
        return read(false).map(context -> new CqlAccessSettings.Tls(context, requiresClientCertificate));
    }

    private Optional<SSLContext> read(boolean requiresTrust) {
        boolean isPem = has("certificates") || has("key") || has("trusted");
        boolean isStore = has("key-store") || has("trust-store");
        try {
            if (isPem && isStore) {
                invalid("has both PEM files and a key store", "specify PEM files or key stores, not both");
            } else if (isPem && requiresTrust && !has("trusted")) {
                invalid("has certificates, but no trusted certificates", "set trusted too");
            } else if (isStore && requiresTrust && !has("trust-store")) {
                invalid("has a key-store, but no trust-store", "set trust-store too");
            } else if (isPem) {
                return pem();
            } else if (isStore) {
                return store();
            }
        } catch (IOException unreadable) {
            invalid(String.valueOf(unreadable.getMessage()), "check the paths and permissions of the files");
        }
        return Optional.empty();
    }

    private Optional<SSLContext> pem() throws IOException {
        var certificates = keys.file(section + ".certificates");
        var key = keys.file(section + ".key");
        if (certificates.isEmpty() || key.isEmpty()) {
            invalid("needs both certificates and key", "specify both files, or neither");
            return Optional.empty();
        }
        var trusted = keys.file(section + ".trusted");
        return Optional.of(
                trusted.isPresent()
                        ? Tls.ofPem(certificates.get(), key.get(), trusted.get())
                        : Tls.ofPem(certificates.get(), key.get()));
    }

    private Optional<SSLContext> store() throws IOException {
        var store = keys.file(section + ".key-store");
        if (store.isEmpty()) {
            invalid("has a trust-store, but no key-store", "set key-store too");
            return Optional.empty();
        }
        var password = keys.text(section + ".key-store-password").toCharArray();
        var trusted = keys.file(section + ".trust-store");
        return Optional.of(
                trusted.isPresent()
                        ? Tls.ofKeyStores(
                                store.get(),
                                password,
                                trusted.get(),
                                keys.text(section + ".trust-store-password").toCharArray())
                        : Tls.ofKeyStore(store.get(), password));
    }

    private boolean has(String key) {
        return keys.file(section + "." + key).isPresent();
    }

    private void invalid(String what, String remedy) {
        keys.invalid(section, what, remedy);
    }
}
