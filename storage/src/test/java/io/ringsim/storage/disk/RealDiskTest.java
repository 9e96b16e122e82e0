package io.ringsim.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RealDiskTest {
    @TempDir
    Path directory;

    /** The file system {@code /proc} has no free space. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theFreeSpaceDecidesIfTheTextOfAFailedWriteIsUnknown() {
        var unknown = new IOException("Espace insuffisant sur le disque");
        var full = Path.of("/proc/missing");

        assertThat(RealDisk.translateWriteFailure("a", unknown, full)).isInstanceOf(NoSpaceLeftException.class);
        assertThat(RealDisk.translateWriteFailure("a", unknown, directory))
                .isExactlyInstanceOf(FileSystemException.class);
        assertThat(RealDisk.translateWriteFailure("a", new IOException("Input/output error"), full))
                .isExactlyInstanceOf(FileSystemException.class);
        assertThat(RealDisk.translateWriteFailure("a", new NoSuchFileException("quota exceeded"), full))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void distinguishesAFullDiskFromOtherFailures() {
        assertThat(RealDisk.translateFailure("a/b", new IOException("No space left on device")))
                .isInstanceOf(NoSpaceLeftException.class)
                .hasMessageStartingWith("a/b: ");
        assertThat(RealDisk.translateFailure("a/b", new IOException("Disk quota exceeded")))
                .isInstanceOf(NoSpaceLeftException.class);
        assertThat(RealDisk.translateFailure("a/b", new IOException("Read-only file system")))
                .isInstanceOf(ReadOnlyDiskException.class)
                .hasMessageStartingWith("a/b: ");
        assertThat(RealDisk.translateFailure("a/b", new IOException("Input/output error")))
                .isExactlyInstanceOf(FileSystemException.class)
                .hasMessage("a/b: Input/output error");
    }

    @Test
    void reportsThatAnInterruptClosedTheFile() throws IOException {
        try (var file = RealDisk.at(directory).create("a")) {
            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 0))
                    .hasMessage("a: the file was closed because a thread was interrupted while using it");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void reportsWhichProcessHoldsTheLock() throws IOException {
        try (var lock = RealDisk.at(directory).lock()) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> RealDisk.at(directory).lock())
                    .hasMessageStartingWith(directory + "/lock: the data directory is already locked by this process");

            assertThat(Files.readString(directory.resolve("lock")))
                    .isEqualTo(Long.toString(ProcessHandle.current().pid()));
        }
    }

    @Test
    void mapsAFileThatIsLargerThanAByteBuffer() throws IOException {
        long boundary = 1L << 31;
        try (var file = RealDisk.at(directory).create("sparse")) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), boundary - 2);
            var buffer = ByteBuffer.allocate(4);

            file.readMapped(buffer, boundary - 2);

            assertThat(buffer.array()).containsExactly(1, 2, 3, 4);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there are no POSIX permissions")
    void onlyTheOwnerCanAccessWhatTheDiskCreates() throws IOException {
        var disk = RealDisk.at(directory.resolve("data"));
        disk.create("table/file").close();
        disk.lock().close();

        assertThat(Stream.of("data", "data/table").map(this::permissions)).containsOnly("rwx------");
        assertThat(Stream.of("data/table/file", "data/lock").map(this::permissions))
                .containsOnly("rw-------");
    }

    private String permissions(String path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(path)));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void rejectsTablesThatWereCopiedFromAnotherKindOfFileSystem() throws IOException {
        try (var mac = Jimfs.newFileSystem(Configuration.osX());
                var linux = Jimfs.newFileSystem(Configuration.unix())) {
            Files.createDirectories(mac.getPath("/n/data/shop/Orders@1.0"));
            Files.createDirectories(linux.getPath("/n/data/aux+"));

            assertThatThrownBy(RealDisk.at(mac.getPath("/n"))::lock).hasMessageEndingWith("rename it to +orders@1.0");
            assertThatThrownBy(RealDisk.at(linux.getPath("/n"))::lock).hasMessageEndingWith("rename it to aux");
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLockedDiskWritesNothingWhileItsDirectoryIsAwayOrReplaced() throws IOException {
        var root = directory.resolve("node");
        var disk = RealDisk.at(root);
        try (var lock = disk.lock()) {
            assertThat(lock).isNotNull();
            Files.move(root, directory.resolve("away"));
            assertThatThrownBy(() -> disk.create("data/shop/orders/a")).hasMessageContaining("unmounted");
            assertThat(root).doesNotExist();

            Files.createDirectory(root);
            assertThatThrownBy(() -> disk.create("commitlog/a")).hasMessageContaining("unmounted");
            assertThat(root).isEmptyDirectory();

            Files.delete(root);
            Files.move(directory.resolve("away"), root);
            disk.create("commitlog/a").close();
        }
    }
}
