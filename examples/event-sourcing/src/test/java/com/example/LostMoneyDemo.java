package com.example;

import static io.ringsim.runtime.RandomFault.CRASH;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;

/** Fails on purpose, so the default build does not run it. To see the report: {@code mvn test -Dtest=LostMoneyDemo}. */
class LostMoneyDemo {
    @SimulationTest(seeds = 30, faults = CRASH, failOnFindings = true)
    void theBuggyBankLosesNoMoney(Simulation simulation) {
        assertThat(BankTest.moneyLost(simulation, Bank.Version.BUGGY)).as("money lost").isZero();
    }
}
