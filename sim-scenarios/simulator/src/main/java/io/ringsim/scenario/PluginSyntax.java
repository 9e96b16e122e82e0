package io.ringsim.scenario;

import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.plugin.InvalidPluginOptionsException;
import io.ringsim.plugin.Plugin;
import io.ringsim.plugin.PluginKind;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and writes the selection of a plug-in: either {@code NAME} or {@code { name: NAME, OPTION: VALUE }}. */
public final class PluginSyntax {
    private PluginSyntax() {}

    /** Returns the keys of a selection in either form. */
    static Keys keys(Yaml value, String path, Problems problems) {
        if (value instanceof Yaml.Mapping mapping) {
            return new Keys(mapping, path, problems);
        }
        var nameOnly = Collections.singletonMap("name", new Yaml.Entry(value.place(), value));
        return new Keys(new Yaml.Mapping(value.place(), nameOnly), path, problems);
    }

    /** Reads the selection under a key. Returns empty if the key is absent or invalid, or has a reserved name. */
    public static <T extends Plugin> Optional<ConfiguredPlugin<T>> read(
            PluginKind<T> kind, Keys parent, String key, Problems problems) {
        return parent.value(key)
                .flatMap(value -> read(kind, keys(value, parent.path() + "." + key, problems), "name", List.of()));
    }

    /**
     * Reads a selection. Returns empty if it is invalid, or has a reserved name.
     *
     * @param otherKeys the keys that the caller reads; all remaining keys are options
     */
    public static <T extends Plugin> Optional<ConfiguredPlugin<T>> read(
            PluginKind<T> kind, Keys keys, String nameKey, List<String> otherKeys) {
        Optional<String> name = keys.require(nameKey, kind.remedy()) ? keys.text(nameKey) : Optional.empty();
        if (name.filter(kind.reserved()::contains).isPresent()) {
            keys.finish();
            return Optional.empty();
        }

        boolean isUnknown = name.isPresent() && !kind.names().contains(name.get());
        var options = new TreeMap<String, String>();
        keys.forEach((key, value) -> {
            if (!isUnknown && !key.equals(nameKey) && !otherKeys.contains(key)) {
                keys.text(key).ifPresent(text -> options.put(key, text));
            }
        });
        if (isUnknown) {
            var guess = Suggestion.findClosest(name.get(), kind.names())
                    .map(closestName -> " (did you mean " + closestName + "?)");
            keys.error(nameKey, kind.title() + " '" + name.get() + "' is not known" + guess.orElse(""), kind.remedy());
            return Optional.empty();
        }

        try {
            return name.map(pluginName -> kind.configure(pluginName, options, Units::time));
        } catch (InvalidPluginOptionsException invalid) {
            report(invalid, keys);
            return Optional.empty();
        }
    }

    /** Reports each error at the position of its option. */
    public static void report(InvalidPluginOptionsException invalid, Keys keys) {
        invalid.errors().forEach((key, problem) -> keys.error(key, problem, ""));
    }

    public static InlineYaml write(ConfiguredPlugin<?> plugin) {
        var yaml = new InlineYaml().text("name", plugin.name());
        writeOptions(plugin, yaml);
        return yaml;
    }

    public static void writeOptions(ConfiguredPlugin<?> plugin, InlineYaml yaml) {
        plugin.options().forEach((key, text) -> yaml.put(YamlText.quoteIfNeeded(key), formatValue(text)));
    }

    /** Returns the value of an option as YAML. */
    public static String formatValue(String text) {
        return text.matches("-?\\d+(\\.\\d+)?|true|false") ? text : YamlText.quoteIfNeeded(text);
    }
}
