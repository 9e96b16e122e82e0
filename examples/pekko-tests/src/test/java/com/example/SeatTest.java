package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

class SeatTest {
    private final ActorTestKit kit = ActorTestKit.create();

    @SimulationTest
    void aHoldExpires(Simulation simulation) {
        var holder = kit.<String>createTestProbe();
        var seat = kit.spawn(Seat.free(), "seat");
        seat.tell(new Seat.Hold("alice", holder.ref()));
        holder.expectMessage("alice");

        simulation.runFor(Duration.ofMinutes(16));

        seat.tell(new Seat.Hold("bob", holder.ref()));
        holder.expectMessage("bob");
    }

    @SimulationTest
    void concurrentCustomersAgreeOnTheHolder() {
        var holder = kit.<String>createTestProbe();
        var seat = kit.spawn(Seat.free(), "seat");

        for (var customer : List.of("alice", "bob")) {
            CompletableFuture.runAsync(() -> seat.tell(new Seat.Hold(customer, holder.ref())));
        }

        assertThat(holder.receiveMessage()).isEqualTo(holder.receiveMessage());
    }
}
