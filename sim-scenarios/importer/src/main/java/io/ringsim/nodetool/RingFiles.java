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
        Source plain = PastedOutput.plain(ring);
        Optional<NodetoolListing> second =
                status.map(pasted -> NodetoolListing.read(PastedOutput.plain(pasted), problems));
        ImportedRing imported = InputFileType.of(plain) == InputFileType.DESCRIBERING
                ? fromDescribeRing(DescribeRing.read(plain, problems), partitioner, problems)
                : fromListing(NodetoolListing.read(plain, problems), second, partitioner, problems);
        problems.throwIfAny();
        if (second.isEmpty()) {
            return imported;
        }
        List<ImportedNode> merged = new StatusMerge(ring, second.get(), problems).merge(imported.nodes());
        problems.throwIfAny();
        return new ImportedRing(
                imported.partitioner(),
                merged,
                imported.described(),
                imported.style().or(second.get().style()),
                problems.warnings());
    }

    private static ImportedRing fromListing(
            NodetoolListing read,
            Optional<NodetoolListing> other,
            Optional<Partitioner> explicitPartitioner,
            Problems problems) {
        NodetoolListing listing = read.withDatacenters(other, problems);
        List<String> texts = listing.rows().stream()
                .map(NodeLine::token)
                .filter(text -> !text.isEmpty())
                .toList();
        Partitioner partitioner = explicitPartitioner.orElseGet(() -> ListedTokenParser.partitionerOf(texts));
        if (ListedTokenParser.areForRandom(partitioner, texts)) {
            problems.warning(
                    listing.source(),
                    "some tokens begin with 0, which implies ByteOrderedPartitioner, but they look as if computed for"
                            + " RandomPartitioner",
                    "with ByteOrderedPartitioner such tokens do not divide the ring evenly");
        }
        var tokens = new ListedTokenParser(partitioner, problems);
        Map<String, NodeRows> nodes = new LinkedHashMap<>();
        for (NodeLine row : listing.rows()) {
            nodes.computeIfAbsent(row.address(), address -> new NodeRows(row)).add(row, tokens, problems);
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

        void add(NodeLine row, ListedTokenParser texts, Problems problems) {
            boolean isOtherNode = row.tokens() > 0
                    || !row.load().equals(first.load())
                    || !row.rack().equals(first.rack());
            if (isOtherNode && !row.place().equals(first.place()) && MaskedAddress.is(row.address())) {
                if (!problems.hasErrors()) {
                    reportConflict(
                            row, problems, "is a masked address that also stands for the node", MaskedAddress.REMEDY);
                }
                return;
            }
            if (!row.place().equals(first.place()) && row.token().isEmpty()) {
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
                texts.token(row.token(), id, row.tokenPlace()).ifPresent(tokens::add);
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
        List<String> texts =
                listing.ranges().stream().map(range -> range.end().text()).toList();
        Partitioner partitioner = explicitPartitioner.orElseGet(() -> ListedTokenParser.partitionerOf(texts));
        var ends = new ListedTokenParser(partitioner, problems);
        var starts = new ListedTokenParser(partitioner, problems);
        Map<DescribeRing.Replica, List<Token>> nodes = new LinkedHashMap<>();
        Map<String, DescribeRing.Replica> places = new HashMap<>();
        var replicas = new TreeMap<Token, List<NodeId>>();
        var startOf = new TreeMap<Token, Token>();
        for (DescribeRing.DescribedRange range : listing.ranges()) {
            if (range.replicas().isEmpty()) {
                problems.error(
                        range.start().place(), "the range has no replica", "check the replication of the keyspace");
                continue;
            }
            for (DescribeRing.Replica replica : range.replicas()) {
                nodes.computeIfAbsent(replica, any -> new ArrayList<>());
                DescribeRing.Replica before = places.putIfAbsent(replica.host(), replica);
                if (before != null && !before.equals(replica)) {
                    problems.error(
                            range.start().place(),
                            replica.host() + " is in " + replica.datacenter() + ":" + replica.rack()
                                    + " here, but an earlier range lists it in " + before.datacenter()
                                    + ":" + before.rack(),
                            "a node must have one datacenter and rack");
                }
            }
            DescribeRing.Replica owner = range.replicas().get(0);
            var id = new NodeId(owner.host());
            Optional<Token> start =
                    starts.token(range.start().text(), id, range.start().place());
            Optional<Token> end = ends.token(range.end().text(), id, range.end().place());
            if (start.isPresent() && end.isPresent()) {
                nodes.getOrDefault(owner, List.of()).add(end.get());
                startOf.put(end.get(), start.get());
                replicas.put(
                        end.get(),
                        range.replicas().stream()
                                .map(replica -> new NodeId(replica.host()))
                                .toList());
            }
        }
        checkContiguous(listing, startOf, problems);
        List<ImportedNode> imported = nodes.entrySet().stream()
                .map(entry -> describedNode(entry.getKey(), entry.getValue(), listing, problems))
                .toList();
        return new ImportedRing(
                partitioner,
                imported,
                Optional.of(new DescribedReplicas(replicas)),
                new ImportedRing.Style(false, false, false),
                problems.warnings());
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
                "");
    }

    /** Checks that the ranges cover the ring contiguously. A gap means that lines are missing. */
    private static void checkContiguous(DescribeRing listing, NavigableMap<Token, Token> startOf, Problems problems) {
        if (problems.hasErrors() || startOf.isEmpty()) {
            return;
        }
        Token previous = startOf.lastKey();
        for (Map.Entry<Token, Token> range : startOf.entrySet()) {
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
