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
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.HostSettings.DiskWarnings;
import io.ringsim.host.HostSettings.Joining;
import io.ringsim.host.HostSettings.RingSettings;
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
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.commitlog.ReplayPolicy;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.streaming.channel.DataChannelSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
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
    public static final Config KNOWN = ConfigFactory.parseResources(HostKeys.class.getClassLoader(), "reference.conf")
            .getConfig(ROOT)
            .withFallback(keysOf(defaults(Profile.RINGSIM)));

    static final String IN_MEMORY = "in-memory";

    private static final List<String> KEYSPACE_KEYS = List.of("replication", "tables");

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
    static HostSettings embedded(ActorSystem<?> system, Config overrides) {
        var problems = new Problems();
        var config = overrides
                .withFallback(system.settings().config().getConfig(ROOT))
                .resolve();
        var keys = new HostKeys(ROOT, config, problems, Optional.of(system));
        Stream.of(
                        "request-timeout",
                        "follow-cluster",
                        "remove-after",
                        "successor-timeout",
                        IN_MEMORY,
                        RepairSchedule.KEY,
                        LongAbsence.KEY)
                .filter(overrides.root()::containsKey)
                .forEach(key -> keys.invalid(
                        key, "cannot be overridden for one host", "set it in the configuration of the actor system"));
        var settings = keys.settings();
        if (settings.channels().isPresent()) { // otherwise all traffic uses the Artery that the application owns
            keys.checkInternodeTls("");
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

    /** Reports unknown keys. An empty default, such as {@code replace}, is a map with names of the user's choice. */
    private void checkKeys(String path, @Nullable ConfigValue configured, @Nullable ConfigValue reference) {
        if (configured instanceof ConfigObject section
                && reference instanceof ConfigObject defaults
                && !defaults.isEmpty()) {
            var names = new TreeSet<>(defaults.keySet());
            checkNames(path, section, names);
            names.forEach(name -> checkKeys(path + "." + name, section.get(name), defaults.get(name)));
        } else if (configured != null && reference instanceof ConfigObject defaults && !defaults.isEmpty()) {
            report(configured.origin(), false, path + " is not a section", "use the form " + path + " { KEY = VALUE }");
        }
    }

    /** An unknown key is an error in an application, which has no {@code --check} that would show a warning. */
    private void checkNames(String path, ConfigObject section, Collection<String> knownNames) {
        for (var name : new TreeSet<>(section.keySet())) {
            if (!knownNames.contains(name)) {
                report(
                        section.getOrDefault(name, section).origin(),
                        application.isEmpty(),
                        "unknown key " + path + "." + name,
                        Suggestion.remedy(name.replace("required-", "initial-"), knownNames));
            }
        }
    }

    /** Rejects the keys that only a process uses in an application, and the reverse. */
    private void checkMode() {
        if (application.isEmpty()) {
            reject("role", "remove it");
            reject(IN_MEMORY, "remove it, or use ringsim up");
            reject("request-timeout", "set the timeout in the client");
            Stream.of("follow-cluster", "remove-after", "successor-timeout").forEach(key -> reject(key, "remove it"));
            return;
        }
        reject("listen-address", "set akka.remote.artery.canonical.hostname");
        reject("port", "set akka.remote.artery.canonical.port");
        reject("seeds", "set akka.cluster.seed-nodes and initial-hosts");
        reject("admin", "use the methods of RingHost");
        reject("more-data-directories", "use data-directory only");
        reject("commitlog-directory", "use data-directory only");
        reject("gc-log-threshold", "use the GC log of the application's JVM");
        reject("gc-warn-threshold", "use the GC log of the application's JVM");
        if (read(
                        "request-timeout",
                        1L,
                        config -> config.getDuration("request-timeout").toSeconds(),
                        "use a duration such as 20s")
                < 1) {
            invalid("request-timeout", "is too short", "use 1s or more");
        }
        read(IN_MEMORY, false, config -> config.getBoolean(IN_MEMORY), "use on or off");
        checkFollowing();
    }

    private void checkFollowing() {
        var following = read(
                "follow-cluster",
                Optional.of(true),
                config -> Following.Volumes.of(config).map(any -> true),
                "use off, persistent-volumes or ephemeral-volumes");
        checkFollowingDuration("remove-after", 1, following.isPresent());
        checkFollowingDuration("successor-timeout", 0, following.isPresent());
    }

    private void checkFollowingDuration(String key, int minSeconds, boolean isFollowing) {
        if (!isFollowing && isChanged(key)) {
            invalid(key, "has no effect while follow-cluster is off", "set follow-cluster, or remove it");
        } else if (read(key, 1L, config -> config.getDuration(key).toSeconds(), "use a duration such as 5m")
                < minSeconds) {
            invalid(key, "is too short", "use " + minSeconds + "s or more");
        }
    }

    private void reject(String key, String remedy) {
        if (isChanged(key)) {
            invalid(
                    key,
                    application.isEmpty() ? "has no effect in ringsim node" : "has no effect in an embedded host",
                    remedy);
        }
    }

    private boolean isChanged(String key) {
        return keys.hasPath(key) && !keys.getValue(key).equals(KNOWN.getValue(key));
    }

    /**
     * Returns the value of a key. If it is invalid, records an error and returns a placeholder, so that further keys
     * can be checked.
     */
    private <T> T read(String key, T placeholder, Function<Config, T> reader, String remedy) {
        try {
            return reader.apply(keys);
        } catch (MalformedTextException invalid) {
            invalid(key, invalid.description(), invalid.remedy());
        } catch (Setting.NoEffect unused) {
            report(keys.getValue(key).origin(), false, unused.description(key), unused.remedy());
        } catch (ConfigException | IllegalArgumentException invalid) {
            var description = invalid instanceof ConfigException
                    ? "has the wrong type or format"
                    : String.valueOf(invalid.getMessage());
            invalid(key, description, remedy);
        }
        return placeholder;
    }

    void invalid(String key, String description, String remedy) {
        report(
                (keys.hasPath(key) ? keys.getValue(key) : KNOWN.root()).origin(),
                false,
                key + ": " + description,
                remedy);
    }

    private void report(ConfigOrigin origin, boolean isWarning, String description, String remedy) {
        var source = application
                .flatMap(any -> Optional.ofNullable(origin.resource()).or(() -> Optional.ofNullable(origin.filename())))
                .filter(name -> !name.equals("reference.conf"));
        int line = source.isPresent() || origin.description().startsWith(file) ? Math.max(0, origin.lineNumber()) : 0;
        problems.add(new Problem(source.orElse(file), line, 1, 0, isWarning, description, remedy, ""));
    }

    private String listenAddress() {
        return application.flatMap(system -> system.address().getHost()).orElseGet(() -> text("listen-address"));
    }

    public Optional<CqlAccessSettings.Tls> adminTls() {
        return new TlsKeys(this, "admin.tls").ofClients();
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
            invalid("gc-log-threshold", "is not positive", remedy);
        } else if (warn.compareTo(log) < 0) {
            invalid("gc-warn-threshold", "is shorter than gc-log-threshold", "raise it, or lower gc-log-threshold");
        }
    }

    public int port(String key) {
        int port = read(key, 0, config -> config.getInt(key), "specify a port number");
        if (port < 0 || port > 0xFFFF) {
            invalid(key, port + " is not a valid port", "use a port from 0 to 65535");
        }
        return port;
    }

    private int count(String key) {
        int count = read(key, 1, config -> config.getInt(key), "specify a number");
        if (count < 1) {
            invalid(key, count + " is too small", "use 1 or more");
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
            invalid(
                    data.size() > 1 ? key : "commitlog-directory",
                    "a directory is named twice",
                    "use different directories");
        }
        return directories;
    }

    /** Returns the seeds as {@code ADDRESS:PORT}. */
    private List<String> seeds() {
        var seeds = read(
                "seeds", List.<String>of(), config -> config.getStringList("seeds"), "use the form [\"ADDRESS:PORT\"]");
        for (var seed : seeds) {
            if (!seed.matches("[^\\s:]+:\\d{1,5}")) {
                invalid(
                        "seeds",
                        "'" + seed + "' is not of the form ADDRESS:PORT",
                        "use an address such as 10.0.0.1:25520");
            }
        }
        if (seeds.isEmpty()) {
            invalid(
                    "seeds",
                    "the list is empty",
                    "list the hosts that found the ring, and that others contact to join");
        }
        return seeds;
    }

    public HostSettings settings() {
        checkKeys(ROOT, keys.root(), KNOWN.root());
        checkMode();
        read(RepairSchedule.KEY, Optional.empty(), RepairSchedule::of, "use a duration of 1s or more, such as 1d");
        read(LongAbsence.KEY, LongAbsence.Policy.WITHHOLD, LongAbsence::policy, "use withhold, refuse or warn");
        var configured = text("name");
        var name = configured.isEmpty() ? application.map(HostKeys::defaultName).orElse("") : configured;
        boolean isName = DirectorySettings.isHostName(name);
        if (!isName) {
            invalid("name", "'" + name + "' is not a valid host name", "use letters, digits, '.', '_' or '-'");
        }
        var location = new Location(text("datacenter"), text("rack"));
        var ring = ring();
        int nodes = count("nodes");
        var host = isName ? name : "host";
        var settings = HostSettings.of(ring, host, location, nodes, Path.of(text("data-directory")));
        checkReplacedNodes(settings, host);
        int clients = port("cql-port");
        var admission = CqlAccessSettings.of(users()).withTls(new TlsKeys(this, "cql-tls").ofClients());
        var hostSettings = (clients == 0 ? settings : settings.with(new ClientPorts(bindAddress(), clients, admission)))
                .with(joining(settings.nodes().keySet()))
                .with(tuning())
                .with(warnings())
                .withRole(text("role"));
        for (var tokens : tokens(ring.partitioner()).entrySet()) {
            if (hostSettings.nodes().containsKey(tokens.getKey())) { // hosts can share one file
                hostSettings = hostSettings.withTokens(tokens.getKey().value(), tokens.getValue());
            }
        }
        // An application has not secured or opened a port that it did not ask for.
        return application.isEmpty()
                        || isChanged("stream-port")
                        || internodeTls().isSetForPeers()
                ? hostSettings.withChannels(channels())
                : hostSettings;
    }

    private void checkReplacedNodes(HostSettings settings, String host) {
        for (var node : replaced().keySet()) {
            if (settings.nodes().containsKey(node)) {
                continue;
            }
            var remedy = "use one of " + settings.nodes().keySet();
            if (node.value().matches(".+-\\d+") && !node.value().matches(Pattern.quote(host) + "-\\d+")) {
                // All pods of a StatefulSet share one file.
                report(
                        keys.getValue("replace").origin(),
                        true,
                        "replace: ignoring " + node + ", a node of another host",
                        "remove the entry once that node has joined, or " + remedy);
            } else {
                invalid("replace", "this host has no node " + node, remedy);
            }
        }
    }

    private TlsKeys internodeTls() {
        return new TlsKeys(this, TlsKeys.INTERNODE);
    }

    /**
     * Checks that the ports between hosts have mutual TLS, or listen on a loopback address, unless the configuration
     * waives that.
     *
     * @param prefix the text before a key in the remedy, which shows how to set it
     */
    public void checkInternodeTls(String prefix) {
        var required = TlsKeys.INTERNODE + ".required";
        if (!read(required, false, config -> config.getBoolean(required), "use on or off")
                || isLoopback(bindAddress())) {
            return;
        }
        var waiver = "; on a network that only hosts can reach, " + prefix + required + "=off waives this";
        if (!internodeTls().isSetForPeers()) {
            invalid(
                    text("bind-address").isEmpty() ? "listen-address" : "bind-address",
                    bindAddress()
                            + " is not a loopback address, and without TLS between hosts, anyone on the network can read the ring's data",
                    "create a secret with (umask 077; head -c 24 /dev/urandom | base64 > secret), copy it to every host, and set "
                            + prefix + TlsKeys.INTERNODE + ".secret-file=secret" + waiver);
        } else if (application
                .filter(system ->
                        !system.settings().config().getString(TRANSPORT).equals("tls-tcp"))
                .isPresent()) {
            invalid(
                    TlsKeys.INTERNODE,
                    "protects only the streamed files of an embedded host, and the application's Artery has no TLS",
                    "set " + TRANSPORT + " = tls-tcp" + waiver);
        }
    }

    private static boolean isLoopback(String address) {
        try {
            return Stream.of(InetAddress.getAllByName(address)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException unknown) {
            return false; // the name may resolve to any address by the time that it is bound
        }
    }

    private Passwords users() {
        return file("cql-users")
                .map(users -> UsersFile.read(users, Passwords.Form.PLAIN, problems))
                .orElse(Passwords.NONE);
    }

    private RingSettings ring() {
        var partitioner = read(
                "partitioner",
                Partitioner.MURMUR3,
                config -> Partitioner.named(config.getString("partitioner")),
                "use a partitioner such as Murmur3Partitioner");
        var keyspaces = new ArrayList<Keyspace>();
        var schema = new ArrayList<TableMetadata>();
        for (var name : read(
                        "keyspaces",
                        (SortedMap<String, Config>) new TreeMap<String, Config>(),
                        HostKeys::keyspaces,
                        "use the form { NAME { ... } }")
                .entrySet()) {
            var path = "keyspaces." + ConfigUtil.quoteString(name.getKey());
            checkNames(ROOT + ".keyspaces." + name.getKey(), name.getValue().root(), KEYSPACE_KEYS);
            replication(path, name.getValue())
                    .ifPresent(replication -> keyspaces.add(new Keyspace(name.getKey(), replication)));
            for (var table : read(
                    path + ".tables",
                    List.<String>of(),
                    config -> name.getValue().hasPath("tables")
                            ? name.getValue().getStringList("tables")
                            : List.<String>of(),
                    "use the form tables = [NAME, ...]")) {
                schema.add(TableMetadata.standard(new TableId(name.getKey(), table)));
            }
        }
        return new RingSettings(text("cluster-name"), partitioner, keyspaces, schema);
    }

    private static SortedMap<String, Config> keyspaces(Config config) {
        var byName = new TreeMap<String, Config>();
        var keyspaces = config.getConfig("keyspaces");
        keyspaces.root().keySet().forEach(name -> byName.put(name, keyspaces.getConfig(ConfigUtil.quoteString(name))));
        return byName;
    }

    private Optional<ReplicationStrategy> replication(String path, Config keyspace) {
        return read(
                path + ".replication",
                Optional.<ReplicationStrategy>empty(),
                config -> {
                    var options = new TreeMap<String, String>();
                    keyspace.getConfig("replication")
                            .root()
                            .forEach((option, value) -> options.put(option, String.valueOf(value.unwrapped())));
                    var strategy = Optional.ofNullable(options.remove("class")).orElse("");
                    return Optional.of(ReplicationStrategy.of(strategy, options));
                },
                "use the form replication { class = NetworkTopologyStrategy, dc1 = 3 }");
    }

    private SortedMap<NodeId, List<Token>> tokens(Partitioner partitioner) {
        return read(
                "initial-tokens",
                new TreeMap<NodeId, List<Token>>(),
                config -> {
                    var tokensByNode = new TreeMap<NodeId, List<Token>>();
                    var section = config.getConfig("initial-tokens");
                    section.root()
                            .keySet()
                            .forEach(node -> tokensByNode.put(
                                    new NodeId(node),
                                    section.getStringList(ConfigUtil.quoteString(node)).stream()
                                            .map(partitioner::parse)
                                            .toList()));
                    return tokensByNode;
                },
                "use the form initial-tokens { NODE = [\"TOKEN\", ...] }");
    }

    private Joining joining(Set<NodeId> nodes) {
        var replaced = replaced();
        replaced.keySet().retainAll(nodes);
        var localAddress = text("listen-address") + ":" + port("port");
        var seeds = application.isEmpty() ? seeds() : List.<String>of();
        return new Joining(
                read("auto-bootstrap", true, config -> config.getBoolean("auto-bootstrap"), "use on or off"),
                seeds.contains(localAddress),
                count("num-tokens"),
                allocateFor(),
                read(
                        "bootstrap-retry",
                        Joining.defaults().retry(),
                        config -> config.getDuration("bootstrap-retry"),
                        "use a duration such as 30s"),
                replaced,
                initialHosts(seeds));
    }

    private int allocateFor() {
        var key = "allocate-tokens-for-local-replication-factor";
        var remedy = "use the number of replicas in this datacenter, or 0 for random tokens";
        int replicas = read(key, 0, config -> config.getInt(key), remedy);
        if (replicas < 0) {
            invalid(key, replicas + " is negative", remedy);
        }
        return Math.max(0, replicas);
    }

    private OptionalInt initialHosts(List<String> seeds) {
        var key = "initial-hosts";
        var remedy = "use the number of hosts that found the ring, or manual to found it with "
                + (application.isEmpty() ? "ringsim admin init" : "RingHost.foundRing()");
        var text = read(key, "manual", config -> config.getString(key), remedy);
        if (text.equals("manual")) {
            return OptionalInt.of(0);
        } else if (text.equals("all-seeds")) {
            seeds.stream()
                    .filter(seed -> !seed.equals(text("listen-address") + ":" + port("port")))
                    .filter(SeedList::hasSeveralHosts)
                    .findFirst()
                    .ifPresent(seed ->
                            invalid(key, "is required, because the seed " + seed + " has several addresses", remedy));
            return OptionalInt.empty();
        }
        long half = seeds.stream().distinct().count() / 2;
        if (!text.matches("[1-9]\\d{0,3}")) {
            invalid(key, "'" + text + "' is not a number from 1 to 9999, all-seeds or manual", remedy);
            return OptionalInt.empty();
        } else if (Integer.parseInt(text) <= half) {
            invalid(
                    key,
                    text + " is not more than half of the seeds, so two groups of them could each found a ring",
                    "use " + (half + 1) + " or more, or manual");
        }
        return OptionalInt.of(Integer.parseInt(text));
    }

    private SortedMap<NodeId, NodeId> replaced() {
        return read(
                "replace",
                new TreeMap<NodeId, NodeId>(),
                config -> {
                    var replacements = new TreeMap<NodeId, NodeId>();
                    var section = config.getConfig("replace");
                    section.root()
                            .keySet()
                            .forEach(node -> replacements.put(
                                    new NodeId(node), new NodeId(section.getString(ConfigUtil.quoteString(node)))));
                    return replacements;
                },
                "use the form replace { NODE = DEAD-NODE }");
    }

    /** Returns the settings of a configuration without keys. The profile selects only the streaming protocol. */
    private static Tuning defaults(Profile profile) {
        var usual = Tuning.defaults();
        return usual.with(profile.streaming().withThroughput(usual.streaming().throughput()));
    }

    /** Returns the values of the {@link SettingTable} as keys of {@code ringsim.host}. */
    public static Config keysOf(Tuning tuning) {
        return ConfigFactory.parseMap(SettingTable.ofRealNodes().stream()
                .collect(Collectors.toMap(Setting::hostKey, setting -> setting.text(tuning))));
    }

    private Tuning tuning() {
        var profile = profile();
        var tuning = defaults(profile).with(profile.withImprovements(engine()));
        for (var setting : SettingTable.ofRealNodes()) {
            tuning = read(setting, tuning, profile);
            if (setting.equals(SettingTable.STREAM_THROUGHPUT)) {
                // The default of the next setting would otherwise undo a higher throttle between datacenters.
                tuning = SettingTable.INTER_DC_THROUGHPUT.with(tuning, SettingTable.STREAM_THROUGHPUT.get(tuning));
            }
        }
        return tuning;
    }

    private Tuning read(Setting<?> setting, Tuning tuning, Profile profile) {
        return read(
                setting.hostKey(),
                tuning,
                config -> setting.read(config, tuning, profile),
                "use a value such as " + setting.text(tuning));
    }

    private Profile profile() {
        var name = text("profile");
        var profile = Profile.of(name);
        if (profile.isEmpty()) {
            invalid("profile", "'" + name + "' is not a known profile", "use one of " + Profile.names());
        }
        return profile.orElse(Profile.RINGSIM);
    }

    /** Reads the settings of the storage engine that scenarios lack, or spell differently. */
    private EngineSettings engine() {
        var engine = EngineSettings.defaults();
        return engine.withSync(read("commitlog-sync", engine.sync(), this::sync, "use periodic, batch or group"))
                .withCommitLog(read("commitlog-damage", engine.commitLog(), this::commitLog, "use stop or skip"))
                .withMemory(read(
                        "memtable-space",
                        engine.memory(),
                        config -> config.getBytes("memtable-space"),
                        "use a size such as 64MiB"));
    }

    private CommitLogSettings commitLog(Config config) {
        var damage = config.getString("commitlog-damage");
        var settings = EngineSettings.defaults().commitLog();
        return switch (damage) {
            case "stop" -> settings.withOnCorruption(ReplayPolicy.STOP);
            case "skip" -> settings.withOnCorruption(ReplayPolicy.SKIP);
            default -> throw new IllegalArgumentException("'" + damage + "' is not a valid policy");
        };
    }

    private DiskWarnings warnings() {
        return read(
                "disk-warnings",
                DiskWarnings.defaults(),
                config -> new DiskWarnings(
                        config.getBytes("disk-warnings.free"), config.getDuration("disk-warnings.sync")),
                "use the form { free = 1GiB, sync = 1s }");
    }

    private SyncMode sync(Config config) {
        boolean isDefault = "reference.conf"
                .equals(config.getValue("commitlog-sync").origin().resource());
        var mode = isDefault && application.filter(PersistenceStart::isSelected).isPresent()
                ? "batch"
                : config.getString("commitlog-sync");
        return switch (mode) {
            case "periodic" -> new SyncMode.Periodic(config.getDuration("commitlog-sync-period"));
            case "batch" -> SyncMode.batch();
            case "group" -> new SyncMode.Group(config.getDuration("commitlog-sync-group-window"));
            default -> throw new IllegalArgumentException("'" + mode + "' is not a valid sync mode");
        };
    }

    private DataChannelSettings channels() {
        var channels = DataChannelSettings.at(bindAddress())
                .advertising(listenAddress())
                .withPort(port("stream-port"));
        return internodeTls().ofPeers().map(channels::withTls).orElse(channels);
    }
}
