package io.ringsim.operation;

import io.ringsim.operation.RequestForm.Field;
import io.ringsim.operation.RequestForm.Kind;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.SourceChoice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A request to move a single-token member to another token, like {@code nodetool move}. The node streams out the ranges
 * that it loses and fetches the ranges that it gains. Immutable.
 */
@API(status = API.Status.EXPERIMENTAL)
public record Move(NodeId node, Token token) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.MOVE,
            "Moves a single-token node to a new token.",
            List.of(Field.required("token", Kind.TOKEN, "the new token", "42")),
            values -> new Move(values.node(), values.token("token")));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Move {}

    /** {@return a request to move the named node to a token} */
    public static Move of(String node, Token token) {
        return new Move(new NodeId(node), token);
    }

    /** {@return the message of the completed move} */
    @API(status = API.Status.INTERNAL)
    public String doneMessage() {
        return "NORMAL: moved to " + token;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.MOVE;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return List.of(Map.entry("token", token.toString()));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Optional<String> rejectionReason(OperationPreconditions preconditions) {
        return preconditions
                .rejectIfBusy()
                .or(preconditions::rejectIfNotMember)
                .or(preconditions::rejectIfLeavingOrMoving);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        return RangeMovement.move(view, keyspaces, node, token, choice);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public TokenRing ringAfter(TokenRing ring) {
        return ring.withTakeover(node, ring.location(node), List.of(token));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Duration fixedDelay(OperationSettings settings) {
        return settings.pendingRangeDelay();
    }
}
