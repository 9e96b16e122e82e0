package io.ringsim.runtime.linearizability;

import org.jspecify.annotations.Nullable;

/**
 * The behavior of a system if calls run one at a time.
 *
 * @param <S> the type of the state, which is immutable
 * @param <C> the type of the calls
 */
public interface Specification<S extends @Nullable Object, C> {
    S initial();

    S nextState(S state, C call);

    /** Returns the result of a call, given the state before the call. */
    @Nullable
    Object result(S state, C call);

    /** Returns true if the call is known to change no state in which it has this result. */
    boolean onlyReads(C call, @Nullable Object result);

    /** Returns true if the state after the call is known not to depend on the state before the call. */
    boolean overwrites(C call);
}
