package io.ringsim.cql.term;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.type.DurationValue;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TimeText;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** Arithmetic and conversions on serialized numbers, dates and timestamps. */
final class Numbers {
    private static final List<SimpleType> FIXED_INTEGERS =
            List.of(SimpleType.TINYINT, SimpleType.SMALLINT, SimpleType.INT, SimpleType.BIGINT, SimpleType.COUNTER);

    /** All numeric types, in the order in which Cassandra lists its cast functions. */
    static final List<SimpleType> TYPES = List.of(
            SimpleType.FLOAT,
            SimpleType.COUNTER,
            SimpleType.SMALLINT,
            SimpleType.BIGINT,
            SimpleType.DOUBLE,
            SimpleType.VARINT,
            SimpleType.TINYINT,
            SimpleType.DECIMAL,
            SimpleType.INT);

    /** The precision to which decimal sums, differences and products are rounded. */
    private static final MathContext PRECISION = new MathContext(10_000);

    /**
     * The largest decimal exponent allowed in arithmetic. A few bytes can encode 1e1000000000, and adding 1 to that
     * number would take hours.
     */
    private static final int MAX_EXPONENT = 100_000;

    /** The most digits that a division may produce. Its time grows with their square. */
    private static final int MAX_QUOTIENT_DIGITS = 20_000;

    private static final int MIN_QUOTIENT_DIGITS = 32;
    private static final int MAX_QUOTIENT_SCALE = 1_000;

    private Numbers() {}

    static boolean isNumeric(SimpleType type) {
        return FIXED_INTEGERS.contains(type) || isArbitraryPrecision(type) || isFloating(type);
    }

    private static boolean isArbitraryPrecision(SimpleType type) {
        return type == SimpleType.VARINT || type == SimpleType.DECIMAL;
    }

    static boolean isFloating(SimpleType type) {
        return type == SimpleType.FLOAT || type == SimpleType.DOUBLE;
    }

    /** Returns the result type of an arithmetic operation on the two numeric types. */
    static SimpleType commonType(SimpleType left, SimpleType right) {
        if (isArbitraryPrecision(left) || isArbitraryPrecision(right)) {
            boolean isInteger = left != SimpleType.DECIMAL
                    && right != SimpleType.DECIMAL
                    && !isFloating(left)
                    && !isFloating(right);
            return isInteger ? SimpleType.VARINT : SimpleType.DECIMAL;
        } else if (isFloating(left) || isFloating(right)) {
            return fitsInFloat(left) && fitsInFloat(right) ? SimpleType.FLOAT : SimpleType.DOUBLE;
        }
        var larger = FIXED_INTEGERS.get(Math.max(FIXED_INTEGERS.indexOf(left), FIXED_INTEGERS.indexOf(right)));
        return larger == SimpleType.COUNTER ? SimpleType.BIGINT : larger;
    }

    private static boolean fitsInFloat(SimpleType type) {
        return type == SimpleType.FLOAT
                || (FIXED_INTEGERS.contains(type)
                        && FIXED_INTEGERS.indexOf(type) < FIXED_INTEGERS.indexOf(SimpleType.BIGINT));
    }

    /**
     * Applies an arithmetic operator to two numbers and returns the result as {@code type}. Floating-point results may
     * be NaN or infinite.
     */
    static Bytes calculate(
            char operator, SimpleType type, SimpleType leftType, Bytes left, SimpleType rightType, Bytes right) {
        return isFloating(type)
                ? serialize(type, calculateFloating(operator, doubleOf(leftType, left), doubleOf(rightType, right)))
                : calculate(operator, type, operand(type, leftType, left), operand(type, rightType, right));
    }

    /** Converts a number to another numeric type. Floating-point values are converted to integers as by a Java cast. */
    static Bytes cast(SimpleType from, Bytes value, SimpleType to) {
        if (isFloating(from) && to == SimpleType.DECIMAL) {
            checkFinite(doubleOf(from, value));
        }
        return isFloating(from) && to != SimpleType.DECIMAL
                ? serialize(to, doubleOf(from, value))
                : serialize(to, deserialize(from, value));
    }

