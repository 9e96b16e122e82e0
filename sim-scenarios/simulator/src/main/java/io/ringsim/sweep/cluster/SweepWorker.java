package io.ringsim.sweep.cluster;

import akka.actor.Address;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.ScenarioRunner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.streaming.channel.SharedSecret;
import io.ringsim.sweep.cluster.SweepMessage.Assignment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/**
 * A process that runs trials for one {@link SweepHost}. It waits for the host to appear, and exits when the host
 * becomes unreachable.
 */
@RealWorld("simulations run in parallel, each on its own real thread")
public final class SweepWorker {
    private static final long PROBE_INTERVAL_MILLIS = 250;
    private static final int PROBE_TIMEOUT_MILLIS = 10_000;

    private final ScenarioRunner runner;
    private final String buildId;
    private final Consumer<String> log;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong trialCount = new AtomicLong();

    /** Completes when the worker must stop: with an error message, or empty for a normal stop. */
    private final CompletableFuture<Optional<String>> termination = new CompletableFuture<>();

    /**
     * Creates a worker without starting it.
     *
     * @param buildId the identifier of this RingSim build
     * @param log receives status messages for the operator; may be called on any thread
     */
    public SweepWorker(ScenarioRunner runner, String buildId, Consumer<String> log) {
        this.runner = runner;
        this.buildId = buildId;
        this.log = log;
    }

    /**
     * Runs trials until the host is gone or {@link #stop} is called. Blocks.
     *
     * @param jobCount the number of parallel trials
     * @return the number of trials run
     * @throws IOException if the address cannot be bound, or the host has a different secret or RingSim build
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback's result is not needed
    public long work(InetSocketAddress ownAddress, InetSocketAddress hostAddress, SharedSecret secret, int jobCount)
            throws IOException {
        var system = SweepSystem.start(
                guardian(SweepSystem.address(hostAddress), jobCount), ownAddress, hostAddress, secret);
        system.getWhenTerminated().thenRun(this::stop);
        awaitHost(hostAddress, secret);
        var problem = termination.join();
        SweepSystem.stop(system);
        threads.shutdown();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        return trialCount.get();
    }

    /** Blocks until the sweep host listens or the worker stops. Stops the worker if the host has another secret. */
    private void awaitHost(InetSocketAddress hostAddress, SharedSecret secret) {
        try {
            while (!termination.isDone() && !isListening(hostAddress, secret)) {
                // Sleeps for the probe interval, ignoring interrupts.
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, PROBE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
            }
        } catch (IOException otherSecret) {
            termination.complete(Optional.of(String.valueOf(otherSecret.getMessage())));
        }
    }

    /**
     * Returns true if a sweep host with this secret listens at the address, and false if nothing responds. The worker
     * probes the host itself, because Akka would retry a failed TLS handshake forever without reporting it.
     *
     * @throws IOException if the process at the address does not know this secret
     */
    private static boolean isListening(InetSocketAddress hostAddress, SharedSecret secret) throws IOException {
        try (var socket = (SSLSocket) secret.context().getSocketFactory().createSocket()) {
            socket.connect(hostAddress, PROBE_TIMEOUT_MILLIS);
            socket.setSoTimeout(PROBE_TIMEOUT_MILLIS);
            socket.startHandshake();
            return true;
        } catch (IOException failed) {
            if (failed instanceof SSLHandshakeException && failed.getCause() instanceof GeneralSecurityException) {
                throw new IOException(
                        "the sweep at " + SweepSystem.formatAddress(SweepSystem.address(hostAddress))
                                + " has a different secret; give the sweep and its workers the same secret",
                        failed);
            }
            return false;
        }
    }

    /** Stops the worker and cancels its running trials. Thread-safe. */
    public void stop() {
        termination.complete(Optional.empty());
    }

    private Behavior<ClusterEvent.ClusterDomainEvent> guardian(Address hostAddress, int jobCount) {
        return Behaviors.setup(context -> {
            Cluster.get(context.getSystem())
                    .subscriptions()
                    .tell(Subscribe.create(context.getSelf(), ClusterEvent.ClusterDomainEvent.class));
            for (int job = 1; job <= jobCount; job++) {
                context.spawn(TrialConsumer.create(hostAddress, this::startTrial), "job-" + job);
            }
            return watching(hostAddress);
        });
    }

    /** Logs when the sweep host is up, and stops the actor system when the host becomes unreachable. */
    private Behavior<ClusterEvent.ClusterDomainEvent> watching(Address hostAddress) {
        return Behaviors.receive(ClusterEvent.ClusterDomainEvent.class)
                .onMessage(
                        ClusterEvent.MemberUp.class, up -> up.member().address().equals(hostAddress), up -> {
                            log.accept("joined the sweep at " + SweepSystem.formatAddress(hostAddress));
                            return Behaviors.same();
                        })
                .onMessage(
                        ClusterEvent.UnreachableMember.class,
                        unreachable -> unreachable.member().address().equals(hostAddress),
                        unreachable -> Behaviors.stopped())
                .onAnyMessage(otherEvent -> Behaviors.same())
                .build();
    }

    /**
     * Starts a trial on another thread. If the host runs another build, stops the worker instead, and returns a stage
     * that never completes.
     */
    private CompletionStage<RunResult> startTrial(Assignment trial) {
        if (!trial.build().equals(buildId)) {
            termination.complete(Optional.of(
                    "the sweep runs build " + trial.build() + " of RingSim, but this worker runs build " + buildId
                            + "; copy the sweep host's ringsim.jar to this machine, and use the same --plugin jars"));
            return new CompletableFuture<>();
        }
        return CompletableFuture.supplyAsync(() -> run(trial), threads)
                .whenComplete((result, failure) -> {
                    if (failure != null) {
                        onTrialFailed(trial, failure);
                    }
                })
                .thenCompose(this::completeUnlessStopped);
    }

    private void onTrialFailed(Assignment trial, Throwable failure) {
        if (failure.getCause() instanceof OutOfMemoryError) {
            termination.complete(Optional.of("seed " + trial.seed()
                    + " ran out of memory; allow a larger heap with RINGSIM_JAVA_OPTS=-Xmx..., or use fewer --jobs"));
        } else {
            log.accept("seed " + trial.seed() + " could not be run here, so the sweep host will run it: "
                    + failure.getMessage());
        }
    }

    private RunResult run(Assignment trial) {
        var scenario = ScenarioReader.read(
                Source.of("the sweep's scenario", trial.scenario()), Path.of("."), List.of(), new Problems());
        return runner.run(scenario, trial.seed(), RunListener.stoppingWhen(termination::isDone));
    }

    /**
     * Counts the trial and returns its result. If the worker has stopped, returns a stage that never completes, so that
     * the cancelled trial stays unconfirmed and is redelivered to another worker.
     */
    private CompletionStage<RunResult> completeUnlessStopped(RunResult result) {
        if (termination.isDone()) {
            return new CompletableFuture<>();
        }
        trialCount.incrementAndGet();
        return CompletableFuture.completedFuture(result);
    }
}
