package io.ringsim.storage.dump;

import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Formats bytes and timestamps for human-readable output. */
final class ReadableText {
    private static final String HEX_PREFIX = "0x";

    private ReadableText() {}

    /**
     * Formats bytes as text if they are printable UTF-8 that does not start with {@code 0x}, and otherwise as
     * {@code 0x} followed by hexadecimal digits.
     */
    static String formatBytes(Bytes bytes) {
        try {
            var text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toArray()))
                    .toString();
            boolean isPrintable = text.codePoints().allMatch(c -> !Character.isISOControl(c) && Character.isDefined(c));
            return isPrintable && !text.startsWith(HEX_PREFIX) ? text : HEX_PREFIX + bytes.toHex();
        } catch (CharacterCodingException binary) {
            return HEX_PREFIX + bytes.toHex();
        }
    }

    /**
     * Parses the output of {@link #formatBytes}.
     *
     * @throws IllegalArgumentException if the text starts with {@code 0x} and the rest is not hexadecimal
     */
    static Bytes parse(String text) {
        return text.startsWith(HEX_PREFIX) ? Bytes.hex(text.substring(HEX_PREFIX.length())) : Bytes.utf8(text);
    }

    /**
     * Formats a microsecond timestamp as ISO 8601, or as a number if {@code raw} is true.
     */
    static String formatMicros(long timestamp, boolean raw) {
        return raw
                ? Long.toString(timestamp)
                : Instant.EPOCH.plus(timestamp, ChronoUnit.MICROS).toString();
    }

    /** Formats seconds since the epoch as ISO 8601, or as a number if {@code raw} is true or the value is out of range. */
    static String formatSeconds(long time, boolean raw) {
        if (raw) {
            return Long.toString(time);
        }
        try {
            return Instant.ofEpochSecond(time).toString();
        } catch (DateTimeException outOfRange) {
            return Long.toString(time);
        }
    }
}
