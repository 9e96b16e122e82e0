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
            hasSize(8),
            SingleValueText::printNumber,
            text -> SingleValueText.parseNumber(text, 8)),
    INT32(
            "Int32Type",
            ValueComparators.SIGNED,
            hasSize(4),
            SingleValueText::printNumber,
            text -> SingleValueText.parseNumber(text, 4)),
    SHORT(
            "ShortType",
            ValueComparators.SIGNED,
            hasSize(2),
            SingleValueText::printNumber,
            text -> SingleValueText.parseNumber(text, 2)),
    BYTE(
            "ByteType",
            ValueComparators.SIGNED,
            hasSize(1),
            SingleValueText::printNumber,
            text -> SingleValueText.parseNumber(text, 1)),
    INTEGER(
            "IntegerType",
            ValueComparators.BY_VARINT,
            any -> true,
            SingleValueText::printInteger,
            SingleValueText::parseInteger),
    DECIMAL(
            "DecimalType",
            ValueComparators.BY_DECIMAL,
            value -> value.size() != 4,
            SingleValueText::printDecimal,
            SingleValueText::parseDecimal),
    FLOAT(
            "FloatType",
            ValueComparators.BY_FLOAT,
            hasSize(4),
            SingleValueText::printFloating,
            text -> SingleValueText.parseFloating(text, 4)),
    DOUBLE(
            "DoubleType",
            ValueComparators.BY_DOUBLE,
            hasSize(8),
            SingleValueText::printFloating,
            text -> SingleValueText.parseFloating(text, 8)),
    BOOLEAN(
            "BooleanType",
            ValueComparators.BY_BOOLEAN,
            hasSize(1),
            SingleValueText::printBoolean,
            SingleValueText::parseBoolean),
    TIMESTAMP(
            "TimestampType",
            ValueComparators.SIGNED,
            hasSize(8),
            SingleValueText::printTimestamp,
            SingleValueText::parseTimestamp),
    DATE(
            "SimpleDateType",
            ValueComparators.UNSIGNED,
            hasSize(4),
            SingleValueText::printDate,
            SingleValueText::parseDate),
    TIME("TimeType", ValueComparators.UNSIGNED, hasSize(8), SingleValueText::printTime, SingleValueText::parseTime),
    LEXICAL_UUID(
            "LexicalUUIDType",
            ValueComparators.BY_LEXICAL_UUID,
            hasSize(16),
            SingleValueText::printUuid,
            SingleValueText::parseUuid),
    TIME_UUID(
            "TimeUUIDType",
            ValueComparators.BY_TIME,
            SingleValueType::isTimeUuid,
            SingleValueText::printUuid,
            SingleValueText::parseUuid),
    UUID("UUIDType", ValueComparators.BY_VERSION, hasSize(16), SingleValueText::printUuid, SingleValueText::parseUuid),
    INET(
            "InetAddressType",
            ValueComparators.UNSIGNED,
            hasSize(4).or(hasSize(16)),
            SingleValueText::printAddress,
            SingleValueText::parseAddress),
    DURATION("DurationType", ValueComparators.UNSIGNED, any -> true, Bytes::toHex, Bytes::hex);

    private final String className;
    private final Comparator<Bytes> order;

    /** Whether values sort as unsigned bytes, so that embedded values can be compared without a copy. */
    private final boolean isUnsigned;

    private final Predicate<Bytes> isValid;
    private final Function<Bytes, String> printer;
    private final Function<String, Bytes> parser;

    SingleValueType(
            String className,
            Comparator<Bytes> order,
            Predicate<Bytes> isValid,
            Function<Bytes, String> printer,
            Function<String, Bytes> parser) {
        this.className = className;
        this.order = order;
        this.isUnsigned = order.equals(ValueComparators.UNSIGNED);
        this.isValid = isValid;
        this.printer = printer;
        this.parser = parser;
    }

    private static Predicate<Bytes> hasSize(int size) {
        return value -> value.size() == size || value.isEmpty();
    }

    private static boolean isTimeUuid(Bytes value) {
        return value.isEmpty() || (value.size() == 16 && ValueComparators.uuidVersion(value) == 1);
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
        return value.isEmpty() ? "" : printer.apply(value);
    }

    @Override
    public Bytes parse(String text) {
        try {
            var value = text.isEmpty() ? Bytes.EMPTY : parser.apply(text);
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
