package io.ringsim.check.client;

import static java.util.Objects.requireNonNull;

import io.ringsim.check.exemption.ReplicaOverlap;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.WorkloadRequest.Read;
import io.ringsim.workload.WorkloadRequest.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the reads that contradict earlier acknowledged writes or reads, using one {@link Register} for each key of a
 * workload. The partitions of side workloads have their own models.
 */
final class ConsistencyChecker {
    /** An anomaly, and the acknowledged write that its read should have seen, if there is one. */
    record Finding(Anomaly anomaly, Optional<Attempt> missed) {}

    private final List<String> keys;
    private final List<Register> registers = new ArrayList<>();

    /** The versions that each open read is guaranteed to see, determined when the read began, by request number. */
    private final Map<Long, List<Register.Guaranteed>> floors = new TreeMap<>();

    ConsistencyChecker(List<String> keys, Supplier<ReplicaOverlap> overlap, Register.Losses losses) {
        this.keys = List.copyOf(keys);
        keys.forEach(key -> registers.add(new Register(overlap, losses)));
    }

    private Register registerOf(Attempt attempt) {
        return registers.get(attempt.request().key());
    }

    /** Notes the start of an attempt. Each request has at most one open attempt. */
    void onStart(Attempt attempt) {
        if (attempt.request() instanceof Write write) {
            registerOf(attempt).recordWrite(write.version(), attempt);
        } else {
            floors.put(attempt.request().number(), registerOf(attempt).guaranteesFor(attempt));
        }
    }

    /** Notes the end of an attempt, and returns the anomaly in its response, if any. */
    Optional<Finding> onEnd(Attempt attempt, boolean isFinalRead) {
        if (attempt.request() instanceof Write write) {
            registerOf(attempt).recordWrite(write.version(), attempt);
            return Optional.empty();
        }
        var floor = requireNonNull(floors.remove(attempt.request().number()));
        if (!(attempt.result() instanceof Found found)) {
            return Optional.empty();
        }
        return registerOf(attempt)
                .checkRead(attempt, found, floor)
                .map(contradiction -> toFinding(attempt, found, contradiction, isFinalRead));
    }

    private Finding toFinding(Attempt read, Found found, Register.Contradiction contradiction, boolean isFinalRead) {
        var proof = Optional.ofNullable(contradiction.missing()).map(Register.Guaranteed::proof);
        var contradicted = proof.or(() -> Optional.ofNullable(contradiction.source()));
        var message = (isFinalRead ? "in the final read after the workload, " : "")
                + AnomalyMessages.describeContradiction(
                        read, found, keys.get(read.request().key()), contradiction);
        var violation = Violation.of(contradiction.kind(), message, found.replicas())
                .withRequests(requests(read, contradicted));
        return new Finding(
                Anomaly.ofMiss(violation, contradiction.exemption(), contradiction.isLoss()),
                proof.filter(missed -> missed.request() instanceof Write));
    }

    /**
     * Checks blocking read repair: after a single-key read, every contacted replica must have the value that was read.
     * Otherwise a later read could return an older value, although that is rarely observed.
     *
     * @param values returns the value that a replica has for the key now, or empty if the replica may have lost or
     *     deleted the key since the read began
     */
    Optional<Violation> checkReadRepair(Attempt read, Function<NodeId, OptionalLong> values) {
        if (!(read.request() instanceof Read request && read.result() instanceof Found found)) {
            return Optional.empty();
        }
        boolean isRangeRead = request.from().isPresent();
        if (isRangeRead || found.replicas().size() < 2) {
            return Optional.empty();
        }
        for (var replica : found.replicas()) {
            var storedValue = values.apply(replica);
            if (storedValue.isPresent() && registerOf(read).isBehind(storedValue.getAsLong(), found.value())) {
                var message = AnomalyMessages.describeUnrepairedReplica(read, found, keys.get(request.key()), replica);
                return Optional.of(Violation.of(ViolationKind.READ_NOT_REPAIRED, message, replica)
                        .withRequests(requests(read, registerOf(read).writeOf(found.value()))));
            }
        }
        return Optional.empty();
    }

    private static List<RequestRef> requests(Attempt read, Optional<Attempt> contradicted) {
        return Stream.concat(Stream.of(read), contradicted.stream())
                .map(Attempt::ref)
                .toList();
    }

    /** Returns whether a read has already shown a write to be lost, or a deletion may have removed it. */
    boolean isLostOrDeleted(Attempt write) {
        return registerOf(write).isLostOrDeleted(((Write) write.request()).version());
    }

    boolean mayBeDeleted(Attempt write) {
        return registerOf(write).mayBeDeleted(((Write) write.request()).version());
    }
}
