package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.host.Members.orders;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.pattern.Patterns;
import akka.stream.javadsl.Source;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ringsim.host.RingException.Kind;
import io.ringsim.node.Mode;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Recorder;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Settings and shutdowns that are usual in Akka applications. */
@Tag("agent")
@Tag("full")
class ApplicationHabitsTest {
    private final Members members = new Members();

    @AfterEach
    void close() {
        members.close();
    }

    @Test
    void aMemberSavesItsStateWhileTheWholeClusterStops() {
        var all = members.hosts(3, Members.CLUSTER);
        var slow = all.get(0);
        var saved = new ArrayList<CompletionStage<Done>>();
        for (var phase : List.of(
                CoordinatedShutdown.PhaseServiceStop(), CoordinatedShutdown.PhaseClusterShardingShutdownRegion())) {
            CoordinatedShutdown.get(slow).addTask(phase, "save", () -> {
                saved.add(Patterns.after(
                        Duration.ofSeconds(4), slow, () -> orders(slow).put(phase, "tea", ALL)));
                return saved.get(saved.size() - 1);
            });
        }

        all.forEach(ActorSystem::terminate);
        members.runFor(30);

        assertThat(saved).hasSize(2).allSatisfy(members::await);
        assertThat(all).noneMatch(members.simulation::isRunning);
    }

    @Test
    void statementsGoToAnotherHostWhileTheirMemberLeaves() {
        members.hosts(3, Members.CLUSTER);
        var fourth = members.hosts(1, Members.CLUSTER).get(0);
        var ring = Ring.get(fourth);
        members.await(ring.execute("CREATE TABLE shop.log (k int PRIMARY KEY)", QUORUM));

        var written = Source.range(1, 600)
                .mapAsync(4, key -> ring.execute("INSERT INTO shop.log (k) VALUES (?)", QUORUM, key))
                .run(fourth);
        ring.init().leave();
        members.await(written);

        assertThat(members.await(ring.init().state()).nodes().get(0).mode()).isEqualTo(Mode.DECOMMISSIONED);
    }

    @Test
    void aPutOnAMemberWhoseClockIsBehindSupersedesWhatItRead() {
        var all = members.hosts(3, Members.CLUSTER);
        var behind = all.get(1);
        members.simulation.setClock(behind, Duration.ofSeconds(-2));
        members.await(orders(all.get(0)).put("alice", "tea"));

        members.await(Source.single("milk")
                .mapAsync(1, value -> orders(behind).put("alice", value))
                .run(behind));

        assertThat(members.await(orders(all.get(2)).get("alice"))).contains("milk");
    }

    @Test
    void aNewVersionCreatesTheTablesThatItLists() {
        members.hosts(3, Members.CLUSTER);

        var next = members.host(
                Members.CLUSTER + "ringsim.host.role = none\n"
                        + "ringsim.host.keyspaces.Sales { replication { class = NetworkTopologyStrategy, dc1 = 3 }, tables = [Carts] }");

        members.await(
                Ring.get(next).table("Sales.Carts", Codec.utf8(), Codec.utf8()).put("alice", "tea", ALL));
    }

    @Test
    void theRingRunsWithSerializeMessagesIfItsClassesAreExempt() {
        var settings = Members.CLUSTER + """
            akka.actor { serialize-messages = on, allow-java-serialization = off }
            akka.actor.no-serialization-verification-needed-class-prefix += "io.ringsim."
            """;
        var all = members.hosts(3, settings);

        members.await(orders(all.get(0)).put("alice", "tea", ALL));
        members.hosts(1, settings);
    }

    @Test
    void serializeMessagesWithoutTheExemptionIsAnErrorThatNamesTheSetting() {
        var member = members.start("akka.actor.serialize-messages = on");

        assertThatIllegalStateException()
                .isThrownBy(() -> Ring.get(member))
                .withMessageContaining("akka.actor.no-serialization-verification-needed-class-prefix");
    }

    @Test
    void twoNodesPerMemberNeedAStrategyThatKnowsRacks() {
        var refused = members.host(Members.CLUSTER + "ringsim.host.nodes = 2");

        members.assertFails(Ring.get(refused).ready(), Kind.FAILED, "two replicas of a range on one member");
    }

    @Test
    void aMemberThatWouldMakeEnoughForAllReplicasRefusesToShareThem() {
        var settings = Members.CLUSTER + "ringsim.host { nodes = 2, initial-hosts = 2 }";
        members.hosts(2, settings);

        members.assertFails(
                Ring.get(members.host(settings)).ready(), Kind.FAILED, "two replicas of a range on one member");
    }

    @Test
    void threeMembersOfTwoNodesSurviveOneCrash() {
        var all = members.hosts(
                3,
                Members.CLUSTER + "ringsim.host.nodes = 2\nringsim.host.keyspaces.shop.replication = null\n"
                        + "ringsim.host.keyspaces.shop.replication { class = NetworkTopologyStrategy, dc1 = 3 }");

        members.simulation.crash(all.get(2));
        members.runFor(10);

        IntStream.range(0, 40).forEach(i -> members.await(orders(all.get(0)).put("key " + i, "tea")));
    }

    @Test
    void aRingOfTwoMembersWarnsThatItNeedsBoth() {
        var appender = new ListAppender<ILoggingEvent>();
        var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(ReadinessLogger.class);
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(ch.qos.logback.classic.Level.WARN);
        try {
            members.hosts(2, Members.CLUSTER + "ringsim.host.initial-hosts = 2");
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }

        assertThat(appender.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsOnly(
                        "QUORUM in keyspace shop does not survive the loss of one member; store data on at least 3 members, not 2");
    }

    @Test
    void seedsPauseAndReportTheRingOnlyOnRequest() {
        assertThat(namesInReport(simulation -> {})).noneMatch(name -> name.contains("ring"));
        assertThat(namesInReport(Simulation::includeRingActors)).anyMatch(name -> name.contains("ringsim-gateway"));
    }

    private static List<String> namesInReport(Consumer<Simulation> request) {
        var recorder = Recorder.ofMessages();
        try (var own = new Members(Simulation.with(
                SimulationSettings.defaults().delays(Delays.MILD).recorder(recorder)))) {
            request.accept(own.simulation);
            own.await(orders(own.host("ringsim.host.nodes = 3"))
                    .put("alice", "tea")
                    .exceptionally(paused -> Done.getInstance()));
        }
        return recorder.messages().stream()
                .flatMap(message -> Stream.of(message.from(), message.to()))
                .toList();
    }
}
