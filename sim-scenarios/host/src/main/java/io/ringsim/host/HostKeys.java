package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.cql.server.Passwords;
import io.ringsim.host.HostSettings.DiskWarnings;
import io.ringsim.host.HostSettings.Joining;
import io.ringsim.host.cluster.SeedList;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.disk.DataDirectories;
import io.ringsim.host.disk.DirectorySettings;
import io.ringsim.host.follow.Following;
import io.ringsim.host.follow.RepairSchedule;
import io.ringsim.host.security.UsersFile;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.streaming.channel.DataChannelSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Reads the keys of {@code ringsim.host}, and collects all errors in them. */
@API(status = API.Status.INTERNAL)
public final class HostKeys {
    public static final String ROOT = "ringsim.host";

    /** The key of Artery's transport, which is {@code tls-tcp} for TLS. */
    public static final String TRANSPORT = "akka.remote.artery.transport";

    /** All valid keys, with their defaults. */
    public static final Config DEFAULTS = ConfigFactory.parseResources(
                    HostKeys.class.getClassLoader(), "reference.conf")
            .getConfig(ROOT)
            .withFallback(keysOf(TuningKeys.defaults(Profile.RINGSIM)));

    public static final String CQL_TLS = "cql-tls";
    public static final String ADMIN_TLS = "admin.tls";

    static final String IN_MEMORY = "in-memory";

    private static final String INTERNODE_REQUIRED = TlsKeys.INTERNODE + ".required";

    private static final int PORT_MAX = 65_535;

    /** The keys that apply to a whole actor system, so that the settings of one host cannot override them. */
    private static final List<String> SYSTEM_KEYS = List.of(
            "request-timeout", "follow-cluster", "remove-after", "successor-timeout", IN_MEMORY, RepairSchedule.KEY);

    private enum Severity {
        WARNING,
        ERROR
    }

    private final String file;
    private final Config keys;
    private final Problems problems;

    /** Present for an embedded host. */
    private final Optional<ActorSystem<?>> application;

    /** Creates a reader for the configuration file of a process. */
    public HostKeys(Path file, Config keys, Problems problems) {
        this(file.toString(), keys, problems, Optional.empty());
    }

    private HostKeys(String file, Config keys, Problems problems, Optional<ActorSystem<?>> application) {
        this.file = file;
        this.keys = keys;
        this.problems = problems;
        this.application = application;
    }

    /** Implements {@link HostSettings#create}. */
    static HostSettings readEmbedded(ActorSystem<?> system, Config overrides) {
        var problems = new Problems();
        var config = overrides
                .withFallback(system.settings().config().getConfig(ROOT))
                .resolve();
        var keys = new HostKeys(ROOT, config, problems, Optional.of(system));
        for (var key : SYSTEM_KEYS) {
            if (overrides.root().containsKey(key)) {
                keys.reportInvalid(
                        key, "cannot be overridden for one host", "set it in the configuration of the actor system");
            }
        }
        var settings = keys.settings();
        if (!Exposure.isSimulated(system)) {
            keys.checkArteryTls(system);
            if (settings.channels().isPresent()) {
                keys.checkInternodeTls(/* prefix= */ "");
            }
            keys.checkCqlUsers(settings);
        }
        if (problems.hasErrors()) {
            throw new IllegalArgumentException(problems.errors().stream()
                    .map(Problem::headline)
                    .collect(Collectors.joining("\n", ROOT + " is invalid:\n", "")));
        }
        return settings;
    }

    /** Returns the name of an embedded host that has none configured: its address, or else the name of its system. */
    static String defaultName(ActorSystem<?> system) {
        var address = system.address();
        return address.getHost()
                .map(host -> host + "-" + address.getPort().orElse(0))
                .orElse(system.name())
                .replaceAll("[^A-Za-z0-9_.-]", "_");
    }

    /**
     * Reports the unknown keys in a section and its subsections. Sections whose default is empty, such as {@code
     * replace}, are skipped, because the user chooses their keys.
     */
    private void checkKeys(String path, @Nullable ConfigValue configured, @Nullable ConfigValue reference) {
        if (!(reference instanceof ConfigObject defaults) || defaults.isEmpty()) {
            return;
        }
        if (configured instanceof ConfigObject section) {
            var names = new TreeSet<>(defaults.keySet());
            checkNames(path, section, names);
            names.forEach(name -> checkKeys(path + "." + name, section.get(name), defaults.get(name)));
        } else if (configured != null) {
            report(
                    configured.origin(),
                    Severity.ERROR,
                    path + " is not a section",
                    "use the form " + path + " { KEY = VALUE }");
        }
    }

