package io.ringsim.host.security;

import io.ringsim.cql.ddl.PasswordHashes;
import io.ringsim.cql.server.Passwords;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.PropertiesText;
import io.ringsim.input.SecretFile;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads the users who may log in. The format is that of Cassandra 0.6's {@code passwd.properties}: one
 * {@code user=password} per line. A password may be given as its bcrypt hash.
 */
public final class UsersFile {
    private static final Pattern DIGEST = Pattern.compile("[0-9A-Fa-f]{32}");

    /** Matches the start of a hash in the modular crypt format, which must never be taken for the password itself. */
    private static final Pattern HASH_PREFIX =
            Pattern.compile("\\$([1567y]|2[a-z]?|apr1|argon2\\w*|scrypt|pbkdf2[\\w-]*)\\$");

    private UsersFile() {}

    /**
     * Reads a file with plain-text passwords or bcrypt hashes.
     *
     * @throws BadInputException with all errors in the file
     */
    public static Passwords read(Path file) {
        var problems = new Problems();
        var passwords = read(file, Passwords.Form.PLAIN, problems);
        problems.throwIfAny();
        return passwords;
    }

    /** Reads a file whose passwords have the given form. Adds each error to {@code problems}, and skips its line. */
    public static Passwords read(Path file, Passwords.Form form, Problems problems) {
        var byUser = new TreeMap<String, String>();
        var entries = PropertiesText.read(file, "specify a file with one user=password line per user", problems);
        for (var entry : entries) {
            var user = entry.key();
            if (user.isEmpty()) {
                addError(file, entry.line(), "the user name is missing", "use the form user=password", problems);
            } else if (entry.value().isEmpty()) {
                // The message does not name the user, because the only word on the line may be a password.
                addError(file, entry.line(), "the line has no password", "use the form user=password", problems);
            } else if (HASH_PREFIX.matcher(entry.value()).lookingAt() && !PasswordHashes.isHash(entry.value())) {
                addError(
                        file,
                        entry.line(),
                        "the password hash of " + user + " is not a bcrypt hash with a cost of 4 to 14",
                        "create one with ringsim hash-password",
                        problems);
            } else if (form == Passwords.Form.MD5
                    && !DIGEST.matcher(entry.value()).matches()) {
                addError(
                        file,
                        entry.line(),
                        "the password of " + user + " is not an MD5 digest",
                        "specify the hash as 32 hexadecimal digits, or do not set passwd.mode",
                        problems);
            } else if (byUser.put(user, entry.value()) != null) {
                addError(file, entry.line(), "user " + user + " is listed twice", "remove one of them", problems);
            }
        }
        if (entries.isEmpty() && !problems.hasErrors()) {
            addError(file, /* line= */ 0, "has no users", "add one user=password line per user", problems);
        }
        SecretFile.check(file, problems);
        return new Passwords(byUser, form);
    }

    /** Records an error without quoting the line, which contains a password. */
    public static void addError(Path file, int line, String description, String remedy, Problems problems) {
        problems.add(Problem.error(file.toString(), line, description, remedy));
    }
}
