package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.file.ScenarioReader;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultProfileTest {
    @Test
    void runInitAndThePlaygroundUseProfileRingsim(@TempDir Path folder) {
        var file = folder.resolve("first.yaml");
        CommandResult.with("init", file.toString());

        assertThat(
                        profileOf(
                                "ringsim: 1\nmembership: akka-cluster\nring: { datacenters: { dc1: { nodes: 3 } } }\nkeyspaces: {}"))
                .isEqualTo(Profile.RINGSIM);
        assertThat(ScenarioReader.read(file).profile()).isEqualTo(Profile.RINGSIM);
        assertThat(profileOf(ServeCommand.SMALL_RING)).isEqualTo(Profile.RINGSIM);
    }

    private static Profile profileOf(String scenario) {
        return ScenarioReader.read(Source.of("scenario", scenario), Path.of("."), List.of(), new Problems())
                .profile();
    }
}
