package io.ringsim.runtime.inspect;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The application code that is calling a hook, read from the stack.
 *
 * @param entry the application's method that the JDK, Scala or Akka called
 * @param writer the name of the class that contains the instrumented instruction
 * @param isRunByFuture whether a future called the entry
 */
public record Callback(StackFrame entry, String writer, boolean isRunByFuture) {
    private static final int MAX_FRAMES = 12;

    public static Optional<Callback> current() {
        List<StackFrame> frames = StackWalker.getInstance().walk(Callback::framesFromApplicationCode);
        var applicationFrames = frames.stream()
                .takeWhile(frame -> ObjectInspection.isApplication(frame.getClassName()))
                .toList();
        if (applicationFrames.isEmpty()) {
            return Optional.empty();
        }
        var innermost = applicationFrames.get(0);
        var outermost = applicationFrames.get(applicationFrames.size() - 1);
        boolean isRunByFuture = frames.stream().skip(applicationFrames.size()).anyMatch(Callback::isInFuture);
        return Optional.of(new Callback(outermost, innermost.getClassName(), isRunByFuture));
    }

    private static List<StackFrame> framesFromApplicationCode(Stream<StackFrame> stack) {
        return stack.dropWhile(frame -> !ObjectInspection.isApplication(frame.getClassName()))
                .limit(MAX_FRAMES)
                .toList();
    }

    private static boolean isInFuture(StackFrame frame) {
        var className = frame.getClassName();
        return className.startsWith("java.util.concurrent.CompletableFuture")
                || className.startsWith("scala.concurrent.impl.");
    }

    public String sourceLocation() {
        return entry.getFileName() + ":" + entry.getLineNumber();
    }
}
