package io.ringsim.storage;

import static java.util.Objects.requireNonNullElse;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Rejection;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.RejectedException;
import io.ringsim.storage.table.TableDroppedException;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Function;
import org.slf4j.Logger;

/** Adapters that turn the result of a disk task into an actor message. */
final class DiskOutcomes {
    private DiskOutcomes() {}

    static String messageOf(IOException failure) {
        return requireNonNullElse(failure.getMessage(), "disk I/O error");
    }

    static Maintenance.Failed toFailure(IOException failure) {
        var failed = StreamStore.IoFailed.of(failure);
        return new Maintenance.Failed(failed.cause(), failed.reason());
    }

    static LocalStore.Refused toRefusal(IOException failure) {
        if (failure instanceof RejectedException rejected) {
            return new LocalStore.Refused(rejected.rejection());
        }

        return new LocalStore.Refused(
                failure instanceof TableDroppedException dropped
                        ? new Rejection.ObsoleteTable(dropped.table())
                        : new Rejection.Other(messageOf(failure)));
    }

    /**
     * Closes a component of a stopping store. A failure is only logged, because all memtable data is also in the commit
     * log.
     */
    static void close(Closeable component, Logger log) {
        try {
            component.close();
        } catch (IOException failure) {
            log.info("the store did not shut down cleanly: {}", messageOf(failure));
        }
    }

    /** Returns a callback that sends the result to the actor that submitted the task. */
    static <T> Io.Outcome<T> pipeToSelf(
            ActorRef<LocalStore.Command> self,
            Function<T, LocalStore.Command> toMessage,
            Function<IOException, LocalStore.Command> toFailureMessage) {
        return Io.Outcome.of(
                value -> self.tell(toMessage.apply(value)), reason -> self.tell(toFailureMessage.apply(reason)));
    }

    /** Returns a callback that sends the result to the reply address of a request. */
    static <T, A> Io.Outcome<T> replyingTo(
            ActorRef<? super A> replyTo,
            Function<T, ? extends A> toMessage,
            Function<IOException, ? extends A> toFailureMessage) {
        return Io.Outcome.of(
                value -> replyTo.tell(toMessage.apply(value)), reason -> replyTo.tell(toFailureMessage.apply(reason)));
    }
}
