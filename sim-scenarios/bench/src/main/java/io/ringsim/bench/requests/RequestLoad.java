package io.ringsim.bench.requests;

import io.ringsim.bench.harness.BenchScale;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import org.HdrHistogram.ConcurrentHistogram;

/** A closed-loop load that writes new rows and reads random ones. A failed request or a wrong value ends it. */
@RealWorld("measures real time")
final class RequestLoad {
    private static final int VALUE_BYTES = 100;

    /** A table under load. Both methods block, and throw if the request fails. */
    interface Rows {
        void write(long key, byte[] value);

        Optional<byte[]> read(long key);
    }

    /** The result of one phase. The CPU time and the bytes are those of all servers, per request. */
    record Measurement(String name, double perSecond, double p99Millis, double cpuMicros, double allocatedBytes) {}

    private final Rows rows;
    private final List<MBeanServerConnection> servers;
    private final AtomicLong written = new AtomicLong();

    RequestLoad(Rows rows, List<MBeanServerConnection> servers) {
        this.rows = rows;
        this.servers = servers;
    }

    /** Measures the first writes, and then the first reads. */
    List<Measurement> measureCold(int callers) throws Exception {
        return List.of(
                measure("cold/write", callers, seconds(30), this::write),
                measure("cold/read", callers, seconds(20), this::read));
    }

    /** Completes the minute that {@link #measureCold} began, and then measures with the given callers and with one. */
    List<Measurement> measureWarm(int callers) throws Exception {
        var _ = measure("warm-up", callers, seconds(10), this::write);
        return List.of(
                measure("warm/write", callers, seconds(8), this::write),
                measure("warm/read", callers, seconds(8), this::read),
                measure("warm/write", 1, seconds(4), this::write),
                measure("warm/read", 1, seconds(4), this::read));
    }

    private static Duration seconds(long seconds) {
        return Duration.ofMillis(BenchScale.of(seconds * 1_000, 200));
    }

    void write() {
        long key = written.getAndIncrement();
        rows.write(key, valueOf(key));
    }

    /** Reads a row. No write is in flight, so every key has been acknowledged. */
    void read() {
        long key = ThreadLocalRandom.current().nextLong(written.get());
        var value = rows.read(key).orElseThrow(() -> new IllegalStateException("row " + key + " is missing"));
        if (!Arrays.equals(value, valueOf(key))) {
            throw new IllegalStateException("row " + key + " has the wrong value");
        }
    }

    private static byte[] valueOf(long key) {
        var value = new byte[VALUE_BYTES];
        new SplittableRandom(key).nextBytes(value);
        return value;
    }

    /** Lets each caller repeat the request for the duration, and at least once. */
    Measurement measure(String name, int callers, Duration duration, Runnable request) throws Exception {
        var latencies = new ConcurrentHistogram(/* numberOfSignificantValueDigits= */ 3);
        long bytesBefore = allocatedBytes();
        long cpuBefore = cpuNanos();
        long start = System.nanoTime();
        Callable<?> caller = Executors.callable(() -> {
            do {
                long sent = System.nanoTime();
                request.run();
                latencies.recordValue(System.nanoTime() - sent);
            } while (System.nanoTime() - start < duration.toNanos());
        });
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var ended : threads.invokeAll(Collections.nCopies(callers, caller))) {
                ended.get();
            }
        }
        double requests = (double) latencies.getTotalCount();
        return new Measurement(
                name + "-" + callers,
                requests * 1e9 / (double) (System.nanoTime() - start),
                (double) latencies.getValueAtPercentile(99) / 1e6,
                (double) (cpuNanos() - cpuBefore) / 1e3 / requests,
                (double) (allocatedBytes() - bytesBefore) / requests);
    }

    private long cpuNanos() throws IOException, JMException {
        return sum("OperatingSystem", "ProcessCpuTime");
    }

    private long allocatedBytes() throws IOException, JMException {
        return sum("Threading", "TotalThreadAllocatedBytes");
    }

    private long sum(String bean, String attribute) throws IOException, JMException {
        long sum = 0;
        for (var server : servers) {
            sum += (Long) server.getAttribute(new ObjectName("java.lang:type=" + bean), attribute);
        }
        return sum;
    }
}
