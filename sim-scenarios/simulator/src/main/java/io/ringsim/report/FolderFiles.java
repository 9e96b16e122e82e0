package io.ringsim.report;

import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInputException;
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
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names, creates, writes and removes run folders, and maintains the {@code latest} link. Every I/O error is reported as a
 * {@link RunFolderException}.
 *
 * <p>A <em>variant</em> is a scenario with overridden settings. Its directory has one run folder for each seed.
 */
public final class FolderFiles {
    static final String LATEST = "latest";
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_SETTINGS_LENGTH = 60;
    /** The length of each of the two hashes at the end of a variant's name, in hexadecimal digits. */
    private static final int HASH_LENGTH = 5;

    private static final int MAX_LINK_BYTES = 4096;

    /** Matches the name of a run folder, which is the seed of the run. */
    private static final String SEED_REGEX = "-?\\d+";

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
        var sortedSettings = settings.stream().sorted().toList();
        // The readable part omits each key up to its last dot, and has dashes in place of punctuation.
        String settingsText = sortedSettings.stream()
                .map(setting -> setting.replaceFirst("^[^=]*\\.", ""))
                .collect(Collectors.joining("-"))
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_]+", "-");
        String settingsHash = digest(sortedSettings.toString()).substring(0, HASH_LENGTH);
        String scenarioHash = digest(ScenarioWriter.write(scenario.withSeed(0))).substring(0, HASH_LENGTH);
        String prefix = settingsText.substring(0, Math.min(settingsText.length(), MAX_SETTINGS_LENGTH));
        return prefix.replaceAll("^-|-$", "") + "-" + settingsHash + scenarioHash;
    }

    /** Returns whether a directory name has the form of a {@link #variantName}. */
    public static boolean isVariantName(String name) {
        return name.matches("[a-z0-9_-]+-[0-9a-f]{" + 2 * HASH_LENGTH + "}");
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
    public static String toDirectoryName(String scenario) {
        var safeName = new StringBuilder();
        for (int codePoint : scenario.codePoints().limit(MAX_NAME_LENGTH).toArray()) {
            boolean isAllowed = Character.isLetterOrDigit(codePoint) || "-_.+".indexOf(codePoint) >= 0;
            safeName.appendCodePoint(isAllowed ? codePoint : '_');
        }
        if (safeName.toString().endsWith(".")) {
            safeName.append('_');
        }
        if (!isUsableName(safeName.toString())) {
            safeName.insert(0, '_');
        }
        try {
            return Path.of(safeName.toString()).toString();
        } catch (InvalidPathException invalid) {
            return safeName.toString().replaceAll("[^\\p{ASCII}]", "_");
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
        } catch (FileAlreadyExistsException cause) {
            throw RunFolderException.environment(
                    folder.getFileSystem().getPath(cause.getFile()),
                    "is a file, not a directory",
                    "move the file or choose another directory",
                    cause);
        } catch (IOException cause) {
            throw directoryError(folder, cause);
        }
    }

    /** Creates the directory, or deletes the files of an earlier run from it. Other files are kept. */
    static void createOrClear(Path folder) {
        create(folder);
        deleteRunFiles(folder);
    }

    private static void deleteRunFiles(Path folder) {
        try {
            for (String name : RunFolder.FILES) {
                Files.deleteIfExists(folder.resolve(name));
            }
            Files.deleteIfExists(folder.resolve(RunFolder.HISTORY));
            Files.deleteIfExists(folder.resolve(RunFolder.EXPLANATION));
            Files.deleteIfExists(folder.resolve(RunFolder.HOSTS_LOG));
            Files.deleteIfExists(folder.resolve(RunFolder.CHECKPOINTS));
        } catch (IOException cause) {
            throw directoryError(folder, cause);
        }
    }

    /**
     * Removes the plots ({@code experiment.html}) and the run folders of a variant. Also removes the run folders that
     * other versions of the scenario produced with the same settings. Files that RingSim did not write are kept.
     *
     * @param variant the directory of the variant
     * @param isKept tests whether a run folder must be kept
     */
    public static void removeRuns(Path variant, Predicate<Path> isKept) {
        deleteQuietly(variant.resolve("experiment.html"));
        for (Path version : findVersions(variant)) {
            for (Path run : subdirectories(version, SEED_REGEX)) {
                if (!isKept.test(run)) {
                    deleteRunFiles(run);
                    deleteQuietly(run); // has no effect if the folder still contains other files
                }
            }
        }
    }

    /** Returns the directories whose names differ from the variant's only in the hash of the scenario. */
    private static List<Path> findVersions(Path variant) {
        String name = String.valueOf(variant.getFileName());
        if (!isVariantName(name)) {
            return List.of(variant);
        }
        String settingsPrefix = name.substring(0, name.length() - HASH_LENGTH);
        return subdirectories(variant.resolveSibling(""), Pattern.quote(settingsPrefix) + "[0-9a-f]+");
    }

    /** Omits symbolic links, whose targets may hold runs that the user wants to keep. */
    private static List<Path> subdirectories(Path directory, String nameRegex) {
        try (var children = Files.list(directory)) {
            return children.filter(child -> String.valueOf(child.getFileName()).matches(nameRegex))
                    .filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        } catch (IOException cause) {
            throw directoryError(directory, cause);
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
            // In a folder from an untrusted source, the temporary file could be a symbolic link to any other file.
            Files.deleteIfExists(temporary);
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

    /** Opens a buffered writer that replaces the content of the file. */
    static BufferedWriter openWriter(Path file) {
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

    /**
     * Resolves each component of a path that is a {@code latest} text file, which {@link #pointLatest} writes on file
     * systems without symbolic links. Returns a path without such a component unchanged.
     */
    public static Path followLatest(Path path) {
        Path parent = path.getParent();
        Path file = parent == null ? path : followLatest(parent).resolve(String.valueOf(path.getFileName()));
        try {
            boolean isLinkFile =
                    file.endsWith(LATEST) && Files.isRegularFile(file) && Files.size(file) <= MAX_LINK_BYTES;
            if (!isLinkFile) {
                return file;
            }
            String target = Source.readText(file, MAX_LINK_BYTES).strip();
            return target.matches(".+/" + SEED_REGEX)
                    ? file.resolveSibling(target).normalize()
                    : file;
        } catch (IOException | BadInputException | InvalidPathException notALink) {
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
    private static RunFolderException directoryError(Path folder, IOException cause) {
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
