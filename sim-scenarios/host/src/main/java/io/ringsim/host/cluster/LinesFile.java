package io.ringsim.host.cluster;

import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.WholeFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A small text file that is replaced atomically. */
public record LinesFile(Disk disk, String name) {
    private static final int MAX_BYTES = 16 << 20;

    /** Returns the lines, or an empty list if the file does not exist. */
    public List<String> read() throws IOException {
        if (!disk.exists(name)) {
            return List.of();
        }
        // The previous process may have ended between the rename and its fsync.
        disk.syncDirectory(name.substring(0, Math.max(0, name.lastIndexOf('/'))));
        try (var file = disk.openRead(name)) {
            var bytes = ByteBuffer.allocate((int) Math.min(MAX_BYTES, file.size()));
            file.readFully(bytes, 0);
            return List.of(new String(bytes.array(), StandardCharsets.UTF_8).split("\r?\n", -1));
        }
    }

    public void write(List<String> lines) throws IOException {
        WholeFiles.replace(disk, name, String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }
}
