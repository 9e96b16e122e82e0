package io.ringsim.runtime.inspect;

import java.util.regex.Pattern;

/**
 * Produces actor and class names for the trace that are the same in every JVM, by removing global counters and memory
 * addresses.
 */
public final class StableNames {
    private static final long FNV_OFFSET_BASIS = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;
    private static final String RUNTIME_PACKAGE = "io.ringsim.runtime.";
    private static final Pattern LAYER =
            Pattern.compile("^" + Pattern.quote(RUNTIME_PACKAGE) + "(hooks|persistence|socket|provider)\\.");
    private static final Pattern NAME_WITH_COUNTER = Pattern.compile(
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
        return NAME_WITH_COUNTER.matcher(path).replaceAll("$1-*");
    }

    /** Returns the name of a class. For a lambda, the JVM-specific suffix is removed. */
    public static String of(Class<?> type) {
        String name = withoutLayer(type.getName());
        int lambdaIndex = name.indexOf("$$Lambda");
        return lambdaIndex < 0 ? name : name.substring(0, lambdaIndex) + "$$Lambda";
    }

    /**
     * Removes the subpackage from the name of a class in the runtime's {@code hooks}, {@code persistence}, {@code
     * socket} or {@code provider} package. Other names are returned unchanged. Class names are inputs to trace hashes
     * and random delays, which must not change when a class moves into one of these packages.
     */
    public static String withoutLayer(String className) {
        return className.startsWith(RUNTIME_PACKAGE)
                ? LAYER.matcher(className).replaceFirst(RUNTIME_PACKAGE)
                : className;
    }

    public static long hash(Class<?> type) {
        return HASHES.get(type);
    }

    /** Returns the FNV-1a hash of the characters. */
    public static long hash(String name) {
        return append(FNV_OFFSET_BASIS, name);
    }

    /** Continues an FNV-1a hash: returns the hash of the text that has {@code prefixHash}, followed by the name. */
    public static long append(long prefixHash, String name) {
        long hash = prefixHash;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        return hash;
    }
}
