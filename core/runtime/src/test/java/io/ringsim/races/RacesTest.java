package io.ringsim.races;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Delays;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.TestTier;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the default settings of {@link io.ringsim.runtime.junit.SimulationTest} find race conditions in programs
 * that model no delays.
 */
@Tag("agent")
@Tag("full")
class RacesTest {
    private static final int ENOUGH = 200;

    static List<Race> races() {
        return List.of(
                new Race("charged twice", AskRaces::chargedTwice),
                new Race("charged twice by a slow gateway", AskRaces::chargedTwiceBySlowGateway),
                new Race("delivery lost by futures", AskRaces::deliveryLostByFutures),
                new Race("deposit lost between clerks", AskRaces::depositLostBetweenClerks),
                new Race("writes with an expired lease", AskRaces::writesWithAnExpiredLease),
                new Race("cache keeps the old value", AskRaces::cacheKeepsTheOldValue),
                new Race("item lost at passivation", LifecycleRaces::itemLostAtPassivation),
                new Race("stash overflows", LifecycleRaces::stashOverflows),
                new Race("paid order expires", LifecycleRaces::paidOrderExpires),
                new Race("saved after the end", LifecycleRaces::savedAfterTheEnd),
                new Race("printer listed late", LifecycleRaces::printerListedLate),
                new Race("job done twice", LifecycleRaces::jobDoneTwice),
                new Race("released before booked", OrderRaces::releasedBeforeBooked),
                new Race("painters wait for each other", OrderRaces::paintersWaitForEachOther),
                new Race("billed before the rate is known", OrderRaces::billedBeforeTheRateIsKnown));
    }

    @ParameterizedTest
    @MethodSource("races")
    void isFoundWithinTwoHundredSeeds(Race race) {
        assertThat(LongStream.rangeClosed(1, ENOUGH).anyMatch(seed -> isLost(race, seed, false)))
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("races")
    void isNotFoundInTheFixedProgram(Race race) {
        assertThat(LongStream.rangeClosed(1, TestTier.choose(3, ENOUGH)).filter(seed -> isLost(race, seed, true)))
                .isEmpty();
    }

    private static boolean isLost(Race race, long seed, boolean mended) {
        var simulation = Simulation.with(SimulationSettings.defaults()
                .seed(seed)
                .policy(SchedulingPolicy.MIXED)
                .delays(Delays.MILD));
        try {
            race.program().run(simulation, mended);
            return false;
        } catch (AssertionError lost) {
            return true;
        } finally {
            simulation.leave();
        }
    }
}
