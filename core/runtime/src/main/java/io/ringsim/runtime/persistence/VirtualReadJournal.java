package io.ringsim.runtime.persistence;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.Persistence;
import akka.persistence.journal.EventAdapters;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.ReadJournalProvider;
import akka.persistence.query.Sequence;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.CurrentEventsByTagQuery;
import akka.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import akka.persistence.query.javadsl.EventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.EventsByTagQuery;
import akka.persistence.query.javadsl.PersistenceIdsQuery;
import akka.persistence.query.javadsl.ReadJournal;
import akka.stream.javadsl.Source;
import com.typesafe.config.Config;
import io.ringsim.runtime.JournalDatabase;
import io.ringsim.runtime.JournalDatabase.Event;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import scala.Option;
import scala.Tuple2;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The read journal plugin for the {@link JournalDatabase}. Live queries wait for the next write instead of polling, so
 * they do not keep a simulation busy.
 */
final class VirtualReadJournal implements ReadJournalProvider {
    /** The results that are available now, and the position from which the query continues. */
    private record Page<T>(List<T> results, long next, boolean isLast) {}

    private final JournalClient client;
    private final JournalDatabase database;
    private final EventAdapters adapters;
    private final ExecutionContext dispatcher;

    VirtualReadJournal(ExtendedActorSystem system, Config plugin) {
        this.client = JournalClient.of(system, plugin);
        this.database = client.database();
        this.adapters = Persistence.get(system).adaptersFor(plugin.getString("write-plugin"));
        this.dispatcher = system.dispatcher();
    }

    @Override
    public ReadJournal javadslReadJournal() {
        return new JavaQueries();
    }

    @Override
    public akka.persistence.query.scaladsl.ReadJournal scaladslReadJournal() {
        return new ScalaQueries();
    }

    private Source<String, NotUsed> queryIds(boolean isLive) {
        return query(
                /* start= */ 0, position -> {
                    var ids = database.persistenceIds();
                    return new Page<>(ids.subList((int) position, ids.size()), ids.size(), !isLive);
                });
    }

    private Source<EventEnvelope, NotUsed> queryById(String id, long from, long to, boolean isLive) {
        LongFunction<Page<Event>> readPage = next -> {
            long highest = database.highestSequenceNr(id);
            boolean isLast = !isLive || highest >= to;
            return new Page<>(database.events(id, next, to), Math.max(next, highest + 1), isLast);
        };
        return query(from, readPage).mapConcat(event -> toEnvelopes(event.sequenceNr(), event));
    }

    private Source<EventEnvelope, NotUsed> queryByTag(String tag, Offset offset, boolean isLive) {
        if (!(offset instanceof Sequence) && !offset.equals(Offset.noOffset())) {
            throw new IllegalArgumentException("the simulated read journal does not support " + offset
                    + "; use Offset.sequence or Offset.noOffset");
        }
        long start = offset instanceof Sequence sequence ? sequence.value() : 0;
        LongFunction<Page<Map.Entry<Long, Event>>> readPage = position -> {
            var events = database.eventsAfter(position);
            long next = events.isEmpty() ? position : events.lastKey();
            return new Page<>(List.copyOf(events.entrySet()), next, !isLive);
        };
        return query(start, readPage)
                .filter(entry -> entry.getValue().tags().contains(tag))
                .mapConcat(entry -> toEnvelopes(entry.getKey(), entry.getValue()));
    }

    /**
     * Streams the results of successive pages, from the position {@code start} up to and including the last page.
     * Depending on the query, a position is an index into the persistence IDs, a sequence number or an offset.
     */
    private <T> Source<T, NotUsed> query(long start, LongFunction<Page<T>> readPage) {
        return akka.stream.scaladsl.Source.<Long, Page<T>>unfoldAsync(start, position -> nextPage(position, readPage))
                .asJava()
                .takeWhile(page -> !page.isLast, /* inclusive= */ true)
                .mapConcat(Page::results);
    }

    /** Reads a page. An empty page of a live query is delivered only after the next write. */
    private <T> Future<Option<Tuple2<Long, Page<T>>>> nextPage(long position, LongFunction<Page<T>> readPage) {
        var page = readPage.apply(position);
        return page.results.isEmpty() && !page.isLast
                ? database.nextWrite().map(written -> Option.apply(new Tuple2<>(page.next, page)), dispatcher)
                : Future.successful(Option.apply(new Tuple2<>(page.next, page)));
    }

    private List<EventEnvelope> toEnvelopes(long offset, Event event) {
        var payload = client.deserialize(event.payload());
        var metadata = client.deserializeMetadata(event.metadata());
        var adapted = adapters.get(payload.getClass()).fromJournal(payload, event.manifest());
        return CollectionConverters.asJava(adapted.events()).stream()
                .map(adaptedEvent -> new EventEnvelope(
                        Offset.sequence(offset),
                        event.persistenceId(),
                        event.sequenceNr(),
                        adaptedEvent,
                        event.timestamp(),
                        metadata))
                .toList();
    }

    private final class JavaQueries
            implements PersistenceIdsQuery,
                    CurrentPersistenceIdsQuery,
                    EventsByPersistenceIdQuery,
                    CurrentEventsByPersistenceIdQuery,
                    EventsByTagQuery,
                    CurrentEventsByTagQuery {
        @Override
        public Source<String, NotUsed> persistenceIds() {
            return queryIds(/* isLive= */ true);
        }

        @Override
        public Source<String, NotUsed> currentPersistenceIds() {
            return queryIds(/* isLive= */ false);
        }

        @Override
        public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
            return queryById(id, from, to, /* isLive= */ true);
        }

        @Override
        public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(String id, long from, long to) {
            return queryById(id, from, to, /* isLive= */ false);
        }

        @Override
        public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
            return queryByTag(tag, offset, /* isLive= */ true);
        }

        @Override
        public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
            return queryByTag(tag, offset, /* isLive= */ false);
        }
    }

    private final class ScalaQueries
            implements akka.persistence.query.scaladsl.PersistenceIdsQuery,
                    akka.persistence.query.scaladsl.CurrentPersistenceIdsQuery,
                    akka.persistence.query.scaladsl.EventsByPersistenceIdQuery,
                    akka.persistence.query.scaladsl.CurrentEventsByPersistenceIdQuery,
                    akka.persistence.query.scaladsl.EventsByTagQuery,
                    akka.persistence.query.scaladsl.CurrentEventsByTagQuery {
        @Override
        public akka.stream.scaladsl.Source<String, NotUsed> persistenceIds() {
            return queryIds(/* isLive= */ true).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<String, NotUsed> currentPersistenceIds() {
            return queryIds(/* isLive= */ false).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<EventEnvelope, NotUsed> eventsByPersistenceId(
                String id, long from, long to) {
            return queryById(id, from, to, /* isLive= */ true).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
                String id, long from, long to) {
            return queryById(id, from, to, /* isLive= */ false).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
            return queryByTag(tag, offset, /* isLive= */ true).asScala();
        }

        @Override
        public akka.stream.scaladsl.Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
            return queryByTag(tag, offset, /* isLive= */ false).asScala();
        }
    }
}
