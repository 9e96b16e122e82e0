package io.ringsim.gossip.cassandra;

import io.ringsim.gossip.ListenerState;
import io.ringsim.gossip.cassandra.GossipEvent.Alive;
import io.ringsim.gossip.cassandra.GossipEvent.Changed;
import io.ringsim.gossip.cassandra.GossipEvent.Dead;
import io.ringsim.gossip.cassandra.GossipEvent.Joined;
import io.ringsim.gossip.cassandra.GossipEvent.Removed;
import io.ringsim.gossip.cassandra.GossipEvent.Restarted;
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
 */
final class PeerStates {
    /** Schedules the delivery of Echo replies. */
    interface Echoes {
        void ask(int node, int code, long answeredAfterNanos);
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
    private int nextScanAt;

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
        this.nextScanAt = gossip.millis();
    }

    void setListener(ListenerState listener) {
        notifier.setListener(listener);
    }

    /** Initialises the view from a preloaded ring, with all members known and up. */
    void preload(Gossip.PreloadedRing ring) {
        int now = gossip.millis();
        view.grow(directory.capacity());
        int selfCode = view.codes[view.self];
        view.begin(ring.digests().codes, now);
        view.codes[view.self] = selfCode;
        notifier.preload(ring);
    }

    /**
     * Adds the members saved from the node's previous run, marked down until a heartbeat arrives. They are gossiped to
     * other nodes; otherwise a dead node could not be replaced after a full cluster restart. [CASSANDRA-16213]
     */
    void remember(List<Endpoint> members) {
        view.grow(directory.capacity());
        for (var member : members) {
            int node = directory.number(member.node());
            if (node != view.self && !view.knows(node)) {
                directory.codeOf(member).ifPresent(code -> {
                    view.codes[node] = code;
                    markDead(node);
                    notifier.markChanged(node);
                });
            }
        }
    }

