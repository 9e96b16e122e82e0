package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FolderFilesTest {
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "creating a symbolic link needs a privilege")
    void removingRunsDoesNotFollowASymbolicLink(@TempDir Path folder) throws IOException {
        Path variant = folder.resolve("join");
        Path oldRun = Files.createDirectories(variant.resolve("1"));
        Path archive = Files.createDirectory(folder.resolve("archive"));
        Files.createFile(oldRun.resolve("report.html"));
        Files.createFile(archive.resolve("report.html"));
        Files.createSymbolicLink(variant.resolve("2"), archive);

        FolderFiles.removeRuns(variant, run -> false);

        assertThat(oldRun).doesNotExist();
        assertThat(archive.resolve("report.html")).exists();
    }
}
