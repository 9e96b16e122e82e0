package io.ringsim.host.disk;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Join;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.Replace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;

/** The stored list of the nodes that were added to a host while it ran. */
public final class AddedNodes {
    /**
     * The file with one line for each added node: its request, datacenter, rack and tokens, separated by tabs. The request is
     * {@code NAME} for a bootstrap, {@code NAME join}, or {@code NAME replace DEAD}.
     */
    private static final String FILE = "added-nodes";

    /** The index of the first token among the fields of a line. */
    private static final int TOKENS_FROM = 3;

    private AddedNodes() {}

    /** Returns the nodes that were added to the host while it ran, and that the settings do not list. */
    public static List<JoinRequest> read(DirectorySettings settings, HostDisks disks) throws IOException {
        try {
            return new LinesFile(disks.ofHost(), FILE)
                    .read().stream()
                            .map(line -> parse(line, settings.partitioner()))
                            .filter(node -> !settings.nodes().containsKey(node.node()))
                            .toList();
        } catch (IllegalArgumentException malformed) {
            throw new DataFormat.Unsupported(
                    settings.directory().resolve(FILE)
                            + " is malformed; restore it from a backup, or delete it if no node was added to the running host",
                    malformed);
        }
    }

    /** Replaces the list. */
    public static void write(HostDisks disks, Collection<JoinRequest> requests) throws IOException {
        new LinesFile(disks.ofHost(), FILE)
                .write(requests.stream().map(AddedNodes::format).toList());
    }

    private static String format(JoinRequest request) {
        var head = new StringJoiner(" ").add(request.node().value());
        if (!(request instanceof Bootstrap)) {
            head.add(request.name());
        }
        request.deadNode().ifPresent(dead -> head.add(dead.value()));
        var line = new StringJoiner("\t")
                .add(head.toString())
                .add(request.location().datacenter())
                .add(request.location().rack());
        request.tokens().forEach(token -> line.add(token.toString()));
        return line.toString();
    }

    private static JoinRequest parse(String line, Partitioner partitioner) {
        var fields = List.of(line.split("\t", -1));
        if (fields.size() < TOKENS_FROM) {
            throw new IllegalArgumentException("no datacenter or rack in: " + line);
        }
        var head = List.of(fields.get(0).split(" ", -1));
        var node = new NodeId(head.get(0));
        var location = new Location(fields.get(1), fields.get(2));
        var tokens = fields.stream().skip(TOKENS_FROM).map(partitioner::parse).toList();
        if (head.size() == 1) {
            return new Bootstrap(node, location, tokens);
        }
        String operation = head.get(1);
        if (head.size() == 2 && operation.equals(OperationKind.JOIN.toString())) {
            return new Join(node, location, tokens);
        }
        if (head.size() == 3 && operation.equals(OperationKind.REPLACE.toString())) {
            return new Replace(node, new NodeId(head.get(2)), location);
        }
        throw new IllegalArgumentException("unknown request: " + fields.get(0));
    }
}
