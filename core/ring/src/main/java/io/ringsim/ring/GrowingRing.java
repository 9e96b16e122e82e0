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
import org.apiguardian.api.API;

/**
 * A ring to which nodes are added one after another, each with tokens from {@link CassandraTokenAllocator}. Not
 * thread-safe.
 *
 * <p>An allocation considers only the nodes in one {@link Scope}, such as the new node's datacenter. This class keeps
 * the sorted tokens of those nodes between allocations, and inserts only the tokens that were added since.
 */
@API(status = API.Status.INTERNAL)
public final class GrowingRing {
    /**
     * The part of the ring whose nodes share data with a new node. In {@link #DATACENTER_BY_RACK}, the nodes of a rack
     * form one group, which holds at most one replica of a range. In the other scopes, each node is its own group.
     */
    enum Scope {
        RING,
        DATACENTER,
        DATACENTER_BY_RACK,
        RACK;

        /**
         * Returns a map key that is equal for two locations exactly if this scope puts them in the same part of the
         * ring.
         */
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

        /** The number of leading elements of {@code addedMembers} that this selection already reflects. */
        int processedMemberCount;

        /**
         * Inserts a token, unless its owner is outside the scope. The tokens of each owner must arrive in ascending
         * order.
         */
        void insert(Token token, Node owner) {
            if (owner.group == EXCLUDED) {
                return;
            }
            var vnode = new Vnode(token, owner);
            int index = -Collections.binarySearch(vnodes, vnode, BY_TOKEN) - 1;
            vnode.insertBefore(vnodes.isEmpty() ? vnode : vnodes.get(index % vnodes.size()));
            // The new token splits the primary range of its successor.
            vnode.next.owner.isMeasured = false;
            vnodes.add(index, vnode);
            owner.vnodes.add(vnode);
            owner.tokenCount++;
            if (owner.tokenCount == 1) {
                nodes.add(owner);
            }
        }
    }

    /** The group of a node that is outside the scope. */
    private static final int EXCLUDED = -1;

    private static final Comparator<Vnode> BY_TOKEN = Comparator.comparing(vnode -> vnode.token);

    private final TokenRing initial;
    private final List<TokenRing.Member> addedMembers = new ArrayList<>();
    private final List<Location> racks = new ArrayList<>();
    private final Map<List<Object>, Selection> selections = new HashMap<>();

    public GrowingRing(TokenRing initial) {
        this.initial = initial;
        for (int index = 0; index < initial.nodes().size(); index++) {
            addRack(initial.locationAt(index));
        }
    }

    /** Adds a node whose tokens are not in the ring yet. */
    public void add(TokenRing.Member member) {
        addedMembers.add(member);
        addRack(member.location());
    }

    private void addRack(Location rack) {
        if (!racks.contains(rack)) {
            racks.add(rack);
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

    /**
     * Brings the cached nodes of a scope up to date, and returns them as the working state for the allocation of a new
     * node at the given location. The result shares mutable state with this ring, and is valid until the next call.
     */
    AllocationRing select(Scope scope, Location location, int replicas) {
        var selection = selections.computeIfAbsent(scope.key(location), any -> selectInitial(scope, location));
        int index = initial.nodes().size() + selection.processedMemberCount;
        for (var member : addedMembers.subList(selection.processedMemberCount, addedMembers.size())) {
            var owner = new Node(groupOf(scope, location, member.location(), index));
            for (var token : member.tokens().stream().sorted().toList()) {
                selection.insert(token, owner);
            }
            index++;
        }
        selection.processedMemberCount = addedMembers.size();
        return new AllocationRing(
                partitioner(), selection.nodes, selection.vnodes, replicas, groupOf(scope, location, location, index));
    }

    private Selection selectInitial(Scope scope, Location location) {
        var owners = new Node[initial.nodes().size()];
        Arrays.setAll(owners, index -> new Node(groupOf(scope, location, initial.locationAt(index), index)));
        var selection = new Selection();
        var tokens = initial.tokens();
        for (int position = 0; position < tokens.size(); position++) {
            selection.insert(tokens.get(position), owners[initial.ownerAt(position)]);
        }
        return selection;
    }

    /** Returns the number of a node's group, or {@link #EXCLUDED} if the node is outside the scope. */
    private int groupOf(Scope scope, Location scopeLocation, Location nodeLocation, int index) {
        if (!scope.key(scopeLocation).equals(scope.key(nodeLocation))) {
            return EXCLUDED;
        }
        return scope == Scope.DATACENTER_BY_RACK ? racks.indexOf(nodeLocation) : index;
    }
}
