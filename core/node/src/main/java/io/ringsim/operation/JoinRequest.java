package io.ringsim.operation;

import io.ringsim.ring.Location;
import io.ringsim.ring.Token;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** A request that makes a node a member. A host or a simulated ring creates the node if it does not exist. Immutable. */
@API(status = API.Status.EXPERIMENTAL)
public sealed interface JoinRequest extends Request permits Bootstrap, Join, Replace {
    /** {@return the node's datacenter and rack} */
    Location location();

    /** {@return the requested tokens; empty if the node allocates its tokens, or takes over those of a dead member} */
    default List<Token> tokens() {
        return List.of();
    }

    /** {@return how the node allocates its tokens, if it does} */
    default Optional<TokenChoice> allocation() {
        return Optional.empty();
    }
}
