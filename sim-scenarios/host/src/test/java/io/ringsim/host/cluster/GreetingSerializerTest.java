package io.ringsim.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.cluster.GreetingSerializer.OtherVersion;
import io.ringsim.runtime.Simulation;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GreetingSerializerTest {
    @Test
    void aGreetingOfANewerVersionNamesItsSenderAndTheRemedy() throws NotSerializableException {
        try (var simulation = Simulation.seeded(1)) {
            var system = Adapter.toClassic(simulation.start("host", Behaviors.empty()));
            var serializer = new GreetingSerializer((ExtendedActorSystem) system);
            var greeting = new HostGreeting(
                    "10.0.0.2:1", false, "", List.of(), 0, "", "", HostGreeting.Standing.NEW, false, Optional.empty());
            var bytes = serializer.toBinary(greeting);

            var newer = (OtherVersion) serializer.fromBinary(bytes, Integer.toString(GreetingSerializer.VERSION + 1));

            assertThat(serializer.fromBinary(bytes, serializer.manifest(greeting)))
                    .isEqualTo(greeting);
            assertThat(newer.description())
                    .startsWith("10.0.0.2:1 uses the newer message format")
                    .endsWith("upgrade RingSim on this host");
        }
    }
}
