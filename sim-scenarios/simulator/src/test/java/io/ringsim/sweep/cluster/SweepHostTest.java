package io.ringsim.sweep.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import io.ringsim.streaming.channel.SharedSecret;
import io.ringsim.sweep.Trial;
import io.ringsim.sweep.TrialExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests distributed sweeps over real Akka clusters on the loopback interface. */
class SweepHostTest {
    private static final int SEEDS = 12;
    private static final Scenario SCENARIO =
            ScenarioReader.read(Source.of("small.yaml", """
    ringsim: 1
    ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
    keyspaces:
      k: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { rows: 10, row: 10B } } }
    model: { ring_delay: 5s }
    workload: { clients: 1, rate: 1/s, keys: { count: 2 }, for: 5s }
    operations: { mix: [bootstrap], from: 1s, until: 5s }
    faults: { mix: [delay], until: 10s }
    """), Path.of("."), List.of(), new Problems());

    private static final SharedSecret SECRET = new SharedSecret("only-for-this-test");

    private final InetSocketAddress address = freeAddress();
    private final List<String> messages = new CopyOnWriteArrayList<>();

    private static InetSocketAddress freeAddress() {
        try (var socket = new ServerSocket(0)) {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), socket.getLocalPort());
        } catch (IOException none) {
            throw new UncheckedIOException(none);
        }
    }

    private FutureTask<Long> start(SweepWorker worker) {
        var work = new FutureTask<>(() -> worker.work(
                new InetSocketAddress(address.getAddress(), 0), address, new SharedSecret("only-for-this-test"), 1));
        new Thread(work).start();
        return work;
    }

    private static List<RunResult> sweep(TrialExecutor worlds, Consumer<RunResult> done) {
        return worlds.run(number -> new Trial(SCENARIO, number), SEEDS, any -> false, done).values().stream()
                .map(run -> run.withWallTime(Duration.ZERO))
                .toList();
    }

    /** Returns a single-threaded executor that starts its first trial only after the event. */
    private static TrialExecutor after(CompletableFuture<?> event) {
        return new TrialExecutor(
                () -> {
                    event.orTimeout(3, TimeUnit.MINUTES).join();
                    return new RingRunner();
                },
                1,
                () -> false);
    }

    @Tag("full")
    @Test
    void anotherWorkerRunsTheSeedsOfALostOneAndTheResultIsThatOfOneMachine() throws Exception {
        var hasSeed = new CompletableFuture<Long>();
        var allButOne = new CompletableFuture<Boolean>();
        var lost = new SweepWorker(
                (scenario, seed, listener) -> {
                    hasSeed.complete(seed);
                    allButOne.join();
                    return new RingRunner().run(scenario, seed, listener);
                },
                "a",
                messages::add);
        var other = new SweepWorker(new RingRunner(), "a", messages::add);
        var first = start(lost);
        var second = new FutureTask<>(() -> {
            hasSeed.get();
            lost.stop();
            return start(other).get();
        });
        new Thread(second).start();
        var done = new AtomicLong();

        try (var host = new SweepHost(address, SECRET, "a", messages::add)) {
            var results = sweep(after(allButOne).withRemoteWorkers(host::share), any -> {
                if (done.incrementAndGet() == SEEDS - 1) {
                    allButOne.complete(true);
                }
            });

            assertThat(results).isEqualTo(sweep(new TrialExecutor(RingRunner::new, 1, () -> false), any -> {}));
            assertThat(host.workerResultCount()).isEqualTo(SEEDS - 1);
        } finally {
            lost.stop();
            other.stop();
        }
        assertThat(first.get()).isZero();
        assertThat(second.get()).isGreaterThanOrEqualTo(SEEDS - 1);
        assertThat(messages).anyMatch(line -> line.endsWith("is unreachable; its seeds are reassigned"));
    }

    @Tag("full")
    @Test
    void aWorkerOfAnotherBuildRefusesAndTheHostRunsItsSeeds() throws Exception {
        var work = start(new SweepWorker(new RingRunner(), "b", messages::add));
        var refused = CompletableFuture.runAsync(
                () -> assertThatThrownBy(work::get).hasMessageContaining("copy the sweep host's ringsim.jar"));

        try (var host = new SweepHost(address, SECRET, "a", messages::add)) {
            assertThat(sweep(after(refused).withRemoteWorkers(host::share), any -> {}))
                    .hasSize(SEEDS);
            assertThat(host.workerResultCount()).isZero();
        }
    }

    @Test
    void aPeerWithoutTheSecretIsRefusedAndAWorkerSaysWhy() throws Exception {
        var other = new SharedSecret("the-secret-of-another-sweep");
        try (var host = new SweepHost(address, SECRET, "a", messages::add)) {
            var worker = new SweepWorker(new RingRunner(), "a", messages::add);
            assertThatThrownBy(() -> worker.work(new InetSocketAddress(address.getAddress(), 0), address, other, 1))
                    .hasMessageContaining("has a different secret");

            // An intruder accepts the host's certificate, but has none of its own.
            var intruder = SSLContext.getInstance("TLSv1.3");
            intruder.init(null, new TrustManager[] {new TrustingEveryone()}, null);
            try (var socket = intruder.getSocketFactory().createSocket(address.getAddress(), address.getPort())) {
                socket.setSoTimeout(60_000);
                assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SSLHandshakeException.class);
            }
            assertThat(messages).isEmpty();
            assertThat(host.workerResultCount()).isZero();
        }
    }

    private static final class TrustingEveryone implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
