package io.ringsim.runtime;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.AllDeadLetters;
import akka.actor.Cell;
import akka.actor.Dropped;
import akka.actor.SuppressedDeadLetter;
import akka.actor.Terminated;
import akka.actor.UnhandledMessage;
import akka.actor.typed.internal.AdaptMessage;
import akka.actor.typed.internal.adapter.ActorAdapter;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.DeathWatchNotification;
import akka.dispatch.sysmsg.Failed;
import akka.dispatch.sysmsg.Recreate;
import akka.dispatch.sysmsg.SystemMessage;
import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.inspect.ActorNames;
import io.ringsim.runtime.inspect.MessageText;
import io.ringsim.runtime.inspect.StableNames;
import io.ringsim.runtime.library.AkkaNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.Product;

/**
 * Observes one simulation for a {@link Recorder}: finds the real sender of each message, and selects the messages that
 * concern the application.
 */
@API(status = API.Status.INTERNAL)
public final class MessageObserver {
    /** The number of simulations that record messages. While it is zero, a hook does not look up its simulation. */
    static final AtomicInteger ACTIVE = new AtomicInteger();

    /** The origin of a message or task. */
    record Sent(Duration at, String from, Mark mark) {}

    /** The origin of what the code of one step sends, in place of the running actor. */
    private record Proxy(Sent sent, long step, @Nullable Turn turn) {}

    /** The groups of message classes. */
    private enum Kind {
        APPLICATION,
        /** Shown if the application sends or receives it. */
        TOOLKIT,
        HIDDEN
    }

