package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Injects faults while every core is busy, and sends requests at once. {@code -Dringsim.rounds=200} runs more rounds. */
@Tag("full")
class FaultRoundsTest {
    private static final SimpleStatement WRITE =
            SimpleStatement.newInstance("INSERT INTO orders (who, at) VALUES ('alice', 1)");

    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3).schema("orders.cql");

    private volatile boolean isDone;

    @BeforeEach
    void loadTheMachine() {
        for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
            new Thread(() -> {
                        while (!isDone) {
                            Thread.onSpinWait();
                        }
                    })
                    .start();
        }
    }

    @AfterEach
    void endTheLoad() {
        isDone = true;
    }

    @Test
    void aFaultIsVisibleOnAllNodesWhenTheCallReturns(CqlSession session) {
        for (int round = 0; round < Integer.getInteger("ringsim.rounds", 6); round++) {
            var target = RING.node("n" + (round % 3 + 1));

            Runnable end = round % 2 == 0 ? target::stop : target::crash;
            end.run();
            session.execute(WRITE.setConsistencyLevel(ConsistencyLevel.QUORUM));
            RING.nodes().stream().filter(node -> !node.equals(target)).forEach(node -> assertAlive(node, 2));

            target.start();
            assertAlive(target, 3);
            RING.nodes().forEach(node -> assertAlive(node, 3));

            RING.isolate(target.name());
            RING.nodes().forEach(node -> assertAlive(node, node.equals(target) ? 1 : 2));

            RING.heal();
            RING.nodes().forEach(node -> assertAlive(node, 3));
        }
    }

    private static void assertAlive(TestNode coordinator, int replicas) {
        var node = RING.session().getMetadata().getNodes().values().stream()
                .filter(known -> known.getEndPoint().resolve().equals(coordinator.address()))
                .findFirst()
                .orElseThrow();
        var write = WRITE.setConsistencyLevel(ConsistencyLevel.ALL).setNode(node);
        if (replicas == 3) {
            RING.session().execute(write);
        } else {
            assertThatThrownBy(() -> RING.session().execute(write))
                    .hasMessageContaining("3 required but only " + replicas + " alive");
        }
    }
}
