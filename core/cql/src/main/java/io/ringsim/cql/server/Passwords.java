package io.ringsim.cql.server;

import io.ringsim.cql.ddl.PasswordHashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The users defined in the configuration, with their passwords. These users can log in and create further roles. If
 * there are no users, authentication is disabled.
 *
 * @param byUser the stored passwords by user name, in the format given by {@code form}
 */
public record Passwords(SortedMap<String, String> byUser, Form form) {
    public static final Passwords NONE = new Passwords(new TreeMap<>());

    /** The format of stored passwords, corresponding to {@code passwd.mode} in Cassandra 0.6. */
    public enum Form {
        /** The password itself, or its bcrypt hash. */
        PLAIN,

        /** The MD5 digest of the password, in hexadecimal. */
        MD5
    }

    public Passwords {
        byUser = new TreeMap<>(byUser);
    }

    /** Creates a set of users with plain-text passwords or bcrypt hashes. */
    public Passwords(SortedMap<String, String> byUser) {
        this(byUser, Form.PLAIN);
    }

    public boolean isLoginRequired() {
        return !byUser.isEmpty();
    }

    /** Returns true if the user's password is stored as a bcrypt hash, which is slow to verify. */
    boolean isHashed(String user) {
        return PasswordHashes.isHash(byUser.getOrDefault(user, ""));
    }

    /** Returns true if the user exists and the password matches. */
    boolean matches(String user, String password) {
        var stored = byUser.getOrDefault(user, "");
        if (isHashed(user)) {
            return PasswordHashes.matches(stored, password);
        }
        boolean isMatch =
                MessageDigest.isEqual(bytes(normalize(stored)), bytes(form == Form.MD5 ? md5(password) : password));
        return isMatch && byUser.containsKey(user);
    }

    private String normalize(String password) {
        return form == Form.MD5 ? password.toLowerCase(Locale.ROOT) : password;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String md5(String password) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes(password)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    /** Returns only the user names, because settings may be printed. */
    @Override
    public String toString() {
        return "passwords of " + byUser.keySet();
    }
}
