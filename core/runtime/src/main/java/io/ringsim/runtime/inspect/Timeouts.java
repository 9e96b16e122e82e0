package io.ringsim.runtime.inspect;

import akka.pattern.CircuitBreakerOpenException;
import io.ringsim.runtime.library.AkkaNames;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the timers with which Akka fails an operation, such as an ask. The scheduler's API does not mark them, so
 * they are recognized by the class of the closure that their task wraps.
 */
public final class Timeouts {
    private static final ClassValue<Boolean> FAILS_AN_OPERATION = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.of(
                            "pattern.PromiseActorRef",
                            "pattern.CircuitBreaker",
                            "stream.impl.Timers$Completion",
                            "stream.impl.Timers$Initial")
                    .anyMatch(name -> type.getName().startsWith(AkkaNames.PACKAGE + name));
        }
    };
    /** The fields of a task class in which Akka wraps a timer's closure. Empty for all other classes. */
    private static final ClassValue<List<Field>> CAPTURED_FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            boolean isWrapper = Stream.of("actor.Scheduler", "stream.stage.TimerGraphStageLogic")
                    .anyMatch(name -> type.getName().startsWith(AkkaNames.PACKAGE + name));
            return isWrapper
                    ? Arrays.stream(type.getDeclaredFields())
                            .filter(Field::trySetAccessible)
                            .toList()
                    : List.of();
        }
    };

    private Timeouts() {}

    public static boolean isTimeout(Runnable task) {
        try {
            for (var field : CAPTURED_FIELDS.get(task.getClass())) {
                var value = field.get(task);
                if (value != null && FAILS_AN_OPERATION.get(value.getClass())) {
                    return true;
                }
            }
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
        return FAILS_AN_OPERATION.get(task.getClass());
    }

    /**
     * Returns whether an exception reports a timeout. Libraries have their own exception classes, so a class whose name
     * contains a word such as "Timeout" or "TimedOut" counts too.
     */
    public static boolean isTimeout(@Nullable Throwable thrown) {
        if (thrown instanceof TimeoutException || thrown instanceof CircuitBreakerOpenException) {
            return true;
        }
        return thrown != null && thrown.getClass().getSimpleName().matches(".*Timed?[oO]ut.*");
    }
}
