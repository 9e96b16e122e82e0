package io.ringsim.cql.ddl;

import at.favre.lib.crypto.bcrypt.BCrypt;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Creates and verifies bcrypt password hashes in Cassandra's format. Each operation takes about 60 ms of CPU time. */
public final class PasswordHashes {
    /** The maximum password length that bcrypt supports, in bytes. */
    public static final int MAX_PASSWORD_BYTES = 72;

    /** The bcrypt cost factor, which is Cassandra's default of 2^10 rounds. */
    private static final int COST = 10;

    /**
     * Matches a bcrypt hash with a cost of 4 to 14. The cost is capped because each increment doubles the time that a
     * login occupies a thread.
     */
    private static final Pattern HASH = Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-4])\\$[./A-Za-z0-9]{53}");

    /** A well-formed hash of the default cost, which stands in for a missing one. */
    private static final String PLACEHOLDER = "$2a$" + COST + "$" + ".".repeat(53);

    private PasswordHashes() {}

    public static boolean isHash(String text) {
        return HASH.matcher(text).matches();
    }

    public static boolean isWithinMaxLength(String password) {
        return password.getBytes(StandardCharsets.UTF_8).length <= MAX_PASSWORD_BYTES;
    }

    /** Returns a hash with a random salt. The password must be within the maximum length. */
    public static String hash(String password) {
        return BCrypt.withDefaults().hashToString(COST, password.toCharArray());
    }

    /** Returns true if {@code hash} is a hash of the password. Takes as long if it is no hash at all. */
    public static boolean matches(String hash, String password) {
        return isWithinMaxLength(password)
                && BCrypt.verifyer().verify(password.toCharArray(), isHash(hash) ? hash : PLACEHOLDER).verified
                && isHash(hash);
    }
}
