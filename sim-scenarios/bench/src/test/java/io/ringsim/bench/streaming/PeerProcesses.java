package io.ringsim.bench.streaming;

import akka.actor.Address;
import io.ringsim.ring.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Supplies peer processes one at a time. Starting a process takes seconds, so the next one starts while the current one
 * is in use.
 */
final class PeerProcesses implements AutoCloseable {
    /** JVM options for a fast start. */
    private static final List<String> JAVA = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private final PeerProcess.Settings settings;
    private int left;
    private Optional<CompletableFuture<PeerProcess>> spare = Optional.empty();
    private volatile Optional<PeerProcess> current = Optional.empty();
    private Optional<Address> home = Optional.empty();

    /** Only the first {@code count} processes are started in advance. */
    PeerProcesses(int count, long outbound, Duration timeout) {
        this.settings = new PeerProcess.Settings(JAVA, outbound, timeout);
        this.left = count;
    }

    /** Sets the address of the host that uses the peer processes. */
    void at(Address address) {
        home = Optional.of(address);
        spare = Optional.of(start());
    }

    private CompletableFuture<PeerProcess> start() {
        left--;
        var address = home.orElseThrow();
        return CompletableFuture.supplyAsync(() -> PeerProcess.start(address, settings));
    }

    /** Returns the address of the host of the remote nodes. */
    Optional<Address> hostOf(NodeId node) {
        return current.map(PeerProcess::address);
    }

    /** Stops the current process and switches to the next one. */
    PeerProcess next() {
        current.ifPresent(PeerProcess::close);
        var next = spare.orElseGet(this::start).join();
        current = Optional.of(next);
        spare = left > 0 ? Optional.of(start()) : Optional.empty();
        return next;
    }

    /** Switches to the next process, and starts a node on the given directory in it. */
    PeerProcess next(Path directory) {
        var next = next();
        next.startNode(directory);
        return next;
    }

    @Override
    public void close() {
        current.ifPresent(PeerProcess::close);
        spare.ifPresent(process -> process.thenAccept(PeerProcess::close)
                .exceptionally(none -> null)
                .join());
    }
}
