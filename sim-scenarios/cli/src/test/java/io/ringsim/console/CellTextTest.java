package io.ringsim.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.DataTypes;
import com.datastax.oss.driver.api.core.type.codec.registry.CodecRegistry;
import com.datastax.oss.driver.internal.core.type.UserDefinedTypeBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class CellTextTest {
    private static final String UUID = "123e4567-e89b-12d3-a456-426614174000";

    static List<Arguments> values() {
        var address = new UserDefinedTypeBuilder("shop", "address")
                .withField("city", DataTypes.TEXT)
                .withField("zip", DataTypes.INT)
                .build();
        return List.of(
                arguments(DataTypes.INET, "'127.0.0.1'", "127.0.0.1"),
                arguments(DataTypes.INET, "'::1'", "::1"),
                arguments(DataTypes.INET, "'::'", "::"),
                arguments(DataTypes.INET, "'10:0:0:1:0:0:0:a0'", "10:0:0:1::a0"),
                arguments(DataTypes.TEXT, "'it''s\n\t\\\033'", "it's\\n\\t\\\\\\x1b"),
                arguments(DataTypes.UUID, UUID, UUID),
                arguments(DataTypes.TIMESTAMP, "1500", "1970-01-01 00:00:01.500000+0000"),
                arguments(DataTypes.DATE, "'2026-02-03'", "2026-02-03"),
                arguments(DataTypes.TIME, "'08:12:00'", "08:12:00.000000000"),
                arguments(DataTypes.BLOB, "0x00FF", "0x00ff"),
                arguments(DataTypes.BLOB, "0x", "0x"),
                arguments(DataTypes.BOOLEAN, "true", "True"),
                arguments(DataTypes.DURATION, "14mo90m", "1y2mo1h30m"),
                arguments(DataTypes.listOf(DataTypes.INET), "['10.0.0.1','::1']", "['10.0.0.1', '::1']"),
                arguments(DataTypes.setOf(DataTypes.TEXT), "{'a','it''s'}", "{'a', 'it''s'}"),
                arguments(
                        DataTypes.mapOf(DataTypes.TIMESTAMP, DataTypes.BOOLEAN),
                        "{0:false}",
                        "{'1970-01-01 00:00:00.000000+0000': False}"),
                arguments(DataTypes.tupleOf(DataTypes.INT, DataTypes.TEXT), "(1,NULL)", "(1, null)"),
                arguments(address, "{city:'Oslo',zip:150}", "{city: 'Oslo', zip: 150}"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aValueIsPrintedAsCqlshPrintsIt(DataType type, String literal, String expected) {
        var codec = CodecRegistry.DEFAULT.codecFor(type);

        assertThat(CellText.of(type, codec.encode(codec.parse(literal), ProtocolVersion.V4)))
                .isEqualTo(expected);
    }

    @Test
    void anEmptyValueDiffersFromNull() {
        assertThat(CellText.of(DataTypes.INT, ByteBuffer.allocate(0))).isEmpty();
        assertThat(CellText.of(DataTypes.INT, null)).isEqualTo("null");
    }
}
