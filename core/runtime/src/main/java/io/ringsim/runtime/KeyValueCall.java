package io.ringsim.runtime;

import akka.Done;
import io.ringsim.runtime.inspect.MessageText;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A call of {@link Model#map}, with a key, or of {@link Model#register}, without a key. Convert the system's replies to
 * these results; any other type fails the check with an error that names the required type:
 *
 * <ul>
 *   <li>{@code get} and {@code read} return an {@code Optional} of the value, which is empty if there is no value;
 *   <li>{@code put}, {@code remove} and {@code write} return {@code Done} or null;
 *   <li>{@code compareAndSet} returns a {@code Boolean}: whether the value was the expected one.
 * </ul>
 *
 * <p>Keys and values are compared with {@code equals}. A null value stands for no value. The factories throw
 * {@code IllegalArgumentException} for a value that is an {@code Optional}. Immutable and thread-safe.
 */
public final class KeyValueCall {
    private enum Kind {
        READ,
        WRITE,
        COMPARE_AND_SET
    }

    private final Kind kind;
    private final String name;
    private final @Nullable Object key;
    private final List<Optional<Object>> values; // the expected value, if any, then the new value, if any

    private KeyValueCall(Kind kind, String name, @Nullable Object key, List<Optional<Object>> values) {
        this.kind = kind;
        this.name = name;
        this.key = key;
        this.values = values;
    }

    /** {@return a call that reads the value of a key} */
    public static KeyValueCall get(Object key) {
        return new KeyValueCall(Kind.READ, "get", key, List.of());
    }

    /** {@return a call that sets the value of a key} */
    public static KeyValueCall put(Object key, @Nullable Object value) {
        return new KeyValueCall(Kind.WRITE, "put", key, List.of(toState(value)));
    }

    /** {@return a call that removes the value of a key} Reports show it as {@code put(key, null)}. */
    public static KeyValueCall remove(Object key) {
        return put(key, null);
    }

    /** {@return a call that sets the value of a key if the key has the expected value} */
    public static KeyValueCall compareAndSet(Object key, @Nullable Object expected, @Nullable Object value) {
        return new KeyValueCall(Kind.COMPARE_AND_SET, "compareAndSet", key, List.of(toState(expected), toState(value)));
    }

    /** {@return a call that sets the register if the register has the expected value} */
    public static KeyValueCall compareAndSet(@Nullable Object expected, @Nullable Object value) {
        return new KeyValueCall(
                Kind.COMPARE_AND_SET, "compareAndSet", null, List.of(toState(expected), toState(value)));
    }

    /** {@return a call that reads the register} */
    public static KeyValueCall read() {
        return new KeyValueCall(Kind.READ, "read", null, List.of());
    }

    /** {@return a call that sets the register} */
    public static KeyValueCall write(@Nullable Object value) {
        return new KeyValueCall(Kind.WRITE, "write", null, List.of(toState(value)));
    }

    static Optional<Object> toState(@Nullable Object value) {
        if (value instanceof Optional) {
            throw new IllegalArgumentException("pass the value itself, or null for no value, instead of " + value);
        }
        return Optional.ofNullable(value);
    }

    Object mapKey() {
        if (key == null) {
            throw new IllegalArgumentException(this + " has no key, but Model.map() needs one");
        }
        return key;
    }

    @Nullable
    Object registerKey() {
        if (key != null) {
            throw new IllegalArgumentException(this + " has a key, but a register has none: use Model.map()");
        }
        return null;
    }

    /** Returns the value after this call, given the value before it. */
    Optional<Object> nextState(Optional<Object> state) {
        return switch (kind) {
            case READ -> state;
            case WRITE -> values.get(0);
            case COMPARE_AND_SET -> state.equals(values.get(0)) ? values.get(1) : state;
        };
    }

    Object result(Optional<Object> state) {
        return switch (kind) {
            case READ -> state;
            case WRITE -> Done.getInstance();
            case COMPARE_AND_SET -> state.equals(values.get(0));
        };
    }

    /** Returns a recorded result in the form that {@link #result} uses. Throws if it has the wrong type. */
    Object normalize(@Nullable Object result) {
        var normalized = kind == Kind.WRITE && result == null ? Done.getInstance() : result;
        var type = result(Optional.empty()).getClass();
        if (normalized == null || !type.isInstance(normalized)) {
            throw new IllegalArgumentException("the result of " + this + " must be of type "
                    + (kind == Kind.WRITE ? "Done (or null)" : type.getSimpleName()) + ", but is "
                    + MessageText.of(result)
                    + (result == null ? "" : " of type " + result.getClass().getSimpleName())
                    + ". Convert the reply before you record it, for example with thenApply");
        }
        return normalized;
    }

    /** Returns whether a call with this result has left the value unchanged: a read, or a failed compare-and-set. */
    boolean onlyReads(@Nullable Object result) {
        return kind == Kind.READ || Boolean.FALSE.equals(result);
    }

    boolean overwrites() {
        return kind == Kind.WRITE;
    }

    private List<?> parts() {
        return Arrays.asList(name, key, values);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyValueCall call && parts().equals(call.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    @Override
    public String toString() {
        return Stream.concat(Stream.ofNullable(key), values.stream().map(value -> value.orElse("null")))
                .map(String::valueOf)
                .collect(Collectors.joining(", ", name + "(", ")"));
    }
}
