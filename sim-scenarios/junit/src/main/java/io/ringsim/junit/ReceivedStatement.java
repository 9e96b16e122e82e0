package io.ringsim.junit;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement that a client sent to a {@link TestRing}. Each statement of a driver's batch, each page and each retry is a separate
 * instance. The lists are not copied, and must not be modified.
 *
 * @param node the name of the coordinator, such as {@code n1}
 * @param cql the text of the statement, with its bind markers; passwords of role statements are masked
 * @param level the consistency level, such as {@code LOCAL_QUORUM}
 * @param serialLevel the serial consistency level: {@code SERIAL} or {@code LOCAL_SERIAL}
 * @param inBatch whether the statement is part of a batch, or is a {@code BEGIN BATCH} statement
 * @param names the name of each bind marker; a {@code ?} has the name of its column
 * @param values the value of each bind marker, as the Java driver's default type, or null, or {@link #UNSET}. A tuple or a vector is a
 *     list, a user-defined type is a map from field names to values, and a duration is a string
 */
public record ReceivedStatement(
        String node,
        String cql,
        String level,
        String serialLevel,
        boolean inBatch,
        List<String> names,
        List<@Nullable Object> values) {
    private enum Marker {
        UNSET
    }

    /** The value of a bind marker that the client left unset. Unlike null, it writes no tombstone. */
    public static final Object UNSET = Marker.UNSET;

    @SuppressWarnings("unchecked") // TestRingBridge.recorded lists the components in this order
    static ReceivedStatement of(List<Object> components) {
        return new ReceivedStatement(
                (String) components.get(0),
                (String) components.get(1),
                (String) components.get(2),
                (String) components.get(3),
                (Boolean) components.get(4),
                (List<String>) components.get(5),
                Collections.unmodifiableList((List<?>) components.get(6)));
    }

    /**
     * Returns the value of the first bind marker with a name.
     *
     * @param name one of {@link #names}
     * @throws IllegalArgumentException if the statement has no such marker
     */
    public @Nullable Object value(String name) {
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "no bind marker is named " + name + "; the markers are " + names + " in: " + cql);
        }
        return values.get(names.indexOf(name));
    }
}
