package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.RingException.Kind;
import io.ringsim.host.disk.SimulatedHostDisks;
import io.ringsim.runtime.Simulation;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The members of an application in a simulation. */
final class Members implements AutoCloseable {
    static final String SHOP =
            "ringsim.host.keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }\n";

    /** A cluster whose only seed is the first member, with the split brain resolver. */
    static final String CLUSTER = """
        akka.actor { provider = cluster, allow-java-serialization = on, warn-about-java-serializer-usage = off }
        akka.cluster.seed-nodes = ["akka://shop@10.0.0.1:25520"]
        akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
        ringsim.host { initial-hosts = 3, ring-delay = 3s }
        """;

    final Simulation simulation;

    Members() {
        this(Simulation.seeded(Long.getLong("ringsim.seed", 1)));
    }

    Members(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Starts a member and its host. */
    ActorSystem<Void> host(String configuration) {
        var member = start(configuration);
        Ring.get(member).init();
        return member;
    }

    /** Starts members and their hosts, and waits until they are ready. */
    List<ActorSystem<Void>> hosts(int count, String configuration) {
        var all = Stream.generate(() -> host(configuration)).limit(count).toList();
        all.forEach(member -> simulation.await(Ring.get(member).ready(), Duration.ofMinutes(10)));
        return new ArrayList<>(all);
    }

    ActorSystem<Void> start(String configuration) {
        return simulation.start(
                "shop",
                Behaviors.<Void>empty(),
                ConfigFactory.parseString(SHOP + "ringsim.host.ring-delay = 10s\n" + configuration)
                        .withFallback(ConfigFactory.load())
                        .resolve());
    }

    static Table<String, String> orders(ActorSystem<?> member) {
        return Ring.get(member).table("shop.orders", Codec.utf8(), Codec.utf8());
    }

    <T> T await(CompletionStage<T> stage) {
        return simulation.await(stage, Duration.ofMinutes(3));
    }

    <T> List<T> all(Source<T, ?> source, ActorSystem<?> member) {
        return await(source.runWith(Sink.seq(), member));
    }

    void runFor(int seconds) {
        simulation.runFor(Duration.ofSeconds(seconds));
    }

    void assertFails(CompletionStage<?> stage, Kind kind, String text) {
        assertThatThrownBy(() -> await(stage))
                .cause()
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        RingException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(kind));
    }

    static SimulatedHostDisks disks(ActorSystem<?> member) {
        return SimulatedHostDisks.at(member, Path.of("data")).orElseThrow();
    }

    @Override
    public void close() {
        assertThat(simulation.failures()).isEmpty();
        simulation.close();
    }

    /** Returns about 10 kB of text that does not compress, of which a hundred take a throttled stream many seconds. */
    static String noise(int seed) {
        return new BigInteger(50_000, new Random(seed)).toString(32);
    }
}
