package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.RingException.Kind;
import io.ringsim.runtime.Simulation;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;

/** The members of an application in a simulation. */
final class Members implements AutoCloseable {
    static final String SHOP =
            "ringsim.host.keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }\n";

    final Simulation simulation = Simulation.seeded(Long.getLong("ringsim.seed", 1));

    ActorSystem<Void> start(String configuration) {
        return simulation.start(
                "shop",
                Behaviors.<Void>empty(),
                ConfigFactory.parseString(SHOP + "ringsim.host.ring-delay = 10s\n" + configuration)
                        .withFallback(ConfigFactory.load()));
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
