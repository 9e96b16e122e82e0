package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;

class TimeoutTest extends ShopTestBase {
    @Test
    void anOrderThatTimedOutMayBeStored(@Autowired Orders orders) {
        var order = new Order("bob", "tea");
        RING.statements("INSERT INTO orders").once().timeOutAfterApplying();

        assertThrows(DataAccessException.class, () -> orders.save(order));

        assertEquals(List.of(order), orders.findAll());
    }
}