    /** Reports the keys of a section that are not among the known names. A misspelt key could otherwise turn TLS off. */
    public void checkNames(String path, ConfigObject section, Collection<String> knownNames) {
        for (var name : new TreeSet<>(section.keySet())) {
            if (!knownNames.contains(name)) {
                report(
                        section.getOrDefault(name, section).origin(),
                        Severity.ERROR,
                        "unknown key " + path + "." + name,
                        Suggestion.remedy(name.replace("required-", "initial-"), knownNames));
            }
        }
    }

    /**
     * Rejects the keys that have no effect in this kind of host, standalone or embedded. For an embedded host, also
     * validates the keys that only such a host uses.
     */
    private void checkMode() {
        if (application.isEmpty()) {
            rejectIfChanged("role", "remove it");
            rejectIfChanged(IN_MEMORY, "remove it, or use ringsim up");
            rejectIfChanged("request-timeout", "set the timeout in the client");
            Stream.of("follow-cluster", "remove-after", "successor-timeout")
                    .forEach(key -> rejectIfChanged(key, "remove it"));
            return;
        }
        rejectIfChanged("listen-address", "set akka.remote.artery.canonical.hostname");
        rejectIfChanged("port", "set akka.remote.artery.canonical.port");
        rejectIfChanged("seeds", "set akka.cluster.seed-nodes and initial-hosts");
        rejectIfChanged("admin", "use the methods of RingHost");
        rejectIfChanged("more-data-directories", "use data-directory only");
        rejectIfChanged("commitlog-directory", "use data-directory only");
        rejectIfChanged("gc-log-threshold", "use the GC log of the application's JVM");
        rejectIfChanged("gc-warn-threshold", "use the GC log of the application's JVM");
        long timeoutSeconds = read(
                "request-timeout",
                1L,
                config -> config.getDuration("request-timeout").toSeconds(),
                "use a duration such as 20s");
        if (timeoutSeconds < 1) {
            reportInvalid("request-timeout", "is too short", "use 1s or more");
        }
        read(IN_MEMORY, false, config -> config.getBoolean(IN_MEMORY), "use on or off");
        checkFollowing();
    }

    private void checkFollowing() {
        boolean isFollowing = read(
                "follow-cluster",
                true,
                config -> Following.Volumes.of(config).isPresent(),
                "use off, persistent-volumes or ephemeral-volumes");
        checkFollowingDuration("remove-after", /* minSeconds= */ 1, isFollowing);
        checkFollowingDuration("successor-timeout", /* minSeconds= */ 0, isFollowing);
    }

    private void checkFollowingDuration(String key, int minSeconds, boolean isFollowing) {
        if (!isFollowing && isChanged(key)) {
            reportInvalid(key, "has no effect while follow-cluster is off", "set follow-cluster, or remove it");
            return;
        }
        long seconds = read(key, 1L, config -> config.getDuration(key).toSeconds(), "use a duration such as 5m");
        if (seconds < minSeconds) {
            reportInvalid(key, "is too short", "use " + minSeconds + "s or more");
        }
    }

    /** Reports an error if a key that has no effect in this kind of host differs from its default. */
    private void rejectIfChanged(String key, String remedy) {
        if (isChanged(key)) {
            reportInvalid(
                    key,
                    application.isEmpty() ? "has no effect in ringsim node" : "has no effect in an embedded host",
                    remedy);
        }
    }

    boolean isChanged(String key) {
        return keys.hasPath(key) && !keys.getValue(key).equals(DEFAULTS.getValue(key));
    }

    /**
     * Returns the value of a key. If it is invalid, records an error and returns a placeholder, so that further keys
     * can be checked.
     */
    <T> T read(String key, T placeholder, Function<Config, T> reader, String remedy) {
        try {
            return reader.apply(keys);
        } catch (MalformedTextException malformed) {
            reportInvalid(key, malformed.description(), malformed.remedy());
        } catch (Setting.NoEffect noEffect) {
            report(keys.getValue(key).origin(), Severity.ERROR, noEffect.description(key), noEffect.remedy());
        } catch (ConfigException wrongType) {
            reportInvalid(key, "has the wrong type or format", remedy);
        } catch (IllegalArgumentException rejected) {
            reportInvalid(key, String.valueOf(rejected.getMessage()), remedy);
        }
        return placeholder;
    }

