package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the death of a process ends a wait, instead of the wait's limit. */
@ExtendWith(HostLogs.class)
@EnabledOnOs(OS.LINUX)
class WaitTest {
    @Test
    void aWaitFailsWhenAProcessDies() throws IOException {
        ChildProcess.start("h1", new ProcessBuilder("sh", "-c", "exit 3"));

        assertThatThrownBy(() -> Wait.until("h1 is ready", () -> false))
                .hasMessage("h1 exited with code 3 while waiting until h1 is ready");
    }

    @Test
    void aLoopOfAScriptFailsWhenABackgroundProcessFails(@TempDir Path folder) {
        assertThatThrownBy(() -> ShellScript.run(folder, "", "(exit 3) &\nuntil false; do sleep 1; done"))
                .hasMessageContaining("the exit code of");
    }
}