    private static Bytes calculate(char operator, SimpleType type, BigDecimal left, BigDecimal right) {
        boolean isDecimal = type == SimpleType.DECIMAL;
        boolean isDivision = operator == '/' || operator == '%';
        if (isDivision && right.signum() == 0) {
            var message = isDecimal && operator == '%' ? "Division by zero" : "BigInteger divide by zero";
            throw new ArithmeticException(isArbitraryPrecision(type) ? message : "/ by zero");
        }
        long digits = (long) left.precision() + right.precision() + Math.abs(left.scale() - right.scale());
        if (isDivision && digits > MAX_QUOTIENT_DIGITS) {
            throw CqlError.unsupported("A division of numbers that span more than " + MAX_QUOTIENT_DIGITS + " digits");
        }
        var precision = isDecimal ? PRECISION : MathContext.UNLIMITED;
        return switch (operator) {
            case '+' -> serialize(type, left.add(right, precision));
            case '-' -> serialize(type, left.subtract(right, precision));
            case '*' -> serialize(type, left.multiply(right, precision));
            case '%' ->
                serialize(type, left.subtract(integralQuotient(left, right).multiply(right)));
            default -> serialize(type, isDecimal ? quotient(left, right) : integralQuotient(left, right));
        };
    }

    /** Divides two decimals, keeping at least 32 significant digits. */
    private static BigDecimal quotient(BigDecimal left, BigDecimal right) {
        int firstDigitPosition = left.precision() - left.scale() - right.precision() + right.scale();
        int scale = Math.max(
                Math.max(MIN_QUOTIENT_DIGITS, MIN_QUOTIENT_DIGITS - firstDigitPosition),
                Math.max(left.scale(), right.scale()));
        var quotient = left.divide(right, Math.min(scale, MAX_QUOTIENT_SCALE), RoundingMode.HALF_UP);
        return quotient.signum() == 0 ? BigDecimal.ZERO : quotient.setScale(minScale(quotient));
    }

    /** Returns the same as {@link BigDecimal#divideToIntegralValue}. */
    private static BigDecimal integralQuotient(BigDecimal left, BigDecimal right) {
        var quotient = left.divide(right, /* scale= */ 0, RoundingMode.DOWN);
        int scale = left.scale() - right.scale();
        return quotient.setScale(quotient.signum() == 0 ? scale : Math.max(scale, minScale(quotient)));
    }

    /** Returns the scale of a non-zero number without its trailing zeros. The JDK needs one division for each zero. */
    private static int minScale(BigDecimal number) {
        var digits = number.unscaledValue().toString();
        int end = digits.length();
        while (digits.charAt(end - 1) == '0') {
            end--;
        }
        return number.scale() - (digits.length() - end);
    }

    private static double calculateFloating(char operator, double left, double right) {
        return switch (operator) {
            case '+' -> left + right;
            case '-' -> left - right;
            case '*' -> left * right;
            case '%' -> left % right;
            default -> left / right;
        };
    }

    /** Deserializes a numeric value. */
    static BigDecimal deserialize(SimpleType type, Bytes value) {
        return switch (type) {
            case DECIMAL -> checkExponent(ValueText.decimalOf(checkSize(value)));
            case FLOAT -> new BigDecimal(Float.toString(Float.intBitsToFloat(ValueText.intOf(value))));
            case DOUBLE -> BigDecimal.valueOf(Double.longBitsToDouble(value.longAt(0)));
            default -> new BigDecimal(new BigInteger(checkSize(value).toArray()));
        };
    }

    /**
     * Converts an operand for a calculation with the given result type. In decimal arithmetic, fixed-size operands are
     * converted through {@code double}, so small integers get one decimal place.
     */
    private static BigDecimal operand(SimpleType result, SimpleType type, Bytes value) {
        return result == SimpleType.DECIMAL && !isArbitraryPrecision(type)
                ? decimalOf(doubleOf(type, value))
                : deserialize(type, value);
    }

    private static BigDecimal decimalOf(double number) {
        if (!Double.isFinite(number)) {
            throw new ArithmeticException(notFiniteMessage(number));
        }
        return BigDecimal.valueOf(number);
    }

    private static void checkFinite(double number) {
        if (!Double.isFinite(number)) {
            throw CqlError.invalid(notFiniteMessage(number));
        }
    }

