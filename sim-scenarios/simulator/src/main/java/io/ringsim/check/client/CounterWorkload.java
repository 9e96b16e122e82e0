package io.ringsim.check.client;

import io.ringsim.workload.Workload;
import io.ringsim.workload.SideWorkload;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.Clients;
import io.ringsim.workload.Contact;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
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
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A workload that increments a counter, and updates a register by compare-and-set. Each response is checked
 * immediately. The values have their own partition, so that no other client deletes them.
 */
public final class CounterWorkload implements SideWorkload {
    private static final int CLIENTS = 3;
    private static final Bytes COUNTER = Bytes.utf8("counter");
    private static final Bytes COLUMN = Bytes.utf8("value");

    private final Workload workload;
    private final Key key;
    private final Randomness random;
    private final CounterModel counter = new CounterModel();
    private final SerialWorkload register;

    /** The number of times that the model was restarted. The response to an earlier request no longer counts. */
    private int resumes;

    public CounterWorkload(Workload workload, Partitioner partitioner, Randomness random, Supplier<List<Contact>> contacts) {
        this.workload = workload;
        this.key = key(workload, partitioner);
        this.random = random;
        this.register = new SerialWorkload(workload.table(), key, random, contacts);
    }

    /** Returns the types of the requests. CQL sees no counter column in the workload's table. */
    public static List<RequestType> types(Workload workload) {
        return workload.transport() == Workload.Transport.CQL
                ? List.of(RequestType.CONDITIONAL, RequestType.SERIAL_READ)
                : List.of(RequestType.CONDITIONAL, RequestType.COUNTER, RequestType.SERIAL_READ, RequestType.READ);
    }

    public static Key key(Workload workload, Partitioner partitioner) {
        return Key.of(partitioner, Bytes.utf8(workload.keyPrefix() + "number"));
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
    public RequestType nextType() {
        return random.pick(types(workload));
    }

    @Override
    public Key nextKey() {
        return key;
    }

    @Override
    public Ask next(RequestType type, Key partition, int client, NodeId coordinator, Duration now) {
        var level = SideWorkload.levelOf(type);
        var name = "counter client " + client + ", at " + level + " through " + coordinator + " at "
                + Amounts.timestamp(now);
        var request = new RequestRef(coordinator, now);
        return switch (type) {
            case CONDITIONAL -> register.write(name, request);
            case SERIAL_READ -> register.read(name, request);
            case COUNTER -> count(level);
            default -> readCounter(name, request, level);
        };
    }

    private Ask count(ConsistencyLevel level) {
        int resumesBefore = resumes;
        var row = Row.of(COUNTER, Cell.live(COLUMN, 0, Bytes.ofLong(1)));
        var increment = Mutation.of(workload.table(), Partition.of(key, row));
        counter.count();
        return new Ask(replyTo -> new ClientCommand.Count(increment, level, replyTo), written -> {
            if (resumes == resumesBefore) {
                counter.hasCounted();
            }
            return Consistent.INSTANCE;
        });
    }

    private Ask readCounter(String name, RequestRef request, ConsistencyLevel level) {
        int resumesBefore = resumes;
        long acknowledged = counter.counted();
        var query = PartitionQuery.named(workload.table(), key, List.of(COUNTER));
        return new Ask(
                replyTo -> new ClientCommand.Read(query, level, replyTo),
                found -> counter.foundCount(sum(((ReadOutcome.Found) found).partition()), acknowledged)
                        .filter(any -> resumes == resumesBefore)
                        .<Step>map(violation -> new Inconsistent(
                                key, violation.prefixed(name + ", ").withRequests(List.of(request))))
                        .orElse(Consistent.INSTANCE));
    }

    @Override
    public Optional<Inconsistent> resume(Partition held, Duration now) {
        if (!held.key().equals(key)) {
            return Optional.empty();
        }
        resumes++;
        var name = "an inspection of the replicas of " + Clients.name(key) + " at " + Amounts.timestamp(now) + " ";
        var lostCount = counter.resume(sum(held));
        return register.resume(held).or(() -> lostCount).map(lost -> new Inconsistent(key, lost.prefixed(name)));
    }

    /** Returns the sum of the counter's shards. */
    private static long sum(Partition partition) {
        return CounterModel.sum(partition.rows().stream()
                .filter(row -> row.clustering().equals(COUNTER))
                .toList());
    }
}
