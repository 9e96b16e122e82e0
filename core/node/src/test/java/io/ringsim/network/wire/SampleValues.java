package io.ringsim.network.wire;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.ring.Token;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Generates sample values of any type by reflection, with distinct field values, for serialization tests. */
public final class SampleValues {
    private final Map<Class<?>, Supplier<?>> given = new LinkedHashMap<>();
    private final Map<Type, Type> typeArguments = new LinkedHashMap<>();
    private final int elements;
    private int next;

    /**
     * Creates a generator.
     *
     * @param elements the number of elements in each list
     */
    public SampleValues(int elements) {
        this.elements = elements;
        with(Bytes.class, () -> Bytes.of((byte) ++next, (byte) -next));
        with(Token.BytesToken.class, () -> new Token.BytesToken("0aff" + Integer.toHexString(0x1000 + ++next)));
    }

    /** Registers a custom generator for a type that does not accept arbitrary field values. */
    public <T> SampleValues with(Class<T> type, Supplier<T> made) {
        given.put(type, made);
        return this;
    }

    /** Asserts that every subtype of a sealed type survives a round trip, with both empty and non-empty lists. */
    public static void assertEveryKindRoundTrips(Class<?> family) {
        new SampleValues(0).assertKindsRoundTrip(family);
        new SampleValues(3).assertKindsRoundTrip(family);
    }

    /** Asserts that every subtype of a sealed type survives a round trip. */
    public void assertKindsRoundTrip(Class<?> family) {
        var codec = new WireCodec(1 << 20);
        for (var kind : Kinds.of(family).types()) {
            var written = of(kind);
            Object read;
            try {
                read = codec.read(kind, codec.write(written));
            } catch (UnreadableException e) {
                throw new AssertionError(kind + " cannot be read again", e);
            }
            assertThat(read).usingRecursiveComparison().withStrictTypeChecking().isEqualTo(written);
        }
    }

    /** Returns a sample value of the given type. */
    public <T> T of(Class<T> type) {
        return type.cast(make(type));
    }

    private Object make(Type type) {
        if (type instanceof ParameterizedType generic) {
            return makeContainer((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
        }
        if (!(type instanceof Class<?> raw)) {
            return make(requireNonNull(typeArguments.get(type)));
        }
        var made = given.get(raw);
        if (made != null) {
            return made.get();
        }
        next++;
        if (raw == String.class) {
            return "text" + next;
        } else if (raw == int.class || raw == Integer.class) {
            return next % 2 == 0 ? next : Integer.MIN_VALUE + next;
        } else if (raw == long.class || raw == Long.class) {
            return next % 2 == 0 ? next : Long.MAX_VALUE - next;
        } else if (raw == double.class || raw == Double.class) {
            return next / 8.0;
        } else if (raw == boolean.class || raw == Boolean.class) {
            return next % 2 == 0;
        } else if (raw == BigInteger.class) {
            return BigInteger.TWO.pow(126).add(BigInteger.valueOf(next));
        } else if (raw.isEnum()) {
            return raw.getEnumConstants()[next % raw.getEnumConstants().length];
        } else if (raw.isArray()) {
            return makeArray(raw.getComponentType());
        } else if (raw.isSealed()) {
            var kinds = List.copyOf(Kinds.of(raw).types());
            return make(kinds.get(next % kinds.size()));
        }
        return makeShape(raw);
    }

    private Object makeContainer(Class<?> raw, Type[] of) {
        if (raw.isRecord()) {
            for (int i = 0; i < of.length; i++) {
                typeArguments.put(raw.getTypeParameters()[i], typeArguments.getOrDefault(of[i], of[i]));
            }
            return makeShape(raw);
        }
        if (raw == Optional.class) {
            return elements == 0 ? Optional.empty() : Optional.of(make(of[0]));
        }
        if (raw == SortedMap.class) {
            var map = new TreeMap<Object, Object>();
            for (int i = 0; i < elements; i++) {
                map.put(make(of[0]), make(of[1]));
            }
            return map;
        }
        var list = new ArrayList<Object>();
        for (int i = 0; i < elements; i++) {
            list.add(make(of[0]));
        }
        if (raw == List.class) {
            return list;
        }
        throw new IllegalArgumentException("how to make " + raw + "?");
    }

    private Object makeArray(Class<?> component) {
        var array = Array.newInstance(component, elements);
        for (int i = 0; i < elements; i++) {
            Array.set(array, i, make(component));
        }
        return array;
    }

    private Object makeShape(Class<?> type) {
        var shape =
                RecordShape.of(type).orElseThrow(() -> new IllegalArgumentException(type + " has no form on the wire"));
        var values =
                shape.parts().stream().map(part -> make(part.getGenericType())).toArray();
        try {
            return shape.newInstance(values);
        } catch (UnreadableException refused) {
            throw new IllegalArgumentException("give a sample of " + type + ": " + refused.getMessage());
        }
    }
}
