package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.OverloadedException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TestRingTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3).replicationFactor(3).schema("orders.cql");

    private static SimpleStatement quorum(String text) {
        return SimpleStatement.newInstance(text).setConsistencyLevel(DefaultConsistencyLevel.QUORUM);
    }

    private static SimpleStatement order(String who, int at) {
        return quorum("INSERT INTO orders (who, at, what) VALUES ('" + who + "', " + at + ", 'tea')");
    }

    private static int ordersOf(CqlSession session, String who) {
        return session.execute(quorum("SELECT * FROM orders WHERE who = '" + who + "'"))
                .all()
                .size();
    }

    @Test
    void ordersSurviveADeadNode(CqlSession session) {
        session.execute(order("alice", 1));
        RING.node("n2").stop();
        session.execute(order("alice", 2));
        assertThat(ordersOf(session, "alice")).isEqualTo(2);

        RING.node("n2").start();
        assertThat(ordersOf(session, "alice")).isEqualTo(2);
    }

    @Test
    void ordersSurviveACrashedNode(CqlSession session) {
        session.execute(order("frank", 1).setConsistencyLevel(DefaultConsistencyLevel.ALL));

        RING.node("n2").crash();
        session.execute(order("frank", 2));
        RING.node("n2").start();

        var all = SimpleStatement.newInstance("SELECT * FROM orders WHERE who = 'frank'")
                .setConsistencyLevel(DefaultConsistencyLevel.ALL);
        assertThat(session.execute(all).all()).hasSize(2);
    }

    @Test
    void aResetSetsTheClockBackAndLaterWritesStillWin(CqlSession session) {
        session.execute("CREATE TABLE clock (k int PRIMARY KEY, v text)");
        RING.advanceClock(Duration.ofDays(30));
        session.execute("INSERT INTO clock (k, v) VALUES (1, 'future')");
        session.execute("SELECT now() FROM clock");

        RING.reset();
        session.execute(quorum("INSERT INTO clock (k, v) VALUES (1, 'plain')"));
        session.execute(quorum("UPDATE clock SET v = 'conditional' WHERE k = 1 IF v = 'plain'"));

        var tomorrow = Instant.now().plus(Duration.ofDays(1));
        var row = session.execute(quorum("SELECT v, toTimestamp(now()) FROM clock"))
                .all()
                .get(0);
        assertThat(row.getString(0)).isEqualTo("conditional");
        assertThat(row.getInstant(1)).isBefore(tomorrow);
        RING.truncateAll();
        session.execute(quorum("INSERT INTO clock (k, v) VALUES (1, 'again')"));
        long written = session.execute(quorum("SELECT writetime(v) FROM clock"))
                .all()
                .get(0)
                .getLong(0);
        assertThat(Instant.ofEpochMilli(written / 1_000)).isBefore(tomorrow);
    }

    @Test
    void aRunningNodeCannotBeRestarted() {
        assertThatThrownBy(RING.node("n1")::start)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("n1 is running; stop or crash it first");
    }

    private static Node node(CqlSession session, int number) {
        var address = RING.contactPoints().get(number - 1);
        return session.getMetadata().getNodes().values().stream()
                .filter(node -> node.getEndPoint().resolve().equals(address))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aQuorumNeedsMoreThanOneSideOfAPartition(CqlSession session) {
        var order = order("bob", 1).setNode(node(session, 1));
        RING.isolate("n1");

        assertThatThrownBy(() -> session.execute(order)).hasMessageContaining("2 required but only 1 alive");

        RING.heal();
        session.execute(order);
        assertThat(ordersOf(session, "bob")).isEqualTo(1);
    }

    @Test
    void twoNodesServeAQuorumWhileOneIsPaused(CqlSession session) {
        RING.node("n3").pause();

        session.execute(order("carol", 1).setNode(node(session, 1)));
        var toThird = order("carol", 2).setNode(node(session, 3)).setTimeout(Duration.ofMillis(100));
        assertThatThrownBy(() -> session.execute(toThird)).isInstanceOf(DriverTimeoutException.class);

        RING.node("n3").resume();
        session.execute(order("carol", 3).setNode(node(session, 3)));
    }

    @Test
    void aNodeJoinsWithItsShareAndLeavesWithoutLosingAnything(CqlSession session) {
        for (int i = 0; i < 100; i++) {
            session.execute(order("dave" + i, i));
        }

        var fourth = RING.bootstrap();
        assertThat(RING.contactPoints()).hasSize(4);
        fourth.decommission();

        assertThat(RING.contactPoints()).hasSize(3);
        for (int i = 0; i < 100; i++) {
            assertThat(ordersOf(session, "dave" + i)).isEqualTo(1);
        }
    }

    @Test
    void injectedErrorsReachTheClient(CqlSession session) {
        var inserts = RING.statements("insert into ORDERS");

        inserts.once().timeOut();
        assertThatThrownBy(() -> session.execute(order("erin", 1))).isInstanceOf(WriteTimeoutException.class);
        inserts.once().beOverloaded();
        assertThatThrownBy(() -> session.execute(order("erin", 1))).isInstanceOf(OverloadedException.class);
        inserts.times(2).beUnavailable();
        assertThatThrownBy(() -> session.execute(order("erin", 1))).isInstanceOf(UnavailableException.class);
        inserts.once().answerLate(Duration.ofMinutes(1));
        var first = node(session, 1); // one connection, so that the next request cannot overtake this one
        assertThatThrownBy(() -> session.execute(order("erin", 1).setNode(first).setTimeout(Duration.ofMillis(100))))
                .isInstanceOf(DriverTimeoutException.class);

        session.execute(order("erin", 2).setNode(first));
        assertThat(ordersOf(session, "erin")).isEqualTo(2);
        assertThat(inserts.asked())
                .hasSize(6)
                .extracting(ReceivedStatement::level)
                .containsOnly("QUORUM");
    }
}