    void reportInvalid(String key, String description, String remedy) {
        report(
                (keys.hasPath(key) ? keys.getValue(key) : DEFAULTS.root()).origin(),
                Severity.ERROR,
                key + ": " + description,
                remedy);
    }

    void report(Problem problem) {
        problems.add(problem);
    }

    private void report(ConfigOrigin origin, Severity severity, String description, String remedy) {
        // The configuration of an application can consist of several files. A process has one.
        Optional<String> source = application.isPresent() ? userFileOf(origin) : Optional.empty();
        boolean hasLine = source.isPresent() || origin.description().startsWith(file);
        int line = hasLine ? Math.max(0, origin.lineNumber()) : 0;
        problems.add(new Problem(
                source.orElse(file),
                line,
                /* column= */ 1,
                /* length= */ 0,
                severity == Severity.WARNING,
                description,
                remedy,
                /* text= */ ""));
    }

    /** Returns the resource or file that sets a value, or empty for a default and for a value that code has set. */
    private static Optional<String> userFileOf(ConfigOrigin origin) {
        var name = origin.resource() != null ? origin.resource() : origin.filename();
        return "reference.conf".equals(name) ? Optional.empty() : Optional.ofNullable(name);
    }

    private String listenAddress() {
        return application.flatMap(system -> system.address().getHost()).orElseGet(() -> text("listen-address"));
    }

    /** Reads {@link #CQL_TLS} or {@link #ADMIN_TLS}. */
    public Optional<CqlAccessSettings.Tls> clientTls(String section) {
        return new TlsKeys(this, section).clientTls();
    }

    public String text(String key) {
        return read(key, "", config -> config.getString(key), "specify a string");
    }

    /** Returns {@code bind-address}, which defaults to {@code listen-address}. */
    public String bindAddress() {
        var bind = text("bind-address");
        return bind.isEmpty() ? listenAddress() : bind;
    }

    /** Checks that the GC inspector's thresholds are positive durations, and in order. */
    public void checkGcThresholds() {
        var remedy = "use a positive duration such as 200ms";
        var log =
                read("gc-log-threshold", Duration.ofNanos(1), config -> config.getDuration("gc-log-threshold"), remedy);
        var warn = read("gc-warn-threshold", log, config -> config.getDuration("gc-warn-threshold"), remedy);
        if (log.isNegative() || log.isZero()) {
            reportInvalid("gc-log-threshold", "is not positive", remedy);
        } else if (warn.compareTo(log) < 0) {
            reportInvalid(
                    "gc-warn-threshold", "is shorter than gc-log-threshold", "raise it, or lower gc-log-threshold");
        }
    }

    public int port(String key) {
        int port = read(key, 0, config -> config.getInt(key), "specify a port number");
        if (port < 0 || port > PORT_MAX) {
            reportInvalid(key, port + " is not a valid port", "use a port from 0 to 65535");
        }
        return port;
    }

    private int positiveInt(String key) {
        int count = read(key, /* placeholder= */ 1, config -> config.getInt(key), "specify a number");
        if (count < 1) {
            reportInvalid(key, count + " is too small", "use 1 or more");
        }
        return Math.max(1, count);
    }

    public Optional<Path> file(String key) {
        return Optional.of(text(key)).filter(path -> !path.isEmpty()).map(Path::of);
    }

    /** Returns the directories of a process. */
    public DataDirectories directories() {
        var key = "more-data-directories";
        var data = new ArrayList<>(List.of(Path.of(text("data-directory"))));
        data.addAll(read(
                key,
                List.<Path>of(),
                config -> config.getStringList(key).stream().map(Path::of).toList(),
                "use the form [\"DIRECTORY\"]"));
        var directories = new DataDirectories(data, file("commitlog-directory"));
        var paths = directories.absolute();
        if (paths.stream().distinct().count() < paths.size()) {
            reportInvalid(
                    data.size() > 1 ? key : "commitlog-directory",
                    "a directory is named twice",
                    "use different directories");
        }
        return directories;
    }

    /** Reports an error and returns true if an address, with or without a port, is an IPv6 address. */
    private boolean rejectIpv6(String key, String address) {
        boolean isIpv6 = address.matches("\\[?[0-9a-fA-F]*:[0-9a-fA-F]*:.*");
        if (isIpv6) {
            reportInvalid(
                    key,
                    "'" + address + "' is an IPv6 address, but only IPv4 is supported",
                    "use an IPv4 address or a DNS name");
        }
        return isIpv6;
    }

