package io.ringsim.explain;

import io.ringsim.check.client.StoredValues;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.KeyRequests;
import io.ringsim.coordinator.RingSnapshot;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Position;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.hardware.DiskObserver;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sized.SizedStore;
import io.ringsim.workload.TableRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Records the requests and messages for one key, and passes the events of each node's disk to its {@link KeyCopy}. */
final class KeyCopies implements DiskObserver, NetworkObserver, KeyRequests.Listener {
    /**
     * A message that has been sent but not yet delivered. Its event initially says that it was never delivered.
     *
     * @param detail the text with which the event is amended when the message arrives
     */
    private record InFlight(NodeId to, WireMessage message, DraftEvent event, String detail) {}

    /** A write that a replica has missed. Its event says that there is no hint, until a hint amends the event. */
    private record MissedWrite(NodeId coordinator, NodeId replica, Partition update, DraftEvent event) {}

    private final TableId table;
    private final Key key;
    private final HistoryDraft draft;
    private final RangeStreams streams;
    private final Supplier<ReplicationStrategy> replication;
    private final KeyRequests requests;
    private final Map<NodeId, KeyCopy> copies = new TreeMap<>();
    private final List<InFlight> inFlight = new ArrayList<>();
    private final List<MissedWrite> unhintedWrites = new ArrayList<>();

    /** The clustering keys of all rows that the partition has had. A range read that selects none is not recorded. */
    private final NavigableSet<Bytes> knownClusterings = new TreeSet<>();

    KeyCopies(
            TableId table,
            Key key,
            HistoryDraft draft,
            RangeStreams streams,
            Supplier<ReplicationStrategy> replication) {
        this.table = table;
        this.key = key;
        this.draft = draft;
        this.streams = streams;
        this.replication = replication;
        this.requests = new KeyRequests(table, key, this);
    }

    KeyRequests requests() {
        return requests;
    }

    private KeyCopy copyOn(NodeId node) {
        return copies.computeIfAbsent(node, any -> new KeyCopy(node, table, key, draft, streams, this));
    }

    /** Returns whether the key has held a workload's value, rather than the rows of CQL statements. */
    boolean isRegister() {
        return TableRequests.VALUE_ROWS.stream().anyMatch(knownClusterings::contains);
    }

    void rememberRows(Partition version) {
        version.rows().forEach(row -> knownClusterings.add(row.clustering()));
    }

    /** Returns the key's data in a replica's page, or empty if the page does not cover the key. */
    Optional<Partition> findInPage(RangeQuery query, RangePage page) {
        return isSelectedBy(query)
                ? requests.findInPage(page.partitions(), page.end().map(query::resumeAfter))
                : Optional.empty();
    }

    @Override
    public boolean isSelectedBy(RangeQuery query) {
        boolean scansTable = query.table().withoutIncarnation().equals(table)
                && query.candidates().isEmpty();
        return scansTable
                && query.remainingRanges().stream().anyMatch(range -> isUnreadIn(range, query))
                && query.slices().stream().anyMatch(this::hasRowIn);
    }

    /** Returns whether the key is in a range of a query, and no earlier page has passed it. */
    private boolean isUnreadIn(TokenRange range, RangeQuery query) {
        return range.contains(key.token())
                && query.after()
                        .filter(end -> range.contains(end.key().token()) && isPast(end))
                        .isEmpty();
    }

    /** Returns whether a page that ended at the given position has already returned the whole observed partition. */
    private boolean isPast(RangeQuery.PagingPosition end) {
        return end.key().equals(key) ? end.clustering().isEmpty() : end.key().compareTo(key) > 0;
    }

    private boolean hasRowIn(Slice slice) {
        return knownClusterings.stream()
                .map(Position::of)
                .anyMatch(row -> slice.from().compareTo(row, ComparatorType.BYTES) < 0
                        && row.compareTo(slice.to(), ComparatorType.BYTES) < 0);
    }

    @Override
    public void onOpened(NodeId node, StorageEngine engine, SimulatedDisk disk) {
        copyOn(node).onOpened(engine, disk);
    }

    @Override
    public void onLoaded(NodeId node, SizedStore store) {
        // Size-only tables on the same disk have no keys.
    }

    @Override
    public void onResized(NodeId node, SizedStore store, Optional<ReceiveId> received) {
        // Size-only tables on the same disk have no keys.
    }

    @Override
    public void onCrashed(NodeId node) {
        copyOn(node).onCrashed();
    }

    @Override
    public void onErased(NodeId node) {
        copyOn(node).onErased();
    }

    @Override
    public void onRequest(
            NodeId coordinator, KeyRequests.Request request, Optional<Partition> update, RingSnapshot ring) {
        var event = draft.add(
                coordinator, Kind.REQUESTED, update, request + "; replicas " + describeReplicas(coordinator, ring));
        event.request = Optional.of(request);
    }

