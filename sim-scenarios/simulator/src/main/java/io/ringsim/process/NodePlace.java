package io.ringsim.process;

import io.ringsim.node.Mode;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's place in the ring: its tokens, and how far it has joined or left. It outlives the node's process and disk. */
final class NodePlace {
    private List<Token> tokens;
    private boolean hasJoined;
    private boolean isMember;
    private boolean isEvicted;
    private Optional<Duration> lastReturn = Optional.empty();
    private @Nullable NodeId replacedNode;
    private @Nullable Request unfinishedJoin;

    NodePlace(List<Token> tokens) {
        this.tokens = List.copyOf(tokens);
    }

    List<Token> tokens() {
        return tokens;
    }

    void setTokens(List<Token> newTokens) {
        tokens = List.copyOf(newTokens);
    }

    /** Returns whether the node has completed its join. This stays true after it has left, until it joins anew. */
    boolean hasJoined() {
        return hasJoined;
    }

    boolean isMember() {
        return isMember && !isEvicted;
    }

    /** Returns whether the node has been neither evicted nor decommissioned. */
    boolean isPresent(Mode mode) {
        return !isEvicted && mode != Mode.DECOMMISSIONED;
    }

    Optional<Request> unfinishedJoin() {
        return Optional.ofNullable(unfinishedJoin);
    }

    /** Returns the request that continues the node's interrupted join or decommission. */
    Request resumeRequest(NodeId id, Location location, Mode mode) {
        if (mode == Mode.LEAVING) {
            return new Decommission(id, /* force= */ false);
        }
        if (tokens.isEmpty() && unfinishedJoin != null) {
            return unfinishedJoin; // the node has yet to allocate its tokens
        }
        return replacedNode == null ? new Bootstrap(id, location, tokens) : new Replace(id, replacedNode, location);
    }

    /**
     * Records a request, which the node may still refuse. A replacement takes over the tokens of the dead node.
     *
     * @param tokensOf returns the tokens of a node, or empty if it does not exist
     */
    void onRequested(Request request, Function<NodeId, Optional<List<Token>>> tokensOf) {
        if (request instanceof Replace replace) {
            replacedNode = replace.replaced();
            tokens = tokensOf.apply(replacedNode).orElse(tokens);
        } else if (request instanceof Bootstrap) {
            replacedNode = null;
        }
    }

    /**
     * Records the join that the node has been started for. A new member forgets the earlier place of its name.
     *
     * @param isNewMember whether neither the ring nor the node's disk has an earlier membership of this name
     * @param stage reads the stage from the node's disk; called only for a new member that replaces no node
     */
    void beginJoin(Request request, boolean isNewMember, Supplier<NodeRecord.Stage> stage) {
        unfinishedJoin = request;
        if (isNewMember && request.deadNode().isEmpty() && stage.get() == NodeRecord.Stage.NEEDS_BOOTSTRAP) {
            tokens = ((JoinRequest) request).tokens();
            replacedNode = null;
            hasJoined = false;
            isMember = false;
            isEvicted = false;
        }
    }

    void onModeChanged(Mode next) {
        if (next == Mode.JOINING) {
            isEvicted = false;
        } else if (next == Mode.NORMAL) {
            hasJoined = true;
            isMember = true;
            unfinishedJoin = null;
        } else if (next.hasLeft()) {
            isMember = false;
        }
    }

    /** Records that an evicted node has taken its place back. */
    void markReturned(Duration now) {
        isMember = true;
        isEvicted = false;
        lastReturn = Optional.of(now);
    }

    Optional<Duration> lastReturn() {
        return lastReturn;
    }

    /** Records that the node has been removed or replaced, which the node itself may never learn. */
    void markEvicted() {
        isMember = false;
        isEvicted = true;
    }
}
