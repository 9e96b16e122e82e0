package io.ringsim.gossip.simulated;

import io.ringsim.gossip.MembershipTable;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The distinct views of the running members, and the members that hold each. Equal views share one table. */
final class SharedViews {
    private record View(MembershipTable table, BitSet holders) {}

    private final Map<Long, View> byFingerprint = new HashMap<>();
    private final Map<Integer, View> byMember = new HashMap<>();

    /** Replaces the view of a member, and returns the shared instance of the table. */
    MembershipTable put(int member, MembershipTable table) {
        remove(member);
        var view = byFingerprint.computeIfAbsent(table.fingerprint(), any -> new View(table, new BitSet()));
        view.holders().set(member);
        byMember.put(member, view);
        // Comparing the sizes is a cheap guard against a collision of fingerprints.
        return view.table().size() == table.size() ? view.table() : table;
    }

    void remove(int member) {
        var view = byMember.remove(member);
        if (view != null) {
            view.holders().clear(member);
            if (view.holders().isEmpty()) {
                byFingerprint.remove(view.table().fingerprint());
            }
        }
    }

    /** Returns the members whose view equals the table. The caller must not modify the set. */
    BitSet holders(MembershipTable table) {
        var view = byFingerprint.get(table.fingerprint());
        return view == null ? new BitSet() : view.holders();
    }
}
