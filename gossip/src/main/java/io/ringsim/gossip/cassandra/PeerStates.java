package io.ringsim.gossip.cassandra;

import io.ringsim.gossip.ListenerState;
import io.ringsim.network.simulated.Route;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Processes the endpoint states that one node receives. It decides which peers are new, restarted, changed, up, down or
 * due for eviction, and notifies the node's listener. Heartbeat-only updates bypass this class; see
 * {@link Exchange#apply}.
 *
 * <p>Nodes are identified by their index in the {@link Directory}, and states by their
 * {@linkplain Generation version code}. A code of 0 means that the node is unknown.
 */
final class PeerStates {
    /** Schedules the delivery of Echo replies. */
    interface Echoes {
        void scheduleReply(int node, int generationBase, long delayNanos);
    }

    /**
     * The maximum number of rounds between failure detector scans. A scan runs earlier if a peer can reach the
     * threshold.
     */
    private static final int MAX_ROUNDS_BETWEEN_SCANS = 4;

    private final Gossip gossip;
    private final Directory directory;
    private final GossipSettings settings;
    private final NodeId self;
    private final PeerVersions view;
    private final Echoes echoes;
    private final PauseGuard pauseGuard;
    private final SortedSet<Integer> unreachable = new TreeSet<>();
    private final Quarantine quarantine = new Quarantine();
    private final BitSet echoPending = new BitSet();
    private final PeerChangeNotifier notifier;
    private int nextScanAtMillis;

    PeerStates(Gossip gossip, GossipSettings settings, NodeId self, PeerVersions view, Echoes echoes) {
        this.gossip = gossip;
        this.directory = gossip.directory();
        this.settings = settings;
        this.self = self;
        this.view = view;
        this.echoes = echoes;
        this.notifier = new PeerChangeNotifier(directory, view, quarantine);
        this.pauseGuard =
                new PauseGuard((int) settings.failureDetection().localPause().toMillis());
        this.nextScanAtMillis = gossip.millis();
    }

    void setListener(ListenerState listener) {
        notifier.setListener(listener);
    }

    /** Initialises the view from a preloaded ring, with all members known and up. */
    void preload(Gossip.PreloadedRing ring) {
        int now = gossip.millis();
        view.grow(directory.capacity());
        int selfCode = view.codes[view.self];
        view.preload(ring.digests().codes, now);
        view.codes[view.self] = selfCode;
        notifier.preload(ring);
    }

    /**
     * Adds the members saved from the node's previous run, marked down until a heartbeat arrives. They are gossiped to
     * other nodes; otherwise a dead node could not be replaced after a full cluster restart. [CASSANDRA-16213]
     */
    void addSavedMembers(List<Endpoint> members) {
        view.grow(directory.capacity());
        for (var member : members) {
            int node = directory.getOrAssignNumber(member.node());
            if (node == view.self || view.knows(node)) {
                continue;
            }
            var code = directory.codeOf(member);
            if (code.isPresent()) {
                view.codes[node] = code.getAsInt();
                markDead(node);
                notifier.markChanged(node);
            }
        }
    }

    List<Integer> livePeers() {
        var nodes = new ArrayList<Integer>();
        for (int node = 0; node < view.codes.length; node++) {
            if (view.isLive(node)) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    SortedSet<Integer> unreachablePeers() {
        return unreachable;
    }

    /**
     * Returns the unreachable nodes that a round may send a Syn to. Such a Syn is the only way for a hibernating node
     * to learn about its peers.
     */
    List<Integer> unreachableTargets() {
        return unreachable.stream()
                .filter(node ->
                        !settings.rules().sparesDeadStates() || !state(node).hasLeft())
                .toList();
    }

    void apply(Delta delta) {
        gossip.exchange().apply(view, delta, gossip.millis(), this::onState);
        notifier.flush();
    }

    /** Handles a received state that may contain more than a heartbeat. */
    private void onState(int node, int code) {
        int knownCode = view.codes[node];
        if (quarantine.contains(node) && (knownCode == 0 || settings.rules().quarantinesAll())) {
            return;
        }
        switch (compareStates(node, knownCode, code)) {
            case NEW -> {
                if (code > quarantine.codeAtEviction(node)) {
                    replaceState(node, code);
                }
            }
            case RESTARTED -> replaceState(node, code);
            case NEWER -> updateState(node, knownCode, code);
            case OLD -> markAliveIfAllowed(node);
            case IMPOSSIBLE -> {}
        }
    }

    private StateOrder compareStates(int node, int knownCode, int code) {
        var remote = directory.incarnation(node, code);
        var local = directory.incarnation(node, knownCode);
        boolean sharesGenerationNumber = !remote.equals(local) && remote.generation == local.generation;
        if (knownCode != 0 && sharesGenerationNumber) {
            // One of the two generations is synthetic (a removal), so only the codes can order them.
            return code > knownCode ? StateOrder.RESTARTED : StateOrder.OLD;
        }
        return StateOrder.of(
                knownCode == 0 ? 0 : local.generation,
                local.versionOf(knownCode),
                remote.generation,
                remote.versionOf(code),
                gossip.epochSeconds(),
                settings.timeouts().generationAhead().toSeconds());
    }

    /** Replaces the whole state of a new or restarted node. */
    private void replaceState(int node, int code) {
        boolean hasRestarted = view.knows(node);
        boolean wasLive = view.isLive(node);
        if (!wasLive) {
            view.arrivals.remove(node);
        }
        view.codes[node] = code;
        view.arrivals.report(node, gossip.millis());
        echoPending.clear(node);
        notifier.markChanged(node);

        if (hasRestarted) {
            gossip.quietRounds().onChange();
            if (wasLive) {
                markDead(node);
            }
        }
        if (state(node).isDeadState()) {
            markAsDeadState(node);
        } else if (settings.rules().echoes() || hasRestarted) {
            markAliveIfAllowed(node);
        } else {
            // Without Echo (Cassandra 0.6), a newly discovered node stays down until its state is received again.
            markDead(node);
        }

        gossip.quietRounds().onChange();
        if (state(node).isShutdown()) {
            markAsShutdown(node);
        }
        updateSlowPath(node);
    }

    /** Applies a newer version within the node's known generation. */
    private void updateState(int node, int knownCode, int code) {
        var incarnation = directory.incarnation(node, code);
        var oldState = incarnation.stateAt(knownCode);
        var newState = incarnation.stateAt(code);
        boolean hasNewHeartbeat = incarnation.base + newState.heartbeatAt(incarnation.versionOf(code)) > knownCode;
        if (hasNewHeartbeat) {
            view.arrivals.report(node, gossip.millis());
        }
        view.codes[node] = code;
        if (newState.version() != oldState.version()) {
            if (newState.states().values().stream()
                    .anyMatch(value -> value.version() > incarnation.versionOf(knownCode))) {
                gossip.quietRounds().onChange();
            }
            notifier.markChanged(node);
            if (newState.isDeadState() && !oldState.isDeadState()) {
                markAsDeadState(node);
            }
        }
        markAliveIfAllowed(node);
        updateSlowPath(node);
    }

    /**
     * Marks a down node up, unless its status forbids that. Since Cassandra 2.0 the node must first reply to an Echo.
     */
    private void markAliveIfAllowed(int node) {
        if (view.isLive(node) || !statusAllowsUp(node)) {
            return;
        }
        if (!settings.rules().echoes()) {
            markAlive(node);
        } else if (!echoPending.get(node)) {
            unreachable.add(node);
            long roundTripNanos = gossip.simulateEcho(self, directory.node(node));
            if (roundTripNanos != Route.LOST) {
                echoPending.set(node);
                echoes.scheduleReply(node, directory.incarnation(node, view.codes[node]).base, roundTripNanos);
            }
        }
    }

    void onEchoReply(int node, int generationBase) {
        echoPending.clear(node);
        boolean isSameGeneration =
                view.knows(node) && directory.incarnation(node, view.codes[node]).base == generationBase;
        if (isSameGeneration && statusAllowsUp(node)) {
            markAlive(node);
            notifier.flush();
        }
    }

    private boolean statusAllowsUp(int node) {
        var state = state(node);
        return !state.isDeadState() && !state.isShutdown();
    }

    private void markAlive(int node) {
        if (view.isLive(node)) {
            return;
        }
        view.setLive(node, /* alive= */ true);
        unreachable.remove(node);
        updateSlowPath(node);
        notifier.updateReachability(node);
        gossip.quietRounds().onChange();
    }

    private void markDead(int node) {
        boolean wasLive = view.isLive(node);
        view.setLive(node, /* alive= */ false);
        unreachable.add(node);
        updateSlowPath(node);
        notifier.updateReachability(node);
        if (wasLive) {
            gossip.quietRounds().onChange();
        }
    }

    /**
     * Marks a node with a dead state down. A node that has left is also quarantined; its state is kept until it
     * expires.
     */
    private void markAsDeadState(int node) {
        markDead(node);
        if (state(node).hasLeft()) {
            quarantine.add(node, gossip.nanos());
        }
    }

    /** Applies the removal state that this node announces on behalf of a dead node. */
    void applyRemoval(Generation incarnation) {
        replaceState(incarnation.number, incarnation.code());
        notifier.flush();
    }

    /** Handles a peer's shutdown announcement, which supersedes all later versions in that generation. */
    void onShutdown(int node) {
        if (!isKnownPeer(node)) {
            return;
        }
        if (state(node).endpoint() != null && !state(node).isDeadState()) {
            markAsShutdown(node);
            notifier.flush();
        }
    }

    private void markAsShutdown(int node) {
        var incarnation = directory.incarnation(node, view.codes[node]);
        int shutdownCode = incarnation.reserveShutdownCode();
        if (view.codes[node] != shutdownCode) {
            view.codes[node] = shutdownCode;
            directory.onStateChanged(incarnation);
            notifier.markChanged(node);
        }
        markDead(node);
    }

    /**
     * Runs the status check of a round: marks silent peers down, and evicts expired states, fat clients and failed
     * bootstraps.
     */
    void runStatusCheck() {
        int now = gossip.millis();
        pauseGuard.recordCheck(now);
        if (pauseGuard.mayConvict() && now - nextScanAtMillis >= 0) {
            int millisUntilConviction = view.arrivals.convictSilentPeers(view.liveBits(), now, this::markDead);
            long maxMillis = MAX_ROUNDS_BETWEEN_SCANS * settings.interval().toMillis();
            nextScanAtMillis = now + (int) Math.min(millisUntilConviction, maxMillis);
        }
        evictExpiredNodes(now);
        quarantine.releaseExpired(gossip.nanos(), settings.timeouts().quarantine());
        notifier.flush();
    }

    /** Evicts the nodes that are due. Only nodes on the slow path can be due, because all others are live members. */
    private void evictExpiredNodes(int now) {
        long[] slowPath = view.slowPathBits();
        for (int block = 0; block < slowPath.length; block++) {
            for (long remainingBits = slowPath[block]; remainingBits != 0; remainingBits &= remainingBits - 1) {
                evictIfExpired(block * PeerVersions.BLOCK_SIZE + Long.numberOfTrailingZeros(remainingBits), now);
            }
        }
    }

    private void evictIfExpired(int node, int now) {
        var state = state(node);
        if (state.isDeadState()) {
            if (!view.isLive(node) && gossip.epochMillis() > state.expiresAtMillis()) {
                remove(node);
            }
        } else if (!state.isMember() && !quarantine.contains(node)) {
            var timeout = state.isBootstrapping()
                    ? settings.timeouts().failedBootstrap()
                    : settings.timeouts().fatClient();
            if (view.arrivals.silenceMillis(node, now) > timeout.toMillis()) {
                remove(node);
            }
        }
    }

    /**
     * Returns the time, in epoch milliseconds, until which further rounds would change only the heartbeats in this
     * view. Returns 0 if the view has not settled, and {@link Long#MAX_VALUE} if no state is due to expire.
     *
     * @param running the nodes that take part in gossip
     */
    long quietUntilMillis(BitSet running) {
        view.grow(directory.capacity());
        long untilMillis = quarantine.isEmpty() ? Long.MAX_VALUE : 0;
        for (int node = 0; node < directory.size(); node++) {
            boolean isRunning = running.get(node);
            if (node == view.self || (!isRunning && !view.knows(node))) {
                continue;
            }
            var state = state(node);
            boolean isStale = isRunning && view.codes[node] < directory.heartbeatOnlyFrom()[node];
            boolean shouldBeUp = isRunning && statusAllowsUp(node);
            boolean awaitsEviction = !isRunning && !state.isDeadState() && !state.isMember();
            if (isStale || view.isLive(node) != shouldBeUp || awaitsEviction) {
                return 0;
            }
            if (state.isDeadState()) {
                untilMillis = Math.min(untilMillis, state.expiresAtMillis());
            }
        }
        return untilMillis;
    }

    /** Applies rounds that were skipped, in which the heartbeats of all live peers would have arrived as usual. */
    void applySkippedRounds(int rounds, long millis) {
        var live = livePeers();
        live.forEach(node -> view.codes[node] += rounds);
        view.arrivals.skip(live, millis);
        pauseGuard.skip((int) millis);
        nextScanAtMillis += (int) millis;
    }

    /** Evicts a node that is no longer part of the ring. */
    void evict(int node) {
        if (isKnownPeer(node)) {
            remove(node);
        }
    }

    private boolean isKnownPeer(int node) {
        return node != view.self && view.knows(node);
    }

    /** Evicts a node and quarantines it, so that stale gossip does not bring it back. */
    private void remove(int node) {
        gossip.quietRounds().onChange();
        markDead(node);
        unreachable.remove(node);
        quarantine.evict(node, view.codes[node], gossip.nanos());
        view.codes[node] = 0;
        view.arrivals.remove(node);
        view.setSlowPath(node, /* isSlowPath= */ false);
        notifier.publishRemoved(node);
    }

    /** Puts a node on the slow path unless it is a live member, whose heartbeats can be applied in bulk. */
    private void updateSlowPath(int node) {
        view.setSlowPath(node, !view.isLive(node) || !state(node).isMember());
    }

    private EndpointState state(int node) {
        return directory.stateAt(node, view.codes[node]);
    }
}
