package io.ringsim.data;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The scalar types, each with its Cassandra class name, comparator and text form. */
@SuppressWarnings("ImmutableEnumChecker") // the functions are stateless
enum SingleValueType implements ComparatorType {
    BYTES("BytesType", ValueComparators.UNSIGNED, any -> true, Bytes::toHex, Bytes::hex),
    ASCII("AsciiType", ValueComparators.UNSIGNED, SingleValueText::isAscii, Bytes::toUtf8, Bytes::utf8),
    UTF8("UTF8Type", ValueComparators.UNSIGNED, SingleValueText::isUtf8, Bytes::toUtf8, Bytes::utf8),
    LONG(
            "LongType",
            ValueComparators.SIGNED,
            sized(8),
            SingleValueText::number,
            text -> SingleValueText.number(text, 8)),
    INT32(
            "Int32Type",
            ValueComparators.SIGNED,
            sized(4),
            SingleValueText::number,
            text -> SingleValueText.number(text, 4)),
    SHORT(
            "ShortType",
            ValueComparators.SIGNED,
            sized(2),
            SingleValueText::number,
            text -> SingleValueText.number(text, 2)),
    BYTE(
            "ByteType",
            ValueComparators.SIGNED,
            sized(1),
            SingleValueText::number,
            text -> SingleValueText.number(text, 1)),
    INTEGER("IntegerType", ValueComparators.BY_VARINT, any -> true, SingleValueText::integer, SingleValueText::integer),
    DECIMAL(
            "DecimalType",
            ValueComparators.BY_DECIMAL,
            value -> value.size() != 4,
            SingleValueText::decimal,
            SingleValueText::decimal),
    FLOAT(
            "FloatType",
            ValueComparators.BY_FLOAT,
            sized(4),
            SingleValueText::floating,
            text -> SingleValueText.floating(text, 4)),
    DOUBLE(
            "DoubleType",
            ValueComparators.BY_DOUBLE,
            sized(8),
            SingleValueText::floating,
            text -> SingleValueText.floating(text, 8)),
    BOOLEAN("BooleanType", ValueComparators.BY_BOOLEAN, sized(1), SingleValueText::bool, SingleValueText::bool),
    TIMESTAMP(
            "TimestampType", ValueComparators.SIGNED, sized(8), SingleValueText::timestamp, SingleValueText::timestamp),
    DATE("SimpleDateType", ValueComparators.UNSIGNED, sized(4), SingleValueText::date, SingleValueText::date),
    TIME("TimeType", ValueComparators.UNSIGNED, sized(8), SingleValueText::time, SingleValueText::time),
    LEXICAL_UUID(
            "LexicalUUIDType",
            ValueComparators.BY_LEXICAL_UUID,
            sized(16),
            SingleValueText::uuid,
            SingleValueText::uuid),
    TIME_UUID(
            "TimeUUIDType",
            ValueComparators.BY_TIME,
            SingleValueType::isTimeUuid,
            SingleValueText::uuid,
            SingleValueText::uuid),
    UUID("UUIDType", ValueComparators.BY_VERSION, sized(16), SingleValueText::uuid, SingleValueText::uuid),
    INET(
            "InetAddressType",
            ValueComparators.UNSIGNED,
            sized(4).or(sized(16)),
            SingleValueText::address,
            SingleValueText::address),
    DURATION("DurationType", ValueComparators.UNSIGNED, any -> true, Bytes::toHex, Bytes::hex);

    private final String className;
    private final Comparator<Bytes> order;
    private final boolean isUnsigned;
    private final Predicate<Bytes> isValid;
    private final Function<Bytes, String> print;
    private final Function<String, Bytes> read;

    SingleValueType(
            String className,
            Comparator<Bytes> order,
            Predicate<Bytes> isValid,
            Function<Bytes, String> print,
            Function<String, Bytes> read) {
        this.className = className;
        this.order = order;
        this.isUnsigned = order.equals(ValueComparators.UNSIGNED);
        this.isValid = isValid;
        this.print = print;
        this.read = read;
    }

    private static Predicate<Bytes> sized(int size) {
        return value -> value.size() == size || value.isEmpty();
    }

    private static boolean isTimeUuid(Bytes value) {
        return value.isEmpty() || (value.size() == 16 && (value.at(6) & 0xF0) == 0x10);
    }

    static Optional<ComparatorType> ofClass(String simpleName) {
        return Arrays.stream(values())
                .filter(type -> type.className.equals(simpleName))
                .<ComparatorType>map(type -> type)
                .findFirst();
    }

    static List<String> names() {
        return Arrays.stream(values()).map(SingleValueType::className).toList();
    }

    @Override
    public int compare(Bytes left, Bytes right) {
        return isUnsigned ? left.compareTo(right) : order.compare(left, right);
    }

    @Override
    public int compareParts(Bytes left, int leftFrom, int leftSize, Bytes right, int rightFrom, int rightSize) {
        return isUnsigned
                ? left.compareParts(leftFrom, leftSize, right, rightFrom, rightSize)
                : order.compare(left.slice(leftFrom, leftSize), right.slice(rightFrom, rightSize));
    }

    @Override
    public String className() {
        return className;
    }

    @Override
    public String print(Bytes value) {
        return value.isEmpty() ? "" : print.apply(value);
    }

    @Override
    public Bytes parse(String text) {
        try {
            var value = text.isEmpty() ? Bytes.EMPTY : read.apply(text);
            validate(value);
            return value;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid " + className, e);
        }
    }

    @Override
    public void validate(Bytes value) {
        if (!isValid.test(value)) {
            throw new IllegalArgumentException(value + " is not a valid " + className);
        }
    }

    @Override
    public ComparatorType descending() {
        return new ReversedType(this);
    }
}
