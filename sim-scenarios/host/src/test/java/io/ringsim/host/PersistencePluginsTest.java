package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.AtomicWrite;
import akka.persistence.DeleteMessagesSuccess;
import akka.persistence.JournalProtocol;
import akka.persistence.Persistence;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import akka.persistence.SaveSnapshotFailure;
import akka.persistence.SaveSnapshotSuccess;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotProtocol;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.journal.Tagged;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.CurrentEventsByTagQuery;
import akka.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import akka.persistence.query.javadsl.DurableStateStoreQuery;
import akka.persistence.query.javadsl.EventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.EventsByTagQuery;
import akka.persistence.query.javadsl.PersistenceIdsQuery;
import akka.persistence.query.javadsl.ReadJournal;
import akka.persistence.query.typed.javadsl.EventsBySliceQuery;
import akka.persistence.state.DurableStateStoreRegistry;
import akka.persistence.state.javadsl.DurableStateUpdateStore;
import akka.persistence.state.javadsl.GetObjectResult;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.RingException.Kind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/** The claims of Akka's TCKs for journals and snapshot stores, and those of the state store and the read journal. */
@Tag("agent")
@Tag("full")
class PersistencePluginsTest {
    private final Members members = new Members();
    private final ActorSystem<Void> system = members.start(Counters.PLUGINS + "ringsim.host.nodes = 3");
    private final List<Object> received = new ArrayList<>();
    private final akka.actor.ActorRef self = Adapter.toClassic(system.systemActorOf(
            Behaviors.receiveMessage(reply -> {
                received.add(reply);
                return Behaviors.same();
            }),
            "replies",
            Props.empty()));
    private final akka.actor.ActorRef stoppedEntity = Adapter.toClassic(system.ignoreRef());
    private final akka.actor.ActorRef journal = Persistence.get(system).journalFor("", ConfigFactory.empty());
    private final akka.actor.ActorRef snapshots = Persistence.get(system).snapshotStoreFor("", ConfigFactory.empty());

    @AfterEach
    void close() {
        members.close();
    }

    /** Sends a message to a plugin, and returns all replies. */
    private List<Object> send(akka.actor.ActorRef plugin, Object message) {
        plugin.tell(message, self);
        members.runFor(3);
        var replies = List.copyOf(received);
        received.clear();
        return replies;
    }

    private static AtomicWrite atomic(String writer, long first, Object... payloads) {
        var events = IntStream.range(0, payloads.length)
                .mapToObj(i -> PersistentRepr.apply(payloads[i], first + i, "p", "m", false, null, writer))
                .toList();
        return new AtomicWrite(CollectionConverters.asScala(events).toList());
    }

    private static Object writeMessages(akka.actor.ActorRef writer, AtomicWrite... writes) {
        var envelopes = CollectionConverters.asScala(List.<PersistentEnvelope>of(writes))
                .toList();
        return new JournalProtocol.WriteMessages(envelopes, writer, 1);
    }

    /** Returns the kinds of the replies for the single events. */
    private List<String> write(AtomicWrite... writes) {
        return send(journal, writeMessages(self, writes)).stream()
                .skip(1)
                .map(reply -> reply.getClass().getSimpleName().replace("WriteMessage", ""))
                .toList();
    }

    /** Returns the payloads, followed by the highest sequence number. */
    private List<Object> replay(long from, long to, long max) {
        return send(journal, new JournalProtocol.ReplayMessages(from, to, max, "p", self)).stream()
                .map(reply -> reply instanceof JournalProtocol.ReplayedMessage event
                        ? event.persistent().payload()
                        : ((JournalProtocol.RecoverySuccess) reply).highestSequenceNr())
                .toList();
    }

    private void deleteTo(long number) {
        assertThat(send(journal, new JournalProtocol.DeleteMessagesTo("p", number, self)))
                .containsExactly(new DeleteMessagesSuccess(number));
    }

