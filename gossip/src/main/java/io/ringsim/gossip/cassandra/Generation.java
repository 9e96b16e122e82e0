package io.ringsim.gossip.cassandra;

import static java.util.Objects.requireNonNull;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One generation of a node, from start to stop: its version counter and the history of its states, stored once for all
 * gossipers.
 *
 * <p>A copy of the node's state is identified by one integer, its <em>version code</em>: the generation's {@code base}
 * plus the version. Later generations have higher bases, so the higher code is always the newer state.
 *
 * <p>Variables of this type are usually named {@code incarnation}, to distinguish them from generation numbers.
 */
final class Generation {
    /** The versions reserved for a node that keeps running briefly after peers have marked it as shut down. */
    private static final int VERSIONS_AFTER_SHUTDOWN = 10_000;

    /** The node's index in the {@link Directory}. */
    final int number;

    final NodeId node;

    /** The node's start count, which the {@code Membership} interface calls its generation. */
    final int startCount;

    /**
     * Cassandra's generation number: the start time in epoch seconds, raised if necessary so that it always increases.
     */
    final int generation;

    /**
     * The number of generations of this node that were created earlier with the same generation number. It is usually
     * 0, but a synthetic generation and a restart of the node can have the same generation number.
     */
    final int duplicateIndex;

    /** The version code of version 0. */
    final int base;

    /** The states in the order of their versions. */
    private final List<EndpointState> history = new ArrayList<>();

    private int version;
    private int heartbeat;
    /** The result of {@link #reserveShutdownCode}, or 0 until that method is called. */
    private int shutdownCode;

    private @Nullable EndpointState shutdownState;
    private boolean isSynthetic;

    Generation(int number, NodeId node, int startCount, int generation, int duplicateIndex, int base) {
        this.number = number;
        this.node = node;
        this.startCount = startCount;
        this.generation = generation;
        this.duplicateIndex = duplicateIndex;
        this.base = base;
        history.add(EndpointState.EMPTY);
    }

    /** Advances the heartbeat version by a number of rounds. */
    void advanceHeartbeat(int rounds) {
        version += rounds;
        if (rounds > 0) {
            heartbeat = version;
        }
    }

    /**
     * Adds application states, each with a new version.
     *
     * @return the resulting endpoint state
     */
    EndpointState addStates(SortedMap<ApplicationState, String> changes, EndpointFactory endpointFactory) {
        var states = new TreeMap<>(latestState().states());
        putWithNewVersions(states, changes);
        var next = new EndpointState(version, heartbeat, states, endpointFactory.create(version));
        history.add(next);
        return next;
    }

    /**
     * Initialises a synthetic generation for a dead node from a peer's copy of its state plus the given removal states.
     *
     * @param maxVersion the maximum version of the peer's copy
     */
    void initRemoval(
            EndpointState copy, int maxVersion, Endpoint dead, SortedMap<ApplicationState, String> removalStates) {
        isSynthetic = true;
        version = maxVersion;
        heartbeat = copy.heartbeatAt(maxVersion);
        var states = new TreeMap<>(copy.states());
        putWithNewVersions(states, removalStates);
        history.add(new EndpointState(version, heartbeat, states, dead.withLoad(code(), dead.load())));
    }

    private void putWithNewVersions(
            SortedMap<ApplicationState, VersionedValue> states, SortedMap<ApplicationState, String> changes) {
        for (var change : changes.entrySet()) {
            version++;
            states.put(change.getKey(), new VersionedValue(change.getValue(), version));
        }
    }

    /** Returns whether this generation is synthetic: created by a peer to announce the node's removal. */
    boolean isSynthetic() {
        return isSynthetic;
    }

    /** Creates the ring endpoint for a state once its version is known. */
    interface EndpointFactory {
        @Nullable
        Endpoint create(int version);
    }

    EndpointState latestState() {
        return history.get(history.size() - 1);
    }

    /** Returns the version code of the latest state or heartbeat. */
    int code() {
        return base + version;
    }

    /** Returns the first version code at which the node was a member with these tokens. */
    OptionalInt codeOfMember(List<Token> tokens) {
        return history.stream()
                .filter(state -> state.isMember()
                        && requireNonNull(state.endpoint()).tokens().equals(tokens))
                .mapToInt(state -> base + state.version())
                .findFirst();
    }

    /** Returns the lowest version code that includes the latest application states. */
    int heartbeatOnlyFrom() {
        return shutdownCode > 0 ? shutdownCode : base + latestState().version();
    }

    int versionOf(int code) {
        return code - base;
    }

    /** Returns the endpoint state at a version code. */
    EndpointState stateAt(int code) {
        if (shutdownState != null && code >= shutdownCode) {
            return shutdownState;
        }
        // Binary search for the last state whose version is not above the code's version.
        int low = 0;
        int high = history.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (history.get(middle).version() <= code - base) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return history.get(low);
    }

    /**
     * Returns the version code that peers assign to a node that announces its shutdown. It is higher than any version
     * that the node will reach in this generation. The first call reserves the code and creates its state.
     */
    int reserveShutdownCode() {
        if (shutdownCode == 0) {
            shutdownCode = base + version + VERSIONS_AFTER_SHUTDOWN;
            var states = new TreeMap<>(latestState().states());
            int shutdownVersion = versionOf(shutdownCode);
            states.put(ApplicationState.STATUS, new VersionedValue("shutdown,true", shutdownVersion));
            states.put(ApplicationState.RPC_READY, new VersionedValue("false", shutdownVersion));
            var last = requireNonNull(latestState().endpoint());
            var endpoint = last.withStatus(shutdownVersion, Status.SHUTDOWN, last.tokens(), last.movingTo());
            shutdownState = new EndpointState(shutdownVersion, shutdownVersion, states, endpoint);
        }
        return shutdownCode;
    }

    /** Returns an exclusive upper bound on this generation's version codes. */
    int endCode() {
        return Math.max(shutdownCode, code()) + VERSIONS_AFTER_SHUTDOWN;
    }

    /** Returns the number of version codes that this generation occupies. */
    int codeCount() {
        return endCode() - base;
    }
}
