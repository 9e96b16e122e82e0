import static java.lang.Long.parseLong;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.cassandra.db.ColumnFamilyStore;
import org.apache.cassandra.db.Keyspace;
import org.apache.cassandra.db.SystemKeyspace;
import org.apache.cassandra.db.compaction.CompactionManager;
import org.apache.cassandra.db.partitions.PartitionUpdate;
import org.apache.cassandra.service.CassandraDaemon;
import org.apache.cassandra.utils.FBUtilities;

/**
 * An unmodified Cassandra node with a {@link CommandServer} for these commands:
 *
 * <ul>
 *   <li>{@code grow KEYSPACE TABLE SHAPE FROM TO PER_FLUSH} writes the partitions FROM to TO (exclusive) that this node
 *       replicates. It bypasses the coordinator and the commit log, which is many times faster than a client.
 *   <li>{@code compactions} prints the number of running compactions.
 *   <li>{@code reset-streamed-ranges} lets a rebuild stream the same ranges again.
 *   <li>{@code stream-cpu} prints the CPU time in ms of each thread that has received a stream since the last call.
 *       The first call starts the measurement.
 * </ul>
 */
public final class RecordedNode {
    private static final long FIRST_WRITE_MICROS = 1_699_920_000_000_000L;
    private static final long WRITE_PERIOD_MICROS = TimeUnit.DAYS.toMicros(30);
    private static final String[] STATUSES = {
        "created", "paid", "packed", "shipped", "delivered", "returned", "cancelled", "pending"
    };

    private final Map<Long, Long> cpuMillisByThread = new ConcurrentHashMap<>();
    private boolean isSamplingCpu;

    public static void main(String[] args) throws Exception {
        var server = new CommandServer(args);
        new CassandraDaemon(false).activate();
        server.serve(new RecordedNode()::run);
    }

    private synchronized int run(String[] words, PrintStream out) throws InterruptedException {
        switch (words[0]) {
            case "grow" -> {
                var table = Keyspace.open(words[1]).getColumnFamilyStore(words[2]);
                grow(table, words[3], parseLong(words[4]), parseLong(words[5]), parseLong(words[6]));
            }
            case "compactions" -> out.println(CompactionManager.instance.getActiveCompactions());
            case "reset-streamed-ranges" -> SystemKeyspace.resetAvailableStreamedRanges();
            case "stream-cpu" -> {
                if (!isSamplingCpu) {
                    isSamplingCpu = true;
                    Executors.newSingleThreadScheduledExecutor()
                            .scheduleWithFixedDelay(this::sampleCpu, 0, 25, TimeUnit.MILLISECONDS);
                }
                out.println(cpuMillisByThread.values());
                cpuMillisByThread.clear();
            }
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        }
        return 0;
    }

    /** A receiving thread ends with its session, so its CPU time cannot be read afterwards. */
    private void sampleCpu() {
        var threads = ManagementFactory.getThreadMXBean();
        for (var thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (thread != null && thread.getThreadName().startsWith("Stream-Deserializer")) {
                long millis = TimeUnit.NANOSECONDS.toMillis(threads.getThreadCpuTime(thread.getThreadId()));
                cpuMillisByThread.merge(thread.getThreadId(), millis, Math::max);
            }
        }
    }

    private static void grow(ColumnFamilyStore table, String shape, long from, long to, long perFlush)
            throws InterruptedException {
        long written = 0;
        for (long i = from; i < to; i++) {
            String key = "u" + String.valueOf(10_000_000_000L + i).substring(1);
            var token = table.getPartitioner().getToken(ByteBuffer.wrap(key.getBytes(UTF_8)));
            var replicas = table.keyspace.getReplicationStrategy().getNaturalReplicasForToken(token);
            if (!replicas.contains(FBUtilities.getBroadcastAddressAndPort())) {
                continue;
            }
            long micros = FIRST_WRITE_MICROS + WRITE_PERIOD_MICROS / to * i;
            var partition = PartitionUpdate.simpleBuilder(table.metadata(), key).timestamp(micros);
            addRows(partition, shape, micros, new SplittableRandom(i));
            partition.buildAsMutation().apply(/* durableWrites= */ false);
            if (++written % perFlush == 0) {
                flushAndCompact(table);
            }
        }
        flushAndCompact(table);
    }

    /** Adds 1 KiB of random bytes ("blob"), 1 KiB of compressible text ("json"), or 500 small rows ("series"). */
    private static void addRows(
            PartitionUpdate.SimpleBuilder partition, String shape, long micros, SplittableRandom random) {
        switch (shape) {
            case "blob" -> {
                byte[] value = new byte[1024];
                random.nextBytes(value);
                partition.row().add("v", ByteBuffer.wrap(value));
            }
            case "json" -> {
                var json = new StringBuilder("[");
                while (json.length() < 1000) {
                    json.append("{\"article\":").append(random.nextInt(1_000_000));
                    json.append(",\"status\":\"").append(STATUSES[random.nextInt(STATUSES.length)]);
                    json.append("\",\"quantity\":").append(random.nextInt(9));
                    json.append(",\"cents\":").append(random.nextInt(20_000)).append("},");
                }
                partition.row().add("v", json.toString());
            }
            case "series" -> {
                for (long row = 0; row < 500; row++) {
                    partition.timestamp(micros + row * 10_000_000 + random.nextInt(1000) * 1000);
                    partition.row(micros / 1000 + row * 10_000).add("v", random.nextInt(1000) / 10.0);
                }
            }
            default -> throw new IllegalArgumentException("unknown shape " + shape);
        }
    }

    /** Waits for the compactions after each flush, as on a real node, whose flushes are minutes apart. */
    private static void flushAndCompact(ColumnFamilyStore table) throws InterruptedException {
        table.forceBlockingFlush(ColumnFamilyStore.FlushReason.USER_FORCED);
        int idleChecks = 0;
        while (idleChecks < 2) {
            FBUtilities.waitOnFutures(CompactionManager.instance.submitBackground(table));
            idleChecks = table.getTracker().getCompacting().isEmpty() ? idleChecks + 1 : 0;
            Thread.sleep(5);
        }
    }
}