    @Test
    void aReplayHonoursItsBoundsAndItsLimit() {
        assertThat(replay(1, Long.MAX_VALUE, Long.MAX_VALUE)).containsExactly(0L);

        assertThat(write(atomic("w", 1, "a", new Tagged("b", Set.of("tag"))), atomic("w", 3, "c", "d")))
                .containsOnly("Success");

        assertThat(replay(1, Long.MAX_VALUE, Long.MAX_VALUE)).containsExactly("a", "b", "c", "d", 4L);
        assertThat(replay(2, 3, 9)).containsExactly("b", "c", 4L);
        assertThat(replay(2, 9, 1)).containsExactly("b", 4L);
        assertThat(replay(3, 2, 9)).containsExactly(4L);
        assertThat(replay(1, 9, 0)).containsExactly(4L);
    }

    @Test
    void aDeletionKeepsTheHighestNumberAndSparesLaterEvents() {
        deleteTo(5);
        write(atomic("w", 1, "a", "b", "c"));

        deleteTo(1);
        assertThat(replay(1, 9, 9)).containsExactly("b", "c", 3L);
        deleteTo(Long.MAX_VALUE);
        write(atomic("w", 4, "d"));

        assertThat(replay(1, 9, 9)).containsExactly("d", 4L);
    }

    @Test
    void anEventThatCannotBeSerializedIsRejectedAndLeavesAGap() {
        assertThat(write(atomic("w", 1, "a"), atomic("w", 2, new Object()))).containsExactly("Success", "Rejected");
        assertThat(write(atomic("w", 3, "c"))).containsExactly("Success");

        assertThat(replay(1, 9, 9)).containsExactly("a", "c", 3L);
    }

    @Test
    void aSecondWriterCannotUseANumberAgainButARepeatedWriteSucceeds() {
        write(atomic("first", 1, "a", "b"));

        assertThat(write(atomic("first", 1, "a", "b"))).containsOnly("Success");
        assertThat(write(atomic("second", 2, "x", "y"))).containsOnly("Failure");
        deleteTo(2);
        assertThat(write(atomic("second", 1, "x"))).containsOnly("Failure");
        assertThat(replay(1, 9, 9)).containsExactly(2L);
    }

    @Test
    void aRecoveryWaitsForThePendingWritesAndDeletionsOfItsEntityEvenIfOneFails() {
        write(atomic("w", 1, "a"));

        journal.tell(writeMessages(stoppedEntity, atomic("w", 2, "b")), stoppedEntity);
        journal.tell(writeMessages(stoppedEntity, atomic("other", 2, "x")), stoppedEntity);
        journal.tell(writeMessages(stoppedEntity, atomic("w", 3, "c")), stoppedEntity);
        assertThat(replay(1, 9, 9)).containsExactly("a", "b", "c", 3L);

        journal.tell(new JournalProtocol.DeleteMessagesTo("p", 2, stoppedEntity), stoppedEntity);
        assertThat(replay(1, 9, 9)).containsExactly("c", 3L);
    }

