package io.ringsim.report;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** File operations on a run folder. Every I/O error is reported as a {@link RunFolderException}. */
public final class FolderFiles {
    static final String LATEST = "latest";
    private static final int NAME_LENGTH = 100;

    private FolderFiles() {}

    /**
     * Converts a scenario name to a single directory name that is not hidden, has no path separator and is not
     * {@code latest}.
     */
    static String name(String scenario) {
        var safe = new StringBuilder();
        scenario.codePoints()
                .limit(NAME_LENGTH)
                .forEach(c -> safe.appendCodePoint(Character.isLetterOrDigit(c) || "-_.+".indexOf(c) >= 0 ? c : '_'));
        if (safe.isEmpty() || safe.charAt(0) == '.' || safe.toString().equals(LATEST)) {
            safe.insert(0, '_');
        }
        try {
            return Path.of(safe.toString()).toString();
        } catch (InvalidPathException invalid) {
            return safe.toString().replaceAll("[^\\p{ASCII}]", "_");
        }
    }

    /** Creates the directory, or deletes the files of an earlier run from it. Other files are kept. */
    static void createOrClear(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (FileAlreadyExistsException file) {
            throw RunFolderException.environment(
                    Path.of(file.getFile()), "is a file, not a directory", "move the file or choose another directory");
        } catch (IOException cause) {
            throw failure(folder, cause);
        }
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

    /** Writes the file atomically: after a failure, the previous content is unchanged. */
    public static void write(Path file, String content) {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".part");
        try {
            Files.write(temporary, content.getBytes(StandardCharsets.UTF_8));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException cause) {
            discard(temporary);
            throw RunFolderException.of(file, cause);
        }
    }

    static BufferedWriter append(Path file) {
        try {
            return new BufferedWriter(
                    new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8), 1 << 16);
        } catch (IOException cause) {
            throw RunFolderException.of(file, cause);
        }
    }

    /**
     * Points {@code latest} to the folder. Uses a symbolic link, or a text file if the file system does not support
     * links.
     */
    static void pointLatest(Path base, Path folder) {
        Path target = base.relativize(folder);
        Path fresh = base.resolve(".latest-" + target.toString().replaceAll("[/\\\\]", "-"));
        try {
            Files.deleteIfExists(fresh);
            link(fresh, target);
            Files.move(fresh, base.resolve(LATEST), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException cause) {
            discard(fresh);
            throw RunFolderException.of(base.resolve(LATEST), cause);
        }
    }

    private static void link(Path link, Path target) throws IOException {
        try {
            Files.createSymbolicLink(link, target);
        } catch (UnsupportedOperationException | FileSystemException withoutLinks) {
            Files.write(link, (target + "\n").getBytes(StandardCharsets.UTF_8));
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

    private static void discard(Path temporary) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException leftBehind) {
            // The name marks the file as temporary. The caller reports the original write error, which matters more.
            return;
        }
    }
}
