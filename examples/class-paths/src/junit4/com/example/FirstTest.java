package com.example;

import static com.datastax.driver.core.ConsistencyLevel.QUORUM;
import static org.junit.Assert.assertEquals;

import com.datastax.driver.core.Cluster;
import com.datastax.driver.core.SimpleStatement;
import io.ringsim.junit.TestRing;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.Test;

public class FirstTest {
    static final TestRing RING = TestRing.ofNodes(3).schema("orders.cql");

    @BeforeClass
    public static void start() {
        RING.start();
    }

    @After
    public void clearFaults() {
        RING.reset();
    }

    @AfterClass
    public static void close() {
        RING.close();
    }

    @Test
    public void ordersSurviveAStoppedNode() {
        try (var cluster = Cluster.builder().addContactPointsWithPorts(RING.node("n1").address()).build()) {
            var session = cluster.connect("test");
            assertEquals(3, cluster.getMetadata().getAllHosts().size());
            RING.node("n2").stop();

            session.execute("INSERT INTO orders (customer, item) VALUES ('alice', 'tea')");

            var read = new SimpleStatement("SELECT item FROM orders").setConsistencyLevel(QUORUM);
            assertEquals("tea", session.execute(read).one().getString("item"));
        }
    }
}
