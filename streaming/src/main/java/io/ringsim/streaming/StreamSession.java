package io.ringsim.streaming;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.TableId;
import io.ringsim.probe.Probe;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.FailureHook;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.SessionRecord.Outcome;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.KeptFile;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Complete;
import io.ringsim.streaming.StreamMessage.Credit;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.FileHeader;
import io.ringsim.streaming.StreamMessage.Listening;
import io.ringsim.streaming.StreamMessage.Received;
import io.ringsim.streaming.StreamMessage.Retry;
import io.ringsim.streaming.StreamMessage.SessionFailed;
import io.ringsim.streaming.StreamMessage.StreamFinished;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamMessage.Terms;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One end of a stream session. The initiator and the follower differ only in how the session starts.
 * <ol>
 *   <li><i>Initialized.</i> The initiator selects the files to send. If it has nothing to send or request, the session
 *       completes without any message. Otherwise it connects, and the first {@link StreamMessage.StreamInit} creates
 *       the follower.
 *   <li><i>Preparing.</i> In the {@link Handshake} of the {@link StreamProtocol}, the ends exchange their requests and
 *       file summaries.
 *   <li><i>Streaming.</i> Each end runs one {@link TransferTask} per outgoing table, which sends {@link File} and
 *       {@link Chunk} messages within the peer's {@link Credit}. It runs one {@link ReceiveTask} per incoming table,
 *       and replies {@link Received} when a file is durable. A corrupt file is requested again with {@link Retry}, as
 *       the {@link StreamPolicy} decides; in profile 4.1 it fails the session.
 *   <li><i>Wait-complete.</i> An end sends {@link Complete} when its tasks are done, and completes once it has both
 *       sent and received that message. In profile 4.1 only the follower sends Complete, and completes without waiting.
 *       Profile 0.6 has no Complete. In these two profiles an end can outlive its peer's session while it commits
 *       files. It then sends no keep-alives, and ignores {@link SessionFailed}.
 * </ol>
 *
 * <p>The session <i>fails</i> if the peer sends {@link SessionFailed}, the connection is lost, a timeout expires, the
 * disk fails, the owner cancels, or the node stops. Only the first outcome counts. The session then releases its
 * SSTable references, discards or {@linkplain Resumption keeps} its uncommitted files, notifies the peer unless the peer reported the failure or is
 * unreachable, and sends {@link Ended} to its owner exactly once. It ignores further messages until the owner stops it.
 */
final class StreamSession implements Handshake.Session {
    sealed interface Command extends DeadLetterSuppression permits StreamMessage, Local {}

    /** A message from the local node, as opposed to the peer. */
    sealed interface Local extends Command {}

    /** The files that the store selected for sending, as in {@link StreamStore.Selected}. */
    record FilesSelected(List<StreamableFile> files, SortedMap<TableId, List<TokenRange>> incomplete)
            implements Local {}

    record KeptListed(StreamStore.Kept kept) implements Local {}

    /** Signals that a kept file has failed its checksums, and that the store has deleted it. */
    record KeptFileDamaged(TableId table, int sequence) implements Local {}

    record ConnectionLost(String reason) implements Local {}

    record Cancel(String reason) implements Local {}

    /** Reports the offset that an outgoing or incoming file has reached. */
    record FileProgressed(Direction direction, TableId table, int sequence, long position) implements Local {}

    /** Signals that all content of an incoming file has been written. */
    record FileArrived(TableId table, int sequence, FileHeader header) implements Local {}

    /**
     * Signals that an incoming file is complete but corrupt.
     *
     * @param validBytes the number of leading bytes that are valid and were kept
     */
    record FileCorrupt(TableId table, int sequence, String description, long validBytes) implements Local {}

    /** Signals that content could not be read, written or parsed. */
    record ContentFailed(FailureCause cause, String reason) implements Local {
        ContentFailed(String reason) {
            this(FailureCause.OTHER, reason);
        }

        /** Returns the signal for a failure of the store during an action, such as {@code read}. */
        static ContentFailed cannot(String action, StreamStore.IoFailed failure) {
            return new ContentFailed(failure.cause(), "cannot " + action + ": " + failure.reason());
        }
    }

    /** Signals a protocol violation by the peer. */
    record ProtocolViolated(String description) implements Local {}

    /** Signals that the peer has acknowledged a file as durable. */
    record FileSent(TableId table, int sequence) implements Local {}

