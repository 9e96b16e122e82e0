package io.ringsim.server;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.host.LiveRing;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.report.Json;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.spi.RangeStreamer.Direction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The status pages of the admin server and of stored runs. Each page is available as JSON and in nodetool's text format. */
public enum StatusPage {
    STATUS {
        @Override
        public String text(LiveRing ring) {
            var text = new StringBuilder();
            var datacenters = ring.lines().stream()
                    .collect(Collectors.groupingBy(
                            line -> line.endpoint().location().datacenter(), TreeMap::new, Collectors.toList()));
            datacenters.forEach((datacenter, lines) -> text.append(formatDatacenter(datacenter, lines)));
            text.append(formatUnrepaired(ring.host().metrics().unrepaired()));
            replicationChanges(ring).forEach(change -> text.append(change).append('\n'));
            problems(ring).forEach(problem -> text.append(problem).append('\n'));
            return text.toString();
        }

        @Override
        public String json(LiveRing ring) {
            record Row(
                    NodeId node,
                    String status,
                    String state,
                    String datacenter,
                    String rack,
                    long load,
                    int tokens,
                    double owns) {}
            record Page(
                    String schema,
                    List<Row> nodes,
                    Map<String, Long> unrepairedSeconds,
                    List<String> replicationChanges,
                    List<String> problems) {}
            var rows = ring.lines().stream()
                    .map(line -> new Row(
                            line.node(),
                            line.up() ? "Up" : "Down",
                            line.stateText(),
                            line.endpoint().location().datacenter(),
                            line.endpoint().location().rack(),
                            line.endpoint().load(),
                            line.endpoint().tokens().size(),
                            line.owns()));
            var unrepaired = new TreeMap<String, Long>();
            ring.host()
                    .metrics()
                    .unrepaired()
                    .forEach((table, time) -> unrepaired.put(table.toString(), time.toSeconds()));
            return Json.pretty(new Page(
                    "ringsim/live-status/1", rows.toList(), unrepaired, replicationChanges(ring), problems(ring)));
        }
    },
    RING {
        @Override
        public String text(LiveRing ring) {
            var text = new StringBuilder(formatRow(RING_ROW, "Address", "Rack", "Status", "State", "Load", "Token"));
            for (var ownedToken : ring.ownedTokens()) {
                var owner = ownedToken.line();
                text.append(formatRow(
                        RING_ROW,
                        owner.node(),
                        owner.endpoint().location().rack(),
                        owner.up() ? "Up" : "Down",
                        owner.stateText(),
                        Amounts.bytes(owner.endpoint().load()),
                        ownedToken.token()));
            }
            return text.toString();
        }

        @Override
        public String json(LiveRing ring) {
            record Row(Token token, NodeId node, String status, String state) {}
            record Page(String schema, String partitioner, List<Row> tokens) {}
            var rows = ring.ownedTokens().stream()
                    .map(ownedToken -> new Row(
                            ownedToken.token(),
                            ownedToken.line().node(),
                            ownedToken.line().up() ? "Up" : "Down",
                            ownedToken.line().stateText()));
            return Json.pretty(
                    new Page("ringsim/live-ring/1", ring.partitioner().name(), rows.toList()));
        }
    },
    INFO {
        @Override
        public String text(LiveRing ring) {
            var text = new StringBuilder("Host: " + ring.host().phase() + "\n");
            for (var node : ring.host().nodes()) {
                text.append(node.node()).append('\n');
                text.append(formatRow(INFO_ROW, "Running", node.running()));
                text.append(formatRow(INFO_ROW, "Mode", node.mode()));
                text.append(formatRow(INFO_ROW, "Generation No", node.generation()));
                if (!node.activity().isEmpty()) {
                    text.append(formatRow(INFO_ROW, "Operation", node.activity()));
                }
                node.problem().ifPresent(problem -> text.append(formatRow(INFO_ROW, "Problem", problem)));
            }
            MetadataSummary.of(ring).ifPresent(metadata -> text.append(formatMetadata(metadata)));
            return text.toString();
        }

        @Override
        public String json(LiveRing ring) {
            record Row(NodeId node, boolean running, String mode, long generation, String operation, String problem) {}
            record Page(
                    String schema,
                    String phase,
                    List<Row> nodes,
                    @Nullable MetadataSummary metadata) {}
            var rows = ring.host().nodes().stream()
                    .map(node -> new Row(
                            node.node(),
                            node.running(),
                            node.mode().name(),
                            node.generation(),
                            node.activity(),
                            node.problem().orElse("")));
            return Json.pretty(new Page(
                    "ringsim/live-info/1",
                    ring.host().phase().name(),
                    rows.toList(),
                    MetadataSummary.of(ring).orElse(null)));
        }
    },
    NETSTATS {
        @Override
        public String text(LiveRing ring) {
            var text = new StringBuilder();
            ring.host().nodes().forEach(node -> text.append(node.node() + " Mode: " + node.mode() + "\n"));
            if (ring.host().netstats().isEmpty()) {
                text.append("Not sending any streams.\n");
            }
            ring.host().netstats().forEach(line -> text.append(line).append('\n'));
            return text.toString();
        }

        @Override
        public String json(LiveRing ring) {
            record FileRow(String name, long totalBytes, long transferredBytes) {}
            record Row(
                    NodeId node,
                    String plan,
                    NodeId peer,
                    String direction,
                    int totalFiles,
                    long totalBytes,
                    long transferredFiles,
                    long transferredBytes,
                    List<FileRow> files) {}
            record Page(String schema, Map<NodeId, String> modes, List<String> streams, List<Row> transfers) {}
            var rows = new ArrayList<Row>();
            for (var transfer : ring.host().metrics().streams().transfers()) {
                var side = transfer.side();
                var files = side.files().stream()
                        .map(file -> new FileRow(file.name(transfer.direction()), file.bytes(), file.position()))
                        .toList();
                rows.add(new Row(
                        transfer.id().node(),
                        transfer.id().plan(),
                        transfer.id().peer(),
                        transfer.direction() == Direction.RECEIVED ? "receiving" : "sending",
                        side.totalFiles(),
                        side.totalBytes(),
                        side.durableFiles(),
                        side.progressBytes(),
                        files));
            }

            var modes = new LinkedHashMap<NodeId, String>();
            for (var node : ring.host().nodes()) {
                modes.put(node.node(), node.mode().name());
            }
            return Json.pretty(
                    new Page("ringsim/live-netstats/1", modes, ring.host().netstats(), rows));
        }
    },
    GOSSIPINFO {
        @Override
        public String text(LiveRing ring) {
            return GossipInfo.text(ring);
        }

        @Override
        public String json(LiveRing ring) {
            return GossipInfo.json(ring);
        }
    };

