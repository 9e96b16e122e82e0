package io.ringsim.plugin;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The failure of a plug-in: it cannot be loaded, has thrown an exception, hangs, or has returned an invalid result. */
@API(status = API.Status.INTERNAL)
public final class PluginException extends RuntimeException {
    public PluginException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Describes an exception of a plug-in, with the topmost stack frame in the plug-in's class. */
    static PluginException thrownBy(String plugin, Class<?> type, Throwable thrown) {
        var sourceLocation = locationIn(thrown.getStackTrace(), type);
        return findInCauses(thrown)
                .orElseGet(() -> new PluginException(plugin + " threw " + thrown + sourceLocation, thrown));
    }

    /** Describes a call that has not returned on a thread after the given time. */
    static PluginException hangOf(String plugin, Class<?> type, Thread thread, String time) {
        var activity = thread.getState() == Thread.State.RUNNABLE ? "is still running" : "is blocked";
        return new PluginException(
                plugin + " " + activity + locationIn(thread.getStackTrace(), type) + " after " + time,
                /* cause= */ null);
    }

    /** Returns the topmost line in the plug-in's class, or else outside the JDK and RingSim, as in {@code at A.java:7}. */
    private static String locationIn(StackTraceElement[] stack, Class<?> type) {
        var ownFrames = Stream.of(stack)
                .filter(frame -> type != Plugin.class && frame.getClassName().startsWith(type.getName()));
        var foreignFrames = Stream.of(stack)
                .takeWhile(frame -> !frame.getClassName().equals(PluginWatchdog.class.getName()))
                .filter(frame ->
                        frame.getModuleName() == null && !frame.getClassName().startsWith("io.ringsim."));
        return Stream.concat(ownFrames, foreignFrames)
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }

    /** Returns the failure of a plug-in that is, or has caused, the given exception. */
    public static Optional<PluginException> findInCauses(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(PluginException.class::isInstance)
                .map(PluginException.class::cast)
                .findFirst();
    }
}
