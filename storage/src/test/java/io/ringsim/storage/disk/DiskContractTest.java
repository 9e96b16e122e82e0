package io.ringsim.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract that every {@link Disk} must satisfy. */
class DiskContractTest {
    @Nested
    class OfTheRealDiskTest extends Contract {
        @TempDir
        Path directory;

        @Override
        Disk disk() throws IOException {
            return RealDisk.at(directory.resolve("a/node"));
        }
    }

    @Nested
    class OfTheSimulatedDiskTest extends Contract {
        @Override
        Disk disk() {
            return SimulatedDisk.empty();
        }
    }

    @Nested
    class OfTheMemoryDiskTest extends Contract {
        @Override
        Disk disk() {
            return new MemoryDisk();
        }
    }

    @Nested
    class OfWindowsTest extends Contract {
        @Override
        Disk disk() throws IOException {
            return RealDisk.at(Jimfs.newFileSystem(Configuration.windows()).getPath("a/node"));
        }
    }

    @Nested
    class OfMacOsTest extends Contract {
        @Override
        Disk disk() throws IOException {
            return RealDisk.at(Jimfs.newFileSystem(Configuration.osX()).getPath("a/node"));
        }
    }

    abstract static class Contract {
        abstract Disk disk() throws IOException;

        @Test
        void aWritePastTheEndLeavesZerosInTheGap() throws IOException {
            try (var file = disk().create("gap")) {
                file.write(bytes("0123"), 0);
                file.write(bytes("x"), 6);

                assertThat(read(file, 0, 7)).isEqualTo("0123\0\0x");
            }
        }

        @Test
        void separatesKeyspacesAndTablesThatDifferOnlyInCase() throws IOException {
            var disk = disk();
            for (var table : List.of("Shop/orders", "shop/orders@1.0", "shop/Orders@1.0", "aux/nul")) {
                disk.create("data/" + table + "/rs-1-big-Data.db").close();
            }
            disk.lock().close();

            assertThat(disk.list("data")).containsExactly("Shop/", "aux/", "shop/");
            assertThat(disk.list("data/shop")).containsExactly("Orders@1.0/", "orders@1.0/");
            assertThat(disk.list("data/Shop/orders")).containsExactly("rs-1-big-Data.db");
        }

        @Test
        void readsWhatWasWritten() throws IOException {
            try (var file = disk().create("log/one")) {
                file.write(bytes("hello, world"), 0);
                file.write(bytes("W"), 7);

                assertThat(read(file, 0, 12)).isEqualTo("hello, World");
                assertThat(read(file, 7, 3)).isEqualTo("Wor");
                assertThat(file.size()).isEqualTo(12);
                assertThat(file.path()).isEqualTo("log/one");
            }
        }

        @Test
        void readsZerosWhereNothingWasWritten() throws IOException {
            try (var file = disk().create("sparse")) {
                file.write(bytes("x"), 100_000);

                assertThat(file.size()).isEqualTo(100_001);
                assertThat(read(file, 99_998, 3)).isEqualTo("\0\0x");
            }
        }

        @Test
        void saysWhereAFileEnds() throws IOException {
            try (var file = disk().create("short")) {
                file.write(bytes("abc"), 0);

                assertThat(file.read(ByteBuffer.allocate(10), 0)).isEqualTo(3);
                assertThat(file.read(ByteBuffer.allocate(10), 3)).isEqualTo(-1);
                assertThatThrownBy(() -> file.readFully(ByteBuffer.allocate(2), 2))
                        .isInstanceOf(EOFException.class)
                        .hasMessageContaining("short ends at offset 3");
                assertThatThrownBy(() -> readMapped(file, 2, 2))
                        .isInstanceOf(EOFException.class)
                        .hasMessageContaining("short ends at offset 3");
            }
        }

        @Test
        void aMappedReadFillsTheRestOfTheBufferWhichOutlivesTheFile() throws IOException {
            var disk = disk();
            write(disk, "data", "0123456789");
            var buffer = bytes("abcdefg").slice(1, 5).position(1);

            try (var file = disk.openRead("data")) {
                file.readMapped(buffer, 3);
            }

            assertThat(text(buffer.flip())).isEqualTo("b3456");
        }

        @Test
        void aMappedReadOfAClosedFileFails() throws IOException {
            var disk = disk();
            write(disk, "data", "01");
            var mapped = disk.openRead("data");
            var unread = disk.openRead("data");
            readMapped(mapped, 0, 2);

            for (var file : List.of(mapped, unread)) {
                file.close();
                file.close();

                assertThatThrownBy(() -> readMapped(file, 0, 2))
                        .isInstanceOf(IOException.class)
                        .hasMessageStartingWith("data: ");
            }
        }

        @Test
        void aMappedReadSeesWhatWasAddedSinceTheFirst() throws IOException {
            try (var file = disk().create("data")) {
                file.write(bytes("01"), 0);
                assertThat(readMapped(file, 0, 2)).isEqualTo("01");
                file.write(bytes("23"), 2);

                assertThat(readMapped(file, 0, 4)).isEqualTo("0123");
            }
        }

