package io.ringsim.agent;

import static io.ringsim.agent.TypeNames.COLLECTION_HOOKS;
import static io.ringsim.agent.TypeNames.RANDOM_HOOKS;
import static io.ringsim.agent.TypeNames.THREAD_HOOKS;
import static io.ringsim.agent.TypeNames.TIME_HOOKS;

import io.ringsim.agent.Rules.Role;
import io.ringsim.agent.Rules.Target;
import java.util.List;

/** The redirection rules for calls that read the clock, generate random numbers, or have a nondeterministic order. */
final class TimeRules {
    /** The most elements or entries for which {@code Set.of} and {@code Map.of} have an overload without varargs. */
    private static final int MAX_FACTORY_ARITY = 10;

    private static final String GENERATOR = "java/util/random/RandomGenerator";
    private static final String CLOCK = "Ljava/time/Clock;";
    private static final String ZONE = "Ljava/time/ZoneId;";

    private TimeRules() {}

    static void addTo(RedirectedCalls calls) {
        addClocks(calls);
        addCurrentDates(calls);
        addCalendars(calls);
        addPreemptiveTimeouts(calls);
        addRandomSources(calls);
        addGeneratorFactories(calls);
        addRandomMethods(GENERATOR, calls);
        addRandomMethods("java/util/Random", calls);
        addRandomMethods("java/util/concurrent/ThreadLocalRandom", calls);
        addImmutableCollections(calls);
        addParallelStreams(calls);
    }

    private static void addPreemptiveTimeouts(RedirectedCalls calls) {
        String hooks = TypeNames.HOOKS + "JunitHooks";
        String assertions = "org/junit/jupiter/api/Assertions";
        String executable = "(Ljava/time/Duration;Lorg/junit/jupiter/api/function/Executable;";
        String supplier = "(Ljava/time/Duration;Lorg/junit/jupiter/api/function/ThrowingSupplier;";
        for (String message : new String[] {"", "Ljava/lang/String;", "Ljava/util/function/Supplier;"}) {
            calls.addStatic(hooks, assertions, "assertTimeoutPreemptively", executable + message + ")V");
            calls.addStatic(hooks, assertions, "assertTimeoutPreemptively", supplier + message + ")Ljava/lang/Object;");
        }
    }

    private static void addClocks(RedirectedCalls calls) {
        calls.addStatic(TIME_HOOKS, "java/lang/System", "nanoTime", "()J");
        calls.addStatic(TIME_HOOKS, "java/lang/System", "currentTimeMillis", "()J");
        calls.addStaticAs(TIME_HOOKS, "java/time/Instant", "now", "()Ljava/time/Instant;", "instant");
        calls.addStaticAs(TIME_HOOKS, "java/time/Clock", "systemUTC", "()Ljava/time/Clock;", "clock");
        calls.addStaticAs(TIME_HOOKS, "java/time/Clock", "systemDefaultZone", "()Ljava/time/Clock;", "clockHere");
        calls.addStaticAs(TIME_HOOKS, "java/time/Clock", "system", "(Ljava/time/ZoneId;)Ljava/time/Clock;", "clock");
        for (String tick : List.of("tickMillis", "tickSeconds", "tickMinutes")) {
            calls.addStatic(TIME_HOOKS, "java/time/Clock", tick, "(" + ZONE + ")" + CLOCK);
        }
        calls.addStatic(TIME_HOOKS, "java/time/InstantSource", "system", "()Ljava/time/InstantSource;");
        String jvm = "java/lang/management/RuntimeMXBean";
        calls.addAdapted(new Target(TIME_HOOKS, "uptime", "(J)J", Role.RESULT), jvm, "getUptime()J");
        calls.addAdapted(new Target(TIME_HOOKS, "startTime", "(J)J", Role.RESULT), jvm, "getStartTime()J");
    }

    private static void addCurrentDates(RedirectedCalls calls) {
        for (String type : List.of("LocalDate", "LocalTime", "LocalDateTime", "Year", "YearMonth", "MonthDay")) {
            addClockArgument(calls, "java/time/" + type, "now", "java/time/" + type);
        }
        for (String type : List.of("ZonedDateTime", "OffsetDateTime", "OffsetTime")) {
            addClockArgument(calls, "java/time/" + type, "now", "java/time/" + type);
        }
        String chrono = "java/time/chrono/";
        for (String calendar : List.of("Hijrah", "Japanese", "Minguo", "ThaiBuddhist")) {
            String date = chrono + calendar + "Date";
            addClockArgument(calls, date, "now", date);
            addClockArgument(calls, chrono + calendar + "Chronology", "dateNow", date);
        }
        addClockArgument(calls, chrono + "IsoChronology", "dateNow", "java/time/LocalDate");
        addClockArgument(calls, chrono + "Chronology", "dateNow", chrono + "ChronoLocalDate");
        addClockArgument(calls, chrono + "AbstractChronology", "dateNow", chrono + "ChronoLocalDate");
    }

