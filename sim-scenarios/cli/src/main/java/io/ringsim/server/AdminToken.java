package io.ringsim.server;

import static java.util.Objects.requireNonNull;

import io.ringsim.input.SecretFile;
import io.ringsim.input.Source;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The bearer token that authenticates admin operations on a host. */
@RealWorld("generates secrets")
final class AdminToken {
    private static final int MIN_LENGTH = 16;
    private static final String BEARER = "Bearer ";

    private final byte[] token;

    private AdminToken(byte[] token) {
        this.token = token;
    }

    static AdminToken random() {
        return new AdminToken(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Writes the token to a file that only this user can read. An existing file or symbolic link is replaced rather than
     * written through, because other users may have access to the directory.
     */
    void write(Path file) throws IOException {
        var temporary = Files.createTempFile(requireNonNull(file.getParent()), "ringsim", ".tmp");
        try {
            Files.move(Files.write(temporary, token), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /**
     * Reads the token from its file, or returns empty if no file is configured.
     *
     * @throws IOException if the file cannot be read, or if the token is too short
     * @throws io.ringsim.input.BadInputException if the file is world-readable
     */
    static Optional<AdminToken> read(Optional<Path> file) throws IOException {
        if (file.isEmpty()) {
            return Optional.empty();
        }
        var path = file.get();
        var token = Source.readText(path, Source.MAX_SETTINGS_BYTES).strip();
        if (token.length() < MIN_LENGTH) {
            throw new IOException(
                    path + ": the token has fewer than " + MIN_LENGTH + " characters; use a longer token");
        }
        SecretFile.check(path);
        return Optional.of(new AdminToken(token.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Returns true if an {@code Authorization: Bearer TOKEN} header contains this token. The comparison takes constant
     * time to prevent timing attacks.
     */
    boolean matches(@Nullable String header) {
        if (header == null || !header.startsWith(BEARER)) {
            return false;
        }
        byte[] presentedToken = header.substring(BEARER.length()).getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(token, presentedToken);
    }
}
