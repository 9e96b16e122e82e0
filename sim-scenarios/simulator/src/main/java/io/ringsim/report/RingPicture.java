package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.report.Markup.Element;
import io.ringsim.report.TokenCircle.Arc;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An SVG drawing of the token ring at one point in time. Each token range is an arc in its owner's colour, and an outer
 * band marks the ranges that change.
 */
final class RingPicture {
    static final int WIDTH = 500;
    static final int HEIGHT = 420;
    private static final int RADIUS = 142;
    private static final int THICKNESS = 38;
    private static final int BAND_RADIUS = 170;
    /** The minimum length of an arc in the outer band, as a fraction of a full turn. */
    private static final double NARROWEST_BAND = 0.002;

    private static final int LABEL_RADIUS = 186;
    private static final int LABELLED_ARCS_MAX = 40;
    /**
     * The number of nodes above which colours are no longer distinguishable, so nodes without an outer band are dimmed.
     */
    private static final int DIMMING_THRESHOLD = 24;

    private static final int NAMES_MAX = 20;
    private static final int LABEL_LENGTH_MAX = 14;

    /** A label within this distance of the vertical axis is centered. */
    private static final int CENTERED_LABEL_DISTANCE = 20;

    // An arc longer than WIDE_ARC is shortened by ARC_GAP at each end. Both are fractions of a full turn.
    private static final double WIDE_ARC = 0.02;
    private static final double ARC_GAP = 0.0015;

    private RingPicture() {}

    /** A group of nodes that is marked by an outer band, with the text for the caption. */
    record Band(String cssClass, String label, List<NodeId> nodes) {}

    /** Returns the SVG element. The title is used for screen readers. */
    static Element draw(String title, List<NodeRun> nodes, List<Band> bands, Palette palette) {
        var ownedArcs = TokenCircle.ownedArcs(nodes);
        var arcs = hasTooManyArcs(ownedArcs) ? TokenCircle.approximateWithSlots(ownedArcs) : ownedArcs;
        boolean isCrowded = nodes.size() > DIMMING_THRESHOLD;
        return element("svg", isCrowded ? "ring crowded" : "ring")
                .with("viewBox", "0 0 " + WIDTH + " " + HEIGHT)
                .with("role", "img")
                .with("aria-label", title + ": " + summary(nodes))
                .add(byNode(arcs).entrySet().stream()
                        .map(entry -> nodePath(entry.getKey(), entry.getValue(), bands, palette))
                        .toList())
                .add(outerBands(nodes, ownedArcs, bands))
                .add(labels(arcs))
                .add(centerText(nodes));
    }

    private static boolean hasTooManyArcs(List<Arc> arcs) {
        return arcs.size() > TokenCircle.MAX_DRAWN_ARCS;
    }

    private static Element nodePath(NodeId node, List<Arc> arcs, List<Band> bands, Palette palette) {
        boolean isMarked = bands.stream().anyMatch(band -> band.nodes().contains(node));
        return element("path", isMarked ? "marked" : "other")
                .with("d", path(arcs, RADIUS))
                .with("stroke", palette.colourOf(node))
                .with("stroke-width", THICKNESS)
                .add(element("title").text(node + ", " + Amounts.percentage(share(arcs)) + " of the token ring"));
    }

    private static List<Element> outerBands(List<NodeRun> nodes, List<Arc> arcs, List<Band> bands) {
        var outerBands = new ArrayList<Element>();
        for (var band : bands) {
            var bandArcs = arcs.stream()
                    .filter(arc -> band.nodes().contains(arc.node()))
                    .toList();
            if (!bandArcs.isEmpty()) {
                outerBands.add(band(bandArcs, "band " + band.cssClass()));
            }
        }
        var joining = TokenCircle.joiningArcs(nodes);
        if (!joining.isEmpty()) {
            outerBands.add(band(joining, "band joining"));
        }
        return outerBands;
    }

    /** Returns the outer band for the arcs, widening narrow arcs so that they stay visible. */
    private static Element band(List<Arc> arcs, String cssClass) {
        var widenedArcs = arcs.stream()
                .map(arc -> new Arc(
                        arc.node(),
                        Math.min(arc.from(), arc.middle() - NARROWEST_BAND / 2),
                        Math.max(arc.to(), arc.middle() + NARROWEST_BAND / 2)))
                .toList();
        return element("path", cssClass).with("d", path(widenedArcs, BAND_RADIUS));
    }

    /** Returns the node names for the arcs that are wide enough for a label, or no names if there are too many arcs. */
    private static List<Element> labels(List<Arc> arcs) {
        if (arcs.size() > LABELLED_ARCS_MAX) {
            return List.of();
        }
        return arcs.stream()
                .filter(arc -> arc.size() * LABELLED_ARCS_MAX >= 1)
                .map(RingPicture::label)
                .toList();
    }

