package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.nio.BufferUnderflowException;
import java.util.Locale;
import java.util.function.Consumer;

/** Validators for the serialized values of the native types. */
final class ValueChecks {
    private ValueChecks() {}

    /**
     * Returns a validator that accepts only the given sizes, in bytes. {@code message} is a format string that receives
     * the actual size.
     */
    static Consumer<Bytes> sizeValidator(String message, int... allowed) {
        return value -> {
            for (int size : allowed) {
                if (size == value.size()) {
                    return;
                }
            }
            throw new InvalidValueException(String.format(Locale.ROOT, message, value.size()));
        };
    }

    static void checkAscii(Bytes value) {
        for (int i = 0; i < value.size(); i++) {
            if (value.at(i) < 0) {
                throw new InvalidValueException("Invalid byte for ascii: " + value.at(i));
            }
        }
    }

    static void checkUtf8(Bytes value) {
        boolean isAscii = true;
        for (int i = 0; i < value.size() && isAscii; i++) {
            isAscii = value.at(i) >= 0;
        }
        check(isAscii || isUtf8(value), "String didn't validate.");
    }

    private static boolean isUtf8(Bytes value) {
        try {
            ComparatorType.UTF8.validate(value);
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    static void checkDecimal(Bytes value) {
        check(
                value.isEmpty() || value.size() >= Integer.BYTES,
                "Expected 0 or at least 4 bytes (" + value.size() + ")");
        check(
                value.size() <= ValueText.MAX_NUMBER_BYTES,
                "A decimal must not be larger than " + ValueText.MAX_NUMBER_BYTES + " bytes");
        check(value.size() != Integer.BYTES, "Expected the digits of a decimal after its scale");
    }

    static void checkDuration(Bytes value) {
        check(value.size() >= 3, "Expected at least 3 bytes for a duration (" + value.size() + ")");
        try {
            var duration = DurationValue.of(value);
            boolean hasPositive = duration.months() > 0 || duration.days() > 0 || duration.nanos() > 0;
            boolean hasNegative = duration.months() < 0 || duration.days() < 0 || duration.nanos() < 0;
            check(
                    !hasPositive || !hasNegative,
                    "The duration months, days and nanoseconds must be all of the same sign (" + duration.months()
                            + ", " + duration.days() + ", " + duration.nanos() + ")");
        } catch (BufferUnderflowException e) {
            throw new InvalidValueException("Not enough bytes to read a duration", e);
        }
    }

    static void checkInet(Bytes value) {
        check(
                value.isEmpty() || value.size() == 4 || value.size() == 16,
                "Expected 4 or 16 byte inetaddress; got " + value);
    }

    static void checkTimeUuid(Bytes value) {
        sizeValidator("UUID should be 16 or 0 bytes (%d)", 16, 0).accept(value);
        // The high four bits of byte 6 hold the UUID version.
        check(value.isEmpty() || (value.at(6) & 0xF0) == 0x10, "Invalid version for TimeUUID type.");
    }

    static void check(boolean condition, String errorMessage) {
        if (!condition) {
            throw new InvalidValueException(errorMessage);
        }
    }
}
