package io.ringsim.faults;

import static io.ringsim.runtime.RandomFault.CRASH;
import static io.ringsim.runtime.RandomFault.JOURNAL_FAILURE;
import static io.ringsim.runtime.RandomFault.JOURNAL_REJECTION;
import static io.ringsim.runtime.RandomFault.PARTITION;
import static io.ringsim.runtime.RandomFault.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Injection;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.SimulationSweep;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class RandomFaultInjectionTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final SimulationSettings CRASHES =
            SimulationSettings.defaults().faults(CRASH);

    @SimulationTest(
            seeds = 4,
            faults = {CRASH, PAUSE, JOURNAL_FAILURE},
            failOnFindings = true)
    void faultsEndBeforeRunForReturns(Simulation simulation) {
        var system = simulation.start("desk", Notebook.create(text -> {}));

        simulation.runFor(MINUTE);

        assertThat(simulation.isRunning(simulation.current(system))).isTrue();
    }

    @Tag("full")
    @SimulationTest(
            seeds = 4,
            faults = {CRASH, PAUSE, JOURNAL_FAILURE, JOURNAL_REJECTION},
            failOnFindings = true)
    void acknowledgedEventsSurviveAllFaults(Simulation simulation) {
        var stored = new ArrayList<String>();
        var system = simulation.start("desk", Notebook.create(stored::add));
        simulation.faults().heal();

        simulation.faults().start();
        for (int note = 0; note < 10; note++) {
            simulation.current(system).tell(List.of(note));
            simulation.runFor(Duration.ofSeconds(20));
        }
        simulation.faults().heal();
        simulation.current(system).tell(List.of("."));
        simulation.runFor(MINUTE);

        assertThat(stored).last().asString().endsWith(".");
        assertThat(stored).allMatch(stored.get(stored.size() - 1)::startsWith);
    }

    @SimulationTest(seeds = 3, faults = CRASH, failOnFindings = true)
    void anExcludedSystemIsNeverCrashed(Simulation simulation) {
        var client = simulation.start("client", Behaviors.ignore());
        simulation.start("server", Behaviors.ignore());
        simulation.faults().exclude(client);

        simulation.runFor(MINUTE);

        assertThat(simulation.isRunning(client)).isTrue();
    }

    @Test
    void aFaultThatNoSeedCanInjectFailsTheTest() {
        var sweep = SimulationSweep.seeds(2).faults(PAUSE, PARTITION, JOURNAL_FAILURE);

        assertThatThrownBy(() -> sweep.run(simulation -> {
                    simulation.start("alone", Behaviors.ignore());
                    simulation.runFor(MINUTE);
                }))
                .hasMessageContainingAll("PARTITION could never be injected", "two hosts", "JOURNAL_FAILURE")
                .hasMessageNotContaining("PAUSE");
    }

    @Tag("full")
    @Test
    void aCrashFallsBetweenTwoTurnsLateInARunAndAloneReproducesTheFailure() {
        var failing = LongStream.rangeClosed(1, 50)
                .mapToObj(CRASHES::seed)
                .filter(settings -> !faultsThatPreventACommit(settings).isEmpty())
                .findFirst()
                .orElseThrow();
        var faults = faultsThatPreventACommit(failing);

        assertThat(faultsThatPreventACommit(failing)).isEqualTo(faults);
        assertThat(faults)
                .anyMatch(fault -> faultsThatPreventACommit(
                                        failing.injections(other -> other.id().equals(fault.id())))
                                .size()
                        == 1);
    }

    private static List<Injection> faultsThatPreventACommit(SimulationSettings settings) {
        record Commit() {}
        var log = new ArrayList<String>();
        Behavior<Object> worker = Behaviors.receive((context, message) -> {
            if (message.equals(1_000)) {
                log.add("begin");
                context.getSelf().tell(new Commit());
            } else if (message instanceof Commit) {
                log.add("commit");
            }
            return Behaviors.same();
        });
        try (var simulation = Simulation.with(settings)) {
            var system = simulation.start("worker", worker);
            simulation.faults().start();
            for (int i = 1; i <= 1_000; i++) {
                simulation.current(system).tell(i);
                simulation.runFor(SECOND);
            }
            return log.equals(List.of("begin")) ? simulation.injections() : List.of();
        }
    }

    @Tag("full")
    @SimulationTest(
            seeds = 1,
            faults = {CRASH, PARTITION, PAUSE},
            failOnFindings = true)
    void aClusterIsCompleteAgainAfterHealing(Simulation simulation) {
        var nodes = cluster(simulation);

        simulation.faults().start();
        simulation.runFor(MINUTE);
        simulation.faults().heal();

        assertThat(nodes)
                .allSatisfy(node -> assertThat(
                                Cluster.get(simulation.current(node)).state().getMembers())
                        .hasSize(2));
    }

    @Tag("full")
    @Test
    void aNodeThatIsDownedInAPartitionRestartsAndRejoins() {
        var settings = SimulationSettings.defaults()
                .faults(PARTITION)
                .injections(fault -> fault.duration().toSeconds() > 30);

        boolean isAnyRestarted = LongStream.rangeClosed(1, 50).anyMatch(seed -> {
            try (var simulation = Simulation.with(settings.seed(seed))) {
                var nodes = cluster(simulation);
                simulation.faults().start();
                if (simulation.runUntil(() -> !simulation.injections().isEmpty(), MINUTE)) {
                    simulation.runFor(MINUTE);
                }
                simulation.faults().heal();

                assertThat(nodes).allMatch(node -> simulation.isRunning(simulation.current(node)));
                return !nodes.stream().allMatch(simulation::isRunning);
            }
        });

        assertThat(isAnyRestarted).isTrue();
    }

    @Tag("full")
    @Test
    void aCrashedNodeRestartsOnlyAfterTheClusterHasRemovedIt() {
        var settings = CRASHES.injections(fault -> fault.duration().toSeconds() < 3);

        boolean isAnyCrashed = LongStream.rangeClosed(1, 50).anyMatch(seed -> {
            try (var simulation = Simulation.with(settings.seed(seed))) {
                var nodes = cluster(simulation);
                simulation.faults().exclude(nodes.get(0));
                simulation.faults().start();
                if (!simulation.runUntil(() -> !simulation.isRunning(nodes.get(1)), MINUTE)) {
                    return false;
                }

                assertThat(simulation.runUntil(() -> simulation.isRunning(simulation.current(nodes.get(1))), MINUTE))
                        .isTrue();
                assertThat(Cluster.get(nodes.get(0)).state().getMembers()).hasSize(1);
                return true;
            }
        });

        assertThat(isAnyCrashed).isTrue();
    }

    @Test
    void earlierFaultsDoNotExcuseTwoWritersWithOnePersistenceId() {
        Behavior<List<Object>> parent = Behaviors.setup(context -> {
            var notebook = context.spawn(Notebook.create(text -> {}), "notebook");
            return Behaviors.receiveMessage(notes -> {
                notebook.tell(notes);
                return Behaviors.same();
            });
        });
        try (var simulation = Simulation.with(SimulationSettings.defaults().faults(PAUSE))) {
            var desks = Stream.of("left", "right")
                    .map(name -> simulation.start(name, parent))
                    .toList();
            simulation.faults().heal();
            simulation.faults().start();
            assertThat(simulation.runUntil(() -> !simulation.injections().isEmpty(), Duration.ofDays(365)))
                    .isTrue();
            simulation.faults().heal();

            desks.forEach(desk -> desk.tell(List.of("note")));
            simulation.runFor(SECOND);

            assertThat(simulation.failures())
                    .singleElement()
                    .satisfies(failure -> assertThat(failure.cause()).hasStackTraceContaining("another writer"));
        }
    }

    private static List<ActorSystem<Object>> cluster(Simulation simulation) {
        var config = ConfigFactory.load("cluster");
        var nodes = Stream.generate(() -> simulation.start("shop", Behaviors.ignore(), config))
                .limit(2)
                .toList();
        nodes.forEach(node -> Cluster.get(node).join(nodes.get(0).address()));
        simulation.faults().heal();
        return nodes;
    }
}
