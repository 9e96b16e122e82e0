package io.ringsim.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.disk.FileContents;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulatedDiskTest {
    private final SimulatedDisk disk = SimulatedDisk.empty();

    @Test
    void disksThatShareFilesChangeThemIndependently() throws IOException {
        var original = SimulatedDisk.empty();
        int length = 10_000; // two whole pages, and part of a third
        try (var file = original.create("file")) {
            file.write(ByteBuffer.allocate(length), 0);
            file.force(/* metadata= */ true);
        }
        original.syncDirectory("");
        var twin = SimulatedDisk.empty().withFilesOf(original);

        try (var file = original.open("file")) {
            file.write(ByteBuffer.wrap(new byte[] {1}), 5);
            file.write(ByteBuffer.wrap(new byte[] {1}), length - 1);
            assertThat(read(file, 5, 1).get()).isEqualTo((byte) 1);
        }
        original.flip("file", 5_000, 0);

        try (var file = twin.openRead("file")) {
            assertThat(read(file, 0, length)).isEqualTo(ByteBuffer.allocate(length));
        }
    }

    @Test
    void readFullyContinuesAfterShortReads() throws IOException {
        try (var file = disk.create("a")) {
            var content = new byte[] {1, 2, 3};
            file.write(ByteBuffer.wrap(content), 0);
            InvocationHandler oneByteAtATime = (proxy, method, args) -> {
                if (method.isDefault()) {
                    return InvocationHandler.invokeDefault(proxy, method, args);
                }
                ((ByteBuffer) args[0]).put(read(file, (long) args[1], 1));
                return 1;
            };
            var slowFile = (DiskFile) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {DiskFile.class}, oneByteAtATime);

            var buffer = ByteBuffer.allocate(content.length);
            slowFile.readFully(buffer, 0);
            assertThat(buffer.array()).isEqualTo(content);
        }
    }

    @Test
    void keepsFsyncedDataAfterACrashAtAnyOperation() throws IOException {
        for (int operation = 1; operation < 8; operation++) {
            var crashing = SimulatedDisk.empty();
            crashing.faults().failAt(operation);
            boolean safe = replaced(crashing);

            for (long seed = 0; seed < 20; seed++) {
                var after = crashing.crash(Randomness.of(seed));

                assertThat(after.operations()).isZero();
                assertThat(safe).isEqualTo(operation > 5);
                if (safe) {
                    assertThat(after.list("")).containsExactly("a");
                    assertThat(content(after, "a")).containsExactly(7, 7, 7);
                }
            }
        }
    }

    private static boolean replaced(SimulatedDisk disk) {
        try (var file = disk.create("a.tmp")) {
            file.write(ByteBuffer.wrap(new byte[] {7, 7, 7}), 0);
            file.force(true);
            disk.rename("a.tmp", "a");
            disk.syncDirectory("");
        } catch (IOException lost) {
            assertThat(lost).isInstanceOf(PowerLostException.class);
            return false;
        }
        return true;
    }

    @Test
    void failsAllOperationsAfterAPowerLoss() throws IOException {
        var file = disk.create("a");
        disk.faults().failAt(2);

        assertThatThrownBy(() -> disk.exists("a")).isInstanceOf(PowerLostException.class);
        assertThatThrownBy(file::size).isInstanceOf(PowerLostException.class);
        assertThatThrownBy(() -> file.force(true)).isInstanceOf(PowerLostException.class);
        assertThatThrownBy(() -> disk.create("b")).isInstanceOf(PowerLostException.class);
        assertThatThrownBy(disk::lock).isInstanceOf(PowerLostException.class);
    }

    @Test
    void keepsUnsyncedWritesAfterAProcessCrash() throws IOException {
        var file = disk.create("a");
        file.write(ByteBuffer.wrap(new byte[] {1, 2}), 0);
        disk.lock();

        var after = disk.restart();

        assertThat(content(after, "a")).containsExactly(1, 2);
        after.lock().close();
        assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 0)).isInstanceOf(PowerLostException.class);
    }

    @Tag("full")
    @Test
    void aCrashKeepsARandomSubsetOfUnsyncedWrites() throws IOException {
        var file = disk.create("a");
        file.force(true);
        disk.syncDirectory("");
        for (int i = 0; i < 3; i++) {
            file.write(ByteBuffer.wrap(filled(1024, i + 1)), 1024L * i);
        }

        var seen = new TreeSet<String>();
        for (long seed = 0; seed < 3000; seed++) {
            var content = content(disk.crash(Randomness.of(seed)), "a");
            var sectors = new StringBuilder();
            for (int at = 0; at < content.size(); at += 512) {
                var sector = new TreeSet<>(content.subList(at, at + 512));
                assertThat(sector).hasSize(1);
                assertThat(sector.first()).isIn(0, at / 1024 + 1);
                sectors.append(sector.first());
            }
            seen.add(sectors.toString());
        }

        assertThat(seen).contains("", "112233", "110033", "000033", "112200", "1122", "102000", "000000", "010203");
    }

    @Test
    void keepsARenamedFileUnderOneOfItsNames() throws IOException {
        write(disk, "old", 1);
        write(disk, "new", 2);
        disk.syncDirectory("");
        disk.rename("new", "old");
        var seen = new TreeSet<String>();

        for (long seed = 0; seed < 50; seed++) {
            var after = disk.crash(Randomness.of(seed));
            var names = after.list("");
            seen.add(names.toString());

            assertThat(content(after, "old")).containsExactly(names.contains("new") ? 1 : 2);
        }

        assertThat(seen).containsExactly("[new, old]", "[old]");
    }

    @Test
    void unsyncedCreationsAndDeletionsSurviveAtRandom() throws IOException {
        write(disk, "deleted", 1);
        disk.syncDirectory("");
        disk.delete("deleted");
        write(disk, "created", 2);
        var seen = new TreeSet<String>();

        for (long seed = 0; seed < 50; seed++) {
            seen.add(disk.crash(Randomness.of(seed)).list("").toString());
        }

        assertThat(seen).containsExactly("[]", "[created, deleted]", "[created]", "[deleted]");
    }

    @Test
    void aRenameIsDurableWhenEitherDirectoryIsSynced() throws IOException {
        for (var directory : List.of("from", "to")) {
            var moving = SimulatedDisk.empty();
            write(moving, "to/there", 9);
            write(moving, "from/a", 3);
            moving.rename("from/a", "to/a");
            moving.syncDirectory(directory);

            for (long seed = 0; seed < 20; seed++) {
                var after = moving.crash(Randomness.of(seed));
                assertThat(after.exists("from/a")).isFalse();
                assertThat(after.exists("to/a")).isEqualTo(true);
            }
        }
    }

    @Test
    void failsFsyncsWhenTheFaultIsInjected() throws IOException {
        disk.faults().setFailingForces(true);

        assertThatThrownBy(() -> write(disk, "a", 1)).hasMessageStartingWith("a: fsync failed");
    }

    @Test
    void keepsTheBeginningOfAWriteThatFillsTheDisk() throws IOException {
        var small = SimulatedDisk.empty(SimulatedDiskSettings.defaults().withCapacity(10_000));
        try (var file = small.create("a")) {
            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(20_000), 0))
                    .isInstanceOf(NoSpaceLeftException.class)
                    .hasMessageContaining("a: no space left");
            assertThat(file.size()).isEqualTo(8192);
            file.write(ByteBuffer.allocate(8192), 0);
            assertThatThrownBy(() -> small.create("b")).isInstanceOf(NoSpaceLeftException.class);

            small.delete("a");
            write(small, "b", 1);
        }
    }

    @Test
    void replacedAndDeletedFilesOccupyNoSpace() throws IOException {
        write(disk, "a", 1);
        var replaced = disk.create("b");
        replaced.write(ByteBuffer.allocate(5_000), 0);
        disk.rename("a", "b");
        replaced.write(ByteBuffer.allocate(5_000), 5_000);
        assertThat(disk.usedBytes()).isEqualTo(FileContents.PAGE);

        disk.delete("b");
        assertThat(disk.usedBytes()).isZero();
    }

    @Test
    void isFullFromAnOperationOn() throws IOException {
        disk.faults().noSpaceFrom(3);
        var file = disk.create("a");
        file.write(ByteBuffer.allocate(100), 0);

        file.write(ByteBuffer.allocate(100), 4000 - 4);
        assertThatThrownBy(() -> file.write(ByteBuffer.allocate(100), 4090)).isInstanceOf(NoSpaceLeftException.class);
        assertThat(disk.freeBytes()).isZero();
        disk.faults().clearNoSpace();
        file.write(ByteBuffer.allocate(100), 4090);
    }

    @Test
    void rejectsChangesWhenReadOnly() throws IOException {
        write(disk, "a", 1);
        var file = disk.open("a");
        disk.faults().setReadOnly(true);

        assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 0))
                .isInstanceOf(ReadOnlyDiskException.class)
                .hasMessageStartingWith("a: ");
        assertThatThrownBy(() -> disk.create("b")).isInstanceOf(ReadOnlyDiskException.class);
        assertThatThrownBy(() -> disk.delete("a")).isInstanceOf(ReadOnlyDiskException.class);
        assertThatThrownBy(() -> disk.rename("a", "b")).isInstanceOf(ReadOnlyDiskException.class);
        assertThat(content(disk, "a")).containsExactly(1);
    }

    @Test
    void flipsBitsPermanently() throws IOException {
        write(disk, "a", 1);
        disk.syncDirectory("");

        disk.flip("a", 0, 7);
        assertThat(content(disk, "a")).containsExactly(0x81);
        assertThat(content(disk.crash(Randomness.of(1)), "a")).containsExactly(0x81);
    }

    @Test
    void accumulatesTheCostOfItsOperations() throws IOException {
        var measured = SimulatedDisk.empty(new SimulatedDiskSettings(1 << 20, 1_000_000, 500_000, 10, 7000));
        var file = measured.create("a");
        assertThat(measured.takeCost()).isEqualTo(10);

        file.write(ByteBuffer.allocate(1000), 0);
        assertThat(measured.takeCost()).isEqualTo(10 + 2_000_000);

        measured.faults().slowDown(3);
        file.force(false);
        assertThat(measured.takeCost()).isEqualTo(3 * 7010);

        measured.faults().slowDown(1);
        file.readFully(ByteBuffer.allocate(1000), 0);
        assertThat(measured.takeCost()).isEqualTo(10 + 1_000_000);
        assertThat(measured.takeCost()).isZero();
        assertThat(measured.operations()).isEqualTo(4);
    }

    @Test
    void aHungDiskCompletesNothingAndKeepsOnlyEarlierDurableData() throws IOException {
        var hanging = SimulatedDisk.empty();
        hanging.faults().hangAfter(2, Randomness.of(1));
        for (var path : List.of("before", "after")) {
            assertThat(hanging.takeCost()).isLessThan(Long.MAX_VALUE);
            try (var file = hanging.create(path)) {
                file.force(true);
            }
            hanging.syncDirectory("");
        }

        assertThat(hanging.takeCost()).isEqualTo(Long.MAX_VALUE);
        assertThat(hanging.persistedView().list("")).containsExactly("before");
        var reset = hanging.crash(Randomness.of(1));
        assertThat(reset.list("")).containsExactly("before");
        assertThat(reset.takeCost()).isLessThan(Long.MAX_VALUE);
    }

    private static byte[] filled(int size, int value) {
        var bytes = new byte[size];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static void write(Disk disk, String path, int value) throws IOException {
        try (var file = disk.create(path)) {
            file.write(ByteBuffer.wrap(new byte[] {(byte) value}), 0);
            file.force(true);
        }
    }

    private static List<Integer> content(Disk disk, String path) throws IOException {
        try (var file = disk.openRead(path)) {
            var buffer = ByteBuffer.allocate((int) file.size());
            file.readFully(buffer, 0);
            var bytes = new ArrayList<Integer>();
            for (byte each : buffer.array()) {
                bytes.add(each & 0xFF);
            }
            return bytes;
        }
    }

    private static ByteBuffer read(DiskFile file, long position, int length) throws IOException {
        var buffer = ByteBuffer.allocate(length);
        file.readFully(buffer, position);
        return buffer.flip();
    }
}