    List<Integer> live() {
        var nodes = new ArrayList<Integer>();
        for (int node = 0; node < view.codes.length; node++) {
            if (view.isLive(node)) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    SortedSet<Integer> unreachable() {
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
        gossip.exchange().apply(view, delta, gossip.millis(), this::received);
        notifier.flush();
    }

    /** Handles a received state that may contain more than a heartbeat. */
    private void received(int node, int code) {
        int knownCode = view.codes[node];
        if (quarantine.contains(node) && (knownCode == 0 || settings.rules().quarantinesAll())) {
            return;
        }
        switch (order(node, knownCode, code)) {
            case NEW -> {
                if (code > quarantine.lastKnown(node)) {
                    replace(node, code);
                }
            }
            case RESTARTED -> replace(node, code);
            case NEWER -> update(node, knownCode, code);
            case OLD -> maybeAlive(node);
            case IMPOSSIBLE -> {}
        }
    }

    private StateOrder order(int node, int knownCode, int code) {
        var remote = directory.incarnation(node, code);
        var local = directory.incarnation(node, knownCode);
        if (knownCode != 0 && !remote.equals(local) && remote.generation == local.generation) {
            return code > knownCode
                    ? StateOrder.RESTARTED
                    : StateOrder.OLD; // one of the two generations is synthetic (a removal)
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
    private void replace(int node, int code) {
        boolean restarted = view.knows(node);
        boolean wasLive = view.isLive(node);
        if (!wasLive) {
            view.arrivals.remove(node);
        }
        view.codes[node] = code;
        view.arrivals.report(node, gossip.millis());
        echoPending.clear(node);
        notifier.markChanged(node);
        if (restarted) {
            gossip.publish(self, new Restarted(directory.node(node)));
            if (wasLive) {
                markDead(node);
            }
        }
        if (state(node).isDeadState()) {
            markAsDeadState(node);
        } else if (settings.rules().echoes() || restarted) {
            maybeAlive(node);
        } else {
            markDead(node);
        }
        gossip.publish(self, new Joined(directory.node(node)));
        if (state(node).isShutdown()) {
            markAsShutdown(node);
        }
        updateSlowPath(node);
    }

    /** Applies a newer version within the node's known generation. */
    private void update(int node, int knownCode, int code) {
        var incarnation = directory.incarnation(node, code);
        var before = incarnation.at(knownCode);
        var after = incarnation.at(code);
        if (incarnation.base + after.heartbeatAt(incarnation.versionOf(code)) > knownCode) {
            view.arrivals.report(node, gossip.millis());
        }
        view.codes[node] = code;
        if (after.version() != before.version()) {
            after.states().forEach((key, value) -> {
                if (value.version() > incarnation.versionOf(knownCode)) {
                    gossip.publish(self, new Changed(directory.node(node), key, value.value()));
                }
            });
            notifier.markChanged(node);
            if (after.isDeadState() && !before.isDeadState()) {
                markAsDeadState(node);
            }
        }
        maybeAlive(node);
        updateSlowPath(node);
    }

    /**
     * Marks a down node up, unless its status forbids that. Since Cassandra 2.0 the node must first reply to an Echo.
     */
    private void maybeAlive(int node) {
        if (view.isLive(node) || state(node).isDeadState() || state(node).isShutdown()) {
            return;
        }
        if (!settings.rules().echoes()) {
            markAlive(node);
        } else if (!echoPending.get(node)) {
            unreachable.add(node);
            long onEchoReply = gossip.echo(self, directory.node(node));
            if (onEchoReply != Route.LOST) {
                echoPending.set(node);
                echoes.ask(node, directory.incarnation(node, view.codes[node]).base, onEchoReply);
            }
        }
    }

    void onEchoReply(int node, int generationBase) {
        echoPending.clear(node);
        boolean isSame = view.knows(node) && directory.incarnation(node, view.codes[node]).base == generationBase;
        if (isSame && !state(node).isDeadState() && !state(node).isShutdown()) {
            markAlive(node);
            notifier.flush();
        }
    }

    private void markAlive(int node) {
        if (view.isLive(node)) {
            return;
        }
        view.setLive(node, true);
        unreachable.remove(node);
        updateSlowPath(node);
        notifier.updateReachability(node);
        gossip.publish(self, new Alive(directory.node(node)));
    }

    private void markDead(int node) {
        boolean wasLive = view.isLive(node);
        view.setLive(node, false);
        unreachable.add(node);
        updateSlowPath(node);
        notifier.updateReachability(node);
        if (wasLive) {
            gossip.publish(self, new Dead(directory.node(node)));
        }
    }

    /**
     * Marks a node with a dead state down. A node that has left is also quarantined; its state is kept until it
     * expires.
     */
    private void markAsDeadState(int node) {
        markDead(node);
        if (state(node).hasLeft()) {
            quarantine.begin(node, gossip.nanos());
        }
    }

    /** Applies the removal state that this node announces on behalf of a dead node. */
    void applyRemoval(Generation incarnation) {
        replace(incarnation.number, incarnation.code());
        notifier.flush();
    }

    /** Handles a peer's shutdown announcement, which supersedes all later versions in that generation. */
    void shutDown(int node) {
        if (node != view.self
                && view.knows(node)
                && state(node).endpoint() != null
                && !state(node).isDeadState()) {
            markAsShutdown(node);
            notifier.flush();
        }
    }

    private void markAsShutdown(int node) {
        var incarnation = directory.incarnation(node, view.codes[node]);
        int mark = incarnation.markedAsShutdown();
        if (view.codes[node] != mark) {
            view.codes[node] = mark;
            directory.stateChanged(incarnation);
            notifier.markChanged(node);
        }
        markDead(node);
    }

    /**
     * Runs the status check of a round: marks silent peers down, and evicts expired states, fat clients and failed
     * bootstraps.
     */
    void check() {
        int now = gossip.millis();
        boolean mayConvict = pauseGuard.mayConvict(now);
        if (mayConvict && now - nextScanAt >= 0) {
            int least = view.arrivals.scan(view.live(), now, this::markDead);
            nextScanAt = now
                    + (int) Math.min(
                            least,
                            MAX_ROUNDS_BETWEEN_SCANS * settings.interval().toMillis());
        }
        checkSlowPathNodes(now);
        quarantine.release(gossip.nanos(), settings.timeouts().quarantine());
        notifier.flush();
    }

    private void checkSlowPathNodes(int now) {
        long[] slowPath = view.slowPath();
        for (int block = 0; block < slowPath.length; block++) {
            for (long rest = slowPath[block]; rest != 0; rest &= rest - 1) {
                checkOne(block * PeerVersions.BLOCK + Long.numberOfTrailingZeros(rest), now);
            }
        }
    }

    private void checkOne(int node, int now) {
        var state = state(node);
        if (state.isDeadState()) {
            if (!view.isLive(node) && gossip.epochMillis() > state.expiresAtMillis()) {
                remove(node);
            }
        } else if (!state.isMember() && !quarantine.contains(node)) {
            var timeout = state.isBootstrapping()
                    ? settings.timeouts().failedBootstrap()
                    : settings.timeouts().fatClient();
            if (view.arrivals.silence(node, now) > timeout.toMillis()) {
                remove(node);
            }
        }
    }

    /**
     * Returns the epoch milliseconds until which further rounds would change nothing but heartbeats, or 0 if they may
     * change more.
     *
     * @param running the nodes that take part in gossip
     */
    long quietUntil(BitSet running) {
        view.grow(directory.capacity());
        long until = quarantine.isEmpty() ? Long.MAX_VALUE : 0;
        for (int node = 0; node < directory.size(); node++) {
            boolean isRunning = running.get(node);
            if (node == view.self || (!isRunning && !view.knows(node))) {
                continue;
            }
            var state = state(node);
            boolean isStale = isRunning && view.codes[node] < directory.heartbeatOnlyFrom()[node];
            boolean shouldBeUp = isRunning && !state.isDeadState() && !state.isShutdown();
            boolean awaitsEviction = !isRunning && !state.isDeadState() && !state.isMember();
            if (isStale || view.isLive(node) != shouldBeUp || awaitsEviction) {
                return 0;
            }
            until = state.isDeadState() ? Math.min(until, state.expiresAtMillis()) : until;
        }
        return until;
    }

    /** Applies rounds that were skipped, in which the heartbeats of all live peers would have arrived as usual. */
    void skip(int rounds, long millis) {
        var live = live();
        live.forEach(node -> view.codes[node] += rounds);
        view.arrivals.skip(live, millis);
        pauseGuard.skip((int) millis);
        nextScanAt += (int) millis;
    }

    /** Evicts a node that is no longer part of the ring. */
    void evict(int node) {
        if (node != view.self && view.knows(node)) {
            remove(node);
        }
    }

    /** Evicts a node and quarantines it, so that stale gossip does not bring it back. */
    private void remove(int node) {
        gossip.publish(self, new Removed(directory.node(node)));
        markDead(node);
        unreachable.remove(node);
        quarantine.evict(node, view.codes[node], gossip.nanos());
        view.codes[node] = 0;
        view.arrivals.remove(node);
        view.setSlowPath(node, false);
        notifier.publishRemoved(node);
    }

    private void updateSlowPath(int node) {
        view.setSlowPath(node, !view.isLive(node) || !state(node).isMember());
    }

    private EndpointState state(int node) {
        return directory.at(node, view.codes[node]);
    }
}
