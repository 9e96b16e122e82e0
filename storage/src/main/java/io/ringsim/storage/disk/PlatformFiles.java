package io.ringsim.storage.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/** The file operations and naming rules that differ between file systems. */
public final class PlatformFiles {
    private static final Pattern DEVICE =
            Pattern.compile("(?is)(con|conin\\$|conout\\$|prn|aux|nul|(com|lpt)[0-9¹²³]) *(\\..*)?");
    private static final Pattern FORBIDDEN = Pattern.compile("[<>:\"/\\\\|?*\\x00-\\x1f]|[. ]\\z");

    private PlatformFiles() {}

    /** Returns whether the file system of a path follows the rules of Windows. */
    public static boolean isWindows(Path path) {
        return path.getFileSystem().getSeparator().equals("\\");
    }

    /** Returns whether the file system of a path has POSIX permissions. */
    static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Returns whether Windows can store a file under exactly this name. */
    public static boolean isValidOnWindows(String name) {
        return !DEVICE.matcher(name).matches() && !FORBIDDEN.matcher(name).find();
    }

    /** Returns a path with {@code /} as the separator, which every platform accepts. */
    public static String withSlashes(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /** Renames a file atomically, and replaces the target if it exists. */
    public static void replace(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Fsyncs a directory. Windows and some custom file systems cannot open a directory. On those, this method only checks
     * that the directory exists.
     */
    static void syncDirectory(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(/* metaData= */ true);
        } catch (FileSystemException cannotOpen) {
            boolean isSupported = directory.getFileSystem().equals(FileSystems.getDefault()) && !isWindows(directory);
            if (isSupported || !Files.isDirectory(directory)) {
                throw cannotOpen;
            }
        }
    }
}
