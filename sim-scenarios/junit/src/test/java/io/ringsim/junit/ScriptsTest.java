package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptsTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofDatacenter("dc1", 3)
            .datacenter("dc2", 1)
            .racks(2)
            .keyspace("shop")
            .schema("/shop.cql")
            .schema("rows.cql");

    @Test
    void aProductionSchemaLoadsUnchangedAndAllScriptsRun() {
        assertThat(RING.session("dc2").execute("SELECT what FROM orders").all())
                .extracting(row -> row.getString(0))
                .containsExactly("tea; green");
        assertThat(RING.session("dc2").getMetadata().getNodes().values())
                .extracting(node -> node.getDatacenter() + node.getRack())
                .containsExactlyInAnyOrder("dc1rack1", "dc1rack2", "dc1rack1", "dc2rack1");
    }

    @Test
    void useHoldsForTheRestOfItsScriptOnly() {
        try (var ring = TestRing.ofDatacenter("dc1", 1).datacenter("dc2", 1).schema("shop.cql", "orders.cql")) {
            ring.execute("SELECT * FROM shop.orders; SELECT * FROM test.orders");
        }
    }

    @Test
    void aScriptUsesTheConsistencyLevelThatItSets() {
        RING.isolate("dc2");

        RING.execute("\uFEFFTRACING ON\r\nSELECT * FROM orders;\r\nEXIT\nnot CQL");
        assertThatThrownBy(() -> RING.execute("consistency all -- strict\nSELECT * FROM orders"))
                .hasMessage("cql:2:1: Cannot achieve consistency level ALL");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELEC 1|in this statement, line 1:0",
                "SELECT * FROM nothing|table nothing does not exist",
                "SELECT * FROM orders WHERE who = ?|a script cannot have bind markers",
                "CONSISTENCY QUORM|invalid consistency level QUORM; did you mean QUORUM?",
                "SOURCE 'nothing.cql'|cannot read",
                "COPY orders FROM 'orders.csv'|the cqlsh command COPY is not supported"
            })
    void anErrorNamesItsPlace(String line, String problem) {
        assertThatThrownBy(() -> RING.execute("USE shop; /* two\nlines */\n  " + line))
                .hasMessageStartingWith("cql:3:3: " + problem);
    }

    @Test
    void theRowsOfScriptsSurviveACrash() {
        try (var ring = TestRing.ofNodes(1).schema("orders.cql", "rows.cql")) {
            ring.node("n1").crash();
            ring.node("n1").start();

            assertThat(ring.session().execute("SELECT * FROM orders").all()).hasSize(1);
        }
    }

    @Test
    void aFailedScriptFailsTheStart() {
        var ring = TestRing.ofNodes(1).schema("shop.cql");

        assertThatThrownBy(ring::start).hasMessageStartingWith("shop.cql:2:1: ").hasMessageContaining("[datacenter1]");
        assertThat(ring.isRunning()).isFalse();
    }
}
