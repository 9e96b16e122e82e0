package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.host.Members.orders;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.ActorSystem;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.RingException.Kind;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
