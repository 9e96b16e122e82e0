package io.ringsim.host.persistence;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.japi.Pair;
import akka.pattern.Patterns;
import akka.persistence.Persistence;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.EventAdapters;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.ReadJournalProvider;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.EventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.ReadJournal;
import akka.stream.javadsl.Source;
import com.typesafe.config.Config;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.PersistenceTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import scala.jdk.javaapi.CollectionConverters;

/** The read journal plugin {@code ringsim.persistence.query}, which offers the events of one persistence id. */
final class RingReadJournal implements ReadJournalProvider {
    private static final String REMEDY =
            "for queries by tag or of all persistence ids, use akka-persistence-cassandra on the"
                    + " embedded ring (include \"ringsim-cassandra.conf\", see docs/guides/persist-entities.md);"
                    + " for other queries, use akka-persistence-r2dbc";

    private final ExtendedActorSystem system;
    private final EventTable events;
    private final EventAdapters adapters;
    private final Duration refreshInterval;

    RingReadJournal(ExtendedActorSystem system, Config plugin) {
        this.system = system;
        this.events = new EventTable(system);
        this.adapters = Persistence.get(system).adaptersFor(PersistenceTable.ROOT + ".journal");
        this.refreshInterval = plugin.getDuration("refresh-interval");
    }

    @Override
    public ReadJournal javadslReadJournal() {
        return UnsupportedQueries.addRejectingQueries(new JavaQueries(), ReadJournal.class, REMEDY);
    }

    @Override
    public akka.persistence.query.scaladsl.ReadJournal scaladslReadJournal() {
        return UnsupportedQueries.addRejectingQueries(
                new ScalaQueries(), akka.persistence.query.scaladsl.ReadJournal.class, REMEDY);
    }

    private Source<EventEnvelope, NotUsed> currentEvents(String id, long from, long to) {
        return events.read(id, from, to).mapConcat(this::toEnvelopes);
    }

    /** Polls the highest sequence number, and reads the events up to it. */
    private Source<EventEnvelope, NotUsed> liveEvents(String id, long from, long to) {
        return Source.<Long, Source<EventEnvelope, NotUsed>>unfoldAsync(Math.max(1, from), next -> poll(id, next, to))
                .flatMapConcat(part -> part);
    }

    /** Returns the sequence number for the next poll together with the new events, or empty once the query is complete. */
    private CompletionStage<Optional<Pair<Long, Source<EventEnvelope, NotUsed>>>> poll(String id, long next, long to) {
        if (next > to) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return readHighestOrPause(id, next)
                .thenApply(highest ->
                        Optional.of(Pair.create(highest + 1, currentEvents(id, next, Math.min(highest, to)))));
    }

    /**
     * Returns the highest sequence number if the event {@code next} exists. Otherwise, waits for the refresh interval
     * and returns {@code next - 1}, so that this poll yields no events.
     */
    private CompletionStage<Long> readHighestOrPause(String id, long next) {
        // The SERIAL read completes the commit, which may have reached only one replica.
        return events.readHighestSequenceNr(id, ConsistencyLevel.QUORUM)
                .thenCompose(highest -> highest >= next
                        ? events.readHighestSequenceNr(id, ConsistencyLevel.SERIAL)
                        : Patterns.after(refreshInterval, system, () -> CompletableFuture.completedFuture(next - 1)));
    }

    private List<EventEnvelope> toEnvelopes(PersistentRepr event) {
        var adapted = adapters.get(event.payload().getClass()).fromJournal(event.payload(), event.manifest());
        return CollectionConverters.asJava(adapted.events()).stream()
                .map(adaptedEvent -> new EventEnvelope(
                        Offset.sequence(event.sequenceNr()),
                        event.persistenceId(),
                        event.sequenceNr(),
                        adaptedEvent,
                        event.timestamp(),
                        event.metadata()))
                .toList();
    }

    private final class JavaQueries implements EventsByPersistenceIdQuery, CurrentEventsByPersistenceIdQuery {
        @Override
        public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
            return liveEvents(id, from, to);
        }

        @Override
        public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(String id, long from, long to) {
            return currentEvents(id, from, to);
        }
    }

    private final class ScalaQueries
            implements akka.persistence.query.scaladsl.EventsByPersistenceIdQuery,
                    akka.persistence.query.scaladsl.CurrentEventsByPersistenceIdQuery {
        @Override
        public akka.stream.scaladsl.Source<EventEnvelope, NotUsed> eventsByPersistenceId(
                String id, long from, long to) {
            return liveEvents(id, from, to).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
                String id, long from, long to) {
            return currentEvents(id, from, to).asScala();
        }
    }
}
