package io.ringsim.server;

import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.cql.server.Passwords;
import io.ringsim.cql.server.Permissions;
import io.ringsim.host.security.UsersFile;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.PropertiesText;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/**
 * The equivalent of Cassandra 0.6's SimpleAuthenticator. It reads the users from {@code passwd.properties} and their
 * keyspace permissions from {@code access.properties}. System properties with the same names set the paths of the
 * files, which by default are next to {@code storage-conf.xml}. The system property {@code passwd.mode} selects plain
 * or MD5 passwords.
 */
final class SimpleAuthenticator {
    private static final String PASSWORD_FILE = "passwd.properties";
    private static final String ACCESS_FILE = "access.properties";
    private static final String MODE_PROPERTY = "passwd.mode";

    /**
     * Matches a keyspace name, which grants full access, with Cassandra 0.7's optional read-only or read-write suffix.
     */
    private static final Pattern KEYSPACE = Pattern.compile("(\\w+)(?:\\.<(ro|rw)>)?");

    private final Path storageConf;
    private final Properties systemProperties;
    private final Problems problems;

    SimpleAuthenticator(Path storageConf, Properties systemProperties, Problems problems) {
        this.storageConf = storageConf;
        this.systemProperties = systemProperties;
        this.problems = problems;
    }

    CqlAccessSettings read() {
        var passwords = UsersFile.read(locate(PASSWORD_FILE), readPasswordForm(), problems);
        return CqlAccessSettings.of(passwords).withPermissions(readPermissions(passwords));
    }

    private Path locate(String name) {
        return Optional.ofNullable(systemProperties.getProperty(name))
                .map(Path::of)
                .orElseGet(() -> storageConf.resolveSibling(name));
    }

    private Passwords.Form readPasswordForm() {
        var mode = systemProperties.getProperty(MODE_PROPERTY, "PLAIN");
        if (!mode.equals("PLAIN") && !mode.equals("MD5")) {
            problems.add(Problem.error(
                    "-D" + MODE_PROPERTY, "'" + mode + "' is not a known password mode", "use PLAIN or MD5"));
            return Passwords.Form.PLAIN;
        }
        return Passwords.Form.valueOf(mode);
    }

    private Permissions readPermissions(Passwords passwords) {
        var file = locate(ACCESS_FILE);
        var byKeyspace = new TreeMap<String, SortedMap<String, Permissions.Level>>();
        var entries =
                PropertiesText.read(file, "specify a file with one keyspace=user,user line per keyspace", problems);
        for (var entry : entries) {
            var keyspace = KEYSPACE.matcher(entry.key());
            if (!keyspace.matches()) {
                UsersFile.addError(
                        file,
                        entry.line(),
                        "'" + entry.key() + "' is not a keyspace name, and permissions apply only to keyspaces",
                        "use KEYSPACE=USER,USER",
                        problems);
                continue;
            }
            var level = "ro".equals(keyspace.group(2)) ? Permissions.Level.READ : Permissions.Level.FULL;
            var levelByUser = byKeyspace.computeIfAbsent(keyspace.group(1), any -> new TreeMap<>());
            for (var user : parseUsers(entry.value())) {
                if (!passwords.byUser().containsKey(user)) {
                    UsersFile.addError(
                            file,
                            entry.line(),
                            "unknown user '" + user + "'",
                            "add the user to " + PASSWORD_FILE + ", or remove the user here",
                            problems);
                }
                levelByUser.merge(user, level, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        }
        return new Permissions(byKeyspace);
    }

    private static List<String> parseUsers(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .toList();
    }
}
