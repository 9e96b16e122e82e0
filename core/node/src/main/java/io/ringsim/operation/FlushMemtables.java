package io.ringsim.operation;

import io.ringsim.ring.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A request to write all memtables of a member to SSTables, like {@code nodetool flush}. The request is rejected while
 * the node runs another operation. Immutable.
 */
@API(status = API.Status.EXPERIMENTAL)
public record FlushMemtables(NodeId node) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.FLUSH,
            "Writes all memtables of the node to SSTables.",
            List.of(),
            values -> new FlushMemtables(values.node()));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public FlushMemtables {}

    /** {@return a request to flush the named node} */
    public static FlushMemtables of(String node) {
        return new FlushMemtables(new NodeId(node));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.FLUSH;
    }
}
