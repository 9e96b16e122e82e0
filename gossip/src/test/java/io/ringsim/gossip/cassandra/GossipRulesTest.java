package io.ringsim.gossip.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the individual rules of Cassandra's gossip, without actors. */
class GossipRulesTest {
    private static final long NOW = 1_700_000_000L;
    private static final long YEAR = 86_400 * 365L;

    @Nested
    class StateComparison {
        @ParameterizedTest
        @CsvSource({
            "0, 0, 1700000000, 5, NEW",
            "100, 7, 100, 8, NEWER",
            "100, 7, 100, 7, OLD",
            "100, 7, 100, 6, OLD",
            "100, 7, 101, 1, RESTARTED",
            "100, 7, 99, 1000, OLD"
        })
        void theGenerationDecidesThenTheVersion(
                int generation, int version, int other, int otherVersion, StateOrder is) {
            assertThat(StateOrder.of(generation, version, other, otherVersion, NOW, YEAR))
                    .isEqualTo(is);
        }

        @Test
        void aKnownNodesGenerationMayBeAYearAheadOfTheClockAndNoMore() {
            int limit = (int) (NOW + YEAR);

            assertThat(StateOrder.of(1, 1, limit, 1, NOW, YEAR)).isEqualTo(StateOrder.RESTARTED);
            assertThat(StateOrder.of(1, 1, limit + 1, 1, NOW, YEAR)).isEqualTo(StateOrder.IMPOSSIBLE);
            assertThat(StateOrder.of(0, 0, limit + 1, 1, NOW, YEAR)).isEqualTo(StateOrder.NEW);
        }

        @Test
        void everyStartHasAGreaterGenerationEvenIfTheClockWentBack() {
            assertThat(StateOrder.nextGeneration(50, 60)).isEqualTo(60);
            assertThat(StateOrder.nextGeneration(50, 50)).isEqualTo(51);
            assertThat(StateOrder.nextGeneration(50, 20)).isEqualTo(51);
        }
    }

    @Nested
    class TheExchange {
        private final Directory directory = new Directory();
        private final Exchange exchange = new Exchange(directory, WireFormat.V4_1);
        private final Generation life = live("n1", 1);
        private final PeerVersions mine = view(directory.getOrAssignNumber(new NodeId("mine")));
        private final PeerVersions theirs = view(directory.getOrAssignNumber(new NodeId("theirs")));

        @Test
        void omitsEqualStates() {
            mine.codes[0] = theirs.codes[0] = life.code();

            var answer = exchange.buildAck(mine, theirs.digests());

            assertThat(answer.states() + answer.requests()).isZero();
            assertThat(answer.bytes()).isZero();
        }

        @Test
        void requestsTheWholeStateOfAnUnknownNode() {
            theirs.codes[0] = life.code();

            var answer = exchange.buildAck(mine, theirs.digests());

            assertThat(answer.requests()).isEqualTo(1);
            assertThat(answer.entryOf(0)).isEqualTo(~0);
            assertThat(answer.bytes()).isEqualTo(15);
        }

        @Test
        void requestsStatesNewerThanItsOwn() {
            theirs.codes[0] = life.code();
            mine.codes[0] = life.code() - 1;

            assertThat(exchange.buildAck(mine, theirs.digests()).entryOf(0)).isEqualTo(~(life.code() - 1));
        }

        @Test
        void sendsStatesNewerThanThePeers() {
            life.advanceHeartbeat(1);
            theirs.codes[0] = life.code() - 1;
            mine.codes[0] = life.code();

            var answer = exchange.buildAck(mine, theirs.digests());

            assertThat(answer.entryOf(0)).isEqualTo(life.code());
            assertThat(answer.bytes()).isEqualTo(19);
        }

        @Test
        void omitsNodesThatTheSynDoesNotList() {
            mine.codes[0] = life.code();

            assertThat(exchange.buildAck(mine, theirs.digests()).states()).isZero();
        }

        @Test
        void answersAnEmptySynWithEverything() {
            var load = new TreeMap<ApplicationState, String>();
            load.put(ApplicationState.LOAD, "1.0E9");
            life.addStates(load, version -> null);
            directory.onStateChanged(life);
            mine.codes[0] = life.code();

            var all = exchange.buildShadowAck(mine);

            assertThat(all.states()).isEqualTo(1);
            assertThat(all.entryOf(0)).isEqualTo(life.code());
            assertThat(all.bytes()).isEqualTo(19 + 4 + 2 + 5 + 4);
        }

        @Test
        void theAck2ContainsTheRequestedNewerStates() {
            theirs.codes[0] = life.code();
            var ack = exchange.buildAck(mine, theirs.digests());

            assertThat(exchange.buildAck2(theirs, ack).entryOf(0)).isEqualTo(life.code());
            assertThat(exchange.buildAck2(mine, ack).states()).isZero();
        }

