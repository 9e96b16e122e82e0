package io.ringsim.host.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.host.Exposure;
import io.ringsim.host.HostKeys;
import io.ringsim.host.HostSettings;
import io.ringsim.host.disk.DataDirectories;
import io.ringsim.host.internals.HandshakeSerializer;
import io.ringsim.host.schema.SchemaFileUpdater;
import io.ringsim.host.security.RenewingTls;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.SecretFile;
import io.ringsim.input.Source;
import io.ringsim.network.remote.HostNetwork;
import io.ringsim.streaming.channel.DataChannelSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The configuration of a host, read from a HOCON file with {@code ringsim.host} and any Akka settings. This module's
 * {@code reference.conf} and {@link io.ringsim.host.setting.SettingTable} list all keys with their defaults.
 *
 * @param name the name of the host
 * @param settings the settings of its nodes
 * @param akka the resolved configuration of its actor system
 * @param warnings warnings about ignored and unsafe settings
 */
public record HostConfig(String name, HostSettings settings, Admin admin, Config akka, List<Problem> warnings) {
    /** The name of every host's actor system. */
    public static final String SYSTEM = "ringsim";

    private static final String ROOT = HostKeys.ROOT;
    /** The text that sets a key without a configuration file. */
    public static final String PROPERTY_PREFIX = "RINGSIM_JAVA_OPTS=-D" + ROOT + ".";

    private static final String ARTERY_TLS = "akka.remote.artery.ssl";
    private static final String DOWNING_PROVIDER = "akka.cluster.downing-provider-class";

    private static final Config RECOMMENDED = ConfigFactory.parseResources(HostConfig.class, "standalone.conf")
            .withFallback(HostNetwork.recommendedConfig())
            .withFallback(ClusterLayer.recommendedConfig());

    /**
     * The address of the admin HTTP server, and the file with the token for operations. Without a token, operations are
     * disabled.
     *
     * @param tls the TLS settings; if empty, the server speaks plain HTTP
     */
    public record Admin(String address, int port, Optional<Path> tokenFile, Optional<CqlAccessSettings.Tls> tls) {}

    public HostConfig {
        warnings = List.copyOf(warnings);
    }

    /**
     * Reads and validates a file.
     *
     * @throws BadInputException with all errors in the file
     */
    public static HostConfig read(Path file) {
        if (!Files.isReadable(file)) {
            throw BadInputException.in(
                    file.toString(),
                    "cannot be read",
                    Source.remedy(file, "specify a readable HOCON file that contains " + ROOT));
        }
        try {
            return of(file, HoconFile.parse(file));
        } catch (ConfigException invalid) {
            throw badInput(file, invalid, "correct the syntax");
        }
    }

    /**
     * Validates a parsed configuration.
     *
     * @param file the file that it came from, for error messages
     * @throws BadInputException with all errors in the configuration
     */
    public static HostConfig of(Path file, Config parsed) {
        return of(file, parsed, ConfigFactory::load);
    }

    /** Builds a configuration whose unset keys come from the given defaults instead of {@code ConfigFactory.load()}. */
    public static HostConfig of(Path file, Config parsed, Supplier<Config> defaults) {
        return of(file, parsed, defaults, ConfigResolveOptions.defaults());
    }

    /** Like {@link #of(Path, Config, Supplier)}, but no substitution reads an environment variable. */
    public static HostConfig withoutEnvironment(Path file, Config parsed, Supplier<Config> defaults) {
        return of(file, parsed, defaults, ConfigResolveOptions.noSystem());
    }

