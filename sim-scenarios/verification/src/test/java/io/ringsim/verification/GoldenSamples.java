package io.ringsim.verification;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableOptions;
import io.ringsim.network.wire.Kinds;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Generates a value of any serialized type by reflection. It tries random field values until the constructor accepts them,
 * at first with one element in each container.
 */
final class GoldenSamples {
    private static final int ATTEMPTS = 2_000;

    private final Random random;

    /** The types whose fields are being generated. They are left out of containers, so that a recursive type ends. */
    private final Set<Type> open = new HashSet<>();

    private final Map<Type, Type> typeArguments = new HashMap<>();

    private GoldenSamples(Class<?> type) {
        this.random = new Random(SerializedTypes.nameOf(type).hashCode());
    }

    /** Returns a sample. It does not depend on the samples of other types. */
    static Object of(Class<?> type) {
        return new GoldenSamples(type).make(type, false);
    }

    /** Returns a value of a type whose constructor accepts no random values. */
    private Optional<Object> written(Class<?> type) {
        return Optional.ofNullable(
                switch (SerializedTypes.nameOf(type)) {
                    case "data.Bytes" -> Bytes.of((byte) number(), (byte) number());
                    case "data.Partition" -> Partition.of((Key) make(Key.class, false), (Row) make(Row.class, false));
                    case "data.Mutation" ->
                        Mutation.of((TableId) make(TableId.class, false), (Partition) make(Partition.class, false));
                    case "data.TableOptions" -> TableOptions.defaults();
                    default -> null;
                });
    }

    private int number() {
        return 1 + random.nextInt(99);
    }

    private Object make(Type type, boolean mayBeEmpty) {
        if (type instanceof ParameterizedType generic) {
            return makeGeneric((Class<?>) generic.getRawType(), generic.getActualTypeArguments(), mayBeEmpty);
        }
        if (!(type instanceof Class<?> raw)) {
            return make(requireNonNull(typeArguments.get(type)), mayBeEmpty);
        }
        int number = mayBeEmpty ? random.nextInt(3) : number();
        return switch (raw.getSimpleName()) {
            case "String" -> "a" + number % 10;
            case "boolean", "Boolean" -> random.nextBoolean();
            case "byte" -> (byte) number;
            case "int", "Integer" -> number;
            case "long", "Long" -> (long) number;
            case "double", "Double" -> number / 128.0;
            case "BigInteger" -> BigInteger.valueOf(number);
            case "Duration" -> Duration.ofMillis(number);
            case "UUID" -> new UUID(number, number());
            default -> written(raw).orElseGet(() -> makeOther(raw, mayBeEmpty));
        };
    }

    private Object makeOther(Class<?> type, boolean mayBeEmpty) {
        if (type.isEnum()) {
            return type.getEnumConstants()[random.nextInt(type.getEnumConstants().length)];
        } else if (type.isArray()) {
            var array = Array.newInstance(type.getComponentType(), 1);
            Array.set(array, 0, make(type.getComponentType(), mayBeEmpty));
            return array;
        } else if (type.isSealed()) {
            var kinds = new ArrayList<>(Kinds.of(type).types());
            kinds.removeAll(open);
            return make(kinds.get(random.nextInt(kinds.size())), false);
        }
        return makeRecord(type);
    }

    private Object makeGeneric(Class<?> raw, Type[] arguments, boolean mayBeEmpty) {
        if (raw.isRecord()) {
            for (int i = 0; i < arguments.length; i++) {
                typeArguments.put(raw.getTypeParameters()[i], typeArguments.getOrDefault(arguments[i], arguments[i]));
            }
            return makeRecord(raw);
        }
        var content = arguments[arguments.length - 1];
        var elements = open.contains(content) || (mayBeEmpty && random.nextBoolean())
                ? List.of()
                : List.of(make(content, false));
        if (raw == Optional.class) {
            return elements.stream().findFirst();
        } else if (raw == List.class) {
            return elements;
        } else if (Set.class.isAssignableFrom(raw)) {
            return new TreeSet<>(elements);
        } else if (Map.class.isAssignableFrom(raw)) {
            var map = new TreeMap<Object, Object>();
            elements.forEach(element -> map.put(make(arguments[0], false), element));
            return map;
        }
        throw new IllegalArgumentException("add " + raw + " to GoldenSamples.makeGeneric");
    }

    private Object makeRecord(Class<?> type) {
        var constructor = SerializedTypes.constructorOf(type);
        constructor.setAccessible(true);
        var fields = SerializedTypes.fieldsOf(type);
        Throwable rejection = null;
        open.add(type);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            boolean mayBeEmpty = attempt >= 20;
            var values = fields.stream()
                    .map(field -> make(field.getGenericType(), mayBeEmpty))
                    .toArray();
            try {
                var value = constructor.newInstance(values);
                open.remove(type);
                return value;
            } catch (InvocationTargetException rejected) {
                rejection = rejected.getCause();
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        throw new IllegalArgumentException(
                "add a value of " + SerializedTypes.nameOf(type) + " to GoldenSamples.written: " + rejection);
    }
}
