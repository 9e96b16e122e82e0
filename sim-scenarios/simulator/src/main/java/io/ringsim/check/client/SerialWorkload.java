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
    private int row = 1;
    private long writes;

    SerialWorkload(PartitionId partition, Randomness random, Supplier<List<Contact>> contacts, SideChecks checks) {
        this.table = partition.table();
        this.key = partition.key();
        this.checks = checks;
        this.random = random;
        this.contacts = contacts;
    }

    /** Returns a serial read. The name describes the client, the coordinator and the time. */
    Ask read(String name, RequestRef request) {
        int requestRow = row;
        var query = query();
        var read = register.read(name, request, ringChanges().getMin());
        return new Ask(
                replyTo -> new ClientCommand.Read(query, ConsistencyLevel.SERIAL, replyTo),
                outcome -> check(requestRow, name, request, () -> onRead(read, (ReadOutcome.Found) outcome)));
    }

    private Optional<Violation> onRead(CasRegister.Request read, ReadOutcome.Found found) {
        return register.found(read, value(found.partition()), ringChanges().getMax());
    }

    /** Returns a conditional write. The name describes the client, the coordinator and the time. */
    Ask write(String name, RequestRef request) {
        int requestRow = row;
        var query = query();

        long expected = register.value(random.withProbability(OUTDATED_FRACTION) ? 1 : 0);
        long next = ++writes;
        var described = name + ", writing " + next + " in place of " + CasRegister.text(expected);
        var write =
                register.write(described, request, expected, next, ringChanges().getMin());
        var update = new CompareAndSet(table, key, clustering(), expected, next);
        return new Ask(
                replyTo -> new ClientCommand.WriteIf(
                        query, update, ConsistencyLevel.SERIAL, ConsistencyLevel.QUORUM, replyTo),
                outcome -> check(requestRow, described, request, () -> onOutcome(write, outcome)),
                outcome -> check(requestRow, described, request, () -> onOutcome(write, outcome)));
    }

    /** A coordinator reports every failure except a write timeout before it has proposed. */
    private Optional<Violation> onOutcome(CasRegister.Request write, RequestListener.Outcome outcome) {
        if (outcome instanceof Decided decided) {
            int changes = ringChanges().getMax();
            return decided.applied()
                    ? register.applied(write, changes)
                    : register.notApplied(write, value(decided.current()), changes);
        }
        if (outcome instanceof WriteOutcome.WriteTimedOut) {
            register.timedOut(write);
            return Optional.empty();
        }
        return outcome instanceof TransportFailure failure && failure.mayHaveEffect()
                ? Optional.empty()
                : register.rejected(write);
    }

    private Step check(int requestRow, String name, RequestRef request, Supplier<Optional<Violation>> check) {
        var contradiction = requestRow == row ? check.get() : Optional.<Violation>empty();
        if (contradiction.isPresent()) {
            startNewRow();
            checks.reportRegister(
                    new PartitionId(table, key), contradiction.get().prefixed(name + ", "), Optional.of(request));
        }
        return Done.INSTANCE;
    }

    /** Starts a new history after the replicas may have lost writes, and returns what their data lacks. */
    Optional<Violation> resume(Partition held) {
        var contradiction = register.held(value(held));
        startNewRow();
        return contradiction;
    }

    private void startNewRow() {
        row++;
        register = new CasRegister();
    }

    /** Returns the numbers of topology changes that the coordinators have seen. */
    private IntSummaryStatistics ringChanges() {
        return contacts.get().stream().mapToInt(Contact::changes).summaryStatistics();
    }

    private Bytes clustering() {
        return Bytes.utf8("register" + row);
    }

    private PartitionQuery query() {
        return PartitionQuery.named(table, key, List.of(clustering()));
    }

    private long value(Partition partition) {
        return CompareAndSet.value(partition, clustering());
    }
}
