package io.ringsim.streaming.files;

import akka.Done;
import akka.util.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A store of named files, which is the source or the target of a transfer. Use {@link #directory}, or implement this
 * interface for a custom store.
 *
 * <p>A source receives {@link #list} and {@link #read}, concurrently if several members fetch it. A target receives
 * {@link #abort} to clear what a crash may have left, then {@link #write} for each chunk, then {@link #commit}, or
 * {@link #abort} after any failure. Each call to a target waits for the previous stage, unless that stage timed out.
 *
 * <p>The methods run on {@code ringsim.file-streaming.dispatcher} and may block. An exception or a failed stage fails
 * the transfer.
 */
public interface FileSet {
    /**
     * One file of a set. Immutable.
     *
     * @param name the relative path, with {@code /} as the separator; at most 4096 characters. A name that ends in
     *     {@code /} is an empty directory
     * @param size the size in bytes; at least 0, and 0 for a directory
     * @param version any text that changes when the content changes, such as a modification time or an ETag; at most
     *     4096 characters
     */
    record Entry(String name, long size, String version) {
        private static final int LENGTH_MAX = 4096;

        /**
         * Validates the entry.
         *
         * @throws IllegalArgumentException if a value is out of range, if the name contains a backslash or NUL, or if a
         *     part of the name is empty, {@code .} or {@code ..}
         */
        public Entry {
            checkName(name);
            if (size < 0 || (size > 0 && name.endsWith("/"))) {
                throw new IllegalArgumentException("'" + name + "' cannot have a size of " + size + " bytes");
            }
            if (Math.max(name.length(), version.length()) > LENGTH_MAX) {
                throw new IllegalArgumentException(
                        "the name or version of '" + name + "' is longer than " + LENGTH_MAX + " characters");
            }
        }

        static void checkName(String name) {
            var path = name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
            for (var part : path.split("/", -1)) {
                boolean hasForbiddenCharacter = part.contains("\\") || part.contains("\0");
                if (List.of("", ".", "..").contains(part) || hasForbiddenCharacter) {
                    throw new IllegalArgumentException("invalid file name '" + name
                            + "': use a relative path such as a/b.txt, without '.', '..', backslashes or NUL");
                }
            }
        }
    }

    /**
     * Returns the files below a directory, at any depth. Names, content and empty directories are copied; permissions
     * and times are not. A symbolic link or a special file below a source directory fails the transfer.
     *
     * <p>As a target, the directory is <b>replaced as a whole</b>: files that the source does not have are deleted. The
     * new files are staged beside the directory, so its parent must be writable and on the same file system. The path
     * shows all old files or all new files, or does not exist between the two renames that replace it. After a crash
     * between those renames, the next transfer to the directory first restores the old files.
     *
     * @param directory the directory, which need not exist if it is a target
     * @return a thread-safe set whose methods block
     * @throws IllegalArgumentException if the directory is the root of a file system
     */
    static FileSet directory(Path directory) {
        return new DirectoryFileSet(directory);
    }

    /** {@return the committed files, in any order and with distinct names} The list may be empty. */
    CompletionStage<List<Entry>> list();

    /**
     * Reads a part of a committed file.
     *
     * @param file an entry that {@link #list} returned
     * @param offset the position of the first byte
     * @param length the number of bytes; positive, and within the file
     * @return exactly {@code length} bytes; must fail if the file no longer has the entry's version
     */
    CompletionStage<ByteString> read(Entry file, long offset, int length);

    /**
     * Appends verified content to a staged file, which stays invisible until {@link #commit}. Each byte is written once
     * and in order, but the writes of different files may interleave.
     *
     * @param name a valid {@link Entry#name}
     * @param offset the number of bytes written to this file so far; 0 creates the file
     * @param content the bytes; empty only in the single write of an empty file or directory
     * @return a stage that completes when the store can accept the next write, which is what backpressures the sender
     */
    CompletionStage<Done> write(String name, long offset, ByteString content);

    /**
     * Atomically replaces the committed files with the staged files, of which there may be none.
     *
     * @return a stage that completes when the files are visible and durable
     */
    CompletionStage<Done> commit();

    /**
     * Discards the staged files, if any, and keeps the committed files.
     *
     * @return a stage that completes when the set is ready for another transfer
     */
    CompletionStage<Done> abort();
}
