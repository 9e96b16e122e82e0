package io.ringsim.sweep.cluster;

import akka.remote.artery.tcp.SSLEngineProvider;
import io.ringsim.runtime.RealWorld;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.NamedParameterSpec;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/**
 * The secret that a sweep host shares with its workers. It is never sent. Each process derives the same Ed25519 key and
 * self-signed certificate from it, and all connections use mutual TLS 1.3 that trusts only this certificate. (The JDK
 * has no TLS with pre-shared keys.) Thread-safe.
 */
@RealWorld("connects to another process")
public final class SweepSecret {
    /** The minimum length of a secret. Anyone can fetch the certificate, and test guesses against it offline. */
    public static final int MIN_LENGTH = 16;

    private static final String NAME = "ringsim-sweep";
    private static final String ALGORITHM = "Ed25519";
    private static final String PROTOCOL = "TLSv1.3";
    private static final int ITERATIONS = 50_000;
    private static final int KEY_BITS = 256;
    private static final int PROBE_TIMEOUT_MILLIS = 10_000;

    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;

    private final SSLContext context;

    /**
     * Derives the key.
     *
     * @throws IllegalArgumentException if the secret is shorter than {@link #MIN_LENGTH}
     */
    public SweepSecret(String secret) {
        if (secret.length() < MIN_LENGTH) {
            throw new IllegalArgumentException("the secret has fewer than " + MIN_LENGTH + " characters");
        }
        try {
            this.context = context(keys(secret));
        } catch (GeneralSecurityException | IOException missing) {
            throw new IllegalStateException("this JDK does not support TLS 1.3 with Ed25519", missing);
        }
    }

    private static KeyPair keys(String secret) throws GeneralSecurityException {
        var seed = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(secret.toCharArray(), ascii(NAME), ITERATIONS, KEY_BITS))
                .getEncoded();
        var generator = KeyPairGenerator.getInstance(ALGORITHM);
        // An Ed25519 private key is 32 random bytes, and only the generator computes the public key for them.
        generator.initialize(NamedParameterSpec.ED25519, new FixedBytes(seed));
        return generator.generateKeyPair();
    }

    @RealWorld("the JDK takes a private key's bytes only from a SecureRandom")
    private static final class FixedBytes extends SecureRandom {
        private final byte[] seed;

        FixedBytes(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(seed, 0, bytes, 0, bytes.length);
        }
    }

    private static SSLContext context(KeyPair keys) throws GeneralSecurityException, IOException {
        var noPassword = new char[0];
        var store = KeyStore.getInstance("JKS");
        store.load(null, noPassword);
        store.setKeyEntry(NAME, keys.getPrivate(), noPassword, new Certificate[] {certificate(keys)});
        var identity = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        identity.init(store, noPassword);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance(PROTOCOL);
        context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /** Encodes an X.509 version 1 certificate that never expires (RFC 5280, RFC 8410). The JDK has no API for this. */
    private static Certificate certificate(KeyPair keys) throws GeneralSecurityException {
        var algorithm = der(SEQUENCE, der(OBJECT_IDENTIFIER, new byte[] {43, 101, 112}));
        var name = new X500Principal("CN=" + NAME).getEncoded();
        var validity =
                der(SEQUENCE, der(UTC_TIME, ascii("700101000000Z")), der(GENERALIZED_TIME, ascii("99991231235959Z")));
        var serial = der(INTEGER, new byte[] {1});
        var content = der(
                SEQUENCE,
                serial,
                algorithm,
                name,
                validity,
                name,
                keys.getPublic().getEncoded());
        var signature = Signature.getInstance(ALGORITHM);
        signature.initSign(keys.getPrivate());
        signature.update(content);
        var encoded = der(SEQUENCE, content, algorithm, der(BIT_STRING, new byte[] {0}, signature.sign()));
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /** Encodes a DER value of fewer than 256 bytes. */
    private static byte[] der(int tag, byte[]... parts) {
        var content = new ByteArrayOutputStream();
        for (var part : parts) {
            content.writeBytes(part);
        }
        var value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.size() > Byte.MAX_VALUE) {
            value.write(0x81);
        }
        value.write(content.size());
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Returns true if a sweep with this secret listens at the address, and false if nothing responds. Akka would retry
     * a failed handshake forever without reporting it.
     *
     * @throws IOException if the process at the address does not know this secret
     */
    boolean isKnownAt(InetSocketAddress sweep) throws IOException {
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket()) {
            socket.connect(sweep, PROBE_TIMEOUT_MILLIS);
            socket.setSoTimeout(PROBE_TIMEOUT_MILLIS);
            socket.startHandshake();
            return true;
        } catch (IOException failed) {
            if (failed instanceof SSLHandshakeException && failed.getCause() instanceof GeneralSecurityException) {
                throw new IOException(
                        "the sweep at " + SweepSystem.text(SweepSystem.address(sweep))
                                + " has a different secret; give the sweep and its workers the same secret",
                        failed);
            }
            return false;
        }
    }

    /** Returns the source of Artery's TLS engines. */
    SSLEngineProvider engines() {
        return new SSLEngineProvider() {
            @Override
            public SSLEngine createServerSSLEngine(String hostname, int port) {
                var engine = engine(false);
                engine.setNeedClientAuth(true);
                return engine;
            }

            @Override
            public SSLEngine createClientSSLEngine(String hostname, int port) {
                return engine(true);
            }

            @Override
            public scala.Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
                return scala.Option.empty();
            }

            @Override
            public scala.Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
                return scala.Option.empty();
            }
        };
    }

    private SSLEngine engine(boolean isClient) {
        var engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        engine.setEnabledProtocols(new String[] {PROTOCOL});
        return engine;
    }
}
