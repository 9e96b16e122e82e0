package io.ringsim.nodetool;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Reads a ring from one or two files of nodetool output. */
public final class RingFiles {
    private RingFiles() {}

    /**
     * Reads a ring from the output of {@code nodetool ring}, {@code describering} or {@code status}. The output of
     * {@code status} includes tokens only if every node has exactly one; {@link TokenEstimate} supplies the others.
     *
     * @param status the output of {@code nodetool status} taken at the same time, which supplies loads, host IDs and
     *     up/down status
     * @param partitioner the partitioner, or empty to infer it from the tokens
     * @throws io.ringsim.input.BadInputException with all errors in both files
     */
    public static ImportedRing read(Source ring, Optional<Source> status, Optional<Partitioner> partitioner) {
        var problems = new Problems();
        Source plain = PastedOutput.clean(ring);
        Optional<NodetoolListing> statusListing =
                status.map(pasted -> NodetoolListing.read(PastedOutput.clean(pasted), problems));
        ImportedRing imported = InputFileType.of(plain) == InputFileType.DESCRIBERING
                ? fromDescribeRing(DescribeRing.read(plain, problems), partitioner, problems)
                : fromListing(NodetoolListing.read(plain, problems), statusListing, partitioner, problems);
        problems.throwIfAny();
        if (statusListing.isEmpty()) {
            return imported;
        }
        List<ImportedNode> merged = new StatusMerge(ring, statusListing.get(), problems).merge(imported.nodes());
        problems.throwIfAny();
        return new ImportedRing(
                imported.partitioner(),
                merged,
                imported.described(),
                imported.style().or(statusListing.get().style()),
                problems.warnings());
    }

    private static ImportedRing fromListing(
            NodetoolListing parsed,
            Optional<NodetoolListing> other,
            Optional<Partitioner> explicitPartitioner,
            Problems problems) {
        NodetoolListing listing = parsed.withDatacenters(other, problems);
        List<String> tokenTexts = listing.rows().stream()
                .map(NodeLine::token)
                .filter(text -> !text.isEmpty())
                .toList();
        Partitioner partitioner = explicitPartitioner.orElseGet(() -> ListedTokenParser.partitionerOf(tokenTexts));
        if (ListedTokenParser.resembleRandomTokens(partitioner, tokenTexts)) {
            problems.warning(
                    listing.source(),
                    "some tokens begin with 0, which implies ByteOrderedPartitioner, but they look as if computed for"
                            + " RandomPartitioner",
                    "with ByteOrderedPartitioner such tokens do not divide the ring evenly");
        }
        var tokenParser = new ListedTokenParser(partitioner, problems);
        Map<String, NodeRows> nodes = new LinkedHashMap<>();
        for (NodeLine row : listing.rows()) {
            nodes.computeIfAbsent(row.address(), address -> new NodeRows(row)).add(row, tokenParser, problems);
        }
        List<ImportedNode> imported =
                nodes.values().stream().map(NodeRows::node).toList();
        for (NodeRows node : nodes.values()) {
            if (node.first.state() == NodetoolState.MOVING) {
                problems.warning(
                        node.first.place(),
                        node.first.address() + " is moving, and nodetool does not show the new token",
                        "its pending ranges are ignored");
            }
        }
        return new ImportedRing(partitioner, imported, Optional.empty(), listing.style(), problems.warnings());
    }

    /** Collects the rows that belong to one address. */
    private static final class NodeRows {
        private final NodeLine first;
        private final NodeId id;
        private final List<Token> tokens = new ArrayList<>();

        NodeRows(NodeLine first) {
            this.first = first;
            id = new NodeId(first.address());
        }

        /** Adds the token of a row, which may be the first row. Reports an error if it contradicts the first row. */
        void add(NodeLine row, ListedTokenParser parser, Problems problems) {
            boolean isOtherNode = row.tokens() > 0
                    || !row.load().equals(first.load())
                    || !row.rack().equals(first.rack());
            boolean isLaterRow = !row.place().equals(first.place());
            if (isLaterRow && isOtherNode && MaskedAddress.isMasked(row.address())) {
                if (!problems.hasErrors()) {
                    reportConflict(
                            row, problems, "is a masked address that also stands for the node", MaskedAddress.REMEDY);
                }
                return;
            }
            if (isLaterRow && row.token().isEmpty()) {
                reportConflict(row, problems, "is listed twice, first", "each node must be listed once");
                return;
            }
            if (!(row.rack().equals(first.rack()) && row.datacenter().equals(first.datacenter()))) {
                reportConflict(
                        row,
                        problems,
                        "is in " + row.datacenter() + ":" + row.rack() + " here and in " + first.datacenter() + ":"
                                + first.rack(),
                        "a node must have one datacenter and rack");
            } else if (row.state() != first.state()) {
                reportConflict(
                        row,
                        problems,
                        "is " + row.state().word() + " here and "
                                + first.state().word(),
                        "a node must have one state");
            }
            if (!row.token().isEmpty()) {
                parser.parseUnique(row.token(), id, row.tokenPlace()).ifPresent(tokens::add);
            }
        }

