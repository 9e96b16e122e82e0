package io.ringsim.runtime;

import akka.serialization.DisabledJavaSerializer;
import akka.serialization.JavaSerializer;
import akka.serialization.Serialization;
import akka.serialization.Serializers;
import akka.util.ClassLoaderObjectInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.apiguardian.api.API;
import scala.util.Try;

/**
 * An event, a snapshot or their metadata in the simulated journal.
 *
 * @param original the object that was written, for the test to inspect
 * @param isReference whether the reader returns the original
 * @param reader deserializes the stored bytes with the serializers of the reading system
 */
@API(status = API.Status.INTERNAL)
public record StoredValue(Object original, boolean isReference, Function<Serialization, Object> reader) {
    /** Serializes a value. Unless a serializer is required, a value without one is stored by reference. */
    public static StoredValue of(Object value, Serialization serialization, boolean requiresSerializer) {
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
                    /* isReference= */ false,
                    readerSerialization -> readerSerialization
                            .deserialize(bytes.clone(), id, manifest)
                            .get());
        } catch (NotSerializableException noSerializer) {
            if (requiresSerializer) {
                throw new IllegalArgumentException(
                        "cannot serialize " + value.getClass().getName()
                                + "; bind a serializer in akka.actor.serialization-bindings",
                        noSerializer);
            }
            return new StoredValue(value, /* isReference= */ true, any -> value);
        }
    }

    /** Like {@link #of}, but copies a value without a serializer if it can, because an actor may modify its state later. */
    public static StoredValue ofSnapshot(Object state, Serialization serialization, boolean requiresSerializer) {
        var stored = of(state, serialization, requiresSerializer);
        if (!stored.isReference) {
            return stored;
        }
        var bytes = Try.apply(() -> JavaSerializer.currentSystem()
                .withValue(serialization.system(), (Callable<byte[]>) () -> toBytes(state)));
        if (bytes.isFailure()) {
            return stored;
        }
        return new StoredValue(state, /* isReference= */ false, reader -> readCopy(bytes.get(), reader));
    }

    /** Deserializes a copy, with the current system set so that Akka can resolve the actor references inside it. */
    private static Object readCopy(byte[] bytes, Serialization serialization) {
        var system = serialization.system();
        Callable<Object> deserialize =
                () -> fromBytes(bytes, system.dynamicAccess().classLoader());
        return JavaSerializer.currentSystem().withValue(system, deserialize);
    }

    /** Serializes with the JDK, because Akka's {@link JavaSerializer} cannot be created while it is disabled. */
    private static byte[] toBytes(Object state) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(state);
        }
        return bytes.toByteArray();
    }

    private static Object fromBytes(byte[] bytes, ClassLoader loader) throws IOException, ClassNotFoundException {
        try (var in = new ClassLoaderObjectInputStream(loader, new ByteArrayInputStream(bytes))) {
            return in.readObject();
        }
    }
}
