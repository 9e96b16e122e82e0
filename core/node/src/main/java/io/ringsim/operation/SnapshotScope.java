package io.ringsim.operation;

import io.ringsim.data.TableId;
import io.ringsim.input.Units;
import io.ringsim.operation.RequestForm.Field;
import io.ringsim.operation.RequestForm.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The name of a snapshot, and the tables that an operation on it concerns. Immutable.
 *
 * @param keyspace the only keyspace, or empty for all
 * @param table the only table name, or empty for all
 */
@API(status = API.Status.EXPERIMENTAL)
public record SnapshotScope(String name, Optional<String> keyspace, Optional<String> table) {
    static final Field TAG = Field.required("tag", Kind.NAME, "the name of the snapshot", "monday");
    static final Field KEYSPACE = Field.optional("keyspace", Kind.NAME, "only the tables of this keyspace", "shop");
    static final Field TABLE = Field.optional("table", Kind.NAME, "only the table of this name", "orders");

    /** Creates the scope. Throws an {@link IllegalArgumentException} if the name is not valid as the name of a directory. */
    @API(status = API.Status.INTERNAL)
    public SnapshotScope {
        FormValues.requireName(name);
    }

    /** Creates the scope of all tables. */
    @API(status = API.Status.INTERNAL)
    public SnapshotScope(String name) {
        this(name, Optional.empty(), Optional.empty());
    }

    static SnapshotScope of(RequestForm.Arguments values) {
        return new SnapshotScope(values.text("tag").orElse(""), values.text("keyspace"), values.text("table"));
    }

    /** {@return whether the scope includes the table} */
    @API(status = API.Status.INTERNAL)
    public boolean includes(TableId id) {
        return keyspace.stream().allMatch(id.keyspace()::equals)
                && table.stream().allMatch(id.table()::equals);
    }

    /** Returns the tables as in a message, such as {@code shop.*}. */
    @API(status = API.Status.INTERNAL)
    public String tables() {
        return keyspace.orElse("*") + "." + table.orElse("*");
    }

    List<Map.Entry<String, String>> fieldValues(Duration ttl) {
        return List.of(
                Map.entry("tag", name),
                Map.entry("keyspace", keyspace.orElse("")),
                Map.entry("table", table.orElse("")),
                Map.entry("ttl", ttl.isZero() ? "" : Units.formatDuration(ttl)));
    }
}
