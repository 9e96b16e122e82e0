package io.ringsim.ring;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;

/** Arithmetic for string and byte tokens, which are treated as the digits of a fraction, padded with zeros. */
final class Digits {
    private Digits() {}

    /** Returns the clockwise midpoint. The result has one extra digit if the distance is odd. */
    static int[] midpoint(int[] left, int[] right, int bitsPerDigit) {
        int length = Math.max(left.length, right.length);
        var start = toNumber(left, length, bitsPerDigit);
        var end = toNumber(right, length, bitsPerDigit);
        var sum = start.add(end);
        if (start.compareTo(end) >= 0) {
            sum = sum.add(BigInteger.ONE.shiftLeft(length * bitsPerDigit));
        }
        boolean isOdd = sum.testBit(0);
        var middle = sum.shiftRight(1);
        var digits = new int[isOdd ? length + 1 : length];
        var mask = BigInteger.ONE.shiftLeft(bitsPerDigit).subtract(BigInteger.ONE);
        for (int i = 0; i < length; i++) {
            digits[i] =
                    middle.shiftRight((length - 1 - i) * bitsPerDigit).and(mask).intValue();
        }
        if (isOdd) {
            digits[length] = 1 << (bitsPerDigit - 1);
        }
        return digits;
    }

    /** Returns the fraction of the token space from {@code left} clockwise to {@code right}. */
    static double fraction(int[] left, int[] right, int bitsPerDigit) {
        int length = Math.max(Math.max(left.length, right.length), 1);
        var ringSize = BigInteger.ONE.shiftLeft(length * bitsPerDigit);
        var distance = toNumber(right, length, bitsPerDigit).subtract(toNumber(left, length, bitsPerDigit));
        var width = distance.signum() > 0 ? distance : distance.add(ringSize);
        return new BigDecimal(width)
                .divide(new BigDecimal(ringSize), MathContext.DECIMAL64)
                .doubleValue();
    }

    /** Pads the digits with zeros to a length, and reads them as an integer. Each digit has {@code bitsPerDigit} bits. */
    private static BigInteger toNumber(int[] digits, int length, int bitsPerDigit) {
        var number = BigInteger.ZERO;
        for (int i = 0; i < length; i++) {
            number = number.shiftLeft(bitsPerDigit);
            if (i < digits.length) {
                number = number.add(BigInteger.valueOf(digits[i]));
            }
        }
        return number;
    }
}
