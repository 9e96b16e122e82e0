package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.report.Markup.Element;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * An SVG file that shows the ring at the start and at the end of a run. Its background follows the viewer's light or
 * dark colour scheme.
 */
final class RingSvg {
    private static final int TITLE = 30;
    private static final int CAPTION = 40;
    private static final int WIDTH = 2 * RingPicture.WIDTH;
    private static final int HEIGHT = TITLE + RingPicture.HEIGHT + CAPTION;

    private RingSvg() {}

    static String of(StoredRun stored) {
        var before = stored.before();
        var after = stored.result().nodes();
        var nodes = NodeTable.rows(before, after);
        var palette = new Palette(nodes.stream().map(NodeTable.Row::node).toList());
        var out = new StringBuilder();
        element("svg")
                .with("xmlns", "http://www.w3.org/2000/svg")
                .with("viewBox", "0 0 " + WIDTH + " " + HEIGHT)
                .add(element("title").text("The ring of " + stored.result().scenario() + " before and after"))
                .add(element("style").add(new Markup.Verbatim(StyleSheet.read("ring.css"))))
                .add(element("rect", "paper")
                        .with("width", WIDTH)
                        .with("height", HEIGHT)
                        .with("rx", 8))
                .add(half("Before", 0, before, bandsAtStart(nodes), palette))
                .add(half("After", RingPicture.WIDTH, after, bandsAtEnd(nodes), palette))
                .render(out);
        return out.toString();
    }

    /** Returns a band for the nodes that own ranges at the start of the run but not at the end. */
    private static List<RingPicture.Band> bandsAtStart(List<NodeTable.Row> nodes) {
        return List.of(
                new RingPicture.Band("leaves", "Nodes that leave (dashed outer band)", nodesThat(nodes, true, false)));
    }

    /** Returns bands for the nodes that joined during the run, and for the nodes that are still leaving or moving. */
    private static List<RingPicture.Band> bandsAtEnd(List<NodeTable.Row> nodes) {
        return List.of(
                new RingPicture.Band("joined", "Nodes that joined (solid outer band)", nodesThat(nodes, false, true)),
                new RingPicture.Band("leaves", "Nodes still leaving (dashed outer band)", inState(nodes, "LEAVING")),
                new RingPicture.Band("leaves", "Nodes still moving (dashed outer band)", inState(nodes, "MOVING")));
    }

    private static List<NodeId> nodesThat(List<NodeTable.Row> nodes, boolean ownedBefore, boolean ownAfter) {
        return nodes.stream()
                .filter(node -> owns(node.before()) == ownedBefore && owns(node.after()) == ownAfter)
                .map(NodeTable.Row::node)
                .toList();
    }

    private static List<NodeId> inState(List<NodeTable.Row> nodes, String state) {
        return nodes.stream()
                .filter(node -> node.after()
                        .filter(after -> after.state().equals(state))
                        .isPresent())
                .map(NodeTable.Row::node)
                .toList();
    }

    private static boolean owns(Optional<NodeRun> node) {
        return node.filter(TokenCircle::isOwner).isPresent();
    }

    private static Element half(
            String title, int left, List<NodeRun> nodes, List<RingPicture.Band> bands, Palette palette) {
        return element("g")
                .with("transform", "translate(" + left + " 0)")
                .add(label(title, TITLE).with("class", "large"))
                .add(RingPicture.drawing(title, nodes, bands, palette)
                        .with("y", TITLE)
                        .with("width", RingPicture.WIDTH)
                        .with("height", RingPicture.HEIGHT))
                .add(label(RingPicture.caption(nodes, bands), TITLE + RingPicture.HEIGHT + CAPTION / 2));
    }

    private static Element label(String text, int y) {
        return element("text")
                .with("x", RingPicture.WIDTH / 2)
                .with("y", y)
                .with("text-anchor", "middle")
                .text(text);
    }
}
