package io.ringsim.host.internals;

import java.lang.reflect.Field;

/** Reflective access to a private field of Akka, for changes that Akka offers no setting for. */
final class AkkaField {
    private final Field field;

    private AkkaField(Field field) {
        this.field = field;
    }

    /**
     * Looks up the field.
     *
     * @throws IllegalStateException if this version of Akka has no such field
     */
    static AkkaField of(Class<?> type, String name) {
        try {
            var field = type.getDeclaredField(name);
            field.setAccessible(true);
            return new AkkaField(field);
        } catch (NoSuchFieldException missing) {
            throw new IllegalStateException(
                    "this version of Akka is not supported: " + type.getName() + " has no field " + name, missing);
        }
    }

    Object get(Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException inaccessible) {
            throw new IllegalStateException(inaccessible);
        }
    }

    void set(Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException inaccessible) {
            throw new IllegalStateException(inaccessible);
        }
    }
}
