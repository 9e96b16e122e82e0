package io.ringsim.host.cluster;

import io.ringsim.host.cluster.FoundingProposal.FoundingHost;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host's directory says about its ring. A host is a founder if its ring is the one of its accepted proposal.
 *
 * <p>The file {@value ClusterFormation#IDENTITY} holds the ring. The file {@value #FILE} holds the other components: a
 * line {@code directory attempt isPrepared}, and for a proposal a line {@code ring attempt} followed by one line {@code
 * directory host node datacenter rack token...} for each node. Fields are URL-encoded.
 *
 * @param ring the identity of the host's ring, or an empty string if the host has none
 * @param directory the random id of the directory
 * @param attempt the number of proposals that the host has withdrawn
 * @param isPrepared whether the host has written the first records of its founding nodes, which it does only once
 */
public record FoundingState(
        String ring, String directory, int attempt, boolean isPrepared, Optional<FoundingProposal> accepted) {
    private static final String FILE = "founding";
    private static final int TOKENS_FROM = 5;

    /** Reads the state. For a directory that has none, returns a new state, which is not yet stored. */
    public static FoundingState read(Disk disk, Randomness random) throws IOException {
        var ring = new LinesFile(disk, ClusterFormation.IDENTITY)
                .read().stream().findFirst().orElse("");
        var lines = new LinesFile(disk, FILE).read();
        return lines.isEmpty()
                ? new FoundingState(ring, randomId(random), 0, false, Optional.empty())
                : parse(ring, lines);
    }

    /**
     * Checks that the stored state, if there is one, can be read.
     *
     * @throws CorruptFileException if the file is malformed
     */
    public static void check(Disk disk) throws IOException {
        var lines = new LinesFile(disk, FILE).read();
        if (!lines.isEmpty()) {
            parse("", lines);
        }
    }

    private static FoundingState parse(String ring, List<String> lines) throws CorruptFileException {
        try {
            var rows = lines.stream().map(FoundingState::fields).toList();
            var head = rows.get(0);
            return new FoundingState(
                    ring,
                    head.get(0),
                    Integer.parseInt(head.get(1)),
                    !head.get(2).equals("false"),
                    rows.size() == 1 ? Optional.empty() : Optional.of(proposal(rows.subList(1, rows.size()))));
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            throw new CorruptFileException(FILE, 0, "the file is malformed", "restore it from a backup", malformed);
        }
    }

    private static FoundingProposal proposal(List<List<String>> rows) {
        var nodes = new LinkedHashMap<String, List<FoundingNode>>();
        for (var row : rows.subList(1, rows.size())) {
            nodes.computeIfAbsent(row.get(0), any -> new ArrayList<>())
                    .add(new FoundingNode(
                            row.get(1), row.get(2), row.get(3), row.get(4), row.subList(TOKENS_FROM, row.size()), 0));
        }
        var founders = new ArrayList<FoundingHost>();
        nodes.forEach((directory, hostNodes) -> founders.add(new FoundingHost(directory, hostNodes)));
        return new FoundingProposal(
                rows.get(0).get(0), Integer.parseInt(rows.get(0).get(1)), founders);
    }

    private static List<String> fields(String line) {
        return Arrays.stream(line.split(" ", -1))
                .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                .toList();
    }

    private static String line(Stream<?> fields) {
        return fields.map(field -> URLEncoder.encode(field.toString(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    static String randomId(Randomness random) {
        return String.format("%016x", random.nextLong());
    }

    /** Returns the founding of the host's ring, if the host is one of the founders. */
    public Optional<FoundingProposal> founding() {
        return accepted.filter(proposal -> proposal.ring().equals(ring));
    }

    /** Founds a ring that consists of the given nodes of this host, and returns the stored state. */
    public FoundingState foundAlone(Disk disk, List<FoundingNode> nodes, Partitioner partitioner, Randomness random)
            throws IOException {
        var proposal = new FoundingProposal(
                randomId(random),
                attempt,
                FoundingTokens.allocate(List.of(new FoundingHost(directory, nodes)), partitioner, random));
        return accept(disk, Optional.of(proposal)).settle(disk, proposal.ring());
    }

    /** Stores that the first records of the founding nodes are written, and returns the stored state. */
    public FoundingState prepared(Disk disk) throws IOException {
        return new FoundingState(ring, directory, attempt, true, accepted).write(disk);
    }

    FoundingState accept(Disk disk, Optional<FoundingProposal> proposal) throws IOException {
        return new FoundingState(ring, directory, attempt, false, proposal).write(disk);
    }

    FoundingState withdraw(Disk disk) throws IOException {
        return new FoundingState(ring, directory, attempt + 1, false, Optional.empty()).write(disk);
    }

    /** Stores the host's ring, which is final. */
    FoundingState settle(Disk disk, String identity) throws IOException {
        new LinesFile(disk, ClusterFormation.IDENTITY).write(List.of(identity));
        return new FoundingState(identity, directory, attempt, isPrepared, accepted);
    }

    FoundingState write(Disk disk) throws IOException {
        var lines = new ArrayList<String>();
        lines.add(line(Stream.of(directory, attempt, isPrepared)));
        accepted.ifPresent(proposal -> {
            lines.add(line(Stream.of(proposal.ring(), proposal.attempt())));
            for (var founder : proposal.founders()) {
                for (var node : founder.nodes()) {
                    var head = Stream.of(founder.directory(), node.host(), node.name(), node.datacenter(), node.rack());
                    lines.add(line(Stream.concat(head, node.tokens().stream())));
                }
            }
        });
        new LinesFile(disk, FILE).write(lines);
        return this;
    }
}
