package io.ringsim.junit;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * A selection of client statements; see {@link TestRing#statements}. A test can inspect the statements, or add a rule that changes
 * their responses. Immutable and thread-safe.
 *
 * <p>The first matching rule applies. A batch matches if any of its statements does. Rules last until {@link TestRing#reset}, which
 * fails the test if a rule never fired. Adding a rule throws {@link IllegalArgumentException} if Cassandra never responds to the
 * selected operation in that way.
 */
public final class TestStatements {
    private final TestRing ring;
    private final String selector;
    /** The number of the selected coordinator, or empty for all nodes. */
    private final OptionalInt node;
    /** The number of requests to which a rule applies, or empty for no limit. */
    private final OptionalInt times;

    TestStatements(TestRing ring, String selector, OptionalInt node, OptionalInt times) {
        this.ring = ring;
        this.selector = selector;
        this.node = node;
        this.times = times;
    }

    /**
     * {@return the part of this selection that one node coordinates}
     *
     * @param coordinator the name of the node to which the client sends the statements
     * @throws IllegalArgumentException if the ring has no such node
     */
    public TestStatements on(String coordinator) {
        return new TestStatements(ring, selector, OptionalInt.of(ring.node(coordinator).number), times);
    }

    /**
     * {@return a selection whose rule applies to a limited number of requests} By default, a rule applies to all.
     *
     * @param count the number of matching requests, including the driver's retries; at least 1
     */
    public TestStatements times(int count) {
        return new TestStatements(ring, selector, node, OptionalInt.of(count));
    }

    /** {@return a selection whose rule applies only to the next matching request} */
    public TestStatements once() {
        return times(1);
    }

    /**
     * Makes matching requests fail at once with a read or write timeout to which no replica has responded. The statement is not
     * executed. The error has the consistency level, the required replicas and the write type that Cassandra would report.
     */
    public void timeOut() {
        addRule("TIMEOUT", Duration.ZERO);
    }

    /**
     * Executes matching writes, and then responds with a write timeout that lacks one acknowledgement. A retry therefore applies the
     * write twice. Reads are not affected.
     */
    public void timeOutAfterApplying() {
        addRule("TIMEOUT_AFTER_APPLYING", Duration.ZERO);
    }

    /** Makes matching requests fail with an Unavailable error that lacks one replica. By default, drivers retry once on another node. */
    public void beUnavailable() {
        addRule("UNAVAILABLE", Duration.ZERO);
    }

    /** Makes matching requests fail with an Overloaded error. By default, drivers retry idempotent statements on other nodes. */
    public void beOverloaded() {
        addRule("OVERLOADED", Duration.ZERO);
    }

    /**
     * Executes matching requests normally, but delays their responses.
     *
     * @param delay the minimum latency; positive, with millisecond precision
     */
    public void answerLate(Duration delay) {
        addRule("DELAY", delay);
    }

    private void addRule(String effect, Duration delay) {
        Engine.bridge().addRule(ring.startedRing().handle, selector, node, times, effect, delay);
    }

    /**
     * Returns the matching statements of the current test, including those that failed. Invalid and unauthorized statements are not
     * recorded.
     *
     * @return an unmodifiable list in order of arrival
     * @throws IllegalArgumentException if there are none because the selected table does not exist
     * @throws IllegalStateException if matching statements were discarded because the test sent more than 32 MiB; see
     *     {@link TestRing#clearAsked}
     */
    public List<ReceivedStatement> asked() {
        return Engine.bridge().recorded(ring.startedRing().handle, selector, node, ReceivedStatement.UNSET).stream()
                .map(ReceivedStatement::of)
                .toList();
    }
}
