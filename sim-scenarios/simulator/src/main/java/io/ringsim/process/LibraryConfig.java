package io.ringsim.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Map;

/** The Akka configuration of simulated rings and hosts, which must be the same in every project that runs a seed. */
public final class LibraryConfig {
    /** The libraries' {@code reference.conf} files, without {@code application.conf} and overriding system properties. */
    public static final Config DEFAULTS = of(ConfigFactory.systemProperties());

    /**
     * The defaults for a ring without Akka Cluster. Two of Akka's timers would fire all the time in a long run, although the
     * serializer is unused, and a simulated dispatcher has no threads to shut down.
     */
    static final Config WITHOUT_CLUSTER = ConfigFactory.parseString("""
        akka.cluster.distributed-data.serializer-cache-time-to-live = 365d
        akka.actor.default-dispatcher.shutdown-timeout = 365d
        """).withFallback(DEFAULTS);

    private LibraryConfig() {}

    /**
     * Returns the defaults. The properties resolve substitutions such as {@code user.home}. List elements such as
     * {@code akka.cluster.seed-nodes.0} are also kept: Akka validates each configuration against the system properties,
     * and would refuse to start without them. Hosts need no TLS or login, because a simulated network opens no real port.
     */
    static Config of(Config properties) {
        var config = ConfigFactory.parseResources(LibraryConfig.class.getClassLoader(), "reference.conf")
                .withFallback(properties.withoutPath("akka").withoutPath("ringsim"))
                .resolve();
        for (var key :
                List.of("internode-tls.required", "cql-login-required", "cql-tls-required", "admin.tls-required")) {
            config = config.withValue("ringsim.host." + key, ConfigValueFactory.fromAnyRef(false));
        }
        for (var key :
                properties.entrySet().stream().map(Map.Entry::getKey).sorted().toList()) {
            if (key.matches("akka\\..*\\.\"?\\d+\"?")) {
                config = config.withValue(key, properties.getValue(key));
            }
        }
        return config;
    }
}
