package io.ringsim.network.wire;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The structure of a serialised value: its fields, and the constructor that takes them in this order. */
record RecordShape(Constructor<?> constructor, List<Field> parts) {
    /** Returns the shape of a record or value class, or empty for any other class. */
    static Optional<RecordShape> of(Class<?> type) {
        if (type.isRecord()) {
            var components = type.getRecordComponents();
            var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            var names = Arrays.stream(components).map(RecordComponent::getName).toList();
            try {
                return matchFields(type, type.getDeclaredConstructor(types), names);
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException(type + " is a record without its canonical constructor", impossible);
            }
        }
        var constructors = type.getDeclaredConstructors();
        if (!canBeValueClass(type) || constructors.length != 1) {
            return Optional.empty();
        }
        var names = Arrays.stream(constructors[0].getParameters())
                .map(Parameter::getName)
                .toList();
        return matchFields(type, constructors[0], names);
    }

    private static boolean canBeValueClass(Class<?> type) {
        boolean isPlainClass = !type.isEnum() && !type.isArray() && !type.isPrimitive();
        boolean isJdkClass = type.getName().startsWith("java.");
        return isPlainClass && isFinal(type) && !isJdkClass;
    }

    /** Returns whether a type has no subtypes, apart from the bodies of enum constants. */
    static boolean isFinal(Class<?> type) {
        return Modifier.isFinal(type.getModifiers()) || type.isEnum();
    }

    /** Returns the shape if the constructor's parameters and the instance fields correspond by name and type. */
    private static Optional<RecordShape> matchFields(Class<?> type, Constructor<?> constructor, List<String> names) {
        var fields = Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
        var parts = new ArrayList<Field>();
        for (int i = 0; i < names.size(); i++) {
            for (var field : fields) {
                if (field.getName().equals(names.get(i))
                        && field.getType().equals(constructor.getParameterTypes()[i])) {
                    field.setAccessible(true);
                    parts.add(field);
                }
            }
        }
        if (parts.size() != names.size() || parts.size() != fields.size()) {
            return Optional.empty();
        }
        constructor.setAccessible(true);
        return Optional.of(new RecordShape(constructor, List.copyOf(parts)));
    }

    /** Returns the shape that the type had with this number of fields, or empty if it has no such constructor. */
    Optional<RecordShape> findEarlierVersion(int fieldCount) {
        var leadingFields = parts.subList(0, fieldCount);
        var types = leadingFields.stream().map(Field::getGenericType).toArray();
        for (var candidate : constructor.getDeclaringClass().getDeclaredConstructors()) {
            if (Arrays.equals(candidate.getGenericParameterTypes(), types)) {
                candidate.setAccessible(true);
                return Optional.of(new RecordShape(candidate, leadingFields));
            }
        }
        return Optional.empty();
    }

    /** Returns the field types, with the type arguments of {@code owner} substituted for its type variables. */
    @SuppressWarnings("deprecation") // the replacement, resolveMemberType, is missing in Jackson 2.11
    List<JavaType> partTypes(JavaType owner, TypeFactory types) {
        return parts.stream()
                .map(Field::getGenericType)
                .map(part -> part instanceof Class<?>
                        ? types.constructType(part)
                        : types.constructType(part, owner.getBindings()))
                .toList();
    }

    Object part(Object value, int index) {
        try {
            return parts.get(index).get(value);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * Constructs an instance from its field values.
     *
     * @throws UnreadableException if the constructor throws
     */
    Object newInstance(Object[] values) throws UnreadableException {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new UnreadableException("the constructor rejected the field values: " + e.getCause(), e);
        } catch (InstantiationException | IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
