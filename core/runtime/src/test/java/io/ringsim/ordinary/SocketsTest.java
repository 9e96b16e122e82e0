package io.ringsim.ordinary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.OverflowStrategy;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.SourceQueueWithComplete;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Simulation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests TCP connections between the hosts of a simulation. */
@Tag("agent")
class SocketsTest {
    private static final String SERVER = "10.0.0.1";
    private static final String CLIENT = "10.0.0.2";
    private static final int PORT = 7;

    /** The data that a client received, and how its connection ended. */
    private record Call(SourceQueueWithComplete<ByteString> words, List<String> received, CompletionStage<Done> end) {
        void say(String word) {
            words.offer(ByteString.fromString(word));
        }
    }

    private static ActorSystem<Void> host(Simulation simulation, String address) {
        var config = ConfigFactory.parseString("akka.remote.artery.canonical.hostname = " + address);
        return simulation.start(
                "on-" + address.replace('.', '-'), Behaviors.empty(), config.withFallback(ConfigFactory.load()));
    }

    private static ActorSystem<Void> echoing(Simulation simulation) {
        var server = host(simulation, SERVER);
        Flow<ByteString, ByteString, NotUsed> echo = Flow.create();
        simulation.await(
                Tcp.get(server)
                        .bind("0.0.0.0", PORT)
                        .to(Sink.foreach(connection -> connection.handleWith(echo, server)))
                        .run(server),
                Duration.ofSeconds(1));
        return server;
    }

    private static Call call(ActorSystem<Void> client, String server) {
        var received = new ArrayList<String>();
        var ends = Source.<ByteString>queue(100, OverflowStrategy.fail())
                .via(Tcp.get(client).outgoingConnection(server, PORT))
                .map(ByteString::utf8String)
                .toMat(Sink.foreach(received::add), akka.japi.Pair::create)
                .run(client);
        return new Call(ends.first(), received, ends.second());
    }

    @Test
    void dataSentDuringAPartitionArrivesInOrderAfterIt() {
        try (var simulation = Simulation.seeded(1)) {
            echoing(simulation);
            var call = call(host(simulation, CLIENT), SERVER);
            call.say("before ");
            simulation.runFor(Duration.ofSeconds(1));

            simulation.network().partition(CLIENT, SERVER);
            IntStream.range(0, 5).forEach(number -> call.say(number + " "));
            simulation.runFor(Duration.ofSeconds(10));
            assertThat(call.received).containsExactly("before ");

            simulation.network().heal();
            simulation.runFor(Duration.ofSeconds(10));
            assertThat(String.join("", call.received)).isEqualTo("before 0 1 2 3 4 ");
        }
    }

    @Test
    void heldDataIsSentImmediatelyOnRelease() {
        try (var simulation = Simulation.seeded(1)) {
            echoing(simulation);
            var call = call(host(simulation, CLIENT), SERVER);
            simulation.runFor(Duration.ofSeconds(1));

            simulation.network().hold(CLIENT, SERVER);
            call.say("late");
            simulation.runFor(Duration.ofMinutes(5));
            assertThat(call.received).isEmpty();

            simulation.network().release(CLIENT, SERVER);
            simulation.runFor(Duration.ofMillis(10));
            assertThat(call.received).containsExactly("late");
        }
    }

    @Test
    void aKilledServerResetsItsConnectionsAndItsPortIsClosed() {
        try (var simulation = Simulation.seeded(1)) {
            var server = echoing(simulation);
            var client = host(simulation, CLIENT);
            var call = call(client, SERVER);
            simulation.runFor(Duration.ofSeconds(1));

            simulation.kill(server);

            assertThatThrownBy(() -> simulation.await(call.end, Duration.ofSeconds(1)))
                    .hasMessageContaining("Connection reset by peer");
            assertThatThrownBy(() -> simulation.await(call(client, SERVER).end, Duration.ofSeconds(1)))
                    .hasMessageContaining("Connection refused");
        }
    }

    @Test
    void aCrashedHostDoesNotRespondUntilItRestarts() {
        try (var simulation = Simulation.seeded(1)) {
            var server = echoing(simulation);
            var call = call(host(simulation, CLIENT), SERVER);
            simulation.runFor(Duration.ofSeconds(1));

            simulation.crash(server);
            call.say("ping");
            simulation.runFor(Duration.ofMinutes(1));
            assertThat(call.end.toCompletableFuture()).isNotDone();

            simulation.restart(server);
            assertThatThrownBy(() -> simulation.await(call.end, Duration.ofMinutes(2)))
                    .hasMessageContaining("Connection reset by peer");
        }
    }

