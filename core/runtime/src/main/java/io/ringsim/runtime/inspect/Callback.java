package io.ringsim.runtime.inspect;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;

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
        List<StackFrame> frames = StackWalker.getInstance()
                .walk(stack -> stack.dropWhile(frame -> !ActorState.isApplication(frame.getClassName()))
                        .limit(MAX_FRAMES)
                        .toList());
        var applicationFrames = frames.stream()
                .takeWhile(frame -> ActorState.isApplication(frame.getClassName()))
                .toList();
        boolean isRunByFuture = frames.stream()
                .skip(applicationFrames.size())
                .map(StackFrame::getClassName)
                .anyMatch(name -> name.startsWith("java.util.concurrent.CompletableFuture")
                        || name.startsWith("scala.concurrent.impl."));
        return applicationFrames.isEmpty()
                ? Optional.empty()
                : Optional.of(new Callback(
                        applicationFrames.get(applicationFrames.size() - 1),
                        applicationFrames.get(0).getClassName(),
                        isRunByFuture));
    }

    public String place() {
        return entry.getFileName() + ":" + entry.getLineNumber();
    }
}
