package com.example;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.zip.CRC32;

/** What a replica must not forget. Each line of the file has all of it, and the last intact line counts. */
final class Log {
    private final FileChannel channel;
    private final boolean fsyncs;
    long promised;
    State state = State.EMPTY;

    Log(Path directory, Replica.Bug bug) throws IOException {
        fsyncs = bug != Replica.Bug.MISSING_FSYNC;
        var file = directory.resolve("log");
        channel = FileChannel.open(file, CREATE, APPEND);
        try (var parent = FileChannel.open(directory)) {
            parent.force(true); // or a crash could lose the new file, with all its fsynced content
        }
        Files.readAllLines(file).forEach(this::recover);
    }

    private void recover(String line) {
        var parts = line.split("#");
        if (parts.length != 2 || !parts[1].equals(checksum(parts[0]))) {
            return; // torn by a crash or a full disk
        }
        var fields = parts[0].split(" ");
        var values = new TreeMap<String, Integer>();
        for (int i = 3; i < fields.length; i += 2) {
            values.put(fields[i], Integer.valueOf(fields[i + 1]));
        }
        promised = Long.parseLong(fields[0]);
        state = new State(Long.parseLong(fields[1]), Long.parseLong(fields[2]), values);
    }

    void append(long newPromise, State newState) throws IOException {
        var line = new StringBuilder(newPromise + " " + newState.epoch() + " " + newState.version());
        newState.values().forEach((key, value) -> line.append(" " + key + " " + value));
        var bytes = ByteBuffer.wrap(("\n" + line + "#" + checksum(line.toString()) + "\n").getBytes(US_ASCII));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        if (fsyncs) {
            channel.force(false);
        }
        promised = newPromise;
        state = newState;
    }

    private static String checksum(String text) {
        var crc = new CRC32();
        crc.update(text.getBytes(US_ASCII));
        return Long.toHexString(crc.getValue());
    }
}
