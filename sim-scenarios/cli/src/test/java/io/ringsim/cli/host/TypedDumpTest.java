package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.cql.server.Passwords;
import io.ringsim.host.local.EmbeddedRing;
import io.ringsim.host.local.RingLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dumps the SSTables that a ring with a data directory flushes when it stops. */
class TypedDumpTest {
    @TempDir
    private static Path folder = Path.of("");

    @BeforeAll
    static void writeTables() throws IOException {
        try (var ring =
                EmbeddedRing.start(RingLayout.ofNodes(1), 0, Optional.of(folder.resolve("ring")), Passwords.NONE)) {
            var ran = CommandResult.piped(
                    """
                    CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                    USE shop;
                    CREATE TYPE address (city text, zip int);
                    CREATE TABLE orders (region text, shop int, day int, item text, owner text STATIC, tags set<int>,
                      notes list<boolean>, prices map<text, decimal>, home address, old frozen<address>, gone smallint,
                      PRIMARY KEY ((region, shop), day, item)) WITH CLUSTERING ORDER BY (day DESC, item ASC);
                    INSERT INTO orders (region, shop, day, item, owner, tags, notes, prices, home, old, gone)
                      VALUES ('eu:west', 7, 3, 'tea', 'A "B"', {5}, [true], {'kg': 1.50}, {zip: 3000}, {city: 'Bern'}, 9);
                    DELETE FROM orders WHERE region = 'us' AND shop = 8 AND day = 4;
                    ALTER TABLE orders DROP gone;
                    CREATE TABLE simple (k timestamp PRIMARY KEY, a blob, b double, c float, d date, e inet, f varint,
                      g duration, h tuple<int, text>, i vector<float, 2>, j text);
                    INSERT INTO simple (k, a, b, c, d, e, f, g, h, i, j)
                      VALUES (1000, 0x41, 1.5, NaN, '2016-03-02', '10.0.0.1', -7, 1h, (1, 'x'), [1.0, 2.0], '0x41');
                    CREATE TABLE visits (k int PRIMARY KEY, n counter);
                    UPDATE visits SET n = n + 5 WHERE k = 7;
                    """, "cql", "127.0.0.1:" + ring.contactPoints().get(0).getPort());
            assertThat(ran.err()).isEmpty();
            assertThat(ring.drain()).isEmpty();
        }
    }

    private static Path directory(String table) throws IOException {
        try (var all = Files.walk(folder.resolve("ring"))) {
            return all.filter(path -> String.valueOf(path.getFileName()).startsWith(table + "@"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String dump(String table, String... options) throws IOException {
        var arguments = Stream.concat(Stream.of("dump", directory(table).toString()), Stream.of(options));
        var ran = CommandResult.with(arguments.toArray(String[]::new));
        assertThat(ran.err()).isEmpty();
        return ran.out();
    }

    @Test
    void keysClusteringsAndElementsArePrintedByType() throws IOException {
        assertThat(dump("orders"))
                .contains(
                        "\"key\" : [ \"eu:west\", \"7\" ]",
                        "\"clustering\" : [ 3, \"tea\" ]",
                        "\"clustering\" : [ 4, \"*\" ]",
                        "{ \"name\" : \"owner\", \"value\" : \"A \\\"B\\\"\"",
                        "{ \"name\" : \"tags\", \"deletion_info\" : { \"marked_deleted\" : ",
                        "{ \"name\" : \"tags\", \"path\" : [ \"5\" ], \"value\" : \"\" }",
                        "{ \"name\" : \"prices\", \"path\" : [ \"kg\" ], \"value\" : 1.50 }",
                        "{ \"name\" : \"home\", \"path\" : [ \"zip\" ], \"value\" : 3000 }",
                        "{ \"name\" : \"old\", \"value\" : {\"city\": \"Bern\", \"zip\": null} }",
                        "{ \"name\" : \"gone\", \"value\" : 9 }")
                .containsPattern("\"notes\", \"path\" : \\[ \"[-0-9a-f]{36}\" ], \"value\" : true");
    }

    @Test
    void singleCellValuesArePrintedAsJson() throws IOException {
        var partition = CommandResult.with("dump", directory("simple").toString())
                .json()
                .get(0);

        assertThat(partition.at("/rows/0").has("clustering")).isFalse();
        assertThat(partition.findValues("value").toString())
                .isEqualTo(
                        "[\"0x41\", 1.5, \"NaN\", \"2016-03-02\", \"10.0.0.1\", -7, \"1h\", [1,\"x\"], [1.0,2.0], \"0x41\"]");
    }

    @Test
    void aCounterIsPrintedByShard() throws IOException {
        assertThat(dump("visits", "-d")).containsPattern("^\\[7]@0 .*\\[n\\[\\S+@\\d+]=5 ");
    }

    @Test
    void keysAreSelectedAsTheyArePrinted() throws IOException {
        var west = "[\n  [ \"eu:west\", \"7\" ]\n]\n";
        var time = CommandResult.with("dump", directory("simple").toString(), "-e")
                .json()
                .at("/0/0")
                .asText();

        assertThat(dump("orders", "-e", "-k", "[ \"eu:west\", \"7\" ]")).isEqualTo(west);
        assertThat(dump("orders", "-e", "-k", "eu\\:west:7")).isEqualTo(west);
        assertThat(dump("orders", "-d")).contains("[eu\\:west:7]@");
        assertThat(dump("simple", "-e", "-k", time)).contains(time);
    }

    @Test
    void aKeyOfAnotherTypeIsRejected() throws IOException {
        var orders = directory("orders").toString();

        assertThat(CommandResult.with("dump", orders, "-k", "us:x").err())
                .contains("'x' is not a key value of type int");
        assertThat(CommandResult.with("dump", orders, "-k", "us").err()).contains("has 2 components", "region:shop");
    }

    @Test
    void aCopiedTableGetsItsTypesFromTheNamedNode() throws IOException {
        var table = directory("visits");
        var copy = Files.createDirectory(folder.resolve("copy"));
        try (var files = Files.list(table)) {
            for (var file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        var node = table.resolve("../../..").toString();

        assertThat(CommandResult.with("dump", copy.toString(), "-e").out()).contains("\"0x00000007\"");
        assertThat(CommandResult.with("dump", copy.toString(), "-e", "--schema", node)
                        .out())
                .contains("\"7\"");
        assertThat(CommandResult.with("dump", copy.toString(), "--schema", copy.toString())
                        .err())
                .contains("has no file node-record");
    }
}
