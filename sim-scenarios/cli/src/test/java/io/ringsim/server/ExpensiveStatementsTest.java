package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Sends short statements that expand in memory to a {@code ringsim node} process, eight at a time. */
@Tag("processes")
@Tag("nightly")
@ExtendWith(HostLogs.class)
class ExpensiveStatementsTest {
    private final Random random = new Random(42);

    @TempDir
    private Path folder;

    @Test
    void aThousandExpensiveStatementsDoNotEndAHostWith512Megabytes() throws Exception {
        var senders = Executors.newFixedThreadPool(8);
        try (var lan = new TestLan()) {
            var place = lan.place("h1");
            var host = TestHost.of(folder, "h1", "r1", place, List.of(place), 1);
            host.option("-Xmx512m");
            host.option("-Dringsim.host.initial-hosts=1");
            host.serveRoundsClient();
            host.useLongTimeouts();
            host.startCommand();
            TestHost.awaitUp(List.of(host), 1);
            try (var client = new RoundsClient(place.address(), new ClientHistory())) {
                assertThat(List.of(
                                "CREATE TYPE shop.u0 (f int)",
                                "CREATE TABLE shop.t (a int, b int, c int, d int, v text, s set<tinyint>, PRIMARY KEY ((a, b), c, d))",
                                "CREATE TABLE shop.one (k int PRIMARY KEY, v text, n decimal)",
                                "INSERT INTO shop.one (k, v, n) VALUES (0, " + text(500) + ", 1e99999)"))
                        .allMatch(statement -> errorOf(client, statement).isEmpty());
                var requests = new ArrayList<Callable<String>>();
                for (int i = 0; i < 1_000; i++) {
                    var statement = statement(i);
                    assertThat(statement).hasSizeLessThanOrEqualTo(10_000);
                    requests.add(() -> errorOf(client, statement));
                }

                for (var error : senders.invokeAll(requests)) {
                    assertThat(error.get())
                            .matches(
                                    "|.*(memory budget|overloaded|READ_SIZE|ReadFailure|too large|oversized|Unknown type|digits|Arithmetic).*");
                }

                assertThat(errorOf(client, "SELECT v FROM shop.one")).isEmpty();
                assertThat(host.log()).doesNotContain("OutOfMemoryError", "a bug in RingSim");
            }
        } finally {
            senders.shutdownNow();
        }
    }

    private static String errorOf(RoundsClient client, String statement) {
        try {
            client.execute(SimpleStatement.newInstance(statement).setTimeout(Wait.LIMIT), DefaultConsistencyLevel.ONE);
            return "";
        } catch (DriverException failure) {
            return failure.toString();
        }
    }

    private String statement(int index) {
        int size = random.nextInt(20, 400);
        int round = index / 16;
        var keys = " WHERE a" + in(size) + " AND b" + in(400) + " AND c" + in(size);
        var rows = " WHERE a = 0 AND b = 0 AND c" + in(size) + " AND d" + in(200);
        return switch (index % 16) {
            case 0 -> "SELECT v FROM shop.t" + keys + " AND d" + in(400);
            case 1 -> "DELETE FROM shop.t" + keys + " AND d > 0";
            case 2 -> "UPDATE shop.t SET v = " + text(size) + rows;
            case 3 ->
                "UPDATE shop.t SET s = {" + join(128, Integer::toString) + "} WHERE a = " + index + " AND b = 0 AND c"
                        + in(size) + " AND d" + in(10);
            case 4 -> "BEGIN BATCH " + ("DELETE FROM shop.t" + keys + ";").repeat(2) + " APPLY BATCH";
            case 5 -> select(join(size * 4, i -> "v"));
            case 6 -> select("JSON " + join(size, i -> "textAsBlob(v)"));
            case 7 -> select(nested("toJson(", "v", ")"));
            case 8 -> select(nested("toJson(textAsBlob(", "v", "))"));
            case 9 -> select(nested("toJson([", "max(v)", "])"));
            case 10 -> select(nested("mask_inner(", "v", ", 0, 0, v)"));
            case 11 -> select("mask_default((vector<vector<uuid, " + size + ">, 2000000000>) null)");
            case 12 -> select("(" + join(size * 4, i -> "v") + ")");
            case 13 -> select(nested("cast(n AS varint) * (", size % 2 == 0 ? "cast(n AS varint)" : "n / 3", ")"));
            case 14 -> select(join(size, i -> "max(v + v + '" + i + "')"));
            default ->
                "CREATE TYPE shop.u" + (round + 1) + " (" + join(size, i -> "f" + i + " frozen<u" + round / 4 + ">")
                        + ")";
        };
    }

    private String nested(String open, String innermost, String close) {
        int depth = random.nextInt(5, 30);
        return open.repeat(depth) + innermost + close.repeat(depth);
    }

    private static String select(String selectors) {
        return "SELECT " + selectors + " FROM shop.one";
    }

    /** Returns a term whose value has the square of the given length. */
    private static String text(int length) {
        return "mask_inner('%1$s', 0, 0, '%1$s')".formatted("x".repeat(length));
    }

    private static String in(int count) {
        return " IN (" + join(count, Integer::toString) + ")";
    }

    private static String join(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }
}
