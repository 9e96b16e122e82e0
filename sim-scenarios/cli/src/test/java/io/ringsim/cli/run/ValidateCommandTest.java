package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.fixtures.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidateCommandTest {
    private static final String GOOD =
            Golden.resource("scenarios/good/design.yaml").toString();
    private static final String BAD =
            Golden.resource("scenarios/bad-shape/typos.yaml").toString();

    @Test
    void acceptsAValidFile() {
        CommandResult ran = CommandResult.with("validate", GOOD);

        assertThat(ran.exitCode()).isZero();
        assertThat(ran.out()).isEqualTo(GOOD + ": grow-while-a-peer-flaps, 6 nodes, 3 steps, 2 expectations\n");
    }

    @Test
    void reportsEveryErrorOfEveryFile() {
        CommandResult ran = CommandResult.with("validate", BAD, GOOD);

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.out()).startsWith(GOOD);
        assertThat(ran.err())
                .contains(BAD + ":2:31: num_token: unknown key in ring.datacenters.dc1; did you mean num_tokens?\n"
                        + "    2 | ring: { datacenters: { dc1: { num_token: 16, nodes: 3 } } }\n"
                        + "      |                               ^^^^^^^^^\n")
                .contains("9 errors");
    }

    @Test
    void reportsAnErrorOfASharedBaseOnce(@TempDir Path folder) throws IOException {
        var base = Files.writeString(
                folder.resolve("_base.yaml"), "ringsim: 1\nring: { datacenters: { dc1: { nodes: 3, vnodes: 4 } } }");
        var first = Files.writeString(folder.resolve("a.yaml"), "extends: _base.yaml\nkeyspaces: {}");
        var second = Files.writeString(folder.resolve("b.yaml"), "extends: ./a.yaml");

        CommandResult ran = CommandResult.with("validate", base.toString(), first.toString(), second.toString());

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err())
                .containsOnlyOnce("_base.yaml:2:41: vnodes")
                .containsOnlyOnce("2 | ring:")
                .doesNotContain("missing");
    }

    @Test
    void reportsErrorsAsData() {
        CommandResult ran = CommandResult.with("validate", BAD, GOOD, "--format", "json");

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.json().get(0).get("valid").asBoolean()).isFalse();
        assertThat(ran.json().get(0).get("errors").get(0).get("line").asInt()).isEqualTo(2);
        assertThat(ran.json().get(1).get("valid").asBoolean()).isTrue();
    }

    @Test
    void csvStartsWithAHeader() {
        assertThat(CommandResult.with("validate", BAD, "--format", "csv").out())
                .startsWith("file,line,column,what,remedy\n" + BAD + ",2,");
    }

    @Test
    void publishesTheSchema() {
        assertThat(CommandResult.with("validate", "--schema")
                        .json()
                        .get("$schema")
                        .asText())
                .contains("json-schema.org");
        assertThat(CommandResult.with("validate").exitCode()).isEqualTo(2);
    }

    @Tag("full")
    @Test
    void suitesAreListedShownAndCopied(@TempDir Path folder) throws IOException {
        Path copy = folder.resolve("mine.yaml");
        CommandResult list = CommandResult.with("suite", "list", "--format", "json");
        CommandResult show = CommandResult.with("suite", "show", "bootstrap");
        CommandResult first = CommandResult.with("suite", "copy", "bootstrap", copy.toString());
        CommandResult second = CommandResult.with("suite", "copy", "decommission", copy.toString());

        assertThat(list.json())
                .hasSizeGreaterThanOrEqualTo(4)
                .allSatisfy(
                        suite -> assertThat(suite.get("description").asText()).isNotBlank());
        assertThat(show.out()).contains("ringsim: 1");
        assertThat(first.exitCode()).isZero();
        assertThat(Files.readString(copy)).isEqualTo(show.out().replace("name: bootstrap\n", "name: mine\n"));
        assertThat(second.exitCode()).isEqualTo(2);
        assertThat(CommandResult.with("suite", "show", "bootstrp").err()).contains("did you mean bootstrap?");
        assertThat(CommandResult.with("validate", copy.toString()).exitCode()).isZero();
        list.json()
                .forEach(suite -> assertThat(
                                CommandResult.with("validate", suite.get("name").asText())
                                        .exitCode())
                        .isZero());
    }

    @Test
    void aCopiedSuiteNeverHasTheNameOfASuite(@TempDir Path folder) throws IOException {
        Path copy = folder.resolve("bootstrap.yaml");

        CommandResult.with("suite", "copy", "bootstrap", copy.toString());

        assertThat(Files.readString(copy)).contains("\nname: my-bootstrap\n");
    }
}
