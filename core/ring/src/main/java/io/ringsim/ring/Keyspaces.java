package io.ringsim.ring;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A list of keyspaces with distinct names, in which a lookup takes constant time. Immutable and thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Keyspaces extends AbstractList<Keyspace> implements RandomAccess {
    private final List<Keyspace> elements;
    private final Map<String, Keyspace> byName = new HashMap<>();

    private Keyspaces(List<Keyspace> keyspaces) {
        elements = List.copyOf(keyspaces);
        elements.forEach(keyspace -> byName.putIfAbsent(keyspace.name(), keyspace));
    }

    /** {@return a copy of the list, or the list itself if it is of this class} */
    public static Keyspaces copyOf(List<Keyspace> keyspaces) {
        return keyspaces instanceof Keyspaces indexed ? indexed : new Keyspaces(keyspaces);
    }

    /** {@return the keyspace with a name, or empty if there is none} */
    public Optional<Keyspace> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    @Override
    public boolean contains(@Nullable Object other) {
        return other instanceof Keyspace keyspace && keyspace.equals(byName.get(keyspace.name()));
    }

    @Override
    public Keyspace get(int index) {
        return elements.get(index);
    }

    @Override
    public int size() {
        return elements.size();
    }
}
