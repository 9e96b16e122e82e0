package io.ringsim.streaming;

import static io.ringsim.streaming.Throttle.INFINITE;

import akka.actor.Cancellable;
import io.ringsim.resource.Capacity;
import io.ringsim.runtime.Clock;
import io.ringsim.storage.StreamableFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The throttles that all sessions of a node share, and the content that waits for them. Thread-safe. */
final class Throttles {
    /**
     * The longest time for which a cut of a limit stops the data channels. Their pieces from before the cut are so large
     * that paying for them at the new rate could time a session out.
     */
    private static final long CHANNEL_WAIT_MAX_NANOS = Duration.ofSeconds(5).toNanos();

    /** A longer wait takes several timers, because Akka's scheduler rejects a delay of many months. */
    private static final long TIMER_MAX_NANOS = Duration.ofDays(1).toNanos();

    private static final int STALL_FACTOR = 10;

    /** Content that waits for its position in each of its throttles. */
    private final class Reservation {
        private final Map<Throttle, Double> positions = new LinkedHashMap<>();
        private final CompletableFuture<@Nullable Void> allowed = new CompletableFuture<>();
        private final BiFunction<Duration, Runnable, Cancellable> scheduler;
        private @Nullable Cancellable timer;

        Reservation(BiFunction<Duration, Runnable, Cancellable> scheduler) {
            this.scheduler = scheduler;
        }

        /** Lets the content pass, or sets its timer for the current rates. */
        void update() {
            synchronized (Throttles.this) {
                if (timer != null) {
                    timer.cancel();
                }
                long wait = 0;
                for (var position : positions.entrySet()) {
                    wait = Math.max(wait, position.getKey().nanosUntil(position.getValue(), clock.nanos()));
                }
                if (wait == 0) {
                    waiting.remove(this);
                    allowed.complete(null);
                } else if (wait != INFINITE) {
                    timer = scheduler.apply(Duration.ofNanos(Math.min(wait, TIMER_MAX_NANOS)), this::update);
                }
            }
        }
    }

    private final Clock clock;
    private final Throttle outbound = new Throttle();
    private final Throttle interDc = new Throttle();
    private final Throttle entireOutbound = new Throttle();
    private final Throttle entireInterDc = new Throttle();

    /** Limits the sum of sections and entire SSTables to the rate of the {@link StreamPolicy}. */
    private final Throttle total = new Throttle();

    private final List<Reservation> waiting = new ArrayList<>();
    private Throughput limits;
    private long policyRate = INFINITE;
    private long stalls;

    /** The time until {@link #countedAt} during which the policy's rate was below the outbound throttle. */
    private long nanosBelowThrottle;

    private long countedAt;
    private boolean servesDataChannels;

    Throttles(StreamingSettings settings, Clock clock) {
        this.clock = clock;
        this.limits = settings.throughput();
        applyRates(INFINITE);
    }

    /** Sets the rate of the policy in bytes per second: 0 for a pause, or {@link Long#MAX_VALUE} for no limit. */
    synchronized void setPolicyRate(long rate) {
        if (rate != policyRate) {
            countTime();
            stalls += rate < lowestRate(/* toOtherDatacenter= */ false) / STALL_FACTOR ? 1 : 0;
            policyRate = rate;
            applyRates(INFINITE);
        }
    }

    synchronized long nanosBelowThrottle() {
        countTime();
        return nanosBelowThrottle;
    }

    private void countTime() {
        long now = clock.nanos();
        if (policyRate < (limits.outbound() == 0 ? INFINITE : limits.outbound())) {
            nanosBelowThrottle += now - countedAt;
        }
        countedAt = now;
    }

    /** Returns how often the policy has cut the rate to less than a tenth. */
    synchronized long stalls() {
        return stalls;
    }

    synchronized boolean isPaused() {
        return policyRate == 0;
    }

    /** Returns the lowest rate that now applies to a peer: 0 in a pause, or {@link Long#MAX_VALUE} if there is no limit. */
    synchronized long lowestRate(boolean toOtherDatacenter) {
        return Math.min(policyRate, limits.lowestLimit(toOtherDatacenter));
    }

    synchronized Throughput limits() {
        return limits;
    }

    synchronized void setLimits(Throughput throughput) {
        countTime();
        limits = throughput;
        applyRates(servesDataChannels ? CHANNEL_WAIT_MAX_NANOS : INFINITE);
    }

    /** Records that the node sends pieces whose size follows the limits. */
    synchronized void onDataChannel() {
        servesDataChannels = true;
    }

    /**
     * Reserves bytes of a file. Returns a future that completes when they may be sent, and that the caller cancels if its
     * session ends. Dependent actions run under the lock of this object, and must not block.
     *
     * @param scheduler runs a task after a delay
     */
    synchronized CompletableFuture<@Nullable Void> reserve(
            StreamableFile file,
            long bytes,
            boolean toOtherDatacenter,
            BiFunction<Duration, Runnable, Cancellable> scheduler) {
        var reservation = new Reservation(scheduler);
        for (var throttle : forFile(file, toOtherDatacenter)) {
            reservation.positions.put(throttle, throttle.reserve(bytes, clock.nanos()));
        }
        waiting.removeIf(other -> other.allowed.isDone());
        waiting.add(reservation);
        reservation.update();
        return reservation.allowed;
    }

    /** Returns the costs of a paced transfer of a file. */
    synchronized List<Capacity.Use> uses(StreamableFile file, boolean toOtherDatacenter, long now) {
        return forFile(file, toOtherDatacenter).stream()
                .map(throttle -> throttle.use(now))
                .toList();
    }

    private List<Throttle> forFile(StreamableFile file, boolean toOtherDatacenter) {
        if (file.isEntire() && limits.entire().isPresent()) {
            return toOtherDatacenter ? List.of(entireOutbound, entireInterDc, total) : List.of(entireOutbound, total);
        }
        return toOtherDatacenter ? List.of(outbound, interDc, total) : List.of(outbound, total);
    }

    private void applyRates(long waitMaxNanos) {
        long now = clock.nanos();
        var entire = limits.entire().orElse(Throughput.UNLIMITED);
        outbound.setRate(rateFor(limits.outbound()), now, waitMaxNanos);
        interDc.setRate(rateFor(limits.interDc()), now, waitMaxNanos);
        entireOutbound.setRate(rateFor(entire.outbound()), now, waitMaxNanos);
        entireInterDc.setRate(rateFor(entire.interDc()), now, waitMaxNanos);
        total.setRate(policyRate, now, waitMaxNanos);
        waiting.removeIf(reservation -> reservation.allowed.isDone());
        List.copyOf(waiting).forEach(Reservation::update);
    }

    /** The policy slows each throttle down, or the throttle would drain in a pause and allow a burst after it. */
    private long rateFor(long limit) {
        return Math.min(policyRate, limit == 0 ? INFINITE : limit);
    }
}
