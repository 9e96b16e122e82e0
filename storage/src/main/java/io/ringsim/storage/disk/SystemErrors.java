package io.ringsim.storage.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Recognizes errors of the operating system in any locale. Thread-safe.
 *
 * <p>An {@link IOException} has no error number, only the text of {@code strerror}, which the C library translates. This
 * class asks the same function for the texts of the errors that it knows. Nothing else reveals an exceeded quota, because
 * the file system then still reports free space.
 */
@RealWorld("asks the C library and the file system")
public final class SystemErrors {
    /** A write of this many bytes may fail as a whole, and so leave them free. */
    private static final long FULL_BELOW_BYTES = 1 << 20;

    /** An error, with its {@code errno} on Linux, and on macOS and the BSDs. */
    private record Errno(int linux, int bsd, String english) {}

    private static final List<Errno> KNOWN = List.of(
            new Errno(5, 5, "Input/output error"),
            new Errno(28, 28, "No space left on device"),
            new Errno(30, 30, "Read-only file system"),
            new Errno(32, 32, "Broken pipe"),
            new Errno(98, 48, "Address already in use"),
            new Errno(104, 54, "Connection reset by peer"),
            new Errno(111, 61, "Connection refused"),
            new Errno(122, 69, "Disk quota exceeded"));

    /** A holder, so that native code is called only when a message needs it. */
    private static final class Translated {
        static final List<String> TEXTS =
                KNOWN.stream().map(SystemErrors::strerror).toList();
    }

    private SystemErrors() {}

    /** Returns a message with the English text of a known error in place of its translation. */
    public static String inEnglish(String message) {
        if (!namesKnownError(message)) {
            for (int i = 0; i < KNOWN.size(); i++) {
                if (message.contains(Translated.TEXTS.get(i))) {
                    return message.replace(Translated.TEXTS.get(i), KNOWN.get(i).english());
                }
            }
        }
        return message;
    }

    /** Returns whether the text of a failure says that the disk is full, or that a quota is exceeded. */
    public static boolean isDiskFull(Throwable failure) {
        return says(failure, "no space left", "quota exceeded", "not enough space");
    }

    /**
     * Returns whether a write has failed for lack of space. The free space decides if the text is unknown, as a
     * translation by Windows is.
     *
     * @param place the file or a directory above it, which need not exist
     */
    public static boolean isDiskFull(IOException failure, Path place) {
        boolean hasNoSpecificType =
                failure.getClass() == IOException.class || failure.getClass() == FileSystemException.class;
        return isDiskFull(failure)
                || (hasNoSpecificType && !namesKnownError(reason(failure)) && lacksSpace(place.toAbsolutePath()));
    }

    static boolean isReadOnly(IOException failure) {
        return says(failure, "read-only file system", "write protected");
    }

    private static boolean says(Throwable failure, String... phrases) {
        return Stream.of(phrases).anyMatch(reason(failure).toLowerCase(Locale.ROOT)::contains);
    }

    private static String reason(Throwable failure) {
        var text = failure instanceof FileSystemException file ? file.getReason() : failure.getMessage();
        return text == null ? "" : inEnglish(text);
    }

    private static boolean namesKnownError(String message) {
        return KNOWN.stream().map(Errno::english).anyMatch(message::contains);
    }

    private static boolean lacksSpace(Path place) {
        try {
            return Files.getFileStore(place).getUsableSpace() < FULL_BELOW_BYTES;
        } catch (IOException missing) {
            return place.getParent() != null && lacksSpace(place.getParent());
        }
    }

    /** Returns the text of the C library, or the English text if the JVM may not call native code. */
    @SuppressWarnings("restricted")
    private static String strerror(Errno error) {
        var system = System.getProperty("os.name", "");
        if (system.startsWith("Windows")) {
            return error.english();
        }
        try {
            var linker = Linker.nativeLinker();
            var function = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("strerror"), FunctionDescriptor.of(ADDRESS, JAVA_INT));
            var text = (MemorySegment) function.invokeExact(system.equals("Linux") ? error.linux() : error.bsd());
            // getString() knows only the standard charsets, and a locale may have another one, such as EUC-JP.
            var bytes =
                    text.reinterpret(Integer.MAX_VALUE).getString(0, ISO_8859_1).getBytes(ISO_8859_1);
            return new String(bytes, Charset.forName(System.getProperty("sun.jnu.encoding")));
        } catch (Throwable unavailable) {
            return error.english();
        }
    }
}
