package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.node.Node;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Drain;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs every kind of operation on the nodes of complete hosts, and checks that no acknowledged write is lost. */
@Tag("agent")
@Tag("full")
class HostOperationsTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);

    private static String configuration(int number) {
        return """
            ringsim.host {
              name = host%1$d, listen-address = "10.0.0.%1$d", rack = r1, nodes = 1, num-tokens = 1
              seeds = ["10.0.0.1:25520", "10.0.0.2:25520", "10.0.0.3:25520"]
              keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 2 }, tables = [orders] }
              ring-delay = 2s
            }
            """.formatted(number);
    }

    private static NodeId node(int host) {
        return new NodeId("host" + host + "-1");
    }

    private static void operate(DrivenHosts hosts, int asked, Request request) {
        var node = hosts.node(asked, node(asked)).orElseThrow();
        CompletableFuture<Operation.Outcome> outcome = AskPattern.<Node.Command, Operation.Outcome>ask(
                        node,
                        replyTo -> new Node.Operate(request, replyTo),
                        MINUTES,
                        hosts.system(asked).scheduler())
                .toCompletableFuture();
        hosts.simulation().runUntil(outcome::isDone, MINUTES);
        assertThat(outcome)
                .as(request.name())
                .isCompletedWithValueMatching(Operation.Completed.class::isInstance, "completed");
    }

    @Test
    void noAcknowledgedWriteIsLost() {
        try (var hosts = DrivenHosts.of(
                SimulationSettings.defaults().seed(1).strict(true), 5, HostOperationsTest::configuration)) {
            List.of(1, 2, 3).forEach(hosts::start);
            assertThat(hosts.awaitServing(List.of(1, 2, 3), MINUTES)).isTrue();
            var writes = new AcknowledgedWrites(hosts);
            writes.write(40, 1);
            operate(hosts, 1, new Alter(node(1), Optional.of("shop"), 3, Optional.empty()));
            for (int host = 1; host <= 3; host++) {
                operate(hosts, host, new Repair(node(host), RepairOptions.ALL));
            }
            for (int host = 4; host <= 5; host++) {
                hosts.start(host);
                assertThat(hosts.awaitServing(List.of(1, 2, 3, host), MINUTES)).isTrue();
            }

            for (var request : List.of(
                    new Move(node(2), Partitioner.MURMUR3.parse("42")),
                    new Rebuild(node(2), Optional.empty(), Optional.empty()),
                    new Repair(node(2), RepairOptions.ALL),
                    new Cleanup(node(2)),
                    new Drain(node(2)))) {
                operate(hosts, 2, request);
                writes.write(10, 1);
            }
            hosts.stop(2);
            hosts.start(2);
            assertThat(hosts.awaitOneCluster(MINUTES)).isTrue();
            hosts.crash(5);
            hosts.runFor(Duration.ofMinutes(1));
            operate(hosts, 1, new RemoveNode(node(5)));
            hosts.crash(4);
            hosts.runFor(Duration.ofMinutes(1));
            operate(hosts, 1, new Assassinate(node(4)));
            operate(hosts, 1, new Repair(node(1), RepairOptions.ALL));

            assertThat(writes.acknowledged()).isGreaterThan(80);
            assertThat(writes.missing(3)).isEmpty();
        }
    }
}
