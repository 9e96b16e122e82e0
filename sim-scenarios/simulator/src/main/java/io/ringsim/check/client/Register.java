package io.ringsim.check.client;

import io.ringsim.workload.Attempt;
import io.ringsim.workload.Version;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt.Acknowledged;
import io.ringsim.workload.Attempt.ClientTimeout;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.Attempt.Indeterminate;
import io.ringsim.workload.Attempt.Refused;
import io.ringsim.check.client.ReplicaOverlap.Reach;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The consistency model of one key: the versions that clients wrote, and the versions that a read is guaranteed to see.
 * A version is guaranteed if at least one replica that serves the read must have it. That follows from an acknowledged
 * write, or from an earlier read that returned the version, because read repair updates the replicas that the read
 * contacted.
 */
public final class Register {
    public static final String STALE_VIEW = "%s had not yet learned that the replicas changed";

    /**
     * A version that the replicas of a successful attempt are known to have.
     *
     * @param proof the acknowledged write, or the read that returned the version
     * @param possibleLosses the number of those replicas that may have lost the version since
     * @param quorumLosses the number of those losses after which fewer than a quorum may have it
     * @param toleranceReason the reason why they may have lost it
     */
    record Guaranteed(Version version, Attempt proof, int possibleLosses, int quorumLosses, String toleranceReason) {
        private Guaranteed withPossibleLoss(String reason) {
            return new Guaranteed(version, proof, possibleLosses + 1, quorumLosses + 1, reason);
        }

        private Guaranteed after(Loss loss) {
            int more = loss.sparesQuorums() ? 0 : 1;
            return new Guaranteed(version, proof, possibleLosses + 1, quorumLosses + more, loss.reason());
        }
    }

    /**
     * An event that may cost one replica its copy of the key.
     *
     * @param isAffected tests the successful attempt that guarantees a version
     * @param sparesQuorums whether a version that a quorum had is still on a quorum
     */
    public record Loss(Predicate<Attempt> isAffected, boolean sparesQuorums, String reason) {
        /** After a loss that spared the quorums, the guarantee also rests on replicas that are not in its proof. */
        private boolean affects(Guaranteed known) {
            return isAffected.test(known.proof()) || known.possibleLosses() > known.quorumLosses();
        }

        private Guaranteed applyTo(Guaranteed known) {
            return affects(known) ? known.after(this) : known;
        }
    }

    /**
     * The oldest version that a read may return.
     *
     * @param firm the version that is guaranteed even after tolerated losses
     * @param weak the version that is guaranteed if no replica lost data
     */
    record Floor(@Nullable Guaranteed firm, @Nullable Guaranteed weak) {
        /** Returns the floor of a read that is still open when a loss occurs. */
        Floor after(Loss loss) {
            return firm != null && weak != null && loss.affects(firm) ? new Floor(null, weak.after(loss)) : this;
        }
    }

    /**
     * A read result that contradicts the model.
     *
     * @param source the write whose value the read returned, if any
     * @param missing the version that the read should have seen
     */
    record Contradiction(
            ViolationKind kind,
            @Nullable Attempt source,
            @Nullable Guaranteed missing,
            String toleranceReason) {}

    /** A version and its most informative write attempt: the successful one, or else the last. */
    private static final class Written {
        private final Version version;
        private Attempt attempt;
        private boolean isSent;

        private Written(Version version, Attempt first) {
            this.version = version;
            this.attempt = first;
        }

        private void take(Attempt next) {
            isSent |= attempt.result() instanceof Indeterminate || attempt.result() == ClientTimeout.INSTANCE;
            if (!(attempt.result() instanceof Acknowledged)) {
                attempt = next;
            }
        }

        private boolean mayBeRead() {
            return isSent || !(attempt.result() instanceof Refused);
        }
    }

    private final Map<Long, Written> written = new TreeMap<>();
    private final NavigableSet<Version> deletions = new TreeSet<>();
    private final Map<Reach, Guaranteed> guaranteed = new LinkedHashMap<>();
    private final NavigableSet<Version> missed = new TreeSet<>();

    /**
     * Records the start or end of a write. Its value may be read as soon as the write has started.
     *
     * @param losses the losses that occurred while the attempt was open
     */
    void write(Version version, Attempt attempt, List<Loss> losses) {
        var all = written.computeIfAbsent(version.number(), any -> new Written(version, attempt));
        all.take(attempt);
        if (version.isDeletion() && all.mayBeRead()) {
            deletions.add(version);
        } else {
            deletions.remove(version);
        }
        if (attempt.result() instanceof Acknowledged) {
            know(version, attempt, losses);
        }
    }

