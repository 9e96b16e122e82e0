package io.ringsim.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class MemoryDiskTest {
    @Test
    void aCrashKeepsExactlyWhatWasSynced() throws IOException {
        var disk = new MemoryDisk();
        var file = disk.create("kept");
        file.write(ByteBuffer.wrap(new byte[] {1, 2}), 0);
        file.force(true);
        disk.syncDirectory("");
        file.write(ByteBuffer.wrap(new byte[] {8, 9}), 1);
        for (int i = 0; i < 20; i++) {
            disk.create("lost" + i).force(true);
        }

        var after = disk.crash();

        assertThat(after.list("")).containsExactly("kept");
        assertThat(after.openRead("kept").size()).isEqualTo(2);
        var content = ByteBuffer.allocate(2);
        after.openRead("kept").readFully(content, 0);
        assertThat(content.array()).containsExactly(1, 2);
        assertThatThrownBy(() -> file.force(true)).isInstanceOf(PowerLostException.class);
    }

    @Test
    void aSecondCrashAlsoLosesEverythingUnsynced() throws IOException {
        var first = new MemoryDisk();
        first.create("log").force(true);
        first.syncDirectory("");
        var second = first.crash();
        var file = second.open("log");
        for (int i = 0; i < 20; i++) {
            file.write(ByteBuffer.allocate(1), i);
        }

        assertThat(second.crash().openRead("log").size()).isZero();
    }
}
