package io.ringsim.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.cluster.FoundingProposal.FoundingHost;
import io.ringsim.host.cluster.HostGreeting.Standing;
import io.ringsim.network.wire.FormatVersion;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.MemoryDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the founding of a ring without Akka. */
class FoundingRoundTest {
    private static final List<String> SEEDS = List.of("a", "b", "c");

    private static FoundingRule rule(OptionalInt initialHosts) {
        return new FoundingRule(initialHosts, SEEDS.size(), new TreeSet<>(SEEDS), Optional.empty(), false);
    }

    private static List<FoundingNode> nodesOf(String host) {
        return List.of(new FoundingNode(host, host + "-1", "dc 1", "", List.of(host), 0));
    }

    private static SortedMap<String, FoundingOffer> met(String... hosts) {
        var met = new TreeMap<String, FoundingOffer>();
        for (var host : hosts) {
            met.put(host, new FoundingOffer(new FoundingHost(host, nodesOf(host)), false, "", 0, Optional.empty()));
        }
        return met;
    }

    private static final class Machine {
        private final String name;
        private final Randomness random;
        private MemoryDisk disk = new MemoryDisk();
        private HeardHosts heard = new HeardHosts();
        private RingFounder founder;
        private FoundingRound round;

        Machine(String name, Randomness random) throws IOException {
            this.name = name;
            this.random = random;
            this.founder = open();
            this.round = new FoundingRound(founder, heard, name, Duration.ZERO, Duration.ZERO);
        }

        private RingFounder open() throws IOException {
            return new RingFounder(
                    disk,
                    new FormationSettings(
                            "host",
                            new FoundingTokens(Partitioner.MURMUR3, List.of(), Optional.empty()),
                            "",
                            "",
                            false,
                            nodesOf(name),
                            false,
                            OptionalInt.empty(),
                            true,
                            false,
                            Optional.empty()),
                    random);
        }

        void crash(Duration now) throws IOException {
            disk = disk.crash();
            heard = new HeardHosts();
            founder = open();
            round = new FoundingRound(founder, heard, name, now, Duration.ZERO);
        }

        HostGreeting greeting() {
            var standing = founder.hasMembers() ? Standing.MEMBER : Standing.NEW;
            var noRunTimes = new RunTimes.Report("", "", 0, "", 0);
            return new HostGreeting(
                    name,
                    false,
                    "",
                    List.of(),
                    0,
                    "",
                    founder.ring(),
                    standing,
                    false,
                    founder.offer(),
                    FormatVersion.current(),
                    FormatVersion.current(),
                    noRunTimes);
        }

        void receive(HostGreeting greeting, Duration now) throws IOException {
            heard.expire(now);
            if (!greeting.from().equals(name)) {
                heard.add(greeting, now);
            }
            if (founder.offer().isPresent()) {
                round.advance(rule(OptionalInt.of(2)), now);
            }
        }
    }

    @Tag("full")
    @Test
    void crashesAndLateGreetingsNeitherFoundTwoRingsNorPreventOne() throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            var random = Randomness.of(seed);
            var hosts = new ArrayList<Machine>();
            for (var name : SEEDS) {
                hosts.add(new Machine(name, random));
            }
            var sent = new ArrayList<HostGreeting>();
            var now = Duration.ZERO;

            for (int step = 0; step < 40; step++) {
                now = now.plusSeconds(random.nextInt(4));
                var host = hosts.get(random.nextInt(hosts.size()));
                sent.add(hosts.get(random.nextInt(hosts.size())).greeting());
                if (random.withProbability(0.1)) {
                    host.crash(now);
                }
                host.receive(sent.get(random.nextInt(sent.size())), now);
            }
            for (int second = 0; second < 30; second++) {
                now = now.plusSeconds(1);
                for (var host : hosts) {
                    for (var other : hosts) {
                        host.receive(other.greeting(), now);
                    }
                }
            }

            var founders =
                    hosts.stream().filter(host -> host.founder.hasMembers()).toList();
            assertThat(founders).as("seed %d", seed).isNotEmpty();
            var founding = founders.get(0).founder.acceptedProposal().orElseThrow();
            assertThat(founders).as("seed %d", seed).hasSameSizeAs(founding.founders());
            for (var host : founders) {
                assertThat(FoundingState.read(host.disk.crash(), random).founding())
                        .as("seed %d", seed)
                        .contains(founding);
            }
        }
    }

    @Test
    void byDefaultAllSeedsMustMeetAndOtherHostsDoNotCount() {
        var rule = rule(OptionalInt.empty());

        assertThat(rule.obstacle(met("a", "b", "x")))
                .contains(
                        "2 of 3 hosts have met, and these seeds are missing: c; to found a new ring without waiting, run 'ringsim admin init'");
        assertThat(rule.obstacle(met("a", "b", "c", "x"))).isEmpty();
        assertThat(rule.founders(met("a", "b", "c", "x"))).hasSize(3);
    }

    @Test
    void otherHostsCountOnlyBeyondTheNumberOfSeeds() {
        assertThat(rule(OptionalInt.of(2)).obstacle(met("a", "x"))).isPresent();
        assertThat(rule(OptionalInt.of(4)).obstacle(met("a", "b", "x", "y"))).isPresent();
        assertThat(rule(OptionalInt.of(4)).obstacle(met("a", "b", "c", "x"))).isEmpty();
    }

    @Test
    void aListedSeedProposesBeforeASeedThatOtherHostsDoNotContact() {
        var met = met("a", "b", "c");
        met.put("0", new FoundingOffer(new FoundingHost("0", nodesOf("0")), true, "", 0, Optional.empty()));

        assertThat(rule(OptionalInt.of(4)).proposer(met)).contains("a");
    }

    @Test
    void hostsWithOneNameFoundNoRing() {
        var met = met("a", "b");
        met.put("c", met.get(met.firstKey()));

        assertThat(rule(OptionalInt.empty()).obstacle(met).orElseThrow()).startsWith("two hosts have a node a-1");
    }

    @Test
    void aNameThatMayStandForSeveralHostsRequiresTheirNumber() {
        var seeds = new SeedList(List.of("ring:1"), "10.0.0.1:1");
        seeds.update(new SeedList.Lookup(List.of(new SeedList.Contact("ring:1", "10.0.0.1:1", "10.0.0.1"))));

        var obstacle = new FoundingRule(
                        OptionalInt.empty(), seeds.entries().size(), seeds.hosts(), seeds.openName(), false)
                .obstacle(met("10.0.0.1:1"));

        assertThat(obstacle.orElseThrow()).contains("ring:1", "seeds", "listen-address", "set initial-hosts");
    }
}
