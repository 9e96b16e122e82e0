package io.ringsim.trace;

import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.ring.TokenRange;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the content of any message. Messages are records of values, and many of their types are not public. */
final class Components {
    private Components() {}

    /** Returns the components of a record by name, in declaration order. */
    static Map<String, Object> of(Record value) {
        var components = new LinkedHashMap<String, Object>();
        for (var component : value.getClass().getRecordComponents()) {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            try {
                Optional.ofNullable(accessor.invoke(value))
                        .ifPresent(part -> components.put(component.getName(), part));
            } catch (ReflectiveOperationException failure) {
                throw new IllegalStateException("cannot read " + accessor, failure);
            }
        }
        return components;
    }

    /** Returns whether the value contains the key, or a token range that the key is in. */
    static boolean concerns(Object value, Key key) {
        if (value instanceof Key other) {
            return other.equals(key);
        } else if (value instanceof Partition partition) {
            return partition.key().equals(key);
        } else if (value instanceof TokenRange range) {
            return range.contains(key.token());
        } else if (value instanceof Optional<?> optional) {
            return optional.isPresent() && concerns(optional.get(), key);
        } else if (value instanceof Collection<?> items) {
            return items.stream().anyMatch(item -> concerns(item, key));
        }
        return value instanceof Record composite && concerns(of(composite).values(), key);
    }
}
