package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageTraceViewTest {
    @TempDir
    private static Path out = Path.of("");

    @BeforeAll
    static void storeTheExamples() {
        var examples = Path.of(System.getProperty("ringsim.root", "../.."), "examples/internals");
        for (var name : List.of("write-path.yaml", "group-commit.yaml")) {
            var ran = CommandResult.with("run", examples.resolve(name).toString(), "--out", out.toString());
            assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
        }
    }

    private static CommandResult trace(String scenario, String... options) {
        var command = Stream.of("trace", out.resolve(scenario).resolve("42").toString(), "--storage");
        return CommandResult.with(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void showsAWriteFromTheCommitLogToItsSSTableWithoutChangingTheRun() {
        var ran = trace("write-path", "n1", "--format", "json");

        assertThat(ran.err()).doesNotContain("differs");
        assertThat(ran.json().findValuesAsText("node")).containsOnly("n1");
        assertThat(String.join(" ", ran.json().findValuesAsText("event")))
                .isEqualTo("open allocate serialize write insert allocate serialize write merge sync fsync"
                        + " allocate serialize flush switch barrier write fsync allocate serialize insert barrier"
                        + " sstable clean write insert sync fsync");
    }

    @Test
    void theBarrierWaitsForTheEarlierWriteButNotForTheLaterOne() {
        assertThat(trace("write-path").out())
                .containsSubsequence(
                        "memtable with 1 partition",
                        "waits for 1 running write",
                        "mutation of carol",
                        "bob: new memtable partition",
                        "passed",
                        "Data.db, 2 partitions",
                        "carol: new memtable partition");
    }

    @Test
    void showsGroupCommitAndSegmentsBeingCreatedAndDiscarded() {
        assertThat(trace("group-commit").out())
                .containsSubsequence(
                        "create",
                        "segment 4",
                        "group, 18 writes waiting",
                        "18 writes after the fsync",
                        "discard",
                        "segment 3");
    }

    @Test
    void saysHowManyEventsItOmits() {
        var ran = trace("write-path", "n1", "--until", "150ms", "--last", "2");

        assertThat(ran.out()).hasLineCount(3);
        assertThat(ran.err()).contains("Showing the last 2 of 5 events");
    }

    @Test
    void rejectsSubjectsAndOptionsOfTheMessageTrace() {
        assertThat(trace("write-path", "MUTATION").err()).contains("the run has no node MUTATION");
        assertThat(trace("write-path", "--all").err()).contains("does not apply to --storage");
        assertThat(trace("write-path", "--startup").err()).contains("--storage", "does not apply to --startup");
    }
}
