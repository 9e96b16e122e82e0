package io.ringsim.streaming.files;

import static java.util.Objects.requireNonNull;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.util.ByteString;
import io.ringsim.data.Amounts;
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
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link FileTransfer}. A first stream session fetches the listing, and a second one the content. If a session
 * is interrupted, a new one requests the bytes that are still missing. The target commits when none are missing.
 *
 * <p>A session and a call to the target end independently of each other. Each handler records its event, and
 * {@link #advance} starts the next action once the target is idle.
 */
final class FileFetch extends AbstractBehavior<FileFetch.Command> {
    /** The interval at which timeouts are checked and an interrupted session is replaced. */
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final Duration WARN_INTERVAL = Duration.ofSeconds(8);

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

    private record TargetAnswered(long call, @Nullable Throwable failure) implements Command {}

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

    /** An unanswered call to the target. */
    private record Call(String action, Duration startedAt, Runnable onSuccess) {}

    private enum Link {
        IDLE,
        IN_SESSION,
        BACKING_OFF,
        PROBING
    }

    private final Setup setup;
    private final FileTransfer transfer;
    private final Clock clock;
    private final Duration startedAt;

    private Step step = Step.LISTING;
    private Link link = Link.IDLE;
    private ByteString encodedListing = ByteString.emptyByteString();
    private ReceivedFiles received = new ReceivedFiles(new FileListing(List.of()));
    private @Nullable Call call;
    private @Nullable FileStreamingException failure;
    private boolean aborting;
    private long calls;
    private int sessions;
    private int retries;
    private int retriesInSession;
    private int resumptions;
    private Duration interruptedAt = Duration.ZERO;
    private Duration quietSince;

    static Behavior<Command> create(Setup setup, FileTransfer transfer) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
            context.pipeToSelf(transfer.cancellation(), (done, never) -> new Cancel("the transfer was cancelled"));
            return new FileFetch(context, setup, transfer).callTarget("prepare", transfer.target::abort, () -> {});
        }));
    }

    private FileFetch(ActorContext<Command> context, Setup setup, FileTransfer transfer) {
        super(context);
        this.setup = setup;
        this.transfer = transfer;
        this.clock = Clock.of(context.getSystem());
        this.startedAt = clock.now();
        this.quietSince = startedAt;
    }

    /** Returns the name of the actor that runs a plan. */
    static String ownerOf(String plan) {
        return plan.substring(plan.indexOf('@') + 1);
    }

    private String plan() {
        return sessions + "@" + getContext().getSelf().path().name();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(
                        ChunkArrived.class,
                        chunk -> isCurrent(chunk.write().id().plan()) ? onChunk(chunk.write()) : this)
                .onMessage(
                        CorruptFileEnded.class,
                        file -> isCurrent(file.rewind().id().plan()) ? onCorrupt(file.rewind()) : this)
                .onMessage(TargetAnswered.class, answer -> answer.call() == calls ? onAnswer(answer.failure()) : this)
                .onMessage(SessionEnded.class, ended -> onSessionEnded(ended.result()))
                .onMessage(Probed.class, this::onProbed)
                .onMessage(
                        Cancel.class,
                        cancel -> step == Step.COMMITTING ? this : fail(Reason.CANCELLED, cancel.reason(), null))
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .build();
    }

    private boolean isCurrent(String plan) {
        return link == Link.IN_SESSION && failure == null && plan.equals(plan());
    }

    private Behavior<Command> advance() {
        if (call != null) {
            return this;
        }
        if (failure != null) {
            return abort(failure);
        }
        if (step == Step.COMPLETED) {
            transfer.complete(progress());
            return Behaviors.stopped();
        }
        if (link != Link.IDLE) {
            return this;
        }
        if (step == Step.LISTING) {
            encodedListing = ByteString.emptyByteString();
            return openSession("", List.of(EVERYTHING));
        }
        if (received.isComplete()) {
            enter(Step.COMMITTING);
            return callTarget("commit", transfer.target::commit, () -> step = Step.COMPLETED);
        }
        return received.takeEmptyFile()
                .map(file -> write(file, ByteString.emptyByteString(), () -> {}))
                .orElseGet(() -> openSession(received.digest(), received.requestMissing()));
    }

    private Behavior<Command> openSession(String digest, List<TokenRange> ranges) {
        link = Link.IN_SESSION;
        sessions++;
        retriesInSession = 0;
        var keyspace = new FileSetRequest(transfer.set, digest).keyspace();
        var source = FileStreamingService.senderAt(transfer.member);
        var transfers = ranges.stream()
                .map(range -> new Transfer(keyspace, range, source, setup.self()))
                .toList();
        setup.streamer()
                .tell(new RangeStreamer.Stream(
                        plan(), "Fetch", transfers, getContext().getSystem().ignoreRef()));
        return this;
    }

    private Behavior<Command> onChunk(StreamStore.Write chunk) {
        Runnable acknowledge = () -> chunk.replyTo().tell(new StreamStore.ChunkWritten());
        if (step == Step.LISTING) {
            var content = FileTail.decode(FileListing.NAME, encodedListing.size(), chunk.content());
            if (content.isEmpty()) {
                return reject(chunk);
            }
            encodedListing = encodedListing.concat(content.get());
            acknowledge.run();
            return this;
        }
        if (step == Step.RESUMING) {
            resumptions++;
            enter(Step.STREAMING);
        }
        return received.requested(chunk.sequence())
                .map(FileTail::file)
                .flatMap(file -> FileTail.decode(file.name(), received.written(file), chunk.content())
                        .map(content -> write(file, content, acknowledge)))
                .orElseGet(() -> reject(chunk));
    }

    private Behavior<Command> reject(StreamStore.Write chunk) {
        chunk.replyTo().tell(new StreamStore.Corrupt(chunk.sequence(), "checksum mismatch"));
        return this;
    }

    private Behavior<Command> write(FileSet.Entry file, ByteString content, Runnable then) {
        long offset = received.written(file);
        return callTarget(
                "write '" + file.name() + "' to", () -> transfer.target.write(file.name(), offset, content), () -> {
                    received.add(file, content.size());
                    if (progress().percent() != transfer.published().percent()) {
                        publish();
                    }
                    then.run();
                });
    }

    private Behavior<Command> onCorrupt(StreamStore.Rewind rewind) {
        var tail = received.requested(rewind.sequence());
        var name = tail.map(part -> "'" + part.file().name() + "'").orElse("the list of files");
        retries++;
        publish();
        int max = setup.settings().maxRetries();
        if (++retriesInSession > max) {
            return fail(
                    Reason.CORRUPT,
                    name + " arrived corrupt, and max-retries (" + max + ") is used up: check the network",
                    null);
        }
        getContext().getLog().warn("{}: {} arrived corrupt; retrying from the corrupt chunk", transfer, name);
        long valid =
                tail.map(part -> received.written(part.file()) - part.from()).orElse((long) encodedListing.size());
        rewind.replyTo().tell(new StreamStore.Rewound(rewind.sequence(), FileTail.wireBytes(valid)));
        return this;
    }

    private Behavior<Command> onSessionEnded(RangeStreamer.SessionResult result) {
        link = Link.IDLE;
        if (failure != null || (step != Step.LISTING && received.isComplete())) {
            return advance();
        }
        if (result.completed()) {
            return step == Step.LISTING ? onListed() : onInterrupted("the member did not send all files");
        }
        // A restarted member may answer before its application has offered the set again.
        if (result.cause() == FailureCause.NOT_OFFERED && (step != Step.RESUMING || isOverdue())) {
            return fail(Reason.UNKNOWN_SET, result.failure(), null);
        }
        return result.cause() == FailureCause.SOURCE_FAILED
                ? fail(Reason.SOURCE_FAILED, result.failure(), null)
                : onInterrupted(result.failure());
    }

    private Behavior<Command> onListed() {
        try {
            received = new ReceivedFiles(FileListing.decode(encodedListing));
        } catch (IOException invalid) {
            return fail(
                    Reason.SOURCE_FAILED, "the list of files is invalid: " + FileSetCalls.describe(invalid), invalid);
        }
        encodedListing = ByteString.emptyByteString();
        enter(Step.STREAMING);
        return advance();
    }

    private Behavior<Command> onInterrupted(String reason) {
        if (step == Step.STREAMING) {
            getContext().getLog().warn("{} was interrupted: {}", transfer, reason);
            interruptedAt = clock.now();
            enter(Step.RESUMING);
        }
        if (!isOverdue()) {
            link = Link.BACKING_OFF;
            return this;
        }
        link = Link.PROBING;
        var guardian = Adapter.toClassic(getContext()).actorSelection(transfer.member + "/system");
        getContext()
                .pipeToSelf(guardian.resolveOne(PROBE_TIMEOUT), (found, silent) -> new Probed(silent == null, reason));
        return this;
    }

    private boolean isOverdue() {
        return step == Step.LISTING
                ? hasElapsed(CONNECT_TIMEOUT, startedAt)
                : hasElapsed(setup.settings().resumeTimeout(), interruptedAt);
    }

    private Behavior<Command> onProbed(Probed probed) {
        var advice = probed.reachable()
                ? "the member is reachable, but does not stream: check that it has called FileStreaming.get(system).offer, and that its FileSet responds"
                : "the member is unreachable: check its address, and that it is running";
        return fail(
                probed.reachable() ? Reason.UNAVAILABLE : Reason.UNREACHABLE,
                advice + " (" + probed.sessionFailure() + ")",
                null);
    }

    private Behavior<Command> onTick() {
        publish();
        if (hasElapsed(WARN_INTERVAL, quietSince)) {
            quietSince = clock.now();
            var awaited = call == null ? "for the member" : "to " + call.action() + " the target";
            getContext().getLog().warn("{} is waiting {} (step {})", transfer, awaited, step);
        }
        if (link == Link.BACKING_OFF) {
            link = Link.IDLE;
        }
        // A commit has no timeout, because its files could still become visible after the transfer had failed.
        var timeout = setup.settings().idleTimeout();
        if (call != null && (aborting || step != Step.COMMITTING) && hasElapsed(timeout, call.startedAt())) {
            return onAnswer(new IOException("no answer within the idle-timeout of " + Amounts.duration(timeout)));
        }
        return advance();
    }

    private Behavior<Command> callTarget(String action, Supplier<CompletionStage<Done>> method, Runnable onSuccess) {
        long number = ++calls;
        quietSince = clock.now();
        call = new Call(action, quietSince, onSuccess);
        getContext().pipeToSelf(setup.calls().run(method), (done, failed) -> new TargetAnswered(number, failed));
        return this;
    }

    private Behavior<Command> onAnswer(@Nullable Throwable failed) {
        var answered = requireNonNull(call);
        call = null;
        if (failed == null) {
            answered.onSuccess().run();
            return advance();
        }
        var target = transfer.target instanceof DirectoryFileSet directory ? directory.toString() : "the target";
        var detail = "cannot " + answered.action() + " " + target + ": " + FileSetCalls.describe(failed);
        return fail(Reason.TARGET_FAILED, detail, FileSetCalls.unwrap(failed));
    }

    /** Records a failure. The first one decides the result. */
    private Behavior<Command> fail(Reason reason, String detail, @Nullable Throwable cause) {
        if (failure == null) {
            failure = transfer.failure(reason, detail, cause);
            setup.streamer().tell(new RangeStreamer.Cancel(plan(), detail));
        } else if (cause != null) {
            getContext().getLog().warn("{}: {}", transfer, detail);
            failure.addSuppressed(cause);
        }
        return advance();
    }

    private Behavior<Command> abort(FileStreamingException cause) {
        if (!aborting) {
            aborting = true;
            return callTarget("abort", transfer.target::abort, () -> {});
        }
        if (cause.reason() != Reason.CANCELLED) {
            getContext().getLog().warn("{}", cause.getMessage());
        }
        transfer.fail(cause);
        return Behaviors.stopped();
    }

    private void enter(Step next) {
        step = next;
        publish();
    }

    private void publish() {
        if (!progress().equals(transfer.published())) {
            transfer.publish(progress());
        }
    }

    private FileTransfer.Progress progress() {
        return received.progress(step, retries, resumptions);
    }

    private boolean hasElapsed(Duration duration, Duration since) {
        return clock.now().minus(since).compareTo(duration) >= 0;
    }
}
