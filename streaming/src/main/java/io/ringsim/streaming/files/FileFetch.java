package io.ringsim.streaming.files;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.util.ByteString;
import io.ringsim.network.remote.HostNetworkSettings;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.StreamStore;
import io.ringsim.streaming.files.FileStreamingException.Reason;
import io.ringsim.streaming.files.FileTransfer.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link FileTransfer}. A first stream session fetches the listing, and a second one the content. If a session
 * is interrupted, a new one requests the bytes that are still missing. The target commits when none are missing.
 *
 * <pre>
 * idle --> inSession --> idle --> committing
 *              |--> backingOff --> idle         the session was interrupted
 *              '--> probing                     and the timeout has expired
 * any failure --> failing --> aborting
 * </pre>
 *
 * <p>A session and a call to the {@link FetchTarget} end independently of each other, so every state also handles the
 * target's answer. All states ignore the messages of earlier sessions.
 *
 * <p>Staged files outlive a session, so {@code Received} only means that a file is written. The files become durable in
 * the commit. The sender rejects a new session if the digest of the listing has changed.
 */
final class FileFetch {
    /** The interval at which timeouts are checked and an interrupted session is replaced. */
    private static final Duration TICK = Duration.ofSeconds(1);

    /** How long a member may take to answer at all, for example because it is still starting. */
    private static final Duration CONNECT_TIMEOUT =
            HostNetworkSettings.defaults().timeout();

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private static final TokenRange EVERYTHING = new TokenRange(new LongToken(0), new LongToken(0));

    sealed interface Command {}

    record ChunkArrived(StreamStore.Write write) implements Command {}

    record CorruptFileEnded(StreamStore.Rewind rewind) implements Command {}

    record SessionEnded(RangeStreamer.SessionResult result) implements Command {}

    record Cancel(String reason) implements Command {}

    record TargetAnswered(long call, @Nullable Throwable failure) implements Command {}

    private record Probed(boolean reachable, String sessionFailure) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    /** The dependencies that all fetches of a member share. */
    record Setup(
            NodeId self,
            ActorRef<RangeStreamer.Command> streamer,
            FileSetCalls calls,
            FileStreamingSettings settings) {}

    /**
     * The state that outlives a session.
     *
     * @param received the files written so far; its listing is empty until the member's listing has arrived
     * @param waitingSince the start of the transfer, or its last interruption
     */
    private record Fetch(
            Step step, ReceivedFiles received, Duration waitingSince, int sessions, int retries, int resumptions) {
        static Fetch startedAt(Duration now) {
            var nothing = new ReceivedFiles(new FileListing(List.of()));
            return new Fetch(Step.LISTING, nothing, now, /* sessions= */ 0, /* retries= */ 0, /* resumptions= */ 0);
        }

        Fetch withStep(Step next) {
            return new Fetch(next, received, waitingSince, sessions, retries, resumptions);
        }

        Fetch withNewSession() {
            return new Fetch(step, received, waitingSince, sessions + 1, retries, resumptions);
        }

        Fetch withListing(FileListing listing) {
            return new Fetch(Step.STREAMING, new ReceivedFiles(listing), waitingSince, sessions, retries, resumptions);
        }

        Fetch withRetry() {
            return new Fetch(step, received, waitingSince, sessions, retries + 1, resumptions);
        }

        Fetch withInterruption(Duration now) {
            return new Fetch(Step.RESUMING, received, now, sessions, retries, resumptions);
        }

        Fetch withResumption() {
            return new Fetch(Step.STREAMING, received, waitingSince, sessions, retries, resumptions + 1);
        }

        FileTransfer.Progress progress() {
            return received.progress(step, retries, resumptions);
        }
    }

    /**
     * The state of one session.
     *
     * @param listing the part of the encoded listing that has arrived; empty in a session for content
     */
    private record Session(ByteString listing, int retries) {}

    private final ActorContext<Command> context;
    private final Setup setup;
    private final FileTransfer transfer;
    private final FetchTarget target;
    private final Clock clock;

