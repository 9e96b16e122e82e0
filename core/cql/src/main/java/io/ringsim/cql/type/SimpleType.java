package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** The native CQL types, which have no elements or fields. */
@SuppressWarnings("ImmutableEnumChecker") // the comparators and validators are stateless
public enum SimpleType implements CqlType {
    ASCII(ComparatorType.ASCII, ValueChecks::checkAscii),
    BIGINT(ComparatorType.LONG, ValueChecks.sizeValidator("Expected 8 or 0 byte long (%d)", 8, 0)),
    BLOB(ComparatorType.BYTES, any -> {}),
    BOOLEAN(ComparatorType.BOOLEAN, ValueChecks.sizeValidator("Expected 1 or 0 byte value (%d)", 1, 0)),
    /** A 64-bit counter, which can only be incremented or decremented. */
    COUNTER(ComparatorType.LONG, ValueChecks.sizeValidator("Expected 8 or 0 byte long (%d)", 8, 0)),
    /** A date, stored as an unsigned 32-bit number of days in which 2^31 is 1970-01-01. */
    DATE(ComparatorType.DATE, ValueChecks.sizeValidator("Expected 4 byte long for date (%d)", 4)),
    /** A decimal, stored as a four-byte scale followed by the unscaled value as a varint. */
    DECIMAL(ComparatorType.DECIMAL, ValueChecks::checkDecimal),
    DOUBLE(ComparatorType.DOUBLE, ValueChecks.sizeValidator("Expected 8 or 0 byte value for a double (%d)", 8, 0)),
    /**
     * A duration, stored as three variable-length integers: months, days and nanoseconds. Durations have no ordering.
     */
    DURATION(ComparatorType.DURATION, ValueChecks::checkDuration),
    FLOAT(ComparatorType.FLOAT, ValueChecks.sizeValidator("Expected 4 or 0 byte value for a float (%d)", 4, 0)),
    INET(ComparatorType.INET, ValueChecks::checkInet),
    INT(ComparatorType.INT32, ValueChecks.sizeValidator("Expected 4 or 0 byte int (%d)", 4, 0)),
    SMALLINT(ComparatorType.SHORT, ValueChecks.sizeValidator("Expected 2 bytes for a smallint (%d)", 2)),
    TEXT(ComparatorType.UTF8, ValueChecks::checkUtf8),
    /** A time of day, stored as nanoseconds since midnight. */
    TIME(ComparatorType.TIME, ValueChecks.sizeValidator("Expected 8 byte long for time (%d)", 8)),
    /** An instant, stored as milliseconds since the Unix epoch. */
    TIMESTAMP(ComparatorType.TIMESTAMP, ValueChecks.sizeValidator("Expected 8 or 0 byte long for date (%d)", 8, 0)),
    /** A version 1 UUID, ordered by its timestamp. */
    TIMEUUID(ComparatorType.TIME_UUID, ValueChecks::checkTimeUuid),
    TINYINT(ComparatorType.BYTE, ValueChecks.sizeValidator("Expected 1 byte for a tinyint (%d)", 1)),
    UUID(ComparatorType.UUID, ValueChecks.sizeValidator("UUID should be 16 or 0 bytes (%d)", 16, 0)),
    VARINT(ComparatorType.INTEGER, any -> {});

    private final ComparatorType order;
    private final Consumer<Bytes> validator;
    private final String cqlName;

    SimpleType(ComparatorType order, Consumer<Bytes> validator) {
        this.order = order;
        this.validator = validator;
        this.cqlName = name().toLowerCase(Locale.ROOT);
    }

    /** Looks up a type by its CQL name. {@code varchar} is an alias for {@code text}. */
    public static Optional<SimpleType> findByName(String name) {
        var lowerCaseName = name.toLowerCase(Locale.ROOT);
        return lowerCaseName.equals("varchar")
                ? Optional.of(TEXT)
                : Arrays.stream(values())
                        .filter(type -> type.cqlName.equals(lowerCaseName))
                        .findFirst();
    }

    /** Looks up a type by the name of its Cassandra class, such as {@code UTF8Type}, without the package. */
    static Optional<SimpleType> ofClass(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "AsciiType" -> ASCII;
                    case "BooleanType" -> BOOLEAN;
                    case "BytesType" -> BLOB;
                    case "ByteType" -> TINYINT;
                    case "CounterColumnType" -> COUNTER;
                    case "DecimalType" -> DECIMAL;
                    case "DoubleType" -> DOUBLE;
                    case "DurationType" -> DURATION;
                    case "FloatType" -> FLOAT;
                    case "InetAddressType" -> INET;
                    case "Int32Type" -> INT;
                    case "IntegerType" -> VARINT;
                    case "LongType" -> BIGINT;
                    case "ShortType" -> SMALLINT;
                    case "SimpleDateType" -> DATE;
                    case "TimeType" -> TIME;
                    case "TimeUUIDType" -> TIMEUUID;
                    case "TimestampType", "DateType" -> TIMESTAMP;
                    case "UTF8Type" -> TEXT;
                    case "UUIDType" -> UUID;
                    default -> null;
                });
    }

    @Override
    public ComparatorType order() {
        return order;
    }

    @Override
    public void validate(Bytes value) {
        validator.accept(value);
    }

    @Override
    public String toString() {
        return cqlName;
    }

    @Override
    public List<CqlType> parts() {
        return List.of();
    }
}