    /** Signals that an incoming file is durable on the local disk. */
    record FileReceived(TableId table, int sequence) implements Local {}

    record TableSent(TableId table) implements Local {}

    record TableReceived(TableId table) implements Local {}

    /** Signals that the delay of a retry has passed. */
    record RetryDue(StreamMessage request) implements Local {}

    /** Signals that the policy is due to choose the node's rate. */
    enum RateDue implements Local {
        INSTANCE
    }

    /** The answer of the policy, as the step of the session that applies it. */
    record PolicyAnswered(Supplier<Behavior<Command>> nextStep) implements Local {}

    /** Signals that the time for the policy's next answer has passed, unless the count has grown since. */
    record PolicyOverdue(int answerCount) implements Local {}

    /** Signals that the timeouts are due for a check. */
    enum Tick implements Local {
        /** The periodic check, which also sends a keep-alive. */
        INSTANCE,
        /** The check at the time at which a timeout would expire. */
        EXPIRY
    }

    /** A message from a session to its owner. */
    sealed interface Report extends Streamer.Message {}

    record EventOccurred(SessionId session, RangeStreamer.Event event) implements Report {}

    /** The outcome of a session. Sent exactly once. */
    record Ended(SessionId session, SessionEnded event) implements Report {}

    /**
     * The dependencies and settings of a session.
     *
     * @param isOwned tests whether this node owns the ranges or has them pending, and may therefore send or receive them
     * @param stepObserver receives the state changes and task results of this end
     * @param ringVersion returns the version of the newest ring that the node knows
     */
    record Setup(
            SessionId id,
            SessionWire wire,
            String operation,
            StreamingSettings settings,
            NodePolicy policy,
            Clock clock,
            ActorRef<LocalStore.Command> store,
            SessionContent.Factory contentFactory,
            Predicate<KeyspaceRanges> isOwned,
            ActorRef<? super Report> owner,
            BiConsumer<SessionStep, SessionRecorder> stepObserver,
            IntSupplier ringVersion) {
        NodeId peer() {
            return wire.peer();
        }

        ReceiveId.Session receiving() {
            return id.receivingFrom(peer());
        }

        boolean isRepair() {
            return operation.equals(RangeStreamer.REPAIR);
        }

        /** Returns the given ranges that this node neither owns nor has pending. */
        List<KeyspaceRanges> unownedRanges(List<KeyspaceRanges> ranges) {
            return ranges.stream().filter(isOwned.negate()).toList();
        }
    }

    private final ActorContext<Command> context;
    private final Setup setup;
    private final List<KeyspaceRanges> requests;
    private final SessionContent content;
    private final SessionLifecycle lifecycle;
    private final PolicyCalls policyCalls;
    private final SessionRecorder recorder;
    private final Resumption resumption;
    private final Handshake handshake;
    private final boolean isInitiator;
    /** The id under which the store holds references to the outgoing SSTables. */
    private final String selectionId;

    /** Whether this end receives from a peer that lacks data in the requested ranges. */
    private boolean acceptsIncomplete;

    /** The files to send, in the policy's order, of the tables whose transfer tasks have not begun. */
    private final SortedMap<TableId, List<StreamableFile>> unsent = new TreeMap<>();

    private StreamSession(
            ActorContext<Command> context,
            Setup setup,
            boolean isInitiator,
            List<KeyspaceRanges> requests,
            List<Transfer> transfers) {
        this.context = context;
        this.isInitiator = isInitiator;
        this.setup = setup;
        this.recorder = setup.wire().recorder();
        this.requests = requests;
        this.selectionId = setup.id().selectionFor(setup.peer());
        this.content = setup.contentFactory().open(context, setup.id(), setup.wire(), selectionId);
        this.lifecycle = new SessionLifecycle(context, setup, transfers, content, selectionId);
        this.resumption = new Resumption(context, setup);
        this.policyCalls = new PolicyCalls(context, setup, lifecycle);
        lifecycle.report(SessionStep.Type.INITIALIZED, isInitiator ? "initiator" : "follower");
        if (!requests.isEmpty()) {
            // Notify the store now, and not when the peer's Prepare arrives, because by then the peer has already
            // selected its files.
            setup.store().tell(new StreamStore.Expect(setup.receiving()));
        }
        this.handshake = switch (protocol()) {
            case V0_6 -> new InitiateHandshake(setup, lifecycle, this);
            case V2_1 -> new PrepareHandshake(setup, lifecycle, this, resumption);
            case V4_1 -> new SynAckHandshake(setup, lifecycle, this);
        };
    }

