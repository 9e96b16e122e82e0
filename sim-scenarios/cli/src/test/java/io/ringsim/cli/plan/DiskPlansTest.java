package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.cli.CommandResult;
import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.KeyspaceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plans the disk space from an operator's files. The small ring is that of the recording {@code cleanup-on-small-disks};
 * its listings of files and snapshots were written from the recorded sizes.
 */
@Tag("full")
class DiskPlansTest {
    private static final String RECORDED =
            "plan add --ring @ring.txt --with @df.txt --with @schema.cql --with @tablestats.txt --free new=2GiB";
    private static final String LARGE = " --ring @large-status.txt";

    @TempDir
    private Path folder;

    /** Runs a command. An argument that starts with @ names a sample input. */
    private static CommandResult run(String line, String... more) {
        var words = Stream.of(line.split(" ", -1))
                .map(word -> word.startsWith("@")
                        ? Golden.resource("disks/" + word.substring(1)).toString()
                        : word);
        return CommandResult.with(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void theLargestSSTableFailsTheRecordedCleanupAndSnapshotsAreUnknown() {
        assertThat(run(RECORDED).out())
                .contains("Verdict: will fail", "cleanup 127.0.0.101: No space left", "nodetool listsnapshots")
                .doesNotContain("cleanup 127.0.0.102");
    }

    @Test
    void withTheListingsBothRecordedFailuresArePredicted() {
        assertThat(run(RECORDED + " --with @files.txt --with @snapshots.txt").out())
                .contains("cleanup 127.0.0.101: No space left", "cleanup 127.0.0.103: No space left")
                .doesNotContain(
                        "cleanup 127.0.0.102", "cleanup 127.0.0.104", "--with files.txt", "--with snapshots.txt");
    }

    @ParameterizedTest
    @CsvSource({
        "'', depends",
        "' --with @schema.cql', depends",
        "' --with @snapshots.txt', depends",
        "' --with @tablestats.txt', will fail",
        "' --with @files.txt', will fail"
    })
    void theRecordedCleanupFailsOnceItsSSTableSizesAreGivenAndNeverWorks(String inputs, String verdict) {
        var plan = run("plan add --ring @ring.txt --with @df.txt --free new=2GiB -F json" + inputs);

        assertThat(plan.json().get("verdict").asText()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "add --count 3 --with @large-one-big-sstable.txt --free 150GiB,new=2TiB | Verdict: will fail",
                // The copy of the largest SSTable just fits if the smaller ones have shrunk first.
                "add --count 3 --with @large-one-big-sstable.txt --free 250GiB,new=2TiB | Verdict: depends",
                "add --load 6GiB --with @default-ucs.yaml --free 2GiB,new=2TiB | DESCRIBE SCHEMA",
                "shrink --count 3 --with @large-ttl-tablestats.txt --with @large-ttl.cql --free 900GiB --writes 8k/s | Verdict: depends",
                "add --count 3 --with @large-one-big-sstable.txt --compaction UCS --free 150GiB,new=2TiB | Verdict: will fail",
                "add --writes 100/s | never expire",
                "bootstrap --node new --with @large-df.txt --load 1.55TiB | (94%)",
                "cleanup --node 10.0.0.1 --profile 3.11 | at 16 MiB/s",
                "add | nodetool listsnapshots  #"
            })
    void aPlanUsesWhatTheOperatorHas(String arguments, String expected) {
        assertThat(run("plan " + arguments + LARGE).out()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // The load of 10.0.1.2 fits on the other nodes, but the fitted tokens select another node.
                "shrink --ring @uneven-status.txt --free 10GiB,10.0.1.4=20GiB,10.0.1.1=15GiB,10.0.1.3=14GiB | 3",
                "shrink --ring @uneven-status.txt --free 10GiB | 1",
                // Whichever node is selected, another one may have to leave instead.
                "shrink --ring @large-status.txt --free 3TiB,10.0.0.1=1GiB | 3",
                "shrink --ring @large-status.txt --free 3TiB,10.0.0.2=1GiB | 3",
                "shrink --ring @large-status.txt --free 3TiB | 0",
                // The load of dc1 doubles, but the measured node may be in dc2.
                "remove-datacenter --dc dc2 --ring @two-datacenters-status.txt --reads 10k/s --cpu-utilization 60% --disk-utilization 20% | 3",
                "remove-datacenter --dc dc2 --ring @two-datacenters-status.txt --reads 10k/s --cpu-utilization 30% --disk-utilization 20% | 0"
            })
    void aVerdictIsCertainOnlyIfItHoldsForEachNodeThatCanBeMeant(String arguments, int exitCode) {
        var plan = run("plan " + arguments);

        assertThat(plan.exitCode()).as("%s%s", plan.err(), plan.out()).isEqualTo(exitCode);
    }

    @Test
    void aPlanThatAGuessHasStoppedKeepsItsCapacitiesAndRequiresNothing() {
        var plan = run("plan decommission --node 10.0.1.1 --ring @uneven-status.txt --free 500GiB,10.0.1.2=3GiB");

        assertThat(plan.out())
                .contains("Verdict: depends")
                .containsPattern("Fullest disk +10.0.1.2 .*\\(1\\d\\d%\\)")
                .doesNotContain("Peak range");
    }

    @ParameterizedTest
    @CsvSource({"blob, 102", "json, 27", "series, 8"})
    void theCostOfRewritingFollowsFromTablestats(String rows, double mebibytesPerSecond) throws IOException {
        var table = importedTables(Golden.resource("disks/" + rows + ".tablestats.txt"))
                .get(0);

        assertThat(40 / table.shape().rewriteCost()).isCloseTo(mebibytesPerSecond, withinPercentage(12));
    }

    @Test
    void manySmallTablesAreCombinedAndKeepTheirBytes() throws IOException {
        var text = new StringBuilder("Keyspace : shop\n");
        for (int i = 1; i <= 200; i++) {
            text.append("Table: t" + i + "\nSpace used (live): " + (100L << 30) / i + "\n");
        }

        var tables = importedTables(Files.writeString(folder.resolve("tablestats.txt"), text));

        assertThat(tables)
                .extracting(KeyspaceSpec.Table::name)
                .containsExactlyInAnyOrder("t1", "t2", "t3", "small_tables");
        assertThat(tables.stream().mapToLong(KeyspaceSpec.Table::dataPerNode).sum())
                .isCloseTo(600L << 30, withinPercentage(0.001));
    }

    @Test
    void anSSTableLargerThanItsTableIsAnErrorThatNamesBoth() throws IOException {
        var file = Files.writeString(
                folder.resolve("tablestats.txt"),
                "Keyspace : shop\nTable: t\nMax SSTable size: 2.000GiB\nSpace used (live): 1 GiB\n");

        assertThat(run("plan add" + LARGE, "--with", file.toString()).err())
                .contains("tablestats.txt:3", "is 2 GiB", "only 1 GiB");
    }

    @Test
    void aLoadDoesNotEnlargeTheDiskOfDf() {
        assertThat(run("plan add --with @large-df.txt --load 2TiB" + LARGE).err())
                .contains("does not fit its disk of 1.7 TiB");
    }

    @Test
    void snapshotsCountWithoutASchema() {
        assertThat(run("plan add --ring @ring.txt --with @df.txt --with @snapshots.txt --compaction TWCS")
                        .out())
                .contains("cleanup 127.0.0.103: No space left", "clearsnapshot");
    }

    private List<KeyspaceSpec.Table> importedTables(Path tablestats) throws IOException {
        var file = folder.resolve("ring.yaml");
        var result = run(
                "import status @large-status.txt --replication NetworkTopologyStrategy:3",
                "--with",
                tablestats.toString(),
                "-o",
                file.toString());
        assertThat(result.exitCode()).as(result.err()).isZero();
        return ScenarioReader.read(Source.of("ring", Files.readString(file)), folder, List.of(), new Problems())
                .keyspaces()
                .get(0)
                .tables();
    }
}
