package io.ringsim.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaTest {
    private static final Schema CONFIGURED = Schema.configured(
            "5ca1ab1e", List.of(Definitions.keyspace("shop", 3).keyspace()), List.of());

    @Test
    void keepsTheConfiguredVersionUntilTheFirstChange() {
        assertThat(CONFIGURED.version()).isEqualTo("5ca1ab1e");

        var changed = CONFIGURED.withDefinition(Definitions.table("shop", "t", ""));

        assertThat(changed.version())
                .isNotEqualTo("5ca1ab1e")
                .isEqualTo(CONFIGURED
                        .withDefinition(Definitions.table("shop", "t", ""))
                        .version());
        assertThat(changed.changes()).hasSize(1);
    }

    @Test
    void aRecreatedTableGetsANewId() {
        var created = CONFIGURED.withDefinition(Definitions.table("shop", "t", ""));
        var altered = created.withDefinition(Definitions.table("shop", "t", "changed"));
        var dropped = altered.drop(Definitions.table("shop", "t", ""));
        var again = dropped.withDefinition(Definitions.table("shop", "t", ""));
        var id = new TableId("shop", "t");

        assertThat(created.droppedIn(altered)).isEmpty();
        assertThat(altered.table(id).orElseThrow().id())
                .isEqualTo(created.table(id).orElseThrow().id());
        assertThat(dropped.table(id)).isEmpty();
        var first = created.table(id).orElseThrow().metadata().id();
        var second = again.table(id).orElseThrow().metadata().id();
        assertThat(created.droppedIn(dropped)).containsExactly(first);
        assertThat(created.droppedIn(again)).containsExactly(first);
        assertThat(List.of(CONFIGURED, created, altered, dropped)).allMatch(earlier -> earlier.isBehind(second));
        assertThat(List.of(dropped, again)).allMatch(later -> later.isObsolete(first));
        assertThat(altered.isObsolete(first) || altered.isBehind(first)).isFalse();
    }

    @Test
    void aTruncatedTableKeepsItsCqlIdAndGetsANewIncarnation() {
        var created = CONFIGURED.withDefinition(Definitions.table("shop", "t", ""));
        var before = created.table(new TableId("shop", "t")).orElseThrow();
        var truncated = created.truncate(before.metadata().id());
        var after = truncated.table(before.metadata().id()).orElseThrow();

        assertThat(after.id()).isEqualTo(before.id());
        assertThat(created.droppedIn(truncated))
                .containsExactly(before.metadata().id());
        assertThat(created.isBehind(after.metadata().id())).isTrue();
        assertThat(truncated.droppedIn(truncated.withDefinition(Definitions.table("shop", "t", "changed"))))
                .isEmpty();
    }

    @Test
    void droppingAKeyspaceDropsItsTables() {
        var schema =
                CONFIGURED.withDefinition(Definitions.table("shop", "t", "")).drop(Definitions.keyspace("shop", 3));

        assertThat(schema.keyspaces()).isEmpty();
        assertThat(schema.tables()).isEmpty();
        assertThat(schema.withDefinition(Definitions.keyspace("shop", 1)).tables())
                .isEmpty();
    }
}
