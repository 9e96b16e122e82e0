package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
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
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls before code writes to a file, and in place of creating temporary files. Only
 * instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class FileHooks {
    private FileHooks() {}

    /**
     * Called before a call that writes to a file. Records the first write of a simulated process to a real file, so
     * that a crash of the process can warn that the file is not affected.
     *
     * @param file a {@code Path}, a {@code File} or a file name; anything else is ignored
     */
    public static void writes(@Nullable Object file) {
        var world = World.current();
        if (world == null || !isRealFile(file)) {
            return;
        }
        if (!world.isInDriverProcess() && !world.process().hasWrittenRealFile()) {
            var caller = StackWalker.getInstance().walk(FileHooks::findCaller);
            world.process().onRealWrite(String.valueOf(file), caller.toString());
        }
    }

    private static boolean isRealFile(@Nullable Object file) {
        if (file instanceof Path path) {
            return path.getFileSystem().equals(FileSystems.getDefault());
        }
        return file instanceof File || file instanceof String;
    }

    /** Returns the frame of the instrumented code that called a hook of this class. */
    private static StackWalker.StackFrame findCaller(Stream<StackWalker.StackFrame> frames) {
        return frames.dropWhile(frame -> frame.getClassName().equals(FileHooks.class.getName()))
                .findFirst()
                .orElseThrow();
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

    /** Replaces {@code Files.createTempFile}. In a simulated directory, the name is generated from the seed. */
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

    /** Replaces {@code Files.createTempDirectory}. In a simulated directory, the name is generated from the seed. */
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
