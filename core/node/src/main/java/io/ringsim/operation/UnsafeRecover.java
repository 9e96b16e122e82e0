package io.ringsim.operation;

import io.ringsim.operation.RequestForm.Field;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * A request to let a ring change its metadata again after it has permanently lost a majority of its voters. The node
 * becomes the only voter, and the other live members then join it. Immutable.
 *
 * <p>This is unsafe. Schema changes and removals that only the lost voters knew are discarded, also if those voters are
 * merely partitioned. The request is rejected if a majority responds.
 *
 * @param node the member whose metadata the ring continues with
 * @param force must be true, to confirm that the other voters will never return
 */
@API(status = API.Status.EXPERIMENTAL)
public record UnsafeRecover(NodeId node, boolean force) implements Request {

    static final RequestForm FORM = RequestForm.of(
            OperationKind.UNSAFE_RECOVER,
            "Restores schema changes and removals after a majority of the voters is lost for good. May discard changes.",
            List.of(Field.flag("force", "confirm that the missing voters will never return")),
            values -> new UnsafeRecover(values.node(), values.flag("force")));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public UnsafeRecover {}

    /** {@return a request to recover with the metadata of the named node} It is refused without {@link #withForce}. */
    public static UnsafeRecover of(String node) {
        return new UnsafeRecover(new NodeId(node), false);
    }

    /** {@return a copy that confirms that the other voters will never return} */
    public UnsafeRecover withForce() {
        return new UnsafeRecover(node, true);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.UNSAFE_RECOVER;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return List.of(FormValues.flag("force", force));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of("no data is streamed: remove or replace the lost nodes afterwards");
    }
}
