/**
 * The sequence of token rings of a run, when each node learned of them, and what the operations between them did not
 * stream. Recording the nodes' states costs events, so it begins with the first client. Not thread-safe.
 */
public final class RingHistory implements RingViews {
    /** A change of the members or their tokens, at the time when the first node saw it. */
    public record Change(Duration at, TokenRing before, TokenRing after) {}

    /**
     * An operation's report that it cannot stream some ranges from enough replicas.
     *
     * @param dead the node that the operation replaces or removes, if any
     */
    public record Report(Duration at, TokenRing members, MissingData missing, Optional<NodeId> dead) {}

    /** The start of the streams of a rebuild. */
    public record Refill(Duration at, TokenRing members, NodeId node, String plan) {}

    /**
     * The view of the ring that a node has.
     *
     * @param changes the number of changes that the view includes
     */
    private record Seen(RingView view, int changes) {}

    private final RunningRing ring;
    private final Seen initial;
    private final List<Change> changes = new ArrayList<>();
    private final List<Report> reports = new ArrayList<>();
    private final List<Refill> refills = new ArrayList<>();
    private final NodeTimelines timelines = new NodeTimelines();
    private final SortedMap<NodeId, Seen> current = new TreeMap<>();
    private final SortedMap<NodeId, Duration> lastLearned = new TreeMap<>();

    /** The start of each node whose states are being recorded. */
    private final SortedMap<NodeId, Integer> watchedStarts = new TreeMap<>();

    private final IdentityHashMap<TokenRing, NaiveReplicas> placements = new IdentityHashMap<>();
    private boolean isWatching;

    RingHistory(RunningRing ring) {
        this.ring = ring;
        this.initial = new Seen(RingView.of(ring.design().ring()), 0);
    }

    /** Starts to record the states of the nodes. Only the first call has an effect. */
    public void watch() {
        if (!isWatching) {
            isWatching = true;
            ring.nodes().stream().filter(RingNode::isRunning).forEach(this::watch);
        }
    }

    private void watch(RingNode node) {
        int start = node.starts();
        watchedStarts.put(node.id(), start);
        ring.watch(node, state -> {
            if (node.isRunning() && node.starts() == start) {
                timelines.record(ring.now(), state);
            }
            if (NodeTimelines.Role.of(state.mode()) == NodeTimelines.Role.SERVING) {
                record(state.node(), state.knowledge().view());
            }
        });
    }

    void onProcessChanged(RingNode node) {
        boolean isNewProcess = node.isRunning() && watchedStarts.getOrDefault(node.id(), 0) != node.starts();
        if (isWatching && (isNewProcess || !node.isRunning())) {
            timelines.stopped(ring.now(), node.id());
        }
        if (isWatching && isNewProcess) {
            watch(node);
        }
    }

    /** Records a node's view. A token ring that no node has seen before is a new change. */
    private void record(NodeId node, RingView view) {
        var before = current.get(node);
        if (before != null && before.view().equals(view)) {
            return;
        }
        int index = before == null ? 0 : before.changes();
        while (index <= changes.size() && !ringAfter(index).equals(view.ring())) {
            index++;
        }
        if (index > changes.size()) {
            changes.add(new Change(ring.now(), latest(), view.ring()));
        }
        current.put(node, new Seen(view, index));
        if (before == null || !before.view().ring().equals(view.ring())) {
            lastLearned.put(node, ring.now());
        }
    }

    private TokenRing ringAfter(int count) {
        return count == 0 ? initial.view().ring() : changes.get(count - 1).after();
    }

    void onProgress(Node.OperationProgressed progress) {
        if (progress.event() instanceof Operation.Step step) {
            for (var missing : step.missing()) {
                reports.add(new Report(ring.now(), latest(), missing, progress.request().dead()));
            }
        } else if (progress.request() instanceof Rebuild
                && progress.event() instanceof Operation.Streaming streaming
                && streaming.event() instanceof RangeStreamer.Prepared prepared
                && refills.stream().noneMatch(refill -> refill.plan().equals(prepared.plan()))) {
            refills.add(new Refill(ring.now(), latest(), progress.node(), prepared.plan()));
        }
    }

    @Override
    public TokenRing latest() {
        return ringAfter(changes.size());
    }

    @Override
    public RingView viewOf(NodeId node) {
        return current.getOrDefault(node, initial).view();
    }

    @Override
    public int changesSeenBy(NodeId node) {
        return current.getOrDefault(node, initial).changes();
    }

    /** Returns the time at which a node last learned of a change. */
    public Duration lastLearned(NodeId node) {
        return lastLearned.getOrDefault(node, Duration.ZERO);
    }

    public NodeTimelines timelines() {
        return timelines;
    }

    /** Returns an unmodifiable view of the changes, oldest first. */
    public List<Change> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** Returns an unmodifiable view of the reports of missing data, oldest first. */
    public List<Report> reports() {
        return Collections.unmodifiableList(reports);
    }

    /** Returns an unmodifiable view of the rebuilds that have streamed, oldest first. */
    public List<Refill> refills() {
        return Collections.unmodifiableList(refills);
    }

    /** Returns the replicas of a key in one of the rings of this history, by the reference implementation. */
    public List<NodeId> replicas(TokenRing members, ReplicationStrategy replication, Key key) {
        return placements.computeIfAbsent(members, NaiveReplicas::in).of(replication, key.token());
    }

    /** Returns the replicas of a key in each ring from a time until now, oldest first. */
    public List<List<NodeId>> replicasSince(Duration time, ReplicationStrategy replication, Key key) {
        var all = new ArrayList<List<NodeId>>();
        for (var change : changes) {
            if (change.at().compareTo(time) >= 0) {
                all.add(replicas(change.before(), replication, key));
            }
        }
        all.add(replicas(latest(), replication, key));
        return all;
    }
}
