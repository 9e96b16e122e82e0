package io.ringsim.runtime;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import scala.MatchError;

/**
 * The test that a sweep runs.
 *
 * @param name the name in reports and file names
 * @param source the class that contains the test's code
 */
@API(status = API.Status.INTERNAL)
public record TestIdentity(String name, Class<?> source) {
    /**
     * Returns a key that is equal for failures of the same kind: the name of a violated assertion or of raced state, or else the class of
     * the root cause and the lines of the test that it came from. The message is ignored, because it contains values.
     */
    String kindOf(Throwable thrown) {
        if (thrown instanceof StepAssertions.Violated violated) {
            return violated.assertion;
        }
        var root = rootCause(thrown);
        if (root instanceof WorldViolationException violation && violation.kind != null) {
            return violation.kind;
        }
        var frames = Stream.of(root.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(EventLoop.class.getName()))
                .toList();
        var testClassPrefix = source.getNestHost().getName() + "$";
        var testFrames = frames.stream()
                .filter(frame -> (frame.getClassName() + "$").startsWith(testClassPrefix))
                .toList();
        var place = testFrames.isEmpty() ? frames.stream().limit(1).toList() : testFrames;
        return root.getClass().getName() + " " + (place.isEmpty() ? "" : place);
    }

    /** Returns whether an exception is of a class that no program throws on purpose when an operation takes too long. */
    static boolean isProgrammingError(Throwable thrown) {
        return thrown instanceof NullPointerException
                || thrown instanceof ClassCastException
                || thrown instanceof IndexOutOfBoundsException
                || thrown instanceof ArithmeticException
                || thrown instanceof UnsupportedOperationException
                || thrown instanceof MatchError;
    }

    /** Returns the last exception in the chain of causes, which may be circular. */
    public static Throwable rootCause(Throwable thrown) {
        var visited = Collections.<Throwable>newSetFromMap(new IdentityHashMap<>());
        var last = thrown;
        for (var cause = thrown; cause != null && visited.add(cause); cause = cause.getCause()) {
            last = cause;
        }
        return last;
    }

    /** Returns whether a call has failed because of a bug, and not because of a fault such as a timeout. */
    static boolean isDefect(Throwable thrown) {
        var cause = rootCause(thrown);
        return cause instanceof AssertionError || isProgrammingError(cause);
    }
}
