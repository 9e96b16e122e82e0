package io.ringsim.node;

import akka.actor.typed.ActorRef;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.coordinator.RingSnapshot;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.node.log.MetadataLog;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's mode, saved state and view of the ring. Writes the saved state to the store, and notifies subscribers of
 * changes. Only the node's actor changes it.
 *
 * <p>Two immutable values are volatile, because other threads read them. A request in progress needs the newest {@link
 * Published} ring for each message that it sends or receives, and a host's streamer validates each session against the
 * {@link #knowledge}. To ask the node instead would add a round trip to each of these steps.
 */
final class LocalNodeState implements ExposedState, MetadataLog.Local {
    /** The values that the coordinator's actors read. */
    record Published(RingSnapshot ring, CoordinatorSettings requests, int generation) {}

    private final NodeId node;
    private final boolean forgetsStreamedRanges;
    private final boolean mayShareTokens;
    private final boolean staysOutAfterEviction;
    private final int startGeneration;
    private final ActorRef<LocalStore.Command> store;
    private final ActorRef<? super Node.Event> eventListener;
    private final List<ActorRef<? super Node.State>> watchers = new ArrayList<>();
    private final List<Runnable> observers = new ArrayList<>();
    private NodeRecord record;
    private volatile RingKnowledge knowledge;
    private volatile Published published;
    private Mode mode = Mode.STARTING;
    private Schema schema;

    /** Cached, because every membership event compares it. */
    private String schemaVersion;

    LocalNodeState(
            NodeSettings settings,
            NodeRecord record,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super Node.Event> eventListener) {
        this.node = settings.node();
        this.record = record;
        this.mayShareTokens = !settings.operations().rules().has(Improvement.DISTINCT_TOKENS);
        this.staysOutAfterEviction = settings.operations().rules().has(Improvement.EVICTED_NODES_STAY_OUT);
        this.forgetsStreamedRanges = settings.operations().forgetsStreamedRanges();
        this.startGeneration = record.generation();
        this.schema = record.metadata().schema().orElseGet(settings::configuredSchema);
        this.schemaVersion = schema.version();
        this.knowledge = RingKnowledge.initial(settings.emptyView().withAll(record.peers()))
                .withKeyspaces(keyspacesOf(schema));
        this.published = new Published(ringSnapshot(), settings.requests(), startGeneration);
        this.store = store;
        this.eventListener = eventListener;
    }

    Mode mode() {
        return mode;
    }

    @Override
    public boolean isNormal() {
        return mode == Mode.NORMAL;
    }

    @Override
    public boolean isDraining() {
        return mode == Mode.DRAINING;
    }

    @Override
    public boolean isDrained() {
        return mode == Mode.DRAINED;
    }

    @Override
    public boolean hasLeft() {
        return mode.hasLeft();
    }

    @Override
    public NodeRecord record() {
        return record;
    }

    @Override
    public SavedMetadata metadata() {
        return record.metadata();
    }

    @Override
    public int startGeneration() {
        return startGeneration;
    }

    @Override
    public RingKnowledge knowledge() {
        return knowledge;
    }

    int generation() {
        return record.generation();
    }

    void raiseGeneration(int generation) {
        published = new Published(published.ring(), published.requests(), generation);
        save(record.withGeneration(generation));
    }

    RingSnapshot ringSnapshot() {
        return new RingSnapshot(
                knowledge.view(),
                knowledge.up(),
                knowledge.keyspaces(),
                knowledge.topology(),
                record.metadata().committed(),
                record.stage() == NodeRecord.Stage.REMOVED);
    }

    /** Thread-safe. */
    Published published() {
        return published;
    }

    void publishRing() {
        published = new Published(ringSnapshot(), published.requests(), published.generation());
    }

    void publishSettings(CoordinatorSettings requests) {
        published = new Published(published.ring(), requests, published.generation());
    }

    Node.State state() {
        return new Node.State(node, mode, knowledge, record, schema);
    }

    @Override
    public Node.State get() {
        return state();
    }

    @Override
    public void onChange(Runnable observer) {
        observers.add(observer);
    }

    void watch(ActorRef<? super Node.State> subscriber) {
        watchers.add(subscriber);
        subscriber.tell(state());
    }

    void unwatch(ActorRef<?> subscriber) {
        watchers.removeIf(watcher -> watcher.path().equals(subscriber.path()));
    }

    void notifyWatchers() {
        watchers.forEach(watcher -> watcher.tell(state()));
        observers.forEach(Runnable::run);
    }

    /** Changes the mode, and notifies the subscribers. */
    void become(Mode next) {
        mode = next;
        eventListener.tell(new Node.ModeChanged(node, next));
        notifyWatchers();
    }

    /** Adopts the stage and tokens of an operation in memory. The next write of the saved state includes them. */
    void setStageAndTokens(Operation.PersistState request) {
        record = record.with(request.stage()).withTokens(request.tokens());
    }

    /** Forgets the streamed ranges in memory. The next write of the saved state drops them too. */
    void forgetStreamedRanges() {
        record = record.withDone(List.of());
    }

    /** Writes the saved state with the ranges that an operation has streamed. */
    void saveProgress(Operation.PersistState request) {
        if (forgetsStreamedRanges || !request.done().isEmpty()) {
            record = record.withDone(request.done());
        }
        store.tell(
                request.replyTo().isPresent()
                        ? new Maintenance.SaveRecordAndReply(
                                record, request.replyTo().get())
                        : new LocalStore.SaveRecord(record));
    }

    @Override
    public void save(NodeRecord next) {
        record = next;
        store.tell(new LocalStore.SaveRecord(next));
    }

    /**
     * Saves the ring members when they change. After a restart, the node must count the members that are still down, or
     * it would mistake part of the ring for the whole ring.
     */
    void maybeSaveMembers(RingView before) {
        var view = knowledge.view();
        if (!view.ring().equals(before.ring()) && !mode.hasLeft()) {
            save(record.withPeers(view.members()));
        }
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public String schemaVersion() {
        return schemaVersion;
    }

    /** Returns the gossip value that carries the node's schema version, and the epoch and hash of its entry. */
    String schemaAnnouncement(LogHistory.Link entry) {
        return Endpoint.encodeSchema(schemaVersion, entry.epoch(), entry.hash());
    }

    /** Switches to another schema, and recomputes which peers disagree with it. */
    void useSchema(Schema next) {
        var version = next.version();
        knowledge =
                knowledge.afterLocalSchemaChange(node, schemaVersion, version).withKeyspaces(keyspacesOf(next));
        schema = next;
        schemaVersion = version;
    }

    private static List<Keyspace> keyspacesOf(Schema schema) {
        return schema.keyspaces().stream().map(KeyspaceDefinition::keyspace).toList();
    }

    @Override
    public void setMetadata(SavedMetadata metadata) {
        record = record.with(metadata);
    }

    @Override
    public void setKnowledge(RingKnowledge next) {
        knowledge = next;
    }

    /**
     * Returns the mode that an endpoint update about this node implies. Updates from the current generation always
     * apply. An update from an earlier generation applies only if it says that the node was removed, and the node is
     * starting with the disk of a former member. Cassandra ignores even that update: {@code Gossiper#isSafeForStartup}
     * accepts every dead state, and in 0.6 and 2.1 only a node that bootstraps checks its earlier state.
     */
    Optional<Mode> modeAfter(Endpoint update) {
        if (!update.node().equals(node) || mode.hasLeft()) {
            return Optional.empty();
        }
        boolean isFromEarlierGeneration = update.generation() < record.generation();
        boolean wasMember = mode == Mode.STARTING && record.isMember();
        boolean applies =
                !isFromEarlierGeneration || (update.status().isRemoval() && wasMember && staysOutAfterEviction);
        return applies ? Optional.of(Mode.of(update.status())) : Optional.empty();
    }

    /**
     * Adds the node to its own view of the ring when it announces NORMAL, even if another node already owns the same
     * tokens. Cassandra's {@code StorageService#setTokens} behaves the same way, although the peers ignore such a node
     * (CASSANDRA-16364).
     */
    void maybeClaimOwnTokens(Endpoint update) {
        var view = knowledge.view();
        boolean isAboutThisProcess = update.node().equals(node) && update.generation() >= record.generation();
        boolean announcesNormal = isAboutThisProcess && update.status() == Status.NORMAL;
        if (announcesNormal && mayShareTokens && !view.ring().isMember(node)) {
            var rivals = view.ring().nodes().stream()
                    .filter(member -> update.tokens().containsAll(view.ring().tokensOf(member)))
                    .toList();
            knowledge = knowledge.withView(view.withReplaced(rivals, List.of(update)));
        }
    }
}
