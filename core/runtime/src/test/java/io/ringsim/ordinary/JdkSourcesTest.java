package io.ringsim.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Simulation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.security.DrbgParameters;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.Security;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.chrono.Chronology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGenerator.ArbitrarilyJumpableGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Makes every call that {@link JdkSources} finds, directly, through a method reference and through a subclass. If a new
 * JDK fails these tests, add a rule to the agent's {@code TimeRules}, or a sample argument here.
 */
@Tag("agent")
@Tag("full")
@SuppressWarnings("JavaUtilDate") // tests the old API too
class JdkSourcesTest {
    private static final JdkSources SOURCES = new JdkSources();

    /** Changes every field of a date and a time. */
    private static final Duration LATER = Duration.parse("P400DT1H1M1.001S");

    /** Reads the real date to decide whether a zone still has daylight saving time. The guide lists it. */
    private static final String NOT_SIMULATED = "TimeZone.observesDaylightTime()boolean";

    private static final List<String> ALGORITHMS =
            List.of("L64X128MixRandom", "Xoshiro256PlusPlus", "Random", "SplittableRandom", "SecureRandom");

    /** Values for receivers and arguments. A parameter gets each one that has its type. */
    private static final List<Supplier<?>> OBJECTS = List.of(
            ThreadLocalRandom::current,
            Random::new,
            SecureRandom::new,
            SplittableRandom::new,
            JdkSourcesTest::drbg,
            () -> RandomGenerator.of("L64X128MixRandom"),
            () -> RandomGenerator.of("Xoshiro256PlusPlus"),
            () -> RandomGeneratorFactory.of("L64X128MixRandom"),
            () -> RandomGeneratorFactory.of("SecureRandom"),
            () -> DrbgParameters.instantiation(128, DrbgParameters.Capability.RESEED_ONLY, null),
            () -> DrbgParameters.nextBytes(128, false, null),
            () -> DrbgParameters.reseed(false, null),
            () -> Security.getProvider("SUN"),
            () -> new byte[8],
            () -> new ArrayList<>(IntStream.range(0, 20).boxed().toList()),
            () -> BigInteger.valueOf(1_000_003),
            () -> ZoneId.of("Asia/Tokyo"),
            () -> TimeZone.getTimeZone("Asia/Tokyo"),
            () -> Locale.FRANCE,
            () -> Chronology.of("ISO"),
            () -> Chronology.of("Hijrah"),
            () -> Chronology.of("Japanese"),
            () -> Chronology.of("Minguo"),
            () -> Chronology.of("ThaiBuddhist"));

    /** A form of a call, with a source of fresh values for the receiver and for each argument. */
    private record Probe(JdkCall call, String form, int variant, Method method, List<Supplier<?>> values) {}

    private static final List<Probe> CLOCK_READS = probes(SOURCES.clockReads());
    private static final List<Probe> RANDOM_DRAWS = probes(SOURCES.randomDraws());

    @Test
    void everyClockShowsVirtualTime() {
        var early = simulate(CLOCK_READS, 1, Duration.ZERO);
        var late = simulate(CLOCK_READS, 1, LATER);

        assertThat(differences(early, simulate(CLOCK_READS, 2, Duration.ZERO))).isEmpty();
        early.keySet().removeAll(differences(early, late).keySet());
        assertThat(early).as("calls that ignore virtual time").isEmpty();
        assertThat(late).hasSizeGreaterThan(100);
    }

    @Test
    void everyRandomNumberComesFromTheSeed() {
        var first = simulate(RANDOM_DRAWS, 1, Duration.ZERO);

        assertThat(differences(first, simulate(RANDOM_DRAWS, 1, Duration.ZERO))).isEmpty();
        assertThat(differences(first, simulate(RANDOM_DRAWS, 2, Duration.ZERO))).hasSizeGreaterThan(500);
    }

    @Test
    void everyDrawSucceedsWithSomeSample() {
        var failing = new TreeSet<String>();
        var succeeding = new TreeSet<String>();
        try (var _ = Simulation.seeded(1)) {
            for (var probe : RANDOM_DRAWS) {
                (observe(probe).startsWith("threw") ? failing : succeeding).add(probe.call + " " + probe.form);
            }
        }
        failing.removeAll(succeeding);

        // These two always throw in the JDK as well.
        assertThat(failing)
                .allMatch(call -> call.matches("(ThreadLocalRandom.setSeed|ArbitrarilyJumpableGenerator.of).*"));
    }

