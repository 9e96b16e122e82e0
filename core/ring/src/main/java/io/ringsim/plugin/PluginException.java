package io.ringsim.plugin;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The failure of a plug-in: it cannot be loaded, has thrown an exception, or has returned an invalid result. */
@API(status = API.Status.INTERNAL)
public final class PluginException extends RuntimeException {
    public PluginException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Describes an exception of a plug-in, with the topmost stack frame in the plug-in's class. */
    static PluginException thrownBy(String plugin, Class<?> type, Throwable thrown) {
        var sourceLocation = Stream.of(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(type.getName()))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return findInCauses(thrown)
                .orElseGet(() -> new PluginException(plugin + " threw " + thrown + sourceLocation, thrown));
    }

    /** Returns the failure of a plug-in that is, or has caused, the given exception. */
    public static Optional<PluginException> findInCauses(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(PluginException.class::isInstance)
                .map(PluginException.class::cast)
                .findFirst();
    }
}