    private static HostConfig of(Path file, Config parsed, Supplier<Config> defaults, ConfigResolveOptions options) {
        Config resolved;
        try {
            resolved = parsed.withFallback(RECOMMENDED)
                    .withFallback(defaults.get())
                    .resolve(options);
        } catch (ConfigException unresolved) {
            throw badInput(file, unresolved, "give it a value");
        } catch (StackOverflowError longChain) {
            throw BadInputException.in(
                    file.toString(), "has too long a chain of substitutions", "write the values themselves", longChain);
        }
        var problems = new Problems();
        checkDecoded(file, resolved.getConfig(ROOT), problems);
        // Reading a key records its problems, so every key is read before throwIfAny() reports them together.
        var keys = new HostKeys(file, resolved.getConfig(ROOT), problems);
        var settings = keys.settings();
        keys.checkNames(
                "ringsim", sectionsOf(resolved), sectionsOf(defaults.get()).keySet());
        keys.checkGcThresholds();
        if (resolved.hasPath(SchemaFileUpdater.STORAGE_CONF)) { // that file has its own address and login for clients
            keys.checkInternodeTls(PROPERTY_PREFIX);
            keys.checkAdminTls(PROPERTY_PREFIX);
        } else {
            keys.checkInternodeTls(/* prefix= */ "");
            keys.checkAdminTls(/* prefix= */ "");
            keys.checkCqlUsers(settings);
        }
        keys.file("admin.token-file").ifPresent(token -> SecretFile.check(token, problems));
        checkArteryTransport(file, resolved, defaults, problems);
        var akka = buildAkkaConfig(keys, resolved, tls(settings).isPresent());
        var admin = new Admin(
                keys.text("admin.address"),
                keys.port("admin.port"),
                keys.file("admin.token-file"),
                keys.clientTls(HostKeys.ADMIN_TLS));
        keys.directories(); // only to record the problems of these keys
        OpenPorts.warning(file, settings).ifPresent(problems::add);
        warnOfDowningSettings(file, resolved, defaults, problems);
        problems.throwIfAny();
        return new HostConfig(keys.text("name"), settings, admin, akka, problems.warnings());
    }

    /** Returns the sections directly below {@code ringsim}. Each is read by another module, which cannot notice a misspelt one. */
    private static ConfigObject sectionsOf(Config config) {
        var sections = config.getObject("ringsim");
        for (var entry : config.getObject("ringsim").entrySet()) {
            if (!(entry.getValue() instanceof ConfigObject)) {
                sections = sections.withoutKey(entry.getKey());
            }
        }
        return sections;
    }

    private static void checkArteryTransport(Path file, Config resolved, Supplier<Config> defaults, Problems problems) {
        if (!resolved.getString(HostKeys.TRANSPORT).equals("tcp") || isOverridden(ARTERY_TLS, resolved, defaults)) {
            problems.add(Problem.error(
                    file.toString(),
                    "a host sets " + HostKeys.TRANSPORT + " and " + ARTERY_TLS + " itself",
                    "remove them, and set " + ROOT + ".internode-tls, which covers messages and streamed files"));
        }
    }

    /** The JVM replaces the bytes of an environment variable or a system property that the locale cannot decode. */
    private static void checkDecoded(Path file, Config keys, Problems problems) {
        keys.entrySet().stream()
                .filter(key -> String.valueOf(key.getValue().unwrapped()).contains("\uFFFD"))
                .map(key -> ROOT + "." + key.getKey() + " has bytes that the JVM could not decode")
                .sorted()
                .forEach(problem -> problems.add(Problem.error(
                        file.toString(),
                        problem,
                        "write it in UTF-8, and set a UTF-8 locale, such as LC_ALL=C.UTF-8")));
    }

    private static void warnOfDowningSettings(
            Path file, Config resolved, Supplier<Config> defaults, Problems problems) {
        for (var key : List.of(DOWNING_PROVIDER, "akka.cluster.split-brain-resolver")) {
            if (isOverridden(key, resolved, defaults)) {
                problems.add(Problem.warning(
                        file.toString(), key + " has no effect, because a partition downs no host", "remove it"));
            }
        }
    }

    private static boolean isOverridden(String key, Config resolved, Supplier<Config> defaults) {
        return !resolved.getValue(key).equals(defaults.get().getValue(key));
    }

    /** Returns the context for mutual TLS between hosts, which Artery shares with the stream port. */
    public Optional<SSLContext> internodeTls() {
        return tls(settings);
    }

