package io.ringsim.check.client;

import io.ringsim.check.exemption.ReadRules;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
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
    private long counted;
    private long requested;

    /** @param valueOf returns the value of the counter in a copy of its partition */
    CounterModel(ToLongFunction<Partition> valueOf) {
        this.valueOf = valueOf;
    }

    /** Returns the number of acknowledged increments, the lower bound for a read that starts now. */
    long counted() {
        return counted;
    }

    /** Returns the sum of the shards in the rows of one counter. */
    static long sum(List<Row> rows) {
        return rows.stream()
                .flatMap(row -> row.cells().stream())
                .mapToLong(shard -> shard.value().longAt(0))
                .sum();
    }

    void count() {
        requested++;
    }

    void hasCounted(Duration began, Duration now) {
        counted++;
        acknowledgements.add(new ReadRules.Increment(began, now));
    }

    /** Returns the acknowledged increments. */
    List<ReadRules.Increment> acknowledgements() {
        return acknowledgements;
    }

    long valueIn(Partition copy) {
        return valueOf.applyAsLong(copy);
    }

    /** Continues from the value that the replicas hold, and returns the violation if they lack an increment. */
    Optional<Violation> resume(long count) {
        var violation = foundCount(count, counted);
        counted = Math.min(counted, count);
        return violation;
    }

    /**
     * Checks a counter read against the increments acknowledged before the read and the increments requested so far.
     */
    Optional<Violation> foundCount(long number, long acknowledged) {
        if (number < acknowledged) {
            return Optional.of(Violation.of(
                    ViolationKind.INCREMENT_MISSED,
                    "found " + number + ", but " + acknowledged + " increments had been acknowledged"));
        }
        return number > requested
                ? Optional.of(Violation.of(
                        ViolationKind.INCREMENT_REPEATED,
                        "found " + number + ", but clients had requested only " + requested + " increments"))
                : Optional.empty();
    }
}