    private static Element label(Arc arc) {
        double x = x(arc.middle(), LABEL_RADIUS);
        double fromMiddle = x - WIDTH / 2.0;
        String sideAnchor = fromMiddle > 0 ? "start" : "end";
        String anchor = Math.abs(fromMiddle) < CENTERED_LABEL_DISTANCE ? "middle" : sideAnchor;
        return element("text")
                .with("x", x)
                .with("y", y(arc.middle(), LABEL_RADIUS) + 4)
                .with("text-anchor", anchor)
                .text(HtmlParts.truncate(arc.node().value(), LABEL_LENGTH_MAX));
    }

    private static List<Element> centerText(List<NodeRun> nodes) {
        long ownerCount = nodes.stream().filter(TokenCircle::isOwner).count();
        var line = element("text").with("x", WIDTH / 2).with("text-anchor", "middle");
        return List.of(
                line.with("y", HEIGHT / 2 - 4).with("class", "large").text(Amounts.count(ownerCount, "node")),
                line.with("y", HEIGHT / 2 + 18).text(Amounts.count(TokenCircle.countTokens(nodes), "token")));
    }

    static String caption(List<NodeRun> nodes, List<Band> bands) {
        var sentences = new ArrayList<String>();
        for (var band : bands) {
            if (!band.nodes().isEmpty()) {
                sentences.add(band.label() + ": " + names(band.nodes()) + ".");
            }
        }
        var joining =
                nodes.stream().filter(TokenCircle::isJoining).map(NodeRun::node).toList();
        if (!joining.isEmpty()) {
            sentences.add("Nodes still joining (dotted outer band): " + names(joining) + ".");
        }
        var down = nodes.stream().filter(node -> !node.up()).map(NodeRun::node).toList();
        if (!down.isEmpty()) {
            sentences.add("Down: " + names(down) + ".");
        }
        if (hasTooManyArcs(TokenCircle.ownedArcs(nodes))) {
            sentences.add("Too many tokens to draw individually: each half degree shows its largest owner.");
        }
        return sentences.isEmpty() ? summary(nodes) + "." : String.join(" ", sentences);
    }

    private static String summary(List<NodeRun> nodes) {
        var owners = nodes.stream().filter(TokenCircle::isOwner).toList();
        return Amounts.count(owners.size(), "node") + " with " + Amounts.count(TokenCircle.countTokens(nodes), "token");
    }

    private static String names(List<NodeId> nodes) {
        String names = nodes.stream().limit(NAMES_MAX).map(NodeId::value).collect(Collectors.joining(", "));
        return nodes.size() > NAMES_MAX ? names + " and " + (nodes.size() - NAMES_MAX) + " more" : names;
    }

    private static Map<NodeId, List<Arc>> byNode(List<Arc> arcs) {
        return arcs.stream().collect(Collectors.groupingBy(Arc::node, LinkedHashMap::new, Collectors.toList()));
    }

    private static double share(List<Arc> arcs) {
        return arcs.stream().mapToDouble(Arc::size).sum();
    }

    /**
     * Returns an SVG path with one segment per arc, or two for an arc longer than half the circle. Wide arcs leave a
     * gap to their neighbours.
     */
    private static String path(List<Arc> arcs, int radius) {
        var path = new StringBuilder();
        for (Arc arc : arcs) {
            double gap = arc.size() > WIDE_ARC ? ARC_GAP : 0;
            double from = arc.from() + gap;
            double to = arc.to() - gap;
            double halfway = to - from > 0.5 ? (from + to) / 2 : from;
            path.append('M').append(point(from, radius));
            if (halfway > from) {
                path.append(arcTo(halfway, radius));
            }
            path.append(arcTo(to, radius));
        }
        return path.toString();
    }

    /** Returns the SVG command for a clockwise arc, of at most half the circle, to the given fraction of a full turn. */
    private static String arcTo(double turn, int radius) {
        return "A" + radius + " " + radius + " 0 0 1 " + point(turn, radius);
    }

    private static String point(double turn, int radius) {
        return Amounts.decimal(x(turn, radius), 1) + " " + Amounts.decimal(y(turn, radius), 1);
    }

    private static double x(double turn, int radius) {
        return WIDTH / 2.0 + radius * Math.sin(2 * Math.PI * turn);
    }

    private static double y(double turn, int radius) {
        return HEIGHT / 2.0 - radius * Math.cos(2 * Math.PI * turn);
    }
}
