package io.ringsim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("full")
class DelaysTest {
    private static final int SEEDS = 16;

    private static SimulationSettings restless(long seed) {
        return SimulationSettings.defaults()
                .seed(seed)
                .policy(SchedulingPolicy.MIXED)
                .delays(Delays.HARSH);
    }

    private static Behavior<Integer> passOn(ActorRef<Integer> next) {
        return Behaviors.receiveMessage(number -> {
            next.tell(number);
            return Behaviors.same();
        });
    }

    private static Behavior<Void> chain(List<Integer> arrived, int messages) {
        return Behaviors.setup(context -> {
            ActorRef<Integer> next = context.spawn(
                    Behaviors.receiveMessage(number -> {
                        arrived.add(number);
                        return Behaviors.same();
                    }),
                    "last");
            for (int i = 0; i < 5; i++) {
                next = context.spawn(passOn(next), "link-" + i);
            }
            var first = next;
            context.spawn(
                    Behaviors.setup(sender -> {
                        IntStream.range(0, messages).forEach(first::tell);
                        return Behaviors.empty();
                    }),
                    "sender");
            return Behaviors.empty();
        });
    }

    /** The chain of messages can be delayed by a second or more, but all messages arrive before the run call ends. */
    @Test
    void delayedMessagesArriveInOrderBeforeTheRunEnds() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var arrived = new ArrayList<Integer>();
            try (var simulation = Simulation.with(restless(seed))) {
                simulation.start("chain", chain(arrived, 20));
                simulation.runFor(Duration.ofMillis(30));

                assertThat(arrived).hasSize(20).isSorted();
            }
        }
    }

    @Test
    void someSeedsHaveDelaysAndSomeHaveNone() {
        var ends = new TreeSet<Duration>();
        for (long seed = 0; seed < SEEDS; seed++) {
            try (var simulation = Simulation.with(restless(seed))) {
                simulation.start("chain", chain(new ArrayList<>(), 3));
                simulation.run();
                ends.add(simulation.now());
            }
        }
        assertThat(ends).hasSizeGreaterThan(SEEDS / 2).contains(Duration.ZERO);
        assertThat(ends.last()).isGreaterThan(Duration.ofMillis(100));
    }

    @ParameterizedTest
    @EnumSource
    void theSameSeedGivesTheSameDelays(Delays delays) {
        for (long seed = 0; seed < TestTier.count(3); seed++) {
            var settings = restless(seed).delays(delays);

            assertThat(OwnStyle.run(settings)).isEqualTo(OwnStyle.run(settings));
        }
    }

    /** The timer ticks on whole seconds, and its last tick coincides with the end of the run. */
    @Test
    void shortDelaysDoNotShiftTimers() {
        for (long seed = 0; seed < SEEDS; seed++) {
            var ticks = new ArrayList<Duration>();
            try (var simulation =
                    Simulation.with(restless(seed).injections(delay -> delay.kind() != Injection.Kind.PAUSE))) {
                simulation.start("clock", Behaviors.<String>withTimers(timers -> {
                    timers.startSingleTimer("tick", Duration.ofSeconds(1));
                    return Behaviors.receiveMessage(tick -> {
                        ticks.add(simulation.now());
                        timers.startSingleTimer(tick, Duration.ofSeconds(1));
                        return Behaviors.same();
                    });
                }));
                simulation.runFor(Duration.ofSeconds(10));

                assertThat(ticks).hasSize(10).endsWith(Duration.ofSeconds(10));
            }
        }
    }
}
