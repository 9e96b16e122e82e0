package io.ringsim.streaming.files;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.Done;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import com.typesafe.config.Config;
import io.ringsim.network.remote.HostNetwork;
import io.ringsim.network.remote.HostNetworkSettings;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.SerializationCheck;
import io.ringsim.streaming.files.FileStreamingException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The Akka extension that copies named sets of files between actor systems. One member {@linkplain #offer offers} a set,
 * and others {@linkplain #fetch fetch} it. Thread-safe, and no method blocks.
 *
 * <pre>{@code
 * void publish(ActorSystem<?> system) {
 *     FileStreaming.get(system).offer("index", FileSet.directory(Path.of("index")));
 * }
 *
 * CompletionStage<FileTransfer.Progress> copy(ActorSystem<?> system, akka.actor.Address publisher) {
 *     var target = FileSet.directory(Path.of("index-copy"));
 *     return FileStreaming.get(system).fetch("index", publisher, target).result();
 * }
 * }</pre>
 *
 * <p>Content travels over Artery in stream sessions, with backpressure and throttling. A corrupt chunk is requested
 * again, and an interrupted transfer resumes after the last byte written.
 *
 * <p>Only the two members of a transfer need the extension. It reads {@code ringsim.file-streaming} from the system's
 * configuration, never changes the cluster's membership, and stops during coordinated shutdown.
 */
public final class FileStreaming implements Extension {
    private static final ExtensionId<FileStreaming> ID = new ExtensionId<>() {
        @Override
        public FileStreaming createExtension(ActorSystem<?> system) {
            return new FileStreaming(system);
        }
    };

    private final ActorSystem<?> system;
    private final FileSetCalls calls;

    /** The transfers that may not have ended, including those of an incarnation that is stopping. */
    private final List<Started> transfers = new ArrayList<>();

    private FileStreamingSettings settings;
    private @Nullable Incarnation running;
    private CompletableFuture<Done> allStopped = completedFuture(Done.done());
    private long incarnationCount;
    private boolean isShuttingDown;

    private record Started(FileTransfer transfer, Incarnation owner) {}

    /** The actors and offers between one start and the next stop. */
    private final class Incarnation {
        final Map<String, FileSet> offers = new ConcurrentSkipListMap<>();
        final Map<NodeId, Address> senders = new ConcurrentSkipListMap<>();
        final CompletableFuture<Done> stopped = new CompletableFuture<>();
        final HostNetwork network;
        final ActorRef<FileStreamingService.Command> service;

        Incarnation(String name) {
            SerializationCheck.exemptRingSim(system);
            network = HostNetwork.create(
                    system, "files", node -> Optional.ofNullable(senders.get(node)), HostNetworkSettings.defaults());
            var behavior = FileStreamingService.create(network, offers, calls, settings, () -> onStopped(this));
            service = system.systemActorOf(behavior, name, Props.empty());
        }
    }

    private FileStreaming(ActorSystem<?> system) {
        this.system = system;
        this.settings = FileStreamingSettings.from(system.settings().config());
        this.calls = new FileSetCalls(system);
        ensureStarted();
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseServiceStop(), "ringsim-file-streaming", this::shutDown);
    }

    /**
     * Returns the extension of an actor system. The first call starts it.
     *
     * @param system an actor system whose provider is {@code cluster} or {@code remote}
     * @return the same instance for every call with this system
     * @throws IllegalArgumentException if Artery is not enabled, or a setting is out of range
     * @throws com.typesafe.config.ConfigException if a configuration key is unknown or has the wrong type
     */
    public static FileStreaming get(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /**
     * Overrides the configured settings, and starts the extension if it is stopped. Idempotent.
     *
     * @param overrides keys of {@code ringsim.file-streaming} without that prefix, such as {@code throughput = 0}
     * @throws IllegalArgumentException if a value is out of range, or the key is {@code dispatcher}
     * @throws com.typesafe.config.ConfigException if a key is unknown or has the wrong type
     * @throws IllegalStateException if sets are offered or being fetched with other settings, or the system is shutting
     *     down
     */
    public synchronized FileStreaming init(Config overrides) {
        if (overrides.root().containsKey("dispatcher")) {
            throw new IllegalArgumentException(
                    "dispatcher cannot be overridden; set it in the configuration of the actor system");
        }
        var newSettings = FileStreamingSettings.from(overrides
                .atPath(FileStreamingSettings.PATH)
                .withFallback(system.settings().config())
                .resolve());
        if (running != null && !newSettings.equals(settings)) {
            if (!running.offers.isEmpty() || !unfinishedTransfers(running).isEmpty()) {
                throw new IllegalStateException(
                        "file streaming is in use with other settings: call init before offer and fetch, or after stop");
            }
            stopRunning();
        }
        settings = newSettings;
        ensureStarted();
        return this;
    }

    /**
     * Lets every system that can reach this one fetch a set. Each fetch lists the set anew. Replaces an earlier offer of
     * the same name, and starts the extension if it is stopped.
     *
     * @param name the name of the set; not blank
     * @throws IllegalArgumentException if the name is blank
     * @throws IllegalStateException if the system is shutting down
     */
    public synchronized void offer(String name, FileSet source) {
        checkName(name);
        ensureStarted().offers.put(name, requireNonNull(source, "source"));
    }

    /**
     * Ends an offer. Transfers that are already receiving content continue, but cannot resume.
     *
     * @return whether the set was offered
     */
    public synchronized boolean withdraw(String name) {
        return running != null && running.offers.remove(name) != null;
    }

    /**
     * Starts to copy a member's set, which <b>replaces all files of the target</b> at once if the transfer succeeds.
     * Starts the extension if it is stopped.
     *
     * @param name the name under which the member offers the set
     * @param member the address of the member, which may be this system's
     * @param target the store for the files; the transfer fails if another transfer is writing to it
     * @throws IllegalArgumentException if the name is blank, or the address has no host and port
     * @throws IllegalStateException if the system is shutting down
     */
    public synchronized FileTransfer fetch(String name, Address member, FileSet target) {
        checkName(name);
        if (member.hasLocalScope()) {
            throw new IllegalArgumentException(member + " has no host and port: use the address of a cluster member");
        }
        var transfer = new FileTransfer(name, member, requireNonNull(target, "target"));
        transfers.removeIf(started -> started.transfer().hasEnded());
        if (transfers.stream().anyMatch(started -> started.transfer().writesTo(target))) {
            transfer.fail(transfer.newFailure(
                    Reason.TARGET_FAILED,
                    "another transfer is writing to the target: wait for its result",
                    /* cause= */ null));
            return transfer;
        }
        var owner = ensureStarted();
        owner.senders.put(FileStreamingService.senderAt(member), member);
        transfers.add(new Started(transfer, owner));
        owner.service.tell(new FileStreamingService.Fetch(transfer));
        return transfer;
    }

    /**
     * Withdraws all offers, cancels this member's transfers and stops the extension's actors. Idempotent. The next
     * {@link #offer}, {@link #fetch} or {@link #init} starts the extension again, and need not wait for the stage.
     *
     * @return a stage that completes when all transfers have ended
     */
    public synchronized CompletionStage<Done> stop() {
        stopRunning();
        return allStopped.copy();
    }

    private static void checkName(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name of a file set must not be blank");
        }
    }

    private synchronized Incarnation ensureStarted() {
        if (isShuttingDown) {
            throw new IllegalStateException("cannot stream files: " + system.name() + " is shutting down");
        }
        if (running == null) {
            incarnationCount++;
            running = new Incarnation("ringsim-file-streaming-" + incarnationCount);
        }
        return running;
    }

    private void stopRunning() {
        var ending = running;
        if (ending != null) {
            running = null;
            ending.service.tell(FileStreamingService.Stop.INSTANCE);
            ending.network.close();
            allStopped = allStopped.thenCompose(done -> ending.stopped);
        }
    }

    private synchronized CompletionStage<Done> shutDown() {
        isShuttingDown = true;
        return stop();
    }

    private synchronized List<FileTransfer> unfinishedTransfers(Incarnation owner) {
        return transfers.stream()
                .filter(started ->
                        started.owner() == owner && !started.transfer().hasEnded())
                .map(Started::transfer)
                .toList();
    }

    /**
     * Fails the unfinished transfers of an incarnation whose actors have stopped. The actors can also stop without a call
     * to {@link #stop}, for example when the system terminates without coordinated shutdown.
     */
    private void onStopped(Incarnation ended) {
        synchronized (this) {
            if (running == ended) {
                running = null;
                ended.network.close();
            }
        }
        for (var transfer : unfinishedTransfers(ended)) {
            transfer.fail(transfer.newFailure(Reason.CANCELLED, FileStreamingService.STOPPED, /* cause= */ null));
        }
        ended.stopped.complete(Done.done());
    }
}
