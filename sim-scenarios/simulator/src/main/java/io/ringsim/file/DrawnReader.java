package io.ringsim.file;

import static io.ringsim.scenario.generate.ConfigurationGenerator.CONSISTENCY;
import static io.ringsim.scenario.generate.ConfigurationGenerator.DATACENTERS;
import static io.ringsim.scenario.generate.ConfigurationGenerator.NUM_TOKENS;
import static io.ringsim.scenario.generate.ConfigurationGenerator.RACKS;
import static io.ringsim.scenario.generate.ConfigurationGenerator.REPLICATION;
import static io.ringsim.scenario.generate.ConfigurationGenerator.REQUESTS;
import static io.ringsim.scenario.generate.ConfigurationGenerator.TOKEN_ALLOCATOR;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.operation.OperationKind;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlPath;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads {@code drawn:}, which lists the settings whose values are generated randomly from the seed. Such a setting is
 * called <em>drawn</em>. A setting to which the file or {@code --set} gives a value is never drawn.
 */
final class DrawnReader {

    private final Keys root;

    private DrawnReader(Keys root) {
        this.root = root;
    }

    /** Returns the keys that are requested and have no value. A scenario with random faults implicitly requests {@code scheduling}. */
    static List<String> read(Keys root, Problems problems) {
        var reader = new DrawnReader(root);
        var requestedKeys = new ArrayList<String>();
        for (var item : root.list("drawn")) {
            Keys.read(item, "drawn", DrawnReader::expand, problems).ifPresent(requestedKeys::addAll);
        }

        if (root.peek("faults").isPresent()) {
            requestedKeys.add(ConfigurationGenerator.SCHEDULING);
        }
        return ConfigurationGenerator.KEYS.stream()
                .filter(requestedKeys::contains)
                .filter(reader::isDrawn)
                .toList();
    }

    private static List<String> expand(String name) {
        var keys = ConfigurationGenerator.KEYS.stream()
                .filter(key -> name.equals("all") || key.equals(name) || key.startsWith(name + "."))
                .toList();
        if (keys.isEmpty()) {
            throw new MalformedTextException(
                    "cannot draw '" + name + "'", Suggestion.remedy(name, ConfigurationGenerator.KEYS));
        }
        return keys;
    }

    /** Returns the dotted paths at which a file gives the value of a key. */
    private static List<String> pathsOf(String key) {
        return switch (key) {
            case DATACENTERS, REQUESTS -> List.of();
            case RACKS, NUM_TOKENS -> List.of("ring.datacenters.*." + key);
            case TOKEN_ALLOCATOR ->
                List.of("model." + key, "model." + ModelReader.FOR_KEYSPACE, "model." + ModelReader.FOR_REPLICAS);
            case REPLICATION -> List.of("keyspaces.*." + key);
            case CONSISTENCY, ConfigurationGenerator.CLOCK_SKEW -> List.of("workload." + key, "workloads.*." + key);
            default -> List.of("model." + key);
        };
    }

    /** Returns whether the rest of the file allows the key to be generated, and gives it no explicit value. */
    private boolean isDrawn(String key) {
        boolean isDrawable = switch (key) {
            case DATACENTERS ->
                root.peekAll("ring.datacenters.*").size() == 1 && isDrawn(REPLICATION) && onlyCountsNodes();
            case RACKS, NUM_TOKENS -> onlyCountsNodes();
            case TOKEN_ALLOCATOR -> has("ring");
            case REPLICATION -> has("keyspaces");
            default -> true;
        };
        return isDrawable && pathsOf(key).stream().noneMatch(this::has);
    }

    /** Returns whether the file only counts its nodes. Named nodes, tokens and steps that add nodes fix the layout. */
    private boolean onlyCountsNodes() {
        boolean addsNodes = root.peekAll("timeline.*.do").stream()
                .flatMap(name -> OperationKind.findByName(name.inline()).stream())
                .anyMatch(kind -> kind.has(OperationKind.Effect.JOINS));
        return has("ring") && !has("ring.datacenters.*.nodes.*") && !has("ring.datacenters.*.tokens") && !addsNodes;
    }

    private boolean has(String path) {
        return !root.peekAll(path).isEmpty();
    }

    /** Removes the drawn keys from a written scenario. Their placeholder values would otherwise be read as explicit. */
    static Yaml.Mapping withoutPlaceholders(Yaml.Mapping fullDocument, List<String> drawnKeys) {
        var document = fullDocument;
        for (var key : drawnKeys) {
            for (var path : pathsOf(key)) {
                document = document.without(YamlPath.dotted(path));
            }
        }
        return document;
    }
}
