package io.ringsim.check.client;

import akka.Done;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.node.ClientCommand;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.Contact;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.SideWorkload;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A workload that increments a counter, and updates a register by compare-and-set. Each response is checked
 * immediately. The values have their own partition, so that no other client deletes them.
 */
final class CounterWorkload implements SideWorkload {
    private static final int CLIENTS = 3;
    private static final Bytes COUNTER_ROW = Bytes.utf8("counter");
    private static final Bytes COLUMN = Bytes.utf8("value");

    private final Workload workload;
    private final Key key;
    private final List<PartitionId> partitions;
    private final SideChecks checks;
    private final Randomness random;
    private final CounterModel counter = new CounterModel(CounterWorkload::sum);
    private final SerialWorkload register;

    /**
     * The number of times that the model was resynchronized with the replicas after a possible data loss. A response is
     * ignored if that happened while its request was open.
     */
    private int resumeCount;

    CounterWorkload(
            Workload workload,
            Partitioner partitioner,
            Randomness random,
            Supplier<List<Contact>> contacts,
            SideChecks checks) {
        this.workload = workload;
        this.key = Key.of(partitioner, Bytes.utf8(workload.keyPrefix() + "number"));
        this.partitions = List.of(new PartitionId(workload.table(), key));
        this.checks = checks;
        this.random = random;
        this.register = new SerialWorkload(partitions.get(0), random, contacts, checks);
    }

    @Override
    public int clients() {
        return CLIENTS;
    }

    @Override
    public double share() {
        return workload.mix().adds();
    }

    @Override
    public Randomness random() {
        return random;
    }

    @Override
    public List<PartitionId> partitions() {
        return partitions;
    }

    @Override
    public RequestType nextType() {
        return random.pick(workload.addTypes());
    }

    @Override
    public Key nextKey() {
        return key;
    }

    @Override
    public Ask next(RequestType type, Key partition, int client, NodeId coordinator, Duration now) {
        checks.maybeResume(partitions, this::resume);
        var level = SideWorkload.levelOf(type);
        var name = "counter client " + client + ", at " + level + " through " + coordinator + " at "
                + Amounts.timestamp(now);
        var request = new RequestRef(coordinator, now);
        return switch (type) {
            case CONDITIONAL -> register.write(name, request);
            case SERIAL_READ -> register.read(name, request);
            case COUNTER -> increment(request, level);
            default -> readCounter(name, request, level);
        };
    }

    private Ask increment(RequestRef request, ConsistencyLevel level) {
        int resumeCountAtStart = resumeCount;
        var row = Row.of(COUNTER_ROW, Cell.live(COLUMN, /* timestamp= */ 0, Bytes.ofLong(1)));
        var increment = Mutation.of(workload.table(), Partition.of(key, row));
        counter.recordRequest();
        return new Ask(replyTo -> new ClientCommand.Count(increment, level, replyTo), written -> {
            if (resumeCount == resumeCountAtStart) {
                counter.recordAcknowledgement(request, checks.now());
            }
            return Done.INSTANCE;
        });
    }

    private Ask readCounter(String name, RequestRef request, ConsistencyLevel level) {
        int resumeCountAtStart = resumeCount;
        long acknowledgedBefore = counter.acknowledgedCount();
        var query = PartitionQuery.forClusterings(workload.table(), key, List.of(COUNTER_ROW));
        return new Ask(replyTo -> new ClientCommand.Read(query, level, replyTo), outcome -> {
            long count = sum(((ReadOutcome.Found) outcome).partition());
            var violation = counter.checkCount(count, acknowledgedBefore);
            if (violation.isPresent() && resumeCount == resumeCountAtStart) {
                var named = violation.get().withPrefix(name + ", ").withRequests(List.of(request));
                checks.reportCounter(
                        partitions.get(0), named, counter, count, acknowledgedBefore, Optional.of(request));
            }
            return Done.INSTANCE;
        });
    }

    /** Resynchronizes the register and the counter with the replicas' data, and reports any writes that were lost. */
    private void resume(PartitionId partition, Partition agreedCopy) {
        resumeCount++;
        var name = checks.describeInspection(partition);
        long acknowledgedBefore = counter.acknowledgedCount();
        register.resume(agreedCopy)
                .ifPresent(lost -> checks.reportRegister(partition, lost.withPrefix(name), Optional.empty()));
        counter.resume(sum(agreedCopy))
                .ifPresent(lost -> checks.reportCounter(
                        partition,
                        lost.withPrefix(name),
                        counter,
                        sum(agreedCopy),
                        acknowledgedBefore,
                        Optional.empty()));
    }

    /** Returns the sum of the counter's shards. */
    private static long sum(Partition partition) {
        return CounterModel.sum(partition.rows().stream()
                .filter(row -> row.clustering().equals(COUNTER_ROW))
                .toList());
    }
}
