package io.ringsim.nodetool;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Merges the output of {@code nodetool status} into an imported ring, and reports each contradiction with both sources.
 */
final class StatusMerge {
    private static final String SAME_TIME_REMEDY = "capture both outputs at the same time";

    private final Source ring;
    private final NodetoolListing status;
    private final Problems problems;
    private final Map<String, NodeLine> rows = new LinkedHashMap<>();

    StatusMerge(Source ring, NodetoolListing status, Problems problems) {
        this.ring = ring;
        this.status = status;
        this.problems = problems;
        for (NodeLine row : status.rows()) {
            NodeLine before = rows.putIfAbsent(row.address(), row);
            if (before != null && MaskedAddress.isMasked(row.address())) {
                error(
                        row,
                        "the addresses are masked, so several nodes are named " + row.address(),
                        MaskedAddress.REMEDY);
            } else if (before != null && !status.isRing()) {
                error(
                        row,
                        row.address() + " is listed twice, first in line "
                                + before.place().line(),
                        "each node must be listed once");
            }
        }
    }

    /**
     * Returns the nodes with the liveness, load, ownership and host ID of their status rows. Reports the nodes and rows
     * that have no counterpart. Consumes the rows, so it can be called only once.
     */
    List<ImportedNode> merge(List<ImportedNode> nodes) {
        var merged = new ArrayList<ImportedNode>();
        for (ImportedNode node : nodes) {
            NodeLine row = rows.remove(node.node().value());
            if (row == null) {
                problems.error(
                        status.source(),
                        node.node() + " of " + ring.name() + " is not listed here",
                        "capture both outputs at the same time, and use -r for both or for neither");
            } else {
                merged.add(merge(node, row));
            }
        }
        for (NodeLine extra : rows.values()) {
            error(
                    extra,
                    extra.address() + " is not in " + ring.name(),
                    "capture both outputs at the same time, and use -r for both or for neither");
        }
        return merged;
    }

    private void checkLocationAndTokens(ImportedNode node, NodeLine row) {
        NodeId id = node.node();
        String datacenter = node.location().datacenter();
        if (!row.datacenter().isEmpty() && !row.datacenter().equals(datacenter)) {
            error(
                    row,
                    id + " is in datacenter " + row.datacenter() + " here but in " + datacenter + " in " + ring.name(),
                    SAME_TIME_REMEDY);
        } else if (!row.rack().equals(node.location().rack())) {
            error(
                    row,
                    id + " is in rack " + row.rack() + " here but in "
                            + node.location().rack() + " in " + ring.name(),
                    SAME_TIME_REMEDY);
        }
        if (!status.isRing() && row.tokens() != node.tokenCount()) {
            error(
                    row,
                    id + " has " + row.tokens() + " tokens here but " + node.tokenCount() + " in " + ring.name(),
                    SAME_TIME_REMEDY + ", and provide the complete output");
        }
    }

    private ImportedNode merge(ImportedNode node, NodeLine row) {
        checkLocationAndTokens(node, row);
        NodeId id = node.node();
        if (row.state() != node.state()) {
            problems.warning(
                    row.place(),
                    id + " is " + row.state().word() + " here but "
                            + node.state().word() + " in " + ring.name(),
                    "the latter is used");
        }
        UpOrDown liveness = row.liveness() == UpOrDown.UNKNOWN ? node.liveness() : row.liveness();
        if (node.liveness() != UpOrDown.UNKNOWN && node.liveness() != liveness) {
            problems.warning(
                    row.place(),
                    id + " is " + liveness.word() + " here but "
                            + node.liveness().word() + " in " + ring.name(),
                    "the former is used");
        }
        return node.withStatus(node.state(), liveness, row.load(), row.owns(), row.hostId());
    }

    private void error(NodeLine row, String description, String remedy) {
        problems.error(row.place(), description, remedy);
    }
}
