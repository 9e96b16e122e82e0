package io.ringsim.operation;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A request to stop a member from serving requests and flush all memtables, like {@code nodetool drain}. The next start
 * has no commit log to replay. The node counts as down until it is restarted. Immutable.
 */
@API(status = API.Status.EXPERIMENTAL)
public record Drain(NodeId node) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.DRAIN,
            "Stops serving requests and flushes all memtables, in preparation for a shutdown.",
            List.of(),
            values -> new Drain(values.node()));

    /** The time allowed for the shutdown announcement to reach the other nodes. */
    private static final Duration ANNOUNCE_DELAY = Duration.ofSeconds(2);

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Drain {}

    /** {@return a request to drain the named node} */
    public static Drain of(String node) {
        return new Drain(new NodeId(node));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.DRAIN;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Duration fixedDelay(OperationSettings settings) {
        return ANNOUNCE_DELAY;
    }
}
