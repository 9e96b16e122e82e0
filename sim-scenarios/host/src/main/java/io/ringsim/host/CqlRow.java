package io.ringsim.host;

import io.ringsim.cql.server.DirectSession;
import io.ringsim.cql.type.CqlValue;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A row of the result of a CQL statement. Immutable and thread-safe.
 *
 * <p>Values have the Java driver's types: {@code String}, {@code Boolean}, {@code Byte}, {@code Short}, {@code Integer},
 * {@code Long}, {@code BigInteger}, {@code Float}, {@code Double}, {@code BigDecimal}, {@code ByteBuffer}, {@code UUID},
 * {@code Instant}, {@code LocalDate}, {@code LocalTime}, {@code InetAddress}, and an unmodifiable {@code List}, {@code Set}
 * or {@code Map}, which is empty instead of null. A tuple or a vector is a {@code List}, a user-defined type is a
 * {@code Map} by field name, and a duration is a {@code String} such as {@code 1h30m}.
 */
public final class CqlRow {
    private final List<String> columns;
    private final List<CqlValue> values;

    private CqlRow(List<String> columns, List<CqlValue> values) {
        this.columns = columns;
        this.values = values;
    }

    static List<CqlRow> of(DirectSession.Page page) {
        var columns = List.copyOf(page.columns());
        return page.rows().stream().map(row -> new CqlRow(columns, row)).toList();
    }

    /** {@return the names of the columns in the order of the result, as an unmodifiable list} */
    public List<String> columns() {
        return columns;
    }

    /**
     * Returns the value of a column.
     *
     * @param column one of the {@link #columns}, such as {@code price}, or {@code [applied]} after a conditional write
     * @param type the class of the value, such as {@code Integer.class}
     * @return the value, or null if the row has none
     * @throws IllegalArgumentException if there is no such column, or its value has another class
     */
    public <T> @Nullable T get(String column, Class<T> type) {
        int index = columns.indexOf(column);
        if (index < 0) {
            throw new IllegalArgumentException("the row has no column " + column + "; it has " + columns);
        }
        var value = values.get(index).toJava();
        if (value != null && !type.isInstance(value)) {
            throw new IllegalArgumentException("the value of " + column + " has the class "
                    + value.getClass().getName() + ", not " + type.getName());
        }
        return type.cast(value);
    }

    @Override
    public String toString() {
        return IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i) + "=" + values.get(i).toJava())
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
