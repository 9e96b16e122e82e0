package io.ringsim.host.internals;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.dispatch.ExecutionContexts$;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.tcp.ArteryTcpTransport;
import akka.stream.scaladsl.Flow;
import akka.util.ByteString;
import io.ringsim.network.guard.ThrottledLog;
import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.Optional;
import scala.concurrent.Future;

/**
 * Artery's TCP transport, with or without TLS, with a {@link FrameGuard} on every inbound connection. The inbound flow
 * is a private field of Akka, which is replaced whenever the inbound streams restart.
 */
@RealWorld("listens on a real port")
final class GuardedTransport extends ArteryTcpTransport {
    private static final AkkaField CONNECTION = AkkaField.of(ArteryTcpTransport.class, "inboundConnectionFlow");
    private static final Duration FIRST_FRAME_TIMEOUT = Duration.ofSeconds(10);

    // Artery's stream ids.
    private static final int ORDINARY_STREAM = 2;
    private static final int LARGE_MESSAGE_STREAM = 3;

    private final ThrottledLog rejections = new ThrottledLog(line -> log().warning(line));
    private final Optional<UnknownPeers> unknownPeers;
    private final FrameGuard guard;

    GuardedTransport(ExtendedActorSystem system, RemoteActorRefProvider provider, boolean hasTls) {
        super(system, provider, hasTls);
        var advanced = settings().Advanced();
        int maxFrameBytes = largeMessageChannelEnabled()
                ? Math.max(advanced.MaximumFrameSize(), advanced.MaximumLargeFrameSize())
                : advanced.MaximumFrameSize();
        // ArteryTls authenticates every peer.
        this.unknownPeers = hasTls ? Optional.empty() : Optional.of(new UnknownPeers(this, this::onRefused));
        var screen = unknownPeers.<FrameGuard.Screen>map(peers -> peers).orElse(FrameGuard.TRUST_ALL);
        int maxStreamId = largeMessageChannelEnabled() ? LARGE_MESSAGE_STREAM : ORDINARY_STREAM;
        this.guard = new FrameGuard(maxStreamId, maxFrameBytes, FIRST_FRAME_TIMEOUT, screen, this::onRefused);
        guardConnections(); // connections can arrive before the streams run
    }

    @Override
    public void start() {
        super.start();
        unknownPeers.ifPresent(peers -> system().scheduler()
                .scheduleWithFixedDelay(UnknownPeers.TICK, UnknownPeers.TICK, peers::expire, system().dispatcher()));
    }

    /** Called by Akka at startup, and after an inbound stream has failed. */
    @Override
    public void runInboundStreams(int port, int bindPort) {
        super.runInboundStreams(port, bindPort);
        guardConnections();
    }

    @SuppressWarnings("unchecked")
    private void guardConnections() {
        var streams = (Future<Flow<ByteString, ByteString, NotUsed>>) CONNECTION.get(this);
        CONNECTION.set(
                this, streams.map(flow -> Flow.fromGraph(guard).via(flow), ExecutionContexts$.MODULE$.parasitic()));
    }

    private void onRefused(String reason) {
        rejections.warn("Rejected traffic on the Artery port: a connection " + reason
                + ". Only hosts of the ring should reach port "
                + settings().Bind().Port());
    }
}
