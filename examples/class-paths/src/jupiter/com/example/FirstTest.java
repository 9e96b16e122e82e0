package com.example;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.QUORUM;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.junit.TestRing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FirstTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3).schema("orders.cql");

    @Test
    void ordersSurviveAStoppedNode(CqlSession session) {
        RING.node("n2").stop();

        session.execute("INSERT INTO orders (customer, item) VALUES ('alice', 'tea')");

        var read = SimpleStatement.newInstance("SELECT item FROM orders").setConsistencyLevel(QUORUM);
        assertEquals("tea", session.execute(read).one().getString("item"));
    }
}