    /** Returns the seeds as {@code ADDRESS:PORT}. */
    private List<String> seeds() {
        var seeds = read(
                "seeds", List.<String>of(), config -> config.getStringList("seeds"), "use the form [\"ADDRESS:PORT\"]");
        for (var seed : seeds) {
            if (!rejectIpv6("seeds", seed) && !seed.matches("[^\\s:]+:\\d{1,5}")) {
                reportInvalid(
                        "seeds",
                        "'" + seed + "' is not of the form ADDRESS:PORT",
                        "use an address such as 10.0.0.1:25520");
            }
        }
        if (seeds.isEmpty()) {
            reportInvalid(
                    "seeds",
                    "the list is empty",
                    "list the hosts that found the ring, and that others contact to join");
        }
        return seeds;
    }

    /** Checks all keys, and returns the settings. If errors were reported, the settings contain placeholders and must not be used. */
    public HostSettings settings() {
        checkKeys(ROOT, keys.root(), DEFAULTS.root());
        checkMode();
        rejectIpv6("listen-address", text("listen-address"));
        read(
                RepairSchedule.KEY,
                Optional.empty(),
                config -> RepairSchedule.of(config, /* isDailyByDefault= */ true),
                "use off, or a duration of 1s or more, such as 1d");
        var host = hostName();
        var rack = text("rack");
        var location = new Location(text("datacenter"), rack.isEmpty() ? Racks.DEFAULT : rack);
        var ring = new RingKeys(this).read();
        int nodeCount = positiveInt("nodes");
        var settings = HostSettings.of(ring, host, location, nodeCount, Path.of(text("data-directory")));
        settings = rack.isEmpty() ? settings.choosingRack() : settings;
        checkReplacedNodes(settings, host);

        int cqlPort = port("cql-port");
        var admission = CqlAccessSettings.of(users()).withTls(clientTls(CQL_TLS));
        if (cqlPort != 0) {
            settings = settings.with(new ClientPorts(bindAddress(), cqlPort, admission));
        }
        settings = settings.with(joining(settings.nodes().keySet()))
                .with(new PluginKeys(this).applyTo(new TuningKeys(this).read()))
                .with(warnings())
                .withRole(text("role"));
        for (var tokens : tokens(ring.partitioner()).entrySet()) {
            if (settings.nodes().containsKey(tokens.getKey())) { // hosts can share one file
                settings = settings.withTokens(tokens.getKey().value(), tokens.getValue());
            }
        }

        // An embedded host opens a stream port only on request, because the application would not have secured it.
        boolean hasStreamPort = application.isEmpty()
                || isChanged("stream-port")
                || internodeTls().isSet();
        if (hasStreamPort && keys.hasPath(SettingTable.STREAM_WINDOW.hostKey())) {
            report(
                    keys.getValue(SettingTable.STREAM_WINDOW.hostKey()).origin(),
                    Severity.WARNING,
                    "stream-window has no effect on data channels, whose window is that of TCP",
                    "remove it, and set the TCP buffers of the system, such as net.ipv4.tcp_rmem and tcp_wmem");
        }
        return hasStreamPort ? settings.withChannels(channels()) : settings;
    }

    private String hostName() {
        var configured = text("name");
        var name = configured.isEmpty() ? application.map(HostKeys::defaultName).orElse("") : configured;
        if (DirectorySettings.isHostName(name)) {
            return name;
        }
        reportInvalid("name", "'" + name + "' is not a valid host name", "use letters, digits, '.', '_' or '-'");
        return "host";
    }

    private void checkReplacedNodes(HostSettings settings, String host) {
        for (var node : replacements().keySet()) {
            if (settings.nodes().containsKey(node)) {
                continue;
            }
            var remedy = "use one of " + settings.nodes().keySet();
            boolean isOfAnotherHost =
                    node.value().matches(".+-\\d+") && !node.value().matches(Pattern.quote(host) + "-\\d+");
            if (isOfAnotherHost) {
                // All pods of a StatefulSet share one file.
                report(
                        keys.getValue("replace").origin(),
                        Severity.WARNING,
                        "replace: ignoring " + node + ", a node of another host",
                        "remove the entry once that node has joined, or " + remedy);
            } else {
                reportInvalid("replace", "this host has no node " + node, remedy);
            }
        }
    }

    private TlsKeys internodeTls() {
        return new TlsKeys(this, TlsKeys.INTERNODE);
    }

