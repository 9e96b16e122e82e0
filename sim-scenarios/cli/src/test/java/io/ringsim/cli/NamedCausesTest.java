package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A scenario or script is accepted, or its message names the limit or the real cause. */
class NamedCausesTest {
    private static final String RING = "ringsim: 1\nring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }\n";
    private static final String KEYSPACE =
            "{ replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { %s } } }\n";

    @TempDir
    private Path folder = Path.of("");

    private CommandResult validate(String scenario) throws IOException {
        return CommandResult.with(
                "validate",
                Files.writeString(folder.resolve("s.yaml"), scenario).toString());
    }

    private static String keyspaces(int count, String table) {
        return "keyspaces:\n  k0: &k " + KEYSPACE.formatted(table)
                + IntStream.range(1, count).mapToObj(i -> "  k" + i + ": *k\n").collect(Collectors.joining());
    }

    @Test
    void sixtyAliasesAreValid() throws IOException {
        assertThat(validate(RING + keyspaces(61, "data_per_node: 1GiB")).exitCode())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"name:\u00A0join\nseed: 1", "limits:\n\u00A0\u00A0virtual: 1h", "seed: \u00A01"})
    void aNoBreakSpaceIsNamedWithItsLine(String lines) throws IOException {
        int line = 2
                + (int) lines.substring(0, lines.indexOf('\u00A0'))
                        .chars()
                        .filter(c -> c == '\n')
                        .count()
                + 1;

        assertThat(validate(RING + lines).err()).containsPattern("s.yaml:" + line + ":.*no-break space");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ```yaml|%s```|;                          1
            ~~~yaml|%s~~~|;                          1
            ```|%s;                                  1
            %s```|;                                  3
            Here is the file:||```yaml|%s```|Enjoy.; 3
            Here is the file|```yaml|%s```|;         2
            1. Save this:|   ```yaml|%s   ```|;      2
            """)
    void aCodeFenceIsNamedWithItsLine(String paste, int line) throws IOException {
        var result = validate(paste.replace('|', '\n').formatted(RING));

        assertThat(result.err()).containsPattern("s.yaml:" + line + ":\\d: a Markdown code fence is not YAML");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void aCodeFenceIsNamedInABaseAndInACassandraYaml() throws IOException {
        Files.writeString(folder.resolve("base.yaml"), "```yaml\n" + RING + "```\n");
        var config = Files.writeString(folder.resolve("cassandra.yaml"), "```yaml\nnum_tokens: 4\n```\n");

        assertThat(validate("ringsim: 1\nextends: base.yaml\n").err()).contains("base.yaml:1:1: a Markdown code fence");
        assertThat(CommandResult.with("import", "cassandra.yaml", config.toString())
                        .err())
                .contains("cassandra.yaml:1:1: a Markdown code fence");
    }

    @Test
    void anExtensionInCapitalsIsNotPartOfTheName() {
        assertThat(ScenarioReader.nameOf(Path.of("join.YAML"))).isEqualTo("join");
    }

    @Test
    void aCodeFenceInABlockScalarIsText() throws IOException {
        var scenario = RING + keyspaces(1, "rows: 1, row: 1B") + "description: |\n  ```\n  nodetool status\n  ```\n";

        assertThat(validate(scenario).exitCode()).isZero();
        assertThat(validate(scenario + "tags: [a").err())
                .contains("invalid YAML")
                .doesNotContain("fence");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            nodes: 100000, num_tokens: 4096;               [];  409,600,000
            nodes: 100000, num_tokens: 4096, tokens: even; [];  409,600,000
            nodes: 1, num_tokens: 4096; [{ at: 1s, do: bootstrap, count: 800 }]; 3,280,896
            """)
    void tooManyTokensAreRefused(String datacenter, String timeline, String count) throws IOException {
        var result = validate("ringsim: 1\nring: { datacenters: { dc1: { " + datacenter
                + " } } }\nkeyspaces: {}\ntimeline: " + timeline);

        assertThat(result.err()).contains("the ring has " + count + " tokens, but the limit is 3,000,000");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void rowsThatExceedTheHeapAreRefusedWithTheHeapThatTheyNeed() throws IOException {
        var result = validate(RING + keyspaces(400, "rows: 1M, row: 1KiB"));

        assertThat(result.err()).contains("need about 1.18 TiB of heap", "-Xmx1814g");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void theLimitOfSSTablesIsNamed() throws IOException {
        var table = "data_per_node: 20GiB, compaction: LCS, sstable_size: ";

        assertThat(validate(RING + keyspaces(1, table + "1MiB")).err())
                .contains("about 20,480 SSTables", "limit of 4,096");
        assertThat(validate(RING + keyspaces(1, table + "5MiB")).err()).doesNotContain("limit");
    }

    @Tag("full")
    @Test
    void anErrorOfAScriptNamesTheFirstLineOfItsStatement() throws IOException {
        var inner = Files.writeString(folder.resolve("inner.cql"), "\nSELEC 1;");
        var script = Files.writeString(
                folder.resolve("a.cql"), "USE shop;\n\n-- next\nSELEC *\nFROM t;\nSOURCE '" + inner + "'\nSELEC");

        assertThat(CommandResult.with("cql", "--simulated", "bootstrap", "-f", script.toString())
                        .err())
                .containsSubsequence(script + ":4: ", inner + ":2: ", script + ":7: ");
    }
}
