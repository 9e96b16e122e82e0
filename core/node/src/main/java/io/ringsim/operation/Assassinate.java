package io.ringsim.operation;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A request to remove a dead node from gossip without re-replicating its data, like {@code nodetool assassinate}. The
 * node may be a member or may never have finished joining. This is a last resort for nodes that cannot be removed
 * otherwise. Another member runs the operation. Immutable.
 */
@API(status = API.Status.EXPERIMENTAL)
public record Assassinate(NodeId node) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.ASSASSINATE,
            "Forcibly removes a dead node from the ring without re-replicating its data.",
            List.of(),
            values -> new Assassinate(values.node()));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Assassinate {}

    /** {@return a request to assassinate the named dead node} */
    public static Assassinate of(String node) {
        return new Assassinate(new NodeId(node));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.ASSASSINATE;
    }

    /** Returns a plan that streams nothing. Data that removenode would have re-replicated is listed as missing. */
    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        if (!view.knows(node)) {
            return new Refusal(Refusal.Kind.NOT_A_MEMBER, "unknown node " + node);
        }
        if (choice.alive().test(node)) {
            return new Refusal(Refusal.Kind.NODE_ALIVE, "Endpoint still alive: " + node + "; decommission it instead");
        }
        var missing = new ArrayList<MissingData>();
        if (RangeMovement.remove(view, keyspaces, node, choice) instanceof RangeMovement removal) {
            missing.addAll(MissingData.of(removal.transfers(), "the data of " + node + " was not re-replicated"));
            missing.addAll(removal.missing());
        }
        return new RangeMovement(node, List.of(), missing, List.of());
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public TokenRing ringAfter(TokenRing ring) {
        return ring.without(node);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Duration fixedDelay(OperationSettings settings) {
        return settings.ringDelay();
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of("no data is re-replicated: afterwards, repair all ranges that " + node + " was a replica of");
    }
}
