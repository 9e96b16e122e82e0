package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All members of an embedded ring lose power, just after their writes were acknowledged. */
@Tag("agent")
@Tag("full")
class PowerLossTest {
    private static final int ORDERS = 20;

    /** The first example of the embedding guide. */
    private static final String ONE_JVM = "ringsim.host { name = shop, nodes = 3 }\n";

    @Test
    void aRingInOneJvmLosesNoWriteByDefault() {
        assertThat(ordersAfterPowerLoss(1, ONE_JVM)).isEqualTo(ORDERS);
    }

    @Test
    void aClusterLosesNoWriteByDefault() {
        assertThat(ordersAfterPowerLoss(3, Members.CLUSTER)).isEqualTo(ORDERS);
    }

    @Test
    void aCassandraProfileDoesNotChangeThat() {
        assertThat(ordersAfterPowerLoss(1, ONE_JVM + "ringsim.host.profile = \"5.0\""))
                .isEqualTo(ORDERS);
    }

    @Test
    void thePeriodicSyncLosesWrites() {
        assertThat(ordersAfterPowerLoss(1, ONE_JVM + "ringsim.host.commitlog-sync = periodic"))
                .isLessThan(ORDERS);
    }

    private static long ordersAfterPowerLoss(int memberCount, String configuration) {
        try (var members = new Members()) {
            var hosts = members.hosts(memberCount, configuration);
            for (int order = 0; order < ORDERS; order++) {
                members.await(Members.orders(hosts.get(0)).put("order " + order, "tea"));
            }

            hosts.forEach(members.simulation::crash);
            List<ActorSystem<Void>> restarted =
                    hosts.stream().map(members.simulation::restart).toList();
            restarted.forEach(member -> Ring.get(member).init());
            members.simulation.await(Ring.get(restarted.get(0)).ready(), Duration.ofMinutes(10));

            var orders = Members.orders(restarted.get(0));
            return IntStream.range(0, ORDERS)
                    .filter(order -> members.await(orders.get("order " + order)).isPresent())
                    .count();
        }
    }
}
