package io.ringsim.cql.type;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.result.RawType;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.cql.server.SimulatedConnection;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnTypesTest {
    private final SimulatedConnection client = new SimulatedConnection();

    @AfterEach
    void close() {
        client.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            vector<frozen<list<int>>, 2>  | [[1], [2, 3]]    | [[1], [2, 3]]    | VectorType(FrozenType(ListType(Int32Type)) , 2)
            vector<set<int>, 1>           | [{2, 1}]         | [[1, 2]]         | VectorType(SetType(Int32Type) , 1)
            vector<map<int, int>, 1>      | [{1: 2}]         | [{"1": 2}]       | VectorType(MapType(Int32Type,Int32Type) , 1)
            vector<vector<int, 1>, 2>     | [[1], [2]]       | [[1], [2]]       | VectorType(VectorType(Int32Type , 1) , 2)
            vector<tuple<int, text>, 1>   | [(1, 'a')]       | [[1, "a"]]       | VectorType(TupleType(Int32Type,UTF8Type) , 1)
            vector<p, 1>                  | [{x: 1}]         | [{"x": 1}]       | VectorType(UserType(k,70,78:Int32Type) , 1)
            'VectorType(DateType, 1)'     | [0]              | ["1970-01-01 00:00:00.000Z"] | VectorType(TimestampType , 1)
            'CompositeType(UTF8Type)'     | 0x00016100       | "0x00016100"     | CompositeType(UTF8Type)
            'DynamicCompositeType(s => UTF8Type)' | 0x807300016100 | "0x807300016100" | DynamicCompositeType(s=>UTF8Type)
            'LexicalUUIDType' | 00000000-0000-0000-0000-000000000001 | "00000000-0000-0000-0000-000000000001" | LexicalUUIDType
            """)
    void storesAValueAndNamesItsClassToDrivers(String type, String literal, String json, String className) {
        client.execute(
                "CREATE TYPE p (x int)",
                "CREATE TABLE t (k int PRIMARY KEY, v " + type + ")",
                "INSERT INTO t (k, v) VALUES (1, " + literal + ")",
                "INSERT INTO t (k, v) VALUES (2, fromJson('" + json + "'))");

        var rows = (Rows) client.ask(new Query("SELECT v FROM t"));

        var sent = (RawType.RawCustom) rows.getMetadata().columnSpecs.get(0).type;
        assertThat(sent.className.replace("org.apache.cassandra.db.marshal.", ""))
                .isEqualTo(className);
        assertThat(client.texts("SELECT toJson(v) FROM t")).containsExactly(json, json);
    }

    @Test
    void rejectsAClassThatItCannotHonour() {
        for (var type : List.of(
                "com.example.Type",
                "MapType(Int32Type)",
                "ListType(",
                "VectorType(FloatType, 0)",
                "CompositeType(Int32Type)")) {
            assertThat(client.error("CREATE TABLE t (k int, c '" + type + "', PRIMARY KEY (k, c))").code)
                    .isIn(ErrorCode.SYNTAX_ERROR, ErrorCode.INVALID);
        }
    }
}