    /** Redirects a method that takes nothing or a time zone to its overload that takes a clock. */
    private static void addClockArgument(RedirectedCalls calls, String owner, String name, String result) {
        var clockHere = new Target(TIME_HOOKS, "clockHere", "()" + CLOCK, Role.LAST_ARGUMENT);
        var clockOfZone = new Target(TIME_HOOKS, "clock", "(" + ZONE + ")" + CLOCK, Role.LAST_ARGUMENT);
        calls.addAdapted(clockHere, owner, name + "()L" + result + ";");
        calls.addAdapted(clockOfZone, owner, name + "(" + ZONE + ")L" + result + ";");
    }

    private static void addCalendars(RedirectedCalls calls) {
        var millis = new Target(TIME_HOOKS, "currentTimeMillis", "()J", Role.LAST_ARGUMENT);
        calls.addAdapted(millis, "java/util/Date", "<init>()V");
        String calendar = "Ljava/util/Calendar;";
        var setToNow = new Target(TIME_HOOKS, "setToNow", "(" + calendar + ")" + calendar, Role.RESULT);
        String zone = "Ljava/util/TimeZone;";
        String locale = "Ljava/util/Locale;";
        for (String parameters : List.of("", zone, locale, zone + locale)) {
            String getInstance = "getInstance(" + parameters + ")" + calendar;
            calls.addAdapted(setToNow, "java/util/Calendar", getInstance);
            calls.addAdapted(setToNow, "java/util/GregorianCalendar", getInstance, "<init>(" + parameters + ")V");
        }
    }

    private static void addRandomSources(RedirectedCalls calls) {
        calls.addStatic(RANDOM_HOOKS, "java/lang/Math", "random", "()D");
        calls.addStaticAs(RANDOM_HOOKS, "java/lang/StrictMath", "random", "()D", "random");
        calls.addStatic(RANDOM_HOOKS, "java/util/UUID", "randomUUID", "()Ljava/util/UUID;");
        calls.addStatic(RANDOM_HOOKS, "java/security/SecureRandom", "getSeed", "(I)[B");
        calls.addVirtual(RANDOM_HOOKS, "java/lang/Runtime", "availableProcessors", "()I");
        String collections = "java/util/Collections";
        calls.addStatic(RANDOM_HOOKS, collections, "shuffle", "(Ljava/util/List;)V");
        calls.addStatic(RANDOM_HOOKS, collections, "shuffle", "(Ljava/util/List;L" + GENERATOR + ";)V");

        // The JDK's own calls on a ThreadLocalRandom are not redirected, so it must not receive one.
        String random = "Ljava/util/Random;";
        var argument = new Target(RANDOM_HOOKS, "asArgument", "(" + random + ")" + random, Role.LAST_ARGUMENT);
        calls.addAdapted(argument, collections, "shuffle(Ljava/util/List;" + random + ")V");
        calls.addAdapted(argument, "java/math/BigInteger", "<init>(I" + random + ")V", "<init>(II" + random + ")V");
        calls.addAdapted(argument, "java/math/BigInteger", "probablePrime(I" + random + ")Ljava/math/BigInteger;");
    }

    private static void addGeneratorFactories(RedirectedCalls calls) {
        var seed = new Target(RANDOM_HOOKS, "seed", "()J", Role.LAST_ARGUMENT);
        calls.addAdapted(seed, "java/util/Random", "<init>()V");
        calls.addAdapted(seed, "java/util/SplittableRandom", "<init>()V");

        String generator = "L" + GENERATOR + ";";
        String name = "Ljava/lang/String;";
        var unseeded = new Target(RANDOM_HOOKS, "unseeded", "(" + generator + ")" + generator, Role.RESULT);
        calls.addAdapted(unseeded, GENERATOR + "Factory", "create()" + generator);
        calls.addAdapted(unseeded, GENERATOR, "getDefault()" + generator, "of(" + name + ")" + generator);
        for (String kind : List.of("Streamable", "Splittable", "Jumpable", "Leapable", "ArbitrarilyJumpable")) {
            String owner = GENERATOR + "$" + kind + "Generator";
            calls.addAdapted(unseeded, owner, "of(" + name + ")L" + owner + ";");
        }

        String secureRandom = "java/security/SecureRandom";
        var secure = new Target(RANDOM_HOOKS, "wrapIfSecure", "(" + generator + ")" + generator, Role.RESULT);
        calls.addAdapted(secure, GENERATOR + "Factory", "create([B)" + generator);
        calls.addAdapted(secure, secureRandom, "getInstanceStrong()L" + secureRandom + ";");
        for (String algorithm : List.of(name, name + "Ljava/security/SecureRandomParameters;")) {
            for (String provider : List.of("", name, "Ljava/security/Provider;")) {
                calls.addAdapted(
                        secure, secureRandom, "getInstance(" + algorithm + provider + ")L" + secureRandom + ";");
            }
        }
    }

