package io.ringsim.runtime.persistence;

import akka.actor.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import io.ringsim.runtime.JournalDatabase;
import io.ringsim.runtime.SimulatedJournal.Failure;
import io.ringsim.runtime.StoredValue;
import io.ringsim.runtime.VirtualProcess;
import io.ringsim.runtime.VirtualScheduler;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.Future;

/** A persistence plugin's connection to the {@link JournalDatabase}, with the serializers of its actor system. */
record JournalClient(
        JournalDatabase database, VirtualProcess process, Serialization serialization, boolean requiresSerializer) {
    static JournalClient of(ActorSystem system, Config plugin) {
        var scheduler = Objects.requireNonNull(VirtualScheduler.of(system), "the actor system is not simulated");
        boolean requiresSerializer = !plugin.hasPath("test-serialization") || plugin.getBoolean("test-serialization");
        return new JournalClient(
                scheduler.world().journal(),
                scheduler.process(),
                SerializationExtension.get(system),
                requiresSerializer);
    }

    /** Runs an operation on the database. {@code failure} is the kind of injected fault that can fail the operation. */
    <T> Future<T> request(String persistenceId, Failure failure, Supplier<T> operation) {
        return database.request(process, persistenceId, failure, operation);
    }

    Future<Void> update(String persistenceId, Failure failure, Runnable operation) {
        return request(persistenceId, failure, () -> {
            operation.run();
            return null;
        });
    }

    StoredValue serialize(Object value) {
        return StoredValue.of(value, serialization, requiresSerializer);
    }

    StoredValue serializeSnapshot(Object state) {
        return StoredValue.ofSnapshot(state, serialization, requiresSerializer);
    }

    Object deserialize(StoredValue value) {
        return value.reader().apply(serialization);
    }

    @Nullable
    StoredValue serializeMetadata(Option<Object> metadata) {
        return metadata.isEmpty() ? null : serialize(metadata.get());
    }

    Option<Object> deserializeMetadata(@Nullable StoredValue metadata) {
        return metadata == null ? Option.empty() : Option.apply(deserialize(metadata));
    }
}
