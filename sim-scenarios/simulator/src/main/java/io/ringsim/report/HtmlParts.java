package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.report.Markup.Element;
import java.util.List;

/** HTML building blocks that the pages and their sections share. */
public final class HtmlParts {
    private HtmlParts() {}

    /** Returns a panel with a heading. Links can refer to the section by its id. */
    static Element section(String id, String heading, List<? extends Markup> content) {
        return element("section", "panel")
                .with("id", id)
                .with("aria-labelledby", id + "-heading")
                .add(element("h2").with("id", id + "-heading").text(heading))
                .add(content);
    }

    static Element paragraph(String text) {
        return element("p").text(text);
    }

    /** Returns a command, or lines for a file, to which {@code copy.js} adds a Copy button. */
    public static Element command(String text) {
        return element("code", "command").text(text);
    }

    /** Returns a result with a tick or a cross in front, so that the result is not conveyed by colour alone. */
    static Element verdict(boolean isGood, String word) {
        return element("span", isGood ? "good" : "bad").text((isGood ? "\u2714 " : "\u2718 ") + word);
    }

    static Element verdictCell(boolean isGood, String word) {
        return element("td").add(verdict(isGood, word));
    }

    static String truncate(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "\u2026";
    }

    /** Returns {@code before → after}, with a dash in place of an empty value. */
    static String formatChange(String before, String after) {
        if (before.isEmpty() || after.isEmpty()) {
            return before.isEmpty() ? "\u2013 \u2192 " + after : before + " \u2192 \u2013";
        }
        return before + " \u2192 " + after;
    }
}
