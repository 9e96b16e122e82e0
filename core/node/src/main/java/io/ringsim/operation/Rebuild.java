package io.ringsim.operation;

import io.ringsim.operation.RequestForm.Field;
import io.ringsim.operation.RequestForm.Kind;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.TopologyRules;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A request for a member to stream all of its ranges from other replicas, like {@code nodetool rebuild}. Use it after
 * adding a datacenter to a keyspace's replication, or after raising the replication factor. Immutable.
 *
 * @param fromDatacenter the datacenter to stream from, or empty for any datacenter
 * @param keyspace the keyspace to rebuild, or empty for all keyspaces
 * @param ranges the only ranges to rebuild, or empty for all
 * @param sources the only nodes to stream from, or empty for any
 */
@API(status = API.Status.EXPERIMENTAL)
public record Rebuild(
        NodeId node,
        Optional<String> fromDatacenter,
        Optional<String> keyspace,
        List<TokenRange> ranges,
        List<NodeId> sources)
        implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.REBUILD,
            "Streams all ranges of the node from other replicas.",
            List.of(
                    Field.optional("from", Kind.DATACENTER, "stream only from this datacenter", "dc1"),
                    Field.optional("keyspace", Kind.KEYSPACE, "rebuild only this keyspace", "shop"),
                    Field.list("ranges", Kind.RANGE, "stream only these ranges, such as 0..42,50..60", "0..42"),
                    Field.list("sources", Kind.NAME, "stream the ranges only from these nodes", "n2,n3")),
            values -> new Rebuild(
                    values.node(),
                    values.text("from"),
                    values.text("keyspace"),
                    values.ranges("ranges"),
                    values.nodes("sources")));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Rebuild {
        ranges = List.copyOf(ranges);
        sources = List.copyOf(sources);
    }

    /** Creates a request for all ranges. */
    @API(status = API.Status.INTERNAL)
    public Rebuild(NodeId node, Optional<String> fromDatacenter, Optional<String> keyspace) {
        this(node, fromDatacenter, keyspace, List.of(), List.of());
    }

    /** {@return a request to rebuild all keyspaces of the named node, from any datacenter} */
    public static Rebuild of(String node) {
        return new Rebuild(new NodeId(node), Optional.empty(), Optional.empty());
    }

    /** {@return a copy that streams only from this datacenter} */
    public Rebuild from(String datacenter) {
        return new Rebuild(node, Optional.of(datacenter), keyspace, ranges, sources);
    }

    /** {@return a copy that rebuilds only this keyspace} */
    public Rebuild withKeyspace(String name) {
        return new Rebuild(node, fromDatacenter, Optional.of(name), ranges, sources);
    }

    /**
     * {@return a copy that rebuilds only these ranges} The request is refused unless it has a keyspace, and each range
     * lies within one range of the ring that the node replicates.
     */
    public Rebuild withRanges(List<TokenRange> newRanges) {
        return new Rebuild(node, fromDatacenter, keyspace, newRanges, sources);
    }

    /** {@return a copy that streams only from the named nodes} The request is refused unless it has ranges. */
    public Rebuild withSources(String... names) {
        return new Rebuild(
                node,
                fromDatacenter,
                keyspace,
                ranges,
                Stream.of(names).map(NodeId::new).toList());
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.REBUILD;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return List.of(
                Map.entry("from", fromDatacenter.orElse("")),
                Map.entry("keyspace", keyspace.orElse("")),
                FormValues.list(
                        "ranges", ranges.stream().map(FormValues::format).toList()),
                FormValues.list("sources", sources));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        var named = Stream.concat(keyspaces.stream(), choice.rules().unalteredSystemKeyspaces(keyspaces).stream())
                .filter(candidate -> keyspace.equals(Optional.of(candidate.name())))
                .findFirst();
        if (keyspace.isPresent() && named.isEmpty()) {
            return Refusal.invalid("Keyspace " + keyspace.get() + " does not exist");
        }
        if (!ranges.isEmpty() || !sources.isEmpty()) {
            return problemOfRanges(view.ring(), choice.rules())
                    .<MovementPlan>map(Refusal::invalid)
                    .orElseGet(() -> RangeMovement.rebuildRanges(
                            view, named.orElseThrow(), node, ranges, peer -> isSource(view.ring(), peer), choice));
        }
        if (named.isPresent()) {
            return RangeMovement.rebuildKeyspace(view, named.get(), node, fromDatacenter, choice);
        }
        return fromDatacenter.isPresent()
                ? RangeMovement.rebuild(view, keyspaces, node, fromDatacenter.get(), choice)
                : RangeMovement.rebuild(view, keyspaces, node, choice);
    }

    /**
     * Checks the options as Cassandra's {@code StorageService#rebuild} does. Cassandra ignores sources without ranges,
     * which are refused here.
     */
    private Optional<String> problemOfRanges(TokenRing ring, TopologyRules rules) {
        if (rules == TopologyRules.V0_6 || rules == TopologyRules.V2_1) {
            return Optional.of("this version of Cassandra rebuilds only all ranges; use profile 3.11 or later");
        } else if (ranges.isEmpty()) {
            return Optional.of("sources apply only to a rebuild of ranges; name the ranges");
        } else if (keyspace.isEmpty()) {
            return Optional.of("Cannot specify tokens without keyspace.");
        } else if (sources.contains(node)) {
            return Optional.of(node + " cannot be a source of its own rebuild; name other nodes");
        }
        return sources.stream()
                .filter(source -> !ring.isMember(source))
                .findFirst()
                .map(source -> "the source " + source + " is not a member of the ring")
                .or(() -> fromDatacenter
                        .filter(name -> !ring.datacenters().contains(name))
                        .map(name -> "the ring has no datacenter " + name));
    }

    private boolean isSource(TokenRing ring, NodeId peer) {
        return (sources.isEmpty() || sources.contains(peer))
                && fromDatacenter.map(ring.location(peer).datacenter()::equals).orElse(true);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of("each range comes from one replica, which may have missed writes: run repair afterwards");
    }
}