        private void reportConflict(NodeLine row, Problems problems, String description, String remedy) {
            String where = " in line " + first.place().line();
            problems.error(row.place(), row.address() + " " + description + where, remedy);
        }

        ImportedNode node() {
            return new ImportedNode(
                    id,
                    new Location(first.datacenter(), first.rack()),
                    tokens,
                    tokens.isEmpty() ? first.tokens() : tokens.size(),
                    first.state(),
                    first.liveness(),
                    first.load(),
                    first.owns(),
                    first.hostId());
        }
    }

    /**
     * Builds a ring from {@code describering}. The first replica of a range is taken as the owner of its end token,
     * which holds for any strategy that covers all datacenters with data.
     */
    private static ImportedRing fromDescribeRing(
            DescribeRing listing, Optional<Partitioner> explicitPartitioner, Problems problems) {
        List<String> tokenTexts =
                listing.ranges().stream().map(range -> range.end().text()).toList();
        Partitioner partitioner = explicitPartitioner.orElseGet(() -> ListedTokenParser.partitionerOf(tokenTexts));
        var endParser = new ListedTokenParser(partitioner, problems);
        var startParser = new ListedTokenParser(partitioner, problems);
        Map<DescribeRing.Replica, List<Token>> tokensByNode = new LinkedHashMap<>();
        Map<String, DescribeRing.Replica> replicaByHost = new HashMap<>();
        var replicas = new TreeMap<Token, List<NodeId>>();
        var startByEnd = new TreeMap<Token, Token>();
        for (DescribeRing.DescribedRange range : listing.ranges()) {
            if (range.replicas().isEmpty()) {
                problems.error(
                        range.start().place(), "the range has no replica", "check the replication of the keyspace");
                continue;
            }
            for (DescribeRing.Replica replica : range.replicas()) {
                tokensByNode.computeIfAbsent(replica, any -> new ArrayList<>());
                checkLocation(replica, range, replicaByHost, problems);
            }
            DescribeRing.Replica owner = range.replicas().get(0);
            var id = new NodeId(owner.host());
            Optional<Token> start = startParser.parseUnique(
                    range.start().text(), id, range.start().place());
            Optional<Token> end =
                    endParser.parseUnique(range.end().text(), id, range.end().place());
            if (start.isPresent() && end.isPresent()) {
                tokensByNode.getOrDefault(owner, List.of()).add(end.get());
                startByEnd.put(end.get(), start.get());
                List<NodeId> hosts = range.replicas().stream()
                        .map(replica -> new NodeId(replica.host()))
                        .toList();
                replicas.put(end.get(), hosts);
            }
        }
        checkContiguous(listing, startByEnd, problems);
        List<ImportedNode> imported = tokensByNode.entrySet().stream()
                .map(entry -> describedNode(entry.getKey(), entry.getValue(), listing, problems))
                .toList();
        var described = Optional.of(new DescribedReplicas(replicas));
        return new ImportedRing(partitioner, imported, described, ImportedRing.Style.NONE, problems.warnings());
    }

    /** Records the first location of each host, and reports a later range that lists the host elsewhere. */
    private static void checkLocation(
            DescribeRing.Replica replica,
            DescribeRing.DescribedRange range,
            Map<String, DescribeRing.Replica> replicaByHost,
            Problems problems) {
        DescribeRing.Replica before = replicaByHost.putIfAbsent(replica.host(), replica);
        if (before != null && !before.equals(replica)) {
            problems.error(
                    range.start().place(),
                    replica.host() + " is in " + replica.datacenter() + ":" + replica.rack()
                            + " here, but an earlier range lists it in " + before.datacenter() + ":" + before.rack(),
                    "a node must have one datacenter and rack");
        }
    }

    private static ImportedNode describedNode(
            DescribeRing.Replica replica, List<Token> tokens, DescribeRing listing, Problems problems) {
        if (tokens.isEmpty() && !problems.hasErrors()) {
            problems.error(
                    listing.source(),
                    replica.host() + " is never the first replica of a range, so its tokens are not known",
                    "use the output of nodetool ring instead");
        }
        return new ImportedNode(
                new NodeId(replica.host()),
                new Location(replica.datacenter(), replica.rack()),
                tokens,
                tokens.size(),
                NodetoolState.NORMAL,
                UpOrDown.UNKNOWN,
                OptionalLong.empty(),
                OptionalDouble.empty(),
                /* hostId= */ "");
    }

    /** Checks that the ranges cover the ring contiguously. A gap means that lines are missing. */
    private static void checkContiguous(
            DescribeRing listing, NavigableMap<Token, Token> startByEnd, Problems problems) {
        if (problems.hasErrors() || startByEnd.isEmpty()) {
            return;
        }
        Token previous = startByEnd.lastKey();
        for (Map.Entry<Token, Token> range : startByEnd.entrySet()) {
            if (!range.getValue().equals(previous)) {
                problems.error(
                        listing.source(),
                        "no range from " + previous + " to " + range.getValue(),
                        "lines are missing: provide the complete output");
            }
            previous = range.getKey();
        }
    }
}
