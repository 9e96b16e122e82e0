package io.ringsim.check.client;

import io.ringsim.client.ConditionalOutcome.Decided;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import io.ringsim.runtime.Randomness;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.CompareAndSet;
import io.ringsim.workload.Contact;
import io.ringsim.workload.SideWorkload.Ask;
import io.ringsim.workload.SideWorkload.Done;
import io.ringsim.workload.SideWorkload.Step;
import io.ringsim.workload.TransportFailure;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The conditional writes and serial reads of one row, which {@link CasRegister} checks. After a contradiction or a loss
 * of data the history has no defined continuation, so the requests move to a new row of the same partition.
 */
final class SerialWorkload {

    /** The fraction of writes that expect an outdated value, so that conditions also fail without contention. */
    private static final double OUTDATED_FRACTION = 0.1;

    private final TableId table;
    private final Key key;
    private final SideChecks checks;
    private final Randomness random;
    private final Supplier<List<Contact>> contacts;
    private CasRegister register = new CasRegister();
    private int currentRow = 1;
    private long writeCount;

    SerialWorkload(PartitionId partition, Randomness random, Supplier<List<Contact>> contacts, SideChecks checks) {
        this.table = partition.table();
        this.key = partition.key();
        this.checks = checks;
        this.random = random;
        this.contacts = contacts;
    }

    /** Returns a serial read. The name describes the client, the coordinator and the time. */
    Ask read(String name, RequestRef request) {
        int requestRow = currentRow;
        var query = query();
        var read = register.beginRead(name, request, ringChanges().getMin());
        return new Ask(
                replyTo -> new ClientCommand.Read(query, ConsistencyLevel.SERIAL, replyTo),
                outcome -> check(requestRow, name, request, () -> onRead(read, (ReadOutcome.Found) outcome)));
    }

    private Optional<Violation> onRead(CasRegister.Request read, ReadOutcome.Found found) {
        return register.checkFound(read, value(found.partition()), ringChanges().getMax());
    }

    /** Returns a conditional write. The name describes the client, the coordinator and the time. */
    Ask write(String name, RequestRef request) {
        int requestRow = currentRow;
        var query = query();

        long expected = register.value(/* writesAgo= */ random.withProbability(OUTDATED_FRACTION) ? 1 : 0);
        long next = ++writeCount;
        var description = name + ", writing " + next + " in place of " + CasRegister.formatValue(expected);
        var write = register.beginWrite(
                description, request, expected, next, ringChanges().getMin());
        var update = new CompareAndSet(table, key, clustering(), expected, next);
        return new Ask(
                replyTo -> new ClientCommand.WriteIf(
                        query, update, ConsistencyLevel.SERIAL, ConsistencyLevel.QUORUM, replyTo),
                outcome -> check(requestRow, description, request, () -> onOutcome(write, outcome)),
                outcome -> check(requestRow, description, request, () -> onOutcome(write, outcome)));
    }

    /**
     * Records and checks the outcome of a conditional write. After a write timeout, or a transport failure that may
     * have had an effect, the outcome is unknown. Any other failure occurs before the coordinator has made a proposal.
     */
    private Optional<Violation> onOutcome(CasRegister.Request write, RequestListener.Outcome outcome) {
        if (outcome instanceof Decided decided) {
            int changes = ringChanges().getMax();
            return decided.applied()
                    ? register.checkApplied(write, changes)
                    : register.checkNotApplied(write, value(decided.current()), changes);
        }
        if (outcome instanceof WriteOutcome.WriteTimedOut) {
            register.recordTimeout(write);
            return Optional.empty();
        }
        return outcome instanceof TransportFailure failure && failure.mayHaveEffect()
                ? Optional.empty()
                : register.checkRejected(write);
    }

    /** Runs the check of a response, unless the workload has moved to a new row since the request began. */
    private Step check(int requestRow, String name, RequestRef request, Supplier<Optional<Violation>> check) {
        var contradiction = requestRow == currentRow ? check.get() : Optional.<Violation>empty();
        if (contradiction.isPresent()) {
            startNewRow();
            checks.reportRegister(
                    new PartitionId(table, key), contradiction.get().withPrefix(name + ", "), Optional.of(request));
        }
        return Done.INSTANCE;
    }

    /** Moves to a new row after a possible data loss, and returns a violation if the old row has lost a write. */
    Optional<Violation> resume(Partition agreedCopy) {
        var contradiction = register.checkStored(value(agreedCopy));
        startNewRow();
        return contradiction;
    }

    private void startNewRow() {
        currentRow++;
        register = new CasRegister();
    }

    /**
     * Returns the numbers of topology changes that the coordinators have seen. A request uses the minimum when it
     * begins and the maximum when it ends, so that a change which only some coordinators know counts as concurrent.
     */
    private IntSummaryStatistics ringChanges() {
        return contacts.get().stream().mapToInt(Contact::changes).summaryStatistics();
    }

    private Bytes clustering() {
        return Bytes.utf8("register" + currentRow);
    }

    private PartitionQuery query() {
        return PartitionQuery.forClusterings(table, key, List.of(clustering()));
    }

    private long value(Partition partition) {
        return CompareAndSet.valueIn(partition, clustering());
    }
}
