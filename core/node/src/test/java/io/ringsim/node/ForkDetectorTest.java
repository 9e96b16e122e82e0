package io.ringsim.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.schema.TableDefinition;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that of two histories of the metadata log one steps back, and that neither changes the other. */
class ForkDetectorTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    private final SmallRing ring = new SmallRing(1, 3);

    @BeforeEach
    void found() {
        ring.members(3);
    }

    @AfterEach
    void close() {
        ring.close();
    }

    private void createTables(String node, int count) {
        for (int i = 0; i < count; i++) {
            var schema = ring.state(node).schema();
            assertThat(ring.change(node, schema, schema.withDefinition(Definitions.table("shop", "t" + i, ""))))
                    .singleElement()
                    .isInstanceOf(SchemaOutcome.Changed.class);
        }
    }

    private TableDefinition firstTable(String node) {
        return ring.state(node).schema().table(new TableId("shop", "t0")).orElseThrow();
    }

    private void stop(String node) {
        ring.crash(node);
        ring.membership.down(new NodeId(node));
    }

    private void recover(String node) {
        ring.runFor(LONG);
        ring.operate(node, new UnsafeRecover(new NodeId(node), true));
        ring.runFor(LONG);
    }

    private List<String> outOfService() {
        ring.runFor(LONG);
        return ALL.stream()
                .filter(node -> ring.state(node).mode() == Mode.DRAINED)
                .toList();
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 100", "5, 1"})
    void aNodeRestoredFromALaterBackupStepsBackAndKeepsItsTables(int duringBackup, int afterRestore) {
        var backups =
                Stream.of("n1", "n2").map(node -> ring.disk(node).record()).toList();
        createTables("n1", duringBackup);
        var during = firstTable("n3");
        ALL.forEach(this::stop);
        for (int i = 0; i < backups.size(); i++) {
            ring.disk(ALL.get(i)).record(backups.get(i));
            ring.start(ALL.get(i));
        }
        ring.runFor(LONG);
        createTables("n1", afterRestore);
        var after = firstTable("n1");
        ring.received.clear();

        ring.start("n3");

        assertThat(outOfService()).containsExactly("n3");
        assertThat(ring.received).doesNotContain("n3 NORMAL");
        assertThat(ring.state("n1").knowledge().up()).containsExactly(new NodeId("n2"));
        assertThat(List.of(firstTable("n1"), firstTable("n3"))).containsExactly(after, during);
        assertThat(after.id()).isNotEqualTo(during.id());
        assertThat(after.metadata().id()).isNotEqualTo(during.metadata().id());
    }

    @Test
    void aRecoveryIsAdoptedByANodeThatIsBehindButNotByOneWithLostEntries() {
        stop("n1");
        var behind = ring.disk("n2").record();
        createTables("n3", 1);
        List.of("n2", "n3").forEach(this::stop);
        ring.disk("n2").record(behind);
        ring.start("n1");
        recover("n1");
        createTables("n1", 1);

        List.of("n2", "n3").forEach(ring::start);

        assertThat(outOfService()).containsExactly("n3");
        assertThat(firstTable("n2")).isEqualTo(firstTable("n1"));
    }

    @Test
    void aRecoveryOnOneNodeDoesNotStopAMajorityThatHasContinued() {
        ring.network.partition(List.of(new NodeId("n1")));
        recover("n1");
        ring.membership.down(new NodeId("n1"));
        createTables("n2", 1);

        ring.network.partition(List.of());

        assertThat(outOfService()).containsExactly("n1");
    }
}
