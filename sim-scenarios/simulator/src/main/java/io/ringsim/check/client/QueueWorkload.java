package io.ringsim.check.client;

import akka.Done;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Position;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.node.ClientCommand;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.SideWorkload;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A workload that uses its own partitions as queues at QUORUM: it appends rows and deletes the oldest ones.
 * Occasionally it reads a queue in small pages and checks the result. By then the replicas have missed different writes
 * and tombstones, so their pages end at different rows.
 */
final class QueueWorkload implements SideWorkload {
    private static final int QUEUES = 4;
    private static final double READ_PROBABILITY = 0.03;
    /** A queue of this length is as likely to grow as to shrink. */
    private static final int BALANCED_LENGTH = 8;

    private static final int PAGE_SIZE_MAX = 4;
    private static final Bytes COLUMN = Bytes.utf8("value");
    /** The prefix of each clustering key, which the row's number follows. */
    static final String ROW_PREFIX = "queued ";

    private static final long ROW_MAX = 999_999_999;

    private static final String FORWARDS = "forwards";
    private static final String BACKWARDS = "backwards";
    private static final String AS_RANGE = "as a range";

    private record Queue(Key key, QueueRows rows) {}

    /**
     * A paged read in progress.
     *
     * @param description a description of the query, for messages
     * @param rows the rows of the pages received so far
     */
    private record PagedRead(Queue queue, NodeId coordinator, String description, Duration began, List<Long> rows) {}

    private final Workload workload;
    private final Partitioner partitioner;
    private final Randomness random;
    private final Clock clock;
    private final List<Queue> queues;
    private final List<PartitionId> partitions;
    private final SideChecks checks;
    private long lastTimestamp;

    QueueWorkload(Workload workload, Partitioner partitioner, Randomness random, Clock clock, SideChecks checks) {
        this.workload = workload;
        this.partitioner = partitioner;
        this.random = random;
        this.clock = clock;
        this.checks = checks;
        this.queues = IntStream.rangeClosed(1, QUEUES)
                .mapToObj(number -> Key.of(partitioner, Bytes.utf8(workload.keyPrefix() + "queue" + number)))
                .map(key -> new Queue(key, new QueueRows()))
                .toList();
        this.partitions = queues.stream()
                .map(queue -> new PartitionId(workload.table(), queue.key()))
                .toList();
    }

    @Override
    public int clients() {
        return 1;
    }

    @Override
    public double share() {
        return workload.mix().queues();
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
        return random.withProbability(READ_PROBABILITY) ? RequestType.READ : RequestType.WRITE;
    }

    @Override
    public Key nextKey() {
        return random.pick(queues).key();
    }

    @Override
    public Ask next(RequestType type, Key partition, int client, NodeId coordinator, Duration now) {
        checks.maybeResume(partitions, this::resume);
        var queue = queueOf(partition);
        return type.isRead() ? read(queue, coordinator, now) : write(queue, new RequestRef(coordinator, now));
    }

    /** Resynchronizes the model of a queue with the replicas' data, and reports any write that was lost. */
    private void resume(PartitionId partition, Partition agreedCopy) {
        var lost = queueOf(partition.key()).rows().resume(liveRowNumbers(agreedCopy));
        lost.ifPresent(contradiction -> checks.report(
                partition,
                contradiction.withContext(checks.describeInspection(partition), Optional.empty()),
                Optional.empty()));
    }