        @Test
        void oneExchangeMakesBothSidesEqual() {
            var random = Randomness.of(5);
            for (int i = 0; i < 300; i++) {
                live("x" + i, 1 + random.nextInt(3));
            }
            mine.grow(directory.capacity());
            theirs.grow(directory.capacity());
            for (int i = 3; i < directory.size(); i++) {
                int code = directory.heartbeatOnlyFrom()[i];
                mine.codes[i] = random.withProbability(0.2) ? 0 : code + random.nextInt(3);
                theirs.codes[i] = code + random.nextInt(3);
            }

            var ack = exchange.buildAck(mine, theirs.digests());
            exchange.apply(theirs, ack, 0, (node, code) -> theirs.codes[node] = Math.max(theirs.codes[node], code));
            var ack2 = exchange.buildAck2(theirs, ack);
            exchange.apply(mine, ack2, 0, (node, code) -> mine.codes[node] = Math.max(mine.codes[node], code));

            assertThat(mine.codes).isEqualTo(theirs.codes);
            assertThat(mine.codes[0]).isZero();
        }

        @Test
        void onlyApplicationStatesAboveTheRequestedVersionAreCounted() {
            int before = life.code();
            var change = new TreeMap<ApplicationState, String>();
            change.put(ApplicationState.LOAD, "1.0E9");
            life.addStates(change, version -> null);
            directory.onStateChanged(life);
            theirs.codes[0] = before;
            mine.codes[0] = life.code();

            assertThat(exchange.buildAck(mine, theirs.digests()).bytes()).isEqualTo(19 + 4 + 2 + 5 + 4);
        }

        private PeerVersions view(int self) {
            return new PeerVersions(self, GossipSettings.profile21(List.of()).failureDetection(), directory.capacity());
        }

        private Generation live(String name, int start) {
            var life = directory.beginGeneration(new NodeId(name), start, NOW);
            life.advanceHeartbeat(1);
            life.advanceHeartbeat(1);
            directory.onStateChanged(life);
            return life;
        }
    }

    @Nested
    class Generations {
        private final Directory directory = new Directory();

        @Test
        void aLaterGenerationHasHigherVersionCodes() {
            var first = directory.beginGeneration(new NodeId("n1"), 1, NOW);
            for (int i = 0; i < 1_000; i++) {
                first.advanceHeartbeat(1);
            }
            var second = directory.beginGeneration(new NodeId("n1"), 2, NOW);
            for (int i = 0; i < 100; i++) {
                first.advanceHeartbeat(1);
            }

            assertThat(second.generation).isGreaterThan(first.generation);
            assertThat(second.code()).isGreaterThan(first.code());
            assertThat(directory.incarnation(0, first.code())).isEqualTo(first);
            assertThat(directory.incarnation(0, second.code())).isEqualTo(second);
        }

        @Test
        void aCopyContainsAllStatesUpToItsVersion() {
            var life = directory.beginGeneration(new NodeId("n1"), 1, NOW);
            life.advanceHeartbeat(1);
            life.addStates(load("1.0"), version -> null);
            int then = life.code();
            life.advanceHeartbeat(1);
            int beat = life.code();
            life.addStates(load("2.0"), version -> null);

            assertThat(value(life.stateAt(then))).isEqualTo(new VersionedValue("1.0", 2));
            assertThat(life.stateAt(beat)).isEqualTo(life.stateAt(then));
            assertThat(life.stateAt(beat).heartbeatAt(life.versionOf(beat))).isEqualTo(3);
            assertThat(life.stateAt(then).heartbeatAt(life.versionOf(then))).isEqualTo(1);
            assertThat(value(life.stateAt(life.code()))).isEqualTo(new VersionedValue("2.0", 4));
        }

        private static java.util.SortedMap<ApplicationState, String> load(String value) {
            var change = new TreeMap<ApplicationState, String>();
            change.put(ApplicationState.LOAD, value);
            return change;
        }

        private static VersionedValue value(EndpointState state) {
            return java.util.Objects.requireNonNull(state.states().get(ApplicationState.LOAD));
        }
    }

    @Nested
    class TargetProbabilities {
        private final Randomness random = Randomness.of(1);

        @Test
        void gossipToUnreachableNodesGrowsWithTheirShare() {
            assertThat(share(() -> Targets.triesUnreachable(random, 9, 2))).isCloseTo(0.2, within(0.01));
            assertThat(share(() -> Targets.triesUnreachable(random, 0, 1))).isEqualTo(1);
            assertThat(share(() -> Targets.triesUnreachable(random, 9, 0))).isZero();
        }

        @Test
        void aSeedIsAlwaysChosenWhileNoPeerIsLive() {
            assertThat(share(() -> Targets.triesSeed(random, 0, 5, 1, false))).isEqualTo(1);
        }

        @Test
        void aSeedIsChosenInProportionToTheShareOfSeeds() {
            assertThat(share(() -> Targets.triesSeed(random, 15, 5, 2, false))).isCloseTo(0.1, within(0.01));
        }

