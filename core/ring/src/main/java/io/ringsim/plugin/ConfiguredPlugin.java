package io.ringsim.plugin;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A plug-in with valid options, and the factory of its instances. An immutable value. */
@API(status = API.Status.INTERNAL)
public final class ConfiguredPlugin<T extends Plugin> implements Supplier<T> {
    private final PluginKind<T> kind;
    private final InstalledPlugin plugin;
    private final SortedMap<String, String> options;
    private final Function<String, Duration> durationParser;

    ConfiguredPlugin(
            PluginKind<T> kind,
            InstalledPlugin plugin,
            SortedMap<String, String> options,
            Function<String, Duration> durationParser) {
        this.kind = kind;
        this.plugin = plugin;
        this.options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
        this.durationParser = durationParser;
    }

    public String name() {
        return plugin.name();
    }

    public SortedMap<String, String> options() {
        return options;
    }

    /**
     * Returns a new, configured instance. If a method of the plug-in throws an exception or returns null, the caller of
     * that method gets a {@link PluginException}.
     */
    @Override
    public T get() {
        var instance = newGuardedInstance();
        instance.configure(new PluginOptions(options, durationParser));
        return instance;
    }

    /** Returns the failure of an instance that has not returned on a thread after the given time, with its current line. */
    public PluginException hangOf(Thread thread, String time) {
        return PluginException.hangOf(toString(), plugin.type(), thread, time);
    }

    /**
     * Checks the options by configuring a temporary instance.
     *
     * @throws InvalidPluginOptionsException if the plug-in rejects an option, does not read one, or fails
     */
    void validate() {
        var pluginOptions = new PluginOptions(options, durationParser);
        var errors = new TreeMap<String, String>();
        try {
            newGuardedInstance().configure(pluginOptions);
            pluginOptions.rejectUnknown();
        } catch (PluginException failure) {
            // If an option was invalid, the plug-in probably failed on its fallback value, so only the option is
            // reported. The empty key stands for the plug-in as a whole.
            if (pluginOptions.errors().isEmpty()) {
                errors.put("", describeFailure(failure));
            }
        }
        pluginOptions.errors().forEach((key, problem) -> errors.put(key, key + " of " + this + ": " + problem));
        if (!errors.isEmpty()) {
            throw new InvalidPluginOptionsException(errors);
        }
    }

    private String describeFailure(PluginException failure) {
        return failure.getCause() instanceof IllegalArgumentException rejection
                ? this + ": " + rejection.getMessage()
                : String.valueOf(failure.getMessage());
    }

    /** Creates an instance behind a proxy that turns its exceptions and null results into {@link PluginException}s, and watches its calls. */
    private T newGuardedInstance() {
        var target = PluginWatchdog.call(this, plugin.type(), this::newInstance);
        var type = kind.type();
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        PluginWatchdog.call(this, plugin.type(), () -> invoke(target, method, arguments))));
    }

    private Plugin newInstance() {
        try {
            return plugin.factory().get();
        } catch (ServiceConfigurationError failure) {
            throw PluginException.thrownBy(toString(), plugin.type(), failure);
        }
    }

    @SuppressWarnings("PMD.PreserveStackTrace") // unwraps the InvocationTargetException and keeps its cause
    private @Nullable Object invoke(Plugin target, Method method, Object[] arguments) {
        try {
            var result = method.invoke(target, arguments);
            if (result == null && method.getReturnType() != void.class) {
                throw kind.invalidResult(name(), "returned null from " + method.getName());
            }
            if (result instanceof List<?> list && list.stream().anyMatch(Objects::isNull)) {
                throw kind.invalidResult(name(), "returned a null element from " + method.getName());
            }
            return result;
        } catch (InvocationTargetException thrown) {
            if (thrown.getTargetException() instanceof OutOfMemoryError outOfMemory) {
                throw outOfMemory;
            }
            throw PluginException.thrownBy(toString(), plugin.type(), thrown.getTargetException());
        } catch (IllegalAccessException impossible) {
            throw new LinkageError("the methods of " + kind.type() + " are not public", impossible);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConfiguredPlugin<?> that
                && plugin.type() == that.plugin.type()
                && options.equals(that.options);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name(), options);
    }

    @Override
    public String toString() {
        return kind.describe(name());
    }
}
