package io.ringsim.report;

import io.ringsim.ring.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Assigns each node a colour that is the same in every diagram. The colours are light enough for dark text, and visible
 * on both light and dark backgrounds.
 */
final class Palette {
    private static final double GOLDEN_ANGLE = 137.508;
    private static final int FIRST_HUE = 210;

    private final Map<NodeId, String> colours = new LinkedHashMap<>();

    /** Creates a palette in which adjacent nodes of the list get very different hues. */
    Palette(List<NodeId> nodes) {
        for (NodeId node : nodes) {
            int index = colours.size();
            int hue = (int) ((FIRST_HUE + index * GOLDEN_ANGLE) % 360);
            // Saturation and lightness cycle too, to separate nodes with similar hues in a large ring.
            int saturation = 62 - index % 2 * 14;
            int lightness = 68 - index % 3 * 5;
            colours.putIfAbsent(node, "hsl(" + hue + "," + saturation + "%," + lightness + "%)");
        }
    }

    String colourOf(NodeId node) {
        return colours.getOrDefault(node, "hsl(0,0%,65%)");
    }
}