        @Test
        void noSeedIsChosenAfterALiveSeedIfEnoughPeersAreLive() {
            assertThat(share(() -> Targets.triesSeed(random, 5, 5, 2, true))).isZero();
            assertThat(share(() -> Targets.triesSeed(random, 1, 1, 2, true))).isEqualTo(1);
        }

        @Test
        void theOnlySeedChoosesNoSeed() {
            assertThat(share(() -> Targets.triesSeed(random, 0, 0, 0, false))).isZero();
        }

        private static double share(BooleanSupplier draw) {
            int hits = 0;
            for (int i = 0; i < 20_000; i++) {
                hits += draw.getAsBoolean() ? 1 : 0;
            }
            return hits / 20_000.0;
        }
    }

    @Nested
    class MessageSizes {
        @ParameterizedTest
        @CsvSource({"V0_6, 13, 17", "V2_1, 13, 17", "V4_1, 15, 19"})
        void digestAndHeartbeatSizesMatchCassandra(WireFormat format, int digest, int heartbeat) {
            assertThat(format.digestBytes()).isEqualTo(digest);
            assertThat(format.heartbeatBytes()).isEqualTo(heartbeat);
        }

        @Test
        void aSynGrowsByOneDigestPerNode() {
            long body = WireFormat.V4_1.synBytes("Test Cluster", "Murmur3Partitioner", 1_000)
                    - WireFormat.V4_1.envelopeBytes();

            assertThat(body).isEqualTo(14 + 20 + 4 + 15_000);
        }

        @Test
        void statesUnknownTo06TakeNoBytes() {
            var states = new TreeMap<ApplicationState, VersionedValue>();
            states.put(ApplicationState.DC, new VersionedValue("dc1", 1));
            states.put(ApplicationState.STATUS, new VersionedValue("NORMAL,5", 2));

            assertThat(WireFormat.V0_6.bytesNewerThan(0, states)).isEqualTo(2 + 4 + 2 + 8 + 4);
            assertThat(WireFormat.V2_1.bytesNewerThan(0, states)).isEqualTo(4 + 5 + 4 + 4 + 10 + 4);
        }
    }

    @Nested
    class TheShadowRound {
        private final GossipSettings settings =
                GossipSettings.profile41(List.of(new NodeId("s0"), new NodeId("s1"), new NodeId("s2")));

        private ShadowRound of(String node, boolean isNewcomer) {
            var saved = isNewcomer ? List.<NodeId>of() : List.of(new NodeId("s1"), new NodeId("n8"), new NodeId(node));
            return new ShadowRound(settings, new NodeId(node), isNewcomer, saved, 0);
        }

        @Test
        void endsWithTheFirstStates() {
            var round = of("n9", true);

            assertThat(round.onReply(new NodeId("s1"), false)).isFalse();
            assertThat(round.onReply(new NodeId("s1"), true)).isTrue();
        }

        @Test
        void onlyASeedStartsWithoutAReply() {
            assertThat(of("s0", true).mayStartAlone()).isTrue();
            assertThat(of("n9", true).mayStartAlone()).isFalse();
            assertThat(of("n9", false).mayStartAlone()).isFalse();
        }

        @Test
        void asksTheSavedPeersFromTheSecondAttemptOn() {
            var round = of("n9", false);

            assertThat(round.nextTargets()).map(NodeId::value).containsExactly("s0", "s1", "s2");
            assertThat(round.nextTargets()).map(NodeId::value).containsExactly("s0", "s1", "s2", "n8");
        }

        @Test
        void endsForAMemberWhenAllSeedsAreInShadowRounds() {
            var round = of("n9", false);
            round.onReply(new NodeId("s0"), false);

            assertThat(round.onReply(new NodeId("s1"), false)).isFalse();
            assertThat(round.onReply(new NodeId("s2"), false)).isTrue();
        }

        @Test
        void endsForASeedWhenAllSeedsAreInShadowRounds() {
            var seed = of("s0", true);
            var other = of("n9", true);

            assertThat(seed.onReply(new NodeId("s1"), false)).isFalse();
            assertThat(seed.onReply(new NodeId("s2"), false)).isTrue();
            other.onReply(new NodeId("s1"), false);
            assertThat(other.onReply(new NodeId("s2"), false)).isFalse();
        }

        @Test
        void lastsTheRingDelayForASeedAndTwiceThatForOthers() {
            var seed = of("s0", true);
            var other = of("n9", true);
            long delay = Duration.ofSeconds(30).toNanos();

            assertThat(seed.hasTimedOut(delay - 1)).isFalse();
            assertThat(seed.hasTimedOut(delay)).isTrue();
            assertThat(other.hasTimedOut(2 * delay - 1)).isFalse();
            assertThat(other.hasTimedOut(2 * delay)).isTrue();
            assertThat(other.failureMessage())
                    .contains("Unable to gossip with any peers")
                    .contains("s0, s1, s2");
        }
    }
}
