package com.example;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.QUORUM;
import static org.testng.Assert.assertEquals;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.junit.TestRing;
import org.testng.annotations.AfterClass;
import org.testng.annotations.AfterMethod;
import org.testng.annotations.BeforeClass;
import org.testng.annotations.Test;

public class FirstTest {
    static final TestRing RING = TestRing.ofNodes(3).schema("orders.cql");

    @BeforeClass
    public static void start() {
        RING.start();
    }

    @AfterMethod
    public void clearFaults() {
        RING.reset();
    }

    @AfterClass
    public static void close() {
        RING.close();
    }

    @Test
    public void ordersSurviveAStoppedNode() {
        var session = RING.session();
        RING.node("n2").stop();

        session.execute("INSERT INTO orders (customer, item) VALUES ('alice', 'tea')");

        var read = SimpleStatement.newInstance("SELECT item FROM orders").setConsistencyLevel(QUORUM);
        assertEquals(session.execute(read).one().getString("item"), "tea");
    }
}