    @Test
    void aRestartedHostResetsAConnectionThatItsPeerCloses() {
        try (var simulation = Simulation.seeded(1)) {
            var server = echoing(simulation);
            var call = call(host(simulation, CLIENT), SERVER);
            simulation.runFor(Duration.ofSeconds(1));
            simulation.crash(server);
            simulation.restart(server);

            call.words.complete();

            assertThatThrownBy(() -> simulation.await(call.end, Duration.ofSeconds(1)))
                    .hasMessageContaining("Connection reset by peer");
        }
    }

    @Test
    void aHostIsFoundByItsName() {
        try (var simulation = Simulation.seeded(1)) {
            var server = host(simulation, "db.example");
            var received = new ArrayList<String>();
            simulation.await(
                    Tcp.get(server)
                            .bind("db.example", PORT)
                            .to(Sink.foreach(connection -> connection.handleWith(
                                    Flow.fromSinkAndSource(
                                            Sink.foreach(word -> received.add(word.utf8String())), Source.maybe()),
                                    server)))
                            .run(server),
                    Duration.ofSeconds(1));

            call(host(simulation, CLIENT), "db.example").say("hello");
            simulation.runFor(Duration.ofSeconds(1));

            assertThat(received).containsExactly("hello");
        }
    }

    @Test
    void aSlowReaderAppliesBackpressure() {
        try (var simulation = Simulation.seeded(1)) {
            var server = host(simulation, SERVER);
            simulation.await(
                    Tcp.get(server)
                            .bind("0.0.0.0", PORT)
                            .to(Sink.foreach(connection -> connection.handleWith(
                                    Flow.fromSinkAndSource(Sink.<ByteString>cancelled(), Source.maybe()), server)))
                            .run(server),
                    Duration.ofSeconds(1));
            var client = host(simulation, CLIENT);
            long[] sent = {0};
            Source.repeat(ByteString.fromArray(new byte[100_000]))
                    .map(block -> {
                        sent[0] += block.size();
                        return block;
                    })
                    .via(Tcp.get(client).outgoingConnection(SERVER, PORT))
                    .runWith(Sink.ignore(), client);

            simulation.runFor(Duration.ofSeconds(10));

            assertThat(sent[0]).isBetween(100_000L, 5_000_000L);
        }
    }

    /** Uses a classic blocking server: an accept thread and blocking streams. */
    private static void serve(List<String> received) {
        try (var server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress("0.0.0.0", PORT));
            while (true) {
                var socket = server.accept().socket();
                received.add(new String(socket.getInputStream().readNBytes(5), UTF_8));
                socket.setSoTimeout(2_000);
                try {
                    socket.getInputStream().read();
                } catch (SocketTimeoutException silent) {
                    socket.getOutputStream().write('!');
                }
            }
        } catch (IOException closed) {
            received.add(String.valueOf(closed.getMessage()));
        }
    }

    private static ActorSystem<Void> withThread(Simulation simulation, String address, Runnable body) {
        var config = ConfigFactory.parseString("akka.remote.artery.canonical.hostname = " + address);
        Behavior<Void> starter = Behaviors.setup(context -> {
            new Thread(body).start();
            return Behaviors.empty();
        });
        return simulation.start("on-" + address.replace('.', '-'), starter, config.withFallback(ConfigFactory.load()));
    }

    private static void greet(List<String> received, Clock clock) {
        try (var channel = SocketChannel.open()) {
            channel.socket().connect(new InetSocketAddress(SERVER, PORT), 3_000);
            channel.socket().getOutputStream().write("hello".getBytes(UTF_8));
            received.add((char) channel.socket().getInputStream().read() + " after "
                    + clock.now().toSeconds() + " s");
        } catch (IOException failed) {
            received.add(failed.getMessage() + " after " + clock.now().toSeconds() + " s");
        }
    }

    @Test
    void threadsThatBlockOnSocketsWaitInVirtualTime() {
        try (var simulation = Simulation.seeded(1)) {
            var received = new ArrayList<String>();
            withThread(simulation, SERVER, () -> serve(received));
            withThread(simulation, CLIENT, () -> greet(received, simulation.clock()));
            simulation.runFor(Duration.ofSeconds(5));
            assertThat(received).containsExactly("hello", "! after 2 s");
        }
    }

    @Test
    void aThreadThatWaitsForAConnectionEndsWithItsHost() {
        try (var simulation = Simulation.seeded(1)) {
            var received = new ArrayList<String>();
            var server = withThread(simulation, SERVER, () -> serve(received));
            simulation.runFor(Duration.ofSeconds(1));
            simulation.crash(server);
            withThread(simulation, CLIENT, () -> greet(received, simulation.clock()));
            simulation.runFor(Duration.ofSeconds(5));
            assertThat(received).containsExactly("Connect timed out after 4 s");
        }
    }
}