    /** A replica can respond and then lose its copy before the response reaches the client. */
    private void know(Version version, Attempt proof, List<Loss> losses) {
        var reach = reach(proof);
        var before = guaranteed.get(reach);
        if (before == null || before.possibleLosses() > 0 || version.compareTo(before.version()) > 0) {
            var known = new Guaranteed(version, proof, 0, 0, "");
            for (var loss : losses) {
                known = loss.applyTo(known);
            }
            guaranteed.put(reach, known);
        }
    }

    private static Reach reach(Attempt attempt) {
        return new Reach(attempt.request().level(), attempt.datacenter());
    }

    /** Returns the versions that are guaranteed for a read that starts now. */
    Floor floor(Attempt read, ReplicaOverlap overlap) {
        Guaranteed firm = null;
        Guaranteed weak = null;
        for (var entry : guaranteed.entrySet()) {
            var known = entry.getValue();
            int common = overlap.of(entry.getKey(), reach(read));
            if (common > 0
                    && (read.known().areOlderThan(known.proof().known())
                            || read.known().lackOneOf(known.proof().known()))) {
                weak = later(weak, known.withPossibleLoss(STALE_VIEW.formatted(read.coordinator())));
            } else if (common > 0 && known.proof().known().lackOneOf(read.known())) {
                weak = later(
                        weak,
                        known.withPossibleLoss(
                                STALE_VIEW.formatted(known.proof().coordinator())));
            } else if (common > 0 && missedPendingReplica(known, read)) {
                weak = later(weak, known.withPossibleLoss("the write failed while the key moved to a new replica"));
            } else if (common > 0) {
                weak = later(weak, known);
                boolean areQuorums = overlap.isQuorum(entry.getKey()) && overlap.isQuorum(reach(read));
                firm = common > (areQuorums ? known.quorumLosses() : known.possibleLosses())
                        ? later(firm, known)
                        : firm;
            }
        }
        return new Floor(firm, weak);
    }

    /**
     * Returns whether a version was only read, from the former replicas, and its write failed while a present replica was
     * pending. Streaming may have preceded that write, and read repair does not reach a pending replica.
     */
    private boolean missedPendingReplica(Guaranteed known, Attempt read) {
        var source = written.get(known.version().number());
        return source != null
                && !source.attempt.result().isSuccess()
                && read.known().nodes().stream()
                        .anyMatch(node -> source.attempt.wasKnownReplica(node)
                                && !known.proof().wasKnownReplica(node));
    }

    private static Guaranteed later(@Nullable Guaranteed one, Guaranteed other) {
        return one == null || other.version().compareTo(one.version()) > 0 ? other : one;
    }

    /** Tolerates the loss of the guaranteed versions whose proof is affected. */
    void tolerate(Loss loss) {
        guaranteed.replaceAll((reach, known) -> loss.applyTo(known));
    }

    /**
     * Checks that a finished read returned its floor or a newer version. Each missing version is reported only once.
     */
    Optional<Contradiction> read(Attempt read, Found found, Floor floor, List<Loss> losses) {
        var source = written.get(found.value());
        if (source == null && found.value() != Found.NOTHING) {
            return Optional.of(new Contradiction(ViolationKind.UNWRITTEN_VALUE_READ, null, null, ""));
        }
        if (source != null && !source.mayBeRead()) {
            return Optional.of(new Contradiction(ViolationKind.REJECTED_WRITE_READ, source.attempt, null, ""));
        }
        var seen = source == null ? null : source.version;
        if (seen != null) {
            know(seen, read, losses);
        }
        boolean isFirm = isMissing(floor.firm(), seen);
        var missing = isFirm ? floor.firm() : isMissing(floor.weak(), seen) ? floor.weak() : null;
        if (missing == null || !missed.add(missing.version())) {
            return Optional.empty();
        }
        return Optional.of(new Contradiction(
                missing.version().isDeletion() ? ViolationKind.DELETED_VALUE_RETURNED : ViolationKind.STALE_READ,
                source == null ? null : source.attempt,
                missing,
                isFirm ? "" : missing.toleranceReason()));
    }

    /** Returns the write of a value, if there is one. */
    Optional<Attempt> writeOf(long value) {
        return Optional.ofNullable(written.get(value)).map(source -> source.attempt);
    }

    /** Returns whether the value that a replica holds is older than the value that a read found. */
    boolean isBehind(long held, long found) {
        var wanted = written.get(found);
        var stored = written.get(held);
        return wanted != null && isOlder(stored == null ? null : stored.version, wanted.version);
    }

    private boolean isMissing(@Nullable Guaranteed floor, @Nullable Version seen) {
        return floor != null && isOlder(seen, floor.version());
    }

    /**
     * Returns whether the seen version is older than the given one. An absent value is not older if a deletion at least
     * as new may have been applied.
     */
    private boolean isOlder(@Nullable Version seen, Version version) {
        return seen == null ? deletions.ceiling(version) == null : seen.compareTo(version) < 0;
    }
}