    private static String notFiniteMessage(double number) {
        return (Double.isNaN(number) ? "A NaN" : "An infinite number") + " cannot be converted into a decimal";
    }

    /** Rejects a large operand or result. The deadline is checked between operations, so each must be short. */
    private static Bytes checkSize(Bytes number) {
        if (number.size() > ValueText.MAX_NUMBER_BYTES) {
            throw CqlError.unsupported(
                    "Arithmetic with a number of more than " + ValueText.MAX_NUMBER_BYTES + " bytes");
        }
        return number;
    }

    private static BigDecimal checkExponent(BigDecimal number) {
        if (Math.abs((long) number.scale()) > MAX_EXPONENT) {
            throw CqlError.unsupported("Arithmetic on a decimal with an exponent beyond " + MAX_EXPONENT);
        }
        return number;
    }

    static Bytes negate(SimpleType type, Bytes value) {
        return isFloating(type)
                ? serialize(type, -doubleOf(type, value))
                : serialize(type, deserialize(type, value).negate());
    }

    static Bytes absolute(SimpleType type, Bytes value) {
        return isFloating(type)
                ? serialize(type, Math.abs(doubleOf(type, value)))
                : serialize(type, deserialize(type, value).abs());
    }

    /** Rounds to the nearest integer. Floating-point values are rounded with {@code Math.round}. */
    static Bytes round(SimpleType type, Bytes value) {
        return switch (type) {
            case FLOAT -> serialize(type, (double) Math.round((float) doubleOf(type, value)));
            case DOUBLE -> serialize(type, (double) Math.round(doubleOf(type, value)));
            default -> serialize(type, deserialize(type, value).setScale(0, RoundingMode.HALF_UP));
        };
    }

    static double doubleOf(SimpleType type, Bytes value) {
        return switch (type) {
            case FLOAT -> Float.intBitsToFloat(ValueText.intOf(value));
            case DOUBLE -> Double.longBitsToDouble(value.longAt(0));
            default -> deserialize(type, value).doubleValue();
        };
    }

    /** Serializes a number as the given type. An integer that is too large for the type loses its high-order bits. */
    static Bytes serialize(SimpleType type, BigDecimal number) {
        return switch (type) {
            case DECIMAL -> checkSize(ValueText.ofDecimal(number));
            case VARINT -> checkSize(Bytes.wrap(number.toBigInteger().toByteArray()));
            case FLOAT, DOUBLE -> serialize(type, number.doubleValue());
            case TINYINT -> Bytes.of(number.toBigInteger().byteValue());
            case SMALLINT ->
                Bytes.of(
                        (byte) (number.toBigInteger().intValue() >> 8),
                        number.toBigInteger().byteValue());
            case INT -> ValueText.ofInt(number.toBigInteger().intValue());
            default -> Bytes.ofLong(number.toBigInteger().longValue());
        };
    }

    static Bytes serialize(SimpleType type, double number) {
        return switch (type) {
            case FLOAT -> ValueText.ofInt(Float.floatToIntBits((float) number));
            case DOUBLE -> Bytes.ofLong(Double.doubleToLongBits(number));
            case DECIMAL -> {
                checkFinite(number);
                yield serialize(type, BigDecimal.valueOf(number));
            }
            case TINYINT, SMALLINT, INT -> serialize(type, BigDecimal.valueOf((int) number));
            default -> serialize(type, BigDecimal.valueOf((long) number));
        };
    }

    /** Adds a duration to a date or timestamp. */
    static Bytes addDuration(SimpleType type, Bytes time, DurationValue duration) {
        var start = type == SimpleType.DATE
                ? LocalDate.ofEpochDay(TimeText.epochDay(ValueText.intOf(time))).atStartOfDay(ZoneOffset.UTC)
                : Instant.ofEpochMilli(time.longAt(0)).atZone(ZoneOffset.UTC);
        var end = start.plusMonths(duration.months()).plusDays(duration.days()).plusNanos(duration.nanos());
        return type == SimpleType.DATE
                ? ValueText.ofInt(TimeText.dateOf(end.toLocalDate().toEpochDay()))
                : Bytes.ofLong(end.toInstant().toEpochMilli());
    }
}