    @Test
    void aLiveQueryFollowsTheJournalUpToItsBound() {
        var queries = PersistenceQuery.get(system);
        write(atomic("w", 1, "a", "b"));
        var live = queries.getReadJournalFor(EventsByPersistenceIdQuery.class, "ringsim.persistence.query")
                .eventsByPersistenceId("p", 2, 3)
                .map(EventEnvelope::event)
                .runWith(Sink.seq(), system);
        members.runFor(3);

        write(atomic("w", 3, "c", "d"));

        assertThat(members.await(live)).containsExactly("b", "c");
        assertThat(members.all(
                        queries.getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, "ringsim.persistence.query")
                                .currentEventsByPersistenceId("p", 0, Long.MAX_VALUE),
                        system))
                .extracting(EventEnvelope::sequenceNr)
                .containsExactly(1L, 2L, 3L, 4L);
    }

    private static Object[] numbers(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(String::valueOf).toArray();
    }

    @Test
    void aPersistOfTwentyThousandEventsIsStoredAllOrNone() {
        assertThat(write(atomic("first", 1, numbers(1, 20_000))))
                .hasSize(20_000)
                .containsOnly("Success");
        assertThat(write(atomic("first", 1, numbers(1, 20_000)))).containsOnly("Success");
        assertThat(write(atomic("second", 20_000, numbers(1, 20_000)))).containsOnly("Failure");

        var replayed = replay(1, Long.MAX_VALUE, Long.MAX_VALUE);
        assertThat(replayed).hasSize(20_001).endsWith(20_000L);
        assertThat(replayed.subList(0, 20_000)).isEqualTo(List.of(numbers(1, 20_000)));
    }

    @Test
    void aReplayAndADeletionMayEndInsideARowOfSeveralEvents() {
        write(atomic("w", 1, numbers(1, 1999))); // ten in each row

        assertThat(replay(19, 22, 99)).containsExactly("19", "20", "21", "22", 1999L);
        deleteTo(15);
        deleteTo(12);
        assertThat(replay(1, 17, 99)).containsExactly("16", "17", 1999L);
        deleteTo(1998);
        assertThat(replay(1, Long.MAX_VALUE, 99)).containsExactly("1999", 1999L);
    }

    @Test
    void concurrentDeletionsLeaveTheHigherBound() {
        write(atomic("w", 1, numbers(1, 2000)));

        var plugin = system.settings().config().getConfig("ringsim.persistence.journal");
        for (long to : List.of(13L, 17L, 15L)) {
            var ofOtherMember = Persistence.get(system).journalFor("journal" + to, plugin.atKey("journal" + to));
            ofOtherMember.tell(new JournalProtocol.DeleteMessagesTo("p", to, self), self);
        }
        members.runFor(10);

        assertThat(received).hasSize(3).hasOnlyElementsOfType(DeleteMessagesSuccess.class);
        received.clear();
        assertThat(replay(1, 18, 99)).containsExactly("18", 2000L);
    }

    private List<String> blobs(String column, String table) {
        return members
                .await(Ring.get(system).execute("SELECT " + column + " FROM persistence." + table, QUORUM))
                .stream()
                .map(row -> ISO_8859_1.decode(row.get(column, ByteBuffer.class)).toString())
                .toList();
    }

    @Test
    void theTagsOfEventsAndStatesAreStored() {
        write(atomic("w", 1, new Tagged("a", Set.of("red", "green")), "b"));
        members.await(states().upsertObject("p", 1, "a", "blue"));

        assertThat(blobs("event", "events").get(0)).contains("red", "green");
        assertThat(blobs("state", "states").get(0)).contains("blue");
        assertThat(replay(1, 9, 9)).containsExactly("a", "b", 2L);
        assertThat(members.await(states().getObject("p")).value()).contains("a");
    }

    @Test
    void aRowFromBeforeTagsWereStoredIsReplayed() {
        var event = PersistentRepr.apply("old", 1, "p", "m", false, null, "w");
        members.await(Ring.get(system).ready());
        members.await(Ring.get(system)
                .execute(
                        "INSERT INTO persistence.events (persistence_id, sequence_nr, highest, writer, event) VALUES ('p', 1, 1, 'w', ?)",
                        QUORUM,
                        Codec.serialize(system, event)));

        write(atomic("w", 2, new Tagged("new", Set.of("tag"))));

        assertThat(replay(1, 9, 9)).containsExactly("old", "new", 2L);
    }

    @Test
    void aWriteJustBelowItsLimitSucceedsAndALargerOneIsRejectedInTheApplicationsTerms() {
        int conditional = (7 << 20) - (32 << 10);
        int unconditional = (16 << 20) - (32 << 10);
        var events = Collections.nCopies(200, new byte[conditional / 200 - 100]).toArray();

        assertThat(write(atomic("w", 1, events))).containsOnly("Success");
        assertThat(write(atomic("w", 201, "a", new byte[conditional]))).containsOnly("Failure");
        members.await(states().upsertObject("p", 1, new byte[conditional - 60], ""));
        members.assertFails(
                states().upsertObject("p", 2, new byte[conditional], ""), Kind.INVALID, "one write of states has");
        save(1, new byte[unconditional - 60]);
        assertThat(load(SnapshotSelectionCriteria.latest(), 9)).isPresent();
        var tooLarge = new SnapshotProtocol.SaveSnapshot(SnapshotMetadata.apply("p", 2), new byte[unconditional]);
        assertThat(((SaveSnapshotFailure) send(snapshots, tooLarge).get(0)).cause())
                .hasMessageContaining("one write of snapshots has");
    }

    @Test
    @SuppressWarnings("unchecked")
    void anUnsupportedQueryNamesTheAlternative() {
        var java = PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, "ringsim.persistence.query");
        akka.persistence.query.scaladsl.EventsByTagQuery scala =
                PersistenceQuery.get(system).readJournalFor("ringsim.persistence.query");
        var start = Offset.noOffset();
        List<ThrowingCallable> queries = List.of(
                () -> ((EventsByTagQuery) java).eventsByTag("all", start),
                () -> ((CurrentEventsByTagQuery) java).currentEventsByTag("all", start),
                () -> ((PersistenceIdsQuery) java).persistenceIds(),
                () -> ((CurrentPersistenceIdsQuery) java).currentPersistenceIds(),
                () -> ((EventsBySliceQuery) java).eventsBySlices("type", 0, 1, start),
                () -> scala.eventsByTag("all", start),
                () -> ((DurableStateStoreQuery<Object>) states()).changes("all", start));

        assertThat(queries)
                .allSatisfy(query -> assertThatThrownBy(query)
                        .isInstanceOf(UnsupportedOperationException.class)
                        .hasMessageContaining("akka-persistence-cassandra"));
        assertThatThrownBy(queries.get(0)).hasMessageContainingAll("eventsByTag", "ringsim-cassandra.conf");
    }

    @Test
    void theHealthCheckPassesOnlyWhenTheTablesOfThePluginsExist() {
        var member = members.start(
                Counters.PLUGINS + "ringsim.host { nodes = 3, data-directory = other }"); // no plugin is started
        var check = new RingHealthCheck(member.classicSystem());
        var reasons = new ArrayList<String>();

        for (int step = 0; step < 60_000 && !check.get().toCompletableFuture().join(); step++) {
            reasons.add(Ring.get(member).notReadyReason().orElseThrow());
            members.simulation.runFor(Duration.ofMillis(1));
        }

        assertThat(reasons).anyMatch(reason -> reason.contains("waiting for the tables of [persistence.events"));
        assertThat(members.await(check.get())).isTrue();
        assertThat(members.await(Ring.get(member)
                        .execute(
                                "SELECT table_name FROM system_schema.tables WHERE keyspace_name = 'persistence'",
                                QUORUM)))
                .extracting(row -> row.get("table_name", String.class))
                .containsExactly("events", "snapshots", "states");
        members.await(Ring.get(member).init().stop());
        assertThat(members.await(check.get())).isFalse();
    }

    @Test
    void theKeyspaceOfThePluginsNeedsAQuorumBesideTheConfiguredOnes() {
        var ring = Ring.get(members.start(Counters.PLUGINS
                + "ringsim.host { nodes = 3, data-directory = other }, ringsim.persistence.replication-factor = 1"));
        members.await(ring.ready());

        ring.init().node("shop-2").stop();
        ring.init().node("shop-3").stop();
        members.runFor(60);

        assertThat(ring.notReadyReason().orElseThrow()).contains("keyspace persistence have no quorum");
    }

    @Test
    void theCassandraConfigurationStartsNoHostInATestThatSelectsAnotherJournal() {
        var shipped = ConfigFactory.load("ringsim-cassandra");
        var test = ConfigFactory.parseString("akka.persistence.journal.plugin = akka.persistence.journal.inmem");

        assertThat(PersistenceStart.externalQuery(shipped)).contains("akka.persistence.cassandra.query");
        assertThat(PersistenceStart.externalQuery(test.withFallback(shipped))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ringsim.persistence.replication-facter = 2            | replication-factor
        ringsim.persistence.replication-factor = 0            | use 1 or more
        ringsim.persistence.keyspace = my-app                 | keyspace is not a valid name
        ringsim.host.keyspaces.persistence.tables = [events]  | they create their tables
        """)
    void invalidSettingsAreRejectedWithARemedy(String setting, String message) {
        var config = ConfigFactory.parseString(setting)
                .withFallback(system.settings().config());

        assertThatThrownBy(() -> PersistenceTable.check(config)).hasMessageContaining(message);
    }

    private SnapshotMetadata save(long number, Object state) {
        var reply = send(snapshots, new SnapshotProtocol.SaveSnapshot(SnapshotMetadata.apply("p", number), state));
        return ((SaveSnapshotSuccess) reply.get(0)).metadata();
    }

    private Optional<Object> load(SnapshotSelectionCriteria criteria, long to) {
        var reply = (SnapshotProtocol.LoadSnapshotResult)
                send(snapshots, new SnapshotProtocol.LoadSnapshot("p", criteria, to))
                        .get(0);
        return OptionConverters.toJava(reply.snapshot()).map(SelectedSnapshot::snapshot);
    }

    @Test
    void theLatestSnapshotThatMatchesIsLoaded() {
        var latest = SnapshotSelectionCriteria.latest();
        assertThat(load(latest, 99)).isEmpty();
        var first = save(10, "a");
        save(20, "b");
        save(30, "c");
        var last = save(30, "d");

        assertThat(load(latest, 99)).contains("d");
        assertThat(load(latest, 29)).contains("b");
        assertThat(load(SnapshotSelectionCriteria.create(99, first.timestamp()), 99))
                .contains("a");
        assertThat(load(latest, 9)).isEmpty();
        send(snapshots, new SnapshotProtocol.DeleteSnapshot(last));
        assertThat(load(latest, 99)).contains("b");
        send(
                snapshots,
                new SnapshotProtocol.DeleteSnapshots("p", SnapshotSelectionCriteria.create(20, Long.MAX_VALUE, 11, 0)));
        assertThat(load(latest, 99)).contains("a");
    }

    @Test
    void aLoadWaitsForThePendingSavesAndDeletionsOfItsEntity() {
        var latest = SnapshotSelectionCriteria.latest();
        save(1, "a");

        snapshots.tell(new SnapshotProtocol.SaveSnapshot(SnapshotMetadata.apply("p", 2), "b"), stoppedEntity);
        assertThat(load(latest, 9)).contains("b");

        snapshots.tell(new SnapshotProtocol.SaveSnapshot(SnapshotMetadata.apply("p", 3), "c"), stoppedEntity);
        snapshots.tell(new SnapshotProtocol.DeleteSnapshots("p", latest), stoppedEntity);
        assertThat(load(latest, 9)).isEmpty();
    }

    @Test
    @SuppressWarnings("deprecation")
    void aDurableStateIsReadAfterItsPendingUpsertsAndDeletions() {
        var store = states();
        members.await(store.upsertObject("p", 1, "a", ""));
        var mutable = new byte[] {3};

        store.upsertObject("p", 2, "b", "");
        store.upsertObject("p", 3, mutable, "");
        mutable[0] = 4;
        assertThat(members.await(store.getObject("p")).value()).contains(new byte[] {3});

        store.deleteObject("p", 4);
        assertThat(members.await(store.getObject("p"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 4));
        store.deleteObject("p");
        assertThat(members.await(store.getObject("p"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 0));
    }

    @SuppressWarnings("unchecked")
    private DurableStateUpdateStore<Object> states() {
        return DurableStateStoreRegistry.get(system)
                .getDurableStateStoreFor(DurableStateUpdateStore.class, "ringsim.persistence.state");
    }

    @Test
    @SuppressWarnings("deprecation")
    void aRevisionOfADurableStateIsWrittenOnce() {
        var store = states();
        assertThat(members.await(store.getObject("p"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 0));

        members.await(store.upsertObject("p", 1, "a", ""));
        members.assertFails(store.upsertObject("p", 1, "a", ""), Kind.INVALID, "which has the revision 1");
        assertThat(members.await(store.getObject("p"))).isEqualTo(new GetObjectResult<>(Optional.of("a"), 1));
        members.await(store.deleteObject("p", 2));

        assertThat(members.await(store.getObject("p"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 2));
        members.await(store.deleteObject("p"));
        members.await(store.deleteObject("p"));
        assertThat(members.await(store.getObject("p"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 0));
    }
}
