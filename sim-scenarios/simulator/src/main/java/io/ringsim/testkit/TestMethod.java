package io.ringsim.testkit;

import io.ringsim.runtime.junit.SeededTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;

/** A JUnit method that runs scenarios. */
record TestMethod(Class<?> type, String name) {
    /** Returns the {@code @TestFactory} method on the call stack, or else the nearest caller of the given class. */
    static TestMethod findCallerOf(Class<?> callee) {
        var callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(frame -> new TestMethod(frame.getDeclaringClass(), frame.getMethodName()))
                        .dropWhile(method -> method.type() == TestMethod.class || method.type() == callee)
                        .toList());
        return callers.stream().filter(TestMethod::isFactory).findFirst().orElse(callers.get(0));
    }

    private boolean isFactory() {
        return Stream.of(type.getDeclaredMethods())
                .anyMatch(method ->
                        method.getName().equals(name) && AnnotationSupport.isAnnotated(method, TestFactory.class));
    }

    /** Returns the parent directory of the method's run folders. */
    Path folder() {
        return SeededTests.reportDirectory().resolve(SeededTests.name(type)).resolve(name);
    }

    String replayCommand(long seed) {
        return SeededTests.replayCommand(type, name, seed);
    }
}
