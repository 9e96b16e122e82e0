package io.ringsim.cql.term;

import io.ringsim.data.Bytes;
import java.util.Optional;

/**
 * The result of evaluating an expression: serialized bytes, null, or unset. Writing an unset value leaves the column
 * unchanged.
 */
public final class Value {
    public static final Value NULL = new Value(Bytes.EMPTY);
    public static final Value UNSET = new Value(Bytes.EMPTY);

    private final Bytes bytes;

    private Value(Bytes bytes) {
        this.bytes = bytes;
    }

    public static Value of(Bytes bytes) {
        return new Value(bytes);
    }

    public static Value of(Optional<Bytes> bytes) {
        return bytes.map(Value::of).orElse(NULL);
    }

    public boolean isNull() {
        return this == NULL;
    }

    public boolean isUnset() {
        return this == UNSET;
    }

    /** Returns true if the value is neither null nor unset. */
    public boolean isPresent() {
        return !isNull() && !isUnset();
    }

    /** Returns the serialized bytes, which are empty if the value is null or unset. */
    public Bytes bytes() {
        return bytes;
    }

    public Optional<Bytes> toOptional() {
        return isPresent() ? Optional.of(bytes) : Optional.empty();
    }

    @Override
    public String toString() {
        if (isNull()) {
            return "null";
        }
        return isUnset() ? "unset" : bytes.toString();
    }
}