    private static void addRandomMethods(String owner, RedirectedCalls calls) {
        for (String method : new String[] {
            "nextInt()I",
            "nextInt(I)I",
            "nextInt(II)I",
            "nextLong()J",
            "nextLong(J)J",
            "nextLong(JJ)J",
            "nextFloat()F",
            "nextFloat(F)F",
            "nextFloat(FF)F",
            "nextDouble()D",
            "nextDouble(D)D",
            "nextDouble(DD)D",
            "nextBoolean()Z",
            "nextGaussian()D",
            "nextGaussian(DD)D",
            "nextExponential()D",
            "nextBytes([B)V",
            "ints()Ljava/util/stream/IntStream;",
            "ints(J)Ljava/util/stream/IntStream;",
            "ints(II)Ljava/util/stream/IntStream;",
            "ints(JII)Ljava/util/stream/IntStream;",
            "longs()Ljava/util/stream/LongStream;",
            "longs(J)Ljava/util/stream/LongStream;",
            "longs(JJ)Ljava/util/stream/LongStream;",
            "longs(JJJ)Ljava/util/stream/LongStream;",
            "doubles()Ljava/util/stream/DoubleStream;",
            "doubles(J)Ljava/util/stream/DoubleStream;",
            "doubles(DD)Ljava/util/stream/DoubleStream;",
            "doubles(JDD)Ljava/util/stream/DoubleStream;",
            "equiDoubles(DDZZ)Ljava/util/stream/DoubleStream;"
        }) {
            calls.addInherited(RANDOM_HOOKS, owner, GENERATOR, method);
        }
    }

    private static void addImmutableCollections(RedirectedCalls calls) {
        for (int arity = 0; arity <= MAX_FACTORY_ARITY; arity++) {
            String elements = "Ljava/lang/Object;".repeat(arity);
            calls.addStaticAs(COLLECTION_HOOKS, "java/util/Set", "of", "(" + elements + ")Ljava/util/Set;", "set");
            calls.addStaticAs(
                    COLLECTION_HOOKS, "java/util/Map", "of", "(" + elements + elements + ")Ljava/util/Map;", "map");
        }
        calls.addStaticAs(COLLECTION_HOOKS, "java/util/Set", "of", "([Ljava/lang/Object;)Ljava/util/Set;", "set");
        calls.addStaticAs(
                COLLECTION_HOOKS, "java/util/Set", "copyOf", "(Ljava/util/Collection;)Ljava/util/Set;", "copyOfSet");
        calls.addStaticAs(
                COLLECTION_HOOKS,
                "java/util/Map",
                "ofEntries",
                "([Ljava/util/Map$Entry;)Ljava/util/Map;",
                "mapOfEntries");
        calls.addStaticAs(COLLECTION_HOOKS, "java/util/Map", "copyOf", "(Ljava/util/Map;)Ljava/util/Map;", "copyOfMap");
        String collector = "Ljava/util/stream/Collector;";
        calls.addStatic(COLLECTION_HOOKS, "java/util/stream/Collectors", "toUnmodifiableSet", "()" + collector);
        String functions = "Ljava/util/function/Function;Ljava/util/function/Function;";
        calls.addStatic(
                COLLECTION_HOOKS,
                "java/util/stream/Collectors",
                "toUnmodifiableMap",
                "(" + functions + ")" + collector);
        calls.addStatic(
                COLLECTION_HOOKS,
                "java/util/stream/Collectors",
                "toUnmodifiableMap",
                "(" + functions + "Ljava/util/function/BinaryOperator;)" + collector);
    }

    private static void addParallelStreams(RedirectedCalls calls) {
        String baseStream = "java/util/stream/BaseStream";
        for (String owner : new String[] {baseStream, "java/util/stream/Stream"}) {
            calls.addInherited(THREAD_HOOKS, owner, baseStream, "parallel()L" + baseStream + ";");
        }
        for (String type : new String[] {"IntStream", "LongStream", "DoubleStream"}) {
            String owner = "java/util/stream/" + type;
            calls.addVirtual(THREAD_HOOKS, owner, "parallel", "()L" + owner + ";");
        }
        calls.addStatic(
                THREAD_HOOKS,
                "java/util/stream/StreamSupport",
                "stream",
                "(Ljava/util/Spliterator;Z)Ljava/util/stream/Stream;");
    }
}
