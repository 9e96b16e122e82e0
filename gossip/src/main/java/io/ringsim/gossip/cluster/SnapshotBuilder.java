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
    private MembershipSnapshot last =
            new MembershipSnapshot(table, new BitSet(), new BitSet(), new BitSet(), new BitSet());

    /** The joining nodes that are down in the latest snapshot. */
    private BitSet downJoiners = new BitSet();

    private BitSet previousDownJoiners = new BitSet();

    SnapshotBuilder(NodeIndex index) {
        this.index = index;
    }

    void put(Entry entry) {
        int number = index.number(entry.node());
        var current = table.state(number);
        if (entry instanceof Present present) {
            if (current == null || present.endpoint().isNewerThan(current.endpoint())) {
                var state =
                        new AnnouncedState(number, present.endpoint(), present.version(), List.of(), present.expires());
                table = table.with(List.of(state));
                changed.set(number);
                evicted.clear(number);
            }
        } else if (current != null) {
            table = table.without(number);
            changed.clear(number);
            evicted.set(number);
        }
    }

    /** Builds the next snapshot, and resets the change tracking. */
    MembershipSnapshot next(Collection<Entry> entries, LiveHosts hosts) {
        var members = new BitSet();
        var down = new BitSet();
        previousDownJoiners = downJoiners;
        downJoiners = new BitSet();
        for (var entry : entries) {
            if (entry instanceof Present present) {
                int number = index.number(present.node());
                boolean isUp = present.isActive() && hosts.isUp(present.host());
                members.set(number, present.isActive());
                down.set(number, !isUp);
                downJoiners.set(number, !isUp && present.endpoint().status().isBootstrapping());
            }
        }
        last = new MembershipSnapshot(table, changed, evicted, members, down);
        changed = new BitSet();
        evicted = new BitSet();
        index.update(table, down);
        return last;
    }

    /** Returns the last snapshot with every node marked as changed, for a newly registered node. */
    MembershipSnapshot current() {
        var allNumbers = new BitSet();
        last.table().forEach(state -> allNumbers.set(state.number()));
        return new MembershipSnapshot(last.table(), allNumbers, new BitSet(), last.members(), last.down());
    }

    List<NodeId> newlyDownJoiners() {
        return difference(downJoiners, previousDownJoiners);
    }

    List<NodeId> noLongerDownJoiners() {
        return difference(previousDownJoiners, downJoiners);
    }

    private List<NodeId> difference(BitSet some, BitSet others) {
        var left = (BitSet) some.clone();
        left.andNot(others);
        return left.stream().mapToObj(index::node).toList();
    }
}
