package io.ringsim.host.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.ringsim.input.BadInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;

/**
 * Resolves the substitutions of a configuration, unless the result would be too large or too deeply nested. Thirty
 * lines of the form {@code b = ${a}${a}} expand to gigabytes.
 *
 * <p>The library cannot limit or interrupt its resolver. This class therefore first follows all substitutions without
 * building their values, and counts what it visits. The library's unresolved values are not public, so their parts are
 * read by reflection.
 */
final class HoconExpansion {
    /** The maximum size of the result: its characters, plus {@link #VALUE_SIZE} for each value. */
    private static final long MAX_SIZE = 2 << 20;

    private static final int VALUE_SIZE = 16;

    /** The maximum number of nested values and substitutions that lead to a value. */
    private static final int MAX_STEPS = 400;

    private final Path file;
    private final ConfigObject root;

    /** The substitutions that are being followed, outermost first. */
    private final List<ConfigValue> activeSubstitutions = new ArrayList<>();

    /** For each value that is defined several times and is being visited, the index of the next older definition. */
    private final IdentityHashMap<ConfigValue, Integer> olderDefinition = new IdentityHashMap<>();

    /**
     * For each value that is defined several times, the number of completed visits. If the number grows during the
     * visit of one definition, that definition refers to its own key, and has therefore included the older definitions.
     */
    private final IdentityHashMap<ConfigValue, Integer> completedVisits = new IdentityHashMap<>();

    private long size;

    private HoconExpansion(Path file, ConfigObject root) {
        this.file = file;
        this.root = root;
    }

    /**
     * Returns the resolved configuration.
     *
     * @param file the file that it came from, for error messages
     * @throws BadInputException if the result would exceed a limit
     * @throws com.typesafe.config.ConfigException if a substitution cannot be resolved
     */
    static Config resolve(Path file, Config unresolved) {
        new HoconExpansion(file, unresolved.root()).visit(unresolved.root(), List.of(), /* depth= */ 0, /* steps= */ 0);
        return unresolved.resolve();
    }

    /**
     * Adds the size of the part of a value at a path, or of the whole value if the path is empty.
     *
     * @param depth the nesting depth of the value in the resolved configuration
     * @param steps the number of nested values and substitutions that have led to the value
     */
    private void visit(ConfigValue value, List<String> path, int depth, int steps) {
        addSize(VALUE_SIZE, value);
        if (depth > HoconFile.MAX_DEPTH || steps > MAX_STEPS) {
            throw HoconFile.tooDeep(
                    fileOf(offendingValue(value)),
                    offendingValue(value).origin().lineNumber());
        }
        switch (value.getClass().getSimpleName()) {
            case "ConfigReference" -> follow(value, path, depth, steps + 1);
            case "ConfigConcatenation" -> parts(value, "pieces").forEach(piece -> visit(piece, path, depth, steps + 1));
            case "ConfigDelayedMerge", "ConfigDelayedMergeObject" -> visitDefinitions(value, path, depth, steps + 1);
            default -> visitPlain(value, path, depth, steps + 1);
        }
    }

    private void visitPlain(ConfigValue value, List<String> path, int depth, int steps) {
        if (!path.isEmpty()) {
            var child = value instanceof ConfigObject object ? object.get(path.get(0)) : null;
            if (child != null) {
                visit(child, path.subList(1, path.size()), depth, steps);
            }
        } else if (value instanceof ConfigObject object) {
            object.forEach((key, child) -> visitField(key, child, depth + 1, steps));
        } else if (value instanceof ConfigList list) {
            list.forEach(item -> visit(item, path, depth + 1, steps));
        } else {
            int length = value.unwrapped() instanceof String text
                    ? text.length()
                    : value.render().length();
            addSize(length, value);
        }
    }

    private void visitField(String key, ConfigValue value, int depth, int steps) {
        addSize(key.length(), value);
        visit(value, List.of(), depth, steps);
    }

    /** Visits the definitions of a key, newest first. In a definition, the key itself stands for the older ones. */
    private void visitDefinitions(ConfigValue merged, List<String> path, int depth, int steps) {
        var definitions = parts(merged, "stack");
        int first = olderDefinition.getOrDefault(merged, 0);
        if (!path.isEmpty()) {
            definitions.forEach(definition -> visit(definition, path, depth, steps));
            return;
        }
        for (int i = first; i < definitions.size(); i++) {
            olderDefinition.put(merged, i + 1);
            int visits = completedVisits.getOrDefault(merged, 0);
            visit(definitions.get(i), path, depth, steps);
            if (completedVisits.getOrDefault(merged, 0) > visits) {
                break; // the definition has included the older ones
            }
        }
        olderDefinition.put(merged, first);
        completedVisits.merge(merged, 1, Integer::sum);
    }

    @SuppressWarnings("ReferenceEquality") // equal substitutions in different places are different steps
    private void follow(ConfigValue substitution, List<String> path, int depth, int steps) {
        if (activeSubstitutions.stream().anyMatch(outer -> outer == substitution)) {
            return; // the library reports the cycle
        }
        activeSubstitutions.add(substitution);
        // Strips the syntax of ${path}, ${?path} and ${path[]}.
        var name = substitution.render(ConfigRenderOptions.concise()).replaceAll("^\\$\\{\\??|(\\[])?}$", "");
        var target = new ArrayList<>(ConfigUtil.splitPath(name));
        target.addAll(path);
        visit(root, target, depth, steps);
        // In an included file, a substitution is looked up below the place of the include, and then from the root.
        int prefixLength = (Integer) field(substitution, "prefixLength");
        if (prefixLength > 0) {
            visit(root, target.subList(prefixLength, target.size()), depth, steps);
        }
        activeSubstitutions.remove(activeSubstitutions.size() - 1);
    }

    private void addSize(int addedSize, ConfigValue value) {
        size += addedSize;
        if (size > MAX_SIZE) {
            var offendingValue = offendingValue(value);
            throw BadInputException.at(
                    fileOf(offendingValue),
                    offendingValue.origin().lineNumber(),
                    "the configuration expands to more than " + MAX_SIZE + " characters",
                    "use fewer substitutions of substitutions");
        }
    }

    /**
     * Returns the value that an error points to: the outermost substitution being followed, or else the visited value.
     */
    private ConfigValue offendingValue(ConfigValue visited) {
        return activeSubstitutions.isEmpty() ? visited : activeSubstitutions.get(0);
    }

    private String fileOf(ConfigValue value) {
        return Objects.requireNonNullElse(value.origin().filename(), file.toString());
    }

    @SuppressWarnings("unchecked")
    private static List<ConfigValue> parts(ConfigValue value, String name) {
        return (List<ConfigValue>) field(value, name);
    }

    private static Object field(ConfigValue value, String name) {
        try {
            var field = value.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(value);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("this version of Typesafe Config is not supported", failure);
        }
    }
}
