package io.ringsim.nodetool;

import java.math.BigDecimal;
import java.util.OptionalLong;

/**
 * Parses sizes in nodetool's format: {@code 30.9 KiB}, {@code 512 bytes}, {@code 1.2 TB}. All units are powers of 1024.
 */
final class LoadSize {
    private static final String PREFIXES = "KMGTP";
    /** The longest number that is converted without {@link BigDecimal}. Six digits times 1 TiB fit in a {@code long}. */
    private static final int MAX_FAST_LENGTH = 6;

    private static final int MAX_NUMBER_LENGTH = 18;
    private static final long MAX_FAST_UNIT_BYTES = 1L << 40;
    private static final long[] POWERS_OF_TEN = {1, 10, 100, 1_000, 10_000, 100_000, 1_000_000};

    private LoadSize() {}

    /** Returns the number of bytes in a unit, or 0 if the text is not a unit. */
    static long unitBytes(String unit) {
        if (unit.equals("bytes") || unit.equals("byte") || unit.equals("B")) {
            return 1;
        }
        boolean hasUnitSuffix =
                (unit.length() == 2 && unit.endsWith("B")) || (unit.length() == 3 && unit.endsWith("iB"));
        if (!hasUnitSuffix) {
            return 0;
        }
        int prefix = PREFIXES.indexOf(Character.toUpperCase(unit.charAt(0)));
        return prefix < 0 ? 0 : 1L << (10 * (prefix + 1));
    }

    /** Parses a number with an optional unit. */
    static OptionalLong bytes(String text) {
        String unit = text.replaceFirst("^[\\d.,]*", "");
        return bytes(text.substring(0, text.length() - unit.length()), unit.isBlank() ? "B" : unit.strip());
    }

    static OptionalLong bytes(String number, String unit) {
        long factor = unitBytes(unit);
        if (factor == 0 || !isDecimal(number)) {
            return OptionalLong.empty();
        }
        int point = Math.max(number.indexOf('.'), number.indexOf(','));
        if (number.length() <= MAX_FAST_LENGTH && factor <= MAX_FAST_UNIT_BYTES) {
            long digits = Long.parseLong(point < 0 ? number : number.substring(0, point) + number.substring(point + 1));
            return OptionalLong.of(digits * factor / POWERS_OF_TEN[point < 0 ? 0 : number.length() - point - 1]);
        }
        BigDecimal bytes = new BigDecimal(number.replace(',', '.')).multiply(BigDecimal.valueOf(factor));
        boolean fitsInLong = bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0;
        return fitsInLong ? OptionalLong.of(bytes.longValue()) : OptionalLong.empty();
    }

    /** Returns whether the text consists of digits with at most one decimal point or comma. */
    static boolean isDecimal(String text) {
        int points = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '.' || c == ',') {
                points++;
            } else if (c < '0' || c > '9') {
                return false;
            }
        }
        return points <= 1 && text.length() > points && text.length() <= MAX_NUMBER_LENGTH;
    }
}
