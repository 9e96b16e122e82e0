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
 * @param reader the parser that creates the fault from those keys
 * @param generator the generator of a random fault, or null if this kind is never generated
 * @param takesNodeList whether a list of nodes gives one fault for all of them, instead of one step per node
 */
record FaultKind(
        String name,
        MappingSchema keys,
        Function<FaultKeys, Optional<? extends Fault>> reader,
        @Nullable Function<FaultDraw, Optional<? extends Fault>> generator,
        boolean takesNodeList) {
    FaultKind(
            String name,
            MappingSchema keys,
            Function<FaultKeys, Optional<? extends Fault>> reader,
            @Nullable Function<FaultDraw, Optional<? extends Fault>> generator) {
        this(name, keys, reader, generator, false);
    }
}
