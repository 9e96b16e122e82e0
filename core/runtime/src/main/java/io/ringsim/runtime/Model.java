package io.ringsim.runtime;

import io.ringsim.runtime.linearizability.Specification;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of a system: its behavior if calls run one at a time. A {@link CallHistory} is checked
 * against a model. This one is a counter whose call adds an amount and returns the sum:
 *
 * <pre>{@code
 * Model<Integer, Integer, Integer> counter = Model.of(0, Integer::sum, Integer::sum);
 * }</pre>
 *
 * <p>States, calls and results must be immutable values with {@code equals} and {@code hashCode}, such as records.
 * States and results may be null. Immutable and thread-safe.
 *
 * @param <S> the type of the state
 * @param <C> the type of the calls
 * @param <R> the type of the results
 */
public final class Model<S extends @Nullable Object, C, R extends @Nullable Object> {
    private final S initial;
    private final BiFunction<S, C, S> nextState;
    private final BiFunction<S, C, R> result;
    private final @Nullable Function<C, ?> key;
    private final boolean isBuiltIn;

    private Model(
            S initial,
            BiFunction<S, C, S> nextState,
            BiFunction<S, C, R> result,
            @Nullable Function<C, ?> key,
            boolean isBuiltIn) {
        this.initial = initial;
        this.nextState = Objects.requireNonNull(nextState, "nextState");
        this.result = Objects.requireNonNull(result, "result");
        this.key = key;
        this.isBuiltIn = isBuiltIn;
    }

    /**
     * Creates a model from two functions without side effects. The check tries many orders, so both functions must accept
     * every call in every state.
     *
     * @param nextState returns the state after a call, given the state before the call
     * @param result returns the result of a call, given the state before the call
     */
    public static <S extends @Nullable Object, C, R extends @Nullable Object> Model<S, C, R> of(
            S initial, BiFunction<S, C, S> nextState, BiFunction<S, C, R> result) {
        return new Model<>(initial, nextState, result, /* key= */ null, /* isBuiltIn= */ false);
    }

    /**
     * {@return the model of a single value} Its calls are those of {@link KeyValueCall} that have no key.
     *
     * @param initial the value before the first write, or null for none
     */
    public static Model<?, KeyValueCall, Object> register(@Nullable Object initial) {
        return builtIn(KeyValueCall.toState(initial), KeyValueCall::registerKey);
    }

    /**
     * {@return the model of a map that is initially empty} Its calls are those of {@link KeyValueCall} that have a key.
     * Each key is checked separately.
     */
    public static Model<?, KeyValueCall, Object> map() {
        return builtIn(Optional.empty(), KeyValueCall::mapKey);
    }

    private static Model<?, KeyValueCall, Object> builtIn(Optional<Object> initial, Function<KeyValueCall, ?> key) {
        return new Model<>(
                initial,
                (state, call) -> call.nextState(state),
                (state, call) -> call.result(state),
                key,
                /* isBuiltIn= */ true);
    }

    /**
     * {@return a copy that checks the calls of each key separately} That is much faster, and correct if calls with
     * different keys do not affect each other. Every key has a separate state, which starts as the initial state.
     *
     * @param key returns the key of a call; keys are compared with {@code equals}
     * @throws IllegalStateException if this model is built in or already partitioned
     */
    public Model<S, C, R> partitionedBy(Function<C, ?> key) {
        if (this.key != null) {
            throw new IllegalStateException("only a model from Model.of can be partitioned, and only once");
        }
        return new Model<>(initial, nextState, result, Objects.requireNonNull(key, "key"), /* isBuiltIn= */ false);
    }

    /** Returns the key of the call's partition, or empty if the model has only one partition. */
    Optional<Object> keyOf(C call) {
        return key == null ? Optional.empty() : Optional.ofNullable(key.apply(call));
    }

    /** Returns a recorded result in the form that the model uses. A built-in model rejects a result of the wrong type. */
    @Nullable
    Object normalize(C call, @Nullable Object recorded) {
        return isBuiltIn ? ((KeyValueCall) call).normalize(recorded) : recorded;
    }

    /** Returns this model in the form that the linearizability checker uses. */
    Specification<S, C> specification() {
        return new Specification<S, C>() {
            @Override
            public S initial() {
                return initial;
            }

            @Override
            public S nextState(S state, C call) {
                return nextState.apply(state, call);
            }

            @Override
            public @Nullable Object result(S state, C call) {
                return result.apply(state, call);
            }

            @Override
            public boolean onlyReads(C call, @Nullable Object recorded) {
                return isBuiltIn && ((KeyValueCall) call).onlyReads(recorded);
            }

            @Override
            public boolean overwrites(C call) {
                return isBuiltIn && ((KeyValueCall) call).overwrites();
            }
        };
    }
}
