package io.ringsim.cli.run;

import io.ringsim.history.RunListener;
import io.ringsim.process.RingInspector;
import io.ringsim.report.Checkpoints;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A listener that compares a replay with the checkpoints of the stored run. It stops the replay after the first
 * checkpoint that differs, or at which the view is complete, so everything that the view shows has been compared.
 */
final class EarlyStop implements RunListener {
    private final Checkpoints stored;
    private final Predicate<Duration> isViewComplete;
    private Optional<String> difference = Optional.empty();
    private boolean isDecided;
    private boolean hasStopped;

    EarlyStop(Checkpoints stored, Predicate<Duration> isViewComplete) {
        this.stored = stored;
        this.isViewComplete = isViewComplete;
    }

    @Override
    public void onRing(RingInspector ring) {
        ring.trace().observeCheckpoints(() -> onCheckpoint(ring));
    }

    private void onCheckpoint(RingInspector ring) {
        long events = ring.trace().events();
        String storedHash = stored.hashes().get(events);
        if (isDecided || storedHash == null) {
            return;
        }
        String hash = Checkpoints.hashOf(ring.trace());
        if (!hash.equals(storedHash)) {
            difference = Optional.of("The replay differs from the run: after " + events + " events, the trace hash was "
                    + storedHash + " and is now " + hash + ".");
        }
        isDecided = difference.isPresent() || isViewComplete.test(ring.now());
    }

    @Override
    public boolean onProgress(Progress progress) {
        hasStopped = isDecided;
        return !hasStopped;
    }

    /** Returns whether this listener has stopped the replay, whose final hash then differs from the stored one. */
    boolean hasStopped() {
        return hasStopped;
    }

    /** Returns a sentence on the first checkpoint that differs, if any. */
    Optional<String> difference() {
        return difference;
    }
}
