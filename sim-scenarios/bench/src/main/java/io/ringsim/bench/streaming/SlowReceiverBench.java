package io.ringsim.bench.streaming;

import static io.ringsim.bench.harness.BenchResult.withoutBaseline;

import akka.actor.Address;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.RealWorld;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.Throughput;
import io.ringsim.workload.Percentiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures how a slow receiver affects the sender. The sender has 4 GiB to stream, and the receiver's disk writes 1
 * MiB/s. The benchmark records the heap of both, the bytes in flight and the throughput of the sender's other sessions.
 * The slow session is cancelled after a minute.
 */
@RealWorld("measures real processes")
public final class SlowReceiverBench implements Bench {
    private static final String CASE = "slow-receiver/";
    private static final double MIB = 1 << 20;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long BYTES_TO_SEND = BenchScale.of(4L << 30, 48L << 20);
    private static final int SSTABLES = 16;
    private static final long SLOW_BYTES_PER_SECOND = 1 << 20;
    private static final int SAMPLES = BenchScale.of(12, 1);
    private static final int SECONDS_PER_SAMPLE = BenchScale.of(5, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(3, 0);
    private static final int ROUNDS = BenchScale.of(5, 1);
    private static final long POLL_NANOS = 50_000_000;
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The lookup key for the host of all nodes other than the slow one. */
    private static final NodeId OTHERS = new NodeId("others");

    /** The ranges that the other sessions stream: an eighth of the ring. */
    private static final List<TokenRange> OTHER_SESSION_RANGES =
            List.of(new TokenRange(new LongToken(0), new LongToken(Long.MAX_VALUE / 4)));

    @Override
    public String name() {
        return "streaming";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        var hosts = new ConcurrentHashMap<NodeId, Address>();
        try (var folder = BenchFolder.create("slow-receiver");
                var host = StreamingHost.start(node -> hostOf(node, hosts), StreamedData.settings())) {
            progress.accept("writing " + BYTES_TO_SEND / (1 << 20) + " MiB to send");
            var sender = host.startNode("sender", folder.createDirectory("sender"), Throughput.UNLIMITED);
            StreamedData.write(sender.engine(), SSTABLES, BYTES_TO_SEND / SSTABLES);
            var slow = folder.createDirectory(Experiment.SLOW);
            try (var otherProcess = PeerProcess.start(host.address(), PeerProcess.Settings.MEASURED);
                    var receiver = PeerProcess.start(host.address(), PeerProcess.Settings.MEASURED)) {
                receiver.startSlowNode(slow, SLOW_BYTES_PER_SECOND);
                hosts.put(new NodeId(Experiment.SLOW), receiver.address());
                hosts.put(OTHERS, otherProcess.address());
                return new Experiment(host, sender, receiver, slow, otherProcess).measure(progress);
            }
        }
    }

    private static Optional<Address> hostOf(NodeId node, Map<NodeId, Address> hosts) {
        return Optional.ofNullable(hosts.getOrDefault(node, hosts.get(OTHERS)));
    }

    /** The used heap of both ends and the data sent but not yet written, in MiB. */
    private record Sample(double senderHeapMib, double receiverHeapMib, double inFlightMib) {}

    /** One run of the benchmark, with a sender and its receivers. */
    @RealWorld("measures real processes")
    private static final class Experiment {
        private static final String SLOW = "slow";
        private static final String PLAN = "slow receiver";

        private final StreamingHost host;
        private final StreamingHost.Node sender;
        private final PeerProcess receiver;
        private final Path slowDirectory;
        private final PeerProcess otherProcess;
        private final Map<String, Long> sentBytesByFile = new ConcurrentHashMap<>();
        private final List<Sample> samples = new ArrayList<>();
        private final List<Double> ratesWithoutSlowSession = new ArrayList<>();
        private final List<Double> ratesDuringSlowSession = new ArrayList<>();
        private int otherNodeCount;

        private Experiment(
                StreamingHost host,
                StreamingHost.Node sender,
                PeerProcess receiver,
                Path slowDirectory,
                PeerProcess otherProcess) {
            this.host = host;
            this.sender = sender;
            this.receiver = receiver;
            this.slowDirectory = slowDirectory;
            this.otherProcess = otherProcess;
        }

        private List<BenchResult> measure(Consumer<String> progress) {
            progress.accept("other sessions, before the slow session");
            for (int round = 0; round < WARMUP_ROUNDS; round++) {
                streamToOther();
            }
            measureWithoutSlowSession();

            progress.accept(
                    "other sessions while a receiver writes 1 MiB/s, for " + SAMPLES * SECONDS_PER_SAMPLE + "s");
            double rate = runSlowSession();
            int leaked = awaitCleanup();

            progress.accept("other sessions, after the slow session");
            measureWithoutSlowSession();
            return results(rate, leaked);
        }

        private void measureWithoutSlowSession() {
            for (int round = 0; round < ROUNDS; round++) {
                ratesWithoutSlowSession.add(streamToOther());
            }
        }

        /** Runs the slow session beside other sessions, takes the samples and cancels it. Returns its rate in MiB/s. */
        private double runSlowSession() {
            recordSample();
            long before = receiver.writtenBy(SLOW);
            long begin = System.nanoTime();
            var transfers = StreamedData.transfers("sender", SLOW, StreamingBench.wholeRing());
            var finished = host.stream(sender, PLAN, transfers, this::onEvent);
            for (int i = 1; i <= SAMPLES; i++) {
                long end = begin + TimeUnit.SECONDS.toNanos((long) i * SECONDS_PER_SAMPLE);
                while (System.nanoTime() < end) {
                    ratesDuringSlowSession.add(streamToOther());
                }
                recordSample();
            }
            double rate = (receiver.writtenBy(SLOW) - before) / MIB / ((System.nanoTime() - begin) / NANOS_PER_SECOND);
            sender.streamer().tell(new RangeStreamer.Cancel(PLAN, "the measurement has ended"));
            if (finished.join().succeeded()) {
                throw new IllegalStateException(
                        "the slow session completed before it was cancelled; the benchmark needs more data");
            }
            return rate;
        }

        /** Streams to a new node in the other process, and returns the throughput in MiB/s. */
        private double streamToOther() {
            try (var folder = BenchFolder.create("other")) {
                var node = "other" + otherNodeCount;
                otherNodeCount++;
                otherProcess.startNode(folder.createDirectory(node));
                var transfers = StreamedData.transfers("sender", node, OTHER_SESSION_RANGES);
                long begin = System.nanoTime();
                var finished = host.stream(sender, node, transfers, event -> {}).join();
                long elapsedNanos = System.nanoTime() - begin;
                if (!finished.succeeded()) {
                    throw new IllegalStateException("streaming failed: " + finished.sessions());
                }
                otherProcess.stop(node);
                return finished.sessions().get(0).bytesSent() / MIB / (elapsedNanos / NANOS_PER_SECOND);
            }
        }

        private void onEvent(RangeStreamer.Event event) {
            if (event instanceof RangeStreamer.Progress fileProgress) {
                sentBytesByFile.put(fileProgress.file(), fileProgress.bytes());
            }
        }

        /** Records the current heap usage and bytes in flight. The first sample precedes the slow session. */
        private void recordSample() {
            long sentBytes =
                    sentBytesByFile.values().stream().mapToLong(Long::longValue).sum();
            long written = receiver.writtenBy(SLOW);
            samples.add(new Sample(
                    PeerProcess.ownHeapBytes() / MIB,
                    receiver.heapBytes() / MIB,
                    Math.max(0, sentBytes - written) / MIB));
        }

        /**
         * Returns the number of sessions, references and files that remain after both ends have had time to clean up.
         */
        private int awaitCleanup() {
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            int openResources = countOpenResources();
            while (openResources > 0 && System.nanoTime() < deadline) {
                LockSupport.parkNanos(POLL_NANOS);
                openResources = countOpenResources();
            }
            return openResources;
        }

        private int countOpenResources() {
            try (var paths = Files.walk(slowDirectory)) {
                int files = (int) paths.map(path -> String.valueOf(path.getFileName()))
                        .filter(name -> name.endsWith(".tmp") || name.endsWith(".db"))
                        .count();
                return host.countOpenResources(sender) + (int) receiver.countOpenResources(SLOW) + files;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private List<BenchResult> results(double rate, int leaked) {
            var during = samples.subList(1, samples.size());
            var results = new ArrayList<BenchResult>();
            results.add(new BenchResult(
                    CASE + "others",
                    "MiB/s",
                    new Percentiles<>(ratesDuringSlowSession),
                    new Percentiles<>(ratesWithoutSlowSession),
                    "the same session without the slow one",
                    /* largerIsBetter= */ true));
            results.add(new BenchResult(
                    CASE + "rate",
                    "MiB/s",
                    Percentiles.exactly(rate),
                    Percentiles.exactly(1),
                    "the write limit of the receiver's disk",
                    /* largerIsBetter= */ true));
            results.add(heapResult(
                    "sender",
                    during.stream().map(Sample::senderHeapMib),
                    samples.get(0).senderHeapMib()));
            results.add(heapResult(
                    "receiver",
                    during.stream().map(Sample::receiverHeapMib),
                    samples.get(0).receiverHeapMib()));
            results.add(withoutBaseline(
                    CASE + "in-flight",
                    "MiB",
                    new Percentiles<>(during.stream().map(Sample::inFlightMib).toList())));
            results.add(withoutBaseline(CASE + "left", "sessions, references, files", Percentiles.exactly(leaked)));
            results.addAll(resultsPerSample());
            return results;
        }

        private List<BenchResult> resultsPerSample() {
            var results = new ArrayList<BenchResult>();
            for (int i = 0; i < samples.size(); i++) {
                var sample = samples.get(i);
                results.add(withoutBaseline(
                        sampleName(i, "heap-sender"), "MiB", Percentiles.exactly(sample.senderHeapMib())));
                results.add(withoutBaseline(
                        sampleName(i, "heap-receiver"), "MiB", Percentiles.exactly(sample.receiverHeapMib())));
                results.add(
                        withoutBaseline(sampleName(i, "in-flight"), "MiB", Percentiles.exactly(sample.inFlightMib())));
            }
            return results;
        }

        private static BenchResult heapResult(String side, Stream<Double> during, double before) {
            return new BenchResult(
                    CASE + "heap-" + side,
                    "MiB",
                    new Percentiles<>(during.toList()),
                    Percentiles.exactly(before),
                    "before the slow session",
                    /* largerIsBetter= */ false);
        }
    }

    private static String sampleName(int sample, String label) {
        return CASE + label + "/" + sample * SECONDS_PER_SAMPLE + "s";
    }
}
