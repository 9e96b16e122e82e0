package io.ringsim.runtime;

import io.ringsim.runtime.library.AkkaNames;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The JVM-wide counter from which Akka names the supervisor of each materializer, {@code StreamSupervisor-N}.
 *
 * <p>An actor stops its children in the order of their names, in which 1000 comes before 999. Without the agent, which
 * gives each simulation its own counter, the order would thus depend on what the JVM ran before.
 */
final class MaterializerNames {
    /** Empty if Akka Streams is not on the class path. */
    static final Optional<AtomicLong> COUNTER = findCounter();

    private static final long FIRST_TEN_DIGIT_NUMBER = 1_000_000_000;

    private MaterializerNames() {}

    /** Advances the counter, so that all later names have the same length and sort in the order of their creation. */
    static void equalizeLengths() {
        COUNTER.ifPresent(counter -> counter.accumulateAndGet(FIRST_TEN_DIGIT_NUMBER, Math::max));
    }

    private static Optional<AtomicLong> findCounter() {
        try {
            var supervisor = Class.forName(AkkaNames.PACKAGE + "stream.impl.StreamSupervisor$")
                    .getField("MODULE$")
                    .get(null);
            return Optional.of((AtomicLong) readField(readField(supervisor, "actorName"), "counter"));
        } catch (ClassNotFoundException noStreams) {
            return Optional.empty();
        } catch (ReflectiveOperationException incompatibility) {
            throw new LinkageError("this version of Akka Streams is not supported", incompatibility);
        }
    }

    private static Object readField(Object owner, String name) throws ReflectiveOperationException {
        var field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
