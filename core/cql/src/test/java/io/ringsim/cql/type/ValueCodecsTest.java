package io.ringsim.cql.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.data.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueCodecsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            INT       | -2                       | fffffffe
            SMALLINT  | 258                      | 0102
            VARINT    | 128                      | 0080
            DECIMAL   | 1.50                     | 000000020096
            FLOAT     | 1.5                      | 3fc00000
            BOOLEAN   | true                     | 01
            DATE      | 1970-01-02               | 80000001
            TIME      | 00:00:01.000000001       | 000000003b9aca01
            TIMESTAMP | 1970-01-01 00:00:01.000Z | 00000000000003e8
            DURATION  | -1y2d3ns                 | 170305
            INET      | 10.0.0.255               | 0a0000ff
            INET      | 0:0:0:0:0:0:0:1          | 00000000000000000000000000000001
            """)
    void aLiteralHasTheBytesOfTheNativeProtocolAndPrintsAsWritten(SimpleType type, String text, String hex) {
        assertThat(ValueText.parse(type, text)).isEqualTo(Bytes.hex(hex));
        assertThat(ValueText.print(type, Bytes.hex(hex))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            TINYINT   | 128
            VARINT    | 1.5
            BLOB      | 0xf
            DATE      | 2021-02-30
            TIME      | 24:00:00
            TIMESTAMP | 2020-01-01 Nowhere
            DURATION  | 1h1d
            DURATION  | Pxyz
            DURATION  | P1.5D
            DURATION  | P1H
            DURATION  | P1W2D
            DURATION  | 99999999999999999999h
            INET      | 1.2.3.256
            INET      | localhost
            TIMEUUID  | 00000000-0000-4000-8000-000000000000
            """)
    void rejectsALiteralOutsideItsType(SimpleType type, String text) {
        assertThatThrownBy(() -> ValueText.parse(type, text)).isInstanceOf(InvalidValueException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "INT, 01",
        "TEXT, c328",
        "ASCII, 80",
        "DECIMAL, 00000001",
        "DURATION, 020100",
        "DURATION, 0202ff",
        "INET, 0102"
    })
    void rejectsBytesThatAreInvalidForTheType(SimpleType type, String hex) {
        assertThatThrownBy(() -> type.validate(Bytes.hex(hex))).isInstanceOf(InvalidValueException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"00", "ffffffff", "7fffffff", "000000017fffffff", "0000000000", "000000010000000100"})
    void rejectsAMalformedCollection(String hex) {
        assertThatThrownBy(() -> new ListType(SimpleType.INT, false).validate(Bytes.hex(hex)))
                .isInstanceOf(InvalidValueException.class);
    }

    @Test
    void aSetIsSortedByItsElementTypeWithoutDuplicates() {
        var one = ValueText.ofInt(1);
        var negative = ValueText.ofInt(-1);

        var sorted = new SetType(SimpleType.INT, true)
                .sortCollections(Elements.serializeCollection(List.of(one, negative, one), 1), new StatementBudget());

        assertThat(Elements.deserializeCollection(sorted, 1)).containsExactly(negative, one);
    }
}
