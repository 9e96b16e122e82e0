package io.ringsim.file;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.ringsim.input.BadInputException;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.process.HostConfigs;
import io.ringsim.process.LibraryConfig;
import io.ringsim.scenario.Hosting;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.setup.MembershipKind;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.YamlText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads, checks and writes the keys of {@code ring:} that need <em>whole hosts</em>. With {@code membership:
 * akka-cluster}, the simulation runs the complete process of each host, and one host can have several nodes.
 */
final class HostingReader {
    private static final String NODES_PER_HOST = "nodes_per_host";
    private static final String FOUNDING = "founding";
    private static final String CHANGING_ADDRESSES = "changing_addresses";
    private static final String CONFIG = "host_config";
    private static final int NODES_MAX = 8;

    /** The keys of {@code ringsim.host} that no other part of a scenario decides. */
    private static final List<String> HOST_KEYS = List.of("bootstrap-retry", "cluster-name", "repair-interval");

    /**
     * Matches the settings that need not exist in the default configuration: those in Akka's sections with user-defined
     * keys, and those in {@code ringsim.host}, which {@link #rejectReservedKeys} checks.
     */
    private static final Pattern OPEN_SECTION = Pattern.compile("(ringsim\\.host|akka\\.(cluster\\.role|serialization"
            + "|coordinated-shutdown\\.phases|actor\\.(deployment|serializ[\\w-]+|[\\w-]+-dispatcher)))\\..*");

    /** The words that Akka accepts in place of a number. */
    private static final List<String> SWITCHES = List.of("on", "off", "infinite", "auto", "unlimited");

    private HostingReader() {}

    static Hosting read(Keys ring, ScenarioSymbols symbols) {
        var hosting = new Hosting(
                ring.read(NODES_PER_HOST, text -> Units.count(text, 1, NODES_MAX))
                        .orElse(1),
                ring.bool(FOUNDING).orElse(false),
                ring.bool(CHANGING_ADDRESSES).orElse(false),
                ring.read(CONFIG, HostingReader::validateConfig).orElse(""));
        for (var key : changedKeys(hosting).keySet()) {
            requireWholeHosts(ring, key, key + " needs whole hosts", "remove " + key, symbols);
        }
        return hosting;
    }

    /**
     * Reports an error for a key that needs whole hosts, unless the scenario has them.
     *
     * @param alternative how to fix the error without changing the membership protocol
     */
    static void requireWholeHosts(Keys keys, String key, String problem, String alternative, ScenarioSymbols symbols) {
        if (symbols.membership() != MembershipKind.AKKA_CLUSTER) {
            keys.error(key, problem, "use membership: akka-cluster, or " + alternative);
        }
    }

    /** Returns the keys that do not have their default, each with its value as YAML. */
    static Map<String, String> changedKeys(Hosting hosting) {
        var keys = new LinkedHashMap<String, String>();
        if (hosting.nodesPerHost() > 1) {
            keys.put(NODES_PER_HOST, Integer.toString(hosting.nodesPerHost()));
        }
        if (hosting.isFounding()) {
            keys.put(FOUNDING, "true");
        }
        if (hosting.changesAddresses()) {
            keys.put(CHANGING_ADDRESSES, "true");
        }
        if (!hosting.config().isEmpty()) {
            keys.put(CONFIG, YamlText.quoteIfNeeded(hosting.config()));
        }
        return keys;
    }

    /**
     * Reports the first initial host that has fewer than {@code nodes_per_host} nodes. A node that joins later could
     * otherwise be assigned to that host, which is already running.
     */
    static void checkHostsAreFull(Keys ring, ScenarioSymbols symbols) {
        int nodesPerHost = symbols.ring().hosting().nodesPerHost();
        var processes = symbols.processes();
        for (var node : symbols.ring().nodes()) {
            var host = processes.nodesSharingProcess(node.node());
            if (host.size() != nodesPerHost) {
                ring.error(
                        NODES_PER_HOST,
                        NODES_PER_HOST + " is " + nodesPerHost + ", but the host of " + node.node() + " has the nodes "
                                + host,
                        "use a multiple of " + nodesPerHost + " nodes in each datacenter; the nodes of a host have"
                                + " consecutive numbers from 1, and the same rack");
                return;
            }
        }
    }

    private static String validateConfig(String hocon) {
        try {
            var config = HostConfigs.parse(hocon);
            rejectReservedKeys(config);
            checkAkkaSettings(
                    config,
                    HostConfigs.of("10.0.0.1", List.of("10.0.0.1"), hocon).akka());
            return hocon;
        } catch (BadInputException rejected) {
            var problem = rejected.problems().get(0);
            throw new MalformedTextException("invalid HOCON: " + problem.what(), problem.remedy(), rejected);
        } catch (ConfigException invalid) {
            var firstLine =
                    String.valueOf(invalid.getMessage()).lines().findFirst().orElse("");
            throw new MalformedTextException(
                    "invalid HOCON: " + firstLine,
                    "use HOCON, as in host_config: akka.cluster.failure-detector.threshold = 12",
                    invalid);
        }
    }

    private static void rejectReservedKeys(Config config) {
        if (!config.hasPath("ringsim.host")) {
            return;
        }
        for (String key : new TreeSet<>(config.getObject("ringsim.host").keySet())) {
            if (!HOST_KEYS.contains(key)) {
                throw new MalformedTextException(
                        "host_config cannot set ringsim.host." + key,
                        "use the settings of model: and ring:; host_config takes Akka's settings, "
                                + String.join(", ", HOST_KEYS));
            }
        }
    }

    /**
     * Rejects unknown Akka settings and malformed numbers. Akka itself reads a setting only while a host starts, so a
     * wrong value would otherwise appear as a host that keeps crashing.
     */
    private static void checkAkkaSettings(Config userConfig, Config resolvedConfig) {
        var defaults = LibraryConfig.DEFAULTS;
        for (var key : keysOf(userConfig)) {
            if (!defaults.hasPathOrNull(key) && !OPEN_SECTION.matcher(key).matches()) {
                throw new MalformedTextException(
                        "Akka has no setting " + key,
                        Suggestion.findClosest(key, keysOf(defaults))
                                .or(() -> Suggestion.findSameWord("akka." + key, keysOf(defaults)))
                                .map(closestKey -> "did you mean " + closestKey + "?")
                                .orElse("correct or remove it"));
            }
            boolean needsQuantity = defaults.hasPath(key) && isQuantity(defaults, key);
            if (needsQuantity && !isQuantity(resolvedConfig, key) && !isSwitch(resolvedConfig, key)) {
                throw new MalformedTextException(
                        key + " has an invalid value", "use a value such as " + defaults.getString(key));
            }
        }
    }

    private static List<String> keysOf(Config config) {
        return config.entrySet().stream().map(Map.Entry::getKey).sorted().toList();
    }

    private static boolean isSwitch(Config config, String key) {
        return SWITCHES.contains(config.getValue(key).unwrapped().toString());
    }

    /** Returns whether a setting is a number, with or without a unit. */
    private static boolean isQuantity(Config config, String key) {
        return config.getValue(key).unwrapped().toString().matches("-?\\d+(\\.\\d+)?\\s*[A-Za-z]*");
    }
}
