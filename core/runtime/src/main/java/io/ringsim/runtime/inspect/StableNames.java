package io.ringsim.runtime.inspect;

import java.util.regex.Pattern;

/**
 * Produces actor and class names for the trace that are the same in every JVM, by removing global counters and memory
 * addresses.
 */
public final class StableNames {
    private static final String RUNTIME = "io.ringsim.runtime.";
    private static final Pattern LAYER =
            Pattern.compile("^" + Pattern.quote(RUNTIME) + "(hooks|persistence|socket|provider)\\.");
    private static final Pattern COUNTED = Pattern.compile(
            "(eventStreamUnsubscriber|StreamSupervisor|" + "akkaprotocolmanager[^/]*|remoteactorref)-?[0-9]+");
    private static final ClassValue<Long> HASHES = new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> type) {
            return hash(of(type));
        }
    };

    private StableNames() {}

    /** Replaces the JVM-wide counters in an actor path with a wildcard. */
    public static String of(String path) {
        return COUNTED.matcher(path).replaceAll("$1-*");
    }

    /** Returns the name of a class. For a lambda, the JVM-specific suffix is removed. */
    public static String of(Class<?> type) {
        String name = withoutLayer(type.getName());
        int lambda = name.indexOf("$$Lambda");
        return lambda < 0 ? name : name.substring(0, lambda) + "$$Lambda";
    }

    /**
     * Returns a class name as if the class were in the root package of the runtime, if it is in one of the layers. Class
     * names enter trace hashes and random delays, which must not depend on how the runtime is divided.
     */
    public static String withoutLayer(String className) {
        return className.startsWith(RUNTIME) ? LAYER.matcher(className).replaceFirst(RUNTIME) : className;
    }

    public static long hash(Class<?> type) {
        return HASHES.get(type);
    }

    /** Returns the FNV-1a hash of the characters. */
    public static long hash(String name) {
        return append(0xCBF29CE484222325L, name);
    }

    /** Returns the hash of a text that consists of a hashed prefix and a name. */
    public static long append(long prefix, String name) {
        long hash = prefix;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }
}
