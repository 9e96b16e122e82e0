package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import io.ringsim.junit.TestRing;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ExpiryTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(1).schema("orders.cql");

    @Test
    void anOrderExpiresAfterThirtyDays(CqlSession session) {
        var orders = new Orders(session);
        session.execute("INSERT INTO orders (customer, item) VALUES ('alice', 'tea') USING TTL 2592000");

        RING.advanceClock(Duration.ofDays(29));
        assertThat(orders.of("alice")).containsExactly("tea");

        RING.advanceClock(Duration.ofDays(1));
        assertThat(orders.of("alice")).isEmpty();
    }
}
