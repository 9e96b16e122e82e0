package io.ringsim.plugin;

import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** A plug-in class that {@link ServiceLoader} has found, or a built-in one. */
@API(status = API.Status.INTERNAL)
public record InstalledPlugin(String name, Class<?> type, Supplier<? extends Plugin> factory) {
    /** The resource that lists the plug-ins of a jar. */
    public static final String SERVICE_FILE = "META-INF/services/" + Plugin.class.getName();

    /**
     * The plug-ins of each class loader. The lists are held by soft references, because the plug-in classes refer to
     * their loader, and a strong reference would keep the weak key from ever being collected.
     */
    private static final Map<ClassLoader, SoftReference<List<InstalledPlugin>>> BY_CLASS_LOADER = new WeakHashMap<>();

    /**
     * Returns the plug-ins that the thread's context class loader provides.
     *
     * @throws PluginException if one of them cannot be loaded
     */
    public static synchronized List<InstalledPlugin> all() {
        var loader = Thread.currentThread().getContextClassLoader();
        var cached = BY_CLASS_LOADER.get(loader);
        var plugins = cached == null ? null : cached.get();
        if (plugins == null) {
            plugins = load(loader);
            BY_CLASS_LOADER.put(loader, new SoftReference<>(plugins));
        }
        return plugins;
    }

    private static List<InstalledPlugin> load(ClassLoader loader) {
        try {
            return ServiceLoader.load(Plugin.class, loader).stream()
                    .map(InstalledPlugin::of)
                    .toList();
        } catch (ServiceConfigurationError | LinkageError error) {
            var problem = error instanceof LinkageError
                    ? error.toString()
                    : String.valueOf(error.getMessage()).replace(Plugin.class.getName() + ": ", "");
            throw new PluginException(
                    "cannot load a plug-in: " + problem
                            + (error.getCause() == null ? "" : " (" + error.getCause() + ")")
                            + "; each class in " + SERVICE_FILE
                            + " needs a public constructor without parameters, and the libraries that it uses",
                    error);
        }
    }

    private static InstalledPlugin of(ServiceLoader.Provider<Plugin> provider) {
        var type = provider.type();
        return new InstalledPlugin(
                PluginWatchdog.call("plug-in " + type.getName(), type, () -> nameOf(provider.get())), type, provider);
    }

    private static String nameOf(Plugin plugin) {
        var title = "plug-in " + plugin.getClass().getName();
        String name;
        try {
            name = plugin.name();
        } catch (RuntimeException thrown) {
            throw PluginException.thrownBy(title, plugin.getClass(), thrown);
        }
        if (name == null || !name.matches("[A-Za-z][A-Za-z0-9._-]*")) {
            throw new PluginException(
                    title + " has the invalid name '" + name
                            + "'; use a letter, then letters, digits, '.', '_' and '-'",
                    /* cause= */ null);
        }
        return name;
    }
}
