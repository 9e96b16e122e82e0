package io.ringsim.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.config.HostConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the configuration of a simulated host. */
public final class HostConfigs {
    static final int CQL_PORT = 9042;
    static final int STREAM_PORT = 25521;

    /** Akka logs by sending messages, so its log level would change a run. Its TCP writer would wait in zero virtual time. */
    static final Config SIMULATED =
            ConfigFactory.parseString("akka.loglevel = OFF, akka.stream.materializer.io.tcp.coalesce-writes = 0");

    private HostConfigs() {}

    /**
     * Returns the configuration of the host with the given address.
     *
     * @param seeds the addresses of the seeds
     * @param extra further HOCON
     * @throws io.ringsim.input.BadInputException if the further HOCON is invalid
     */
    public static HostConfig of(String address, List<String> seeds, String extra) {
        var own = ConfigFactory.parseString("""
            ringsim.host { name = host, listen-address = "%s", seeds = [%s], cql-port = %s, stream-port = %s }
            """.formatted(
                address,
                seeds.stream().map(seed -> HostConfig.quoted(seed + ":25520")).collect(Collectors.joining(", ")),
                CQL_PORT,
                STREAM_PORT));
        // The stores of a scenario withhold no table, so that its checks show the rows that return.
        var defaults = ConfigFactory.parseString("ringsim.host.long-absence = warn");
        return HostConfig.of(
                Path.of("ring.host_config"),
                own.withFallback(SIMULATED)
                        .withFallback(ConfigFactory.parseString(extra))
                        .withFallback(defaults),
                () -> LibraryConfig.DEFAULTS);
    }
}
