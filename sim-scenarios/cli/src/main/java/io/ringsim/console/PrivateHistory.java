package io.ringsim.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.jline.reader.impl.history.DefaultHistory;
import org.slf4j.LoggerFactory;

/** The history of the CQL shell, which omits the lines that may contain a password. */
final class PrivateHistory extends DefaultHistory {
    private final Console console;

    PrivateHistory(Console console) {
        this.console = console;
    }

    /** Makes the history file readable only by its owner, because statements contain data. */
    static void restrictToOwner(Path file) {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        var permissions = PosixFilePermissions.fromString("rw-------");
        try {
            if (Files.exists(file)) {
                Files.setPosixFilePermissions(file, permissions);
            } else {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(permissions));
            }
        } catch (IOException failure) {
            // The shell works without a history, for example with a read-only home directory.
            LoggerFactory.getLogger(PrivateHistory.class).warn("Cannot make {} private: {}", file, failure.toString());
        }
    }

    @Override
    public void add(Instant time, String line) {
        if (!console.isSecret(line)) {
            super.add(time, line);
        }
    }
}
