package io.ringsim.runtime;

import akka.actor.Status;
import akka.actor.typed.ActorRef;
import akka.dispatch.Envelope;
import akka.pattern.StatusReply;
import io.ringsim.runtime.inspect.ObjectInspection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the exceptions that a message carries, also inside a reply or the result of a future. */
final class CarriedExceptions {
    private static final int MAX_PARTS = 50; // the objects of one message that are searched

    private CarriedExceptions() {}

    /** Returns the root causes of the exceptions, or an empty list if there is no message. */
    static List<Throwable> findIn(@Nullable Envelope envelope) {
        var parts = new ArrayList<@Nullable Object>();
        parts.add(envelope == null ? null : envelope.message());
        var exceptions = new ArrayList<Throwable>();
        for (int i = 0; i < Math.min(parts.size(), MAX_PARTS); i++) {
            var part = parts.get(i);
            if (part instanceof Throwable thrown) {
                exceptions.add(TestIdentity.rootCause(thrown));
            } else if (part instanceof StatusReply<?> reply) {
                parts.add(reply.isError() ? reply.getError() : reply.getValue());
            } else if (part instanceof Status.Failure failure) {
                parts.add(failure.cause());
            } else if (part != null && hasSearchableFields(part)) {
                parts.addAll(ObjectInspection.fieldValues(part));
            }
        }
        return exceptions;
    }

    /** Returns false for lambdas and actor references, whose fields lead to objects that are not part of the message. */
    private static boolean hasSearchableFields(Object part) {
        return !part.getClass().isHidden() && !(part instanceof ActorRef<?>);
    }
}
