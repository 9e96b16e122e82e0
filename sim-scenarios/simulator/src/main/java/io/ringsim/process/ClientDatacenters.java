package io.ringsim.process;

import io.ringsim.data.TableId;
import io.ringsim.ring.Location;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.setup.RingDesign;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The datacenters to which the clients of a workload, or of a table's declared traffic, belong. As in the Java driver,
 * a client takes its coordinators from its own datacenter. Immutable and thread-safe.
 *
 * @param parts the clients are divided into equal parts, and this list has the datacenter of each; not empty
 * @param mayFailOver whether clients use the other datacenters while their own has no coordinator
 */
public record ClientDatacenters(List<String> parts, boolean mayFailOver) {
    public ClientDatacenters {
        parts = List.copyOf(parts);
    }

    /**
     * Returns the clients at the start of a run.
     *
     * @param datacenter the stated datacenter. Without one, the clients are split evenly among the datacenters that have
     *     replicas of the table, and may fail over unless they use a LOCAL level.
     */
    public static ClientDatacenters initial(
            RingDesign design, TableId table, Optional<String> datacenter, boolean usesLocalLevel) {
        if (datacenter.isPresent()) {
            return new ClientDatacenters(List.of(datacenter.get()), /* mayFailOver= */ false);
        }
        var locations = design.members().stream().map(RingDesign.Member::location);
        return new ClientDatacenters(withReplicas(locations, design.replicationOf(table.keyspace())), !usesLocalLevel);
    }

    /** Returns the datacenters of the members that have replicas or, if none has, of all members. */
    private static List<String> withReplicas(Stream<Location> members, ReplicationStrategy replication) {
        var all = members.map(Location::datacenter).distinct().toList();
        var replicating =
                all.stream().filter(dc -> replication.replicationFactor(dc) > 0).toList();
        return replicating.isEmpty() ? all : replicating;
    }

    /**
     * Returns the clients after a {@code move-clients} step. They stay if no datacenter can take them.
     *
     * @param from the datacenter whose clients move; empty for all clients
     * @param to their new datacenter; empty for an even split among the other datacenters that have replicas now
     */
    public ClientDatacenters moved(RingInspector ring, TableId table, Optional<String> from, Optional<String> to) {
        var targets = new ArrayList<>(to.map(List::of).orElseGet(() -> withReplicasNow(ring, table)));
        from.ifPresent(targets::remove);
        var movedParts = new ArrayList<String>();
        for (var target : targets) {
            for (var part : parts) {
                movedParts.add(from.map(part::equals).orElse(true) ? target : part);
            }
        }
        return targets.isEmpty() ? this : new ClientDatacenters(movedParts, mayFailOver && from.isPresent());
    }

    private static List<String> withReplicasNow(RingInspector ring, TableId table) {
        var keyspace = ring.keyspaces().stream()
                .filter(candidate -> candidate.name().equals(table.keyspace()))
                .findFirst()
                .orElseThrow();
        var members = ring.nodes().stream().filter(NodeInspector::ownsTokens).map(NodeInspector::location);
        return withReplicas(members, keyspace.replication());
    }

    /** Returns the datacenter of a workload's client. Clients are numbered from 1, and take the parts in turn. */
    public String datacenterOf(int client) {
        return parts.get((client - 1) % parts.size());
    }

    /**
     * Returns the number by which a client divides the rate of its workload. It differs from the number of clients if
     * they cannot be split evenly, so that each datacenter still gets the same rate.
     */
    public int rateDivisor(int client, int clientCount) {
        int partCount = Math.min(parts.size(), clientCount);
        int clientsInPart = (clientCount - 1 - (client - 1) % partCount) / partCount + 1;
        return partCount * clientsInPart;
    }

    /**
     * Returns the share of the requests, from 0 to 1, that is due in each datacenter. The shares add up to 1.
     *
     * @param connected the datacenters that have a coordinator; the requests that are due in any other one fail
     */
    public SortedMap<String, Double> shares(Set<String> connected) {
        var shares = new TreeMap<String, Double>();
        for (var part : parts) {
            boolean failsOver = mayFailOver && !connected.contains(part) && !connected.isEmpty();
            var used = failsOver ? List.copyOf(connected) : List.of(part);
            used.forEach(datacenter -> shares.merge(datacenter, 1.0 / parts.size() / used.size(), Double::sum));
        }
        return shares;
    }
}