        @Test
        void makesEveryFileOnce() throws IOException {
            var disk = disk();
            disk.create("t/a").close();

            assertThatThrownBy(() -> disk.create("t/a"))
                    .isInstanceOf(FileAlreadyExistsException.class)
                    .hasMessageContaining("t/a");
        }

        @Test
        void namesAFileThatIsNotThere() throws IOException {
            var disk = disk();

            assertThat(disk.exists("t/none")).isFalse();
            for (var open : List.<Attempt>of(disk::open, disk::openRead, path -> disk.rename(path, "b"))) {
                assertThatThrownBy(() -> open.on("none"))
                        .isInstanceOf(NoSuchFileException.class)
                        .hasMessageContaining("none");
            }
        }

        @Test
        void listsNamesInOrder() throws IOException {
            var disk = disk();
            for (var path : List.of("t/b", "t/a", "t/deep/er/x", "t/c")) {
                disk.create(path).close();
            }

            assertThat(disk.list("t")).containsExactly("a", "b", "c", "deep/");
            assertThat(disk.list("t/deep")).containsExactly("er/");
            assertThat(disk.list("")).containsExactly("t/");
            assertThat(disk.list("none")).isEmpty();
            assertThat(disk.exists("t/deep")).isTrue();
        }

        @Test
        void renamesInPlaceOfWhatHadTheName() throws IOException {
            var disk = disk();
            write(disk, "t/new", "new");
            write(disk, "t/old", "old");

            disk.rename("t/new", "t/old");

            assertThat(disk.list("t")).containsExactly("old");
            try (var file = disk.openRead("t/old")) {
                assertThat(read(file, 0, 3)).isEqualTo("new");
            }
        }

        @Test
        void readsOnInAFileThatWasDeletedWhileOpen() throws IOException {
            var disk = disk();
            write(disk, "t/a", "still");

            try (var file = disk.openRead("t/a")) {
                disk.delete("t/a");
                disk.delete("t/a");

                assertThat(disk.exists("t/a")).isFalse();
                assertThat(read(file, 0, 5)).isEqualTo("still");
            }
        }

        @Test
        void deletesOnlyDirectoriesThatAreEmpty() throws IOException {
            var disk = disk();
            disk.create("t/a").close();

            assertThatThrownBy(() -> disk.delete("t"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("t: the directory is not empty");
            disk.delete("t/a");
            disk.delete("t");

            assertThat(disk.exists("t")).isFalse();
        }

        @Test
        void opensNoDirectory() throws IOException {
            var disk = disk();
            disk.create("t/a").close();

            assertThatThrownBy(() -> disk.openRead("t"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("t: is a directory");
        }

        @Test
        void writesOnlyWhatIsOpenForWriting() throws IOException {
            var disk = disk();
            write(disk, "a", "x");

            try (var file = disk.openRead("a")) {
                assertThatThrownBy(() -> file.write(bytes("y"), 0)).isInstanceOf(NonWritableChannelException.class);
            }
        }

        @Test
        void refusesWhatIsClosed() throws IOException {
            var file = disk().create("a");
            file.close();
            file.close();

            assertThatThrownBy(() -> file.write(bytes("y"), 0))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("a: ");
            assertThatThrownBy(() -> file.read(bytes("y"), 0))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("a: ");
        }

        @Test
        void syncsFilesAndDirectories() throws IOException {
            var disk = disk();
            try (var file = disk.create("t/a")) {
                file.write(bytes("x"), 0);
                file.force(false);
                file.force(true);
            }

            disk.syncDirectory("t");
            disk.syncDirectory("");

            assertThatThrownBy(() -> disk.syncDirectory("none"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("none");
        }

        @Test
        void leadsNowhereElse() throws IOException {
            var disk = disk();

            for (var path : List.of("../a", "/etc/passwd", "a/../../b", "a//b", "a/")) {
                assertThatThrownBy(() -> disk.create(path)).isInstanceOf(IllegalArgumentException.class);
            }
        }

        @Test
        void servesOneStoreOnly() throws IOException {
            var disk = disk();

            try (var lock = disk.lock()) {
                assertThat(lock).isNotNull();
                assertThat(disk.list("")).isEmpty();
                assertThatThrownBy(disk::lock).isInstanceOf(IOException.class).hasMessageContaining("already");
            }
            disk.lock().close();
        }

        @Test
        void knowsItsFreeSpace() throws IOException {
            assertThat(disk().freeBytes()).isPositive();
        }

        private interface Attempt {
            void on(String path) throws IOException;
        }

        private static void write(Disk disk, String path, String text) throws IOException {
            try (var file = disk.create(path)) {
                file.write(bytes(text), 0);
            }
        }

        private static ByteBuffer bytes(String text) {
            return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
        }

        private static String read(DiskFile file, long position, int length) throws IOException {
            var buffer = ByteBuffer.allocate(length);
            file.readFully(buffer, position);
            return text(buffer.flip());
        }

        private static String readMapped(DiskFile file, long position, int length) throws IOException {
            var buffer = ByteBuffer.allocate(length);
            file.readMapped(buffer, position);
            return text(buffer.flip());
        }

        private static String text(ByteBuffer bytes) {
            return StandardCharsets.US_ASCII.decode(bytes.duplicate()).toString();
        }
    }
}
