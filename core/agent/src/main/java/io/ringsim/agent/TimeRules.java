package io.ringsim.agent;

import static io.ringsim.agent.TypeNames.COLLECTION_HOOKS;
import static io.ringsim.agent.TypeNames.RANDOM_HOOKS;
import static io.ringsim.agent.TypeNames.THREAD_HOOKS;
import static io.ringsim.agent.TypeNames.TIME_HOOKS;

/** The redirection rules for calls that read the clock, generate random numbers, or have a nondeterministic order. */
final class TimeRules {
    /** The most elements or entries for which {@code Set.of} and {@code Map.of} have an overload without varargs. */
    private static final int MAX_FACTORY_ARITY = 10;

    private TimeRules() {}

    static void addTo(RedirectedCalls calls) {
        addClocks(calls);
        addPreemptiveTimeouts(calls);
        addRandomSources(calls);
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
        for (String type : new String[] {
            "LocalDate",
            "LocalTime",
            "LocalDateTime",
            "ZonedDateTime",
            "OffsetDateTime",
            "OffsetTime",
            "Year",
            "YearMonth",
            "MonthDay"
        }) {
            String owner = "java/time/" + type;
            String hook = Character.toLowerCase(type.charAt(0)) + type.substring(1);
            calls.addStaticAs(TIME_HOOKS, owner, "now", "()L" + owner + ";", hook);
            calls.addStaticAs(TIME_HOOKS, owner, "now", "(Ljava/time/ZoneId;)L" + owner + ";", hook);
        }
    }

    private static void addRandomSources(RedirectedCalls calls) {
        calls.addStatic(RANDOM_HOOKS, "java/lang/Math", "random", "()D");
        calls.addStaticAs(RANDOM_HOOKS, "java/lang/StrictMath", "random", "()D", "random");
        calls.addStatic(RANDOM_HOOKS, "java/util/UUID", "randomUUID", "()Ljava/util/UUID;");
        calls.addStatic(RANDOM_HOOKS, "java/util/Collections", "shuffle", "(Ljava/util/List;)V");
        calls.addStatic(RANDOM_HOOKS, "java/util/Collections", "shuffle", "(Ljava/util/List;Ljava/util/Random;)V");
        String generator = "Ljava/util/random/RandomGenerator;";
        calls.addStaticAs(
                RANDOM_HOOKS, "java/util/random/RandomGenerator", "getDefault", "()" + generator, "randomGenerator");
        calls.addStaticAs(
                RANDOM_HOOKS,
                "java/util/random/RandomGenerator",
                "of",
                "(Ljava/lang/String;)" + generator,
                "randomGenerator");
        String secureRandom = "Ljava/security/SecureRandom;";
        calls.addStaticAs(
                RANDOM_HOOKS, "java/security/SecureRandom", "getInstanceStrong", "()" + secureRandom, "secureRandom");
        calls.addStaticAs(
                RANDOM_HOOKS,
                "java/security/SecureRandom",
                "getInstance",
                "(Ljava/lang/String;)" + secureRandom,
                "secureRandom");
        calls.addVirtual(RANDOM_HOOKS, "java/lang/Runtime", "availableProcessors", "()I");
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
            "nextDouble()D",
            "nextDouble(D)D",
            "nextDouble(DD)D",
            "nextBoolean()Z",
            "nextGaussian()D",
            "nextBytes([B)V",
            "ints()Ljava/util/stream/IntStream;",
            "ints(J)Ljava/util/stream/IntStream;",
            "ints(II)Ljava/util/stream/IntStream;",
            "ints(JII)Ljava/util/stream/IntStream;",
            "longs()Ljava/util/stream/LongStream;",
            "longs(J)Ljava/util/stream/LongStream;",
            "doubles()Ljava/util/stream/DoubleStream;",
            "doubles(J)Ljava/util/stream/DoubleStream;"
        }) {
            calls.addInherited(RANDOM_HOOKS, owner, "java/util/Random", method);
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
