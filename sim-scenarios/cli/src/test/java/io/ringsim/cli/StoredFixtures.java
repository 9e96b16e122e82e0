package io.ringsim.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

/** The archives of files that earlier builds have stored. Never replace one: users have such files. */
public final class StoredFixtures {
    public static final Path DIRECTORY =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/cli/src/test/resources/data-formats");

    private static final Pattern DUMPED_ROW = Pattern.compile("(?m)^\\[(\\d+)].*\\[v=(.*?) ts=");

    private StoredFixtures() {}

    /** Extracts the archive with a file name into a directory. */
    public static void unzip(String name, Path directory) throws IOException {
        try (var in = new ZipInputStream(Files.newInputStream(DIRECTORY.resolve(name)))) {
            for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                var file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(in, file);
                }
            }
        }
    }

    /**
     * Returns the rows in a node's SSTables of a table with the columns {@code id} and {@code v}, as sorted text. Unlike a
     * read through CQL, this shows what one replica has, and repairs nothing.
     */
    public static List<String> storedRows(Path node, String keyspace, String table) {
        var directories = node.resolve("data").resolve(keyspace).toFile().listFiles();
        return Stream.ofNullable(directories)
                .flatMap(Stream::of)
                .filter(directory -> directory.getName().startsWith(table + "@"))
                .map(directory -> CommandResult.with("dump", directory.toString(), "-d"))
                .flatMap(dump -> DUMPED_ROW.matcher(dump.out()).results())
                .map(row -> row.group(1) + " " + row.group(2))
                .distinct()
                .sorted()
                .toList();
    }
}
