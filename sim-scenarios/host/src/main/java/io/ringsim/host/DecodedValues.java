package io.ringsim.host;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The digest of the stored bytes behind each value that a {@link Table} has returned, until the value is garbage collected.
 * Only this digest identifies a value that has neither a repeatable encoding nor a usable {@code equals}. Thread-safe.
 */
final class DecodedValues {
    private static final ReferenceQueue<Object> COLLECTED = new ReferenceQueue<>();
    private static final Map<Identity, UUID> DIGESTS = new ConcurrentHashMap<>();

    /** A weak key that compares by identity. A {@code WeakHashMap} would call the application's {@code equals}. */
    private static final class Identity extends WeakReference<Object> {
        private final int hash;

        Identity(Object value) {
            super(value, COLLECTED);
            this.hash = System.identityHashCode(value);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other || (other instanceof Identity identity && identity.refersTo(get()) && !refersTo(null));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private DecodedValues() {}

    static void add(Object value, byte[] stored) {
        for (var key = COLLECTED.poll(); key != null; key = COLLECTED.poll()) {
            DIGESTS.remove((Identity) key);
        }
        DIGESTS.put(new Identity(value), UUID.nameUUIDFromBytes(stored));
    }

    static boolean wasDecodedFrom(Object value, byte[] stored) {
        return UUID.nameUUIDFromBytes(stored).equals(DIGESTS.get(new Identity(value)));
    }
}
