package io.ringsim.streaming.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

@Tag("agent")
@Tag("full")
class RandomFileFaultsTest {
    private static final Config CONFIG = ConfigFactory.parseString("""
            akka.actor.provider = remote
            akka.loglevel = OFF
            ringsim.file-streaming { throughput = 64 KiB, max-retries = 10, resume-timeout = 10m }
            """).withFallback(ConfigFactory.load());

    /** Most files are so small that a flipped bit often hits a message header instead of content. */
    @SimulationTest(seeds = 3, failOnFindings = true)
    void theCopyIsExactDespiteCorruptionPartitionsAndRestarts(Simulation simulation) {
        var random = simulation.randomness().fork("faults");
        var source = new MemoryFileSet();
        for (int i = 0; i < 60; i++) {
            source.with("file-" + i, random.nextInt(i % 15 == 0 ? 400_000 : 200));
        }
        var target = new MemoryFileSet();
        var sender = simulation.start("app", Behaviors.empty(), CONFIG);
        var receiver = simulation.start("app", Behaviors.empty(), CONFIG);
        FileStreaming.get(sender).offer("set", source);
        var transfer = FileStreaming.get(receiver).fetch("set", sender.address(), target);
        assertThat(simulation.runUntil(() -> transfer.latestProgress().bytes() > 0, Duration.ofMinutes(1)))
                .isTrue();

        var network = simulation.network();
        for (int i = 0; i < 6; i++) {
            switch (random.nextInt(4)) {
                case 0 -> {
                    network.partition(simulation.host(sender), simulation.host(receiver));
                    simulation.runFor(Duration.ofSeconds(random.nextInt(20)));
                    network.heal();
                }
                case 1 -> {
                    simulation.crash(sender);
                    sender = simulation.restart(sender);
                    FileStreaming.get(sender).offer("set", source);
                }
                default ->
                    network.corrupt(
                            simulation.host(receiver),
                            receiver.address().getPort().orElseThrow(),
                            random.nextInt(3000));
            }
            simulation.runFor(Duration.ofMillis(random.nextInt(8000)));
        }

        if (!simulation.runUntil(transfer::hasEnded, Duration.ofMinutes(5))) {
            // A bit flipped in Artery's own framing can block all messages until the TCP connection is replaced.
            assertThat(isBlocked(simulation, receiver, sender))
                    .as("Artery itself is blocked")
                    .isTrue();
            simulation.crash(sender);
            FileStreaming.get(simulation.restart(sender)).offer("set", source);
            simulation.runFor(Duration.ofMinutes(1));
            // A bit flipped in an address of its handshake can disable the receiver's Artery for good.
            // A copy that has completed all the same must be exact.
            boolean isStillBlocked = isBlocked(simulation, receiver, sender);
            var result = transfer.result().toCompletableFuture();
            boolean isCopied = result.isDone() && !result.isCompletedExceptionally();
            if (isStillBlocked && !isCopied) {
                assertThatThrownBy(() -> simulation.await(transfer.result(), Duration.ofHours(1)))
                        .hasMessageContaining("unreachable");
                return;
            }
        }
        simulation.await(transfer.result(), Duration.ofHours(1));
        assertThat(target.summary()).isEqualTo(source.summary());
    }

    private static boolean isBlocked(Simulation simulation, ActorSystem<?> from, ActorSystem<?> to) {
        var ping = from.classicSystem().actorSelection(to.address() + "/user").resolveOne(Duration.ofSeconds(20));
        return simulation.await(ping.handle((found, failure) -> failure != null), Duration.ofMinutes(1));
    }
}
