package io.ringsim.check.client;

import static java.util.Objects.requireNonNull;

import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReadRules;
import io.ringsim.check.exemption.ReplicaOverlap;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.Partition;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Passes the contradictions that the models of the side workloads find to {@link ReadRules}, and reports them as
 * anomalies. After a partition may have lost data, its model continues from the data on which a quorum agrees, and from
 * then on the earlier loss excuses nothing. Not thread-safe.
 */
final class SideChecks {
    private static final Duration START = Duration.ofNanos(-1);

    private final ReadRules rules;
    private final ReplicaDisks replicas;
    private final BiConsumer<PartitionId, Anomaly> anomalies;

    /** The times at which the model of each partition has continued from its replicas. */
    private final Map<PartitionId, NavigableSet<Duration>> resumes = new HashMap<>();

    SideChecks(ReadRules rules, ReplicaDisks replicas, BiConsumer<PartitionId, Anomaly> anomalies) {
        this.rules = rules;
        this.replicas = replicas;
        this.anomalies = anomalies;
    }

    /** Returns the virtual time. */
    Duration now() {
        return replicas.ring().now();
    }

    /** Passes the data of each partition that may have lost writes to its model, once a quorum agrees on it. */
    void resume(List<PartitionId> partitions, BiConsumer<PartitionId, Partition> model) {
        for (var partition : partitions) {
            if (rules.hasGapAfter(partition, resumesOf(partition).last())) {
                replicas.agreed(partition).ifPresent(held -> {
                    model.accept(partition, held);
                    resumesOf(partition).add(now());
                });
            }
        }
    }

    /** Returns the start of a message about the data that {@link #resume} has passed to a model. */
    String inspectionOf(PartitionId partition) {
        return "an inspection of the replicas of " + DataLocation.name(partition.key()) + " at "
                + Amounts.timestamp(now()) + " ";
    }

    private NavigableSet<Duration> resumesOf(PartitionId partition) {
        return resumes.computeIfAbsent(partition, any -> new TreeSet<>(List.of(START)));
    }

    /**
     * Reports a result that lacks a write, or that no write explains.
     *
     * @param read the request; empty for an inspection of the replicas
     */
    void report(PartitionId partition, Contradiction contradiction, Optional<RequestRef> read) {
        var began = read.map(RequestRef::sent).orElseGet(this::now);
        Optional<Exemption> exemption = Optional.empty();
        boolean isLoss = false;
        for (var missed : contradiction.missed()) {
            var write = AcknowledgedWrite.atQuorum(partition, missed.began(), missed.acknowledged(), missed.isIn());
            exemption = exemption
                    .or(() -> rules.mayMiss(
                            write, ReplicaOverlap.Reach.QUORUM, lastResumeBefore(partition, read), began, now()))
                    .or(() -> staleView(partition, read));
            isLoss |= !replicas.anyHas(partition, missed.isIn());
        }
        anomalies.accept(partition, Anomaly.ofMiss(contradiction.violation(), exemption, isLoss));
    }

    /**
     * Reports a counter whose value is outside its bounds.
     *
     * @param count the value that was read
     * @param acknowledgedBefore the number of increments that had been acknowledged before the read
     */
    void reportCounter(
            PartitionId partition,
            Violation violation,
            CounterModel counter,
            long count,
            long acknowledgedBefore,
            Optional<RequestRef> read) {
        if (count >= acknowledgedBefore) {
            anomalies.accept(partition, Anomaly.of(violation));
            return;
        }
        var exemption = rules.mayMissIncrements(
                        partition,
                        lastResumeBefore(partition, read),
                        acknowledgedBefore - count,
                        counter.acknowledgements(),
                        counter::valueIn)
                .or(() -> staleView(partition, read));
        boolean isLoss = counter.valueIn(replicas.merged(partition)) < acknowledgedBefore;
        anomalies.accept(partition, Anomaly.ofMiss(violation, exemption, isLoss));
    }

    /** Reports conditional writes and serial reads that no order explains, and so lose the effect of a write. */
    void reportRegister(PartitionId partition, Violation violation, Optional<RequestRef> request) {
        if (violation.kind() != ViolationKind.NOT_LINEARIZABLE) {
            anomalies.accept(partition, Anomaly.of(violation));
            return;
        }
        var exemption = rules.mayContradict(partition, lastResumeBefore(partition, request))
                .or(() -> staleView(partition, request));
        anomalies.accept(partition, Anomaly.ofMiss(violation, exemption, true));
    }

    private Duration lastResumeBefore(PartitionId partition, Optional<RequestRef> read) {
        return requireNonNull(
                resumesOf(partition).floor(read.map(RequestRef::sent).orElseGet(this::now)));
    }

    private Optional<Exemption> staleView(PartitionId partition, Optional<RequestRef> read) {
        return read.flatMap(request -> rules.staleView(request, partition));
    }
}
