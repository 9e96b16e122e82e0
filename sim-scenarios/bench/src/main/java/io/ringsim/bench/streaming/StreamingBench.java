package io.ringsim.bench.streaming;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.RealWorld;
import io.ringsim.streaming.Throughput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Measures SSTable streaming between two processes and within one process, against a minimal program that transfers the
 * same bytes.
 */
@RealWorld("measures real processes")
public record StreamingBench(TimeBudget budget) implements Bench {
    private static final int ROUNDS = BenchScale.of(9, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(4, 0);

    /** The number of bytes streamed in each case. */
    static final long LARGE = BenchScale.of(1L << 30, 8L << 20);

    private static final long MIB = 1 << 20;
    private static final int SMALL_FILES = BenchScale.of(64, 4);

    /**
     * The number of warm-up rounds with little data. They let the JIT compile the per-file code, as it would have in a
     * long-running host.
     */
    private static final int JIT_WARMUP_ROUNDS = BenchScale.of(100, 1);

    private static final int WARMUP_FILES = 16;
    private static final long WARMUP_BYTES = BenchScale.of(16L << 20, 1L << 20);
    private static final int VNODES = 16;
    /** Requests omit 1/GAP of each vnode's range, so that adjacent SSTable sections are not merged. */
    private static final long GAP = 1_000;

    @Override
    public String name() {
        return "streaming";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        budget.divideAmong(6); // the warm-up and five cases
        var sender = new AtomicReference<PeerProcess>();
        try (var folder = BenchFolder.create("streaming");
                var host = StreamingHost.start(
                        node -> Optional.ofNullable(sender.get()).map(PeerProcess::address), StreamedData.settings())) {
            progress.accept("writing SSTables to send");
            var large = writeSSTables(host, folder, "large", 1, LARGE);
            var small = writeSSTables(host, folder, "small", SMALL_FILES, LARGE / SMALL_FILES);
            var warmUpData = writeSSTables(host, folder, "little", WARMUP_FILES, WARMUP_BYTES / WARMUP_FILES);
            var executor = Executors.newCachedThreadPool();
            try (var peer = PeerProcess.start(host.address(), PeerProcess.Settings.MEASURED)) {
                sender.set(peer);
                warmUp(progress, host, peer, warmUpData, executor);
                var results = new ArrayList<>(measureBetweenProcesses(progress, host, peer, large, small, executor));
                progress.accept("the SSTable of " + LARGE / MIB + " MiB within one process");
                peer.stop("large");
                results.addAll(measureWithinProcess(host, large, executor));
                return results;
            } finally {
                executor.shutdown();
            }
        }
    }

    private static Path writeSSTables(StreamingHost host, BenchFolder folder, String name, int sstables, long bytes) {
        var directory = folder.createDirectory(name);
        var node = host.startNode(name, directory, Throughput.UNLIMITED);
        StreamedData.write(node.engine(), sstables, bytes);
        host.stop(node);
        return directory;
    }

    private void warmUp(
            Consumer<String> progress,
            StreamingHost host,
            PeerProcess sender,
            Path warmUpData,
            ExecutorService executor) {
        progress.accept("warming up");
        sender.startNode(warmUpData);
        Alternation.warmUp(
                budget,
                JIT_WARMUP_ROUNDS,
                new StreamCase(host, "little", wholeRing(), () -> 0),
                new StreamCase(host, "little", slices(), () -> 0),
                new BareTransfer(sender, StreamedData.files(warmUpData), executor));
        sender.stop("little");
    }

    private List<BenchResult> measureBetweenProcesses(
            Consumer<String> progress,
            StreamingHost host,
            PeerProcess sender,
            Path large,
            Path small,
            ExecutorService executor) {
        sender.startNode(large);
        sender.startNode(small);
        LongSupplier cpu = () -> PeerProcess.ownCpuNanos() + sender.cpuNanos();
        var bareLarge = bare(new BareTransfer(sender, StreamedData.files(large), executor));
        var bareSmall = bare(new BareTransfer(sender, StreamedData.files(small), executor));
        var results = new ArrayList<BenchResult>();
        progress.accept("one SSTable of " + LARGE / MIB + " MiB");
        results.addAll(new StreamCase(host, "large", wholeRing(), cpu)
                .measure("large", bareLarge, budget, WARMUP_ROUNDS, ROUNDS));
        progress.accept("the same SSTable in sections for " + VNODES + " vnodes");
        results.addAll(new StreamCase(host, "large", slices(), cpu)
                .measure("sections", bareLarge, budget, WARMUP_ROUNDS, ROUNDS));
        FileCreationProbe.warnIfSlow(progress);
        progress.accept(SMALL_FILES + " SSTables of " + (LARGE / SMALL_FILES / MIB) + " MiB");
        results.addAll(new StreamCase(host, "small", wholeRing(), cpu)
                .measure("small", bareSmall, budget, WARMUP_ROUNDS, ROUNDS));
        progress.accept("the same SSTables in sections");
        results.addAll(new StreamCase(host, "small", slices(), cpu)
                .measure("sections-small", bareSmall, budget, WARMUP_ROUNDS, ROUNDS));
        return results;
    }

    private static StreamCase.Reference bare(BareTransfer transfer) {
        return new StreamCase.Reference("bare", "minimal program: transferTo, CRC32C, write, fsync", transfer);
    }

    private List<BenchResult> measureWithinProcess(StreamingHost host, Path large, ExecutorService executor) {
        var source = host.startNode("large", large, Throughput.UNLIMITED);
        var copy = new StreamCase.Reference(
                "copy",
                "plain file copy: read, CRC32C, write, fsync",
                new PlainCopy(StreamedData.files(large), executor));
        var results = new StreamCase(host, "large", wholeRing(), PeerProcess::ownCpuNanos)
                .measure("in-jvm", copy, budget, WARMUP_ROUNDS, ROUNDS);
        host.stop(source);
        return results;
    }

    static List<TokenRange> wholeRing() {
        var minimum = Partitioner.MURMUR3.minimum();
        return List.of(new TokenRange(minimum, minimum));
    }

    /** Returns one token range for each of {@link #VNODES} equal parts of the ring, with small gaps between them. */
    private static List<TokenRange> slices() {
        long width = Long.MAX_VALUE / VNODES * 2;
        var slices = new ArrayList<TokenRange>();
        for (int i = 0; i < VNODES; i++) {
            long left = Long.MIN_VALUE + 1 + i * width;
            slices.add(new TokenRange(new LongToken(left), new LongToken(left + width - width / GAP)));
        }
        return slices;
    }
}
