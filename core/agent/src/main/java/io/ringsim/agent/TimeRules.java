package io.ringsim.agent;

import static io.ringsim.agent.TypeNames.COLLECTION_HOOKS;
import static io.ringsim.agent.TypeNames.RANDOM_HOOKS;
import static io.ringsim.agent.TypeNames.THREAD_HOOKS;
import static io.ringsim.agent.TypeNames.TIME_HOOKS;

/** The redirection rules for calls that read the clock, generate random numbers, or have a nondeterministic order. */
final class TimeRules {
    private TimeRules() {}

    static void addTo(RedirectedCalls calls) {
        time(calls);
        preemptiveTimeouts(calls);
        randomSources(calls);
        random("java/util/Random", calls);
        random("java/util/concurrent/ThreadLocalRandom", calls);
        collections(calls);
        streams(calls);
    }

    private static void preemptiveTimeouts(RedirectedCalls calls) {
        String api = "org/junit/jupiter/api/";
        for (String message : new String[] {"", "Ljava/lang/String;", "Ljava/util/function/Supplier;"}) {
            for (String rest :
                    new String[] {"Executable;" + message + ")V", "ThrowingSupplier;" + message + ")Ljava/lang/Object;"
                    }) {
                calls.statics(
                        TypeNames.HOOKS + "JunitHooks",
                        api + "Assertions",
                        "assertTimeoutPreemptively",
                        "(Ljava/time/Duration;L" + api + "function/" + rest);
            }
        }
    }

    private static void time(RedirectedCalls calls) {
        calls.statics(TIME_HOOKS, "java/lang/System", "nanoTime", "()J");
        calls.statics(TIME_HOOKS, "java/lang/System", "currentTimeMillis", "()J");
        calls.named(TIME_HOOKS, "java/time/Instant", "now", "()Ljava/time/Instant;", "instant");
        calls.named(TIME_HOOKS, "java/time/Clock", "systemUTC", "()Ljava/time/Clock;", "clock");
        calls.named(TIME_HOOKS, "java/time/Clock", "systemDefaultZone", "()Ljava/time/Clock;", "clockHere");
        calls.named(TIME_HOOKS, "java/time/Clock", "system", "(Ljava/time/ZoneId;)Ljava/time/Clock;", "clock");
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
            calls.named(TIME_HOOKS, owner, "now", "()L" + owner + ";", hook);
            calls.named(TIME_HOOKS, owner, "now", "(Ljava/time/ZoneId;)L" + owner + ";", hook);
        }
    }

    private static void randomSources(RedirectedCalls calls) {
        calls.statics(RANDOM_HOOKS, "java/lang/Math", "random", "()D");
        calls.named(RANDOM_HOOKS, "java/lang/StrictMath", "random", "()D", "random");
        calls.statics(RANDOM_HOOKS, "java/util/UUID", "randomUUID", "()Ljava/util/UUID;");
        calls.statics(RANDOM_HOOKS, "java/util/Collections", "shuffle", "(Ljava/util/List;)V");
        calls.statics(RANDOM_HOOKS, "java/util/Collections", "shuffle", "(Ljava/util/List;Ljava/util/Random;)V");
        String generator = "Ljava/util/random/RandomGenerator;";
        calls.named(
                RANDOM_HOOKS, "java/util/random/RandomGenerator", "getDefault", "()" + generator, "randomGenerator");
        calls.named(
                RANDOM_HOOKS,
                "java/util/random/RandomGenerator",
                "of",
                "(Ljava/lang/String;)" + generator,
                "randomGenerator");
        String secure = "Ljava/security/SecureRandom;";
        calls.named(RANDOM_HOOKS, "java/security/SecureRandom", "getInstanceStrong", "()" + secure, "secureRandom");
        calls.named(
                RANDOM_HOOKS,
                "java/security/SecureRandom",
                "getInstance",
                "(Ljava/lang/String;)" + secure,
                "secureRandom");
        calls.virtual(RANDOM_HOOKS, "java/lang/Runtime", "availableProcessors", "()I");
    }

    private static void random(String owner, RedirectedCalls calls) {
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
            int bracket = method.indexOf('(');
            String name = method.substring(0, bracket);
            String descriptor = method.substring(bracket);
            calls.put(
                    RANDOM_HOOKS,
                    owner,
                    name,
                    descriptor,
                    name,
                    RedirectedCalls.receiver("java/util/Random", descriptor));
        }
    }

    private static void collections(RedirectedCalls calls) {
        for (int arity = 0; arity <= 10; arity++) {
            String elements = "Ljava/lang/Object;".repeat(arity);
            calls.named(COLLECTION_HOOKS, "java/util/Set", "of", "(" + elements + ")Ljava/util/Set;", "set");
            calls.named(COLLECTION_HOOKS, "java/util/Map", "of", "(" + elements + elements + ")Ljava/util/Map;", "map");
        }
        calls.named(COLLECTION_HOOKS, "java/util/Set", "of", "([Ljava/lang/Object;)Ljava/util/Set;", "set");
        calls.named(
                COLLECTION_HOOKS, "java/util/Set", "copyOf", "(Ljava/util/Collection;)Ljava/util/Set;", "copyOfSet");
        calls.named(
                COLLECTION_HOOKS,
                "java/util/Map",
                "ofEntries",
                "([Ljava/util/Map$Entry;)Ljava/util/Map;",
                "mapOfEntries");
        calls.named(COLLECTION_HOOKS, "java/util/Map", "copyOf", "(Ljava/util/Map;)Ljava/util/Map;", "copyOfMap");
        String collector = "Ljava/util/stream/Collector;";
        calls.statics(COLLECTION_HOOKS, "java/util/stream/Collectors", "toUnmodifiableSet", "()" + collector);
        String functions = "Ljava/util/function/Function;Ljava/util/function/Function;";
        calls.statics(
                COLLECTION_HOOKS,
                "java/util/stream/Collectors",
                "toUnmodifiableMap",
                "(" + functions + ")" + collector);
        calls.statics(
                COLLECTION_HOOKS,
                "java/util/stream/Collectors",
                "toUnmodifiableMap",
                "(" + functions + "Ljava/util/function/BinaryOperator;)" + collector);
    }

    private static void streams(RedirectedCalls calls) {
        String baseStream = "java/util/stream/BaseStream";
        for (String owner : new String[] {baseStream, "java/util/stream/Stream"}) {
            String descriptor = "()L" + baseStream + ";";
            calls.put(
                    THREAD_HOOKS,
                    owner,
                    "parallel",
                    descriptor,
                    "parallel",
                    RedirectedCalls.receiver(baseStream, descriptor));
        }
        for (String type : new String[] {"IntStream", "LongStream", "DoubleStream"}) {
            String owner = "java/util/stream/" + type;
            calls.virtual(THREAD_HOOKS, owner, "parallel", "()L" + owner + ";");
        }
        calls.statics(
                THREAD_HOOKS,
                "java/util/stream/StreamSupport",
                "stream",
                "(Ljava/util/Spliterator;Z)Ljava/util/stream/Stream;");
    }
}
