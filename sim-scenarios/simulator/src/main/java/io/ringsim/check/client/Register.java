package io.ringsim.check.client;

import static java.util.Objects.requireNonNull;

import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReadRules;
import io.ringsim.check.exemption.ReplicaOverlap;
import io.ringsim.check.exemption.ReplicaOverlap.Reach;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Attempt.Acknowledged;
import io.ringsim.workload.Attempt.ClientTimeout;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.Attempt.Indeterminate;
import io.ringsim.workload.Attempt.Refused;
import io.ringsim.workload.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The consistency model of one key: the versions that clients wrote, and the versions that a read is guaranteed to see.
 * A version is guaranteed if at least one replica that serves the read must have it. That follows from an acknowledged
 * write, or from an earlier read that returned the version, because read repair updates the replicas that the read
 * contacted.
 */
public final class Register {

    /**
     * A version that the replicas of a successful attempt are known to have.
     *
     * @param proof the acknowledged write, or the read that returned the version
     */
    record Guaranteed(Version version, Attempt proof) {}

    /** Answers the register's questions about data that the replicas of the key may have lost. */
    interface Losses {

        /** Returns why a read may miss the value of a failed write that an earlier read has returned. */
        default Optional<Exemption> excuseFailedWrite(Attempt write, Attempt earlierRead, Attempt read) {
            return Optional.empty();
        }

        /** Returns whether a replica that had the version may no longer have it. */
        boolean mayHaveLostCopy(Guaranteed guarantee);

        /** Returns why a read that has just ended may miss the version. */
        Optional<Exemption> excuseMiss(Guaranteed guarantee, Attempt read);

        /** Returns whether any replica has the version, or a greater one, now. */
        boolean isOnAnyReplica(Guaranteed guarantee);
    }

    /**
     * A read result that contradicts the model.
     *
     * @param source the write whose value the read returned, if any
     * @param missing the version that the read should have seen
     * @param isLoss whether no replica has that version
     */
    record Contradiction(
            ViolationKind kind,
            @Nullable Attempt source,
            @Nullable Guaranteed missing,
            Optional<Exemption> exemption,
            boolean isLoss) {
        private static Optional<Contradiction> of(ViolationKind kind, @Nullable Attempt source) {
            return Optional.of(
                    new Contradiction(kind, source, /* missing= */ null, Optional.empty(), /* isLoss= */ false));
        }
    }

    /** A missing version that has been reported. */
    private record Miss(Version version, boolean isExempt) {}

    /** A version and its most informative write attempt: the successful one, or else the last. */
    private static final class VersionWrites {
        private final Version version;
        private Attempt attempt;
        /** Whether an earlier attempt had an unknown outcome, so that its value may have reached a replica. */
        private boolean mayHaveReachedReplica;

        private VersionWrites(Version version, Attempt first) {
            this.version = version;
            this.attempt = first;
        }

        private void addAttempt(Attempt next) {
            mayHaveReachedReplica |=
                    attempt.result() instanceof Indeterminate || attempt.result() == ClientTimeout.INSTANCE;
            if (!(attempt.result() instanceof Acknowledged)) {
                attempt = next;
            }
        }

        private boolean mayBeRead() {
            return mayHaveReachedReplica || !(attempt.result() instanceof Refused);
        }
    }

    private final Map<Long, VersionWrites> writesByValue = new TreeMap<>();
    private final NavigableSet<Version> deletions = new TreeSet<>();
    private final Map<Reach, Guaranteed> guarantees = new LinkedHashMap<>();
    private final Set<Miss> reportedMisses = new HashSet<>();
    private final Set<Version> lostVersions = new HashSet<>();
    private final Supplier<ReplicaOverlap> latestOverlap;
    private final Losses losses;

    Register(Supplier<ReplicaOverlap> latestOverlap, Losses losses) {
        this.latestOverlap = latestOverlap;
        this.losses = losses;
    }

    /** Records the start or end of a write. Its value may be read as soon as the write has started. */
    void recordWrite(Version version, Attempt attempt) {
        var versionWrites = writesByValue.computeIfAbsent(version.number(), any -> new VersionWrites(version, attempt));
        versionWrites.addAttempt(attempt);
        if (version.isDeletion() && versionWrites.mayBeRead()) {
            deletions.add(version);
        } else {
            deletions.remove(version);
        }
        if (attempt.result() instanceof Acknowledged) {
            addGuarantee(version, attempt);
        }
    }

    /**
     * Records that the replicas of a successful attempt have a version. One guarantee is kept for each {@link Reach},
     * normally that of the newest version. If a replica may have lost that version, an older version replaces it.
     */
    private void addGuarantee(Version version, Attempt proof) {
        var reach = reachOf(proof);
        var before = guarantees.get(reach);
        if (before == null || version.compareTo(before.version()) > 0 || losses.mayHaveLostCopy(before)) {
            guarantees.put(reach, new Guaranteed(version, proof));
        }
    }

