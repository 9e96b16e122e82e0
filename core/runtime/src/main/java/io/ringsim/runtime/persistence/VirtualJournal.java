package io.ringsim.runtime.persistence;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.Tagged;
import akka.persistence.journal.inmem.InmemJournal;
import akka.persistence.journal.japi.AsyncWriteJournal;
import com.typesafe.config.Config;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.JournalDatabase.Event;
import io.ringsim.runtime.SimulatedJournal.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The journal plugin for the {@link io.ringsim.runtime.JournalDatabase}. It replaces Akka's in-memory journal. Like
 * that journal, it publishes its writes and deletions on the event stream, because tests may subscribe to them.
 */
final class VirtualJournal extends AsyncWriteJournal {
    private final ActorSystem system = context().system();
    private final JournalClient client;

    VirtualJournal(Config plugin) {
        this.client = JournalClient.of(system, plugin);
    }

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        var events = new ArrayList<Event>();
        var rejections = new ArrayList<Optional<Exception>>();
        for (var write : writes) {
            try {
                client.database().throwIfInjected(client.process(), write.persistenceId(), Failure.REJECTION);
                events.addAll(CollectionConverters.asJava(write.payload()).stream()
                        .map(this::serialize)
                        .toList());
                rejections.add(Optional.empty());
            } catch (Exception rejection) { // serializers may throw anything
                rejections.add(Optional.of(rejection));
            }
        }
        if (events.isEmpty()) {
            return Future.successful(rejections);
        }
        var id = events.get(0).persistenceId(); // a batch comes from one actor
        return client.request(id, Failure.WRITE, () -> {
            append(id, events);
            return rejections;
        });
    }

    /** Stores and publishes a batch. An injected failure may then lose the acknowledgement of the stored batch. */
    private void append(String persistenceId, List<Event> events) {
        client.database().append(client.process(), events);
        for (var event : events) {
            var write = new InmemJournal.Write(event.payload().original(), persistenceId, event.sequenceNr());
            system.eventStream().publish(write);
        }
        client.database().throwIfInjected(client.process(), persistenceId, Failure.ACKNOWLEDGEMENT);
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long to) {
        return client.update(persistenceId, Failure.DELETION, () -> {
            client.database().delete(persistenceId, to);
            long lastDeleted = Math.min(to, client.database().highestSequenceNr(persistenceId));
            system.eventStream().publish(new InmemJournal.Delete(persistenceId, lastDeleted));
        });
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
        return client.request(
                persistenceId, Failure.READ, () -> client.database().highestSequenceNr(persistenceId));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
        var storedEvents = client.request(
                persistenceId, Failure.READ, () -> client.database().events(persistenceId, from, to));
        return storedEvents.map(
                events -> {
                    events.stream().limit(max).map(this::deserialize).forEach(replay);
                    return null;
                },
                ExecutionContext.parasitic$.MODULE$);
    }

    private Event serialize(PersistentRepr event) {
        var tagged = event.payload() instanceof Tagged withTags ? withTags : null;
        return new Event(
                event.persistenceId(),
                event.sequenceNr(),
                Clock.of(system).instant().toEpochMilli(),
                event.writerUuid(),
                event.manifest(),
                tagged == null ? List.of() : List.copyOf(CollectionConverters.asJava(tagged.tags())),
                client.serialize(tagged == null ? event.payload() : tagged.payload()),
                client.serializeMetadata(event.metadata()));
    }

    private PersistentRepr deserialize(Event event) {
        var representation = PersistentRepr.apply(
                        client.deserialize(event.payload()),
                        event.sequenceNr(),
                        event.persistenceId(),
                        event.manifest(),
                        /* deleted= */ false,
                        ActorRef.noSender(),
                        event.writer())
                .withTimestamp(event.timestamp());
        return event.metadata() == null
                ? representation
                : representation.withMetadata(client.deserialize(event.metadata()));
    }
}
