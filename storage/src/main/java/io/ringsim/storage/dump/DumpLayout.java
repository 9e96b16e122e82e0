package io.ringsim.storage.dump;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The JSON layout of {@code sstabledump}. Flat objects and arrays stay on one line; the others put each element on its
 * own line.
 */
final class DumpLayout extends DefaultPrettyPrinter {
    private static final int NOT_FLAT = Integer.MAX_VALUE;

    /** The nesting level of the outermost flat value that is open. */
    private int flatLevel = NOT_FLAT;

    DumpLayout() {
        var indenter = new DefaultIndenter("  ", "\n") {
            @Override
            public void writeIndentation(JsonGenerator json, int level) throws IOException {
                if (flatLevel == NOT_FLAT) {
                    super.writeIndentation(json, level);
                } else {
                    json.writeRaw(' ');
                }
            }
        };
        indentArraysWith(indenter);
        indentObjectsWith(indenter);
    }

    /** Creates the generator that writes with this layout. */
    JsonGenerator generator(Writer out) throws IOException {
        return new JsonFactory().createGenerator(out).setPrettyPrinter(this).setCharacterEscapes(new Escapes());
    }

    /** Keeps the object or array that has just been started on one line. */
    void flatten() {
        flatLevel = Math.min(flatLevel, _nesting);
    }

    /** Writes nothing, because the caller ends each line. */
    @Override
    public void writeRootValueSeparator(JsonGenerator json) {}

    @Override
    public void writeEndObject(JsonGenerator json, int entries) throws IOException {
        super.writeEndObject(json, entries);
        endFlatValueIfClosed();
    }

    /** Writes no space into an empty array. */
    @Override
    public void writeEndArray(JsonGenerator json, int values) throws IOException {
        if (values > 0) {
            super.writeEndArray(json, values);
        } else {
            _nesting--;
            json.writeRaw(']');
        }
        endFlatValueIfClosed();
    }

    private void endFlatValueIfClosed() {
        if (_nesting < flatLevel) {
            flatLevel = NOT_FLAT;
        }
    }

    /** Escapes control characters and surrogates with four lowercase digits, except for tabs and line breaks. */
    private static final class Escapes extends CharacterEscapes {
        private static final char DELETE = 0x7F;

        @Override
        public int[] getEscapeCodesForAscii() {
            var codes = standardAsciiEscapesForJSON();
            Arrays.fill(codes, 0, ' ', ESCAPE_CUSTOM);
            codes[DELETE] = ESCAPE_CUSTOM;
            codes['\t'] = 't';
            codes['\n'] = 'n';
            codes['\r'] = 'r';
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return character <= DELETE || Character.isSurrogate((char) character)
                    ? new SerializedString("\\u" + HexFormat.of().toHexDigits((char) character))
                    : null;
        }
    }
}
