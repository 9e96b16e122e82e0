package io.ringsim.network.wire;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The concrete subtypes of a sealed type, including indirect ones, indexed by simple name. */
public final class Kinds {
    private final SortedMap<String, Class<?>> byName = new TreeMap<>();

    private Kinds() {}

    /**
     * Collects the subtypes of a sealed type. For a final class, the result is the class itself.
     *
     * @throws IllegalArgumentException if the hierarchy is open to extension, or two subtypes have the same name
     */
    public static Kinds of(Class<?> family) {
        var kinds = new Kinds();
        kinds.add(family);
        return kinds;
    }

    private void add(Class<?> type) {
        if (type.isSealed() && !type.isEnum()) {
            for (var permitted : type.getPermittedSubclasses()) {
                add(permitted);
            }
        } else if (RecordShape.isFinal(type)) {
            var previous = byName.put(type.getSimpleName(), type);
            if (previous != null && previous != type) {
                throw new IllegalArgumentException("two subtypes have the same name: " + previous + ", " + type);
            }
        } else {
            throw new IllegalArgumentException(
                    type + " is neither sealed nor final, so its subtypes cannot be enumerated");
        }
    }

    public Optional<Class<?>> findByName(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns all subtypes, sorted by name. */
    public Collection<Class<?>> types() {
        return Collections.unmodifiableCollection(byName.values());
    }
}