    static Behavior<Command> create(Setup setup, FileTransfer transfer) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(FileFetch.class);
            timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
            context.pipeToSelf(transfer.cancellation(), (done, never) -> new Cancel("the transfer was cancelled"));
            return new FileFetch(context, setup, transfer).start();
        }));
    }

    private FileFetch(ActorContext<Command> context, Setup setup, FileTransfer transfer) {
        this.context = context;
        this.setup = setup;
        this.transfer = transfer;
        this.target = new FetchTarget(context, setup, transfer);
        this.clock = Clock.of(context.getSystem());
    }

    /** Returns the name of the actor that runs a plan. */
    static String ownerOf(String plan) {
        return plan.substring(plan.indexOf('@') + 1);
    }

    /** Returns the id of the stream plan of the latest session: the session's number, "@", and this actor's name. */
    private String plan(Fetch fetch) {
        return fetch.sessions() + "@" + context.getSelf().path().name();
    }

    private Behavior<Command> start() {
        target.prepare();
        return idle(Fetch.startedAt(clock.now()));
    }

    /** Has no session, and waits for the target's answer before it continues. */
    private Behavior<Command> idle(Fetch fetch) {
        return withCancelHandler(Behaviors.receive(Command.class), fetch, () -> advance(fetch));
    }

    /** Receives the listing or content until the session ends. */
    private Behavior<Command> inSession(Fetch fetch, Session session) {
        var plan = plan(fetch);
        var state = Behaviors.receive(Command.class)
                .onMessage(
                        ChunkArrived.class,
                        chunk -> chunk.write().id().plan().equals(plan),
                        chunk -> onChunk(chunk.write(), fetch, session))
                .onMessage(
                        CorruptFileEnded.class,
                        file -> file.rewind().id().plan().equals(plan),
                        file -> onCorrupt(file.rewind(), publishProgress(fetch.withRetry()), session))
                .onMessage(SessionEnded.class, ended -> onSessionEnded(ended.result(), fetch, session));
        return withCancelHandler(state, fetch, Behaviors::same);
    }

    /** Waits for the next tick before it replaces an interrupted session. */
    private Behavior<Command> backingOff(Fetch fetch) {
        var state = Behaviors.receive(Command.class).onMessageEquals(Tick.INSTANCE, () -> onBackedOff(fetch));
        return withCancelHandler(state, fetch, Behaviors::same);
    }

    /** Waits to learn whether the member is reachable, which decides the reason of the failure. */
    private Behavior<Command> probing(Fetch fetch) {
        var state = Behaviors.receive(Command.class).onMessage(Probed.class, probed -> onProbed(probed, fetch));
        return withCancelHandler(state, fetch, Behaviors::same);
    }

    /** Waits for the commit, which cannot be cancelled. */
    private Behavior<Command> committing(Fetch fetch) {
        return withTargetHandlers(
                Behaviors.receive(Command.class),
                fetch,
                () -> complete(fetch),
                targetFailure -> fail(fetch, targetFailure));
    }

    /** Waits for the call that was running when the transfer failed, and then aborts the target. */
    private Behavior<Command> failing(Fetch fetch, FileStreamingException failure) {
        return withTargetHandlers(
                Behaviors.receive(Command.class),
                fetch,
                () -> abort(fetch, failure),
                laterFailure -> abort(fetch, suppress(laterFailure, failure)));
    }

    /** Waits for the target to discard its staged files, and then reports the failure. */
    private Behavior<Command> aborting(Fetch fetch, FileStreamingException failure) {
        return withTargetHandlers(
                Behaviors.receive(Command.class),
                fetch,
                () -> stop(failure),
                laterFailure -> stop(suppress(laterFailure, failure)));
    }

    /**
     * Builds a state in which a cancellation, or a failed call to the target, fails the transfer.
     *
     * @param onSuccess returns the next state after a successful call to the target
     */
    private Behavior<Command> withCancelHandler(
            BehaviorBuilder<Command> state, Fetch fetch, Supplier<Behavior<Command>> onSuccess) {
        return withTargetHandlers(
                state.onMessage(Cancel.class, cancel -> fail(fetch, Reason.CANCELLED, cancel.reason())),
                fetch,
                onSuccess,
                targetFailure -> fail(fetch, targetFailure));
    }

    /** Adds the handlers for the target's answer and timeout to a state, and builds the state. */
    private Behavior<Command> withTargetHandlers(
            BehaviorBuilder<Command> state,
            Fetch fetch,
            Supplier<Behavior<Command>> onSuccess,
            Function<FetchTarget.Failure, Behavior<Command>> onFailure) {
        return state.onMessage(
                        TargetAnswered.class,
                        target::isAwaited,
                        answer -> endCallAndPublishProgress(answer, fetch)
                                .map(onFailure)
                                .orElseGet(onSuccess))
                .onMessageEquals(Tick.INSTANCE, () -> tick(fetch).map(onFailure).orElseGet(Behaviors::same))
                .onAnyMessage(obsolete -> Behaviors.same())
                .build();
    }

    private Optional<FetchTarget.Failure> endCallAndPublishProgress(TargetAnswered answer, Fetch fetch) {
        var failure = target.endCall(answer.failure());
        if (fetch.progress().percent() != transfer.latestProgress().percent()) {
            publishProgress(fetch);
        }
        return failure;
    }

    /** Reports the progress, and returns the failure of a call that has timed out. */
    private Optional<FetchTarget.Failure> tick(Fetch fetch) {
        publishProgress(fetch);
        target.warnIfQuiet(fetch.step());
        return target.endCallIfOverdue();
    }

    private Behavior<Command> onBackedOff(Fetch fetch) {
        return tick(fetch).map(targetFailure -> fail(fetch, targetFailure)).orElseGet(() -> advance(fetch));
    }

    /** Starts the next action of a fetch that has no session, once the target has answered. */
    private Behavior<Command> advance(Fetch fetch) {
        var received = fetch.received();
        if (target.isBusy()) {
            return idle(fetch);
        }
        if (fetch.step() == Step.LISTING) {
            return openSession(fetch.withNewSession(), /* digest= */ "", List.of(EVERYTHING));
        }
        if (received.isComplete()) {
            var next = publishProgress(fetch.withStep(Step.COMMITTING));
            target.commit();
            return committing(next);
        }
        var emptyFile = received.takeEmptyFile();
        if (emptyFile.isPresent()) {
            write(received, emptyFile.get(), ByteString.emptyByteString(), () -> {});
            return idle(fetch);
        }
        return openSession(fetch.withNewSession(), received.digest(), received.beginRequestForMissing());
    }

    private Behavior<Command> openSession(Fetch fetch, String digest, List<TokenRange> ranges) {
        var keyspace = new FileSetRequest(transfer.set, digest).keyspace();
        var source = FileStreamingService.senderAt(transfer.member);
        var transfers = ranges.stream()
                .map(range -> new Transfer(keyspace, range, source, setup.self()))
                .toList();
        setup.streamer()
                .tell(new RangeStreamer.Stream(
                        plan(fetch), "Fetch", transfers, context.getSystem().ignoreRef()));
        return inSession(fetch, new Session(ByteString.emptyByteString(), /* retries= */ 0));
    }

    private Behavior<Command> onChunk(StreamStore.Write chunk, Fetch fetch, Session session) {
        if (fetch.step() == Step.LISTING) {
            return onListingChunk(chunk, fetch, session);
        }
        var next = fetch.step() == Step.RESUMING ? publishProgress(fetch.withResumption()) : fetch;
        writeIfIntact(chunk, fetch.received());
        return inSession(next, session);
    }

    /** Writes a chunk to the target and then acknowledges it, or rejects it if it is corrupt or was not requested. */
    private void writeIfIntact(StreamStore.Write chunk, ReceivedFiles received) {
        Optional<FileTail> tail = received.requestedTail(chunk.sequence());
        if (tail.isEmpty()) {
            reject(chunk);
            return;
        }
        FileSet.Entry file = tail.get().file();
        Optional<ByteString> content = FileTail.decode(file.name(), received.writtenBytes(file), chunk.content());
        if (content.isPresent()) {
            write(received, file, content.get(), () -> acknowledge(chunk));
        } else {
            reject(chunk);
        }
    }

    private Behavior<Command> onListingChunk(StreamStore.Write chunk, Fetch fetch, Session session) {
        var content = FileTail.decode(FileListing.NAME, session.listing().size(), chunk.content());
        if (content.isEmpty()) {
            reject(chunk);
            return Behaviors.same();
        }
        acknowledge(chunk);
        return inSession(fetch, new Session(session.listing().concat(content.get()), session.retries()));
    }

    private static void acknowledge(StreamStore.Write chunk) {
        chunk.replyTo().tell(new StreamStore.ChunkWritten());
    }

    private static void reject(StreamStore.Write chunk) {
        chunk.replyTo().tell(new StreamStore.Corrupt(chunk.sequence(), "checksum mismatch"));
    }

    private void write(ReceivedFiles received, FileSet.Entry file, ByteString content, Runnable onWritten) {
        target.write(file.name(), received.writtenBytes(file), content, () -> {
            received.recordWritten(file, content.size());
            onWritten.run();
        });
    }

    private Behavior<Command> onCorrupt(StreamStore.Rewind rewind, Fetch fetch, Session session) {
        var tail = fetch.received().requestedTail(rewind.sequence());
        var name = tail.map(part -> "'" + part.file().name() + "'").orElse("the list of files");
        int maxRetries = setup.settings().maxRetries();
        if (session.retries() >= maxRetries) {
            var detail = name + " arrived corrupt, and max-retries (" + maxRetries + ") is used up: check the network";
            return fail(fetch, Reason.CORRUPT, detail);
        }
        context.getLog().warn("{}: {} arrived corrupt; retrying from the corrupt chunk", transfer, name);
        long validBytes = tail.map(part -> fetch.received().writtenBytes(part.file()) - part.from())
                .orElse((long) session.listing().size());
        rewind.replyTo().tell(new StreamStore.Rewound(rewind.sequence(), FileTail.wireBytes(validBytes)));
        return inSession(fetch, new Session(session.listing(), session.retries() + 1));
    }

    private Behavior<Command> onSessionEnded(RangeStreamer.SessionResult result, Fetch fetch, Session session) {
        if (fetch.step() != Step.LISTING && fetch.received().isComplete()) {
            return advance(fetch);
        }
        if (result.completed()) {
            return fetch.step() == Step.LISTING
                    ? onListed(session.listing(), fetch)
                    : onInterrupted("the member did not send all files", fetch);
        }
        // A restarted member may answer before its application has offered the set again.
        if (result.cause() == FailureCause.NOT_OFFERED && !mayStillResume(fetch)) {
            return fail(fetch, Reason.UNKNOWN_SET, result.failure());
        }
        return result.cause() == FailureCause.SOURCE_FAILED
                ? fail(fetch, Reason.SOURCE_FAILED, result.failure())
                : onInterrupted(result.failure(), fetch);
    }

    private Behavior<Command> onListed(ByteString listing, Fetch fetch) {
        try {
            return advance(publishProgress(fetch.withListing(FileListing.decode(listing))));
        } catch (IOException invalid) {
            var detail = "the list of files is invalid: " + FileSetCalls.describe(invalid);
            return fail(fetch, Reason.SOURCE_FAILED, detail, invalid);
        }
    }

    /**
     * Backs off before the next session. If the timeout has expired, instead probes the member's system guardian to learn
     * whether the member is reachable.
     */
    private Behavior<Command> onInterrupted(String reason, Fetch fetch) {
        var next = fetch;
        if (fetch.step() == Step.STREAMING) {
            context.getLog().warn("{} was interrupted: {}", transfer, reason);
            next = publishProgress(fetch.withInterruption(clock.now()));
        }
        if (!isOverdue(next)) {
            return backingOff(next);
        }
        var guardian = Adapter.toClassic(context).actorSelection(transfer.member + "/system");
        context.pipeToSelf(guardian.resolveOne(PROBE_TIMEOUT), (resolved, error) -> new Probed(error == null, reason));
        return probing(next);
    }

    private boolean mayStillResume(Fetch fetch) {
        return fetch.step() == Step.RESUMING && !isOverdue(fetch);
    }

    private boolean isOverdue(Fetch fetch) {
        var timeout = fetch.step() == Step.LISTING
                ? CONNECT_TIMEOUT
                : setup.settings().resumeTimeout();
        return clock.now().minus(fetch.waitingSince()).compareTo(timeout) >= 0;
    }

    private Behavior<Command> onProbed(Probed probed, Fetch fetch) {
        var advice = probed.reachable()
                ? "the member is reachable, but does not stream: check that it has called FileStreaming.get(system).offer, and that its FileSet responds"
                : "the member is unreachable: check its address, and that it is running";
        var reason = probed.reachable() ? Reason.UNAVAILABLE : Reason.UNREACHABLE;
        return fail(fetch, reason, advice + " (" + probed.sessionFailure() + ")");
    }

    private Behavior<Command> complete(Fetch fetch) {
        transfer.complete(fetch.withStep(Step.COMPLETED).progress());
        return Behaviors.stopped();
    }

    private Behavior<Command> fail(Fetch fetch, FetchTarget.Failure failure) {
        return fail(fetch, Reason.TARGET_FAILED, failure.detail(), failure.cause());
    }

    private Behavior<Command> fail(Fetch fetch, Reason reason, String detail) {
        return fail(fetch, reason, detail, /* cause= */ null);
    }

    private Behavior<Command> fail(Fetch fetch, Reason reason, String detail, @Nullable Throwable cause) {
        var failure = transfer.newFailure(reason, detail, cause);
        setup.streamer().tell(new RangeStreamer.Cancel(plan(fetch), detail));
        return target.isBusy() ? failing(fetch, failure) : abort(fetch, failure);
    }

    /** Attaches a later failure to the first one, which decides the result. */
    private FileStreamingException suppress(FetchTarget.Failure later, FileStreamingException first) {
        context.getLog().warn("{}: {}", transfer, later.detail());
        first.addSuppressed(later.cause());
        return first;
    }

    private Behavior<Command> abort(Fetch fetch, FileStreamingException failure) {
        target.abort();
        return aborting(fetch, failure);
    }

    private Behavior<Command> stop(FileStreamingException failure) {
        if (failure.reason() != Reason.CANCELLED) {
            context.getLog().warn("{}", failure.getMessage());
        }
        transfer.fail(failure);
        return Behaviors.stopped();
    }

    /** Publishes the progress if it has changed, and returns the argument. */
    private Fetch publishProgress(Fetch fetch) {
        if (!fetch.progress().equals(transfer.latestProgress())) {
            transfer.publish(fetch.progress());
        }
        return fetch;
    }
}
