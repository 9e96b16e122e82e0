package io.ringsim.host;

import io.ringsim.data.TableMetadata;
import io.ringsim.host.cluster.FormationSettings;
import io.ringsim.host.cluster.FoundingNode;
import io.ringsim.host.cluster.FoundingProposal;
import io.ringsim.host.cluster.FoundingState;
import io.ringsim.host.disk.DirectoryKeeper;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.metadata.Founding;
import io.ringsim.operation.TokenChoice;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.Schema;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.disk.Inventory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes the nodes of a founding host members of the new ring. The founding fixes the tokens of all founding nodes, and
 * each node's first record lists them all. A node therefore starts like a restarted member, and never sees a part of the
 * ring. The records are written only once, so a node that loses its directory is a new node.
 */
final class FoundingNodes {
    private final HostSettings settings;
    private final HostDisks disks;
    private final NodeStartup starts;
    private final Randomness random;
    private final boolean isWholeRing;
    private @Nullable FoundingState state;

    /**
     * Creates the instance without reading a disk.
     *
     * @param isWholeRing whether the host has no network, and founds its ring alone
     */
    FoundingNodes(HostSettings settings, HostDisks disks, NodeStartup starts, Randomness random, boolean isWholeRing) {
        this.settings = settings;
        this.disks = disks;
        this.starts = starts;
        this.random = random;
        this.isWholeRing = isWholeRing;
    }

    /** Describes the host to the other hosts. Reads the nodes' disks. */
    FormationSettings formation(boolean isGuest) throws IOException {
        var ring = settings.ring();
        var joining = settings.joining();
        var tables = ring.schema().stream().map(table -> table.id().toString()).sorted();
        var keyspaces = ring.keyspaces().stream().map(Object::toString).sorted();
        boolean hasMembers = false;
        for (var node : starts.nodes()) {
            hasMembers |= isMember(node);
        }
        return new FormationSettings(
                settings.name(),
                ring.partitioner(),
                List.of(ring.cluster(), ring.partitioner().name()).toString(),
                Integer.toHexString((keyspaces.toList() + " " + tables.toList()).hashCode()),
                hasMembers,
                joining.replaced().isEmpty() ? ownNodes() : List.of(),
                joining.seed() || isGuest,
                joining.initialHosts(),
                isGuest,
                settings.role());
    }

    private List<FoundingNode> ownNodes() {
        return settings.nodes().keySet().stream()
                .map(node -> new FoundingNode(
                        settings.name(),
                        node.value(),
                        starts.locationOf(node).datacenter(),
                        starts.locationOf(node).rack(),
                        starts.tokensOf(node).stream().map(Token::toString).toList(),
                        starts.allocationOf(node)
                                .map(TokenChoice::replicationFactor)
                                .orElse(0)))
                .toList();
    }

    /**
     * Returns the founding for a node that is about to start, if the node is a founder and has never saved a record itself.
     * The first call writes the records of all founding nodes, unless an earlier process has.
     */
    Optional<Founding> beforeStartOf(NodeId node) throws IOException {
        if (state == null) {
            state = prepared();
        }
        var founding = state.founding();
        if (founding.isEmpty()) {
            return Optional.empty();
        }
        var record = records(node).read();
        return founding.filter(any -> record.isMember() && record.generation() == 0)
                .map(FoundingNodes::founding);
    }

    private FoundingState prepared() throws IOException {
        var disk = disks.ofHost();
        var state = FoundingState.read(disk, random);
        if (isWholeRing && state.ring().isEmpty() && !state.isPrepared() && isEmpty()) {
            state = state.foundAlone(disk, ownNodes(), settings.ring().partitioner(), random);
        }
        if (state.isPrepared() || state.founding().isEmpty()) {
            return state;
        }
        var members = state.founding().get().nodes().stream().map(this::member).toList();
        for (var member : members) {
            if (settings.nodes().containsKey(member.node())) {
                records(member.node())
                        .write(NodeRecord.NEW
                                .with(NodeRecord.Stage.COMPLETED)
                                .withTokens(member.tokens())
                                .withPeers(members));
            }
        }
        return state.prepared(disk);
    }

    /** Returns the tables of which a node has data from before its start. */
    List<TableMetadata> savedTables(NodeId node) throws IOException {
        var record = records(node).read();
        return record.isMember()
                ? record.metadata()
                        .schema()
                        .map(Schema::metadata)
                        .orElse(settings.ring().schema())
                : List.of();
    }

    /** Returns the saved tables that have other replicas. A sole replica cannot miss a deletion. */
    List<TableMetadata> replicatedTables(NodeId node) throws IOException {
        var schema = records(node).read().metadata().schema();
        return savedTables(node).stream()
                .filter(table -> schema.flatMap(
                                saved -> saved.keyspace(table.id().keyspace()))
                        .filter(definition ->
                                definition.keyspace().replication().replicationFactor() == 1)
                        .isEmpty())
                .toList();
    }

    boolean isMember(NodeId node) throws IOException {
        return records(node).read().isMember();
    }

    /**
     * Empties the disk of a node that was decommissioned or removed, and returns whether it was. The identities, the
     * reserve and the snapshots stay. The record goes last, so the next start repeats an interrupted deletion.
     */
    boolean deleteIfLeft(NodeId node) throws IOException {
        if (!records(node).read().hasLeft()) {
            return false;
        }
        var disk = disks.of(node).disk();
        Inventory.delete(disk);
        DirectoryKeeper.deleteData(disk, "");
        disk.delete(NodeRecordFile.NAME);
        disk.syncDirectory("");
        return true;
    }

    /** Returns whether no node has begun to join a ring. */
    private boolean isEmpty() throws IOException {
        for (var node : settings.nodes().keySet()) {
            if (records(node).read().stage() != NodeRecord.Stage.NEEDS_BOOTSTRAP) {
                return false;
            }
        }
        return true;
    }

    private NodeRecordFile records(NodeId node) throws IOException {
        return new NodeRecordFile(disks.of(node).disk(), settings.ring().partitioner());
    }

    private Endpoint member(FoundingNode node) {
        var tokens =
                node.tokens().stream().map(settings.ring().partitioner()::parse).toList();
        return new Endpoint(new NodeId(node.name()), locationOf(node), 0, 0, Status.NORMAL, tokens, List.of(), "", 0);
    }

    private static Location locationOf(FoundingNode node) {
        return new Location(node.datacenter(), node.rack());
    }

    private static Founding founding(FoundingProposal proposal) {
        return new Founding(
                proposal.ring(),
                proposal.nodes().stream()
                        .map(node -> new Founding.Founder(new NodeId(node.name()), locationOf(node), node.host()))
                        .toList());
    }
}
