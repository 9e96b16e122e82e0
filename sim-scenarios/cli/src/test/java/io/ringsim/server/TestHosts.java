package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.HostQueries;
import io.ringsim.host.Readiness;
import io.ringsim.host.config.HostConfig;
import io.ringsim.runtime.OtherJvm;
import io.ringsim.runtime.PrivateFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings of real hosts and drivers in tests, with timeouts that do not expire on an overloaded machine. */
public final class TestHosts {
    /** Also shortens the delays whose defaults are meant for large rings. A configuration file overrides these. */
    private static final List<String> SETTINGS = List.of(
            "akka.cluster.failure-detector.acceptable-heartbeat-pause=60s",
            "akka.cluster.gossip-interval=300ms",
            "akka.cluster.leader-actions-interval=300ms",
            "akka.cluster.periodic-tasks-initial-delay=100ms",
            "akka.cluster.seed-node-timeout=800ms",
            "ringsim.host.ring-delay=1s",
            "ringsim.host.bootstrap-retry=1s",
            "ringsim.host.write-request-timeout=25s",
            "ringsim.host.read-request-timeout=25s",
            "ringsim.host.range-request-timeout=25s");

    /** The settings as JVM options. */
    public static final List<String> OPTIONS =
            SETTINGS.stream().map(setting -> "-D" + setting).toList();

    /** An option to add after {@link #OPTIONS} if the hosts must notice that one of them has failed. */
    static final String DETECT_FAILURES = "-Dakka.cluster.failure-detector.acceptable-heartbeat-pause=6s";

    private static final String DRIVER = """
        datastax-java-driver {
          basic { request.timeout = 1m, load-balancing-policy.local-datacenter = dc1 }
          advanced {
            connection { connect-timeout = 1m, init-query-timeout = 1m }
            control-connection.timeout = 1m
            metadata.schema.enabled = off
            netty { io-group.shutdown.quiet-period = 0, admin-group.shutdown.quiet-period = 0 }
          }
        }
        """;

    private TestHosts() {}

    /** Starts a host in this JVM from a configuration file. */
    public static HostProcess start(Path file) throws IOException {
        var defaults = ConfigFactory.parseString(String.join("\n", SETTINGS)).withFallback(ConfigFactory.load());
        return start(HostConfig.of(file, ConfigFactory.parseFile(file.toFile()), () -> defaults));
    }

    /** Starts a host in this JVM. If it terminates without a request to stop, every {@link Wait} fails. */
    static HostProcess start(HostConfig config) throws IOException {
        var host = HostProcess.start(config, () -> {});
        var terminated = host.system().getWhenTerminated().toCompletableFuture();
        Wait.watch(() -> Optional.of(host.system())
                .filter(system -> terminated.isDone())
                .map(HostProcess::terminationReason)
                .filter(reason -> reason != HostProcess.TerminationReason.STOPPED)
                .map(reason -> config.name() + " terminated (" + reason + ")"));
        return host;
    }

    /** Waits until a host in this JVM would answer {@code /ready} with 200. */
    public static void awaitReady(HostProcess host) {
        Wait.untilAsserted(
                "the host is ready",
                () -> assertThat(Readiness.notReadyReason(
                                HostQueries.ring(host.host()).join()))
                        .isEmpty());
    }

    /** Waits until a host's first node has marked this many members up. Readiness needs only a quorum, but ALL needs more. */
    static void awaitUp(HostProcess host, int members) {
        Wait.untilAsserted(
                members + " members are marked up",
                () -> assertThat(HostQueries.ring(host.host()).join().from())
                        .hasValueSatisfying(state -> assertThat(state.ring().nodes())
                                .filteredOn(state.knowledge().alive(state.node()))
                                .hasSize(members)));
    }

    /** Returns an actor system for an embedded host, which may be slow to stop. */
    static ActorTestKit kit(String name) {
        return ActorTestKit.create(
                name, ConfigFactory.parseString("akka.actor.testkit.typed.system-shutdown-default = 4m"));
    }

    /** Returns a driver, by default for the datacenter {@code dc1}. */
    static CqlSessionBuilder driver(String address, int port) {
        return CqlSession.builder()
                .withConfigLoader(DriverConfigLoader.fromString(DRIVER))
                .addContactPoint(new InetSocketAddress(address, port));
    }

    /** Creates {@code host.p12} in a directory. It has the key {@code host}, and a certificate for 127.0.0.1. */
    public static Path createKeyStore(Path folder, String password) throws IOException {
        var command = new ArrayList<String>();
        command.add(OtherJvm.thisJavaHome().resolve("bin/keytool").toString());
        OtherJvm.QUICK.forEach(option -> command.add("-J" + option));
        var options = "-genkeypair -alias host -keyalg EC -groupname secp256r1 -dname CN=host -ext san=ip:127.0.0.1"
                + " -storetype PKCS12 -keystore host.p12 -storepass " + password;
        command.addAll(List.of(options.split(" ", -1)));
        var keytool = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("keytool.log").toFile());
        assertThat(ChildProcess.start("keytool", keytool).awaitExit())
                .as("the exit code of keytool")
                .isZero();
        return PrivateFiles.restrict(folder.resolve("host.p12"));
    }
}