    /** Creates the initiator of one session of a plan. */
    static Behavior<Command> initiate(
            Setup setup, StreamPlan.Session plan, RangeStreamer.Stream stream, Succession earlier) {
        return withTicks(setup, context -> {
            var session = new StreamSession(context, setup, /* isInitiator= */ true, plan.requests(), plan.transfers());
            session.acceptsIncomplete = stream.acceptsIncomplete();
            if (setup.settings().resumesStreams()) {
                var terms = new Terms(
                        stream.ringVersion().orElse(0), earlier.sentRetries(), plan.offers(), stream.tables());
                session.resumption.accept(terms, earlier.receivedRetries());
            }
            return plan.offers().isEmpty()
                    ? session.connect(List.of())
                    : session.selectOffers(plan.offers(), stream.snapshot(), stream.tables());
        });
    }

    /** Creates the follower of a session, in response to the initiator's opening message. */
    static Behavior<Command> follow(Setup setup) {
        return withTicks(
                setup,
                context -> new StreamSession(context, setup, /* isInitiator= */ false, List.of(), List.of())
                        .handshake.follow());
    }

    private static Behavior<Command> withTicks(
            Setup setup, java.util.function.Function<ActorContext<Command>, Behavior<Command>> initialState) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(
                    Tick.INSTANCE, setup.settings().timeouts().effectivePeriod());
            return initialState.apply(context);
        }));
    }

    private Behavior<Command> selectOffers(
            List<KeyspaceRanges> offers, Optional<Snapshots.Stored> snapshot, List<TableId> tables) {
        select(offers, snapshot, tables);
        return selecting();
    }

    /** Waits for the store to select the files that the initiator will send. */
    private Behavior<Command> selecting() {
        return lifecycle
                .unconnected("selecting files")
                .onMessage(FilesSelected.class, selected -> connect(lifecycle.onSelected(selected)))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "selecting files"))
                .build();
    }

    private Behavior<Command> connect(List<StreamableFile> files) {
        lifecycle.recordProgress();
        if (resumption.isOutdated()) {
            return lifecycle.rejectOutdated();
        }
        var offered = lifecycle.summaries(files);
        if (offered.stream().anyMatch(Summary::isIncomplete)) {
            return lifecycle.rejectIncomplete(setup.wire().self(), offered);
        }
        return files.isEmpty() && requests.isEmpty() ? lifecycle.complete() : handshake.initiate(requests, files);
    }

    @Override
    public Behavior<Command> stream(List<StreamableFile> files, List<Summary> incoming) {
        if (!acceptsIncomplete && incoming.stream().anyMatch(Summary::isIncomplete)) {
            return lifecycle.rejectIncomplete(setup.peer(), incoming);
        }
        if (resumption.isOutdated()) {
            return lifecycle.rejectOutdated();
        } else if (!resumption.holdsAllReused(incoming)) {
            return lifecycle.fail(setup.peer() + " left out a file or a table that this node has not listed");
        }
        lifecycle.enter(State.STREAMING);
        var outgoing = resumption.planOf(files);
        lifecycle.recordTotals(outgoing.annotate(OpenTasks.summaries(files)), incoming, resumption.committed());
        resumption.deleteUnselected(incoming);
        Probe.COMMITTED_TABLE_SKIPPED.reachIf(!outgoing.skipped().isEmpty());
        outgoing.skipped()
                .forEach(
                        file -> setup.store().tell(new StreamStore.Release(selectionId, file.table(), file.sstable())));
        var tasks = spawnTasks(outgoing, incoming);
        if (!outgoing.fresh().isEmpty()) {
            policyCalls.ask(() -> order(outgoing.fresh()), ordered -> onOrdered(ordered, tasks));
        }
        lifecycle.reportPrepared();
        return advance(tasks, /* hasPeerCompleted= */ false);
    }

    private SortedMap<TableId, List<StreamableFile>> order(SortedMap<TableId, List<StreamableFile>> outgoing) {
        var ordered = new TreeMap<>(outgoing);
        ordered.replaceAll(
                (table, files) -> files.isEmpty() ? files : setup.policy().order(files, recorder.record()));
        return ordered;
    }

    /** Starts to send, after a policy plug-in has chosen the first rate. */
    private Behavior<Command> onOrdered(SortedMap<TableId, List<StreamableFile>> ordered, OpenTasks tasks) {
        unsent.putAll(ordered);
        return setup.settings().hasPolicyPlugin() ? updateRate(() -> startSenders(tasks)) : startSenders(tasks);
    }

    /** Starts the transfer tasks that wait, or only the next one if the protocol sends one file at a time. */
    private Behavior<Command> startSenders(OpenTasks tasks) {
        while (!unsent.isEmpty()) {
            var table = unsent.pollFirstEntry();
            tasks.tellSender(table.getKey(), new TransferTask.Begin(table.getValue()));
            if (protocol().sendsOneByOne()) {
                break;
            }
        }
        return Behaviors.same();
    }

    /** Spawns one task per table and direction. The store is prepared before the peer gets any credit. */
    private OpenTasks spawnTasks(SendPlan outgoing, List<Summary> incoming) {
        var tasks = OpenTasks.NONE;
        for (var summary : incoming) {
            if (summary.needsCommit()) {
                tasks = tasks.withReceiver(
                        summary.table(),
                        spawnReceiver(summary, tasks.receiving().size()));
            }
        }
        var withFiles = incoming.stream()
                .filter(summary -> summary.needsCommit() && summary.files() > 0)
                .map(Summary::table)
                .toList();
        content.begin(List.copyOf(outgoing.fresh().keySet()), withFiles);
        for (var table : outgoing.fresh().keySet()) {
            tasks = tasks.withSender(
                    table,
                    spawnSender(table, outgoing.reusedOf(table), tasks.sending().size()));
        }
        return tasks;
    }

    private ActorRef<ReceiveTask.Command> spawnReceiver(Summary summary, int taskIndex) {
        var id = new ReceiveId(setup.receiving(), summary.table());
        var self = context.getSelf();
        var action = "receive on " + setup.wire().self();
        Consumer<StreamStore.IoFailed> onRejected = failure -> self.tell(ContentFailed.cannot(action, failure));
        var kept = resumption.reusedOf(summary);
        long stored = summary.stored()
                - kept.stream().mapToLong(KeptFile::storedBytes).sum();
        setup.store()
                .tell(new StreamStore.Begin(id, summary.bytes(), stored, Optional.of(onRejected), summary.reused()));
        var reused = kept.stream()
                .map(file -> new ReusedFile(file.file(), file.validBytes()))
                .toList();
        lifecycle.recordReused(Direction.RECEIVED, reused);
        var task = ReceiveTask.create(id, summary, reused, setup.store(), context.getSelf());
        return spawn(ReceiveTask.Command.class, task, "receive-" + taskIndex);
    }

    private ActorRef<TransferTask.Command> spawnSender(TableId table, List<ReusedFile> reused, int taskIndex) {
        lifecycle.recordReused(Direction.SENT, reused);
        var queue = content.queueFor(table);
        var task = TransferTask.create(
                table, reused, protocol().sendsOneByOne(), queue, setup.store(), selectionId, context.getSelf());
        return spawn(TransferTask.Command.class, task, "transfer-" + taskIndex);
    }

    /** Spawns a task whose exception fails the session. */
    private <T> ActorRef<T> spawn(Class<T> messages, Behavior<T> task, String name) {
        var self = context.getSelf();
        return context.spawn(FailureHook.around(messages, task, reason -> self.tell(new ContentFailed(reason))), name);
    }

    /** Keeps streaming if tasks remain; otherwise starts the completion exchange. */
    private Behavior<Command> advance(OpenTasks tasks, boolean hasPeerCompleted) {
        if (!tasks.isDone()) {
            return awaitingTasks(tasks, hasPeerCompleted);
        }
        if (protocol().sendsComplete(isInitiator)) {
            setup.wire().send(new Complete(setup.id()));
        }
        return hasPeerCompleted || !protocol().awaitsComplete(isInitiator)
                ? lifecycle.complete()
                : waitComplete(tasks, /* hasPeerCompleted= */ false);
    }

    private StreamProtocol protocol() {
        return setup.settings().protocol();
    }

    /** The streaming state: waits for the local tasks and for the peer's Complete. */
    private Behavior<Command> streaming(OpenTasks tasks) {
        return transferHandlers(tasks, /* hasPeerCompleted= */ false)
                .onMessage(
                        Complete.class,
                        complete -> protocol().awaitsComplete(isInitiator),
                        lifecycle.fromPeer(complete -> advance(tasks, /* hasPeerCompleted= */ true)))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "streaming"))
                .build();
    }

    /**
     * The wait-complete state: waits for the peer's Complete or, if that has arrived, for the remaining local tasks.
     */
    private Behavior<Command> waitComplete(OpenTasks tasks, boolean hasPeerCompleted) {
        lifecycle.enter(State.WAIT_COMPLETE);
        return transferHandlers(tasks, hasPeerCompleted)
                .onMessage(
                        Complete.class,
                        complete -> !hasPeerCompleted,
                        lifecycle.fromPeer(complete -> lifecycle.complete()))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "completing"))
                .build();
    }

    /** Returns the handlers for file transfer, shared by the streaming and wait-complete states. */
    private BehaviorBuilder<Command> transferHandlers(OpenTasks tasks, boolean hasPeerCompleted) {
        var builder = Behaviors.receive(Command.class)
                .onMessage(Chunk.class, chunk -> tasks.isReceiving(chunk.table()), this::onChunkOrCredit)
                .onMessage(Credit.class, this::onChunkOrCredit)
                .onMessage(Listening.class, lifecycle.fromPeer(this::onContent))
                .onMessage(
                        File.class, fileStart -> tasks.isReceiving(fileStart.table()), lifecycle.fromPeer(this::onFile))
                .onMessage(
                        Received.class,
                        received -> tasks.isSending(received.table()),
                        lifecycle.fromPeer(received -> onReceived(received, tasks)))
                .onMessage(
                        Retry.class,
                        retry -> protocol().supportsRetries() && tasks.isSending(retry.table()),
                        lifecycle.fromPeer(retry -> onRetry(retry, tasks)))
                .onMessage(
                        StreamFinished.class,
                        finished -> protocol() == StreamProtocol.V0_6 && tasks.isSending(finished.table()),
                        lifecycle.fromPeer(finished -> onFinished(finished, tasks)))
                .onMessage(FileProgressed.class, this::onFileProgressed)
                .onMessage(FileArrived.class, arrived -> onFileArrived(arrived, tasks))
                .onMessage(FileCorrupt.class, this::onFileCorrupt)
                .onMessage(KeptFileDamaged.class, this::onKeptFileDamaged)
                .onMessage(RetryDue.class, this::onRetryDue)
                .onMessageEquals(RateDue.INSTANCE, this::onRateDue)
                .onMessage(PolicyAnswered.class, policyCalls::onAnswered)
                .onMessage(PolicyOverdue.class, policyCalls::onOverdue)
                .onMessage(FileSent.class, this::onFileSent)
                .onMessage(FileReceived.class, received -> onFileReceived(received, tasks, hasPeerCompleted))
                .onMessage(TableSent.class, sent -> onTableSent(sent.table(), tasks, hasPeerCompleted))
                .onMessage(TableReceived.class, received -> onTableReceived(received.table(), tasks, hasPeerCompleted));
        return mayPeerHaveCompleted(tasks, hasPeerCompleted)
                ? lifecycle.committing(builder)
                : lifecycle.withCommonHandlers(builder);
    }

    /**
     * Returns whether the peer's end of the session may have ended while this end still commits files. In profile 0.6,
     * the peer ends once all files in both directions are acknowledged. In profile 4.1, the follower ends as soon as it
     * has sent Complete. In profile 2.1, the peer always waits for this end's Complete.
     */
    private boolean mayPeerHaveCompleted(OpenTasks tasks, boolean hasPeerCompleted) {
        if (protocol() != StreamProtocol.V0_6) {
            return hasPeerCompleted && !protocol().sendsComplete(isInitiator);
        }
        var received = recorder.side(Direction.RECEIVED);
        return tasks.sending().isEmpty() && received.durableFiles() == received.totalFiles();
    }

    private Behavior<Command> onTableSent(TableId table, OpenTasks tasks, boolean hasPeerCompleted) {
        lifecycle.report(SessionStep.Type.TRANSFER_TASK_COMPLETE, table + ": all files are acknowledged");
        content.onTableDone(table);
        OpenTasks remaining = tasks.withoutSender(table);
        startSenders(remaining);
        return advance(remaining, hasPeerCompleted);
    }

    private Behavior<Command> onTableReceived(TableId table, OpenTasks tasks, boolean hasPeerCompleted) {
        recorder.update(Direction.RECEIVED, side -> Sides.withVisible(side, table));
        lifecycle.report(SessionStep.Type.RECEIVE_TASK_COMPLETE, table + ": the new SSTables are live");
        content.onTableDone(table);
        return advance(tasks.withoutReceiver(table), hasPeerCompleted);
    }

    private Behavior<Command> onChunkOrCredit(StreamMessage message) {
        lifecycle.recordProgress();
        return onContent(message);
    }

    private Behavior<Command> onContent(StreamMessage message) {
        content.onMessage(message);
        return Behaviors.same();
    }

    private Behavior<Command> onFile(File fileStart) {
        var unowned = unownedRanges(fileStart.table(), fileStart.header());
        return unowned.isEmpty()
                ? onContent(fileStart)
                : lifecycle.rejectUnowned("a file of " + fileStart.table(), unowned);
    }

    private List<KeyspaceRanges> unownedRanges(TableId table, FileHeader header) {
        return setup.unownedRanges(List.of(new KeyspaceRanges(table.keyspace(), header.sections())));
    }

    private Behavior<Command> onFinished(StreamFinished finished, OpenTasks tasks) {
        return finished.again()
                ? onRetry(
                        new Retry(finished.session(), finished.table(), finished.sequence(), finished.offset()), tasks)
                : onReceived(new Received(finished.session(), finished.table(), finished.sequence()), tasks);
    }

    private Behavior<Command> onReceived(Received received, OpenTasks tasks) {
        tasks.tellSender(received.table(), new TransferTask.Acknowledge(received.sequence()));
        return Behaviors.same();
    }

    private Behavior<Command> onRetry(Retry retry, OpenTasks tasks) {
        recorder.onOutcome(Direction.SENT, retry.table(), retry.sequence(), Outcome.RETRY_REQUESTED);
        tasks.tellSender(retry.table(), new TransferTask.SendAgain(retry.sequence(), retry.offset()));
        return Behaviors.same();
    }

    private Behavior<Command> onFileProgressed(FileProgressed file) {
        recorder.update(
                file.direction(), side -> Sides.withPosition(side, file.table(), file.sequence(), file.position()));
        lifecycle.reportProgress(file.direction(), file.table(), file.sequence());
        return Behaviors.same();
    }

    private Behavior<Command> onFileArrived(FileArrived arrived, OpenTasks tasks) {
        var unowned = unownedRanges(arrived.table(), arrived.header());
        if (!unowned.isEmpty()) {
            return lifecycle.rejectUnowned("a file of " + arrived.table(), unowned);
        }
        tasks.tellReceiver(arrived.table(), new ReceiveTask.Arrived(arrived.sequence(), arrived.header()));
        return Behaviors.same();
    }

    private Behavior<Command> onFileCorrupt(FileCorrupt corrupt) {
        recorder.onOutcome(Direction.RECEIVED, corrupt.table(), corrupt.sequence(), Outcome.CORRUPT);
        lifecycle.report(SessionStep.Type.FILE_CORRUPT, corrupt.table() + " file " + corrupt.sequence());
        if (!protocol().supportsRetries()) {
            var reason =
                    "file " + corrupt.sequence() + " of " + corrupt.table() + " is corrupt: " + corrupt.description();
            return lifecycle.fail(FailureCause.CORRUPT_TRANSFER, reason);
        }
        return policyCalls.ask(
                () -> setup.policy().onDamagedFile(corrupt, resumption.withInheritedRetries(recorder.record())),
                response -> respond(corrupt, response));
    }

    /** Asks for the whole file. The policy has no say, because no transfer has failed. */
    private Behavior<Command> onKeptFileDamaged(KeptFileDamaged file) {
        recorder.onOutcome(Direction.RECEIVED, file.table(), file.sequence(), Outcome.RETRY_REQUESTED);
        lifecycle.recordProgress();
        setup.wire().send(new Retry(setup.id(), file.table(), file.sequence(), /* offset= */ 0));
        return Behaviors.same();
    }

    private Behavior<Command> respond(FileCorrupt corrupt, StreamPolicy.Response response) {
        if (response.failure().isPresent()) {
            return giveUp(corrupt, response.failure().get());
        }
        recorder.onOutcome(Direction.RECEIVED, corrupt.table(), corrupt.sequence(), Outcome.RETRY_REQUESTED);
        long offset = response.resumes() ? corrupt.validBytes() : 0;
        var retry = new RetryDue(protocol().newRetryRequest(setup.id(), corrupt.table(), corrupt.sequence(), offset));
        if (response.delay().isZero()) {
            return onRetryDue(retry);
        }
        lifecycle.recordProgress(); // the end of a damaged file is not reported as progress
        context.scheduleOnce(response.delay(), context.getSelf(), retry);
        return Behaviors.same();
    }

    private Behavior<Command> giveUp(FileCorrupt corrupt, String reason) {
        var file = "file " + corrupt.sequence() + " of " + corrupt.table();
        var plugin = setup.settings().policy();
        return plugin.isPresent()
                ? lifecycle.failByPolicy(
                        FailureCause.CORRUPT_TRANSFER, plugin.get() + " gave up on the corrupt " + file + ": " + reason)
                : lifecycle.fail(
                        FailureCause.CORRUPT_TRANSFER,
                        "too many retries: " + file + " is corrupt (" + corrupt.description() + "); " + reason);
    }

    private Behavior<Command> onRetryDue(RetryDue retry) {
        setup.wire().send(retry.request());
        return Behaviors.same();
    }

    private Behavior<Command> onRateDue() {
        var sent = recorder.side(Direction.SENT);
        if (sent.durableFiles() < sent.totalFiles()) {
            return updateRate(Behaviors::same);
        }
        lifecycle.setPaused(false);
        return Behaviors.same();
    }

    /** Lets a policy plug-in choose the node's rate, now and periodically, while this end has files to send. */
    private Behavior<Command> updateRate(Supplier<Behavior<Command>> nextStep) {
        return policyCalls.ask(() -> setup.policy().maybeUpdateRate(recorder), interval -> {
            context.scheduleOnce(interval, context.getSelf(), RateDue.INSTANCE);
            lifecycle.setPaused(setup.policy().isPaused());
            return nextStep.get();
        });
    }

    private Behavior<Command> onFileSent(FileSent file) {
        recorder.onOutcome(Direction.SENT, file.table(), file.sequence(), Outcome.DURABLE);
        lifecycle.reportProgress(Direction.SENT, file.table(), file.sequence());
        return Behaviors.same();
    }

    private Behavior<Command> onFileReceived(FileReceived file, OpenTasks tasks, boolean hasPeerCompleted) {
        recorder.onOutcome(Direction.RECEIVED, file.table(), file.sequence(), Outcome.DURABLE);
        setup.wire().send(protocol().newAcknowledgement(setup.id(), file.table(), file.sequence()));
        lifecycle.reportProgress(Direction.RECEIVED, file.table(), file.sequence());
        // After the last acknowledgement, the peer may end its session, which needs other handlers.
        return awaitingTasks(tasks, hasPeerCompleted);
    }

    /** Returns the state for a session that still has unfinished tasks. */
    private Behavior<Command> awaitingTasks(OpenTasks tasks, boolean hasPeerCompleted) {
        return hasPeerCompleted ? waitComplete(tasks, hasPeerCompleted) : streaming(tasks);
    }

    @Override
    public void select(List<KeyspaceRanges> ranges) {
        select(ranges, Optional.empty(), List.of());
    }

    private void select(List<KeyspaceRanges> ranges, Optional<Snapshots.Stored> snapshot, List<TableId> tables) {
        recorder.setSelectingFiles(true);
        var replyTo = context.messageAdapter(StreamStore.SelectOutcome.class, StreamSession::fromSelectOutcome);
        Optional<NodeId> repairPeer = setup.isRepair() ? Optional.of(setup.peer()) : Optional.empty();
        boolean keepsLevels = setup.settings().levelKeepingOperations().contains(setup.operation());
        setup.store()
                .tell(new StreamStore.Select(selectionId, ranges, snapshot, repairPeer, tables, keepsLevels, replyTo));
    }

    private static Command fromSelectOutcome(StreamStore.SelectOutcome outcome) {
        return outcome instanceof StreamStore.Selected selected
                ? new FilesSelected(selected.files(), selected.incomplete())
                : ContentFailed.cannot("select files", (StreamStore.IoFailed) outcome);
    }
}
