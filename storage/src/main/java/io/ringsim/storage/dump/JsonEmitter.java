package io.ringsim.storage.dump;

import java.io.IOException;
import java.util.ArrayDeque;

/**
 * A streaming JSON writer with the layout of {@code sstabledump}. Flat objects and arrays stay on one line; the others
 * put each element on its own line.
 */
final class JsonEmitter {
    private static final String HEX = "0123456789abcdef";

    private static final class Level {
        private final char closing;
        private final boolean flat;
        private boolean empty = true;

        private Level(char closing, boolean flat) {
            this.closing = closing;
            this.flat = flat;
        }
    }

    private final Appendable out;
    private final boolean oneLine;
    private final ArrayDeque<Level> levels = new ArrayDeque<>();
    private boolean named;

    /** Creates a writer that indents its output or, if {@code oneLine} is true, writes a single line. */
    JsonEmitter(Appendable out, boolean oneLine) {
        this.out = out;
        this.oneLine = oneLine;
    }

    JsonEmitter object() throws IOException {
        return open('{', '}', false);
    }

    /** Begins an object that is written on one line. */
    JsonEmitter flatObject() throws IOException {
        return open('{', '}', true);
    }

    JsonEmitter array() throws IOException {
        return open('[', ']', false);
    }

    /** Begins an array that is written on one line. */
    JsonEmitter flatArray() throws IOException {
        return open('[', ']', true);
    }

    private JsonEmitter open(char opening, char closing, boolean flat) throws IOException {
        beforeValue();
        out.append(opening);
        levels.push(new Level(closing, flat || oneLine || (!levels.isEmpty() && levels.peek().flat)));
        return this;
    }

    /** Ends the innermost open object or array. */
    JsonEmitter end() throws IOException {
        var level = levels.pop();
        if (!level.empty) {
            separate(level);
        }
        out.append(level.closing);
        return this;
    }

    JsonEmitter name(String name) throws IOException {
        beforeValue();
        text(name);
        out.append(" : ");
        named = true;
        return this;
    }

    JsonEmitter value(String value) throws IOException {
        beforeValue();
        text(value);
        return this;
    }

    JsonEmitter value(DumpTypes.Printed value) throws IOException {
        if (!value.isJson()) {
            return value(value.text());
        }
        beforeValue();
        out.append(value.text());
        return this;
    }

    JsonEmitter value(long value) throws IOException {
        beforeValue();
        out.append(Long.toString(value));
        return this;
    }

    JsonEmitter value(boolean value) throws IOException {
        beforeValue();
        out.append(Boolean.toString(value));
        return this;
    }

    private void beforeValue() throws IOException {
        if (named) {
            named = false;
            return;
        }
        var level = levels.peek();
        if (level != null) {
            if (!level.empty) {
                out.append(',');
            }
            level.empty = false;
            separate(level);
        }
    }

    /**
     * Writes the white space before an element or a closing bracket: a space in a flat value, otherwise an indented new
     * line.
     */
    private void separate(Level level) throws IOException {
        if (level.flat) {
            out.append(' ');
            return;
        }
        out.append('\n').append("  ".repeat(levels.size()));
    }

    private void text(String text) throws IOException {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (c < ' ' || c == 0x7F || Character.isSurrogate(c)) {
                        out.append("\\u");
                        for (int shift = 12; shift >= 0; shift -= 4) {
                            out.append(HEX.charAt((c >> shift) & 0xF));
                        }
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }
}