    /** Returns the consistency level and datacenter of an attempt, which determine the replicas that it must reach. */
    static Reach reachOf(Attempt attempt) {
        return new Reach(attempt.request().level(), attempt.datacenter());
    }

    /** Returns the versions that are guaranteed for a read that starts now. */
    List<Guaranteed> guaranteesFor(Attempt read) {
        var floor = new ArrayList<Guaranteed>();
        var overlap = latestOverlap.get();
        guarantees.forEach((reach, guarantee) -> {
            if (overlap.commonReplicas(reach, reachOf(read)) > 0) {
                floor.add(guarantee);
            }
        });
        return floor;
    }

    /**
     * Checks that a finished read returned a written value that is not older than any guaranteed version. Also records
     * the returned version as a guarantee for later reads.
     *
     * @param floor the result of {@link #guaranteesFor} when the read began
     */
    Optional<Contradiction> checkRead(Attempt read, Found found, List<Guaranteed> floor) {
        var source = writesByValue.get(found.value());
        if (source == null && found.value() != Found.NOTHING) {
            return Contradiction.of(ViolationKind.UNWRITTEN_VALUE_READ, /* source= */ null);
        }
        if (source != null && !source.mayBeRead()) {
            return Contradiction.of(ViolationKind.REJECTED_WRITE_READ, source.attempt);
        }
        var returnedVersion = source == null ? null : source.version;
        if (returnedVersion != null) {
            addGuarantee(returnedVersion, read);
        }
        var missing = floor.stream()
                .filter(guarantee -> isOlder(returnedVersion, guarantee.version()))
                .sorted(Comparator.comparing(Guaranteed::version).reversed())
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return reportMiss(read, source == null ? null : source.attempt, missing);
    }

    /**
     * Returns the contradiction for the newest missing version that no rule excuses, or for the newest if all are
     * excused. Returns empty if the same miss was reported before, unless no replica has the version any more.
     */
    private Optional<Contradiction> reportMiss(Attempt read, @Nullable Attempt source, List<Guaranteed> newestFirst) {
        var missing = newestFirst.stream()
                .filter(guarantee -> exemption(guarantee, read).isEmpty())
                .findFirst()
                .orElse(newestFirst.get(0));
        var version = missing.version();
        var exemption = exemption(missing, read);
        boolean isNew = reportedMisses.add(new Miss(version, exemption.isPresent()));
        // A failed write may vanish after a read has returned it.
        boolean mustSurvive =
                exemption.isEmpty() || writeOf(version.number()).orElseThrow().result() instanceof Acknowledged;
        boolean isNewLoss = mustSurvive && !lostVersions.contains(version) && !losses.isOnAnyReplica(missing);
        if (isNewLoss) {
            lostVersions.add(version);
        }

        var kind = version.isDeletion() ? ViolationKind.DELETED_VALUE_RETURNED : ViolationKind.STALE_READ;
        return isNew || isNewLoss
                ? Optional.of(new Contradiction(kind, source, missing, exemption, isNewLoss))
                : Optional.empty();
    }

    private Optional<Exemption> exemption(Guaranteed guarantee, Attempt read) {
        var write = requireNonNull(writesByValue.get(guarantee.version().number())).attempt;
        return ReadRules.excuseStaleView(guarantee.proof(), read)
                .or(() -> losses.excuseMiss(guarantee, read))
                .or(() -> losses.excuseFailedWrite(write, guarantee.proof(), read));
    }

    /** Returns the write of a value, if there is one. */
    Optional<Attempt> writeOf(long value) {
        return Optional.ofNullable(writesByValue.get(value)).map(source -> source.attempt);
    }

    /** Returns whether the value that a replica holds is older than the value that a read found. */
    boolean isBehind(long storedValue, long returnedValue) {
        var wanted = writesByValue.get(returnedValue);
        var stored = writesByValue.get(storedValue);
        return wanted != null && isOlder(stored == null ? null : stored.version, wanted.version);
    }

    /**
     * Returns whether the seen version is older than the given one. An absent value is not older if a deletion at least
     * as new may have been applied.
     */
    private boolean isOlder(@Nullable Version returnedVersion, Version version) {
        return returnedVersion == null ? deletions.ceiling(version) == null : returnedVersion.compareTo(version) < 0;
    }

    /** Returns whether a read has already shown the version to be lost, or a deletion may have left no trace of it. */
    boolean isLostOrDeleted(Version version) {
        return lostVersions.contains(version) || mayBeDeleted(version);
    }

    boolean mayBeDeleted(Version version) {
        return deletions.ceiling(version) != null;
    }
}
