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

    /** The values are soft, because their classes refer to the key. */
    private static final Map<ClassLoader, SoftReference<List<InstalledPlugin>>> FOUND = new WeakHashMap<>();

    /**
     * Returns the plug-ins that the thread's context class loader provides.
     *
     * @throws PluginException if one of them cannot be loaded
     */
    public static synchronized List<InstalledPlugin> all() {
        var loader = Thread.currentThread().getContextClassLoader();
        var cached = FOUND.get(loader);
        var plugins = cached == null ? null : cached.get();
        if (plugins == null) {
            plugins = load(loader);
            FOUND.put(loader, new SoftReference<>(plugins));
        }
        return plugins;
    }

    private static List<InstalledPlugin> load(ClassLoader loader) {
        try {
            return ServiceLoader.load(Plugin.class, loader).stream()
                    .map(provider -> new InstalledPlugin(nameOf(provider.get()), provider.type(), provider))
                    .toList();
        } catch (ServiceConfigurationError | LinkageError broken) {
            var problem = broken instanceof LinkageError
                    ? broken.toString()
                    : String.valueOf(broken.getMessage()).replace(Plugin.class.getName() + ": ", "");
            throw new PluginException(
                    "cannot load a plug-in: " + problem
                            + (broken.getCause() == null ? "" : " (" + broken.getCause() + ")")
                            + "; each class in " + SERVICE_FILE
                            + " needs a public constructor without parameters, and the libraries that it uses",
                    broken);
        }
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
                    null);
        }
        return name;
    }
}
