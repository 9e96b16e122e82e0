package io.ringsim.ring;

import io.ringsim.ring.AllocationRing.Node;
import io.ringsim.ring.AllocationRing.Vnode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * A ring that gains one node after another from {@link CassandraTokenAllocator}. It keeps the sorted tokens of each
 * scope between allocations, and inserts only the new ones. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class GrowingRing {
    /** The nodes that share data with a new node. Each node is its own group, except in {@link #DATACENTER_BY_RACK}. */
    enum Scope {
        RING,
        DATACENTER,
        DATACENTER_BY_RACK,
        RACK;

        /** Returns a value that is equal for the locations of one scope. */
        List<Object> key(Location location) {
            return switch (this) {
                case RING -> List.of(this, "");
                case DATACENTER, DATACENTER_BY_RACK -> List.of(this, location.datacenter());
                case RACK -> List.of(this, location);
            };
        }
    }

    /** The nodes of one scope, and their tokens. */
    private static final class Selection {
        final List<Node> nodes = new ArrayList<>();
        final List<Vnode> vnodes = new ArrayList<>();

        /** The number of added members that have been inserted or excluded. */
        int added;

        /** Inserts a token. The tokens of each owner must arrive in ascending order. */
        void insert(Token token, Node owner) {
            if (owner.group == EXCLUDED) {
                return;
            }
            var vnode = new Vnode(token, owner);
            int at = -Collections.binarySearch(vnodes, vnode, BY_TOKEN) - 1;
            vnode.insertBefore(vnodes.isEmpty() ? vnode : vnodes.get(at % vnodes.size()));
            vnode.next.owner.isMeasured = false;
            vnodes.add(at, vnode);
            owner.vnodes.add(vnode);
            if (owner.tokens++ == 0) {
                nodes.add(owner);
            }
        }
    }

    private static final int EXCLUDED = -1;
    private static final Comparator<Vnode> BY_TOKEN = Comparator.comparing(vnode -> vnode.token);

    private final TokenRing initial;
    private final List<TokenRing.Member> added = new ArrayList<>();
    private final List<Location> racks = new ArrayList<>();
    private final Map<List<Object>, Selection> selections = new HashMap<>();

    public GrowingRing(TokenRing initial) {
        this.initial = initial;
        IntStream.range(0, initial.nodes().size())
                .mapToObj(initial::locationAt)
                .distinct()
                .forEach(racks::add);
    }

    /** Adds a node whose tokens are not in the ring yet. */
    public void add(TokenRing.Member member) {
        added.add(member);
        if (!racks.contains(member.location())) {
            racks.add(member.location());
        }
    }

    Partitioner partitioner() {
        return initial.partitioner();
    }

    List<Location> racksIn(String datacenter) {
        return racks.stream()
                .filter(rack -> rack.datacenter().equals(datacenter))
                .toList();
    }

    /** Returns the working state for a new node. It is valid until the next call. */
    AllocationRing select(Scope scope, Location location, int replicas) {
        var selection = selections.computeIfAbsent(scope.key(location), any -> selectInitial(scope, location));
        int index = initial.nodes().size() + selection.added;
        for (var member : added.subList(selection.added, added.size())) {
            var owner = new Node(group(scope, location, member.location(), index++));
            member.tokens().stream().sorted().forEach(token -> selection.insert(token, owner));
        }
        selection.added = added.size();
        return new AllocationRing(
                partitioner(), selection.nodes, selection.vnodes, replicas, group(scope, location, location, index));
    }

    private Selection selectInitial(Scope scope, Location location) {
        var owners = new Node[initial.nodes().size()];
        Arrays.setAll(owners, index -> new Node(group(scope, location, initial.locationAt(index), index)));
        var selection = new Selection();
        var tokens = initial.tokens();
        for (int position = 0; position < tokens.size(); position++) {
            selection.insert(tokens.get(position), owners[initial.ownerAt(position)]);
        }
        return selection;
    }

    private int group(Scope scope, Location ofScope, Location ofNode, int index) {
        if (!scope.key(ofScope).equals(scope.key(ofNode))) {
            return EXCLUDED;
        }
        return scope == Scope.DATACENTER_BY_RACK ? racks.indexOf(ofNode) : index;
    }
}