    private Queue queueOf(Key key) {
        return queues.stream()
                .filter(queue -> queue.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    private Ask write(Queue queue, RequestRef request) {
        lastTimestamp = Math.max(lastTimestamp + 1, ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
        var rows = queue.rows();
        boolean isInsert = random.nextInt(2 * BALANCED_LENGTH) >= rows.size();
        long number = isInsert ? rows.beginInsert() : rows.beginDelete();
        long writeTimestamp = lastTimestamp;
        var row = isInsert
                ? Row.of(clusteringOf(number), Cell.live(COLUMN, lastTimestamp, Bytes.ofLong(number)))
                : Row.deleted(clusteringOf(number), new Deletion(lastTimestamp, nowSeconds()));
        var mutation =
                Mutation.of(workload.table(), Partition.of(queue.key(), row)).datedAt(nowSeconds());
        return new Ask(replyTo -> new ClientCommand.Write(mutation, ConsistencyLevel.QUORUM, replyTo), written -> {
            var write = new QueueRows.Write(request, checks.now(), writeTimestamp);
            if (isInsert) {
                rows.completeInsert(number, write);
            } else {
                rows.completeDelete(number, write);
            }
            return Done.INSTANCE;
        });
    }

    private Ask read(Queue queue, NodeId coordinator, Duration now) {
        int pageSize = 1 + random.nextInt(PAGE_SIZE_MAX);
        var direction = random.pick(List.of(FORWARDS, BACKWARDS, AS_RANGE));
        var pagedRead =
                new PagedRead(queue, coordinator, direction + " in pages of " + pageSize, now, new ArrayList<>());
        if (!direction.equals(AS_RANGE)) {
            return readRows(pagedRead, sliceBetween(0, ROW_MAX), direction.equals(BACKWARDS), pageSize);
        }
        var range = new TokenRange(partitioner.minimum(), queue.key().token());
        var slices = List.of(sliceBetween(0, ROW_MAX));
        return readRange(
                pagedRead,
                new RangeQuery(
                        workload.table(), range, Optional.empty(), slices, List.of(), Integer.MAX_VALUE, pageSize));
    }

    private Ask readRows(PagedRead pagedRead, Slice remainingRows, boolean isBackwards, int pageSize) {
        var query = new PartitionQuery(
                workload.table(), pagedRead.queue().key(), List.of(remainingRows), List.of(), isBackwards, pageSize);
        return new Ask(replyTo -> new ClientCommand.Read(query, ConsistencyLevel.QUORUM, replyTo), outcome -> {
            var rows = liveRowNumbers(((ReadOutcome.Found) outcome).partition());
            rows.sort(isBackwards ? Comparator.reverseOrder() : Comparator.naturalOrder());
            pagedRead.rows().addAll(rows);
            if (rows.size() < pageSize) {
                return check(pagedRead);
            }
            long last = rows.get(rows.size() - 1);
            return readRows(
                    pagedRead,
                    isBackwards ? sliceBetween(0, last - 1) : sliceBetween(last + 1, ROW_MAX),
                    isBackwards,
                    pageSize);
        });
    }

    private Ask readRange(PagedRead pagedRead, RangeQuery query) {
        return new Ask(replyTo -> new ClientCommand.ReadRange(query, ConsistencyLevel.QUORUM, replyTo), outcome -> {
            var page = (ReadOutcome.Page) outcome;
            page.partitions().stream()
                    .filter(partition ->
                            partition.key().equals(pagedRead.queue().key()))
                    .forEach(partition -> pagedRead.rows().addAll(liveRowNumbers(partition)));
            return page.next().<Step>map(next -> readRange(pagedRead, next)).orElseGet(() -> check(pagedRead));
        });
    }

    private Step check(PagedRead pagedRead) {
        var key = pagedRead.queue().key();
        var contradiction = pagedRead.queue().rows().checkRead(pagedRead.rows());
        if (contradiction.isPresent()) {
            var read = Optional.of(new RequestRef(pagedRead.coordinator(), pagedRead.began()));
            var context =
                    "a client read " + DataLocation.nameOf(key) + " " + pagedRead.description() + ", at QUORUM through "
                            + pagedRead.coordinator() + " at " + Amounts.timestamp(pagedRead.began()) + ", and ";
            checks.report(
                    new PartitionId(workload.table(), key), contradiction.get().withContext(context, read), read);
        }
        return Done.INSTANCE;
    }

    private List<Long> liveRowNumbers(Partition partition) {
        var numbers = new ArrayList<Long>();
        for (var row : partition.rows()) {
            if (row.isLive(nowSeconds())) {
                numbers.add(Long.valueOf(row.clustering().toUtf8().substring(ROW_PREFIX.length())));
            }
        }
        return numbers;
    }

    private static Slice sliceBetween(long first, long last) {
        return new Slice(Position.before(clusteringOf(first)), Position.after(clusteringOf(last)));
    }

    /** Returns a row's clustering key, zero-padded so that rows sort in numeric order. */
    private static Bytes clusteringOf(long row) {
        return Bytes.utf8(String.format(Locale.ROOT, "%s%09d", ROW_PREFIX, row));
    }

    private long nowSeconds() {
        return clock.instant().getEpochSecond();
    }
}
