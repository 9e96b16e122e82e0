package io.ringsim.host.security;

import io.ringsim.input.BadInputException;
import io.ringsim.input.SecretFile;
import io.ringsim.input.Source;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TLS context that is reloaded when its key and certificate files change. The files are checked whenever an engine or
 * a socket factory is requested. A reload replaces the whole context, including its session cache, so a peer that is no
 * longer trusted cannot resume a session. Thread-safe.
 */
@RealWorld("reads keys from real files")
public final class RenewingTls extends SSLContextSpi {
    private static final Logger LOG = LoggerFactory.getLogger(RenewingTls.class);

    /** Creates a context from the present content of the files. */
    public interface Loader {
        Loaded load() throws IOException;
    }

    /** A context, and the time at which the first certificate of its own chain expires; empty for a shared secret. */
    public record Loaded(SSLContext context, Optional<Instant> expiry) {}

    private static final class Context extends SSLContext {
        private final RenewingTls renewing;

        Context(RenewingTls renewing, SSLContext first) {
            super(renewing, first.getProvider(), first.getProtocol());
            this.renewing = renewing;
        }
    }

    private final String section;
    private final Path secret;
    private final List<Path> files;
    private final Loader loader;

    /** The versions of the files at the last attempt, so that a broken file is parsed and logged once. */
    private List<String> attemptedVersions;

    private Loaded loaded;

    private RenewingTls(String section, Path secret, List<Path> files, Loader loader) throws IOException {
        this.section = section;
        this.secret = secret;
        this.files = files;
        this.loader = loader;
        this.attemptedVersions = versions();
        this.loaded = load();
    }

    /**
     * Loads a context.
     *
     * @param section the name of the settings, for the log
     * @param secret the one of the files that has the private key or the shared secret
     * @throws IOException if the files are unusable now
     * @throws BadInputException if {@code secret} is world-readable
     */
    public static SSLContext of(String section, Path secret, List<Path> files, Loader loader) throws IOException {
        var renewing = new RenewingTls(section, secret, files, loader);
        return new Context(renewing, renewing.loaded.context());
    }

    /**
     * Returns the expiry time of the certificate that the context presents to new connections, after reloading the
     * files if they have changed. Returns empty if the context has no certificate, or was not created by {@link #of}.
     */
    public static Optional<Instant> expiry(SSLContext context) {
        return context instanceof Context renewable
                ? renewable.renewing.reloadIfChanged().expiry()
                : Optional.empty();
    }

    private SSLContext currentContext() {
        return reloadIfChanged().context();
    }

    private synchronized Loaded reloadIfChanged() {
        var versions = versions();
        if (!versions.equals(attemptedVersions)) {
            attemptedVersions = versions;
            try {
                loaded = load();
                LOG.info("{}: reloaded {} for new connections", section, files);
            } catch (IOException | BadInputException failure) {
                LOG.warn(
                        "{}: keeping the previous keys until the files are corrected: {}",
                        section,
                        failure.getMessage());
            }
        }
        return loaded;
    }

    private Loaded load() throws IOException {
        for (var file : files) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new IOException(file + " is not a readable file");
            }
        }
        SecretFile.check(secret);
        try {
            return loader.load();
        } catch (BadInputException | IllegalArgumentException malformed) { // too large, or invalid Base64
            throw new IOException(files + " cannot be used: " + malformed.getMessage(), malformed);
        }
    }

    private List<String> versions() {
        return files.stream().map(RenewingTls::version).toList();
    }

    /**
     * Returns a string that changes when the file changes. It includes a hash of the content, because a copy can
     * preserve the modification time, and two writes can have the same modification time. It includes the
     * mode, so that a file that was refused is loaded after a {@code chmod}.
     */
    private static String version(Path file) {
        try {
            return Files.getLastModifiedTime(file) + " " + SecretFile.isWorldReadable(file) + " "
                    + Arrays.hashCode(Source.readBytes(file, Source.MAX_SETTINGS_BYTES));
        } catch (IOException | BadInputException unreadable) {
            return unreadable.toString();
        }
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
            throws KeyManagementException {
        throw new KeyManagementException("the keys of " + section + " come from " + files);
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return currentContext().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return currentContext().createSSLEngine(host, port);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return currentContext().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return currentContext().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return currentContext().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return currentContext().getClientSessionContext();
    }
}
