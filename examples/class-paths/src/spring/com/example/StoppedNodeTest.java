package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class StoppedNodeTest extends ShopTestBase {
    @Test
    void ordersSurviveAStoppedNode(@Autowired Orders orders) {
        var order = new Order("alice", "tea");
        RING.node("n2").stop();

        orders.save(order);

        assertEquals(List.of(order), orders.findAll());
    }
}
