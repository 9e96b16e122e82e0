package io.ringsim.runtime;

import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The seed of the seeded test that runs on this thread, for fixtures that create a separate simulation. */
@API(status = API.Status.INTERNAL)
public final class TestSeed {
    private static final ThreadLocal<@Nullable Long> CURRENT = new ThreadLocal<>();

    private TestSeed() {}

    /** Returns the seed, or empty outside a seeded test. */
    public static Optional<Long> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    public static void set(long seed) {
        CURRENT.set(seed);
    }

    public static void clear() {
        CURRENT.remove();
    }
}
