package io.ringsim.gossip.cluster;

import io.ringsim.gossip.AnnouncedState;
import io.ringsim.gossip.MembershipTable;
import io.ringsim.gossip.cluster.Entry.Present;
import io.ringsim.ring.NodeId;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/** Builds the {@link MembershipSnapshot}s of one host, and tracks the changes between them. */
final class SnapshotBuilder {
    private final NodeIndex index;
    private MembershipTable table = MembershipTable.EMPTY;
    private BitSet changed = new BitSet();
    private BitSet evicted = new BitSet();
    private MembershipSnapshot lastSnapshot =
            new MembershipSnapshot(table, new BitSet(), new BitSet(), new BitSet(), new BitSet());

    /** The joining nodes that are down in the latest snapshot. */
    private BitSet downJoiners = new BitSet();

    private BitSet previousDownJoiners = new BitSet();

    SnapshotBuilder(NodeIndex index) {
        this.index = index;
    }

    void put(Entry entry) {
        int number = index.getOrAssignNumber(entry.node());
        var current = table.state(number);
        if (entry instanceof Present present) {
            if (current == null || present.endpoint().isNewerThan(current.endpoint())) {
                var state =
                        new AnnouncedState(number, present.endpoint(), present.version(), List.of(), present.expires());
                table = table.withStates(List.of(state));
                changed.set(number);
                evicted.clear(number);
            }
        } else if (current != null) {
            table = table.withoutNode(number);
            changed.clear(number);
            evicted.set(number);
        }
    }

    /** Builds the next snapshot, publishes it to the {@link NodeIndex}, and resets the change tracking. */
    MembershipSnapshot buildNext(Collection<Entry> entries, LiveHosts hosts) {
        var members = new BitSet();
        var down = new BitSet();
        previousDownJoiners = downJoiners;
        downJoiners = new BitSet();
        for (var entry : entries) {
            if (entry instanceof Present present) {
                int number = index.getOrAssignNumber(present.node());
                boolean isUp = present.isActive() && hosts.isUp(present.host());
                members.set(number, present.isActive());
                down.set(number, !isUp);
                downJoiners.set(number, !isUp && present.endpoint().status().isBootstrapping());
            }
        }
        lastSnapshot = new MembershipSnapshot(table, changed, evicted, members, down);
        changed = new BitSet();
        evicted = new BitSet();
        index.update(table, down);
        return lastSnapshot;
    }

    /** Returns the last snapshot with every node marked as changed, for a newly registered node. */
    MembershipSnapshot initialSnapshot() {
        var allNumbers = new BitSet();
        lastSnapshot.table().forEach(state -> allNumbers.set(state.number()));
        return new MembershipSnapshot(
                lastSnapshot.table(), allNumbers, new BitSet(), lastSnapshot.members(), lastSnapshot.down());
    }

    /** Returns the joining nodes that are down in the latest snapshot, but were not in the previous one. */
    List<NodeId> newlyDownJoiners() {
        return difference(downJoiners, previousDownJoiners);
    }

    /** Returns the nodes that were joining and down in the previous snapshot, but are not in the latest one. */
    List<NodeId> noLongerDownJoiners() {
        return difference(previousDownJoiners, downJoiners);
    }

    private List<NodeId> difference(BitSet nodes, BitSet excluded) {
        var difference = (BitSet) nodes.clone();
        difference.andNot(excluded);
        return difference.stream().mapToObj(index::node).toList();
    }
}
