package io.ringsim.hardware;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.network.simulated.LatencySampler;
import io.ringsim.resource.Arrivals;
import io.ringsim.resource.ResourceQueue;
import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.setup.ServiceCosts;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.LocalStore.Command;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.StreamStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** The CPU of a simulated node. Reads, writes and stream chunks wait for it before they reach the node's store. */
public final class NodeCpu {
    private record Ready(Command command) implements LocalStore.Extension {}

    /** The CPU time of the rows of a stream, as a multiple of the usual, and the number of threads that share it. */
    public record StreamCost(double rewriteCost, double threads) {}

    private final Function<ReceiveId, StreamCost> streamCosts;
    private final ServiceCosts costs;
    private final LatencySampler requestTime;
    private final double meanRequestTime;
    private final Clock clock;
    private final Randomness random;
    private final ResourceQueue queue;
    private BusyTime busyTime = new BusyTime();
    private double syncProbability;
    private long syncNanos;
    private double sstablesPerRead = 1;

    public NodeCpu(
            ServiceCosts costs,
            LatencySampler requestTime,
            Clock clock,
            Randomness random,
            Function<ReceiveId, StreamCost> streamCosts) {
        this.streamCosts = streamCosts;
        this.costs = costs;
        this.requestTime = requestTime;
        this.meanRequestTime = requestTime.mean();
        this.clock = clock;
        this.random = random;
        this.queue = new ResourceQueue(costs.cores(), costs.cpuNanos(ResourceQueue.SLICE_BYTES), random);
    }

    public ResourceQueue queue() {
        return queue;
    }

    /** Maps 64 random bits to the CPU time of a request, in nanoseconds. */
    public long requestNanos(long bits) {
        return requestTime.sample(bits);
    }

    /** Returns the probability that a write has to wait for the running fsync of other writes. */
    public double syncProbability() {
        return syncProbability;
    }

    /** Returns background requests whose CPU time is a multiple of that of a request. */
    public Arrivals arrivals(double perSecond, double factor) {
        return new Arrivals(perSecond, meanRequestTime * factor, bits -> (long) (requestTime.sample(bits) * factor));
    }

    /** Returns the time since the process started during which a command was waiting for the CPU or using it. */
    public long busyNanos() {
        return busyTime.totalAt(clock.nanos());
    }

    /** Makes writes wait for the running fsync of background writes, as under batch commit log sync. */
    public void awaitSyncsOf(double writesPerSecond, Duration syncTime) {
        syncNanos = syncTime.toNanos();
        // The commit log is idle only after an fsync during which no write arrived.
        double perSync = writesPerSecond * syncNanos / 1e9;
        syncProbability = perSync / (perSync + StrictMath.exp(-perSync));
    }

    public void setSSTablesPerRead(double sstables) {
        sstablesPerRead = sstables;
    }

    public double sstablesPerRead() {
        return sstablesPerRead;
    }

    /** Returns the store of a new process, behind this CPU. Reports each command before the store receives it. */
    public Behavior<Command> running(Behavior<Command> store, Consumer<Command> observer) {
        queue.clear(clock.nanos());
        busyTime = new BusyTime();
        return Behaviors.intercept(() -> new Admission(observer), store);
    }

    /** Delays each command until the CPU has served it. */
    private final class Admission extends BehaviorInterceptor<Command, Command> {
        /** For each stream, the time at which its thread has processed the previous chunk. */
        private final Map<Object, Long> streamThreadFreeAt = new HashMap<>();

        private final Consumer<Command> observer;

        Admission(Consumer<Command> observer) {
            super(Command.class);
            this.observer = observer;
        }

        @Override
        public Behavior<Command> aroundReceive(
                TypedActorContext<Command> context, Command command, ReceiveTarget<Command> store) {
            if (command instanceof Ready ready) {
                return store.apply(context, ready.command());
            }
            observer.accept(command);
            long now = clock.nanos();
            long readyAt = admit(command, now);
            if (readyAt <= now) {
                return store.apply(context, command);
            }

            busyTime.add(now, readyAt);
            var actor = context.asJava();
            actor.scheduleOnce(Duration.ofNanos(readyAt - now), actor.getSelf(), new Ready(command));
            return Behaviors.same();
        }

        /** Queues the CPU work of a command, and returns the time at which the store may receive the command. */
        private long admit(Command command, long now) {
            if (command instanceof StreamStore.Read read && !read.isPaced()) {
                return admitChunk(read.selection(), costs.cpuNanos(read.length()), 1, now);
            } else if (command instanceof StreamStore.Write write && !write.isPaced()) {
                var stream = streamCosts.apply(write.id());
                return admitChunk(
                        write.id(),
                        costs.receiveNanos(write.length(), write.isEntire(), stream.rewriteCost()),
                        stream.threads(),
                        now);
            } else if (command instanceof LocalStore.RowAccess access && !isLocal(access.keyspace())) {
                boolean awaitsSync = command instanceof LocalStore.Apply && random.withProbability(syncProbability);
                double factor = command instanceof LocalStore.Apply ? 1 : ServiceCosts.readCpuFactor(sstablesPerRead);
                return queue.requestOrShed(now, (long) (requestTime.sample(random.nextLong()) * factor))
                        + (awaitsSync ? random.nextLong(syncNanos) : 0);
            }
            return now;
        }

        /** A stream's CPU work overlaps its I/O, so a chunk waits only for the chunk before it. */
        private long admitChunk(Object stream, long cost, double threads, long now) {
            long begin = Math.max(now, streamThreadFreeAt.getOrDefault(stream, now));
            long onOtherThreads = cost - (long) (cost / threads);
            streamThreadFreeAt.put(stream, Math.max(begin + cost, queue.bulk(now, cost)) - onOtherThreads);
            return begin;
        }
    }

    /** Commands for hints, the batchlog and Paxos state must keep their order, so they are never delayed. */
    private static boolean isLocal(String keyspace) {
        return keyspace.equals(LocalStore.HINTS.id().keyspace());
    }
}
