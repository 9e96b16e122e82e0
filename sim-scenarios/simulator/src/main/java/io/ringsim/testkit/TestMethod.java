package io.ringsim.testkit;

import io.ringsim.runtime.commandline.ReportNames;
import io.ringsim.runtime.junit.SeededTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * One execution of a JUnit method that runs scenarios.
 *
 * @param folder the parent directory of the execution's run folders
 */
record TestMethod(Class<?> type, String name, Path folder) {
    /** Returns a new execution of the method, whose folder differs from those of earlier executions. */
    static TestMethod nextExecution(Class<?> type, String name) {
        var className = SeededTests.name(type);
        var folderName = name + ReportNames.nextSuffix(className + "." + name);
        return new TestMethod(type, name, SeededTests.reportDirectory().resolve(className, folderName));
    }

    /** Returns a new execution of the {@code @TestFactory} method on the call stack, or else of the class's nearest caller. */
    static TestMethod nextExecutionOfCaller(Class<?> callee) {
        var callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.dropWhile(frame ->
                                frame.getDeclaringClass() == TestMethod.class || frame.getDeclaringClass() == callee)
                        .toList());
        var caller = callers.stream().filter(TestMethod::isFactory).findFirst().orElse(callers.getFirst());
        return nextExecution(caller.getDeclaringClass(), caller.getMethodName());
    }

    private static boolean isFactory(StackWalker.StackFrame frame) {
        return Stream.of(frame.getDeclaringClass().getDeclaredMethods())
                .anyMatch(method -> method.getName().equals(frame.getMethodName())
                        && AnnotationSupport.isAnnotated(method, TestFactory.class));
    }

    String replayCommand(long seed) {
        return SeededTests.replayCommand(type, name, seed);
    }
}
