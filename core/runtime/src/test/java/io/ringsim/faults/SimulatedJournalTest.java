package io.ringsim.faults;

import static io.ringsim.faults.Notebook.ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorRef;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.journal.EventAdapter;
import akka.persistence.journal.EventSeq;
import akka.persistence.query.Offset;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.EventsByTagQuery;
import akka.persistence.query.javadsl.PersistenceIdsQuery;
import akka.persistence.query.javadsl.ReadJournal;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.stream.javadsl.Sink;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.SimulatedJournal;
import io.ringsim.runtime.SimulatedJournal.Failure;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("agent")
@Tag("full")
class SimulatedJournalTest {
    private static final Duration WAIT = Duration.ofSeconds(20);

    private final List<String> stored = new ArrayList<>();

    @SimulationTest(seeds = 1, failOnFindings = true)
    void eventsSurviveACrashEvenWithoutASerializer(Simulation simulation) {
        record Note(int page) {}
        var system = start(simulation, "akka.persistence.journal.plugin = akka.persistence.journal.inmem");
        write(simulation, system, "a", new Note(1));

        write(simulation, crashAndRestart(simulation, system), "b");

        assertThat(stored).last().isEqualTo("aNote[page=1]b");
        assertThat(simulation.journal().persistenceIds()).containsExactly(ID);
        assertThat(simulation.journal().events(ID)).containsExactly("a", new Note(1), "b");
    }

    @SimulationTest(seeds = 1, failOnFindings = true)
    void recoveryReadsTheSerializedEvent(Simulation simulation) {
        var system = start(simulation, "akka.actor.allow-java-serialization = on");
        var note = new StringBuilder("a");
        write(simulation, system, note);
        note.append(" changed later");

        write(simulation, crashAndRestart(simulation, system), "b");

        assertThat(stored).last().isEqualTo("ab");
    }

    @SimulationTest(seeds = 1, failOnFindings = true)
    void aSnapshotWithoutASerializerDoesNotChangeWithTheState(Simulation simulation) {
        var system = simulation.start(
                "list", new EventSourcedBehavior<String, String, List<String>>(PersistenceId.ofUniqueId(ID)) {
                    @Override
                    public List<String> emptyState() {
                        return new ArrayList<>();
                    }

                    @Override
                    public CommandHandler<String, String, List<String>> commandHandler() {
                        return (items, item) ->
                                Effect().persist(item).thenRun((List<String> all) -> stored.add(String.join("", all)));
                    }

                    @Override
                    public EventHandler<List<String>, String> eventHandler() {
                        return (items, item) -> {
                            items.add(item);
                            return items;
                        };
                    }

                    @Override
                    public boolean shouldSnapshot(List<String> items, String item, long sequenceNr) {
                        return sequenceNr == 1;
                    }
                });
        system.tell("a");
        system.tell("b");
        simulation.runFor(WAIT);

        simulation.crash(system);
        simulation.restart(system).tell("c");
        simulation.runFor(WAIT);

        assertThat(stored).containsExactly("a", "ab", "abc");
    }

    @Test
    void theExplicitPluginRejectsAWholeWriteIfOneEventHasNoSerializer() {
        try (var simulation = Simulation.seeded(1)) {
            var system = start(simulation, "akka.persistence.journal.plugin = " + SimulatedJournal.JOURNAL);

            assertThatThrownBy(() -> write(simulation, system, "a", new Object()))
                    .hasStackTraceContaining("cannot serialize java.lang.Object");
            assertThat(simulation.journal().events(ID)).isEmpty();
        }
    }

    @SimulationTest(seeds = 1, failOnFindings = true)
    void aSnapshotReplacesTheDeletedEvents(Simulation simulation) {
        var system = start(simulation, "");
        for (int i = 0; i < 3; i++) {
            write(
                    simulation,
                    system,
                    Collections.nCopies(Notebook.SNAPSHOT_EVERY, "a").toArray());
        }

        write(simulation, crashAndRestart(simulation, system), "b");

        assertThat(stored).last().isEqualTo("a".repeat(300) + "b");
        assertThat(simulation.journal().events(ID)).hasSizeLessThan(300);
    }

    @ParameterizedTest
    @CsvSource({"WRITE, b", "REJECTION, b", "READ, b", "SNAPSHOT_READ, b", "ACKNOWLEDGEMENT, ab"})
    void anInjectedFailureStopsTheActorButNotTheTest(Failure failure, String recovered) {
        try (var simulation = Simulation.seeded(1)) {
            simulation.journal().failNext(ID, failure);
            var system = start(simulation, "");

            write(simulation, system, "a");
            write(simulation, simulation.restart(system), "b");

            assertThat(stored).containsExactly(recovered);
            assertThat(simulation.failures()).isEmpty();
        }
    }

    @Test
    void aWriteInFlightAtACrashIsStoredEntirelyOrNotAtAll() {
        for (int seed = 1; seed <= 8; seed++) {
            try (var simulation = Simulation.seeded(seed)) {
                var system = start(simulation, "");
                simulation.runFor(WAIT);
                simulation.journal().latency(Duration.ofSeconds(1), Duration.ZERO);
                system.tell(List.of("a", "b"));
                simulation.runFor(Duration.ofMillis(500));

                write(simulation, crashAndRestart(simulation, system), "c");
            }
        }

        assertThat(stored).hasSize(8).containsOnly("abc", "c");
    }

