package io.ringsim.cql.statement;

import com.datastax.oss.protocol.internal.ProtocolConstants.DataType;
import com.datastax.oss.protocol.internal.response.result.RawType;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TupleType;
import io.ringsim.cql.type.TypeClassNames;
import io.ringsim.cql.type.UserType;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.UUID;

/** Converts CQL types to native protocol type descriptors, which do not indicate whether a type is frozen. */
final class WireTypes {
    private WireTypes() {}

    static RawType of(CqlType type) {
        if (type instanceof SimpleType simple) {
            return Objects.requireNonNull(RawType.PRIMITIVES.get(code(simple)));
        } else if (type instanceof ListType list) {
            return new RawType.RawList(of(list.element()));
        } else if (type instanceof SetType set) {
            return new RawType.RawSet(of(set.element()));
        } else if (type instanceof MapType map) {
            return new RawType.RawMap(of(map.key()), of(map.value()));
        } else if (type instanceof TupleType tuple) {
            return new RawType.RawTuple(
                    tuple.fields().stream().map(WireTypes::of).toList());
        } else if (type instanceof UserType user) {
            var fields = new LinkedHashMap<String, RawType>();
            user.fields().forEach(field -> fields.put(field.name(), of(field.type())));
            return new RawType.RawUdt(user.keyspace(), user.name(), fields);
        }
        return new RawType.RawCustom(TypeClassNames.format(type));
    }

    private static int code(SimpleType type) {
        return switch (type) {
            case ASCII -> DataType.ASCII;
            case BIGINT -> DataType.BIGINT;
            case BLOB -> DataType.BLOB;
            case BOOLEAN -> DataType.BOOLEAN;
            case COUNTER -> DataType.COUNTER;
            case DATE -> DataType.DATE;
            case DECIMAL -> DataType.DECIMAL;
            case DOUBLE -> DataType.DOUBLE;
            case DURATION -> DataType.DURATION;
            case FLOAT -> DataType.FLOAT;
            case INET -> DataType.INET;
            case INT -> DataType.INT;
            case SMALLINT -> DataType.SMALLINT;
            case TEXT -> DataType.VARCHAR;
            case TIME -> DataType.TIME;
            case TIMESTAMP -> DataType.TIMESTAMP;
            case TIMEUUID -> DataType.TIMEUUID;
            case TINYINT -> DataType.TINYINT;
            case UUID -> DataType.UUID;
            case VARINT -> DataType.VARINT;
        };
    }
}
