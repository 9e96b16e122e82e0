package io.ringsim.storage.disk;

import io.ringsim.runtime.Randomness;
import java.util.Optional;

/**
 * The faults of a {@link SimulatedDisk}. Fault injection changes them between two steps of a run. An operation is given
 * as the number that {@link SimulatedDisk#operations} reaches with it, so the first is 1.
 */
public final class SimulatedFaults {
    private static final long NEVER = Long.MAX_VALUE;

    private Optional<Randomness> shortReads = Optional.empty();
    private Optional<Randomness> hang = Optional.empty();
    private int changesLeft;
    private long powerLossAt = NEVER;
    private long noSpaceFrom = NEVER;
    private boolean lyingForces;
    private boolean failingForces;
    private boolean readOnly;
    private boolean stuck;
    private double slowdown = 1;

    /** Every read that may read less than it is asked for does so, by chance. */
    public void shortReads(Randomness chance) {
        shortReads = Optional.of(chance);
    }

    /** The power goes at that operation, which may be half done; see {@link SimulatedDisk#crash}. */
    public void failAt(long operation) {
        powerLossAt = operation;
    }

    /**
     * The disk hangs once it has created, renamed or deleted a file or synced a directory so many more times, also after a crash.
     * Nothing that it does from then on ends or outlasts the next crash. Whoever uses it sees no error.
     *
     * @param chance decides what is left of what was not safe by then
     * @return calls it off, unless it hangs already
     */
    public Runnable hangAfter(int changes, Randomness chance) {
        hang = Optional.of(chance);
        changesLeft = changes;
        return () -> hang = Optional.empty();
    }

    /** The disk is full for all operations from that one on. */
    public void noSpaceFrom(long operation) {
        noSpaceFrom = operation;
    }

    /** There is space again, as far as the capacity goes. */
    public void spaceAgain() {
        noSpaceFrom = NEVER;
    }

    /** Whether forces report success and make nothing safe. */
    public void lyingForces(boolean lie) {
        lyingForces = lie;
    }

    /** Whether forces fail, as on a device that lost what the system had buffered for it. */
    public void failingForces(boolean fail) {
        failingForces = fail;
    }

    /** Whether every change fails, as on a file system that was remounted read-only. */
    public void readOnly(boolean broken) {
        readOnly = broken;
    }

    /** Every operation costs {@code factor} times as much; 1 heals. */
    public void slowDown(double factor) {
        if (!(factor > 0)) {
            throw new IllegalArgumentException("a disk is slowed down by a positive factor, not " + factor);
        }
        slowdown = factor;
    }

    /** Whether operations never end: each costs {@link Long#MAX_VALUE}. */
    public void stuck(boolean stuck) {
        this.stuck = stuck;
    }

    boolean isDownAt(long operation) {
        return operation >= powerLossAt;
    }

    void namesChanged() {
        changesLeft = Math.max(0, changesLeft - 1);
    }

    /** The chance of a hang that is due; it is returned once. */
    Optional<Randomness> takeHang() {
        if (changesLeft > 0) {
            return Optional.empty();
        }
        var due = hang;
        hang = Optional.empty();
        return due;
    }

    boolean isFullAt(long operation) {
        return operation >= noSpaceFrom;
    }

    boolean forcesLie() {
        return lyingForces;
    }

    boolean forcesFail() {
        return failingForces;
    }

    boolean isReadOnly() {
        return readOnly;
    }

    /** How many of {@code length} bytes a read reads. */
    int readable(int length) {
        return shortReads.isPresent() && length > 1 ? shortReads.get().nextInt(1, length + 1) : length;
    }

    /** Nanoseconds that an operation of {@code nanos} takes. */
    long cost(double nanos) {
        return stuck ? Long.MAX_VALUE : (long) Math.min(nanos * slowdown, Long.MAX_VALUE);
    }

    void powerIsBack() {
        powerLossAt = NEVER;
    }
}
