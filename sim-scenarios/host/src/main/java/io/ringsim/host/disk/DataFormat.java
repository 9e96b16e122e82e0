package io.ringsim.host.disk;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.network.wire.FormatVersion;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.disk.Reserve;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The format version of a data directory, which covers all files below it. The file {@value #FILE} contains the version
 * as a decimal number, and is written before any other file.
 */
public final class DataFormat {
    /** The version that this release writes. Releases of the formats 1 and 2 both wrote version 1. */
    public static final int VERSION = FormatVersion.current();

    /** The name of the file in the data directory. */
    public static final String FILE = "format-version";

    private static final int MAX_VERSION_BYTES = 64;

    /** The entries that an empty directory may have, created by the file system or by an interrupted first start. */
    private static final List<String> IGNORED_ENTRIES = List.of("lost+found", "lock", FILE + ".tmp");

    /** A directory that this release or this configuration cannot use. The message includes the remedy. */
    public static final class Unsupported extends IOException {
        private static final long serialVersionUID = 1;

        public Unsupported(String message) {
            super(message);
        }

        Unsupported(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private DataFormat() {}

    /**
     * Checks that this release can use a data directory. Changes nothing. A missing or empty directory passes.
     *
     * @throws IOException if the directory has a newer or invalid version, or has files but no version
     */
    public static void check(Path directory) throws IOException {
        if (Files.exists(directory.resolve(FILE))) {
            checkVersion(directory);
        } else if (Files.isDirectory(directory) && hasData(directory)) {
            throw new Unsupported(directory + " is not empty, but has no file " + FILE
                    + ": its volume is not mounted, or it is not a data directory of a RingSim release."
                    + " Nothing was changed. Mount the volume, or specify another directory");
        }
    }

    /**
     * Checks the version of the data directory that contains a path, if any does. Changes nothing.
     *
     * @throws IOException if that directory has a newer or invalid version
     */
    public static void checkEnclosing(Path path) throws IOException {
        for (var ancestor = path.toRealPath(); ancestor != null; ancestor = ancestor.getParent()) {
            if (Files.isRegularFile(ancestor.resolve(FILE))) {
                checkVersion(ancestor);
                return;
            }
        }
    }

    /**
     * Checks a data directory. If it is new, creates it and writes the version.
     *
     * @throws IOException if {@link #check} fails, or the directory cannot be written
     */
    public static synchronized void claim(Path directory) throws IOException {
        check(directory);
        if (!Files.exists(directory.resolve(FILE))) {
            writeVersion(RealDisk.at(directory));
        }
    }

    /** Returns whether a directory that has passed {@link #check} has an earlier version. Disks in memory have none. */
    static boolean isEarlier(Disk disk) throws IOException {
        return new LinesFile(disk, FILE)
                .read().stream().anyMatch(line -> !line.isBlank() && Long.parseLong(line.strip()) < VERSION);
    }

    /** Makes earlier releases refuse a directory. On a full disk, uses the {@link Reserve} of its first node. */
    static void raise(HostDisks disks) throws IOException {
        Reserve.Write write = () -> writeVersion(disks.ofHost());
        var nodes = disks.nodes();
        Reserve.use(
                nodes.isEmpty() ? disks.ofHost() : disks.of(nodes.getFirst()).disk(), write);
    }

    private static void writeVersion(Disk disk) throws IOException {
        new LinesFile(disk, FILE).write(List.of(Integer.toString(VERSION), ""));
    }

    private static void checkVersion(Path directory) throws IOException {
        var file = directory.resolve(FILE);
        String text;
        try (var in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(MAX_VERSION_BYTES), StandardCharsets.US_ASCII).strip();
        } catch (IOException failure) {
            throw new IOException(file + " cannot be read; check its owner and permissions", failure);
        }
        if (!text.matches("[1-9]\\d{0,17}")) {
            throw new Unsupported(
                    file + " does not contain a format version. Nothing was changed. Restore the file from a backup");
        }
        if (Long.parseLong(text) > VERSION) {
            throw new Unsupported(directory + " has data format version " + text + ", which is newer than version "
                    + VERSION + " of this release. Nothing was changed. Run the release that wrote it, or a later one");
        }
    }

    private static boolean hasData(Path directory) throws IOException {
        try (var entries = Files.newDirectoryStream(directory)) {
            for (var entry : entries) {
                var name = String.valueOf(entry.getFileName());
                boolean isIgnored = name.startsWith(".") || IGNORED_ENTRIES.contains(name);
                if (!isIgnored && (!Files.isDirectory(entry) || hasData(entry))) {
                    return true;
                }
            }
            return false;
        } catch (AccessDeniedException denied) {
            throw new IOException(directory + " cannot be read; check its owner and permissions", denied);
        }
    }
}