    /** Lists the key's write targets in the coordinator's view, and marks those that are pending or down. */
    private String describeReplicas(NodeId coordinator, RingSnapshot ring) {
        var naturalReplicas = replication.get().replicas(ring.view().ring(), key.token());
        var replicas = new StringJoiner(", ");
        for (var node : ring.view().writeTargets(new Keyspace(table.keyspace(), replication.get()), key.token())) {
            boolean isUp = node.equals(coordinator) || ring.up().contains(node);
            replicas.add(node + (naturalReplicas.contains(node) ? "" : " (pending)") + (isUp ? "" : " (down)"));
        }
        return replicas.toString();
    }

    @Override
    public void onResponse(
            NodeId coordinator,
            KeyRequests.Request request,
            RequestListener.Outcome outcome,
            Optional<Partition> data) {
        var event = draft.add(coordinator, Kind.ANSWERED, data, request + describe(outcome));
        event.request = Optional.of(request);
        event.isSuccess = outcome.result() == RequestListener.Result.OK;
        if (outcome instanceof ReadOutcome.Found found) {
            event.responders = found.replicas();
        } else if (outcome instanceof ReadOutcome.Page page) {
            event.responders = page.replicas();
        }
    }

    private static String describe(RequestListener.Outcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Written written -> " succeeded" + listNodes(", acknowledged by ", written.replicas());
            case ReadOutcome.Found found -> " succeeded" + listNodes(", from ", found.replicas());
            case ReadOutcome.Page page -> " succeeded" + listNodes(", from ", page.replicas());
            case ConditionalOutcome.Decided decided ->
                decided.applied() ? " was applied to this value" : " was not applied to this value";
            default -> " failed: " + outcome;
        };
    }

    private static String listNodes(String prefix, List<NodeId> nodes) {
        return nodes.isEmpty() ? "" : nodes.stream().map(NodeId::value).collect(Collectors.joining(", ", prefix, ""));
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        requests.onSent(from, to, message);
    }

    @Override
    public void onUpdateSent(NodeId from, NodeId to, WireMessage message, String purpose, Partition update) {
        String detail = purpose + " to " + to;
        var event = draft.add(from, Kind.SENT, Optional.of(update), detail + ", never delivered");
        inFlight.add(new InFlight(to, message, event, detail));
    }

    @Override
    public void onDropped(NodeId from, NodeId to, Channel<?> channel, WireMessage message, String reason) {
        findInFlight(to, message)
                .ifPresent(sent -> sent.event().amend(Kind.SENT, sent.detail() + ", never delivered (" + reason + ")"));
    }

    @Override
    public void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        var sentMessage = findInFlight(to, message).orElse(null);
        if (sentMessage != null) {
            sentMessage.event().amend(Kind.SENT, sentMessage.detail());
            inFlight.remove(sentMessage);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Optional<InFlight> findInFlight(NodeId to, WireMessage message) {
        return inFlight.stream()
                .filter(sent -> sent.message() == message && sent.to().equals(to))
                .findFirst();
    }

    @Override
    public void onApply(NodeId node, NodeId from, String purpose, Partition update) {
        var kind = purpose.equals(KeyRequests.READ_REPAIR) ? Kind.REPAIRED : Kind.LOGGED;
        copyOn(node).onApply(update, kind, purpose + " from " + from);
    }

    @Override
    public void onWriteMissed(NodeId coordinator, NodeId replica, Partition update) {
        var event = draft.add(
                coordinator,
                Kind.UNHINTED,
                Optional.of(update),
                "the hint for " + replica + " was neither stored nor sent");
        unhintedWrites.add(new MissedWrite(coordinator, replica, update, event));
    }

    @Override
    public void onHint(NodeId coordinator, NodeId replica, Partition update) {
        var missedWrite = unhintedWrites.stream()
                .filter(write -> write.coordinator().equals(coordinator)
                        && write.replica().equals(replica))
                .filter(write -> write.update().equals(update))
                .findFirst()
                .orElse(null);
        if (missedWrite != null) {
            missedWrite.event().amend(Kind.HINTED, "for " + replica);
            unhintedWrites.remove(missedWrite);
        }
    }

    @Override
    public void onPromise(NodeId replica, boolean isGranted, long ballot, NodeId proposer) {
        var event = draft.add(replica, isGranted ? Kind.PROMISED : Kind.REJECTED, "Paxos ballot of " + proposer);
        event.timestamp = Optional.of(ballot);
    }

    @Override
    public void onAccept(NodeId replica, boolean isGranted, long ballot, NodeId proposer, Optional<Partition> update) {
        var event = draft.add(replica, isGranted ? Kind.ACCEPTED : Kind.REJECTED, "Paxos proposal of " + proposer);
        event.value =
                update.map(proposal -> StoredValues.of(proposal).toString()).orElse("no update");
        event.timestamp = Optional.of(ballot);
        event.proposer = Optional.of(proposer);
    }
}
