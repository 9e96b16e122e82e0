package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.process.RingInspector;
import io.ringsim.scenario.Scenario;
import io.ringsim.spi.SessionRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the keys that select messages, in faults and in triggers. */
class MessageSelectionTest implements RunListener {
    private static final String SIZES = "{ data_per_node: 30MiB, sstables: 3 }";
    private static final String ROWS = "{ rows: 150, row: 4KiB }";
    private static final String NO_SUCCESSORS = "model.stream_resume_timeout=0s";

    private final List<RingInspector> rings = new ArrayList<>();

    @Override
    public void onRing(RingInspector ring) {
        rings.add(ring);
    }

    private static Scenario read(String table, String step, String... overrides) {
        var text = """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { items: %s, orders: %s } }
                model: { stream_throughput_outbound: 10MiB/s }
                timeline:
                  - { at: 1s, do: stream-ranges, node: n1, target: n2, keyspace: shop, retry: 30s }
                  - { %s }
                """.formatted(table, table, step);
        return ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private RunResult pass(String table, String step, String... overrides) {
        var scenario = read(table, step, overrides);
        assertThat(ScenarioWriter.readsBack(scenario)).isTrue();
        var run = new RingRunner().run(scenario, 42, this);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return run;
    }

    /** Returns what n1 has sent in the first session of the last run. */
    private SessionRecord.Side sent() {
        return rings.get(rings.size() - 1).streams().records().get(0).sent();
    }

    private List<String> repeatedFiles() {
        return sent().files().stream()
                .filter(file -> file.attempts() > 1)
                .map(file -> file + " x" + file.attempts())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "message: FILE, from: n1, skip: 1, next: 1                 | FILE of file 1 of shop.orders from n1 to n2",
                "message: RECEIVED, table: shop.orders, file: 2, next: 1   | RECEIVED of file 2 of shop.orders from n2 to n1",
                "message: CHUNK, table: shop.orders, offset: 5MiB, next: 1 | CHUNK of file 0 of shop.orders from n1 to n2"
            })
    void aFailedAttemptNamesTheSelectedMessage(String keys, String message) {
        var run = pass(SIZES, "at: 0s, fault: loss, " + keys, NO_SUCCESSORS);

        assertThat(run.operations().get(0).reason()).contains("loss dropped " + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {SIZES, ROWS})
    void corruptFileDamagesOneChosenFileRepeatedly(String table) {
        var run = pass(table, "at: 0s, fault: corrupt-file, node: n1, to: n2, table: shop.orders, file: 1, times: 3");

        assertThat(repeatedFiles()).containsExactly("file 1 of shop.orders x4");
        assertThat(run.warnings()).isEmpty();
    }

    @Test
    void corruptFileSkipsFilesAndCountsThem() {
        pass(SIZES, "at: 0s, fault: corrupt-file, node: n1, table: shop.items, skip: 1, files: 2");

        assertThat(repeatedFiles()).containsExactly("file 1 of shop.items x2", "file 2 of shop.items x2");
    }

    @Test
    void aFileThatExhaustsItsRetriesIsNamed() {
        var run = pass(SIZES, "at: 0s, fault: corrupt-file, node: n1, table: shop.orders, file: 2, times: 4");

        assertThat(run.operations().get(0).reason())
                .contains("corrupt-file corrupted CHUNK of file 2 of shop.orders from n1 to n2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {SIZES + " | 8MiB | 8388608", "{ rows: 900, row: 4KiB } | 140KiB | 143360"})
    void aResumedRetrySavesTheBytesBeforeTheOffset(String table, String offset, long bytes) {
        var step = "at: 0s, fault: corrupt-file, node: n1, offset: " + offset;

        assertThat(pass(table, step, "model.resume_streaming_retries=false").warnings())
                .isEmpty();
        long whole = sent().bytes();
        pass(table, step, "model.resume_streaming_retries=true");

        assertThat(whole - sent().bytes()).isBetween(bytes / 2, bytes);
    }

    @Test
    void corruptMessageDamagesTheSelectedChunk() {
        pass(ROWS, "at: 0s, fault: corrupt-message, message: CHUNK, table: shop.orders, file: 2, next: 1");

        assertThat(repeatedFiles()).containsExactly("file 2 of shop.orders x2");
    }

    @Test
    void aReorderedFileIsOvertakenByItsChunksButADelayedOneIsNot() {
        var delayed = pass(SIZES, "at: 0s, fault: delay, latency: 1s, message: FILE, next: 1", NO_SUCCESSORS);
        var reordered = pass(SIZES, "at: 0s, fault: reorder, message: FILE, next: 1", NO_SUCCESSORS);

        assertThat(delayed.operations()).hasSize(1);
        assertThat(reordered.operations().get(0).reason()).contains("reorder delayed FILE of file 0");
    }

    @Test
    void aMessageStartsAStepBeforeItsReceiverHasProcessedIt() {
        var run = pass(SIZES, "when: { message: RECEIVED, to: n1, skip: 1 }, fault: kill, node: n1, restart_after: 5s");

        assertThat(sent().files())
                .filteredOn(file -> file.outcome() == SessionRecord.Outcome.DURABLE)
                .hasSize(1);
        assertThat(run.faults().get(0).started()).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(4));
        assertThat(run.operations().get(0).reason()).contains(" on RECEIVED to n1 (skip 1) ended the process of n1");
    }

    @Test
    void aMessageThatNeverArrivesFailsTheRun() {
        var scenario = read(SIZES, "when: { message: RETRY }, do: flush, node: n1");

        assertThat(new RingRunner().run(scenario, 42, this).reason()).contains("RETRY arrives");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "at: 0s, fault: loss, rate: 1%, skip: 1                    | message is missing",
                "at: 0s, fault: loss, message: COMPLETE, file: 1           | COMPLETE has no file",
                "at: 0s, fault: loss, message: FILE, offset: 1KiB          | FILE has no offset",
                "at: 0s, fault: loss, message: FILE, table: shop.order     | did you mean shop.orders",
                "at: 0s, fault: corrupt-file, node: n1, table: orders      | is not KEYSPACE.TABLE",
                "at: 0s, fault: corrupt-message, message: FILE             | FILE has no file content",
                "when: { message: FILE, next: 2 }, do: flush, node: n1     | next",
                "when: { from: n1 }, do: flush, node: n1                   | message is missing"
            })
    void aSelectorThatCannotMatchIsRejected(String step, String problem) {
        assertThatThrownBy(() -> read(SIZES, step))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining(problem);
    }
}
