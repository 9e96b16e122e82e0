package io.ringsim.runtime;

import io.ringsim.runtime.commandline.BuildTool;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

/**
 * The test that calls a {@link SimulationSweep}, found on the stack. Test frameworks are recognized by name, because
 * none of them has to be on the class path.
 *
 * @param method the test method, or an empty string if tests are not methods, as in ScalaTest
 */
record CallingTest(Class<?> type, String method, int line) {
    private static final List<String> SKIP_EXCEPTIONS = List.of(
            "org.junit.internal.AssumptionViolatedException",
            "org.opentest4j.IncompleteExecutionException",
            "org.scalatest.exceptions.TestCanceledException",
            "org.scalatest.exceptions.TestPendingException",
            "org.testng.SkipException");

    /** Returns the nearest {@code @Test} method, or else the nearest ScalaTest suite, or else the direct caller. */
    static CallingTest find() {
        var callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.dropWhile(CallingTest::isSweepFrame).toList());
        var test = callers.stream()
                .filter(frame -> isSuite(frame) || isTestMethod(frame))
                .findFirst()
                .orElse(callers.get(0));
        return new CallingTest(
                test.getDeclaringClass(), isTestMethod(test) ? test.getMethodName() : "", test.getLineNumber());
    }

    /** Returns whether a test framework uses the exception to skip a test. */
    static boolean isSkip(Throwable thrown) {
        return SKIP_EXCEPTIONS.stream().anyMatch(name -> isSubtype(thrown.getClass(), name));
    }

    String name() {
        return BuildTool.name(type) + "." + (method.isEmpty() ? "line" + line : method);
    }

    private static boolean isSweepFrame(StackFrame frame) {
        return frame.getDeclaringClass() == CallingTest.class || frame.getDeclaringClass() == SimulationSweep.class;
    }

    private static boolean isTestMethod(StackFrame frame) {
        return Stream.of(frame.getDeclaringClass().getDeclaredMethods())
                .filter(method -> method.getName().equals(frame.getMethodName()))
                .flatMap(method -> Stream.of(method.getAnnotations()))
                .anyMatch(annotation -> annotation.annotationType().getName().endsWith("Test"));
    }

    private static boolean isSuite(StackFrame frame) {
        var type = frame.getDeclaringClass();
        return !Modifier.isAbstract(type.getModifiers())
                && !type.getName().startsWith("org.scalatest.")
                && isSubtype(type, "org.scalatest.Suite");
    }

    private static boolean isSubtype(Class<?> type, String name) {
        return type.getName().equals(name)
                || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .anyMatch(parent -> isSubtype(parent, name));
    }
}
