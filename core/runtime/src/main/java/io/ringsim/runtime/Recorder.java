package io.ringsim.runtime;

import io.ringsim.runtime.inspect.ActorNames;
import io.ringsim.runtime.inspect.MessageText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Records the messages between an application's actors, in the order in which they are received. Enable it with
 * {@link SimulationSettings#recorder(Consumer)}. Recording does not change the run, so a failing seed can be run again
 * with a recorder. Not thread-safe.
 *
 * <pre>{@code
 * boolean hasDeadLetter(Recorder recorder) {
 *     return recorder.messages().stream().anyMatch(message -> message.mark() == Recorder.Mark.DEAD_LETTER);
 * }
 * }</pre>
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
        /** The termination or restart of an actor, or the completion of a stream. */
        END,
        /** An unsupervised failure of an actor, or the failure of a stream. */
        FAILURE,
        /** An exception that a supervisor handled. */
        SUPERVISED,
        /** A message that Akka dropped, for example because a buffer was full. */
        DROPPED,
        /** A message for which the recipient's behavior has no handler. */
        UNHANDLED,
        /** A message to another host that has not arrived. */
        LOST,
        /** A pause or fault that the seed or the test injected, or its end. */
        FAULT,
        /** The start of a task in a thread pool, or a call that signals a stream. */
        TASK,
        /** A message between Akka's own actors. Listed only after {@link Simulation#includeInternalMessages}. */
        INTERNAL,
        /** The start or the outcome of a call in a {@link CallHistory}. */
        CALL,
        /** A note of the test, or a custom trace event. */
        NOTE;

        /** Returns whether a report shows such entries even if they are not among the last. */
        boolean isNotable() {
            return switch (this) {
                case NONE, TIMER, END, TASK, CALL, INTERNAL -> false;
                case TIMEOUT, DEAD_LETTER, FAILURE, SUPERVISED, DROPPED, UNHANDLED, LOST, FAULT, NOTE -> true;
            };
        }

        boolean isException() {
            return this == SUPERVISED || this == FAILURE;
        }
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
     * @param remark further details, such as the reason for a drop; may be empty
     */
    public record Message(
            Duration sent, Duration received, String from, String to, String content, Mark mark, String remark) {
        /** Creates a message without a remark. */
        @API(status = API.Status.INTERNAL)
        public Message(Duration sent, Duration received, String from, String to, String content, Mark mark) {
            this(sent, received, from, to, content, mark, "");
        }

        /** Returns whether the entry is an event of one party, as opposed to a message. */
        boolean isEvent() {
            return switch (mark) {
                case END, FAILURE, SUPERVISED, FAULT, TASK, CALL, NOTE -> from.equals(to);
                default -> false;
            };
        }

        /** {@return the content up to its first bracket or parenthesis, which for a record is the name of its class} */
        public String kind() {
            int bracket = content.indexOf('[');
            int parenthesis = content.indexOf('(');
            boolean hasBoth = bracket >= 0 && parenthesis >= 0;
            int end = hasBoth ? Math.min(bracket, parenthesis) : Math.max(bracket, parenthesis);
            return end <= 0 ? content : content.substring(0, end);
        }
    }

    /** The numbers of entries of one category that are still stored, and that were discarded to limit memory. */
    private static final class EntryCount {
        private int retained;
        private long discarded;
    }

    private static final int MAX_RETAINED = 200; // notable entries of each category that survive discarding
    private static final int MAX_MESSAGES = 20_000;
    /** A word of a message that may be part of an actor's path. A plain number is more likely a value. */
    private static final Pattern PATH_ELEMENT = Pattern.compile("(?!\\d+(?![\\w-]))[^\\s/,=()\\[\\]]+");

    private final List<Message> messages = new ArrayList<>();
    private final Map<String, Injection> injections = new LinkedHashMap<>();
    private final Map<Long, String> actorNamesById = new LinkedHashMap<>(); // by ActorId.hash
    private final EntryCount applicationCount = new EntryCount();
    private final EntryCount internalCount =
            new EntryCount(); // counted separately, so that they displace no other entries
    private final boolean isForReport;
    /**
     * The number of the first internal message that {@link #messages} lists, or {@link Long#MAX_VALUE} if it lists none.
     * Internal messages are numbered from 0, including those that were discarded.
     */
    private long firstListedInternal = Long.MAX_VALUE;

    private @Nullable World world;
    private @Nullable ConflictSpan conflict;
    private Duration endTime = Duration.ZERO;
    private boolean isFormatting;

    /** Creates a recorder. One for a report also keeps Akka's own messages, for {@link #allMessages}. */
    Recorder(boolean isForReport) {
        this.isForReport = isForReport;
    }

    /**
     * {@return a new recorder that keeps messages with their content} It keeps at most 20,000 messages, and then
     * discards the older half, except for the first faults, failures and undelivered messages. The same limit applies
     * separately to {@linkplain Mark#INTERNAL internal} messages.
     */
    public static Recorder ofMessages() {
        return new Recorder(/* isForReport= */ false);
    }

    /** Exempts the application's first 10,000 messages in the span from discarding. */
    void retain(@Nullable ConflictSpan span) {
        conflict = span;
    }

    /** Makes {@link #messages} list the internal messages that are recorded from now on. */
    void listInternal() {
        firstListedInternal = Math.min(firstListedInternal, internalCount.discarded + internalCount.retained);
    }

    boolean keepsInternal() {
        return isForReport || firstListedInternal != Long.MAX_VALUE;
    }

    /**
     * {@return an unmodifiable list of the messages recorded so far, oldest first} Actor names omit the actor system if
     * there is only one.
     */
    public List<Message> messages() {
        return renameActors(listedMessages(), names()::display, content -> content);
    }

    /** Returns the messages including the internal ones that are not listed. */
    List<Message> allMessages() {
        return renameActors(messages, names(messages)::display, content -> content);
    }

    private List<Message> listedMessages() {
        var listed = new ArrayList<Message>();
        long internalNumber = internalCount.discarded;
        for (var message : messages) {
            boolean isInternal = message.mark == Mark.INTERNAL;
            if (!isInternal || internalNumber >= firstListedInternal) {
                listed.add(message);
            }
            if (isInternal) {
                internalNumber++;
            }
        }
        return listed;
    }

    /**
     * Returns the messages with each actor renamed to its name in another run, so that the runs can be compared. The names
     * of one actor can differ between runs if they contain a counter.
     */
    List<Message> messagesWithNamesOf(Recorder other) {
        var newNames = new LinkedHashMap<String, String>();
        var otherActorNames = new LinkedHashSet<>(other.actorNamesById.values());
        actorNamesById.forEach((id, name) -> newNames.put(
                name, otherActorNames.contains(name) ? name : other.actorNamesById.getOrDefault(id, name)));
        var newElements = new LinkedHashMap<String, String>(); // for the references inside messages
        newNames.forEach((name, newName) -> newElements.put(lastElement(name), lastElement(newName)));

        var names = other.names();
        return renameActors(
                listedMessages(),
                name -> names.display(newNames.getOrDefault(name, name)),
                content -> replacePathElements(content, newElements));
    }

    private static String replacePathElements(String content, Map<String, String> replacements) {
        return PATH_ELEMENT
                .matcher(content)
                .replaceAll(match -> Matcher.quoteReplacement(replacements.getOrDefault(match.group(), match.group())));
    }

    private static String lastElement(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private static List<Message> renameActors(
            List<Message> messages, UnaryOperator<String> display, UnaryOperator<String> content) {
        var names = new LinkedHashMap<String, String>();
        return messages.stream()
                .map(message -> new Message(
                        message.sent,
                        message.received,
                        names.computeIfAbsent(message.from, display),
                        names.computeIfAbsent(message.to, display),
                        content.apply(message.content),
                        message.mark,
                        message.remark))
                .toList();
    }

    /** Adds a line of text to the recorded messages, at the current virtual time. */
    public void note(String remark) {
        addEvent(ActorNames.TEST, remark, Mark.NOTE);
    }

    /** Records a custom event that was added with {@link Trace#add(String, String)}. */
    @Override
    public void accept(Trace.Event event) {
        var time = Duration.ofNanos(event.nanos());
        add(new Message(time, time, event.subject(), event.subject(), event.what(), Mark.NOTE));
    }

    ActorNames names() {
        return names(listedMessages());
    }

    private static ActorNames names(List<Message> messages) {
        return ActorNames.of(messages.stream().flatMap(message -> Stream.of(message.from, message.to)));
    }

    List<Injection> injections() {
        return List.copyOf(injections.values());
    }

    /** Returns the number of entries that were discarded from {@link #messages} to limit memory. */
    long discardedCount() {
        return applicationCount.discarded + Math.max(0, internalCount.discarded - firstListedInternal);
    }

    long totalDiscardedCount() {
        return applicationCount.discarded + internalCount.discarded;
    }

    // ---- callbacks from the simulation

    /** Attaches to a new simulation. Returns the observer of its messages. */
    MessageObserver begin(World newWorld) {
        world = newWorld;
        MessageObserver.ACTIVE.incrementAndGet();
        return new MessageObserver(newWorld, this);
    }

    /** Detaches from a closed simulation. The recorded messages are kept. */
    void end(World endedWorld) {
        MessageObserver.ACTIVE.decrementAndGet();
        if (endedWorld == world) {
            endTime = now();
            world = null;
        }
    }

    /** Records an injection, or corrects the duration of one that is already recorded. */
    void onInjected(Injection injection) {
        var planned = injections.put(injection.id(), injection);
        if (planned != null) {
            Collections.replaceAll(messages, entry(planned), entry(injection));
        } else if (injection.kind() != Injection.Kind.SHORT_DELAYS) { // a delayed message shows its own delay
            add(entry(injection));
        }
    }

    private static Message entry(Injection injection) {
        return new Message(
                injection.at(),
                injection.at(),
                injection.target(),
                injection.target(),
                InjectionText.describeEvent(injection),
                Mark.FAULT);
    }

    void registerActor(ActorId actor, String name) {
        if (actorNamesById.size() < MAX_MESSAGES) {
            actorNamesById.put(actor.hash, name);
        }
    }

    Message addEvent(String subject, String description, Mark mark) {
        return add(new Message(now(), now(), subject, subject, description, mark));
    }

    /** Formats a message. Meanwhile {@link CallbackCheck} ignores accesses to state, which only recording causes. */
    String format(@Nullable Object message) {
        isFormatting = true;
        try {
            return MessageText.of(message);
        } finally {
            isFormatting = false;
        }
    }

    boolean isFormatting() {
        return isFormatting;
    }

    Duration now() {
        return world == null ? endTime : world.clock.now();
    }

    /** Appends an entry, and returns it. */
    Message add(Message message) {
        var count = countOf(message);
        if (count.retained == MAX_MESSAGES) {
            discardOlderHalf(count);
        }
        count.retained++;
        messages.add(message);
        return message;
    }

    private EntryCount countOf(Message message) {
        return message.mark == Mark.INTERNAL ? internalCount : applicationCount;
    }

    /** Discards the older half of one category, except for the conflict and the first notable entries of each mark. */
    private void discardOlderHalf(EntryCount count) {
        var notableCounts = new EnumMap<Mark, Integer>(Mark.class);
        var recorded = List.copyOf(messages);
        messages.clear();
        int olderLeft = MAX_MESSAGES / 2;
        int exemptionsLeft = MAX_MESSAGES / 2;
        for (var message : recorded) {
            boolean isRetained = true;
            if (exemptionsLeft > 0 && isInConflict(message)) {
                exemptionsLeft--;
            } else if (olderLeft > 0 && countOf(message) == count) {
                olderLeft--;
                int notableCount = notableCounts.merge(message.mark, 1, Integer::sum);
                isRetained = message.mark.isNotable() && notableCount <= MAX_RETAINED;
            }

            if (isRetained) {
                messages.add(message);
            } else {
                count.retained--;
                count.discarded++;
            }
        }
    }

    private boolean isInConflict(Message message) {
        if (conflict == null || countOf(message) != applicationCount) {
            return false;
        }
        return conflict.contains(message);
    }

    /** Returns whether the entry is the latest one, apart from internal messages. */
    boolean isLast(Message entry) {
        int last = messages.size() - 1;
        while (last > 0 && messages.get(last).mark == Mark.INTERNAL) {
            last--;
        }
        return last >= 0 && messages.get(last).equals(entry);
    }

    /** Replaces an entry, or removes it if the replacement is null. Does nothing if the entry was discarded. */
    @SuppressWarnings("ReferenceEquality") // equal entries are different messages
    void replace(Message entry, @Nullable Message replacement) {
        for (int i = messages.size() - 1; i >= 0; i--) {
            if (messages.get(i) == entry) {
                if (replacement == null) {
                    countOf(messages.remove(i)).retained--;
                } else {
                    messages.set(i, replacement);
                }
                return;
            }
        }
    }
}
