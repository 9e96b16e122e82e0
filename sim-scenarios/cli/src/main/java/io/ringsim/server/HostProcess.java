package io.ringsim.server;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import io.ringsim.host.HostParts;
import io.ringsim.host.NodeHooks;
import io.ringsim.host.RingHost;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.disk.HostDirectory;
import io.ringsim.host.internals.GuardedClusterProvider;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * A running host: a clustered actor system with a {@link RingHost}, and its admin server. Each node starts in the order of
 * a Cassandra node, and logs the steps: see {@link io.ringsim.spi.StartupLog}. The admin server is available from the start.
 *
 * <p>On {@link #stop} or SIGTERM, the host drains its nodes, leaves the cluster and terminates. If the cluster downs
 * the host ({@link TerminationReason#DOWNED}), the actor system terminates immediately, and the caller must start a new incarnation.
 */
@RealWorld("runs as an operating system process")
public final class HostProcess implements AutoCloseable {
    /**
     * The time to wait for the actor system to terminate after the nodes have stopped. With TLS, Akka remoting (2.6.21)
     * sometimes waits until a peer terminates too.
     */
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(5);

    /** The reason why a host terminated. */
    public enum TerminationReason {
        /** An operator or a signal stopped the host. */
        STOPPED,
        /** The actor system terminated by itself, for example because the host actor or Akka's transport failed. */
        FAILED,
        /**
         * The other hosts downed this host, because it was unreachable and the ring had no node on it. The host should be
         * restarted.
         */
        DOWNED,
        /** The host should be restarted so that it can join a larger part of the ring. */
        REJOINS
    }

    /** The reason of a shutdown that an operator requested. */
    private enum StopRequested implements CoordinatedShutdown.Reason {
        INSTANCE
    }

    private final HostDirectory directory;
    private final RingHost host;
    private final ActorSystem<RingHost.Command> system;
    private final AdminServer admin;
    private final GcInspector gcInspector;
    /** Completes {@link #TERMINATION_TIMEOUT} after the host and all of its nodes have stopped. */
    private final CompletableFuture<Done> terminationDeadline;

    private HostProcess(
            HostDirectory directory,
            RingHost host,
            ActorSystem<RingHost.Command> system,
            AdminServer admin,
            GcInspector gcInspector,
            CompletableFuture<Done> hostStopped) {
        this.directory = directory;
        this.host = host;
        this.system = system;
        this.admin = admin;
        this.gcInspector = gcInspector;
        this.terminationDeadline = hostStopped.thenCompose(any -> terminationTimeout());
    }

    /**
     * Checks the token file and the directories of a host, as a start does. Changes nothing.
     *
     * @throws IOException if the host could not use one of them
     */
    public static void check(HostConfig config) throws IOException {
        AdminToken.read(config.admin().tokenFile());
        config.checkDirectories();
    }

    /**
     * Starts a host, and runs a check after it has locked its data directory and before it binds any port.
     *
     * @throws IOException if the data directory is locked or belongs to another ring, or if an address cannot be bound
     */
    public static HostProcess start(HostConfig config, Runnable check) throws IOException {
        var token = AdminToken.read(config.admin().tokenFile());
        // The directories are checked before the lock, so that a misplaced or empty first directory is not claimed.
        config.checkDirectories();
        var directory = HostDirectory.acquire(config.settings().directorySettings());
        var gcInspector = GcInspector.create(config.gcLogThreshold(), config.gcWarnThreshold());
        try {
            check.run();
            return startInDirectory(config, directory, token, gcInspector);
        } catch (IOException | RuntimeException failure) {
            gcInspector.close();
            directory.close();
            throw failure;
        }
    }

    /** Starts the actor system and the admin server of a host whose data directory is locked. */
    private static HostProcess startInDirectory(
            HostConfig config, HostDirectory directory, Optional<AdminToken> token, GcInspector gcInspector)
            throws IOException {
        var hostStopped = new CompletableFuture<Done>();
        var unreadable = new CompletableFuture<String>();
        var requests = new RequestMetrics();
        var disks = config.directories().open();
        var guardian = HostParts.of(disks, requests)
                .withGcInspector(gcInspector::start)
                .with(hooksThatComplete(hostStopped, unreadable))
                .hostBehavior(config.settings());
        var system = startSystem(guardian, GuardedClusterProvider.setup(config.akka(), config.internodeTls()));
        var host = RingHost.ofGuardian(
                system, config.settings(), () -> CoordinatedShutdown.get(system).runAll(StopRequested.INSTANCE));

        var _ = unreadable.thenAccept(
                reason -> CoordinatedShutdown.get(system).runAll(new ClusterFormation.Refused(reason)));
        try {
            var admin = AdminServer.start(host, system, config, token, requests);
            HostParts.drainOnShutdown(system);
            return new HostProcess(directory, host, system, admin, gcInspector, hostStopped);
        } catch (IOException failure) {
            system.terminate();
            throw failure;
        }
    }

    /**
     * Returns hooks that complete {@code hostStopped} when the host actor stops. The host is the guardian, so all of its nodes have stopped
     * by then. They complete {@code unreadable} with the reason why no node can start.
     */
    private static NodeHooks hooksThatComplete(
            CompletableFuture<Done> hostStopped, CompletableFuture<String> unreadable) {
        return new NodeHooks() {
            @Override
            public void onUnreadable(String reason) {
                unreadable.complete(reason);
            }

            @Override
            public void onHostStopped() {
                hostStopped.complete(Done.getInstance());
            }
        };
    }

    /**
     * Starts the actor system. Catches all exceptions, because Akka reports a port in use or an invalid setting with
     * various types, including undeclared checked ones such as the {@code TimeoutException} of a bind.
     */
    private static ActorSystem<RingHost.Command> startSystem(Behavior<RingHost.Command> host, ActorSystemSetup akka)
            throws IOException {
        try {
            return ActorSystem.create(host, HostConfig.SYSTEM, akka);
        } catch (Exception failure) {
            throw new IOException("the host cannot start: " + failure.getMessage(), failure);
        }
    }

    /** Returns the host, for callers in the same process. */
    public RingHost host() {
        return host;
    }

    public ActorSystem<RingHost.Command> system() {
        return system;
    }

    /** Returns the address of the admin server. */
    public InetSocketAddress admin() {
        return admin.address();
    }

    /**
     * Blocks until the host has terminated, and releases its data directory.
     *
     * @throws IOException if the host failed, if corrupt files keep its nodes from starting, or if it belongs to a different
     *     ring than the hosts that it joined
     */
    public TerminationReason awaitTermination() throws IOException {
        try {
            var terminated = system.getWhenTerminated().toCompletableFuture();
            CompletableFuture.anyOf(terminated, terminationDeadline).join();
            if (!terminated.isDone()) {
                LoggerFactory.getLogger(HostProcess.class)
                        .info("All nodes have stopped, but Akka is still closing its connections; not waiting for it");
            }
        } catch (CompletionException failure) {
            throw new IOException("the host failed: " + failure.getCause(), failure);
        } finally {
            gcInspector.close();
            admin.close();
            directory.close();
        }
        var refusal = ClusterFormation.refusal(system);
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        return terminationReason(system);
    }

    /** Returns the reason why a host's actor system terminated. */
    @SuppressWarnings("ReferenceEquality")
    static TerminationReason terminationReason(ActorSystem<?> system) {
        var reason = CoordinatedShutdown.get(system).getShutdownReason().orElse(null);
        if (reason instanceof ClusterFormation.Rejoin) {
            return TerminationReason.REJOINS;
        }
        if (reason == StopRequested.INSTANCE || reason == CoordinatedShutdown.jvmExitReason()) {
            return TerminationReason.STOPPED;
        }
        boolean isDowned = CoordinatedShutdown.clusterDowningReason().getClass().isInstance(reason);
        return isDowned ? TerminationReason.DOWNED : TerminationReason.FAILED;
    }

    private static CompletableFuture<Done> terminationTimeout() {
        return new CompletableFuture<Done>()
                .completeOnTimeout(Done.getInstance(), TERMINATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Starts a graceful shutdown: the host drains its nodes, leaves the cluster and terminates. Does not block; use
     * {@link #awaitTermination} to wait.
     */
    public void stop() {
        var _ = host.stop();
    }

    /** Stops the host and blocks until it has terminated. */
    @Override
    public void close() throws IOException {
        stop();
        awaitTermination();
    }
}
