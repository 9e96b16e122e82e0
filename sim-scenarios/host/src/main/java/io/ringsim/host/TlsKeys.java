package io.ringsim.host;

import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.host.security.RenewingTls;
import io.ringsim.input.BadInputException;
import io.ringsim.streaming.channel.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Reads a TLS section of {@code ringsim.host}, which names PEM files, key stores or, between hosts, a shared secret. The
 * contexts reload their files when those change.
 */
final class TlsKeys {
    static final String INTERNODE = "internode-tls";

    /** Whether a section must name the certificates by which the other end is authenticated. */
    private enum Trust {
        REQUIRED,
        OPTIONAL
    }

    private final HostKeys keys;
    private final String section;

    TlsKeys(HostKeys keys, String section) {
        this.keys = keys;
        this.section = section;
    }

    /** Returns the context for connections between hosts, which always use mutual authentication. */
    Optional<SSLContext> peerContext() {
        var secret = file("secret-file");
        if (secret.isEmpty()) {
            return read(Trust.REQUIRED);
        } else if (!files().isEmpty()) {
            return reject("has both a secret-file and certificates", "specify one of them");
        }
        return load(
                secret.get(),
                List.of(secret.get()),
                () -> new RenewingTls.Loaded(Tls.ofSecret(secret.get()), Optional.empty()));
    }

    /** Returns true if the section names any file, valid or not. */
    boolean isSet() {
        return (section.equals(INTERNODE) && has("secret-file")) || !files().isEmpty();
    }

    /**
     * Returns the TLS settings for clients. Client certificates are required if trusted certificates are configured.
     */
    Optional<CqlAccessSettings.Tls> clientTls() {
        boolean requiresClientCertificate = has("trusted") || has("trust-store");
        return read(Trust.OPTIONAL).map(context -> new CqlAccessSettings.Tls(context, requiresClientCertificate));
    }

    private Optional<SSLContext> read(Trust trust) {
        boolean requiresTrust = trust == Trust.REQUIRED;
        boolean isPem = has("certificates") || has("key") || has("trusted");
        boolean isStore = has("key-store") || has("trust-store");
        if (isPem && isStore) {
            return reject("has both PEM files and a key store", "specify PEM files or key stores, not both");
        } else if (isPem && requiresTrust && !has("trusted")) {
            return reject("has certificates, but no trusted certificates", "set trusted too");
        } else if (isStore && requiresTrust && !has("trust-store")) {
            return reject("has a key-store, but no trust-store", "set trust-store too");
        }
        if (isPem) {
            return readPem();
        }
        return isStore ? readKeyStores() : Optional.empty();
    }

    private Optional<SSLContext> readPem() {
        var certificates = file("certificates");
        var key = file("key");
        if (certificates.isEmpty() || key.isEmpty()) {
            return reject("needs both certificates and key", "specify both files, or neither");
        }
        var trusted = file("trusted");
        return load(
                key.get(),
                files(),
                () -> new RenewingTls.Loaded(
                        trusted.isPresent()
                                ? Tls.ofPem(certificates.get(), key.get(), trusted.get())
                                : Tls.ofPem(certificates.get(), key.get()),
                        Tls.expiryOfPem(certificates.get())));
    }

    private Optional<SSLContext> readKeyStores() {
        var store = file("key-store");
        if (store.isEmpty()) {
            return reject("has a trust-store, but no key-store", "set key-store too");
        }
        var password = keys.text(section + ".key-store-password").toCharArray();
        var trusted = file("trust-store");
        var trustPassword = keys.text(section + ".trust-store-password").toCharArray();
        return load(
                store.get(),
                files(),
                () -> new RenewingTls.Loaded(
                        trusted.isPresent()
                                ? Tls.ofKeyStores(store.get(), password, trusted.get(), trustPassword)
                                : Tls.ofKeyStore(store.get(), password),
                        Tls.expiryOfKeyStore(store.get(), password)));
    }

    private Optional<SSLContext> load(Path secret, List<Path> files, RenewingTls.Loader loader) {
        try {
            return Optional.of(RenewingTls.of(section, secret, files, loader));
        } catch (BadInputException refused) {
            refused.problems().forEach(keys::report);
            return Optional.empty();
        } catch (IOException unusable) {
            return reject(
                    String.valueOf(unusable.getMessage()), "check the paths, permissions and content of the files");
        }
    }

    private List<Path> files() {
        return Stream.of("certificates", "key", "trusted", "key-store", "trust-store")
                .flatMap(key -> file(key).stream())
                .toList();
    }

    private Optional<Path> file(String key) {
        return keys.file(section + "." + key);
    }

    private boolean has(String key) {
        return file(key).isPresent();
    }

    private Optional<SSLContext> reject(String description, String remedy) {
        keys.reportInvalid(section, description, remedy);
        return Optional.empty();
    }
}
