package io.ringsim.host.cluster;

import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A small text file that is replaced atomically. */
public record LinesFile(Disk disk, String name) {
    private static final int LONGEST = 16 << 20;

    /** Returns the lines, or an empty list if the file does not exist. */
    public List<String> read() throws IOException {
        if (!disk.exists(name)) {
            return List.of();
        }
        disk.syncDirectory(""); // the previous process may have ended between the rename and its fsync
        try (var file = disk.openRead(name)) {
            var bytes = ByteBuffer.allocate((int) Math.min(LONGEST, file.size()));
            file.readFully(bytes, 0);
            return List.of(new String(bytes.array(), StandardCharsets.UTF_8).split("\r?\n", -1));
        }
    }

    public void write(List<String> lines) throws IOException {
        var temporary = name + ".tmp";
        disk.delete(temporary);
        try (var file = disk.create(temporary)) {
            file.write(ByteBuffer.wrap(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)), 0);
            file.force(true);
        }
        disk.rename(temporary, name);
        disk.syncDirectory("");
    }
}
