package io.ringsim.report;

import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.storage.disk.PlatformFiles;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** File operations on a run folder. Every I/O error is reported as a {@link RunFolderException}. */
public final class FolderFiles {
    static final String LATEST = "latest";
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_SETTINGS_LENGTH = 60;
    private static final int HASH_LENGTH = 10;
    private static final int MAX_LINK_BYTES = 4096;

    private static final int WRITER_BUFFER_CHARS = 1 << 16;

    /** The names that RingSim itself uses next to the directories of scenarios. */
    private static final Pattern RESERVED_NAME =
            Pattern.compile("(?i)" + LATEST + "|index\\.html|junit\\.xml|summary\\.md|results\\.json");

    private FolderFiles() {}

    /**
     * Returns the directory name for the runs of a scenario with overridden values, such as {@code ring_delay-10s-3fa9c2d17b}.
     * The name has only lower-case ASCII, and ends with a hash of the settings and a hash of the whole scenario.
     *
     * @param settings the overridden values, as {@code KEY=VALUE}; without any, the name is empty
     */
    public static String variantName(List<String> settings, Scenario scenario) {
        if (settings.isEmpty()) {
            return "";
        }
        var sorted = settings.stream().sorted().toList();
        String readable = sorted.stream()
                .map(setting -> setting.replaceFirst("^[^=]*\\.", ""))
                .collect(Collectors.joining("-"))
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_]+", "-");
        String hash = digest(sorted.toString()).substring(0, HASH_LENGTH / 2)
                + digest(ScenarioWriter.write(scenario.withSeed(0))).substring(0, HASH_LENGTH / 2);
        return readable.substring(0, Math.min(readable.length(), MAX_SETTINGS_LENGTH))
                        .replaceAll("^-|-$", "") + "-" + hash;
    }

    /** Returns whether a directory name has the form of a {@link #variantName}. */
    public static boolean isVariantName(String name) {
        return name.matches("[a-z0-9_-]+-[0-9a-f]{" + HASH_LENGTH + "}");
    }

    /** Returns 32 hexadecimal digits that identify a text. */
    public static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    /**
     * Converts a scenario name to a single directory name that is not hidden, is valid on every platform and is not
     * {@code latest} or the name of a result file.
     */
    public static String name(String scenario) {
        var safe = new StringBuilder();
        scenario.codePoints()
                .limit(MAX_NAME_LENGTH)
                .forEach(c -> safe.appendCodePoint(Character.isLetterOrDigit(c) || "-_.+".indexOf(c) >= 0 ? c : '_'));
        if (safe.toString().endsWith(".")) {
            safe.append('_');
        }
        if (!isUsableName(safe.toString())) {
            safe.insert(0, '_');
        }
        try {
            return Path.of(safe.toString()).toString();
        } catch (InvalidPathException invalid) {
            return safe.toString().replaceAll("[^\\p{ASCII}]", "_");
        }
    }

    private static boolean isUsableName(String name) {
        boolean isVisible = !name.isEmpty() && !name.startsWith(".");
        return isVisible && !RESERVED_NAME.matcher(name).matches() && PlatformFiles.isValidOnWindows(name);
    }

    /** Creates the directory and its parents, unless they exist. */
    public static void create(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (FileAlreadyExistsException file) {
            throw RunFolderException.environment(
                    folder.getFileSystem().getPath(file.getFile()),
                    "is a file, not a directory",
                    "move the file or choose another directory",
                    file);
        } catch (IOException cause) {
            throw failure(folder, cause);
        }
    }

    /** Creates the directory, or deletes the files of an earlier run from it. Other files are kept. */
    static void createOrClear(Path folder) {
        create(folder);
        try {
            for (String old : RunFolder.FILES) {
                Files.deleteIfExists(folder.resolve(old));
            }
            Files.deleteIfExists(folder.resolve(RunFolder.HISTORY));
            Files.deleteIfExists(folder.resolve(RunFolder.EXPLANATION));
            Files.deleteIfExists(folder.resolve(RunFolder.HOSTS_LOG));
        } catch (IOException cause) {
            throw failure(folder, cause);
        }
    }

    /**
     * Removes the plots and run folders of a variant, and the run folders of earlier versions of its scenario with the same settings. Files
     * that RingSim did not write stay.
     *
     * @param isKept tests whether a run folder stays
     */
    public static void removeRuns(Path variant, Predicate<Path> isKept) {
        deleteQuietly(variant.resolve("experiment.html"));
        for (Path version : versions(variant)) {
            for (Path run : children(version, "-?\\d+")) {
                if (!isKept.test(run)) {
                    createOrClear(run);
                    deleteQuietly(run); // a folder with other files stays
                }
            }
        }
    }

    /** Returns the directories whose names differ from the variant's only in the hash of the scenario. */
    private static List<Path> versions(Path variant) {
        String name = String.valueOf(variant.getFileName());
        if (!isVariantName(name)) {
            return List.of(variant);
        }
        String settingsPrefix = name.substring(0, name.length() - HASH_LENGTH / 2);
        return children(variant.resolveSibling(""), Pattern.quote(settingsPrefix) + "[0-9a-f]+");
    }

    private static List<Path> children(Path directory, String regex) {
        try (var children = Files.list(directory)) {
            return children.filter(
                            child -> String.valueOf(child.getFileName()).matches(regex) && Files.isDirectory(child))
                    .toList();
        } catch (IOException cause) {
            throw failure(directory, cause);
        }
    }

    /** Writes the file atomically: after a failure, the previous content is unchanged. */
    public static void write(Path file, String content) {
        write(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a binary file atomically. */
    public static void write(Path file, byte[] content) {
        write(file, Stream.of(content));
    }

    /** Writes the concatenation of the parts atomically, without holding all of them in memory. */
    static void write(Path file, Stream<byte[]> parts) {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".part");
        try {
            Files.deleteIfExists(temporary); // in a received folder, it could be a link to any file
            try (var out = new BufferedOutputStream(Files.newOutputStream(temporary))) {
                for (var iterator = parts.iterator(); iterator.hasNext(); ) {
                    out.write(iterator.next());
                }
            }
            PlatformFiles.replace(temporary, file);
        } catch (IOException cause) {
            deleteQuietly(temporary);
            throw RunFolderException.of(file, cause);
        }
    }

    static BufferedWriter append(Path file) {
        try {
            return new BufferedWriter(
                    new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8), WRITER_BUFFER_CHARS);
        } catch (IOException cause) {
            throw RunFolderException.of(file, cause);
        }
    }

    /**
     * Points {@code latest} to the folder. Uses a symbolic link, or a text file if the file system does not support
     * links.
     */
    public static synchronized void pointLatest(Path base, Path folder) {
        Path target = base.relativize(folder);
        Path newLink = base.resolve(".latest-" + target.toString().replaceAll("[/\\\\]", "-"));
        try {
            Files.deleteIfExists(newLink);
            createLink(newLink, target);
            Path latest = base.resolve(LATEST);
            if (PlatformFiles.isWindows(base) && Files.isSymbolicLink(latest)) {
                Files.deleteIfExists(latest); // Windows cannot rename over a link to a directory
            }
            PlatformFiles.replace(newLink, latest);
        } catch (IOException cause) {
            deleteQuietly(newLink);
            throw RunFolderException.of(base.resolve(LATEST), cause);
        }
    }

    /** Resolves each {@code latest} in a path that is the text file of {@link #pointLatest}. Returns other paths unchanged. */
    public static Path followLatest(Path path) {
        Path parent = path.getParent();
        Path file = parent == null ? path : followLatest(parent).resolve(String.valueOf(path.getFileName()));
        try {
            if (!file.endsWith(LATEST) || !Files.isRegularFile(file) || Files.size(file) > MAX_LINK_BYTES) {
                return file;
            }
            String target = Source.text(file, MAX_LINK_BYTES).strip();
            // A run folder is named after its seed.
            return target.matches(".+/-?\\d+") ? file.resolveSibling(target).normalize() : file;
        } catch (IOException | InvalidPathException notALink) {
            return file; // the caller reports the error when it opens the path
        }
    }

    private static void createLink(Path link, Path target) throws IOException {
        try {
            Files.createSymbolicLink(link, target);
        } catch (UnsupportedOperationException | FileSystemException withoutLinks) {
            Files.write(link, (PlatformFiles.withSlashes(target) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Returns an exception for a failed directory operation. If a component of the path is a regular file, the message
     * names that component.
     */
    private static RunFolderException failure(Path folder, IOException cause) {
        for (Path part = folder; part != null; part = part.getParent()) {
            if (Files.exists(part) && !Files.isDirectory(part)) {
                return RunFolderException.environment(
                        part, "is a file, not a directory", "move the file or choose another directory");
            }
        }
        return RunFolderException.of(folder, cause);
    }

    private static void deleteQuietly(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException ignored) {
            // A leftover file is harmless, and this error must not hide one that the caller is about to report.
            return;
        }
    }
}