    /** Returns when the certificate of each TLS section expires, by the name of the section. Reads the files if they have changed. */
    public SortedMap<String, Instant> certificateExpiries() {
        var expiries = new TreeMap<String, Instant>();
        internodeTls().flatMap(RenewingTls::expiry).ifPresent(time -> expiries.put("internode-tls", time));
        settings.clients()
                .flatMap(ports -> ports.admission().tls())
                .flatMap(tls -> RenewingTls.expiry(tls.context()))
                .ifPresent(time -> expiries.put("cql-tls", time));
        admin.tls()
                .flatMap(tls -> RenewingTls.expiry(tls.context()))
                .ifPresent(time -> expiries.put("admin.tls", time));
        return expiries;
    }

    static Optional<SSLContext> tls(HostSettings settings) {
        return settings.channels().flatMap(DataChannelSettings::tls);
    }

    private static Config buildAkkaConfig(HostKeys keys, Config resolved, boolean hasTls) {
        Map<String, Object> akkaSettings = new LinkedHashMap<>();
        akkaSettings.put("akka.actor.provider", "cluster");
        akkaSettings.put(HostKeys.TRANSPORT, hasTls ? "tls-tcp" : "tcp");
        akkaSettings.put("akka.remote.artery.canonical.hostname", keys.text("listen-address"));
        akkaSettings.put("akka.remote.artery.canonical.port", keys.port("port"));
        akkaSettings.put(Exposure.ARTERY_BIND, keys.bindAddress());
        // ClusterFormation joins the cluster instead of Akka, because a seed without data must not start a cluster.
        akkaSettings.put("akka.cluster.seed-nodes", List.of());
        akkaSettings.put(DOWNING_PROVIDER, ""); // ClusterFormation downs hosts
        akkaSettings.put(HandshakeSerializer.SETTING, HandshakeSerializer.class.getName());
        akkaSettings.put("akka.coordinated-shutdown.phases.before-service-unbind.timeout", "100s");
        var config = ConfigFactory.empty();
        for (var entry : akkaSettings.entrySet()) {
            config = config.withValue(entry.getKey(), ConfigValueFactory.fromAnyRef(entry.getValue()));
        }
        return config.withFallback(resolved);
    }

    private static BadInputException badInput(Path file, ConfigException cause, String remedy) {
        return BadInputException.at(file.toString(), lineOf(cause), messageOf(cause), remedy);
    }

    private static int lineOf(ConfigException invalid) {
        return invalid.origin() == null ? 0 : invalid.origin().lineNumber();
    }

    /** Returns the message of an error without its {@code file: line:} prefix, and without quoted text. */
    private static String messageOf(ConfigException invalid) {
        return ConfigSecrets.withoutQuotedText(
                invalid, String.valueOf(invalid.getMessage()).replaceFirst("^[^:]*: \\d+: ", ""));
    }

    /**
     * Checks that the host may start on its directories. Changes nothing, and needs no lock.
     *
     * @throws IOException with the cause and a remedy
     */
    public void checkDirectories() throws IOException {
        directories().check(settings.directorySettings());
        if (Exposure.isExposed(akka.getString(Exposure.ARTERY_BIND), settings)) {
            directories().checkAbsolute();
        }
    }

    /** Returns the directories for data and commit logs. */
    public DataDirectories directories() {
        var configured = new HostKeys(Path.of(""), akka.getConfig(ROOT), new Problems()).directories();
        var data = new ArrayList<>(configured.data());
        data.set(0, settings.directory());
        return new DataDirectories(data, configured.commitLog());
    }

    /** Returns the shortest GC pause that is logged. */
    public Duration gcLogThreshold() {
        return akka.getDuration(ROOT + ".gc-log-threshold");
    }

    /** Returns the shortest GC pause that is logged as a warning. */
    public Duration gcWarnThreshold() {
        return akka.getDuration(ROOT + ".gc-warn-threshold");
    }

    /** Returns the effective settings as JSON, with passwords masked. */
    public String render() {
        var effective = HostKeys.keysOf(settings.tuning()).withFallback(akka.getConfig(ROOT));
        return ConfigSecrets.maskSecrets(effective.root())
                .render(ConfigRenderOptions.concise().setFormatted(true));
    }

    /** Returns only the host's name, because the configuration contains passwords. */
    @Override
    public String toString() {
        return "the configuration of " + name;
    }

    /** Returns a key in double quotes, so that it is one element of a HOCON path. */
    public static String quoted(String key) {
        return ConfigUtil.quoteString(key);
    }
}
