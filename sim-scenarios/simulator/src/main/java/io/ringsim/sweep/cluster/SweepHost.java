package io.ringsim.sweep.cluster;

import akka.actor.typed.ActorSystem;
import io.ringsim.streaming.channel.SharedSecret;
import io.ringsim.sweep.TrialQueue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The coordinator of distributed sweeps. It forms an Akka cluster that a {@link SweepWorker} may join and leave at any
 * time. The results are the same as those of a sweep on one machine.
 */
public final class SweepHost implements AutoCloseable {
    private final AtomicLong workerResultCount = new AtomicLong();
    private final ActorSystem<TrialProducer.Command> system;

    /**
     * Starts listening for workers.
     *
     * @param secret the secret that workers must know
     * @param buildId the identifier of this RingSim build; workers with a different build reject trials
     * @param log receives a message when a worker joins or leaves; may be called on any thread
     * @throws IOException if the address cannot be bound
     */
    public SweepHost(InetSocketAddress address, SharedSecret secret, String buildId, Consumer<String> log)
            throws IOException {
        this.system = SweepSystem.start(
                TrialProducer.create(buildId, log, workerResultCount::incrementAndGet), address, address, secret);
    }

    /** Offers the trials of this queue to the workers, replacing any earlier queue. */
    public void share(TrialQueue queue) {
        system.tell(new TrialProducer.Share(queue));
    }

    /** Returns the number of results that came from workers. */
    public long workerResultCount() {
        return workerResultCount.get();
    }

    @Override
    public void close() {
        SweepSystem.stop(system);
    }
}