    /**
     * Reports a port that listens beyond loopback without a protection, unless the configuration waives that protection.
     *
     * @param key the key at which to report the error
     * @param risk what can happen without the protection
     * @param waiver the key that waives the protection if it is off
     * @param prefix the text before a key in the remedy, which shows how to set it
     */
    private void checkPort(
            String key, String address, boolean isProtected, String risk, String remedy, String waiver, String prefix) {
        boolean isRequired = read(waiver, false, config -> config.getBoolean(waiver), "use on or off");
        if (isRequired && !isProtected && !Exposure.isLoopback(address)) {
            reportInvalid(
                    key,
                    address + " is not a loopback address, and " + risk,
                    remedy + "; on a network that only trusted machines can reach, " + prefix + waiver
                            + "=off waives this");
        }
    }

    /** Checks that the ports between hosts have mutual TLS beyond loopback. An embedded host has only the stream port. */
    public void checkInternodeTls(String prefix) {
        checkPort(
                text("bind-address").isEmpty() ? "listen-address" : "bind-address",
                bindAddress(),
                internodeTls().isSet(),
                "without TLS between hosts, anyone on the network can read the ring's data",
                "create a secret with (umask 077; head -c 24 /dev/urandom | base64 > secret), copy it to every host, and set "
                        + prefix + TlsKeys.INTERNODE + ".secret-file=secret",
                INTERNODE_REQUIRED,
                prefix);
    }

    private void checkArteryTls(ActorSystem<?> system) {
        Exposure.exposedArtery(system)
                .ifPresent(address -> checkPort(
                        INTERNODE_REQUIRED,
                        address,
                        system.settings().config().getString(TRANSPORT).equals("tls-tcp"),
                        "the application's Artery has no TLS there, so anyone on the network can join the ring and read its data",
                        "set " + TRANSPORT + " = tls-tcp",
                        INTERNODE_REQUIRED,
                        ROOT + "."));
    }

    /** Checks that an admin port with a token has TLS beyond loopback. */
    public void checkAdminTls(String prefix) {
        checkPort(
                "admin.token-file",
                text("admin.address"),
                file("admin.token-file").isEmpty() || new TlsKeys(this, ADMIN_TLS).isSet(),
                "without TLS, anyone on the network can read the admin token",
                tlsRemedy(prefix + ADMIN_TLS),
                "admin.tls-required",
                prefix);
    }

    /**
     * Checks that the CQL port requires a login beyond loopback, and that the login has TLS.
     *
     * @param remedy how to require a login
     */
    public void checkCqlLogin(ClientPorts ports, String remedy, String prefix) {
        var admission = ports.admission();
        checkPort(
                "cql-port",
                ports.bindAddress(),
                !admission.allowsAnonymous(),
                "without a login, anyone on the network can read and delete the ring's data",
                remedy,
                "cql-login-required",
                prefix);
        checkPort(
                "cql-port",
                ports.bindAddress(),
                !admission.passwords().isLoginRequired() || new TlsKeys(this, CQL_TLS).isSet(),
                "without TLS, anyone on the network can read the passwords and data of clients",
                tlsRemedy(prefix + CQL_TLS),
                "cql-tls-required",
                prefix);
    }

    private static String tlsRemedy(String section) {
        return "set " + section + ".certificates and " + section + ".key, or a key store (see docs/guides/secure.md)";
    }

    /** Checks the login of a host that is configured by {@code cql-users}. A file without valid users has its own error. */
    public void checkCqlUsers(HostSettings settings) {
        settings.clients()
                .filter(ports ->
                        file("cql-users").isEmpty() || !ports.admission().allowsAnonymous())
                .ifPresent(ports ->
                        checkCqlLogin(ports, "set cql-users to a file with a user=password line", /* prefix= */ ""));
    }

    private Passwords users() {
        return file("cql-users")
                .map(users -> UsersFile.read(users, Passwords.Form.PLAIN, problems))
                .orElse(Passwords.NONE);
    }

    private SortedMap<NodeId, List<Token>> tokens(Partitioner partitioner) {
        return read(
                "initial-tokens",
                new TreeMap<NodeId, List<Token>>(),
                config -> parseTokens(config.getConfig("initial-tokens"), partitioner),
                "use the form initial-tokens { NODE = [\"TOKEN\", ...] }");
    }

    private static SortedMap<NodeId, List<Token>> parseTokens(Config section, Partitioner partitioner) {
        var tokensByNode = new TreeMap<NodeId, List<Token>>();
        for (var name : section.root().keySet()) {
            var node = new NodeId(name);
            var tokens = section.getStringList(ConfigUtil.quoteString(name));
            tokensByNode.put(node, tokens.stream().map(partitioner::parse).toList());
        }
        return tokensByNode;
    }

