package io.ringsim.gossip.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.Status;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the properties of gossip that must hold under any faults. {@code -Dringsim.seeds=N} runs more seeds. */
@Tag("full")
class GossipPropertyTest {
    /**
     * A joining node that is evicted just before the faults end is quarantined for 60 s, and must then be rediscovered.
     */
    private static final int CONVERGES_WITHIN_SECONDS = 120;

    static LongStream seeds() {
        return TestTier.seedStream(200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void viewsConvergeAfterTheFaultsEndAndNoOldStateComesBack(long seed) {
        var story = new RandomScenario(seed);
        try (var world = story.world) {
            for (int step = 0; step < 12; step++) {
                story.happens();
                world.run(1 + story.random.nextInt(12));
            }
            story.faultsEnd();
            world.run(CONVERGES_WITHIN_SECONDS);

            assertThat(world.running)
                    .allSatisfy(name -> assertThat(world.agrees(name))
                            .as(
                                    "seed %d: %s knows %s, up %s; announced %s; %s",
                                    seed,
                                    name,
                                    world.received(name).picture(),
                                    world.received(name).up(),
                                    world.announced.values(),
                                    story.reported)
                            .isTrue());
            assertThat(world.violations())
                    .as("seed %d: %s", seed, story.reported)
                    .isEmpty();
        }
    }

    /** A ring with random faults and topology changes. */
    private static final class RandomScenario {
        final Randomness random;
        final GossipWorld world;
        final List<String> reported = new ArrayList<>();

        /** The token and the last status of each node. */
        private final SortedMap<String, Status> members = new TreeMap<>();

        private int joined = 4;

        RandomScenario(long seed) {
            random = Randomness.of(seed).fork("story");
            var seeds = GossipWorld.ids("n1", "n2");
            world = new GossipWorld(
                    seed,
                    random.pick(List.of(
                            GossipSettings.profile06(seeds),
                            GossipSettings.profile21(seeds),
                            GossipSettings.profile41(seeds))));
            world.ring(joined);
            for (int i = 1; i <= joined; i++) {
                members.put("n" + i, Status.NORMAL);
            }
        }

        void happens() {
            switch (random.nextInt(8)) {
                case 0 -> crash(anyone());
                case 1 -> startAgain();
                case 2 -> partition();
                case 3 -> lose();
                case 4 -> join();
                case 5 -> say(anyone());
                case 6 -> world.network.heal();
                default -> shutDown(anyone());
            }
        }

        private String anyone() {
            return random.pick(List.copyOf(members.keySet()));
        }

        private void crash(String name) {
            if (world.running.contains(name)) {
                tell("crash " + name);
                world.crash(name);
            }
        }

        private void shutDown(String name) {
            if (world.running.contains(name)) {
                tell("stop " + name);
                world.stop(name);
                world.run(3);
                world.network.detach(GossipWorld.id(name));
            }
        }

        private void startAgain() {
            members.keySet().stream()
                    .filter(name -> !world.running.contains(name))
                    .findFirst()
                    .ifPresent(this::start);
        }

        private void start(String name) {
            tell("start " + name);
            world.start(name);
            announce(name, members.getOrDefault(name, Status.NORMAL));
        }

        private void partition() {
            var side = members.keySet().stream()
                    .filter(name -> random.withProbability(0.4))
                    .map(GossipWorld::id)
                    .toList();
            tell("partition " + side);
            world.network.partition(LinkSet.around(side));
        }

        private void lose() {
            double loss = random.nextInt(5) / 10.0;
            tell("lose " + loss);
            world.network.impair(LinkSet.all(), loss, 0.05, 0.1);
        }

        private void join() {
            if (joined < 7) {
                var name = "n" + ++joined;
                members.put(name, Status.BOOT);
                start(name);
            }
        }

        private void say(String name) {
            if (world.running.contains(name)) {
                var next = members.get(name) == Status.NORMAL ? Status.LEAVING : Status.NORMAL;
                tell(name + " says " + next);
                members.put(name, next);
                announce(name, next);
            }
        }

        private void announce(String name, Status status) {
            world.announce(name, status, Long.parseLong(name.substring(1)));
        }

        void faultsEnd() {
            tell("end");
            world.network.heal();
            members.keySet().stream()
                    .filter(name -> !world.running.contains(name))
                    .forEach(this::start);
        }

        private void tell(String what) {
            reported.add(world.seconds() + "s " + what);
        }
    }
}
