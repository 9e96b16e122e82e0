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
 * The journal plugin for the {@link io.ringsim.runtime.JournalDatabase}. It publishes its operations on the event stream, because tests
 * expect that of the in-memory journal that it replaces.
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
            } catch (Exception rejected) { // serializers may throw anything
                rejections.add(Optional.of(rejected));
            }
        }
        if (events.isEmpty()) {
            return Future.successful(rejections);
        }
        var id = events.get(0).persistenceId(); // a batch comes from one actor
        return client.request(id, Failure.WRITE, () -> {
            client.database().append(client.process(), events);
            for (var event : events) {
                system.eventStream()
                        .publish(new InmemJournal.Write(event.payload().original(), id, event.sequenceNr()));
            }
            client.database().throwIfInjected(client.process(), id, Failure.ACKNOWLEDGEMENT);
            return rejections;
        });
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long to) {
        return client.update(persistenceId, Failure.DELETION, () -> {
            client.database().delete(persistenceId, to);
            long last = Math.min(to, client.database().highestSequenceNr(persistenceId));
            system.eventStream().publish(new InmemJournal.Delete(persistenceId, last));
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
        return client.request(
                        persistenceId, Failure.READ, () -> client.database().events(persistenceId, from, to))
                .map(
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
        var read = PersistentRepr.apply(
                        client.deserialize(event.payload()),
                        event.sequenceNr(),
                        event.persistenceId(),
                        event.manifest(),
                        false,
                        ActorRef.noSender(),
                        event.writer())
                .withTimestamp(event.timestamp());
        return event.metadata() == null ? read : read.withMetadata(client.deserialize(event.metadata()));
    }
}
