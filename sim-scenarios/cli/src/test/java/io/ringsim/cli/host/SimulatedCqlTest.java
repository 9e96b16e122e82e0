package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.cli.terminal.ExitCode;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SimulatedCqlTest {
    @Test
    void aSessionDemonstratesConsistencyLevels() {
        var ran = CommandResult.piped("""
            CREATE KEYSPACE store WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
            USE store;
            CREATE TABLE orders (who text PRIMARY KEY, what text);
            INSERT INTO orders (who, what) VALUES ('alice', 'tea');
            REPLICAS alice
            CRASH n4
            ADVANCE 2m
            CONSISTENCY ALL
            SELECT * FROM orders WHERE who = 'alice';
            CONSISTENCY QUORUM
            SELECT * FROM orders WHERE who = 'alice';
            RESTART n4
            ADVANCE 2m
            CONSISTENCY ALL
            SELECT * FROM orders WHERE who = 'alice';
            """, "cql", "--simulated", "bootstrap");

        assertThat(ran.err()).isEqualTo("Cannot achieve consistency level ALL\n");
        assertThat(ran.out()).startsWith("n4 n2 n6, token 5699955792253506986\nn4 is down\nVirtual time is 2m");
        assertThat(ran.out().split("alice \\| tea", -1)).hasSize(3);
        assertThat(ran.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aStaleReplicasIndexDoesNotBringBackAnOverwrittenRow() {
        var ran = CommandResult.piped("""
                CREATE KEYSPACE store WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
                USE store;
                CREATE TABLE orders (who text PRIMARY KEY, what text);
                CREATE INDEX ON orders (what);
                CONSISTENCY ALL
                INSERT INTO orders (who, what) VALUES ('alice', 'tea');
                CONSISTENCY QUORUM
                ASK n2
                PARTITION n4
                INSERT INTO orders (who, what) VALUES ('alice', 'milk');
                CRASH n2
                HEAL
                ASK n4
                ADVANCE 1m
                CONSISTENCY ONE
                SELECT who AS stale FROM orders WHERE what = 'tea';
                CONSISTENCY QUORUM
                SELECT who AS reconciled FROM orders WHERE what = 'tea';
                """, "cql", "--simulated", "bootstrap");

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out().split("reconciled", -1))
                .satisfiesExactly(
                        stale -> assertThat(stale).contains("alice"),
                        reconciled -> assertThat(reconciled).doesNotContain("alice"));
    }

    @Test
    void bootstrapAddsANodeOnceAndNeedsAName() {
        var ran = CommandResult.piped(
                "BOOTSTRAP\nBOOTSTRAP n1\nBOOTSTRAP extra\nNODES\n", "cql", "--simulated", "bootstrap");

        assertThat(ran.err()).contains("use BOOTSTRAP NAME", "node n1 already exists");
        assertThat(ran.out()).contains("extra has joined", "extra up");
    }

    @Test
    void aFailedBootstrapCanBeRepeatedAndAnotherCanFollowAtOnce() {
        var ran = CommandResult.piped("""
                CRASH n1 n2 n3 n4 n5
                ADVANCE 1m
                BOOTSTRAP a
                FLUSH
                RESTART n1 n2 n3 n4 n5
                ADVANCE 2m
                BOOTSTRAP a
                BOOTSTRAP b
                """, "cql", "--simulated", "bootstrap");

        assertThat(ran.err().lines()).singleElement().asString().contains("a did not join");
        assertThat(ran.out()).contains("Flushed n6", "a has joined;", "b has joined;");
    }

    @Test
    void theCommandsOfCqlshWorkOrAreRejectedByName() {
        var ran = CommandResult.piped(
                "desc keyspaces\nSHOW VERSION\nCOPY t TO 'f'\nclear\nREPLICAS a\n", "cql", "--simulated", "bootstrap");

        assertThat(ran.out()).contains("system_schema", "release_version");
        assertThat(ran.err()).hasLineCount(2).contains("COPY is not supported", "select a keyspace first");
    }

    @Test
    void commandsAndStatementsMayShareALine() {
        var ran = CommandResult.piped(
                "CONSISTENCY ALL; USE shop; EXPAND ON\nEXIT; nonsense;\n", "cql", "--simulated", "bootstrap");

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).contains("Consistency level is ALL", "Expanded output is on");
    }

    private static List<String> stepsOn(String node, String out) {
        return out.lines()
                .map(line -> line.split("\\|", -1))
                .filter(cells -> cells.length == 5 && cells[2].strip().equals(node))
                .map(cells -> cells[0].strip())
                .toList();
    }

    @Test
    void theTraceOfAnInsertListsTheEventsOfBothNodesInOrder() {
        var ran = CommandResult.piped("""
            CREATE KEYSPACE store WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};
            USE store;
            CREATE TABLE orders (who text PRIMARY KEY, what text);
            ASK n2
                CONSISTENCY ALL
            TRACING ON
            INSERT INTO orders (who, what) VALUES ('alice', 'tea');
            """, "cql", "--simulated", "bootstrap");

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).containsPattern("activity +\\| timestamp +\\| source +\\| source_elapsed \\| client");
        assertThat(stepsOn("n2", ran.out()))
                .containsExactly(
                        "Execute CQL3 query",
                        "Parsing INSERT INTO orders (who, what) VALUES ('alice', 'tea') [Native-Transport-Requests-1]",
                        "Preparing statement [Native-Transport-Requests-1]",
                        "Determining replicas for mutation [Native-Transport-Requests-1]",
                        "Appending to commitlog [MutationStage-1]",
                        "Adding to orders memtable [MutationStage-1]",
                        "Sending MUTATION message to n4 [MessagingService-Outgoing-n4]",
                        "REQUEST_RESPONSE message received from n4 [MessagingService-Incoming-n4]",
                        "Processing response from n4 [RequestResponseStage-1]",
                        "Request complete");
        assertThat(stepsOn("n4", ran.out()))
                .containsExactly(
                        "MUTATION message received from n2 [MessagingService-Incoming-n2]",
                        "Appending to commitlog [MutationStage-1]",
                        "Adding to orders memtable [MutationStage-1]",
                        "Enqueuing response to n2 [MutationStage-1]",
                        "Sending REQUEST_RESPONSE message to n2 [MessagingService-Outgoing-n2]");
    }

    @Test
    void theTableOptionDecidesWhetherAReadSpeculatesAndTheTraceShowsIt() {
        var ran = CommandResult.piped("""
                CREATE KEYSPACE store WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
                CREATE TABLE store.fast (who text PRIMARY KEY) WITH speculative_retry = 'NONE';
                CREATE TABLE store.never (who text PRIMARY KEY);
                ALTER TABLE store.fast WITH speculative_retry = '50ms';
                ALTER TABLE store.never WITH speculative_retry = 'NONE';
                ASK n2
                CONSISTENCY QUORUM
                CRASH n4
                TRACING ON
                SELECT * FROM store.fast WHERE who = 'alice';
                TRACING OFF
                SELECT * FROM store.never WHERE who = 'alice';
                """, "cql", "--simulated", "bootstrap");

        assertThat(ran.out()).containsOnlyOnce("speculating read retry on n6").containsOnlyOnce("(0 rows)");
        assertThat(ran.err()).containsOnlyOnce("timed out");
    }

    @Test
    void theCachingOptionDecidesWhichCacheServesARead() {
        var ran = CommandResult.piped("""
                CREATE KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                CREATE TABLE app.t (k int PRIMARY KEY);
                INSERT INTO app.t (k) VALUES (7);
                FLUSH
                TRACING ON
                SELECT * FROM app.t WHERE k = 7;
                ALTER TABLE app.t WITH caching = {'keys': 'ALL', 'rows_per_partition': 'ALL'};
                SELECT * FROM app.t WHERE k = 7;
                SELECT * FROM app.t WHERE k = 7;
                ALTER TABLE app.t WITH caching = {'keys': 'NONE', 'rows_per_partition': 'NONE'};
                SELECT * FROM app.t WHERE k = 7;
                """, "cql", "--simulated", "bootstrap");

        assertThat(ran.err()).isEmpty();
        assertThat(Pattern.compile("(Partition index|\\w+ cache \\w+).* \\[ReadStage-1]")
                        .matcher(ran.out())
                        .results()
                        .map(found -> found.group(1)))
                .containsExactly(
                        "Partition index", "Row cache miss", "Key cache hit", "Row cache hit", "Partition index");
    }
}
