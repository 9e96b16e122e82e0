package io.ringsim.runtime;

import akka.actor.ActorRef;
import akka.actor.typed.internal.AdaptMessage;
import akka.dispatch.Envelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the messages between an application's actors, in the order in which they are received. Enable it with
 * {@link SimulationSettings#recorder(Consumer)}. Recording does not change the run, so a failing seed can be run again
 * with a recorder. Not thread-safe.
 */
public final class Recorder implements Consumer<Trace.Event> {
    /** The category of a recorded entry. */
    public enum Mark {
        /** An ordinary message. */
        NONE,
        /** A message sent by a timer. */
        TIMER,
        /** A message that reports a timeout in place of a reply. */
        TIMEOUT,
        /** A message that could not be delivered. */
        DEAD_LETTER,
        /** A notification that an actor has terminated. */
        END,
        /** An unsupervised failure of an actor. */
        FAILURE
    }

    /**
     * A recorded message. A message sent by a future or a timer is attributed to the actor that created the future or
     * timer. Immutable.
     *
     * @param sent the virtual time at which the message was sent
     * @param received the virtual time at which the message was received
     * @param from the name of the sender
     * @param to the name of the recipient
     * @param content the message as one line of text, abbreviated if it is long
     * @param mark the category of the entry
     */
    public record Message(Duration sent, Duration received, String from, String to, String content, Mark mark) {
        /** {@return the content up to its first bracket or parenthesis, which for a record is the name of its class} */
        public String kind() {
            int details = content.indexOf('[');
            int others = content.indexOf('(');
            int end = details < 0 ? others : others < 0 ? details : Math.min(details, others);
            return end <= 0 ? content : content.substring(0, end);
        }
    }

    private record Sent(Object message, Duration at, String from, boolean byTimer) {}

    private static final String TEST = "the test";
    private static final String NOBODY = "nobody";
    private static final int MAX_MESSAGES = 20_000;

    private final boolean isOrderOnly;
    private final List<Message> messages = new ArrayList<>();
    private final Map<Long, Long> histories = new LinkedHashMap<>();
    private final IdentityHashMap<Envelope, Sent> inFlight =
            new IdentityHashMap<>(); // never iterated, so its order does not matter
    private final IdentityHashMap<Turn, String> causes = new IdentityHashMap<>();
    private long discarded;
    private @Nullable World world;
    private Duration at = Duration.ZERO;
    private @Nullable String timer;
    private @Nullable String task;

    private Recorder(boolean isOrderOnly) {
        this.isOrderOnly = isOrderOnly;
    }

    /**
     * {@return a new recorder that keeps messages with their content} It keeps at most 20,000 messages, and then
     * discards the older half.
     */
    public static Recorder ofMessages() {
        return new Recorder(false);
    }

    /**
     * {@return a new recorder that keeps only one hash per actor, of the sequence of message types that the actor
     * received} Use it with {@link #distance}.
     */
    public static Recorder ofOrder() {
        return new Recorder(true);
    }

    /**
     * {@return an unmodifiable list of the messages recorded so far, oldest first} Actor names omit the actor system if
     * there is only one.
     */
    public List<Message> messages() {
        var systems = messages.stream()
                .flatMap(message -> List.of(message.from, message.to).stream())
                .filter(name -> name.contains("/"))
                .map(name -> name.substring(0, name.indexOf('/')))
                .distinct()
                .toList();
        var only = systems.size() == 1 ? systems.get(0) : "";
        return messages.stream()
                .map(message -> new Message(
                        message.sent,
                        message.received,
                        displayName(message.from, only),
                        displayName(message.to, only),
                        message.content,
                        message.mark))
                .toList();
    }

    /**
     * Measures how much two runs differ, by comparing the sequence of message types that each actor received.
     *
     * @param other the recorder of the other run
     * @return the number of actors whose sequence has no match in the other run, summed over both runs; 0 if all match
     */
    public long distance(Recorder other) {
        long common = histories.entrySet().stream()
                .filter(one -> one.getValue().equals(other.histories.get(one.getKey())))
                .count();
        return histories.size() + other.histories.size() - 2 * common;
    }

    /**
     * Adds a line of text to the recorded messages, at the current virtual time.
     *
     * @param remark the text to show in the failure report
     */
    public void note(String remark) {
        add(new Message(now(), now(), TEST, TEST, remark, Mark.NONE));
    }

    /** Records a custom event that was added with {@link Trace#add(String, String)}. */
    @Override
    public void accept(Trace.Event event) {
        var at = Duration.ofNanos(event.nanos());
        add(new Message(at, at, event.subject(), event.subject(), event.what(), Mark.NONE));
    }

    private static String displayName(String name, String system) {
        if (name.equals(system + "/user")) {
            return system;
        }
        var own = !system.isEmpty() && name.startsWith(system + "/") ? name.substring(system.length()) : name;
        return own.startsWith("/user/") ? own.substring(6) : own.replace("/user/", "/");
    }

    // ---- callbacks from the simulation

    void begin(World in) {
        world = in;
    }

    /** Detaches from a closed simulation. The recorded messages are kept. */
    void end(World which) {
        if (which == world) {
            at = now();
            world = null;
            inFlight.clear();
            causes.clear();
        }
    }

    boolean isOrderOnly() {
        return isOrderOnly;
    }

    /** Attributes a newly scheduled task to the current actor. */
    void onScheduled(Turn turn) {
        if (!(turn instanceof VirtualMailbox)) {
            causes.put(turn, actor());
        }
    }

    void onTurnStart(@Nullable Turn turn) {
        task = turn == null ? null : causes.remove(turn);
    }

    /** Wraps a timer task so that its messages are attributed to the actor that is setting the timer. */
    Runnable timer(Runnable body) {
        if (isOrderOnly) {
            return body;
        }
        var setBy = actor();
        return () -> {
            var before = timer;
            timer = setBy;
            try {
                body.run();
            } finally {
                timer = before;
            }
        };
    }

    void sent(Envelope envelope) {
        if (!isOrderOnly) {
            inFlight.put(envelope, new Sent(envelope.message(), now(), actor(), timer != null));
        }
    }

    /** Records a message that an actor is about to process. Returns the envelope to deliver. */
    Envelope received(VirtualMailbox actor, Envelope sent, Envelope envelope) {
        var message = envelope.message();
        if (!actor.isAkkaInternal()) {
            histories.merge(actor.actor(), StableNames.hash(message.getClass()), (before, type) -> 31 * before + type);
        }
        var origin = inFlight.remove(sent);
        if (isOrderOnly || origin == null) {
            return envelope;
        }
        var to = actor.name();
        if (!isApplicationMessage(origin.from, to, message)) {
            return envelope;
        }
        var mark = isTimeout(message) ? Mark.TIMEOUT : origin.byTimer ? Mark.TIMER : Mark.NONE;
        add(new Message(origin.at, now(), origin.from, to, MessageText.of(message), mark));
        return message instanceof AdaptMessage<?, ?> reply
                ? new Envelope(recordingAdapter(reply), envelope.sender())
                : envelope;
    }

    /**
     * Wraps the adapter of an ask reply or a piped future, so that the record shows the adapted message that the actor
     * actually handles.
     */
    private <U, T> AdaptMessage<U, T> recordingAdapter(AdaptMessage<U, T> reply) {
        long number = discarded + messages.size() - 1;
        return new AdaptMessage<>(reply.message(), value -> {
            T own = reply.adapter().apply(value);
            int index = (int) (number - discarded);
            if (index >= 0) {
                var old = messages.get(index);
                messages.set(
                        index, new Message(old.sent, old.received, old.from, old.to, MessageText.of(own), old.mark));
            }
            return own;
        });
    }

    void onDeadLetter(Object message, @Nullable ActorRef recipient) {
        if (isOrderOnly
                || !(recipient == null
                        || StableNames.of(recipient.path().toString()).contains("/user"))) {
            return;
        }
        var sent = inFlight.values().stream()
                .filter(one -> one.message == message)
                .findFirst()
                .orElseGet(() -> new Sent(message, now(), actor(), timer != null));
        var to = recipient == null
                ? NOBODY
                : system(sent.from) + recipient.path().toStringWithoutAddress();
        if (isApplicationMessage(sent.from, to, message)) {
            add(new Message(sent.at, now(), sent.from, to, MessageText.of(message), Mark.DEAD_LETTER));
        }
    }

    void onTerminated(String actor, String watcher) {
        if (!isOrderOnly && watcher.contains("/user") && actor.contains("/user/")) {
            add(new Message(now(), now(), actor, watcher, "terminated", Mark.END));
        }
    }

    void failed(String actor, Throwable cause) {
        if (!isOrderOnly) {
            add(new Message(now(), now(), actor, actor, cause.toString(), Mark.FAILURE));
        }
    }

    private static boolean isApplicationMessage(String from, String to, Object message) {
        var type = message.getClass().getName();
        if (type.startsWith(AkkaNames.PACKAGE + "stream.") || type.contains("GuardianStartup")) {
            return false;
        }
        return to.contains("/user") || from.contains("/user") || !type.startsWith(AkkaNames.PACKAGE);
    }

    private static boolean isTimeout(Object message) {
        var reply = message instanceof AdaptMessage<?, ?> adapted ? adapted.message() : message;
        return reply instanceof TimeoutException
                || (reply instanceof CompletionException failed && failed.getCause() instanceof TimeoutException);
    }

    private static String system(String name) {
        int end = name.indexOf('/');
        return end < 0 ? "" : name.substring(0, end);
    }

    private Duration now() {
        return world == null ? at : world.clock.now();
    }

    /** Returns the name of the actor to which the running code is attributed. */
    private String actor() {
        if (timer != null) {
            return timer;
        }
        var turn = world == null ? null : world.loop.turn();
        if (turn instanceof VirtualMailbox mailbox) {
            return mailbox.name();
        }
        return task == null || turn == null ? TEST : task;
    }

    private void add(Message message) {
        if (messages.size() == MAX_MESSAGES) {
            messages.subList(0, MAX_MESSAGES / 2).clear();
            discarded += MAX_MESSAGES / 2;
        }
        messages.add(message);
    }
}
