package io.ringsim.scenario.fault;

import io.ringsim.scenario.Fault;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.yaml.InlineYaml;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one kind of fault: its scenario file syntax and its random generator.
 *
 * @param form the keys of the fault, excluding those common to all steps; null for a kind that only names a generator,
 *     such as {@code message-loss}, and so cannot be a step of a timeline
 * @param generator the generator of a random fault, or null if this kind is never generated
 * @param scope what the key {@code node} selects
 */
record FaultKind<F extends Fault>(
        String name,
        Class<F> type,
        @Nullable Form<F> form,
        @Nullable Function<FaultDraw, Optional<F>> generator,
        Faults.Scope scope) {
    FaultKind(
            String name, Class<F> type, @Nullable Form<F> form, @Nullable Function<FaultDraw, Optional<F>> generator) {
        this(name, type, form, generator, Faults.Scope.NODE);
    }

    /** Returns the form, which must not be null. */
    Form<F> requireForm() {
        return Objects.requireNonNull(form);
    }

    void write(Fault fault, InlineYaml step) {
        requireForm().write(type.cast(fault), step);
    }
}
