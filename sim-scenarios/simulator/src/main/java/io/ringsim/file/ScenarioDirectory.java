package io.ringsim.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeSet;

/** Finds the scenario files in a directory. */
public final class ScenarioDirectory {
    private ScenarioDirectory() {}

    /**
     * Returns the {@code .yaml} and {@code .yml} files in a directory and its subdirectories, sorted by path. Skips run
     * folders, and files and directories whose name begins with {@code _} or {@code .}, such as incomplete base files.
     *
     * @throws UncheckedIOException if a directory cannot be listed
     */
    public static List<Path> list(Path root) {
        var files = new TreeSet<Path>();
        var visitor = new SimpleFileVisitor<Path>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean isRunFolder = Files.exists(directory.resolve("verdict.json"));
                return isRunFolder || isHidden(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!isHidden(file) && file.toString().matches("(?i).*\\.ya?ml")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            private boolean isHidden(Path path) {
                return !path.equals(root) && String.valueOf(path.getFileName()).matches("[_.].*");
            }
        };
        try {
            Files.walkFileTree(root, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot list " + root, unreadable);
        }
        return List.copyOf(files);
    }
}
