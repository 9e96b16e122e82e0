package io.ringsim.storage.disk;

import io.ringsim.runtime.Randomness;
import java.util.Optional;

/**
 * The faults injected into a {@link SimulatedDisk}. Fault injection changes them between two steps of a simulation.
 * Operations are numbered from 1, as {@link SimulatedDisk#operations} counts them.
 */
public final class SimulatedFaults {
    private static final long NEVER = Long.MAX_VALUE;

    /** Chooses the changes that survive a hang. Present while a hang is scheduled. */
    private Optional<Randomness> hangRandom = Optional.empty();

    private int changesUntilHang;
    private long powerLossAt = NEVER;
    private long noSpaceFrom = NEVER;
    private long usedBytesMax = Long.MAX_VALUE;
    private boolean forcesFail;
    private boolean isReadOnly;
    private double slowdown = 1;

    /** Schedules a power loss at the given operation, which may be partly applied. See {@link SimulatedDisk#crash}. */
    public void failAt(long operation) {
        powerLossAt = operation;
    }

    /**
     * Makes the disk hang after the given number of further file creations, renames, deletions and directory fsyncs.
     * The countdown continues across crashes. Once the disk hangs, no operation completes or survives the next crash,
     * and callers see no error.
     *
     * @param random selects the unsynced changes from before the hang that survive
     * @return an action that cancels the fault, unless the disk already hangs
     */
    public Runnable hangAfter(int changes, Randomness random) {
        hangRandom = Optional.of(random);
        changesUntilHang = changes;
        return () -> hangRandom = Optional.empty();
    }

    /** Makes the disk full from the given operation on. */
    public void noSpaceFrom(long operation) {
        noSpaceFrom = operation;
    }

    /** Makes the disk full whenever its files occupy this many bytes, as if another program had taken the rest. */
    public void noSpaceAbove(long usedBytes) {
        usedBytesMax = usedBytes;
    }

    long usedBytesMax() {
        return usedBytesMax;
    }

    /** Clears the disk-full faults. The capacity limit still applies. */
    public void clearNoSpace() {
        usedBytesMax = Long.MAX_VALUE;
        noSpaceFrom = NEVER;
    }

    /** Sets whether fsyncs fail, as when a device loses data that the operating system had buffered. */
    public void setFailingForces(boolean areFailing) {
        forcesFail = areFailing;
    }

    /** Sets whether all modifications fail, as on a file system that was remounted read-only. */
    public void setReadOnly(boolean isReadOnly) {
        this.isReadOnly = isReadOnly;
    }

    /** Makes every operation take {@code factor} times as long. A factor of 1 clears the fault. */
    public void slowDown(double factor) {
        if (!(factor > 0)) {
            throw new IllegalArgumentException("the disk slowdown factor must be positive, but is " + factor);
        }
        slowdown = factor;
    }

    boolean isDownAt(long operation) {
        return operation >= powerLossAt;
    }

    /** Counts a creation, rename, deletion or directory fsync towards the hang that {@link #hangAfter} schedules. */
    void countNameChange() {
        changesUntilHang = Math.max(0, changesUntilHang - 1);
    }

    /** Returns the random source of a scheduled hang if the hang is due, and clears the schedule. */
    Optional<Randomness> takeHang() {
        if (changesUntilHang > 0) {
            return Optional.empty();
        }
        var random = hangRandom;
        hangRandom = Optional.empty();
        return random;
    }

    boolean isFullAt(long operation) {
        return operation >= noSpaceFrom;
    }

    boolean forcesFail() {
        return forcesFail;
    }

    public boolean isReadOnly() {
        return isReadOnly;
    }

    /** Returns the duration, in nanoseconds, of an operation that takes {@code nanos} without faults. */
    long cost(double nanos) {
        return (long) Math.min(nanos * slowdown, Long.MAX_VALUE);
    }

    void cancelPowerLoss() {
        powerLossAt = NEVER;
    }
}