    private static final String STATUS_ROW = "%-3s %-16s %12s %7s %8s  %s\n";
    private static final String RING_ROW = "%-16s %-8s %-7s %-8s %12s  %s\n";
    private static final String INFO_ROW = "  %-14s : %s\n";
    private static final String VOTER_ROW = "    %-4s %s (host %s, datacenter %s, rack %s)\n";

    /** Renders the page in nodetool's format. */
    public abstract String text(LiveRing ring);

    /** Renders the page as a JSON document. */
    public abstract String json(LiveRing ring);

    /** Returns the URL path of the page. */
    String path() {
        return "/" + name().toLowerCase(Locale.ROOT);
    }

    private static List<String> replicationChanges(LiveRing ring) {
        return ring.from().stream()
                .flatMap(state -> state.knowledge().replicationChanges().stream())
                .map(ReplicationChange::toString)
                .toList();
    }

    /** Returns one line for each problem of this host's nodes. */
    private static List<String> problems(LiveRing ring) {
        return ring.host().nodes().stream()
                .flatMap(node -> node.problemDescription().stream())
                .toList();
    }

    private static String formatDatacenter(String datacenter, List<LiveRing.Line> lines) {
        var title = "Datacenter: " + datacenter;
        var text = new StringBuilder();
        text.append(title).append('\n').append("=".repeat(title.length())).append('\n');
        text.append("Status=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n");
        text.append(formatRow(STATUS_ROW, "--", "Address", "Load", "Tokens", "Owns", "Rack"));
        for (var line : lines) {
            var endpoint = line.endpoint();
            text.append(formatRow(
                    STATUS_ROW,
                    line.code(),
                    line.node(),
                    Amounts.bytes(endpoint.load()),
                    endpoint.tokens().size(),
                    Amounts.percentage(line.owns()),
                    endpoint.location().rack()));
        }
        return text.toString();
    }

    /** Names the table that has gone longest without a repair. The importer skips a note, as it does in nodetool's output. */
    private static String formatUnrepaired(SortedMap<TableId, Duration> unrepaired) {
        return unrepaired.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(longest -> "\nNote: the longest time without a complete repair is "
                        + Amounts.duration(longest.getValue()) + " (" + longest.getKey() + ")\n")
                .orElse("");
    }

    private static String formatMetadata(MetadataSummary metadata) {
        var text = new StringBuilder("Cluster metadata\n");
        text.append(formatRow(INFO_ROW, "Ring", metadata.ring()));
        text.append(formatRow(INFO_ROW, "Epoch", metadata.epoch() + " (entry " + metadata.entry() + ")"));
        text.append(formatRow(INFO_ROW, "Schema version", metadata.schemaVersion()));
        text.append(formatRow(INFO_ROW, "Members", metadata.members()));
        metadata.changing()
                .forEach((node, status) -> text.append(formatRow(INFO_ROW, "Changing", node + " is " + status)));
        text.append(formatRow(
                INFO_ROW,
                "Voters",
                metadata.votersUp() + " of " + metadata.voters().size() + " up; a change needs "
                        + metadata.majority()));
        for (var voter : metadata.voters()) {
            text.append(formatRow(
                    VOTER_ROW,
                    voter.up() ? "Up" : "Down",
                    voter.node(),
                    voter.host(),
                    voter.datacenter(),
                    voter.rack()));
        }
        return text.toString();
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String formatRow(String format, Object... cells) {
        return String.format(Locale.ROOT, format, cells);
    }
}
