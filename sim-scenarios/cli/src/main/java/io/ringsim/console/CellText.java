package io.ringsim.console;

import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.DataTypes;
import com.datastax.oss.driver.api.core.type.codec.registry.CodecRegistry;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats CQL values for display: text without quotes, and other types as CQL literals. */
final class CellText {
    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss.SSSxx", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private CellText() {}

    static String of(DataType type, @Nullable ByteBuffer value) {
        if (value == null) {
            return "null";
        }
        var codec = CodecRegistry.DEFAULT.codecFor(type);
        Object decoded = codec.decode(value.duplicate(), ProtocolVersion.V4);
        if (decoded instanceof String text) {
            return text.replace("\n", "\\n");
        }
        return decoded instanceof Instant timestamp ? TIMESTAMP.format(timestamp) : codec.format(decoded);
    }

    static boolean isNumber(DataType type) {
        return type.equals(DataTypes.INT)
                || type.equals(DataTypes.BIGINT)
                || type.equals(DataTypes.COUNTER)
                || type.equals(DataTypes.DOUBLE)
                || type.equals(DataTypes.FLOAT)
                || type.equals(DataTypes.DECIMAL)
                || type.equals(DataTypes.VARINT)
                || type.equals(DataTypes.SMALLINT)
                || type.equals(DataTypes.TINYINT);
    }
}
