package io.ringsim.file;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.ringsim.deployment.HostConfigs;
import io.ringsim.deployment.LibraryConfig;
import io.ringsim.host.Profile;
import io.ringsim.input.BadInput;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.ModelPlugins;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.Key;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads and writes the {@code hosts:} section. */
final class HostsReader {
    private static final int SEEDS = 3;
    private static final int HOSTS_MAX = 16;
    private static final int NODES_MAX = 8;
    private static final int TOKENS_MAX = 256;

    /** The keyspaces of a scenario with hosts that declares none. */
    static final String KEYSPACES = "{ shop: { replication: { class: NetworkTopologyStrategy, " + HostsSpec.DATACENTER
            + ": 3 }, tables: {} } }";

    /** The keys of {@code ringsim.host} that no other part of a scenario decides. */
    private static final List<String> HOST_KEYS = List.of("bootstrap-retry", "cluster-name");

    /** The settings of Akka Cluster, except the sections in which users choose the keys. */
    private static final Pattern CLOSED_SECTION = Pattern.compile("akka\\.cluster\\.(?!role\\.).*");

    /** The words that Akka accepts in place of a number. */
    private static final List<String> SWITCHES = List.of("on", "off", "infinite", "auto", "unlimited");

    static final Form<HostsSpec> FORM = form();

    private HostsReader() {}

    private static Form<HostsSpec> form() {
        var hocon = KeyType.of("{ \"type\": \"string\" }", HostsReader::config, YamlText::quoted);
        var form = new Form.Builder<HostsSpec>();
        var count = form.add(Key.required("count", KeyType.count(1, HOSTS_MAX), "use count: 3")
                .from(HostsSpec::count));
        form.add(seeds(HOSTS_MAX).from(HostsSpec::seeds));
        var nodes = form.add(
                Key.withDefault("nodes", KeyType.count(1, NODES_MAX), 2).from(HostsSpec::nodes));
        var tokens = form.add(
                Key.withDefault("num_tokens", KeyType.count(1, TOKENS_MAX), 16).from(HostsSpec::numTokens));
        var config = form.add(Key.optional("config", hocon, "").from(HostsSpec::config));
        return form.build((keys, known) -> {
            int hosts = count.read(keys, known).orElse(HOSTS_MAX);
            return Optional.of(new HostsSpec(
                    hosts,
                    seeds(hosts).get(keys, known),
                    nodes.get(keys, known),
                    tokens.get(keys, known),
                    config.get(keys, known)));
        });
    }

    private static Key<Integer> seeds(int hosts) {
        return Key.withDefault("seeds", KeyType.count(1, hosts), Math.min(SEEDS, hosts));
    }

    private static String config(String hocon) {
        try {
            var config = ConfigFactory.parseString(hocon);
            var decided = config.hasPath("ringsim.host")
                    ? config.getObject("ringsim.host").keySet().stream()
                            .filter(key -> !HOST_KEYS.contains(key))
                            .sorted()
                            .findFirst()
                    : Optional.<String>empty();
            if (decided.isPresent()) {
                throw new MalformedText(
                        "config cannot set ringsim.host." + decided.get(),
                        "use the settings of model: and hosts:; config takes Akka's settings, "
                                + String.join(" and ", HOST_KEYS));
            }
            checkAkka(
                    config,
                    HostConfigs.of("10.0.0.1", List.of("10.0.0.1"), hocon).akka());
            return hocon;
        } catch (ConfigException | BadInput invalid) {
            throw new MalformedText(
                    "invalid config: "
                            + String.valueOf(invalid.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse(""),
                    "use HOCON, as in config: akka.cluster.failure-detector.threshold = 12");
        }
    }

    /** Akka reads a setting only while a host starts, where a wrong value would look like a host that keeps failing. */
    private static void checkAkka(Config written, Config resolved) {
        var defaults = LibraryConfig.DEFAULTS;
        var keys = written.entrySet().stream()
                .map(Map.Entry::getKey)
                .filter(key -> key.startsWith("akka."))
                .sorted();
        for (var key : keys.toList()) {
            if (!defaults.hasPath(key) && CLOSED_SECTION.matcher(key).matches()) {
                var known = defaults.entrySet().stream()
                        .map(Map.Entry::getKey)
                        .filter(CLOSED_SECTION.asMatchPredicate())
                        .sorted();
                throw new MalformedText(
                        "config: Akka has no setting " + key,
                        Suggestion.closest(key, known.toList())
                                .map(close -> "did you mean " + close + "?")
                                .orElse("correct or remove it"));
            }
            if (defaults.hasPath(key)
                    && isQuantity(defaults, key)
                    && !isQuantity(resolved, key)
                    && !SWITCHES.contains(resolved.getValue(key).unwrapped().toString())) {
                throw new MalformedText(
                        "config: " + key + " has an invalid value", "use a value such as " + defaults.getString(key));
            }
        }
    }

    /** Returns whether a setting is a number, with or without a unit. */
    private static boolean isQuantity(Config config, String key) {
        return config.getValue(key).unwrapped().toString().matches("-?\\d+(\\.\\d+)?\\s*[A-Za-z]*");
    }

    static Duration positive(String text) {
        var time = Units.time(text);
        if (time.toMillis() == 0) {
            throw new MalformedText(text + " is too short", "use at least 1ms");
        }
        return time;
    }

    /** Rejects the ways to allocate tokens that a host cannot be configured with. */
    static void checkTokenAllocation(Keys model, ModelPlugins plugins, Profile profile) {
        var problem = "the hosts of hosts: choose their own tokens, at random or for a replication factor";
        var remedy = "use ring: with membership: akka-cluster";
        if (plugins.tokenAllocator().isPresent() && !plugins.hasRandomTokens(profile)) {
            model.error("token_allocator", problem, remedy);
        }
        if (plugins.allocateForKeyspace().isPresent()) {
            model.error("allocate_tokens_for_keyspace", problem, remedy);
        }
    }
}
