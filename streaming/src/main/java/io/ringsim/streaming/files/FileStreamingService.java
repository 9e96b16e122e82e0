package io.ringsim.streaming.files;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.network.Network;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.StreamStore;
import io.ringsim.streaming.Streamer;
import io.ringsim.streaming.files.FileStreamingException.Reason;
import java.util.Map;
import java.util.TreeMap;

/**
 * The parent of a member's file streaming actors: one {@link Streamer} that sends from the {@link OfferedSets}, one that
 * receives, and a {@link FileFetch} per transfer. Acts as the receiving streamer's store, and routes content to the
 * fetch that requested it.
 */
final class FileStreamingService extends AbstractBehavior<FileStreamingService.Command> {
    static final String STOPPED = "file streaming was stopped on this member";

    sealed interface Command {}

    record Fetch(FileTransfer transfer) implements Command {}

    /** Cancels all fetches, and stops the service when they have ended. */
    enum Stop implements Command {
        INSTANCE
    }

    private record FromSession(LocalStore.Command command) implements Command {}

    private record FromStreamer(RangeStreamer.Event event) implements Command {}

    private record FetchEnded(String name, FileTransfer transfer) implements Command {}

    private final FileFetch.Setup setup;
    private final Runnable onStopped;
    private final Map<String, ActorRef<FileFetch.Command>> fetches = new TreeMap<>();
    private long spawnCount;
    private boolean isStopping;

    static Behavior<Command> create(
            Network network,
            Map<String, FileSet> offers,
            FileSetCalls calls,
            FileStreamingSettings settings,
            Runnable onStopped) {
        return Behaviors.setup(context -> new FileStreamingService(
                context, spawnStreamers(context, network, offers, calls, settings), onStopped));
    }

    /** Spawns and watches both streamers and the store of the sender. Returns the dependencies of the fetches. */
    private static FileFetch.Setup spawnStreamers(
            ActorContext<Command> context,
            Network network,
            Map<String, FileSet> offers,
            FileSetCalls calls,
            FileStreamingSettings settings) {
        var system = context.getSystem();
        var sessionSettings = settings.forSessions();
        var offeredSets = context.spawn(OfferedSets.create(offers, calls), "offers");
        var senderSetup = new Streamer.Setup(
                senderAt(system.address()), sessionSettings, network, offeredSets, peer -> false, system.ignoreRef());

        var self = new NodeId(system.address() + "/receiver");
        var store = context.messageAdapter(LocalStore.Command.class, FromSession::new);
        var events = context.messageAdapter(RangeStreamer.Event.class, FromStreamer::new);
        var receiverSetup = new Streamer.Setup(self, sessionSettings, network, store, peer -> false, events);
        var receiver = context.spawn(Streamer.create(receiverSetup), "receiver");

        context.watch(offeredSets);
        context.watch(receiver);
        context.watch(context.spawn(Streamer.create(senderSetup), "sender"));
        return new FileFetch.Setup(self, receiver, calls, settings);
    }

    private FileStreamingService(ActorContext<Command> context, FileFetch.Setup setup, Runnable onStopped) {
        super(context);
        this.setup = setup;
        this.onStopped = onStopped;
    }

    /** Returns the name of a member's sending streamer on the network. */
    static NodeId senderAt(Address member) {
        return new NodeId(member.toString());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(FromSession.class, message -> onStoreCommand(message.command()))
                .onMessage(FromStreamer.class, message -> onEvent(message.event()))
                .onMessage(Fetch.class, fetch -> onFetch(fetch.transfer()))
                .onMessage(FetchEnded.class, this::onFetchEnded)
                .onMessageEquals(Stop.INSTANCE, this::onStop)
                .onSignal(PostStop.class, signal -> onPostStop())
                .build();
    }

    private Behavior<Command> onFetch(FileTransfer transfer) {
        var name = "fetch-" + spawnCount++;
        var fetch = getContext().spawn(FileFetch.create(setup, transfer), name);
        getContext().watchWith(fetch, new FetchEnded(name, transfer));
        fetches.put(name, fetch);
        return this;
    }

    /**
     * Handles a command that a receiving session sends to its store. Writes and rewinds go to the fetch. Seal and Commit
     * are only acknowledged, because staged files outlive a session, and the fetch itself commits or aborts the target.
     */
    private Behavior<Command> onStoreCommand(LocalStore.Command command) {
        if (command instanceof StreamStore.Write write) {
            route(write.id().plan(), new FileFetch.ChunkArrived(write));
        } else if (command instanceof StreamStore.Rewind rewind) {
            route(rewind.id().plan(), new FileFetch.CorruptFileEnded(rewind));
        } else if (command instanceof StreamStore.Seal seal) {
            seal.replyTo().tell(new StreamStore.Sealed(seal.sequence()));
        } else if (command instanceof StreamStore.Commit commit) {
            commit.replyTo().tell(new StreamStore.Committed(commit.id(), /* sstables= */ 0));
        } else if (!needsNoAction(command)) {
            return Behaviors.unhandled();
        }
        return this;
    }

    private static boolean needsNoAction(LocalStore.Command command) {
        return command instanceof StreamStore.Expect
                || command instanceof StreamStore.Begin
                || command instanceof StreamStore.Abort
                || command instanceof StreamStore.ReleaseAll;
    }

    private Behavior<Command> onEvent(RangeStreamer.Event event) {
        if (event instanceof RangeStreamer.Finished finished) {
            route(
                    finished.plan(),
                    new FileFetch.SessionEnded(finished.sessions().get(0)));
        }
        return this;
    }

    private void route(String plan, FileFetch.Command command) {
        var fetch = fetches.get(FileFetch.ownerOf(plan));
        if (fetch != null) {
            fetch.tell(command);
        }
    }

    private Behavior<Command> onFetchEnded(FetchEnded ended) {
        fetches.remove(ended.name());
        var transfer = ended.transfer();
        if (!transfer.hasEnded()) {
            transfer.fail(transfer.newFailure(
                    Reason.CANCELLED, "its actor stopped unexpectedly: see the log", /* cause= */ null));
        }
        return isStopping && fetches.isEmpty() ? Behaviors.stopped() : this;
    }

    private Behavior<Command> onStop() {
        isStopping = true;
        fetches.values().forEach(fetch -> fetch.tell(new FileFetch.Cancel(STOPPED)));
        return fetches.isEmpty() ? Behaviors.stopped() : this;
    }

    private Behavior<Command> onPostStop() {
        onStopped.run();
        return this;
    }
}
