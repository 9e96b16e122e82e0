package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that neither a disk of unknown size nor a guess of the units of df decides the verdict of a plan. */
class UnknownDisksTest {
    /** Four nodes with 10 GiB each. If 10.0.0.4 leaves, 10.0.0.1 and 10.0.0.2 receive 5 GiB each. */
    private static final String RING = """
        Datacenter: dc1
        ==========
        Address   Rack  Status  State   Load    Owns    Token
        10.0.0.1  r1    Up      Normal  10 GiB  50.00%  -6917529027641081856
        10.0.0.2  r1    Up      Normal  10 GiB  50.00%  -2305843009213693952
        10.0.0.3  r1    Up      Normal  10 GiB  50.00%  2305843009213693952
        10.0.0.4  r1    Up      Normal  10 GiB  50.00%  6917529027641081856
        """;

    private static final String SCENARIO = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { racks: [r1], nodes: 4, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 2 }
            tables: { orders: { data_per_node: 100MiB, sstables: 1 } }
        """;

    private static final String LEAVE = "decommission --node 10.0.0.4";

    @TempDir
    private Path folder;

    private static JsonNode plan(String input, String line) {
        var ran = CommandResult.piped(input, ("plan " + line + " -F json").split(" ", -1));
        assertThat(ran.exitCode()).as(ran.err()).isIn(0, 1, 3);
        assertThat(ran.exitCode() == 3).isEqualTo(verdict(ran.json()).equals("depends"));
        return ran.json();
    }

    private static JsonNode planRing(String line) {
        return plan(RING, line + " --ring - --replication SimpleStrategy:2");
    }

    private JsonNode planWithDf(String line, String df) throws IOException {
        return planRing(line + " --with " + Files.writeString(folder.resolve("df.txt"), df));
    }

    private static String df(String command, String size, String free) {
        return command + "\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb " + size + " 11G " + free
                + " 1% /data\n";
    }

    private static String verdict(JsonNode plan) {
        return plan.get("verdict").asText();
    }

    @Test
    void aShrinkWithoutDiskSizesDependsOnDfAndHasARunbook() {
        var plan = planRing(LEAVE);

        assertThat(verdict(plan)).isEqualTo("depends");
        assertThat(plan.at("/steps/0/verdict").asText()).isEqualTo("depends");
        assertThat(plan.get("reason").asText())
                .contains("only known to hold 10 GiB", "10.0.0.1", "10.0.0.2")
                .doesNotContain("10.0.0.3");
        assertThat(plan.at("/doubts/0/inputs/0").asText()).isEqualTo("free space (--with df.txt): df -h");
        assertThat(plan.get("runbook")).isNotEmpty();
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        add
        shrink
        shrink --count max
        remove --node 10.0.0.4 --down 10.0.0.4
        rebuild --node 10.0.0.4
        move --node 10.0.0.4 --token 8000000000000000000
        alter --node 10.0.0.1 --replication-factor 3
        cleanup --node 10.0.0.1
        bootstrap --node n5 --tokens 0 --writes 100/s
        """)
    void everyChangeThatNeedsMoreSpaceOnAMemberDependsOnDf(String change) {
        assertThat(planRing(change).get("doubts").toString()).contains("--with df.txt");
        assertThat(verdict(planRing(change + " --free 1TiB"))).startsWith("will work");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        decommission, node: n4                   |                                                    | depends
        alter, node: n1, replication_factor: 3   |                                                    | depends
        alter, node: n1, replication_factor: 1   |                                                    | will work
        cleanup, node: n1                        |                                                    | will work
        restart, node: n1                        |                                                    | will work
        decommission, node: n4                   | disk: { capacity: { n1: 1GiB } }                   | depends
        decommission, node: n4                   | disk: { capacity: { n1: 1GiB, n2: 1GiB } }         | will work
        decommission, node: n4                   | disk: { capacity: { n1: 101MiB } }                 | will fail
        decommission, node: n4                   | overrides: [{ node: dc1, disk: { capacity: 1GiB } }] | will work
        """)
    void aTimelineDependsOnlyOnTheUnknownDisksThatGrow(String step, String model, String verdict) {
        var plan = plan(
                SCENARIO + (model == null ? "" : "model: { " + model + " }\n") + "timeline: [{ at: 1s, do: " + step
                        + " }]\n",
                "-");

        assertThat(verdict(plan)).as("%s", plan.get("reason")).startsWith(verdict);
        assertThat(plan.path("doubts").toString().contains("model.disk.capacity"))
                .isEqualTo(verdict.equals("depends"));
    }

    @Test
    void aMemberThatGainsRangesDependsOnDfEvenIfNoLoadIsKnown() {
        var plan = plan(RING.replace("10 GiB", "?     "), LEAVE + " --ring - --replication SimpleStrategy:2");

        assertThat(plan.get("reason").asText()).contains("gains data, on a disk of unknown size");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bootstrap --node n5 --tokens 0                         | will work | which can hold and compact 10 GiB
        bootstrap --node n5 --tokens 0                         | will work | the cleanups afterwards have room
        replace --node n5 --dead 10.0.0.4 --down 10.0.0.4      | will work | which can hold and compact 10 GiB
        bootstrap --node n5 --tokens 1,-4611686018427387904,4611686018427387904,9000000000000000000 | depends | which can hold and compact 10 GiB
        bootstrap --node n5 --tokens 0 --free 10.0.0.1=90GiB   | will work | of which the smallest has 100 GiB
        """)
    void aNewNodeIsAssumedToBeLikeItsPeers(String change, String verdict, String assumption) {
        var plan = planRing(change);

        assertThat(verdict(plan)).as("%s", plan.get("reason")).startsWith(verdict);
        assertThat(plan.get("notes").toString()).contains("like those of its peers", assumption);
    }

    @Tag("full")
    @Test
    void aNewNodeGetsTheDiskOfDfUnlessItsOwnIsGiven() throws IOException {
        String df = df("$ df -h", "1.0T", "1013G");

        assertThat(planWithDf("add", df).get("notes").toString()).contains("of which the smallest has 1 TiB");
        assertThat(planWithDf("add --free new=1TiB", df).get("notes").toString())
                .doesNotContain("its peers");
    }

    @Tag("full")
    @Test
    void theDfOfOneNodeSaysNothingAboutAnother() throws IOException {
        String first = df("$ ssh 10.0.0.1 df -h", "1.0T", "1013G");
        String second = df("$ ssh 10.0.0.2 df -h", "1.0T", "1013G");
        String fullBystander = df("$ ssh 10.0.0.3 df -h", "12G", "1.0G").replace(" 1%", " 92%");

        assertThat(planWithDf(LEAVE, first + fullBystander)
                        .at("/doubts/0/inputs/0")
                        .asText())
                .isEqualTo("free space of 10.0.0.2 (--with df.txt): df -h");
        assertThat(verdict(planWithDf(LEAVE, first + second + fullBystander))).startsWith("will work");
    }

    /** The worst case needs 21.1 GiB of free space, and 22G of df -H are 20.5 GiB. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $ df -h | 33G | 22G  |              | will work |
        $ df -H | 33G | 22G  |              | depends   | ls -l
        disks   | 33G | 22G  |              | depends   | units of df
        $ df    | 33G | 22G  |              | depends   | units of df
        disks   | 33G | 22G  | --load 10GiB | depends   | units of df
        disks   | 33G | 22G  | --free 22GiB | will work |
        disks   | 33Gi| 22Gi |              | will work |
        $ df -BG| 33G | 22G  |              | will work |
        disks   | 99G | 88G  |              | will work |
        disks   | 16G | 5.0G |              | will fail |
        disks   | 17G | 5.5G |              | depends   | ls -l
        """)
    void aVerdictIsCertainOnlyIfItHoldsForBothUnitsOfDf(
            String command, String size, String free, String option, String verdict, String input) throws IOException {
        var plan = planWithDf(LEAVE + (option == null ? "" : " " + option), df(command, size, free));

        assertThat(verdict(plan)).as("%s", plan.get("reason")).startsWith(verdict);
        assertThat(plan.at("/steps/0/verdict").asText()).startsWith(verdict);
        assertThat(plan.path("doubts").toString()).contains(input == null ? "" : input);
    }

    @Tag("full")
    @Test
    void theDiskOfANewNodeHasBothUnitsOfDf() throws IOException {
        // The worst case of the replacement needs 21.1 GiB.
        String replace = "replace --node n5 --dead 10.0.0.4 --down 10.0.0.4";

        assertThat(verdict(planWithDf(replace, df("$ df -h", "22G", "11G")))).startsWith("will work");
        assertThat(planWithDf(replace, df("", "22G", "11G")).get("reason").asText())
                .startsWith("if the sizes are of df -H, replace n5");
    }
}
