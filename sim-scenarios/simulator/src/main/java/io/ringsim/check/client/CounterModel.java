package io.ringsim.check.client;

import io.ringsim.check.exemption.ReadRules;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The clients' model of a counter that is only ever incremented by one. Its value must lie between the number of
 * acknowledged and the number of requested increments.
 */
final class CounterModel {
    private final ToLongFunction<Partition> valueOf;
    private final List<ReadRules.Increment> acknowledgements = new ArrayList<>();
    private long acknowledgedCount;
    private long requestedCount;

    /** @param valueOf returns the value of the counter in a copy of its partition */
    CounterModel(ToLongFunction<Partition> valueOf) {
        this.valueOf = valueOf;
    }

    /** Returns the number of acknowledged increments, the lower bound for a read that starts now. */
    long acknowledgedCount() {
        return acknowledgedCount;
    }

    /** Returns the sum of the shards in the rows of one counter. */
    static long sum(List<Row> rows) {
        return rows.stream()
                .flatMap(row -> row.cells().stream())
                .mapToLong(shard -> shard.value().longAt(0))
                .sum();
    }

    void recordRequest() {
        requestedCount++;
    }

    void recordAcknowledgement(RequestRef request, Duration now) {
        acknowledgedCount++;
        acknowledgements.add(new ReadRules.Increment(request, now));
    }

    /** Returns the acknowledged increments. */
    List<ReadRules.Increment> acknowledgements() {
        return acknowledgements;
    }

    long valueIn(Partition copy) {
        return valueOf.applyAsLong(copy);
    }

    /**
     * Resynchronizes the model after the replicas may have lost data, by lowering the acknowledged count to the stored
     * value. Returns a violation if the stored value was outside the bounds.
     */
    Optional<Violation> resume(long count) {
        var violation = checkCount(count, acknowledgedCount);
        acknowledgedCount = Math.min(acknowledgedCount, count);
        return violation;
    }

    /**
     * Checks a counter read against the increments acknowledged before the read and the increments requested so far.
     */
    Optional<Violation> checkCount(long count, long acknowledgedBefore) {
        if (count < acknowledgedBefore) {
            return Optional.of(Violation.of(
                    ViolationKind.INCREMENT_MISSED,
                    "found " + count + ", but " + acknowledgedBefore + " increments had been acknowledged"));
        }
        return count > requestedCount
                ? Optional.of(Violation.of(
                        ViolationKind.INCREMENT_REPEATED,
                        "found " + count + ", but clients had requested only " + requestedCount + " increments"))
                : Optional.empty();
    }
}