    private static final int SWEEP = 1_024; // finished entries are removed whenever a collection grows by this many
    private static final int CALL_DEPTH = 12;
    private static final Pattern LIBRARY = Pattern.compile("java\\.|scala\\.|" + Pattern.quote(AkkaNames.PACKAGE));
    private static final Pattern NOT_THE_CALLER =
            Pattern.compile("java\\.|sun\\.|io\\.ringsim\\.runtime\\.(filesystem\\.)?Virtual");
    private static final Pattern HIDDEN = Pattern.compile(
            "io\\.ringsim\\.runtime\\.(ChannelInterest|((filesystem\\.)?Virtual|World|Simulated)\\w*\\$.*)|"
                    + Pattern.quote(AkkaNames.PACKAGE)
                    + "(stream\\.(impl|Materializer).*|event\\..*|remote\\..*|actor\\.testkit\\..*|io\\.SelectionHandler.*|.*(GuardianStartup"
                    + "|RecoveryPermitter|WriteMessagesSuccessful|ClusterShardingGuardian|ClusterEvent\\$ClusterShuttingDown"
                    + "|InternalClusterAction|LoadSnapshot$|ReplayMessages|StopChild|EventStream\\$Publish).*)");
    /** The actors of Akka whose messages are left out even of the internal ones. */
    private static final Pattern PLUMBING =
            Pattern.compile("/system/(cluster/|clusterEventBusListener|remote-watcher|IO-|eventStreamUnsubscriber)");

    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            var name = StableNames.withoutLayer(type.getName());
            if (HIDDEN.matcher(name).matches()) {
                return Kind.HIDDEN;
            }
            return ActorRef.class.isAssignableFrom(type)
                            || LIBRARY.matcher(name).lookingAt()
                    ? Kind.TOOLKIT
                    : Kind.APPLICATION;
        }
    };

    private final World world;
    private final Recorder recorder;
    private final RecentMap<Envelope, Sent> envelopes = new RecentMap<>();
    private final RecentMap<Envelope, Boolean> delivered = new RecentMap<>();
    private final RecentMap<Sent, Boolean> accepted = new RecentMap<>();
    private final RecentMap<Object, Sent> payloads = new RecentMap<>();
    private final RecentMap<Object, Message> replies = new RecentMap<>();
    private final RecentMap<Turn, Sent> tasks = new RecentMap<>();
    private final RecentMap<ActorCell, String> names = new RecentMap<>();
    private final RecentMap<ActorRef, ActorCell> parentsOfFailed = new RecentMap<>();
    private final Map<String, Boolean> isApplication = new LinkedHashMap<>();
    private final Set<ActorCell> recipients = new LinkedHashSet<>();
    private final Map<EventQueue.Event, Sent> timeouts = new LinkedHashMap<>();
    private @Nullable RecordedStreams streams;
    private @Nullable RecordedRemoting remote;
    private @Nullable Proxy proxy;
    private @Nullable Message lastReceived;

    MessageObserver(World world, Recorder recorder) {
        this.world = world;
        this.recorder = recorder;
    }

    /** Returns the recording of a simulation, or null if it has none or the calling thread is external. */
    public static @Nullable MessageObserver of(@Nullable World world) {
        return world == null || !world.isRunningThread() ? null : world.recording;
    }

    /** Returns the observer of the calling thread's simulation, or null if there is none. */
    public static @Nullable MessageObserver current() {
        return ACTIVE.get() == 0 ? null : of(World.current());
    }

    /** Returns the recorder of streams, or null if the running stream is internal to Akka. */
    public @Nullable RecordedStreams streams() {
        if (streams == null) {
            streams = new RecordedStreams(this, recorder);
        }
        return world.loop.actor() != null && isApplication(actor()) ? streams : null;
    }

    public RecordedRemoting remote() {
        if (remote == null) {
            remote = new RecordedRemoting(this, recorder);
        }
        return remote;
    }

    // ---- senders

    /** Attributes a new task to the running code. */
    void submitted(Turn turn) {
        if (turn.cell() == null && tasks.get(turn) == null) {
            tasks.put(turn, new Sent(recorder.now(), origin().from, Mark.NONE));
        }
    }

    /** Records the start of a task that the application submitted to a thread pool. */
    void started(Turn turn) {
        var sent = tasks.get(turn.origin());
        if (sent != null && turn == turn.origin() && turn.mayWaitForever() && isApplication(sent.from)) {
            recorder.add(new Message(sent.at, recorder.now(), sent.from, sent.from, "its task runs", Mark.TASK));
        }
    }

    /** Wraps a timer task so that its messages are attributed to the code that is setting the timer. */
    Runnable timer(Runnable body) {
        var setBy = origin().from;
        return () -> {
            actAs(new Sent(recorder.now(), setBy, Mark.TIMER));
            body.run();
        };
    }

    /** Attributes the rest of the current step to the given origin. */
    void actAs(Sent sent) {
        proxy = new Proxy(sent, world.loop.currentStep(), world.loop.turn());
    }

    /** Returns the name of the running actor, or of the actor that submitted the running task. */
    String actor() {
        var cell = world.loop.actor();
        if (cell != null) {
            return name(cell);
        }
        var turn = world.loop.turn();
        var sent = turn == null ? null : tasks.get(turn.origin());
        if (sent != null) {
            return sent.from;
        }
        return world.isInDriverProcess() ? ActorNames.TEST : world.process().name() + "/system";
    }

    private Sent origin() {
        return proxy != null
                        && world.loop.isInTurn()
                        && proxy.step == world.loop.currentStep()
                        && proxy.turn == world.loop.turn()
                ? proxy.sent
                : new Sent(recorder.now(), actor(), Mark.NONE);
    }

    /** Returns the origin of a message that is being sent. Akka's forwarders, such as shard regions, are skipped. */
    Sent originOf(Object message) {
        var origin = origin();
        var type = message.getClass().getName();
        if (type.startsWith(AkkaNames.PACKAGE + "persistence.")
                && origin.from.endsWith("/system")) { // sent by an event of the simulated store
            return new Sent(
                    origin.at, origin.from + (type.contains("Snapshot") ? "/snapshot-store" : "/journal"), Mark.NONE);
        }
        if (!isForwarder(origin.from)) {
            return origin;
        }
        var payload = MessageText.payload(message);
        var current = currentEnvelope();
        var earlier = current != null && MessageText.payload(current.message()) == payload
                ? envelopes.get(current)
                : payloads.get(payload);
        return earlier == null || payload.getClass().getName().startsWith(AkkaNames.PACKAGE) ? origin : earlier;
    }

    /** Returns the origin of the running actor's message if it contains the value, and otherwise the running code. */
    Sent carrierOf(@Nullable Object value) {
        var current = currentEnvelope();
        var sent = envelopes.get(current);
        return sent != null
                        && current != null
                        && current.message() instanceof Product parts
                        && parts.productIterator().exists(part -> part == value)
                ? sent
                : new Sent(recorder.now(), actor(), Mark.NONE);
    }

    private @Nullable Envelope currentEnvelope() {
        var cell = world.loop.actor();
        return cell == null ? null : cell.currentMessage();
    }

    // ---- messages

    public void sent(Envelope envelope) {
        if (envelopes.get(envelope) != null) {
            return; // it was queued until its recipient started
        }
        var sent = originOf(envelope.message());
        envelopes.put(envelope, sent);
        payloads.put(MessageText.payload(envelope.message()), sent);
    }

    /** Records a message that an actor is about to process. Returns an equivalent envelope to deliver. */
    Envelope received(ActorCell actor, Envelope queued, Envelope envelope) {
        var message = envelope.message();
        // A CallingThreadDispatcher, as in the classic test kit, delivers while the sender is running.
        var sent = actor.dispatcher() instanceof VirtualDispatcher ? envelopes.get(queued) : originOf(message);
        var to = name(actor);
        lastReceived = null;
        if (sent == null || ActorNames.isStream(to)) {
            return envelope;
        }
        var remark = delivered.get(queued) == null ? "" : "unstashed";
        delivered.put(queued, true);
        if (isForwarded(sent, to) || !isShown(sent.from, to, message)) {
            if (recorder.keepsInternal()
                    && kind(message) != Kind.HIDDEN
                    && !world.hides(to)
                    && !PLUMBING.matcher(to).find()) {
                recorder.add(new Message(
                        sent.at, recorder.now(), sent.from, to, recorder.text(message), Mark.INTERNAL, remark));
            }
            return envelope;
        }
        var from = message instanceof Terminated end ? ActorNames.of(end.actor(), ActorNames.process(to)) : sent.from;

        if (message instanceof AdaptMessage<?, ?>) {
            withdrawReply(message, Duration.ZERO);
        }
        var entry = recorder.add(new Message(
                sent.at,
                recorder.now(),
                from,
                to,
                message instanceof Terminated end && parentsOfFailed.get(end.actor()) == actor
                        ? "ChildFailed(" + recorder.text(end.actor()) + ")"
                        : recorder.text(message),
                isTimeout(message) ? Mark.TIMEOUT : sent.mark,
                remark));
        lastReceived = entry;
        return message instanceof AdaptMessage<?, ?> reply
                ? new Envelope(recordingAdapter(reply, entry), envelope.sender())
                : envelope;
    }

    /** Returns whether Akka is passing a message from one of its actors to the next, such as from a region to a shard. */
    private boolean isForwarded(Sent sent, String to) {
        if (!isForwarder(to)) {
            return false;
        }
        boolean isKnown = accepted.get(sent) != null;
        accepted.put(sent, true);
        return isKnown;
    }

    /** Wraps the adapter of an ask or a piped future, so that the entry shows the message that the actor handles. */
    private <U, T> AdaptMessage<U, T> recordingAdapter(AdaptMessage<U, T> reply, Message entry) {
        return new AdaptMessage<>(reply.message(), value -> {
            T adapted = reply.adapter().apply(value);
            lastReceived = new Message(
                    entry.sent(), entry.received(), entry.from(), entry.to(), recorder.text(adapted), entry.mark());
            recorder.replace(entry, lastReceived);
            return adapted;
        });
    }

    /** Records the reply to an ask. The entry is withdrawn if the reply reaches an actor or becomes a dead letter. */
    public void replied(Object message) {
        var sent = origin();
        if (isShown(sent.from, ActorNames.ASK, message) && !(message instanceof akka.actor.typed.ActorRef<?>)) {
            replies.put(
                    message,
                    recorder.add(new Message(
                            sent.at, recorder.now(), sent.from, ActorNames.ASK, recorder.text(message), sent.mark)));
        }
    }

    /** Records the method with which the application has just signalled a stream, such as that of a kill switch. */
    public void calledStream() {
        var frames = StackWalker.getInstance()
                .walk(stack -> stack.dropWhile(frame -> !frame.getClassName().startsWith(AkkaNames.PACKAGE))
                        .limit(CALL_DEPTH)
                        .toList());
        int caller = (int) frames.stream()
                .takeWhile(frame -> frame.getClassName().startsWith(AkkaNames.PACKAGE + "stream."))
                .count();
        if (caller > 1
                && caller < frames.size()
                && isApplication(actor())
                && !LIBRARY.matcher(frames.get(caller).getClassName()).lookingAt()) {
            var call = frames.get(caller);
            recorder.event(
                    actor(),
                    "calls " + frames.get(caller - 1).getMethodName() + " at " + call.getFileName() + ":"
                            + call.getLineNumber(),
                    Mark.TASK);
        }
    }

    private void withdrawReply(Object message, Duration repliedSince) {
        var entry = replies.get(MessageText.payload(message));
        // A constant such as Done may also have answered an earlier ask, which has received it.
        if (entry != null && entry.received().compareTo(repliedSince) >= 0) {
            recorder.replace(entry, null);
        }
    }

    public void undelivered(AllDeadLetters letter, String process) {
        var message = letter.message();
        if (message instanceof AllDeadLetters inner) {
            undelivered(inner, process);
            return;
        }
        var recipient = letter.recipient() == null ? "/deadLetters" : ActorNames.of(letter.recipient(), process);
        var to = recipient.endsWith("/deadLetters") || recipient.contains("/temp/") ? ActorNames.NOBODY : recipient;
        var sent = originOfUndelivered(letter, to, message);
        if (message instanceof Product input
                && input.productPrefix().equals("AsyncInput")
                && ActorNames.isStream(to)
                && isApplication(to)) {
            message = input.productElement(2); // the event for a stage that has stopped
        } else if (!isShown(sent.from, to, message)
                || message instanceof SystemMessage
                || (letter instanceof SuppressedDeadLetter && kind(message) != Kind.APPLICATION)) {
            return;
        } else if (to.equals(ActorNames.NOBODY)) {
            withdrawReply(message, recorder.now());
        }
        var content = recorder.text(message);
        var mark = markOf(letter);
        if (mark == Mark.UNHANDLED
                && lastReceived != null
                && lastReceived.to().equals(to)
                && lastReceived.content().equals(content)) {
            sent = new Sent(lastReceived.sent(), lastReceived.from(), mark);
            recorder.replace(lastReceived, null);
        }
        recorder.add(new Message(
                sent.at,
                recorder.now(),
                sent.from,
                to,
                content,
                mark,
                letter instanceof Dropped dropped ? recorder.text(dropped.reason()) : ""));
    }

    /** Returns when and by which actor an undelivered message was sent. Withdraws a remote message that is in flight. */
    private Sent originOfUndelivered(AllDeadLetters letter, String to, Object message) {
        boolean wasReceived = to.equals(actor()) || actor().endsWith("/system/eventstream");
        var queued = wasReceived ? payloads.get(MessageText.payload(message)) : null;
        var outbound =
                remote == null || letter.recipient() == null ? null : remote.dropped(letter.recipient(), message);
        if (outbound != null) {
            return outbound;
        }
        return queued != null ? queued : originOf(message);
    }

    private static Mark markOf(AllDeadLetters letter) {
        if (letter instanceof Dropped) {
            return Mark.DROPPED;
        }
        return letter instanceof UnhandledMessage ? Mark.UNHANDLED : Mark.DEAD_LETTER;
    }

    // ---- waiting

    void onQueued(ActorCell recipient) {
        if (recipients.add(recipient) && recipients.size() % SWEEP == 0) {
            recipients.removeIf(other -> other != recipient && !other.hasMessages());
        }
    }

    void onTimeoutSet(EventQueue.Event timeout) {
        timeouts.put(timeout, new Sent(recorder.now(), actor(), Mark.TIMEOUT));
        if (timeouts.size() % SWEEP == 0) {
            timeouts.keySet().removeIf(other -> !other.isPending());
        }
    }

    /** Describes the blocked actors, the pending timeouts of the application, and its messages that are still queued. */
    List<String> waiting() {
        var display = recorder.names();
        var waiting = new ArrayList<>(world.threads.blocked());
        timeouts.forEach((timeout, set) -> {
            if (timeout.isPending() && isApplication(set.from)) {
                waiting.add(display.display(set.from) + " has waited for "
                        + InjectionText.length(recorder.now().minus(set.at)) + ", and its timeout has not expired");
            }
        });
        for (var actor : recipients) {
            var next = actor.mailbox().messageQueue() instanceof VirtualMailbox queue ? queue.nextMessage() : null;
            if (next != null && isShown(ActorNames.NOBODY, name(actor), next.message())) {
                int queuedBehind = actor.numberOfMessages() - 1;
                waiting.add(display.display(name(actor)) + " has yet to process " + recorder.text(next.message())
                        + (queuedBehind > 0 ? " and " + queuedBehind + " more" : ""));
            }
        }
        return waiting;
    }

    // ---- lifecycle

    void created(ActorId id, Cell actor) {
        recorder.named(id, VirtualScheduler.nameOf(actor));
    }

    void systemMessage(ActorCell receiver, SystemMessage message) {
        var process = ActorNames.process(name(receiver));
        if (message instanceof DeathWatchNotification end
                && end.actor().path().parent().equals(receiver.self().path())) {
            lifecycle(ActorNames.of(end.actor(), process), "stops");
        } else if (message instanceof Recreate) {
            lifecycle(name(receiver), "restarts");
        } else if (message instanceof Failed failed && !(receiver.actor() instanceof VirtualSelectionHandler)) {
            childFailed(receiver, failed, process);
        }
    }

    private void childFailed(ActorCell parent, Failed failed, String process) {
        if (parent.actor() instanceof ActorAdapter<?>) {
            parentsOfFailed.put(failed.child(), parent);
        }
        if (world.pendingErrors.isStoppedBySupervisor(failed.child())
                || PendingErrors.cause(failed.cause()) instanceof SimulatedThread.Unwind) {
            return; // already recorded as supervised, or as a crash
        }
        boolean isHandled = VirtualDispatcher.supervises(parent) || PendingErrors.isRestartRequest(failed.cause());
        recorder.event(
                ActorNames.of(failed.child(), process),
                thrown(PendingErrors.cause(failed.cause())),
                isHandled ? Mark.SUPERVISED : Mark.FAILURE);
    }

    private void lifecycle(String actor, String event) {
        if (isApplication(actor) && !ActorNames.isStream(actor)) {
            recorder.event(actor, event, Mark.END);
        }
    }

    void supervised(Object supervisor, Throwable cause) {
        var directive =
                supervisor.getClass().getSimpleName().replace("Supervisor", "").toLowerCase(Locale.ROOT);
        recorder.add(new Message(
                recorder.now(), recorder.now(), actor(), actor(), thrown(cause), Mark.SUPERVISED, directive));
    }

    private String thrown(Throwable cause) {
        return "throws " + recorder.text(cause)
                + Stream.of(cause.getStackTrace())
                        .filter(frame -> !NOT_THE_CALLER
                                .matcher(StableNames.withoutLayer(frame.getClassName()))
                                .lookingAt())
                        .findFirst()
                        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                        .orElse("");
    }

    // ---- selection

    boolean isShown(String from, String to, Object message) {
        if (world.hides(to) || (world.hides(from) && !isApplication(to))) {
            return false;
        }
        return switch (kind(message)) {
            case APPLICATION -> true;
            case TOOLKIT -> isApplication(from) || isApplication(to);
            case HIDDEN -> false;
        };
    }

    private static Kind kind(Object message) {
        return KINDS.get(MessageText.payload(message).getClass());
    }

    private boolean isApplication(String name) {
        return isApplication.computeIfAbsent(name, any -> ActorNames.isApplication(name) && !world.hides(name));
    }

    private boolean isForwarder(String name) {
        return (name.contains("/system/sharding/") || name.contains("/system/singletonProxy")) && !isApplication(name);
    }

    private String name(ActorCell actor) {
        var name = names.get(actor);
        if (name == null) {
            name = VirtualScheduler.nameOf(actor);
            names.put(actor, name);
        }
        return name;
    }

    private static boolean isTimeout(Object message) {
        var reply = MessageText.payload(message);
        return reply instanceof TimeoutException
                || (reply instanceof CompletionException failed && failed.getCause() instanceof TimeoutException);
    }
}
