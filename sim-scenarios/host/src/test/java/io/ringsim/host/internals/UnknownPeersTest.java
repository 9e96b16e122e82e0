package io.ringsim.host.internals;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.UniqueAddress;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.OutboundHandshake.HandshakeReq;
import akka.remote.artery.OutboundHandshake.HandshakeRsp;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializers;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class UnknownPeersTest {
    private static final ExtendedActorSystem SYSTEM = (ExtendedActorSystem) ActorSystem.create(
            "ring",
            GuardedClusterProvider.configure(ConfigFactory.parseString("""
                    akka { loglevel = OFF, cluster.jmx.enabled = off }
                    akka.remote.artery { canonical { hostname = "127.0.0.1", port = 0 }, bind.bind-timeout = 60s }
                    akka.remote.artery.advanced.shutdown-flush-timeout = 1ms
                    """).withFallback(ConfigFactory.load())));

    private final ArteryTransport transport =
            (ArteryTransport) ((RemoteActorRefProvider) SYSTEM.provider()).transport();
    private final UnknownPeers peers = new UnknownPeers(transport, reason -> {});

    @AfterAll
    static void end() {
        SYSTEM.terminate();
    }

    private static UniqueAddress peer(int number) {
        return new UniqueAddress(new Address("akka", "ring", "127.0.0.1", number), (long) number);
    }

    private static ByteString frame(UniqueAddress from, String recipient, Object message) {
        var serializer = SerializationExtension.get(SYSTEM).findSerializerFor(message);
        var bytes = ByteBuffer.allocate(1000).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(0).putLong(from.uid()).putInt(serializer.identifier()).put(new byte[12]);
        for (var literal : List.of("", recipient, Serializers.manifestFor(serializer, message))) {
            bytes.putShort((short) literal.length()).put(literal.getBytes(StandardCharsets.US_ASCII));
        }
        return ByteString.fromByteBuffer(bytes.put(serializer.toBinary(message)).flip());
    }

    private boolean shakesHands(UniqueAddress from, boolean isRetry) {
        return peers.admits(frame(from, "", new HandshakeReq(from, transport.defaultAddress())), true, isRetry);
    }

    private boolean delivers(UniqueAddress from, String path) {
        return peers.admits(frame(from, path.isEmpty() ? "" : transport.defaultAddress() + path, "text"), false, false);
    }

    private void tick(int times) {
        IntStream.range(0, times).forEach(tick -> peers.expire());
    }

    @Test
    void aMessageNeedsAHandshakeAndALocalRecipient() {
        assertThat(delivers(peer(1), "/user")).isFalse();

        assertThat(shakesHands(peer(1), false)).isTrue();

        assertThat(delivers(peer(1), "/user")).isTrue();
        assertThat(delivers(peer(1), "")).isFalse();
        assertThat(delivers(peer(1), "/remote/a")).isFalse();
    }

    @Test
    void aHostThatRetriesIsAdmittedDuringAFloodOfHandshakes() {
        assertThat(IntStream.range(100, 1000).filter(number -> shakesHands(peer(number), false)))
                .hasSize(16);

        tick(3);

        assertThat(shakesHands(peer(1000), false)).isFalse();
        assertThat(shakesHands(peer(1001), true)).isTrue();
    }

    @Test
    void onlyAPeerThatNeverRespondsIsRemovedFromAkka() {
        var silent = peer(2);
        var responsive = peer(3);
        for (var peer : List.of(silent, responsive)) {
            assertThat(shakesHands(peer, false)).isTrue();
            transport.completeHandshake(peer);
        }
        assertThat(peers.admits(frame(responsive, "", new HandshakeRsp(responsive)), true, false))
                .isTrue();

        tick(15);

        assertThat(transport.remoteAddresses().contains(silent.address())).isFalse();
        assertThat((Object) transport.association(silent.uid())).isNull();
        assertThat(delivers(silent, "/user")).isFalse();
        assertThat(transport.remoteAddresses().contains(responsive.address())).isTrue();
        assertThat(delivers(responsive, "/user")).isTrue();
    }
}
