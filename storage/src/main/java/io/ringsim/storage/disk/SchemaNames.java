package io.ringsim.storage.disk;

import io.ringsim.runtime.disk.DiskPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The names of the directories {@code data/KEYSPACE/TABLE} on a real disk. CQL names are case-sensitive, so a case-insensitive
 * file system stores {@code Orders} as {@code +orders}. It stores a Windows device name such as {@code aux} as {@code aux+}.
 * Other file systems store all names unchanged.
 */
public record SchemaNames(Path root) {
    static final String DATA = "data";

    private static final Pattern NAME = Pattern.compile("[\\w+]+(@[0-9.]+)?");
    private static final Pattern UPPER_CASE = Pattern.compile("[A-Z]");
    private static final Pattern ESCAPE = Pattern.compile("\\+([a-z]?)");

    static boolean isBelowData(String path) {
        return path.startsWith(DATA + "/");
    }

    /** Returns the file that a {@link Disk} path refers to. */
    Path resolve(String path) {
        if (!isBelowData(path)) {
            return root.resolve(path);
        }
        var parent = DiskPath.parent(path);
        var name = DiskPath.name(path);
        return resolve(parent).resolve(hasSchemaNames(parent) ? storedName(name) : name);
    }

    /** Returns the name under which a {@link Disk} lists an entry of a directory. */
    String listedName(String directory, String name) {
        return hasSchemaNames(directory) && ignoresCase() ? unescape(name) : name;
    }

    /** Rejects directories that were copied from the other kind of file system, because their tables would appear empty. */
    void check() throws IOException {
        check(DATA);
    }

    private void check(String directory) throws IOException {
        var path = resolve(directory);
        if (!hasSchemaNames(directory) || !isReadableDirectory(path)) {
            return;
        }
        try (var entries = Files.newDirectoryStream(path, Files::isDirectory)) {
            for (var entry : entries) {
                var name = String.valueOf(entry.getFileName());
                var expected = storedName(unescape(name));
                if (!name.equals(expected)) {
                    throw new IOException(entry
                            + " comes from a file system with different case sensitivity; rename it to " + expected);
                }
                check(directory + "/" + name);
            }
        }
    }

    private static boolean isReadableDirectory(Path path) {
        return Files.isReadable(path) && Files.isDirectory(path);
    }

    /** Returns whether the entries of a directory are named after keyspaces or tables. */
    private static boolean hasSchemaNames(String directory) {
        return directory.equals(DATA) || DiskPath.parent(directory).equals(DATA);
    }

    /** Returns the name of the directory that stores a keyspace or table on this file system. */
    private String storedName(String name) {
        if (!NAME.matcher(name).matches()) {
            return name;
        }
        var lower = UPPER_CASE.matcher(name).replaceAll("+$0").toLowerCase(Locale.ROOT);
        var escaped = PlatformFiles.isValidOnWindows(lower) ? lower : lower + "+";
        return escaped.equals(name) || !ignoresCase() ? name : escaped;
    }

    /** Returns the keyspace or table name that the name of a directory encodes. */
    public static String unescape(String name) {
        return NAME.matcher(name).matches()
                ? ESCAPE.matcher(name).replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT))
                : name;
    }

    /**
     * Returns whether the file system ignores case, by looking up the directory {@link #DATA} under another spelling.
     * Returns false as long as that directory does not exist.
     */
    private boolean ignoresCase() {
        return Files.exists(root.resolve("dAtA"));
    }
}
