package io.ringsim.operation;

import io.ringsim.operation.RepairOptions.Parallelism;
import io.ringsim.operation.RequestForm.Arguments;
import io.ringsim.operation.RequestForm.Field;
import io.ringsim.operation.RequestForm.Kind;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A request for an anti-entropy repair, like {@code nodetool repair}. The member compares Merkle trees with the other
 * replicas of its ranges, and the replicas stream the mismatching ranges to each other. Immutable.
 *
 * @param node the member that coordinates the repair
 * @param options the scope and mode of the repair
 */
@API(status = API.Status.EXPERIMENTAL)
public record Repair(NodeId node, RepairOptions options) implements Request {

    static final RequestForm FORM = RequestForm.of(
            OperationKind.REPAIR,
            "Compares the node's ranges with their other replicas and streams the differences.",
            List.of(
                    Field.list("keyspace", Kind.KEYSPACE, "repair only this keyspace", "shop"),
                    Field.list("dc", Kind.DATACENTER, "repair only replicas in this datacenter", "dc1"),
                    Field.flag("primary_range", "repair only the node's primary ranges"),
                    Field.flag("sequential", "validate one replica at a time"),
                    Field.flag("dc_parallel", "validate one replica per datacenter at a time"),
                    Field.flag("preview", "report mismatches without streaming"),
                    Field.optional("hosts", Kind.NODES, "repair only these replicas; must include the node", "n1,n2"),
                    Field.optional(
                            "start_token",
                            Kind.TOKEN,
                            "start of the range to repair, exclusive; requires an end token",
                            "0"),
                    Field.optional(
                            "end_token",
                            Kind.TOKEN,
                            "end of the range to repair; the range must lie within one range of the node",
                            "42"),
                    Field.flag("force", "accept the loss of keys that too few replicas hold completely"),
                    Field.flag("incremental", "not supported: every repair is a full repair")),
            Repair::read);

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Repair {}

    /** {@return a request for a full, parallel repair of all keyspaces and ranges of the named node} */
    public static Repair of(String node) {
        return new Repair(new NodeId(node), RepairOptions.ALL);
    }

    /** {@return a copy that repairs only these keyspaces, or all if there are none} */
    public Repair withKeyspaces(String... names) {
        return withOptions(optionsBuilder().keyspaces(List.of(names)));
    }

    /** {@return a copy in which only the replicas of these datacenters take part} They must include the node's. */
    public Repair withDatacenters(String... names) {
        return withOptions(optionsBuilder().datacenters(List.of(names)));
    }

    /** {@return a copy in which only the named replicas take part} They must include the node. */
    public Repair withHosts(String... names) {
        return withOptions(
                optionsBuilder().hosts(Stream.of(names).map(NodeId::new).toList()));
    }

    /** {@return a copy that repairs only the node's primary ranges} */
    public Repair withPrimaryRange() {
        return withOptions(optionsBuilder().isPrimaryOnly(true));
    }

    /** {@return a copy that repairs only this range} It must lie within one range of the node. */
    public Repair withRange(TokenRange range) {
        return withOptions(optionsBuilder().start(List.of(range.left())).end(List.of(range.right())));
    }

    /** {@return a copy with another number of replicas that build their Merkle trees at the same time} */
    public Repair withParallelism(Parallelism parallelism) {
        return withOptions(optionsBuilder().parallelism(parallelism));
    }

    /** {@return a copy that only reports mismatches, without streaming} */
    public Repair withPreview() {
        return withOptions(optionsBuilder().isPreview(true));
    }

    /**
     * {@return a copy that accepts the loss of the keys that too few replicas hold completely} The replicas then serve what
     * they can still read, and delete their corrupt files. <strong>Writes may be lost, and deleted rows may return.</strong>
     * The outcome lists those ranges as missing. Without force, they keep rejecting reads, and the repair fails with {@link
     * Operation.Cause#NO_HEALTHY_REPLICA}.
     *
     * <p>All replicas of those ranges must take part. A forced preview is rejected, as is force in a Cassandra profile.
     */
    public Repair withForce() {
        return withOptions(optionsBuilder().isForced(true));
    }

    private RepairOptionsBuilder optionsBuilder() {
        return new RepairOptionsBuilder().from(options);
    }

    private Repair withOptions(RepairOptionsBuilder changed) {
        return new Repair(node, changed.build());
    }

    private static Parallelism readParallelism(Arguments values) {
        if (values.flag("sequential")) {
            return Parallelism.SEQUENTIAL;
        }
        return values.flag("dc_parallel") ? Parallelism.DATACENTER_PARALLEL : Parallelism.PARALLEL;
    }

    private static Request read(Arguments values) {
        var parallelism = readParallelism(values);
        return new Repair(
                values.node(),
                new RepairOptions(
                        values.list("keyspace"),
                        values.list("dc"),
                        values.flag("primary_range"),
                        parallelism,
                        values.flag("preview"),
                        values.nodes("hosts"),
                        values.tokens("start_token"),
                        values.tokens("end_token"),
                        values.flag("incremental"),
                        values.flag("force")));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.REPAIR;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return List.of(
                FormValues.list("keyspace", options.keyspaces()),
                FormValues.list("dc", options.datacenters()),
                FormValues.list("hosts", options.hosts()),
                FormValues.list("start_token", options.start()),
                FormValues.list("end_token", options.end()),
                FormValues.flag("primary_range", options.isPrimaryOnly()),
                FormValues.flag("sequential", options.parallelism() == RepairOptions.Parallelism.SEQUENTIAL),
                FormValues.flag("dc_parallel", options.parallelism() == RepairOptions.Parallelism.DATACENTER_PARALLEL),
                FormValues.flag("preview", options.isPreview()),
                FormValues.flag("force", options.isForced()),
                FormValues.flag("incremental", options.isIncremental()));
    }

    /**
     * Returns a plan without transfers, because mismatches are not known in advance. Rejects the repair if a replica is
     * down.
     */
    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        if (!view.ring().isMember(node)) {
            return new Refusal(Refusal.Kind.NOT_A_MEMBER, node + " is not a member of the token ring yet");
        }
        if (!choice.alive().test(node)) {
            return Refusal.down(node);
        }
        for (var name : options.keyspaces()) {
            if (keyspaces.stream().noneMatch(keyspace -> keyspace.name().equals(name))) {
                return Refusal.invalid("Keyspace " + name + " does not exist");
            }
        }
        var partitioner = view.ring().partitioner();
        if (!Stream.concat(options.start().stream(), options.end().stream()).allMatch(partitioner::owns)) {
            return Refusal.invalid("the range to repair is not a range of " + partitioner.name());
        }
        var ownedRanges = keyspaces.stream()
                .flatMap(keyspace -> keyspace.replication().rangesOf(view.ring(), node).stream())
                .toList();
        var rejection = options.rejectionReason(node, view.ring().location(node), ownedRanges);
        if (rejection.isPresent()) {
            return Refusal.invalid(rejection.get());
        }
        return planIfReplicasAreUp(RepairSession.of(this, view.ring(), keyspaces), choice);
    }

    private MovementPlan planIfReplicasAreUp(List<RepairSession> sessions, SourceChoice choice) {
        for (var session : sessions) {
            for (var replica : session.replicas()) {
                if (!choice.alive().test(replica)) {
                    return new Refusal(
                            Refusal.Kind.NODE_DOWN,
                            "Endpoint not alive: " + replica + ". Start it, or first replace or remove it",
                            replica);
                }
            }
        }
        return new RangeMovement(node, List.of(), List.of(), List.of());
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of("the amount of data streamed depends on the mismatches: run the repair with preview first");
    }
}
