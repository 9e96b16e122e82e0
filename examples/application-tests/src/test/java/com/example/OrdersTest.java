package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import io.ringsim.junit.TestRing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OrdersTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3).replicationFactor(3).schema("orders.cql");

    @Test
    void ordersSurviveAStoppedNode(CqlSession session) {
        var orders = new Orders(session);
        RING.node("n2").stop();

        orders.place("alice", "tea");

        assertThat(orders.of("alice")).containsExactly("tea");
    }
}
