package io.ringsim.runtime.example;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import com.example.reports.DocumentedReports;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the README's race fails with the report that the README shows. */
@Tag("agent")
@Tag("full")
class RouterRaceTest {
    /** A deliberately failing test that only the enclosing test runs. */
    static final class BankTest {
        @SimulationTest(seeds = 100)
        void theDepositArrivesFirst(Simulation simulation) {
            var kit = ActorTestKit.create("bank");
            var account = kit.<String>createTestProbe("account");
            var teller = Behaviors.monitor(String.class, account.ref(), Behaviors.ignore());
            var tellers = kit.spawn(Routers.pool(2, teller), "tellers");
            tellers.tell("deposit");
            tellers.tell("withdraw");
            account.expectMessage("deposit");
        }
    }

    @Test
    void theReadmePrintsTheReportOfTheFailure() throws IOException {
        var report = DocumentedReports.of(BankTest.class, "theDepositArrivesFirst");

        DocumentedReports.check("README.md", "## Test your own actors", report);
    }
}
