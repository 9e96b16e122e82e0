package io.ringsim.host;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.stream.javadsl.Source;
import java.util.concurrent.CompletionStage;

/** A third-party persistence plugin that stores its data in the ring, such as akka-persistence-cassandra. */
final class ExternalJournal {
    private ExternalJournal() {}

    /** Runs a query, because the plugin connects and creates its tables at its first request. */
    static CompletionStage<Done> createTables(ActorSystem<?> system, String query) {
        return Source.lazySource(() -> PersistenceQuery.get(system)
                        .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, query)
                        .currentEventsByPersistenceId("ringsim-readiness", 1, 1))
                .mapError(Exception.class, cause -> new RingException(RingException.Kind.FAILED, query + ": " + cause))
                .run(system);
    }
}
