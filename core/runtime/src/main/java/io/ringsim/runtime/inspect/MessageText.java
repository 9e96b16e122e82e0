package io.ringsim.runtime.inspect;

import akka.actor.ActorSelectionMessage;
import akka.actor.WrappedMessage;
import akka.actor.typed.internal.AdaptMessage;
import akka.actor.typed.internal.AdaptWithRegisteredMessageAdapter;
import akka.actor.typed.internal.TimerSchedulerImpl;
import io.ringsim.runtime.library.AkkaNames;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import scala.Product;
import scala.jdk.javaapi.CollectionConverters;

/** Formats actor messages for reports, omitting details that differ between runs, such as actor UIDs. */
public final class MessageText {
    private static final int MAX_LENGTH = 160;
    private static final int MAX_SCANNED = 2_000;
    private static final Pattern ASK_REFERENCE = Pattern.compile("Actor\\[akka://[^\\]]*/temp/[^\\]]*\\]");
    private static final Pattern REFERENCE =
            Pattern.compile("Actor\\[akka://([^/@\\]]+)[^/\\]]*/(?:user/|user(?=[#\\]]))?([^#\\]]*)(?:#-?\\d+)?\\]");
    private static final Pattern LAMBDA = Pattern.compile("(?<![\\w.$])[\\w.$]+\\$\\$Lambda[$\\d]*/\\w+@\\p{XDigit}+");
    private static final Pattern IDENTITY =
            Pattern.compile("(?<![\\w.$])(?:\\w+[.$]+)*([A-Z]\\w*)[$\\da-z]*;?@\\p{XDigit}{1,8}\\b(?!\\.)");
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final String PERSISTENCE = AkkaNames.PACKAGE + "persistence.";

    /** Akka's wrappers whose first element is the application's message, event or state. */
    private static final List<String> PERSISTENCE_WRAPPERS =
            List.of("PersistentImpl", "AtomicWrite", "Tagged", "NonPersistentRepr");

    /** Messages of the journal protocol whose first element holds the events. */
    private static final List<String> WITH_EVENTS = List.of(
            "WriteMessages", "WriteMessageSuccess", "WriteMessageFailure", "WriteMessageRejected", "ReplayedMessage");

    private MessageText() {}

    public static String of(@Nullable Object message) {
        if (message == null) {
            return "null";
        }
        String text;
        try {
            text = text(message);
        } catch (RuntimeException | StackOverflowError | AssertionError failed) {
            return message.getClass().getSimpleName() + " (toString throws "
                    + failed.getClass().getSimpleName() + ")";
        }
        text = text.substring(0, Math.min(text.length(), MAX_SCANNED));
        if (text.contains("Actor[")) {
            text = REFERENCE
                    .matcher(ASK_REFERENCE.matcher(text).replaceAll(ActorNames.ASK))
                    .replaceAll(match -> match.group(2).isEmpty() ? "$1" : "$2");
        }
        if (text.contains("@")) {
            text = IDENTITY.matcher(LAMBDA.matcher(text).replaceAll("(function)"))
                    .replaceAll("$1");
        }
        var line = SPACE.matcher(text).replaceAll(" ");
        return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "...";
    }

    /** Returns the application's message inside Akka's adapters and envelopes, or else the message itself. */
    public static Object payload(Object message) {
        Object inner = null;
        if (message instanceof AdaptMessage<?, ?> reply) {
            inner = reply.message();
        } else if (message instanceof AdaptWithRegisteredMessageAdapter<?> adapted) {
            inner = adapted.msg();
        } else if (message instanceof WrappedMessage wrapped) {
            inner = wrapped.message();
        }
        return inner == null ? message : payload(inner);
    }

    private static String text(Object message) {
        if (message instanceof AdaptMessage<?, ?> reply) {
            return of(reply.message());
        }
        if (message instanceof AdaptWithRegisteredMessageAdapter<?> adapted) {
            return of(adapted.msg());
        }
        if (message instanceof ActorSelectionMessage selected) {
            return of(selected.msg());
        }
        if (message instanceof TimerSchedulerImpl.TimerMsg timer) {
            return timer(timer.owner(), timer.key(), timer.generation());
        }
        if (message instanceof akka.actor.TimerSchedulerImpl.TimerMsg timer) {
            return timer(timer.owner(), timer.key(), timer.generation());
        }
        if (message instanceof Enum<?> constant && constant.getDeclaringClass().getEnumConstants().length == 1) {
            return constant.getDeclaringClass().getSimpleName();
        }
        if (message instanceof Product product && message.getClass().getName().startsWith(PERSISTENCE)) {
            if (PERSISTENCE_WRAPPERS.contains(product.productPrefix())) {
                return events(product.productElement(0));
            }
            if (WITH_EVENTS.contains(product.productPrefix())) {
                return product.productPrefix() + "(" + events(product.productElement(0)) + ")";
            }
        }
        return String.valueOf(message.toString());
    }

    private static String events(Object events) {
        if (events instanceof scala.collection.Seq<?> sequence) {
            var text = new StringJoiner(", ");
            CollectionConverters.asJava(sequence).forEach(event -> text.add(of(event)));
            return text.toString();
        }
        return of(events);
    }

    /**
     * Returns the message of a timer. Akka's own lookup also removes the timer, so this reads the scheduler's only map,
     * whose values are {@code Timer(key, message, repeat, generation, task)}.
     */
    @SuppressWarnings("unchecked")
    private static String timer(Object scheduler, Object key, int generation) {
        for (var field : scheduler.getClass().getDeclaredFields()) {
            if (scala.collection.Map.class.isAssignableFrom(field.getType()) && field.trySetAccessible()) {
                var timers = (scala.collection.Map<Object, Product>) ActorState.value(field, scheduler);
                if (timers != null
                        && timers.contains(key)
                        && timers.apply(key).productElement(3).equals(generation)) {
                    return of(timers.apply(key).productElement(1));
                }
            }
        }
        return "cancelled timer " + of(key);
    }
}
