package io.ringsim.runtime;

import io.ringsim.runtime.linearizability.Specification;

/** Access to the specification of a {@link Model}, for the tests of the linearizability checker. */
public final class Specifications {
    private Specifications() {}

    public static <S, C> Specification<S, C> of(Model<S, C, ?> model) {
        return model.specification();
    }
}
