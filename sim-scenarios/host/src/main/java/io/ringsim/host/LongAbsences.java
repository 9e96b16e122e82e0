package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import io.ringsim.data.TableId;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The {@link LongAbsence} of each node of a host. The map is concurrent, because the nodes' stores query it too. */
final class LongAbsences {
    private final HostDisks disks;
    private final FoundingNodes foundingNodes;
    private final ActorSystem<?> system;
    private final SortedMap<NodeId, LongAbsence> absences = new ConcurrentSkipListMap<>();

    LongAbsences(HostDisks disks, FoundingNodes foundingNodes, ActorSystem<?> system) {
        this.disks = disks;
        this.foundingNodes = foundingNodes;
        this.system = system;
    }

    /** Returns the object that tracks a node's absence, and creates it on first use. */
    LongAbsence of(NodeId node) {
        return absences.computeIfAbsent(node, any -> new LongAbsence(node, disks, foundingNodes, system));
    }

    void saveChanges() {
        absences.values().forEach(LongAbsence::maybeSave);
    }

    /** Returns the tables for which some node has been absent for longer than {@code gc_grace_seconds}. */
    List<TableId> tablesPastGcGrace() {
        return absences.values().stream()
                .flatMap(absence -> absence.tables().stream())
                .map(TableId::withoutIncarnation)
                .distinct()
                .toList();
    }

    /**
     * Returns why one of the nodes cannot stream its ranges away after a {@link LongAbsence}, or empty if all can. The
     * store would reject the streams too, but by then a decommission would have left the node LEAVING.
     */
    Optional<String> withheldDataReason(Collection<NodeId> sources) {
        return sources.stream()
                .filter(node -> !of(node).withheldTables().isEmpty())
                .findFirst()
                .map(node -> node + " cannot hand over its ranges: "
                        + of(node).problem().orElseThrow());
    }
}
