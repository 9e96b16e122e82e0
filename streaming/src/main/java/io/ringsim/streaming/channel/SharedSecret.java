package io.ringsim.streaming.channel;

import io.ringsim.runtime.RealWorld;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.NamedParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * A secret that the hosts of a ring share, or a sweep and its workers. It is never sent. Each process derives the same
 * Ed25519 key and self-signed certificate from it, and all connections use mutual TLS that trusts only this certificate.
 * (The JDK has no TLS with pre-shared keys.) Thread-safe.
 */
@RealWorld("derives keys for real connections")
public final class SharedSecret {
    /** The minimum length of a secret. Anyone can fetch the certificate, and test guesses against it offline. */
    public static final int MIN_LENGTH = 16;

    /**
     * The accepted text: one line with a secret, or two lines with a secret each. Two lines must not contain spaces, so
     * that a comment or the header of a PEM file is never taken for a second secret.
     */
    private static final Pattern FORM = Pattern.compile(".{%1$d,}|\\S{%1$d,}\\R\\S{%1$d,}".formatted(MIN_LENGTH));

    /**
     * The minimum number of different characters in a secret, which rules out a separator line or a placeholder. A random
     * secret almost always has more, even if it consists of only 16 digits.
     */
    private static final int MIN_DISTINCT_CHARACTERS = 5;

    private static final String NAME = "ringsim";
    private static final String ALGORITHM = "Ed25519";
    private static final int ITERATIONS = 50_000;
    private static final int KEY_BITS = 256;

    // The tags of DER.
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;

    /** The DER prefix of a length from 128 to 255. */
    private static final int ONE_LENGTH_BYTE = 0x81;

    /** The encoding of 1.3.101.112, the object identifier of Ed25519. */
    private static final byte[] ED25519_OID = {43, 101, 112};

    private final SSLContext context;

    /**
     * Derives the key.
     *
     * @param text the secret. While it is being replaced, a second line has another secret that peers may use
     * @throws IllegalArgumentException if a secret is shorter than {@link #MIN_LENGTH} or repeats a few characters, or
     *     the text has other content
     */
    public SharedSecret(String text) {
        if (!FORM.matcher(text.strip()).matches()) {
            throw new IllegalArgumentException("expected a secret of at least " + MIN_LENGTH
                    + " characters on one line, or two such lines without spaces");
        } else if (text.strip().lines().anyMatch(line -> line.chars().distinct().count() < MIN_DISTINCT_CHARACTERS)) {
            throw new IllegalArgumentException("expected a random secret, but a line has fewer than "
                    + MIN_DISTINCT_CHARACTERS + " different characters");
        }
        try {
            var keys = new ArrayList<KeyPair>();
            for (var secret : text.strip().lines().toList()) {
                keys.add(deriveKeyPair(secret));
            }
            this.context = newContext(
                    keys.get(0), keys.stream().map(KeyPair::getPublic).toList());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JDK does not support TLS 1.3 with Ed25519", e);
        }
    }

    /** Returns the context for both ends of a connection. A server must require a client certificate. */
    public SSLContext context() {
        return context;
    }

    private static KeyPair deriveKeyPair(String secret) throws GeneralSecurityException {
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

    private static SSLContext newContext(KeyPair keyPair, List<PublicKey> trusted)
            throws GeneralSecurityException, IOException {
        var noPassword = new char[0];
        var store = KeyStore.getInstance("JKS");
        store.load(null, noPassword);
        store.setKeyEntry(NAME, keyPair.getPrivate(), noPassword, new Certificate[] {newCertificate(keyPair)});
        return Tls.context(store, noPassword, new PinnedKeyTrustManager(trusted));
    }

    /** Encodes an X.509 version 1 certificate that never expires (RFC 5280, RFC 8410). The JDK has no API for this. */
    private static Certificate newCertificate(KeyPair keys) throws GeneralSecurityException {
        var algorithm = encodeDer(SEQUENCE, encodeDer(OBJECT_IDENTIFIER, ED25519_OID));
        var name = new X500Principal("CN=" + NAME).getEncoded();
        var validity = encodeDer(
                SEQUENCE,
                encodeDer(UTC_TIME, ascii("700101000000Z")),
                encodeDer(GENERALIZED_TIME, ascii("99991231235959Z")));
        var serial = encodeDer(INTEGER, new byte[] {1});
        var content = encodeDer(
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
        var encoded = encodeDer(SEQUENCE, content, algorithm, encodeDer(BIT_STRING, new byte[] {0}, signature.sign()));
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /** Encodes a DER value of fewer than 256 bytes. */
    private static byte[] encodeDer(int tag, byte[]... parts) {
        var content = new ByteArrayOutputStream();
        for (var part : parts) {
            content.writeBytes(part);
        }
        var value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.size() > Byte.MAX_VALUE) {
            value.write(ONE_LENGTH_BYTE);
        }
        value.write(content.size());
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Trusts the holders of some keys at any address, because a derived certificate names no host. */
    private static final class PinnedKeyTrustManager extends X509ExtendedTrustManager {
        private final List<PublicKey> trusted;

        PinnedKeyTrustManager(List<PublicKey> trusted) {
            this.trusted = trusted;
        }

        /** The handshake itself proves that the peer has the private key of its first certificate. */
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (!trusted.contains(chain[0].getPublicKey())) {
                throw new CertificateException("the peer has a different secret; use the same secret on both sides");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
