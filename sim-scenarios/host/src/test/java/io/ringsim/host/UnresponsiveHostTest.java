package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.ring.Location;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class UnresponsiveHostTest {

    @Test
    void theQueriesOfTheAdminServerFailAfterFiveSeconds() {
        try (var simulation = Simulation.seeded(1)) {
            var settings = HostSettings.of(
                    new HostSettings.RingSettings("Shop", Partitioner.MURMUR3, List.of(), List.of()),
                    "h",
                    new Location("dc1", "r1"),
                    1,
                    Path.of("unused"));
            var host = RingHost.ofGuardian(
                    simulation.start("hung", Behaviors.<RingHost.Command>ignore()), settings, () -> {});
            List<CompletableFuture<?>> queries =
                    List.of(HostQueries.ring(host), host.hostedNodes(), host.forceRemoval());

            simulation.runFor(Duration.ofSeconds(4));
            assertThat(queries).noneMatch(CompletableFuture::isDone);

            simulation.runFor(Duration.ofSeconds(2));
            assertThat(queries).allMatch(CompletableFuture::isCompletedExceptionally);
        }
    }
}
