package io.ringsim.network.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.Schema;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaCachingWriterTest {
    private static final WireCodec CODEC = new WireCodec(1 << 24);
    private static final Schema INITIAL = Schema.configured(
            "5ca1ab1e", List.of(Definitions.keyspace("shop", 3).keyspace()), List.of());

    private final SchemaCachingWriter writer = new SchemaCachingWriter();

    record Saved(Schema committed, Schema proposed, int trailer) {}

    @Test
    void writesTheBytesOfTheCodecAfterEachKindOfChange() throws UnreadableException {
        var created = INITIAL.withDefinition(Definitions.table("shop", "t", ""));
        var tagged = created.tagNewIncarnations(1);
        var schemas = List.of(
                INITIAL,
                created,
                // These two have the same name and version as the created table.
                created.tagNewIncarnations(2),
                INITIAL.withDefinition(Definitions.table("shop", "t", "a rival proposal")),
                tagged,
                CODEC.read(Schema.class, CODEC.write(tagged)),
                tagged.truncate(new TableId("shop", "t")),
                tagged.withDefinition(Definitions.table("shop", "t", "longer than a buffer ".repeat(2_000))),
                tagged.drop(Definitions.keyspace("shop", 3)));

        for (var committed : schemas) {
            for (var proposed : schemas) {
                var saved = new Saved(committed, proposed, 7);
                assertThat(writer.write(saved)).isEqualTo(CODEC.write(saved));
            }
        }
    }

    @Test
    void encodesEachEntryOfAGrowingSchemaOnce() {
        var schema = INITIAL;
        for (int table = 0; table < 300; table++) {
            schema = schema.withDefinition(Definitions.table("shop", "t" + table, ""))
                    .tagNewIncarnations(table);
            assertThat(writer.write(schema)).isEqualTo(CODEC.write(schema));
        }

        assertThat(writer.encodings()).isEqualTo(schema.entries().size());
    }
}
