package io.ringsim.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.VirtualClock;
import io.ringsim.runtime.WorldViolationException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.management.ManagementFactory;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the hooks for time and randomness keep the JDK's contracts, outside a simulation and inside one. */
@Tag("agent")
class ClocksAndRandomnessTest {
    private static final InstantSource STATIC_SOURCE = InstantSource.system();
    private static final SecureRandom STATIC_SECURE_RANDOM = new SecureRandom() {};

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEndlessSleepEndsWithAnInterrupt(boolean isSimulated) throws Exception {
        List<ThrowingCallable> sleeps = List.of(
                () -> Thread.sleep(Long.MAX_VALUE),
                () -> Thread.sleep(Long.MAX_VALUE, 999_999),
                () -> Thread.sleep(ChronoUnit.FOREVER.getDuration()));
        try (var _ = isSimulated ? Simulation.seeded(7) : null) {
            for (var sleep : sleeps) {
                var task = new FutureTask<>(() -> assertThatThrownBy(sleep).isInstanceOf(InterruptedException.class));
                var sleeper = Thread.ofPlatform().start(task);
                Thread.sleep(5);
                assertThat(task.isDone()).isFalse();
                sleeper.interrupt();
                task.get();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSleepPastItsDeadlineReturnsAtOnce(boolean isSimulated) throws Exception {
        try (var _ = isSimulated ? Simulation.seeded(7) : null) {
            Thread.currentThread().interrupt();
            Thread.sleep(Duration.ofMillis(-5));
            Thread.sleep(Duration.ofSeconds(Long.MIN_VALUE));

            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void invalidArgumentsAreRejected(boolean isSimulated) {
        List<ThrowingCallable> calls = List.of(
                () -> Thread.sleep(-1),
                () -> Thread.sleep(1, -1),
                () -> Thread.sleep(0, 1_000_000),
                () -> RandomGenerator.of("none"),
                () -> SecureRandom.getSeed(-1),
                () -> ThreadLocalRandom.current().nextFloat(0));
        try (var _ = isSimulated ? Simulation.seeded(7) : null) {
            calls.forEach(call -> assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class));
            assertThatThrownBy(() -> SecureRandom.getInstance("none")).isInstanceOf(NoSuchAlgorithmException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSeededSha1PrngRepeats(boolean isSimulated) throws Exception {
        try (var _ = isSimulated ? Simulation.seeded(7) : null) {
            var random = SecureRandom.getInstance("SHA1PRNG");
            random.setSeed(42L);

            assertThat(random.getAlgorithm() + " " + random.nextInt()).isEqualTo("SHA1PRNG -720715128");
        }
    }

    @Test
    void aSecureRandomDescribesItselfAsInTheJdk() {
        var random = new SecureRandom();

        assertThat(random).hasToString(realSecureRandom().toString());
        assertThat(random.getAlgorithm()).isEqualTo(realSecureRandom().getAlgorithm());
        assertThat(random.getProvider()).isSameAs(realSecureRandom().getProvider());
        assertThat(STATIC_SECURE_RANDOM.getAlgorithm()).isEqualTo("unknown");
    }

    @RealWorld("is the original to compare with")
    private static SecureRandom realSecureRandom() {
        return new SecureRandom();
    }

    @Test
    void systemClocksAreValues() throws Exception {
        var tokyo = ZoneId.of("Asia/Tokyo");
        var clocks = List.of(Clock.system(tokyo), Clock.tickSeconds(tokyo), InstantSource.system());
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(clocks);
        }

        assertThat(new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject())
                .isEqualTo(clocks);
        assertThat(clocks)
                .hasToString("[SystemClock[Asia/Tokyo], TickClock[SystemClock[Asia/Tokyo],PT1S], SystemInstantSource]");
        assertThat(Clock.system(tokyo).withZone(ZoneOffset.UTC))
                .isEqualTo(Clock.systemUTC())
                .hasSameHashCodeAs(Clock.systemUTC());
    }

    @Test
    void anInstantSourceAndTheUptimeShowVirtualTime() {
        try (var simulation = Simulation.seeded(7)) {
            simulation.runFor(Duration.ofHours(1));

            assertThat(STATIC_SOURCE.instant()).isEqualTo(VirtualClock.EPOCH.plusSeconds(3_600));
            assertThat(ManagementFactory.getRuntimeMXBean().getUptime()).isEqualTo(3_600_000);
            assertThat(ManagementFactory.getRuntimeMXBean().getStartTime())
                    .isEqualTo(VirtualClock.EPOCH.toEpochMilli());
        }
    }

    @Test
    void aCalendarSubclassMayCreateItsSuperclassWhileItIsConstructed() {
        class Copy extends GregorianCalendar {
            final Calendar original = new GregorianCalendar();

            Copy() {
                super(new GregorianCalendar().getTimeZone());
            }
        }
        try (var _ = Simulation.seeded(7)) {
            var copy = new Copy();

            assertThat(List.of(copy.toInstant(), copy.original.toInstant())).containsOnly(VirtualClock.EPOCH);
        }
    }

    @Test
    void generatorsFollowTheSeed() throws Exception {
        RandomGenerator local = ThreadLocalRandom.current();
        LongSupplier bound = local::nextLong;
        List<Callable<?>> draws = List.of(
                () -> local.nextLong(),
                bound::getAsLong,
                () -> RandomGeneratorFactory.of("L64X128MixRandom").create().nextLong(),
                STATIC_SECURE_RANDOM::nextGaussian);

        for (var draw : draws) {
            assertThat(simulate(7, draw)).isEqualTo(simulate(7, draw)).isNotEqualTo(simulate(8, draw));
        }
    }

    private static Object simulate(long seed, Callable<?> body) throws Exception {
        try (var _ = Simulation.seeded(seed)) {
            return body.call();
        }
    }

    @Test
    void aGeneratorKeepsItsAlgorithm() throws Exception {
        assertThat(simulate(7, RandomGenerator::getDefault)).hasSameClassAs(RandomGenerator.getDefault());
    }

    @Test
    void aMethodReferenceIsCheckedAndAdaptedLikeACall() {
        try (var _ = Simulation.seeded(7)) {
            ThrowingConsumer<String> transfer = new LinkedTransferQueue<String>()::tryTransfer;
            Function<Function<Integer, String>, CompletableFuture<String>> applyAsync =
                    CompletableFuture.completedFuture(1)::thenApplyAsync;

            assertThatThrownBy(() -> transfer.accept("item")).isInstanceOf(WorldViolationException.class);
            assertThat(applyAsync.apply(_ -> Thread.currentThread().getName()).join())
                    .startsWith("world-");
        }
    }

    @Test
    void aFutureKeepsItsDefaultExecutor() {
        var tasks = new ArrayList<Runnable>();
        CompletableFuture<String> future = new CompletableFuture<>() {
            @Override
            public Executor defaultExecutor() {
                return tasks::add;
            }
        };
        future.complete("done");

        var _ = future.thenApplyAsync(String::length);
        var _ = future.thenCombineAsync(future, String::concat);

        assertThat(tasks).hasSize(2);
    }
}
