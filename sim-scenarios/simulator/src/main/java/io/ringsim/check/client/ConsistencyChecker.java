package io.ringsim.check.client;

import io.ringsim.workload.History;
import io.ringsim.workload.Workload;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.ReplicaDisks;
import io.ringsim.workload.Attempt;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.check.client.Register.Contradiction;
import io.ringsim.check.client.Register.Floor;
import io.ringsim.check.client.Register.Guaranteed;
import io.ringsim.workload.WorkloadRequest.Read;
import io.ringsim.workload.WorkloadRequest.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records all attempts of a workload's clients, and finds reads that contradict earlier acknowledged writes or reads.
 */
public final class ConsistencyChecker {
    private static final Floor NO_FLOOR = new Floor(null, null);

    private final List<String> keys;
    private final ReplicaOverlap overlap;
    private final List<Register> registers = new ArrayList<>();
    private final Map<Long, Attempt> open = new TreeMap<>();
    private final Map<Long, Floor> floors = new TreeMap<>();

    /** The losses that have occurred during each open attempt. */
    private final Map<Long, List<Register.Loss>> losses = new TreeMap<>();

    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final List<String> unread = new ArrayList<>();
    private boolean readsLast;

    public ConsistencyChecker(List<String> keys, ReplicaOverlap overlap) {
        this.keys = List.copyOf(keys);
        this.overlap = overlap;
        keys.forEach(key -> registers.add(new Register()));
    }

    private Register register(Attempt attempt) {
        return registers.get(attempt.request().key());
    }

    /** Records the start of an attempt. Each request has at most one open attempt. */
    public void began(Attempt attempt) {
        open.put(attempt.request().number(), attempt);
        if (attempt.request() instanceof Write write) {
            register(attempt).write(write.version(), attempt, List.of());
        } else {
            floors.put(attempt.request().number(), register(attempt).floor(attempt, overlap));
        }
    }

    /** Records the end of an attempt, and returns the anomaly in its response, if any. */
    public Optional<Anomaly> ended(Attempt attempt) {
        open.remove(attempt.request().number());
        attempts.add(attempt);
        var lost = Objects.requireNonNullElse(losses.remove(attempt.request().number()), List.<Register.Loss>of());
        if (attempt.request() instanceof Write write) {
            register(attempt).write(write.version(), attempt, lost);
            return Optional.empty();
        }
        var floor = Objects.requireNonNullElse(floors.remove(attempt.request().number()), NO_FLOOR);
        if (!(attempt.result() instanceof Found found)) {
            return Optional.empty();
        }
        var anomaly = register(attempt)
                .read(attempt, found, floor, lost)
                .map(contradiction -> anomaly(attempt, found, contradiction));
        anomaly.ifPresent(anomalies::add);
        return anomaly;
    }

    /**
     * Checks blocking read repair: after a single-key read, every contacted replica must have the value that was read.
     * Otherwise a later read could return an older value, although that is rarely observed.
     */
    public Optional<Anomaly> unrepaired(Attempt read, ReplicaDisks disks) {
        if (!(read.request() instanceof Read request && read.result() instanceof Found found)
                || request.from().isPresent()
                || found.replicas().size() < 2) {
            return Optional.empty();
        }
        var key = keys.get(request.key());
        return found.replicas().stream()
                .filter(replica -> disks.value(replica, request.key(), read.began()).stream()
                        .anyMatch(held -> register(read).isBehind(held, found.value())))
                .findFirst()
                .map(replica -> Violation.of(
                                ViolationKind.READ_NOT_REPAIRED,
                                AnomalyMessages.unrepaired(read, found, key, replica),
                                replica)
                        .withRequests(requests(read, register(read).writeOf(found.value()))))
                .map(violation -> new Anomaly(violation, read.ended(), key, ""));
    }

    private static List<RequestRef> requests(Attempt read, Optional<Attempt> contradicted) {
        return Stream.concat(Stream.of(read), contradicted.stream())
                .map(Attempt::ref)
                .toList();
    }

    private Anomaly anomaly(Attempt read, Found found, Contradiction contradiction) {
        var key = keys.get(read.request().key());
        var proof = Optional.ofNullable(contradiction.missing()).map(Guaranteed::proof);
        var message = (readsLast ? "in the final read after the workload, " : "")
                + AnomalyMessages.of(read, found, key, contradiction);
        var violation = Violation.of(contradiction.kind(), message, found.replicas())
                .withRequests(requests(read, proof.or(() -> Optional.ofNullable(contradiction.source()))));
        return new Anomaly(
                violation,
                read.ended(),
                key,
                contradiction.toleranceReason(),
                proof.filter(attempt -> attempt.request() instanceof Write));
    }

    /** Records that the workload has ended, so that all further reads are final reads. */
    public void finalReadsBegan() {
        readsLast = true;
    }

    /** Records that the final read of a key failed. */
    public void unread(int key) {
        unread.add(keys.get(key));
    }

    /** Tolerates the loss of a key's writes. */
    public void tolerateLoss(int key, Register.Loss loss) {
        registers.get(key).tolerate(loss);
        open.forEach((number, attempt) -> {
            if (attempt.request().key() == key) {
                floors.computeIfPresent(number, (any, floor) -> floor.after(loss));
                losses.computeIfAbsent(number, any -> new ArrayList<>()).add(loss);
            }
        });
    }

    /** Returns a snapshot of the history so far. */
    public History history(Workload workload, List<MeasuredRequest> requests) {
        var all = new ArrayList<>(attempts);
        all.addAll(open.values());
        return new History(workload, requests, keys, all, anomalies, unread);
    }
}
