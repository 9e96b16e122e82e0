package io.ringsim.runtime;

import akka.serialization.DisabledJavaSerializer;
import akka.serialization.Serialization;
import akka.serialization.Serializers;
import java.io.NotSerializableException;
import java.util.function.Function;

/**
 * An event, a snapshot or their metadata in the simulated journal.
 *
 * @param original the object that was written, for the test to inspect
 * @param reader deserializes the stored bytes with the serializers of the reading system
 */
record StoredValue(Object original, Function<Serialization, Object> reader) {
    /** Serializes a value. Unless a serializer is required, a value without one is stored by reference. */
    static StoredValue of(Object value, Serialization serialization, boolean requiresSerializer) {
        try {
            var serializer = serialization.serializerFor(value.getClass());
            if (serializer instanceof DisabledJavaSerializer) {
                throw new NotSerializableException("Java serialization is disabled");
            }
            int id = serializer.identifier();
            var manifest = Serializers.manifestFor(serializer, value);
            byte[] bytes = serialization.serialize(value).get().clone(); // a byte array is its own serialized form
            return new StoredValue(
                    value,
                    reading -> reading.deserialize(bytes.clone(), id, manifest).get());
        } catch (NotSerializableException missing) {
            if (requiresSerializer) {
                throw new IllegalArgumentException(
                        "cannot serialize " + value.getClass().getName()
                                + "; bind a serializer in akka.actor.serialization-bindings",
                        missing);
            }
            return new StoredValue(value, reading -> value);
        }
    }
}
