package io.ringsim.node.log;

import akka.actor.typed.ActorRef;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataMessage.Agreed;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.node.log.MetadataProposer.Kind;
import io.ringsim.node.log.MetadataProposer.Task;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Turns each {@link MetadataRequest} into a task of the {@link MetadataProposer}, and replies to the requester once the
 * resulting entry is in use. Runs on the node's actor.
 */
final class MetadataRequestHandler {
    private final MetadataLog.Setup setup;
    private final TopologySource topology;
    private final MetadataProposer proposer;
    private final NodeId self;
    private final MetadataLog.Local local;

    MetadataRequestHandler(MetadataLog.Setup setup, TopologySource topology, MetadataProposer proposer) {
        this.setup = setup;
        this.topology = topology;
        this.proposer = proposer;
        this.self = setup.settings().node();
        this.local = setup.local();
    }

    void submit(MetadataRequest request) {
        var replyTo = request.replyTo();

        if (request instanceof MetadataRequest.ChangeSchema change) {
            changeSchema(change);
        } else if (request instanceof MetadataRequest.ChangeTopology change) {
            proposer.enqueue(new Task(
                    Kind.CHANGE,
                    entry -> change.change().apply(entry, setup.asVoter()),
                    (entry, isChanged) -> onTopologyChangeEnded(entry, isChanged, replyTo),
                    replyTo::tell));
        } else {
            proposer.enqueue(new Task(
                    Kind.CONFIRM,
                    UnaryOperator.identity(),
                    (entry, isChanged) -> replyWhenFollowed(entry, replyTo),
                    replyTo::tell));
        }
    }

    /** The last entry of a change of replication also changes the schema, so all nodes must hear of it. */
    private void onTopologyChangeEnded(
            ClusterMetadata entry, boolean isChanged, ActorRef<? super SchemaOutcome> replyTo) {
        if (isChanged && !entry.schema().equals(local.schema())) {
            publish(entry, setup.context().getSystem().ignoreRef());
        }
        replyWhenServed(entry, replyTo);
    }

    /** Returns whether this node's view of the ring already reflects the topology of the entry. */
    private boolean isFollowed(ClusterMetadata entry) {
        return topology.hasFollowed(entry.topology().epoch());
    }

    private void replyWhenFollowed(ClusterMetadata entry, ActorRef<? super SchemaOutcome> replyTo) {
        if (isFollowed(entry)) {
            replyTo.tell(new SchemaOutcome.Changed(entry.schema(), new TreeSet<>()));
        } else {
            replyWhenServed(entry, replyTo);
        }
    }

    /**
     * Replies once this node serves the entry. If that times out, the request still succeeds provided that the node
     * uses the entry's topology.
     */
    private void replyWhenServed(ClusterMetadata entry, ActorRef<? super SchemaOutcome> replyTo) {
        proposer.push(entry, List.of(self), changed -> replyTo.tell(outcomeOfSaving(entry, changed)));
    }

    private SchemaOutcome outcomeOfSaving(ClusterMetadata entry, SchemaOutcome.Changed changed) {
        return isFollowed(entry)
                ? changed
                : new SchemaOutcome.TimedOut(
                        /* required= */ 1,
                        /* received= */ 0,
                        self + " cannot save the cluster metadata; check its disk",
                        List.of(),
                        List.of(self));
    }

    /**
     * Queues a schema change. A change that would have no effect needs no entry, but the voters must still confirm that
     * the schema on which it is based is current.
     */
    private void changeSchema(MetadataRequest.ChangeSchema request) {
        boolean hasNoEffect = request.from()
                .filter(from -> request.change().apply(from).equals(from))
                .isPresent();
        proposer.enqueue(new Task(
                hasNoEffect ? Kind.CONFIRM : Kind.CHANGE,
                entry -> isBasedOn(request, entry) ? apply(request, entry) : entry,
                (entry, isChanged) -> onSchemaChangeEnded(request, entry, isChanged),
                request.replyTo()::tell));
    }

    private ClusterMetadata apply(MetadataRequest.ChangeSchema request, ClusterMetadata entry) {
        var schema = request.change().apply(entry.schema());
        if (!streamsToNewReplicas()) {
            return entry.with(schema);
        }
        return refusal(schema, entry).isPresent()
                ? entry
                : ReplicationChange.request(entry, schema, setup.settings().sizeOnlyKeyspaces(), self);
    }

    private boolean streamsToNewReplicas() {
        return setup.settings().operations().topologyProtocol() == TopologyProtocol.LOG;
    }

    private Optional<String> refusal(Schema requested, ClusterMetadata entry) {
        return streamsToNewReplicas()
                ? ReplicationChange.refusal(entry, requested, setup.settings().sizeOnlyKeyspaces())
                : Optional.empty();
    }

    private static boolean isBasedOn(MetadataRequest.ChangeSchema request, ClusterMetadata entry) {
        return request.from().stream().allMatch(entry.schema()::equals);
    }

    private void onSchemaChangeEnded(MetadataRequest.ChangeSchema request, ClusterMetadata entry, boolean isChanged) {
        var replyTo = request.replyTo();
        if (isChanged) {
            publish(entry, replyTo);
        } else if (isBasedOn(request, entry)) {
            replyTo.tell(refusal(request.change().apply(entry.schema()), entry)
                    .<SchemaOutcome>map(SchemaOutcome.Refused::new)
                    .orElseGet(() -> new SchemaOutcome.Changed(entry.schema(), new TreeSet<>())));
        } else {
            Probe.SCHEMA_CHANGE_OUTDATED.reach();
            proposer.push(entry, List.of(self), changed -> replyTo.tell(new SchemaOutcome.Outdated(entry.schema())));
        }
    }

    /** Sends a chosen entry to all live nodes, and replies when they serve it or after a timeout. */
    void publish(ClusterMetadata entry, ActorRef<? super SchemaOutcome> replyTo) {
        var nodes = new TreeSet<>(local.knowledge().up());
        nodes.add(self);
        proposer.push(entry, nodes, changed -> {
            announceAgreement(entry, nodes, changed.late());
            replyTo.tell(changed);
        });
    }

    /** Informs the nodes that serve the entry that their schemas agree, unless this node serves another schema. */
    private void announceAgreement(ClusterMetadata entry, SortedSet<NodeId> recipients, SortedSet<NodeId> late) {
        if (!entry.schema().equals(local.schema())) {
            return;
        }
        var nodes = recipients.stream().filter(node -> !late.contains(node)).toList();
        var agreed = new Agreed(local.schemaVersion(), nodes);
        setup.owner().onSchemaAgreement(nodes);
        for (var node : nodes) {
            if (!node.equals(self)) {
                setup.send(node, agreed);
            }
        }
    }
}
