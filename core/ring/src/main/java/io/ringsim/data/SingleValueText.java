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
import java.util.stream.IntStream;

/** Converts non-empty serialized values to and from text. */
final class SingleValueText {
    private static final long EPOCH_DAY = 1L << 31;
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

    static String number(Bytes value) {
        return Long.toString(ValueComparators.number(value));
    }

    static Bytes number(String text, int size) {
        long number = Long.parseLong(text);
        int unused = Long.SIZE - size * Byte.SIZE;
        if (number << unused >> unused != number) {
            throw new IllegalArgumentException(text + " does not fit in " + size + " bytes");
        }
        return sized(number, size);
    }

    private static Bytes sized(long number, int size) {
        return Bytes.ofLong(number).slice(Long.BYTES - size, size);
    }

    static String integer(Bytes value) {
        return ValueComparators.integer(value).toString();
    }

    static Bytes integer(String text) {
        return Bytes.wrap(new BigInteger(text).toByteArray());
    }

    static String decimal(Bytes value) {
        return ValueComparators.decimal(value).toString();
    }

    static Bytes decimal(String text) {
        var decimal = new BigDecimal(text);
        var digits = decimal.unscaledValue().toByteArray();
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + digits.length)
                .putInt(decimal.scale())
                .put(digits)
                .array());
    }

    static String floating(Bytes value) {
        long bits = ValueComparators.number(value);
        return value.size() == Float.BYTES
                ? Float.toString(Float.intBitsToFloat((int) bits))
                : Double.toString(Double.longBitsToDouble(bits));
    }

    static Bytes floating(String text, int size) {
        return size == Float.BYTES
                ? sized(Float.floatToIntBits(Float.parseFloat(text)), size)
                : Bytes.ofLong(Double.doubleToLongBits(Double.parseDouble(text)));
    }

    static String bool(Bytes value) {
        return Boolean.toString(value.at(0) != 0);
    }

    static Bytes bool(String text) {
        return switch (text) {
            case "true" -> Bytes.of((byte) 1);
            case "false" -> Bytes.of((byte) 0);
            default -> throw new IllegalArgumentException(text + " is neither true nor false");
        };
    }

    static String timestamp(Bytes value) {
        return Instant.ofEpochMilli(ValueComparators.number(value)).toString();
    }

    static Bytes timestamp(String text) {
        return Bytes.ofLong(parseTemporal(() -> Instant.parse(text).toEpochMilli()));
    }

    static String date(Bytes value) {
        return LocalDate.ofEpochDay((ValueComparators.number(value) & 0xFFFF_FFFFL) - EPOCH_DAY)
                .toString();
    }

    static Bytes date(String text) {
        return sized(parseTemporal(() -> LocalDate.parse(text).toEpochDay()) + EPOCH_DAY, Integer.BYTES);
    }

    static String time(Bytes value) {
        return LocalTime.ofNanoOfDay(ValueComparators.number(value)).toString();
    }

    static Bytes time(String text) {
        return Bytes.ofLong(parseTemporal(() -> LocalTime.parse(text).toNanoOfDay()));
    }

    private static long parseTemporal(Supplier<Long> read) {
        try {
            return read.get();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static String uuid(Bytes value) {
        return new UUID(value.longAt(0), value.longAt(Long.BYTES)).toString();
    }

    static Bytes uuid(String text) {
        var uuid = UUID.fromString(text);
        return Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array());
    }

    static String address(Bytes value) {
        try {
            return InetAddress.getByAddress(value.toArray()).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Parses a numeric IP address. Host names are rejected, to avoid a DNS lookup. */
    static Bytes address(String text) {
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
        return IntStream.range(0, parts.length)
                .allMatch(i ->
                        Long.parseLong(parts[i]) < 1L << (i == parts.length - 1 ? Byte.SIZE * (4 - i) : Byte.SIZE));
    }
}
