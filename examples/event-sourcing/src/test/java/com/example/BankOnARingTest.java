package com.example;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.EventsByPersistenceIdQuery;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The unchanged bank, with ring.conf as its configuration. */
class BankOnARingTest {
    @SimulationTest(seeds = 2)
    void anAccountRecoversFromTheRingAfterAPowerLoss(Simulation simulation) {
        // A simulated network needs no TLS, and so no key stores.
        var config = ConfigFactory.parseString("akka.remote.artery.transport = tcp").withFallback(ConfigFactory.load("ring"));
        var nodes = Stream.generate(() -> simulation.start("bank", Bank.create(Bank.Version.FIXED), config))
                .limit(3)
                .toList();
        var first = new Account.Transfer(1, "alice", "bob", 70);
        sendUntilDone(simulation, nodes.get(0), List.of(first), events(nodes.get(0), "account|bob", 1));

        nodes.forEach(simulation::crash);
        var restarted = nodes.stream().map(simulation::restart).toList().get(0);
        simulation.runFor(ofSeconds(30));
        var covered = new Account.Transfer(3, "alice", "bob", 30);
        var uncovered = new Account.Transfer(2, "alice", "bob", 70); // more than Alice has left

        assertThat(sendUntilDone(simulation, restarted, List.of(uncovered, covered), events(restarted, "account|bob", 2)))
                .containsExactly(new Account.Credited(first), new Account.Credited(covered));
    }

    /** A shard that restarts loses its buffered messages. Accounts ignore duplicates. */
    private static <T> T sendUntilDone(
            Simulation simulation, ActorSystem<Account.Transfer> node, List<Account.Transfer> transfers, CompletionStage<T> result) {
        var future = result.toCompletableFuture();
        for (int retry = 0; retry < 24 && !future.isDone(); retry++) {
            transfers.forEach(node::tell);
            simulation.runFor(ofSeconds(5));
        }
        return simulation.await(future, ofMinutes(1));
    }

    private static CompletionStage<List<Object>> events(ActorSystem<?> system, String id, int count) {
        return PersistenceQuery.get(system)
                .getReadJournalFor(EventsByPersistenceIdQuery.class, "ringsim.persistence.query")
                .eventsByPersistenceId(id, 1, count)
                .map(EventEnvelope::event)
                .runWith(Sink.seq(), system);
    }
}
