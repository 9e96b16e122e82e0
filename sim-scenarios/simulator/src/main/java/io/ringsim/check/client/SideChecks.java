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
 * Reports the contradictions that the models of side workloads find as anomalies, after asking {@link ReadRules}
 * whether a rule excuses them. Not thread-safe.
 *
 * <p>When a partition may have lost data, its model is <em>resumed</em>: it is resynchronized with the data on which a
 * quorum of the replicas agrees. From then on, the earlier loss no longer excuses a contradiction.
 */
final class SideChecks {
    /** The initial resume time of every partition, which precedes all events of the run. */
    private static final Duration START = Duration.ofNanos(-1);

    private final ReadRules rules;
    private final ReplicaDisks replicas;
    private final BiConsumer<PartitionId, Anomaly> anomalies;

    /** The times at which the model of each partition was resumed. */
    private final Map<PartitionId, NavigableSet<Duration>> resumeTimes = new HashMap<>();

    SideChecks(ReadRules rules, ReplicaDisks replicas, BiConsumer<PartitionId, Anomaly> anomalies) {
        this.rules = rules;
        this.replicas = replicas;
        this.anomalies = anomalies;
    }

    /** Returns the virtual time. */
    Duration now() {
        return replicas.ring().now();
    }

    /**
     * Resumes the model of each partition that may have lost writes since it was last resumed. A partition on whose
     * data no quorum agrees yet is left for a later call.
     *
     * @param model receives the partition and the data on which a quorum agrees
     */
    void maybeResume(List<PartitionId> partitions, BiConsumer<PartitionId, Partition> model) {
        for (var partition : partitions) {
            if (rules.hasGapAfter(partition, resumeTimesOf(partition).last())) {
                replicas.quorumCopy(partition).ifPresent(agreedCopy -> {
                    model.accept(partition, agreedCopy);
                    resumeTimesOf(partition).add(now());
                });
            }
        }
    }

    /** Returns the start of a message about the data that {@link #maybeResume} has passed to a model. */
    String describeInspection(PartitionId partition) {
        return "an inspection of the replicas of " + DataLocation.nameOf(partition.key()) + " at "
                + Amounts.timestamp(now()) + " ";
    }

    private NavigableSet<Duration> resumeTimesOf(PartitionId partition) {
        return resumeTimes.computeIfAbsent(partition, any -> new TreeSet<>(List.of(START)));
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
            var write = AcknowledgedWrite.atQuorum(partition, missed.request(), missed.acknowledged(), missed.isIn());
            exemption = exemption
                    .or(() -> rules.excuseMiss(
                            write, ReplicaOverlap.Reach.QUORUM, lastResumeBefore(partition, read), began, now()))
                    .or(() -> excuseStaleView(partition, read));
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
        var exemption = rules.excuseMissedIncrements(
                        partition,
                        lastResumeBefore(partition, read),
                        acknowledgedBefore - count,
                        counter.acknowledgements(),
                        counter::valueIn)
                .or(() -> excuseStaleView(partition, read));
        boolean isLoss = counter.valueIn(replicas.mergeCopies(partition)) < acknowledgedBefore;
        anomalies.accept(partition, Anomaly.ofMiss(violation, exemption, isLoss));
    }

    /**
     * Reports a violation that {@link CasRegister} has found. A history that is not linearizable counts as a lost
     * write.
     */
    void reportRegister(PartitionId partition, Violation violation, Optional<RequestRef> request) {
        if (violation.kind() != ViolationKind.NOT_LINEARIZABLE) {
            anomalies.accept(partition, Anomaly.of(violation));
            return;
        }
        var exemption = rules.excuseNonLinearizable(partition, lastResumeBefore(partition, request))
                .or(() -> excuseStaleView(partition, request));
        anomalies.accept(partition, Anomaly.ofMiss(violation, exemption, /* isLoss= */ true));
    }

    private Duration lastResumeBefore(PartitionId partition, Optional<RequestRef> read) {
        return requireNonNull(
                resumeTimesOf(partition).floor(read.map(RequestRef::sent).orElseGet(this::now)));
    }

    private Optional<Exemption> excuseStaleView(PartitionId partition, Optional<RequestRef> read) {
        return read.flatMap(request -> rules.excuseStaleView(request, partition));
    }
}