    @Test
    void anActorThatIsRestartedDuringAWriteRecoversThatWrite() {
        for (int seed = 1; seed <= 8; seed++) {
            try (var simulation = Simulation.seeded(seed)) {
                var system = simulation.start("desk", Behaviors.<Void>empty(), config(""));
                var first = system.systemActorOf(Notebook.create(stored::add), "first", akka.actor.typed.Props.empty());
                simulation.runFor(WAIT);
                simulation.journal().latency(Duration.ofSeconds(1), Duration.ZERO);
                first.tell(List.of("a"));
                simulation.runFor(Duration.ofMillis(100));

                Adapter.toClassic(first).tell(PoisonPill.getInstance(), ActorRef.noSender());
                simulation.journal().latency(Duration.ofMillis(1), Duration.ofMillis(1));
                system.systemActorOf(Notebook.create(stored::add), "second", akka.actor.typed.Props.empty())
                        .tell(List.of("b"));
                simulation.runFor(WAIT);
            }
        }

        assertThat(stored).hasSize(8).containsOnly("ab");
    }

    @Test
    void theSecondWriterOfASequenceNumberFails() {
        try (var simulation = Simulation.seeded(1)) {
            var first = start(simulation, "");
            var second = start(simulation, "");
            simulation.runFor(WAIT);
            write(simulation, first, "a");

            write(simulation, second, "b");

            assertThat(stored).containsExactly("a");
            assertThat(simulation.isRunning(second)).isFalse();
            assertThat(simulation.journal().events(ID)).containsExactly("a");
        }
    }

    @SimulationTest(seeds = 1, failOnFindings = true)
    void queriesReturnStoredAndLaterEvents(Simulation simulation) {
        var system = start(simulation, "");
        var ids = query(system, PersistenceIdsQuery.class).persistenceIds().runWith(Sink.head(), system);
        write(simulation, system, 1, "a", 2);
        var numbers = query(system, EventsByTagQuery.class)
                .eventsByTag("number", Offset.sequence(1))
                .map(envelope -> envelope.event())
                .take(2)
                .runWith(Sink.seq(), system);
        simulation.runFor(WAIT);

        write(simulation, system, "b", 3);
        var current = query(system, CurrentEventsByPersistenceIdQuery.class)
                .currentEventsByPersistenceId(ID, 4, Long.MAX_VALUE)
                .map(envelope -> envelope.event())
                .runWith(Sink.seq(), system);

        assertThat(simulation.await(ids, WAIT)).isEqualTo(ID);
        assertThat(simulation.await(numbers, WAIT)).containsExactly(2, 3);
        assertThat(simulation.await(current, WAIT)).containsExactly("b", 3);
    }

    @SimulationTest(seeds = 1, failOnFindings = true)
    void aClassicActorRecoversInAnotherSystemThroughItsEventAdapter(Simulation simulation) {
        var config = config("""
                akka.persistence.journal.inmem {
                  event-adapters.versioned = "%s"
                  event-adapter-bindings { "java.lang.String" = versioned }
                }""".formatted(Versioned.class.getName()));
        for (var note : List.of("a", "b")) {
            akka.actor.ActorSystem.create(note, config)
                    .actorOf(Props.create(Classic.class, Classic::new))
                    .tell(note, ActorRef.noSender());
            simulation.runFor(WAIT);
        }

        assertThat(stored).containsExactly("v1 <a>");
        assertThat(simulation.journal().events(ID)).containsExactly("<a>", "<b>");
    }

    @ParameterizedTest
    @CsvSource({"ddata", "eventsourced"})
    void aRememberedEntityStartsAgainAfterItsWholeClusterCrashes(String store) {
        var key = EntityTypeKey.create(String.class, "note");
        var config = ConfigFactory.parseString("""
                akka.cluster.seed-nodes = ["akka://desk@10.0.0.1:25520"]
                akka.cluster.sharding { remember-entities = on, remember-entities-store = %s }
                """.formatted(store)).withFallback(ConfigFactory.load("cluster"));
        var guardian = Behaviors.<Void>setup(context -> {
            ClusterSharding.get(context.getSystem()).init(Entity.of(key, entity -> {
                stored.add(entity.getEntityId());
                return Behaviors.ignore();
            }));
            return Behaviors.empty();
        });
        try (var simulation = Simulation.seeded(1)) {
            var system = simulation.start("desk", guardian, config);
            simulation.runFor(WAIT);
            ClusterSharding.get(system).entityRefFor(key, "a").tell("start");
            simulation.runFor(WAIT);

            crashAndRestart(simulation, system);
            simulation.runFor(WAIT);

            assertThat(stored).containsExactly("a", "a");
        }
    }

    private final class Classic extends AbstractPersistentActor {
        @Override
        public String persistenceId() {
            return ID;
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().match(String.class, stored::add).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, note -> persist(note, done -> {}))
                    .build();
        }
    }

    static final class Versioned implements EventAdapter {
        @Override
        public String manifest(Object event) {
            return "v1";
        }

        @Override
        public Object toJournal(Object event) {
            return "<" + event + ">";
        }

        @Override
        public EventSeq fromJournal(Object event, String manifest) {
            return EventSeq.single(manifest + " " + event);
        }
    }

    private ActorSystem<List<Object>> start(Simulation simulation, String settings) {
        return simulation.start("desk", Notebook.create(stored::add), config(settings));
    }

    private static Config config(String settings) {
        return ConfigFactory.parseString(settings).withFallback(ConfigFactory.load());
    }

    private static void write(Simulation simulation, ActorSystem<List<Object>> system, Object... notes) {
        system.tell(List.of(notes));
        simulation.runFor(WAIT);
    }

    private static <T> ActorSystem<T> crashAndRestart(Simulation simulation, ActorSystem<T> system) {
        simulation.crash(system);
        return simulation.restart(system);
    }

    private static <T extends ReadJournal> T query(ActorSystem<?> system, Class<T> type) {
        return PersistenceQuery.get(system).getReadJournalFor(type, SimulatedJournal.READ_JOURNAL);
    }
}