    private Joining joining(Set<NodeId> nodes) {
        var replacements = replacements();
        replacements.keySet().retainAll(nodes);
        var localAddress = localAddress();
        var seeds = application.isEmpty() ? seeds() : List.<String>of();
        return new Joining(
                read("auto-bootstrap", true, config -> config.getBoolean("auto-bootstrap"), "use on or off"),
                seeds.contains(localAddress),
                positiveInt("num-tokens"),
                allocationReplicationFactor(),
                read(
                        "bootstrap-retry",
                        Joining.defaults().retry(),
                        config -> config.getDuration("bootstrap-retry"),
                        "use a duration such as 30s"),
                replacements,
                read("replace-force", false, config -> config.getBoolean("replace-force"), "use on or off"),
                initialHosts(seeds));
    }

    /** Returns the address of a process in the form of a seed. */
    private String localAddress() {
        return text("listen-address") + ":" + port("port");
    }

    private int allocationReplicationFactor() {
        var key = "allocate-tokens-for-local-replication-factor";
        var remedy = "use the number of replicas in this datacenter, or 0 for random tokens";
        int replicas = read(key, 0, config -> config.getInt(key), remedy);
        if (replicas < 0) {
            reportInvalid(key, replicas + " is negative", remedy);
        }
        return Math.max(0, replicas);
    }

    /**
     * Reads how many hosts must meet to found the ring. As in {@link Joining}, 0 stands for {@code manual}, and empty
     * for {@code all-seeds}.
     */
    private OptionalInt initialHosts(List<String> seeds) {
        var key = "initial-hosts";
        var remedy = "use the number of hosts that found the ring, or manual to found it with "
                + (application.isEmpty() ? "ringsim admin init" : "RingHost.foundRing()");
        var text = read(key, "manual", config -> config.getString(key), remedy);
        if (text.equals("manual")) {
            return OptionalInt.of(0);
        } else if (text.equals("all-seeds")) {
            for (var seed : seeds) {
                if (!seed.equals(localAddress()) && SeedList.hasSeveralHosts(seed)) {
                    reportInvalid(key, "is required, because the seed " + seed + " has several addresses", remedy);
                    break;
                }
            }
            return OptionalInt.empty();
        }
        long half = seeds.stream().distinct().count() / 2;
        if (!text.matches("[1-9]\\d{0,3}")) {
            reportInvalid(key, "'" + text + "' is not a number from 1 to 9999, all-seeds or manual", remedy);
            return OptionalInt.empty();
        } else if (Integer.parseInt(text) <= half) {
            reportInvalid(
                    key,
                    text + " is not more than half of the seeds, so two groups of them could each found a ring",
                    "use " + (half + 1) + " or more, or manual");
        }
        return OptionalInt.of(Integer.parseInt(text));
    }

    private SortedMap<NodeId, NodeId> replacements() {
        return read(
                "replace",
                new TreeMap<NodeId, NodeId>(),
                config -> parseReplacements(config.getConfig("replace")),
                "use the form replace { NODE = DEAD-NODE }");
    }

    private static SortedMap<NodeId, NodeId> parseReplacements(Config section) {
        var replacements = new TreeMap<NodeId, NodeId>();
        for (var name : section.root().keySet()) {
            replacements.put(new NodeId(name), new NodeId(section.getString(ConfigUtil.quoteString(name))));
        }
        return replacements;
    }

    /** Returns the values of the {@link SettingTable} as keys of {@code ringsim.host}. */
    public static Config keysOf(Tuning tuning) {
        return ConfigFactory.parseMap(SettingTable.ofRealNodes().stream()
                .collect(Collectors.toMap(Setting::hostKey, setting -> setting.text(tuning))));
    }

    private DiskWarnings warnings() {
        return read(
                "disk-warnings",
                DiskWarnings.defaults(),
                config -> new DiskWarnings(
                        config.getBytes("disk-warnings.free"), config.getDuration("disk-warnings.sync")),
                "use the form { free = 1GiB, sync = 1s }");
    }

    private DataChannelSettings channels() {
        var channels = DataChannelSettings.at(bindAddress())
                .advertising(listenAddress())
                .withPort(port("stream-port"));
        return internodeTls().peerContext().map(channels::withTls).orElse(channels);
    }
}
