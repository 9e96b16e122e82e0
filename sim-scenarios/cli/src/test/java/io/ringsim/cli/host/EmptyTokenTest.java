package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.host.config.HostConfig;
import io.ringsim.runtime.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmptyTokenTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", " \n"})
    void anEmptyTokenFileFailsTheCheckTheStartAndAnOperation(String text) throws IOException {
        var token = PrivateFiles.write(folder.resolve("token"), text).toString();
        var data = folder.resolve("data");
        var config = Files.writeString(folder.resolve("host.conf"), """
            ringsim.host { name = h1, seeds = ["127.0.0.1:25520"], data-directory = %s, admin.token-file = %s }
            """.formatted(
                        HostConfig.quoted(data.toString()), HostConfig.quoted(token)));

        for (var result : List.of(
                CommandResult.with("node", "--config", config.toString(), "--check"),
                CommandResult.with("node", "--config", config.toString()))) {
            assertThat(result.exitCode()).isEqualTo(5);
            assertThat(result.err()).contains(token);
        }
        assertThat(data).doesNotExist();

        var operation = CommandResult.with("admin", "drain", "--live", "127.0.0.1:1", "--token-file", token);
        assertThat(operation.exitCode()).isEqualTo(2);
        assertThat(operation.err()).contains("--token-file");
    }
}
