package io.ringsim.scenario.file;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.Profile;
import io.ringsim.input.BadInput;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.ModelPlugins;
import io.ringsim.sim.HostConfigs;
import io.ringsim.sim.LibraryConfig;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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

    static final MappingSchema SHAPE = MappingSchema.EMPTY
            .requiredKey("count", integer(1, HOSTS_MAX))
            .optionalKey("seeds", integer(1, HOSTS_MAX))
            .optionalKey("nodes", integer(1, NODES_MAX))
            .optionalKey("num_tokens", integer(1, TOKENS_MAX))
            .optionalKey("config", "{ \"type\": \"string\" }");

    private HostsReader() {}

    private static String integer(int least, int most) {
        return "{ \"type\": \"integer\", \"minimum\": " + least + ", \"maximum\": " + most + " }";
    }

    static HostsSpec read(Keys keys) {
        keys.require("count", "use count: 3");
        int count = keys.read("count", between(1, HOSTS_MAX)).orElse(HOSTS_MAX);
        var hosts = new HostsSpec(
                count,
                keys.read("seeds", between(1, count)).orElse(Math.min(SEEDS, count)),
                keys.read("nodes", between(1, NODES_MAX)).orElse(2),
                keys.read("num_tokens", between(1, TOKENS_MAX)).orElse(16),
                keys.read("config", HostsReader::config).orElse(""));
        keys.finish();
        return hosts;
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

    /** Returns a parser of the integers from {@code least} to {@code most}, inclusive. */
    static Function<String, Integer> between(int least, int most) {
        return text -> Units.count(text, least, most);
    }

    static Duration positive(String text) {
        var time = Units.time(text);
        if (time.toMillis() == 0) {
            throw new MalformedText(text + " is too short", "use at least 1ms");
        }
        return time;
    }

    static void write(HostsSpec hosts, YamlText yaml) {
        yaml.line(0, "hosts", "")
                .line(1, "count", Integer.toString(hosts.count()))
                .line(1, "seeds", Integer.toString(hosts.seeds()))
                .line(1, "nodes", Integer.toString(hosts.nodes()))
                .line(1, "num_tokens", Integer.toString(hosts.numTokens()));
        if (!hosts.config().isEmpty()) {
            yaml.line(1, "config", YamlText.quoted(hosts.config()));
        }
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
