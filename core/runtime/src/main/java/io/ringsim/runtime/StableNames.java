package io.ringsim.runtime;

import akka.actor.Cell;
import java.util.regex.Pattern;

/**
 * Produces actor and class names for the trace that are the same in every JVM, by removing global counters and memory
 * addresses.
 */
final class StableNames {
    private static final Pattern COUNTED = Pattern.compile(
            "(eventStreamUnsubscriber|StreamSupervisor|" + "akkaprotocolmanager[^/]*|remoteactorref)-?[0-9]+");
    private static final ClassValue<Long> HASHES = new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> type) {
            return hash(of(type));
        }
    };

    private StableNames() {}

    /** Returns the name of an actor: its process name followed by its path. */
    static String of(Cell actor) {
        return ((VirtualScheduler) actor.system().scheduler()).process().name()
                + of(actor.self().path().toStringWithoutAddress());
    }

    /** Replaces the JVM-wide counters in an actor path with a wildcard. */
    static String of(String path) {
        return COUNTED.matcher(path).replaceAll("$1-*");
    }

    /** Returns the name of a class. For a lambda, the JVM-specific suffix is removed. */
    static String of(Class<?> type) {
        String name = type.getName();
        int lambda = name.indexOf("$$Lambda");
        return lambda < 0 ? name : name.substring(0, lambda) + "$$Lambda";
    }

    static long hash(Class<?> type) {
        return HASHES.get(type);
    }

    /** Returns the FNV-1a hash of the characters. */
    static long hash(String name) {
        return append(0xCBF29CE484222325L, name);
    }

    /** Returns the hash of a text that consists of a hashed prefix and a name. */
    static long append(long prefix, String name) {
        long hash = prefix;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }
}
