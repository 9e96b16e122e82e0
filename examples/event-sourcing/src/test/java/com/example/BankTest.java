package com.example;

import static io.ringsim.runtime.RandomFault.CRASH;
import static io.ringsim.runtime.RandomFault.JOURNAL_FAILURE;
import static io.ringsim.runtime.RandomFault.PARTITION;
import static io.ringsim.runtime.RandomFault.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BankTest {
    private static final List<String> NAMES = List.of("alice", "bob", "carol", "dave");

    @SimulationTest(seeds = 5, faults = {CRASH, PARTITION, PAUSE, JOURNAL_FAILURE})
    void theFixedBankLosesNoMoney(Simulation simulation) {
        assertThat(moneyLost(simulation, Bank.Version.FIXED)).isZero();
    }

    static int moneyLost(Simulation simulation, Bank.Version version) {
        var nodes = Stream.generate(() -> simulation.start("bank", Bank.create(version))).limit(3).toList();
        simulation.faults().heal(); // the cluster forms without faults

        var sent = new ArrayList<Account.Transfer>();
        simulation.faults().start();
        for (int id = 0; id < 12; id++) {
            var transfer = new Account.Transfer(id, NAMES.get(id % 4), NAMES.get((id + 1) % 4), 10);
            simulation.current(nodes.get(id % 3)).tell(transfer);
            sent.add(transfer);
            simulation.runFor(Duration.ofSeconds(3));
        }
        simulation.faults().heal(); // all nodes are up again
        for (int retry = 0; retry < 24 && total(simulation, Account.Confirmed.class) < 120; retry++) {
            sent.forEach(simulation.current(nodes.get(0))::tell); // accounts ignore duplicates
            simulation.runFor(Duration.ofSeconds(5));
        }

        assertThat(total(simulation, Account.Debited.class)).as("money debited").isEqualTo(120);
        return 120 - total(simulation, Account.Credited.class);
    }

    private static int total(Simulation simulation, Class<? extends Account.Event> type) {
        return NAMES.stream()
                .flatMap(name -> simulation.journal().events("account|" + name).stream())
                .filter(type::isInstance)
                .mapToInt(event -> type.cast(event).transfer().amount())
                .sum();
    }

    @SimulationTest(seeds = 2)
    void theBugStaysHiddenWithoutFaults(Simulation simulation) {
        assertThat(moneyLost(simulation, Bank.Version.BUGGY)).isZero();
    }

    /** Stops at the first seed that loses money. {@link LostMoneyDemo} shows the report. */
    @Test
    void crashesRevealTheBugWithin200Seeds() {
        var settings = SimulationSettings.defaults().faults(CRASH);

        var failingSeed = LongStream.rangeClosed(1, 200)
                .filter(seed -> {
                    try (var simulation = Simulation.with(settings.seed(seed))) {
                        return moneyLost(simulation, Bank.Version.BUGGY) > 0;
                    }
                })
                .findFirst();

        assertThat(failingSeed).isPresent();
    }
}
