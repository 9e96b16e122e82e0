package io.ringsim.report;

import io.ringsim.data.Amounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fragment of HTML, SVG or XML that is always well-formed XML. Text is escaped once, during rendering, so a name
 * cannot inject markup.
 */
public sealed interface Markup {
    void render(StringBuilder out);

    /** Text that is escaped when rendered. */
    record Text(String text) implements Markup {
        @Override
        public void render(StringBuilder out) {
            escape(text, out);
        }
    }

    /** Trusted text, such as a style sheet, that is rendered without escaping. */
    record Verbatim(String text) implements Markup {
        @Override
        public void render(StringBuilder out) {
            out.append(text);
        }
    }

    /** An element. Its methods return new elements that share its collections, so callers must not modify those. */
    record Element(String name, Map<String, String> attributes, List<Markup> children) implements Markup {
        public Element with(String attribute, Object value) {
            var extended = new LinkedHashMap<>(attributes);
            extended.put(attribute, value instanceof Double number ? Amounts.decimal(number, 1) : value.toString());
            return new Element(name, extended, children);
        }

        public Element add(Markup... newChildren) {
            return add(Arrays.asList(newChildren));
        }

        public Element add(List<? extends Markup> newChildren) {
            var allChildren = new ArrayList<Markup>(children);
            allChildren.addAll(newChildren);
            return new Element(name, attributes, allChildren);
        }

        public Element text(Object text) {
            return add(new Text(text.toString()));
        }

        @Override
        public void render(StringBuilder out) {
            out.append('<').append(name);
            attributes.forEach((attribute, value) -> {
                out.append(' ').append(attribute).append("=\"");
                escape(value, out);
                out.append('"');
            });
            if (children.isEmpty() && MAY_CLOSE_ITSELF.contains(name)) {
                out.append("/>");
            } else {
                out.append('>');
                children.forEach(child -> child.render(out));
                out.append("</").append(name).append('>');
            }
            if (!INLINE.contains(name)) {
                out.append('\n');
            }
        }
    }

    /**
     * The elements that may be self-closing: HTML void elements, SVG shapes and empty JUnit elements. All others need a
     * closing tag to be valid HTML.
     */
    List<String> MAY_CLOSE_ITSELF = List.of("meta", "path", "rect", "line", "circle", "skipped", "property");

    /**
     * Inline elements. Every other element is followed by a line break, which keeps the file readable and does not
     * affect the layout.
     */
    List<String> INLINE = List.of("a", "span", "code", "strong", "text");

    static Element element(String name) {
        return new Element(name, new LinkedHashMap<>(), List.of());
    }

    static Element element(String name, String cssClass) {
        return element(name).with("class", cssClass);
    }

    private static void escape(String raw, StringBuilder out) {
        for (int i = 0; i < raw.length(); i += Character.charCount(raw.codePointAt(i))) {
            int c = raw.codePointAt(i);
            switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#39;");
                case '\n', '\r', '\t' -> out.append("&#").append(c).append(';');
                default -> out.appendCodePoint(isXmlCharacter(c) ? c : '\uFFFD');
            }
        }
    }

    /** Returns whether XML 1.0 allows the character. */
    private static boolean isXmlCharacter(int c) {
        return (c >= 0x20 && c <= 0xD7FF) || (c >= 0xE000 && c <= 0xFFFD) || c >= 0x10000;
    }
}
