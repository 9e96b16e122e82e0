package io.ringsim.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparatorTypeTest {
    private static final CompositeType COMPOSITE =
            new CompositeType(List.of(ComparatorType.INT32, ComparatorType.UTF8.descending(), ComparatorType.DECIMAL));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Int32Type         | -2147483648 | -1 | 0 | 7
        ShortType         | -300 | -1 | 0 | 300
        ByteType          | -128 | -1 | 0 | 127
        IntegerType       | -123456789012345678901234567890 | -1 | 0 | 99999999999999999999
        DecimalType       | -1.5 | 0.1 | 0.12 | 1E+3
        FloatType         | -1.5 | -0.0 | 0.0 | Infinity
        DoubleType        | -1.0E300 | 0.1 | 1.0E300 | NaN
        BooleanType       | false | false | true | true
        TimestampType     | 1969-12-31T23:59:59.999Z | 1970-01-01T00:00:00Z | 2024-02-29T12:00:00Z | 2024-03-01T00:00:00Z
        SimpleDateType    | -0005-01-01 | 1969-12-31 | 1970-01-01 | 2024-02-29
        TimeType          | 00:00 | 00:00:00.000000001 | 12:00 | 23:59:59.999999999
        UUIDType          | 00000001-0000-1000-8000-000000000000 | 00000000-0001-1000-8000-000000000000 | 00000000-0000-4000-8000-000000000000 | ffffffff-0000-4000-8000-000000000000
        InetAddressType   | 10.0.0.1 | 127.0.0.1 | 192.168.0.1 | 255.255.255.255
        """)
    void valuesSortByTypeAndRoundTripThroughText(String name, String a, String b, String c, String d) {
        var type = ComparatorType.forClassName(name);
        var sorted = List.of(a, b, c, d);

        for (int i = 0; i < sorted.size(); i++) {
            assertThat(type.print(type.parse(sorted.get(i)))).isEqualTo(sorted.get(i));
            assertThat(type.compare(Bytes.EMPTY, type.parse(sorted.get(i)))).isNegative();
            for (int j = i + 1; j < sorted.size(); j++) {
                int order = type.compare(type.parse(sorted.get(i)), type.parse(sorted.get(j)));
                assertThat(order).isLessThanOrEqualTo(sorted.get(i).equals(sorted.get(j)) ? 0 : -1);
                assertThat(type.descending().compare(type.parse(sorted.get(j)), type.parse(sorted.get(i))))
                        .isEqualTo(order);
            }
        }
    }

    @Test
    void anOutOfRangeNumberIsRejected() {
        assertThatThrownBy(() -> ComparatorType.BYTE.parse("128")).hasMessageContaining("ByteType");
        assertThatThrownBy(() -> ComparatorType.INET.parse("localhost")).hasMessageContaining("InetAddressType");
    }

    @Test
    void typeNamesRoundTrip() {
        var types = List.of(
                COMPOSITE,
                new CompositeType(List.of()),
                ComparatorType.tuple(List.of(ComparatorType.INT32, ComparatorType.list(ComparatorType.UTF8))),
                ComparatorType.map(ComparatorType.UTF8, ComparatorType.set(ComparatorType.UUID)));

        for (var type : types) {
            assertThat(ComparatorType.forClassName(type.className())).isEqualTo(type);
        }
        assertThatThrownBy(() -> ComparatorType.forClassName("CompositeType(Int32Type"))
                .hasMessageContaining("unclosed parenthesis");
        assertThatThrownBy(() -> ComparatorType.forClassName("BagType(Int32Type)"))
                .hasMessageContaining("BagType");
        assertThatThrownBy(() -> ComparatorType.forClassName("ListType(Int32Type))"))
                .hasMessageContaining("is unexpected");
        assertThatThrownBy(() -> ComparatorType.forClassName("ListType(".repeat(10_000)))
                .hasMessageContaining("nested too deeply");
    }

    @Test
    void theNameOfADeeplyNestedClusteringTypeCanBeReadBack() {
        var nested = ComparatorType.INT32;
        for (int level = 0; level < 62; level++) {
            nested = ComparatorType.list(nested);
        }
        var comparator = new CompositeType(List.of(nested.descending()));

        assertThat(ComparatorType.forClassName(comparator.className()).className())
                .isEqualTo(comparator.className());
    }

    @Test
    void aHostNameOfHexadecimalDigitsIsNoAddress() {
        assertThatThrownBy(() -> ComparatorType.INET.parse("cafe.de"))
                .hasRootCauseMessage("cafe.de is not a numeric IP address");
    }

    @Test
    void compositeNamesOrderByTheirFirstValueThatDiffers() {
        var random = Randomness.of(1);
        for (int i = 0; i < 20_000; i++) {
            var left = values(random);
            var right = values(random);
            int expected = 0;
            for (int part = 0; part < 3 && expected == 0; part++) {
                expected = COMPOSITE.parts().get(part).compare(left.get(part), right.get(part));
            }

            assertThat(Integer.signum(COMPOSITE.compare(CompositeType.of(left), CompositeType.of(right))))
                    .as("%s and %s", left, right)
                    .isEqualTo(Integer.signum(expected));
            assertThat(CompositeType.split(CompositeType.of(left))).isEqualTo(left);
            var name = CompositeType.of(left);
            assertThat(COMPOSITE.parse(COMPOSITE.print(name))).isEqualTo(name);
        }
    }

    @ParameterizedTest
    @CsvSource({"00", "0001", "000161", "0001610000"})
    void aTruncatedCompositeIsRejected(String hex) {
        assertThatThrownBy(() -> CompositeType.split(Bytes.hex(hex)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("is truncated");
    }

    @Test
    void aPrefixSliceContainsTheRowsThatStartWithIt() {
        var random = Randomness.of(2);
        for (int i = 0; i < 20_000; i++) {
            var row = values(random);
            var other = values(random);
            var prefix = other.subList(0, random.nextInt(4));
            boolean begins = true;
            for (int part = 0; part < prefix.size(); part++) {
                begins &= COMPOSITE.parts().get(part).compare(prefix.get(part), row.get(part)) == 0;
            }

            assertThat(isIn(CompositeType.startingWith(prefix), row)).isEqualTo(begins);
        }
    }

    @Test
    void aRangeOfValuesIsTheSameRowsInEitherOrder() {
        var ascending = new CompositeType(List.of(ComparatorType.INT32));
        var descending = new CompositeType(List.of(ComparatorType.INT32.descending()));
        var from2 = Optional.of(new CompositeType.Bound(number(2), true));
        var before4 = Optional.of(new CompositeType.Bound(number(4), false));

        for (var type : List.of(ascending, descending)) {
            var slice = type.between(List.of(), from2, before4).orElseThrow();
            var found = new ArrayList<Integer>();
            for (int i = 0; i < 6; i++) {
                var position = Position.of(CompositeType.of(List.of(number(i))));
                if (slice.from().compareTo(position, type) < 0 && position.compareTo(slice.to(), type) < 0) {
                    found.add(i);
                }
            }
            assertThat(found).containsExactly(2, 3);
            assertThat(type.between(List.of(), before4, from2)).isEmpty();
        }
    }

    @Test
    void frozenCollectionsOrderByTheirElements() {
        var list = ComparatorType.list(ComparatorType.INT32);
        var tuple = ComparatorType.tuple(List.of(ComparatorType.INT32, ComparatorType.UTF8));
        var one = Bytes.hex("00000001" + "00000004" + "ffffffff");
        var two = Bytes.hex("00000002" + "00000004" + "ffffffff" + "00000004" + "00000001");
        var older = Bytes.hex("00000004" + "00000001");
        var withNull = Bytes.hex("00000004" + "00000001" + "ffffffff");
        var withText = Bytes.hex("00000004" + "00000001" + "00000001" + "61");

        assertThat(list.compare(one, two)).isNegative();
        assertThat(list.print(two)).isEqualTo("[-1, 1]");
        assertThat(tuple.compare(older, withNull)).isZero();
        assertThat(tuple.compare(withNull, withText)).isNegative();
        assertThat(tuple.print(withText)).isEqualTo("(1, a)");
        assertThatThrownBy(() -> list.validate(Bytes.hex("00000002" + "00000004" + "ffffffff")))
                .hasMessageContaining("ListType");
    }

    private static boolean isIn(Slice slice, List<Bytes> row) {
        var position = Position.of(CompositeType.of(row));
        return slice.from().compareTo(position, COMPOSITE) < 0 && position.compareTo(slice.to(), COMPOSITE) < 0;
    }

    private static List<Bytes> values(Randomness random) {
        return List.of(
                number(random.nextInt(3) - 1),
                Bytes.utf8(List.of("", "a", "a:b", "b\\", "ab").get(random.nextInt(5))),
                ComparatorType.DECIMAL.parse(List.of("1.0", "1.00", "2", "-1").get(random.nextInt(4))));
    }

    private static Bytes number(int value) {
        return ComparatorType.INT32.parse(Integer.toString(value));
    }
}
