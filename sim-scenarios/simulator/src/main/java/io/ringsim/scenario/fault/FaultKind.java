package io.ringsim.scenario.fault;

import io.ringsim.scenario.Fault;
import io.ringsim.yaml.MappingSchema;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one kind of fault: its scenario file syntax and its random generator.
 *
 * @param keys the schema of its keys, excluding those common to all steps
 * @param reader the parser that creates the fault from those keys, or null if the name is only that of a generator
 * @param generator the generator of a random fault, or null if this kind is never generated
 * @param scope what the key {@code node} selects
 */
record FaultKind(
        String name,
        MappingSchema keys,
        @Nullable Function<FaultKeys, Optional<? extends Fault>> reader,
        @Nullable Function<FaultDraw, Optional<? extends Fault>> generator,
        Faults.Scope scope) {
    FaultKind(
            String name,
            MappingSchema keys,
            @Nullable Function<FaultKeys, Optional<? extends Fault>> reader,
            @Nullable Function<FaultDraw, Optional<? extends Fault>> generator) {
        this(name, keys, reader, generator, Faults.Scope.NODE);
    }
}
