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
    private static final int MAX_SCANNED_LENGTH = 2_000;
    private static final Pattern ASK_REFERENCE = Pattern.compile("Actor\\[akka://[^\\]]*/temp/[^\\]]*\\]");
    /**
     * Matches the text of an actor reference. Group 1 is its system, and group 2 its path without the user guardian.
     */
    private static final Pattern REFERENCE =
            Pattern.compile("Actor\\[akka://([^/@\\]]+)[^/\\]]*/(?:user/|user(?=[#\\]]))?([^#\\]]*)(?:#-?\\d+)?\\]");

    private static final Pattern LAMBDA = Pattern.compile("(?<![\\w.$])[\\w.$]+\\$\\$Lambda[$\\d]*/\\w+@\\p{XDigit}+");
    /** Matches the result of {@code Object.toString}, and captures the simple name of the class. */
    private static final Pattern DEFAULT_TO_STRING =
            Pattern.compile("(?<![\\w.$])(?:\\w+[.$]+)*([A-Z]\\w*)[$\\da-z]*;?@\\p{XDigit}{1,8}\\b(?!\\.)");

    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final String PERSISTENCE_PACKAGE = AkkaNames.PACKAGE + "persistence.";

    /** Akka's wrappers whose first element is the application's message, event or state. */
    private static final List<String> PERSISTENCE_WRAPPERS =
            List.of("PersistentImpl", "AtomicWrite", "Tagged", "NonPersistentRepr");

    /** Messages of the journal protocol whose first element holds the events. */
    private static final List<String> MESSAGES_WITH_EVENTS = List.of(
            "WriteMessages", "WriteMessageSuccess", "WriteMessageFailure", "WriteMessageRejected", "ReplayedMessage");

    // The positions of two elements of Akka's Timer(key, message, repeat, generation, task).
    private static final int TIMER_MESSAGE = 1;
    private static final int TIMER_GENERATION = 3;

    private MessageText() {}

    /** Returns a message as one line of limited length, without actor UIDs and identity hash codes. */
    public static String of(@Nullable Object message) {
        if (message == null) {
            return "null";
        }
        String text;
        try {
            text = format(message);
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            return message.getClass().getSimpleName() + " (toString throws "
                    + failure.getClass().getSimpleName() + ")";
        }
        text = text.substring(0, Math.min(text.length(), MAX_SCANNED_LENGTH));
        if (text.contains("Actor[")) {
            text = ASK_REFERENCE.matcher(text).replaceAll(ActorNames.ASK);
            // An actor is shown by its path, and the user guardian by the name of its system.
            text = REFERENCE.matcher(text).replaceAll(match -> match.group(2).isEmpty() ? "$1" : "$2");
        }
        if (text.contains("@")) {
            text = LAMBDA.matcher(text).replaceAll("(function)");
            text = DEFAULT_TO_STRING.matcher(text).replaceAll("$1");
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

    /** Returns the raw text of a message, after unwrapping Akka's adapters, timers and journal messages. */
    private static String format(Object message) {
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
            return formatTimer(timer.owner(), timer.key(), timer.generation());
        }
        if (message instanceof akka.actor.TimerSchedulerImpl.TimerMsg timer) {
            return formatTimer(timer.owner(), timer.key(), timer.generation());
        }
        if (message instanceof Enum<?> constant && constant.getDeclaringClass().getEnumConstants().length == 1) {
            return constant.getDeclaringClass().getSimpleName();
        }
        if (message instanceof Product product && message.getClass().getName().startsWith(PERSISTENCE_PACKAGE)) {
            if (PERSISTENCE_WRAPPERS.contains(product.productPrefix())) {
                return formatEvents(product.productElement(0));
            }
            if (MESSAGES_WITH_EVENTS.contains(product.productPrefix())) {
                return product.productPrefix() + "(" + formatEvents(product.productElement(0)) + ")";
            }
        }
        return String.valueOf(message.toString());
    }

    private static String formatEvents(Object events) {
        if (events instanceof scala.collection.Seq<?> sequence) {
            var text = new StringJoiner(", ");
            CollectionConverters.asJava(sequence).forEach(event -> text.add(of(event)));
            return text.toString();
        }
        return of(events);
    }

    /**
     * Returns the text of the message that a timer delivers. Akka's own lookup of that message would also remove the
     * timer, so this method reads the scheduler's map of timers reflectively. That map is the scheduler's only map
     * field.
     */
    @SuppressWarnings("unchecked")
    private static String formatTimer(Object scheduler, Object key, int generation) {
        for (var field : scheduler.getClass().getDeclaredFields()) {
            if (scala.collection.Map.class.isAssignableFrom(field.getType()) && field.trySetAccessible()) {
                var timers = (scala.collection.Map<Object, Product>) ObjectInspection.readField(field, scheduler);
                var timer = timers != null && timers.contains(key) ? timers.apply(key) : null;
                if (timer != null && timer.productElement(TIMER_GENERATION).equals(generation)) {
                    return of(timer.productElement(TIMER_MESSAGE));
                }
            }
        }
        return "cancelled timer " + of(key);
    }
}
