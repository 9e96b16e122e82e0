package io.ringsim.plugin;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * One kind of plug-in, such as failure detectors. It resolves the names in scenario files to implementations.
 *
 * @param title the name of the kind in messages, such as {@code failure detector}
 * @param builtIn the built-in implementations that have neither state nor options
 * @param reserved the names of the other built-in implementations. The caller resolves these names itself, and no
 *     plug-in may use them
 */
@API(status = API.Status.INTERNAL)
public record PluginKind<T extends Plugin>(String title, Class<T> type, List<T> builtIn, List<String> reserved) {
    /**
     * Returns all names, the reserved ones first.
     *
     * @throws PluginException if a plug-in cannot be loaded, or two have the same name
     */
    public List<String> names() {
        return Stream.concat(reserved.stream(), installed().keySet().stream()).toList();
    }

    /** Returns the part of an error message that tells the user how to correct an unknown name. */
    public String remedy() {
        return (names().isEmpty() ? "none is installed" : "expected one of " + String.join(", ", names()))
                + "; add a plug-in with --plugin FILE.jar, or to the class path";
    }

    /**
     * Looks up a plug-in by name, and validates its options. A reserved name counts as unknown.
     *
     * @param durationParser the parser for options that are durations
     * @throws IllegalArgumentException if the name is unknown
     * @throws InvalidPluginOptionsException if the plug-in rejects the options
     */
    public ConfiguredPlugin<T> configure(
            String name, SortedMap<String, String> options, Function<String, Duration> durationParser) {
        var plugin = installed().get(name);
        if (plugin == null) {
            throw new IllegalArgumentException("unknown " + title + " '" + name + "'; " + remedy());
        }
        var configured = new ConfiguredPlugin<>(this, plugin, options, durationParser);
        configured.validate();
        return configured;
    }

    private SortedMap<String, InstalledPlugin> installed() {
        var byName = new TreeMap<String, InstalledPlugin>();
        builtIn.forEach(plugin ->
                byName.put(plugin.name(), new InstalledPlugin(plugin.name(), plugin.getClass(), () -> plugin)));
        for (var plugin : InstalledPlugin.all()) {
            if (type.isAssignableFrom(plugin.type())) {
                var duplicate = byName.put(plugin.name(), plugin);
                if (duplicate != null || reserved.contains(plugin.name())) {
                    var firstDefiner =
                            duplicate == null ? "RingSim" : duplicate.type().getName();
                    throw new PluginException(
                            describe(plugin.name()) + " is defined twice, by " + firstDefiner + " and by "
                                    + plugin.type().getName() + "; rename or remove one plug-in",
                            /* cause= */ null);
                }
            }
        }
        return byName;
    }

    String describe(String name) {
        return title + " plug-in '" + name + "'";
    }

    /** Returns the exception for a plug-in whose result breaks the contract of its interface. */
    public PluginException invalidResult(String name, String problem) {
        return new PluginException(describe(name) + " " + problem, /* cause= */ null);
    }
}
