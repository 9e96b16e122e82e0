package io.ringsim.data;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Converts non-empty serialized values to and from text, and checks the encoding of text values. */
final class SingleValueText {
    /** The serialized day number of 1970-01-01. */
    private static final long EPOCH_DAY = 1L << 31;

    private static final int IPV4_BYTES = 4;
    private static final Pattern IPV4 = Pattern.compile("(?=.{1,15}$)\\d+(\\.\\d+){0,3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*+:[0-9a-fA-F]*+:[0-9a-fA-F:.]*+");

    private SingleValueText() {}

    static boolean isAscii(Bytes value) {
        for (int i = 0; i < value.size(); i++) {
            if (value.at(i) < 0) {
                return false;
            }
        }
        return true;
    }

    static boolean isUtf8(Bytes value) {
        try {
            var decoded = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value.toArray()));
            return decoded.length() <= value.size();
        } catch (CharacterCodingException invalid) {
            return false;
        }
    }

    static String printNumber(Bytes value) {
        return Long.toString(ValueComparators.decodeLong(value));
    }

    static Bytes parseNumber(String text, int size) {
        long number = Long.parseLong(text);
        int unusedBits = Long.SIZE - size * Byte.SIZE;
        // The number fits if sign-extending its lowest bytes restores it.
        if (number << unusedBits >> unusedBits != number) {
            throw new IllegalArgumentException(text + " does not fit in " + size + " bytes");
        }
        return toBytes(number, size);
    }

    private static Bytes toBytes(long number, int size) {
        return Bytes.ofLong(number).slice(Long.BYTES - size, size);
    }

    static String printInteger(Bytes value) {
        return ValueComparators.decodeVarint(value).toString();
    }

    static Bytes parseInteger(String text) {
        return Bytes.wrap(new BigInteger(text).toByteArray());
    }

    static String printDecimal(Bytes value) {
        return ValueComparators.decodeDecimal(value).toString();
    }

    static Bytes parseDecimal(String text) {
        var decimal = new BigDecimal(text);
        var digits = decimal.unscaledValue().toByteArray();
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + digits.length)
                .putInt(decimal.scale())
                .put(digits)
                .array());
    }

    static String printFloating(Bytes value) {
        long bits = ValueComparators.decodeLong(value);
        return value.size() == Float.BYTES
                ? Float.toString(Float.intBitsToFloat((int) bits))
                : Double.toString(Double.longBitsToDouble(bits));
    }

    static Bytes parseFloating(String text, int size) {
        return size == Float.BYTES
                ? toBytes(Float.floatToIntBits(Float.parseFloat(text)), size)
                : Bytes.ofLong(Double.doubleToLongBits(Double.parseDouble(text)));
    }

    static String printBoolean(Bytes value) {
        return Boolean.toString(value.at(0) != 0);
    }

    static Bytes parseBoolean(String text) {
        return switch (text) {
            case "true" -> Bytes.of((byte) 1);
            case "false" -> Bytes.of((byte) 0);
            default -> throw new IllegalArgumentException(text + " is neither true nor false");
        };
    }

    static String printTimestamp(Bytes value) {
        return Instant.ofEpochMilli(ValueComparators.decodeLong(value)).toString();
    }

    static Bytes parseTimestamp(String text) {
        return Bytes.ofLong(parseTemporal(() -> Instant.parse(text).toEpochMilli()));
    }

    static String printDate(Bytes value) {
        return LocalDate.ofEpochDay((ValueComparators.decodeLong(value) & 0xFFFF_FFFFL) - EPOCH_DAY)
                .toString();
    }

    static Bytes parseDate(String text) {
        return toBytes(parseTemporal(() -> LocalDate.parse(text).toEpochDay()) + EPOCH_DAY, Integer.BYTES);
    }

    static String printTime(Bytes value) {
        return LocalTime.ofNanoOfDay(ValueComparators.decodeLong(value)).toString();
    }

    static Bytes parseTime(String text) {
        return Bytes.ofLong(parseTemporal(() -> LocalTime.parse(text).toNanoOfDay()));
    }

    private static long parseTemporal(Supplier<Long> parser) {
        try {
            return parser.get();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static String printUuid(Bytes value) {
        return new UUID(value.longAt(0), value.longAt(Long.BYTES)).toString();
    }

    static Bytes parseUuid(String text) {
        var uuid = UUID.fromString(text);
        return Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array());
    }

    static String printAddress(Bytes value) {
        try {
            return InetAddress.getByAddress(value.toArray()).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Parses a numeric IP address. Host names are rejected, to avoid a DNS lookup. */
    static Bytes parseAddress(String text) {
        if (!IPV6.matcher(text).matches() && !isIpv4(text)) {
            throw new IllegalArgumentException(text + " is not a numeric IP address");
        }
        try {
            return Bytes.wrap(InetAddress.getByName(text).getAddress());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /**
     * Returns true if the JDK parses the text as an IPv4 literal; it would look up any other digits as a host name.
     * With fewer than four parts, the last part fills the remaining bytes.
     */
    private static boolean isIpv4(String text) {
        if (!IPV4.matcher(text).matches()) {
            return false;
        }
        var parts = text.split("\\.", -1);
        for (int i = 0; i < parts.length; i++) {
            int bytes = i == parts.length - 1 ? IPV4_BYTES - i : 1;
            if (Long.parseLong(parts[i]) >= 1L << (bytes * Byte.SIZE)) {
                return false;
            }
        }
        return true;
    }
}
