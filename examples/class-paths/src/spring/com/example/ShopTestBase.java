package com.example;

import io.ringsim.junit.TestRing;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
abstract class ShopTestBase {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3);

    @DynamicPropertySource
    static void cassandra(DynamicPropertyRegistry properties) {
        properties.add("spring.cassandra.contact-points", RING::contactPoint);
        properties.add("spring.cassandra.local-datacenter", RING::localDatacenter);
        properties.add("spring.cassandra.keyspace-name", () -> "test");
    }

    @BeforeEach
    void emptyTables() {
        RING.truncateAll();
    }
}
