package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.host.Members.orders;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.ActorSystem;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.RingException.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class TableTest {
    private final Members members = new Members();
    private final ActorSystem<Void> system = members.host("ringsim.host.nodes = 3");
    private final Ring ring = Ring.get(system);
    private final Table<String, String> orders = orders(system);

    @AfterEach
    void close() {
        members.close();
    }

    /** Runs a statement as a member would whose clock is a minute ahead. */
    private void fromTheFuture(String statement) {
        long micros = members.simulation.clock().timestampMicros() + 60_000_000;
        members.await(ring.execute(statement.replace("?", Long.toString(micros)), QUORUM));
    }

    private void putFromTheFuture(String key) {
        fromTheFuture(
                "UPDATE shop.orders USING TIMESTAMP ? SET value = textAsBlob('old') WHERE column1 = 0x00 AND key = textAsBlob('"
                        + key + "')");
    }

    @Test
    void everyKindOfWriteSupersedesALaterTimestamp() {
        Stream.of("put", "delete", "replace", "unordered").forEach(this::putFromTheFuture);
        fromTheFuture(
                "DELETE FROM shop.orders USING TIMESTAMP ? WHERE key IN (textAsBlob('deleted'), textAsBlob('absent'))");

        members.await(orders.put("put", "new"));
        members.await(orders.delete("delete"));
        members.await(orders.replace("replace", "old", "new"));
        members.await(orders.put("deleted", "new"));
        members.await(orders.putIfAbsent("absent", "new"));
        members.await(orders.withoutReadBeforeWrite().put("unordered", "new"));

        assertThat(members.all(orders.scan(), system))
                .extracting(Object::toString)
                .containsOnly("put=new", "replace=new", "deleted=new", "absent=new", "unordered=old");
    }

    @Tag("full")
    @Test
    void writesInFlightKeepTheirOrderAboveALaterTimestamp() {
        putFromTheFuture("key");

        IntStream.rangeClosed(0, 3_000)
                .mapToObj(i -> orders.put("key", "value " + (3_000 - i)))
                .toList()
                .forEach(members::await);

        assertThat(members.await(orders.get("key"))).contains("value 0");
    }

    @Test
    void conditionalWritesApplyOnlyIfTheirConditionHolds() {
        assertThat(members.await(orders.replace("key", "tea", "milk"))).isFalse();
        assertThat(members.await(orders.putIfAbsent("key", "tea"))).isTrue();
        assertThat(members.await(orders.putIfAbsent("key", "milk"))).isFalse();
        assertThat(members.await(orders.replace("key", "milk", "rum"))).isFalse();
        assertThat(members.await(orders.replace("key", "tea", ""))).isTrue();
        assertThat(members.await(orders.putIfAbsent("key", "milk"))).isFalse();
    }

    /** A mutable value without {@code equals}. */
    private static final class Note {
        String text;

        Note(String text) {
            this.text = text;
        }
    }

    /** A value whose {@code equals} compares only a part of it, as that of an entity with an id does. */
    private record Account(char id, String balance) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Account account && account.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    /** Returns a table whose codec writes a header before the text of a value, and ignores the header when it reads. */
    private <V> Table<String, V> withHeader(LongSupplier header, Function<V, String> print, Function<String, V> parse) {
        return ring.table(
                "shop.orders",
                Codec.utf8(),
                Codec.of(
                        value -> (header.getAsLong() + ":" + print.apply(value)).getBytes(UTF_8),
                        bytes -> parse.apply(new String(bytes, UTF_8).split(":", 2)[1])));
    }

    private Table<String, Note> notes(LongSupplier header) {
        return withHeader(header, note -> note.text, Note::new);
    }

    private <V> void assertReplacesOnlyTheCurrentValue(
            LongSupplier header, Function<V, String> print, Function<String, V> parse) {
        var table = withHeader(header, print, parse);
        members.await(orders.put("key", "0:tea"));
        V tea = members.await(table.get("key")).orElseThrow();

        assertThat(members.await(table.replace("key", parse.apply("rum"), parse.apply("gin"))))
                .isFalse();
        assertThat(members.await(table.replace("absent", tea, parse.apply("gin"))))
                .isFalse();
        assertThat(members.await(table.replace("key", tea, parse.apply("milk"))))
                .isTrue();
        assertThat(members.await(table.replace("key", tea, parse.apply("gin")))).isFalse();
        V milk = members.all(table.scan(), system).get(0).getValue();
        assertThat(members.await(table.replace("key", milk, parse.apply("water"))))
                .isTrue();
        assertThat(members.await(table.get("key")).map(print)).contains("water");
    }

    @Test
    void aValueThatWasReadIsReplacedHoweverTheCodecEncodesItNow() {
        record Wrapped(List<byte[]> arrays) {}
        LongSupplier newVersion = () -> 2;
        LongSupplier salt = new AtomicLong()::incrementAndGet;
        LongSupplier time = members.simulation.clock()::timestampMicros;

        for (var header : List.of(newVersion, salt, time)) {
            assertReplacesOnlyTheCurrentValue(header, text -> text, text -> text);
            assertReplacesOnlyTheCurrentValue(header, note -> note.text, Note::new);
            assertReplacesOnlyTheCurrentValue(header, bytes -> new String(bytes, UTF_8), text -> text.getBytes(UTF_8));
            assertReplacesOnlyTheCurrentValue(
                    header,
                    wrapped -> new String(wrapped.arrays().get(0), UTF_8),
                    text -> new Wrapped(List.of(text.getBytes(UTF_8))));
        }
    }

    @Test
    void aValueThatWasNotReadMatchesByItsPresentEncoding() {
        members.await(orders.put("key", "1:tea"));

        assertThat(members.await(notes(() -> 2).replace("key", new Note("tea"), new Note("milk"))))
                .isTrue();
    }

    @Test
    void aStaleOrModifiedValueDoesNotMatch() {
        var accounts = withHeader(() -> 2, Account::balance, balance -> new Account('a', balance));
        members.await(orders.put("key", "1:10"));
        var stale = members.await(accounts.get("key")).orElseThrow();
        members.await(orders.put("key", "1:20"));
        var modified = members.await(notes(() -> 2).get("key")).orElseThrow();
        modified.text = "30";

        assertThat(members.await(accounts.replace("key", stale, new Account('a', "11"))))
                .isFalse();
        assertThat(members.await(notes(() -> 2).replace("key", modified, new Note("31"))))
                .isFalse();
        assertThat(members.await(orders.get("key"))).contains("1:20");
    }

    @Test
    void anEqualsByIdDoesNotMatchAStaleValueEvenIfTheEncodingVaries() {
        var accounts =
                withHeader(new AtomicLong()::incrementAndGet, Account::balance, balance -> new Account('a', balance));
        members.await(orders.put("key", "0:10"));
        var stale = members.await(accounts.get("key")).orElseThrow();
        members.await(orders.put("key", "0:20"));

        assertThat(members.await(accounts.replace("key", stale, new Account('a', "11"))))
                .isFalse();
    }

    @Test
    void onlyOneOfSeveralConcurrentReplacementsOfAnOldEncodingSucceeds() {
        var notes = notes(() -> 2);
        members.await(orders.put("key", "1:tea"));
        var tea = members.await(notes.get("key")).orElseThrow();

        var results = Stream.of("0", "1", "2").map(text -> notes.replace("key", tea, new Note(text))).toList().stream()
                .map(members::await)
                .toList();

        assertThat(results).containsOnlyOnce(true);
        assertThat(members.await(orders.get("key"))).contains("2:" + results.indexOf(true));
    }

    @Test
    void aReplacementEndsIfOtherWritersKeepChangingTheEncoding() {
        var version = new AtomicLong(2);
        var rewriting = withHeader(() -> 1, text -> text, text -> {
            orders.withoutReadBeforeWrite().put("key", version.incrementAndGet() + ":tea");
            return text;
        });
        members.await(orders.put("key", "2:tea"));

        members.assertFails(rewriting.replace("key", "tea", "milk"), Kind.UNAVAILABLE, "in other bytes in shop.orders");
    }

    @Tag("full")
    @Test
    void aConditionalWriteThatPaxosCannotStoreIsRejected() {
        members.assertFails(orders.putIfAbsent("key", "x".repeat(9 << 20)), Kind.INVALID, "oversized mutation");

        var large = "x".repeat((7 << 20) - 1_000);
        assertThat(members.await(orders.putIfAbsent("key", large))).isTrue();
        assertThat(members.await(orders.replace("key", large, large + "y"))).isTrue();
    }

    @Test
    void valuesWithATtlExpire() {
        var expiring = orders.withTtl(Duration.ofSeconds(10));
        members.await(expiring.put("a", "tea"));
        members.await(expiring.putIfAbsent("b", "tea"));
        members.await(orders.put("c", "tea"));
        assertThat(members.all(orders.scan(), system)).hasSize(3);

        members.runFor(11);

        assertThat(members.all(orders.scan(), system)).containsOnly(Map.entry("c", "tea"));
        assertThatThrownBy(() -> orders.withTtl(Duration.ofMillis(1_500))).hasMessageContaining("whole seconds");
    }

    @Test
    void theDefaultLevelAppliesToCallsWithoutOne() {
        members.await(ring.ready());
        members.await(ring.init().node("shop-2").stop().result());
        members.await(ring.init().node("shop-3").stop().result());
        members.runFor(2);

        members.await(orders.withConsistency(ConsistencyLevel.ANY).put("key", "tea"));

        assertThat(members.await(orders.withConsistency(ONE).get("key"))).contains("tea");
        assertThat(failureOf(orders.get("key")).isRetryable()).isTrue();
        members.await(ring.execute("CREATE TABLE IF NOT EXISTS shop.orders (k int PRIMARY KEY)", ONE));
        members.assertFails(
                ring.execute("CREATE TABLE IF NOT EXISTS shop.other (k int PRIMARY KEY)", ONE),
                Kind.UNAVAILABLE,
                "no majority");
    }

    private RingException failureOf(CompletionStage<?> stage) {
        return (RingException) Objects.requireNonNull(
                catchThrowable(() -> members.await(stage)).getCause());
    }

    @Test
    void aCodecMustFitItsColumn() {
        members.await(ring.execute("CREATE TABLE shop.n (k text PRIMARY KEY, v int)", QUORUM));
        var texts = ring.table("shop.n", Codec.utf8(), Codec.utf8());

        members.assertFails(texts.put("k", "abcd"), Kind.INVALID, "the column v of shop.n has the type int");
        members.assertFails(ring.table("shop.n", Codec.longs(), Codec.bytes()).get(1L), Kind.INVALID, "the column k");
        members.assertFails(ring.table("shop.n", Codec.utf8(), Codec.bytes()).put("k", new byte[3]), Kind.INVALID, "");
        assertThat(failureOf(texts.get("k")).isRetryable()).isFalse();
    }

    @Test
    void onlyIdempotentCallsAreRetryableAfterATimeout() {
        members.await(orders.put("key", "tea"));
        members.simulation.pause(ring.init().ref());

        assertThat(Stream.of(
                                orders.put("key", "milk"),
                                orders.replace("key", "tea", "milk"),
                                ring.execute("TRUNCATE shop.orders", ALL))
                        .map(this::failureOf))
                .allMatch(failure -> failure.kind() == Kind.TIMEOUT)
                .extracting(RingException::isRetryable)
                .containsExactly(true, false, false);
    }
}
