package io.ringsim.runtime;

import io.ringsim.runtime.filesystem.VirtualFileSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls before code writes to a file, and in place of creating temporary files. Only
 * instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class FileHooks {
    /** The first write of a process to a real file, with the code that made it. */
    record RealWrite(String file, String code) {}

    /** The code that has had its warning. Otherwise every seed would repeat it. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private FileHooks() {}

    /** Notes a call that writes to its argument, if that is a real file or its name. */
    public static void writes(@Nullable Object file) {
        var world = World.current();
        boolean isReal = file instanceof Path path
                ? path.getFileSystem().equals(FileSystems.getDefault())
                : file instanceof File || file instanceof String;
        if (isReal && world != null && !world.isInDriverProcess() && world.process().realWrite == null) {
            var code = StackWalker.getInstance()
                    .walk(frames -> frames.dropWhile(
                                    frame -> frame.getClassName().equals(FileHooks.class.getName()))
                            .findFirst()
                            .orElseThrow());
            world.process().realWrite = new RealWrite(String.valueOf(file), code.toString());
        }
    }

    /** Notes a call that opens a file with the given options, or with the mode of a {@code RandomAccessFile}. */
    public static void opens(@Nullable Object file, @Nullable Object options) {
        if (isWritable(options)) {
            writes(file);
        }
    }

    private static boolean isWritable(@Nullable Object options) {
        if (options instanceof Object[] array) {
            return VirtualFileSystem.isWritable(List.of(array));
        }
        return options instanceof Collection<?> set ? VirtualFileSystem.isWritable(set) : !"r".equals(options);
    }

    /** Notes a call that copies or moves a source to a target. */
    public static void copies(@Nullable Object source, @Nullable Object target) {
        writes(target);
    }

    /** Warns that the crash of a process has no effect on the real files that it has written. */
    static void warnOfRealWrite(VirtualProcess process) {
        var write = process.realWrite;
        if (write != null && WARNED.add(write.code)) {
            System.err.println("RingSim: warning: " + process.name() + " has crashed after it wrote to the real file "
                    + write.file + " at " + write.code + ". A simulated crash loses nothing in a real file, so a"
                    + " missing fsync goes unnoticed. Give the system a Path from simulation.directory(name), or"
                    + " annotate that code with @RealWorld.");
        }
    }

    /** Replaces the JDK's method, whose names are not generated from the seed. */
    public static Path createTempFile(
            Path directory, @Nullable String prefix, @Nullable String suffix, FileAttribute<?>... attributes)
            throws IOException {
        var world = World.current();
        if (world == null || !VirtualFileSystem.isSimulated(directory)) {
            return Files.createTempFile(directory, prefix, suffix, attributes);
        }
        var name = randomName(world, prefix) + Objects.requireNonNullElse(suffix, ".tmp");
        return Files.createFile(directory.resolve(name), attributes);
    }

    /** Replaces the JDK's method, whose names are not generated from the seed. */
    public static Path createTempDirectory(Path directory, @Nullable String prefix, FileAttribute<?>... attributes)
            throws IOException {
        var world = World.current();
        if (world == null || !VirtualFileSystem.isSimulated(directory)) {
            return Files.createTempDirectory(directory, prefix, attributes);
        }
        return Files.createDirectory(directory.resolve(randomName(world, prefix)), attributes);
    }

    private static String randomName(World world, @Nullable String prefix) {
        return Objects.requireNonNullElse(prefix, "")
                + Long.toUnsignedString(world.unseededRandom().nextLong());
    }
}