    private static Map<String, String> differences(Map<String, String> first, Map<String, String> second) {
        var differences = new TreeMap<>(first);
        differences.entrySet().removeAll(second.entrySet());
        return differences;
    }

    private static Map<String, String> simulate(List<Probe> probes, long seed, Duration time) {
        try (var simulation = Simulation.seeded(seed)) {
            simulation.runFor(time);
            var results = new TreeMap<String, String>();
            probes.forEach(probe -> results.put(probe.call + " " + probe.form + " " + probe.variant, observe(probe)));
            return results;
        }
    }

    /** Describes the result and the arguments after the call, because some calls only change an argument. */
    private static String observe(Probe probe) {
        var values = probe.values.stream().map(Supplier::get).toArray();
        try {
            var result = probe.method.invoke(null, values);
            return describe(result)
                    + Stream.of(values)
                            .filter(value -> value instanceof List || value instanceof byte[])
                            .map(JdkSourcesTest::describe)
                            .toList();
        } catch (InvocationTargetException thrown) {
            assertThat(thrown.getCause()).as("%s", probe).isInstanceOf(Exception.class);
            return "threw " + thrown.getCause().getClass();
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String describe(@Nullable Object value) {
        return switch (value) {
            case InstantSource source -> source.instant().toString();
            case Calendar calendar -> calendar.toInstant().toString();
            case Date date -> date.toInstant().toString();
            case RandomGenerator generator -> Long.toString(generator.nextLong());
            case RandomGeneratorFactory<?> factory -> factory.name();
            case BaseStream<?, ?> stream -> {
                var elements = stream.iterator();
                yield elements.hasNext() ? describe(elements.next()) : "empty";
            }
            case byte[] bytes -> Arrays.toString(bytes);
            case null, default -> String.valueOf(value);
        };
    }

    private static List<Probe> probes(List<JdkCall> calls) {
        var probes = new ArrayList<Probe>();
        for (var call : calls) {
            boolean hasNoImplementation = call.hasReceiver() && call.owner() == ArbitrarilyJumpableGenerator.class;
            if (hasNoImplementation || call.toString().equals(NOT_SIMULATED)) {
                continue;
            }
            call.forms().forEach((form, method) -> {
                var variants = combinations(call, List.of(method.getParameterTypes()));
                for (int i = 0; i < variants.size(); i++) {
                    probes.add(new Probe(call, form, i, method, variants.get(i)));
                }
            });
        }
        return probes;
    }

    /** Returns every way to choose one sample for each parameter. */
    private static List<List<Supplier<?>>> combinations(JdkCall call, List<Class<?>> parameters) {
        if (parameters.isEmpty()) {
            return List.of(List.of());
        }
        int last = parameters.size() - 1;
        var combinations = new ArrayList<List<Supplier<?>>>();
        for (var earlier : combinations(call, parameters.subList(0, last))) {
            for (var sample : samples(call, parameters.get(last), last)) {
                var values = new ArrayList<>(earlier);
                values.add(sample);
                combinations.add(values);
            }
        }
        return List.copyOf(combinations);
    }

    /** Returns sources of values of a type. Numbers grow with the position, so that each range is valid. */
    private static List<Supplier<?>> samples(JdkCall call, Class<?> type, int position) {
        List<?> constants = switch (type.getSimpleName()) {
            case "int", "long", "float", "double" -> List.of(32 + 16 * position);
            case "boolean" -> List.of(true);
            case "String" -> names(call, position);
            default -> List.of();
        };
        var samples = constants.isEmpty()
                ? OBJECTS.stream()
                        .filter(sample -> type.isInstance(sample.get()))
                        .toList()
                : constants.stream()
                        .<Supplier<?>>map(constant -> () -> constant)
                        .toList();
        assertThat(samples).as("samples of %s for %s", type, call).isNotEmpty();
        return samples;
    }

    private static List<String> names(JdkCall call, int position) {
        if (call.owner() != SecureRandom.class) {
            return ALGORITHMS;
        }
        return position == 0 ? List.of("DRBG", "SHA1PRNG") : List.of("SUN");
    }

    private static SecureRandom drbg() {
        try {
            return SecureRandom.getInstance("DRBG");
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
