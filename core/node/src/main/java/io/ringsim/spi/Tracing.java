package io.ringsim.spi;

/**
 * Receives the trace events of a request, worded as in Cassandra's TRACING output. Implementations must be thread-safe.
 */
@FunctionalInterface
public interface Tracing {
    Tracing NONE = new Tracing() {
        @Override
        public void step(String activity) {}

        @Override
        public boolean isEnabled() {
            return false;
        }

        @Override
        public String toString() {
            return "NONE";
        }
    };

    /**
     * The stage of Cassandra that does a kind of work. A trace reports it as the thread of an event. RingSim does the work in
     * actors, so the name identifies the stage, not a JVM thread.
     */
    enum Stage {
        NATIVE_TRANSPORT("Native-Transport-Requests-1"),
        MUTATION("MutationStage-1"),
        READ("ReadStage-1"),
        REQUEST_RESPONSE("RequestResponseStage-1");

        private final String thread;

        Stage(String thread) {
            this.thread = thread;
        }

        public String thread() {
            return thread;
        }
    }

    /** Records one event of the trace. */
    void step(String activity);

    /** Returns a view of this trace whose events belong to the given stage. */
    default Tracing forStage(Stage stage) {
        return this;
    }

    /** Returns whether events are recorded. If not, callers can skip building the message. */
    default boolean isEnabled() {
        return true;
    }
}
