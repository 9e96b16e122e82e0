package io.ringsim.host.internals;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.UniqueAddress;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.Association;
import akka.remote.artery.AssociationRegistry;
import akka.remote.artery.ImmutableLongMap;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Map;
import scala.jdk.javaapi.CollectionConverters;

/** Access to Artery's registry of associations. Akka removes an association only hours after it was quarantined. */
public final class ArteryAssociations {
    private static final AkkaField REGISTRY = AkkaField.of(ArteryTransport.class, "associationRegistry");
    private static final AkkaField BY_ADDRESS = AkkaField.of(AssociationRegistry.class, "associationsByAddress");
    private static final AkkaField BY_UID = AkkaField.of(AssociationRegistry.class, "associationsByUid");
    private static final AkkaField STREAMS = AkkaField.of(Association.class, "streamMatValues");
    private static final List<Duration> RESTART_DELAYS =
            List.of(Duration.ofMillis(50), Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofSeconds(5));

    private final ArteryTransport transport;
    private final AtomicReference<Map<Address, Association>> byAddress;
    private final AtomicReference<ImmutableLongMap<Association>> byUid;

    @SuppressWarnings("unchecked")
    ArteryAssociations(ArteryTransport transport) {
        this.transport = transport;
        var registry = REGISTRY.get(transport);
        this.byAddress = (AtomicReference<Map<Address, Association>>) BY_ADDRESS.get(registry);
        this.byUid = (AtomicReference<ImmutableLongMap<Association>>) BY_UID.get(registry);
    }

    /** Returns the associations of an actor system, or empty if it does not use Artery. */
    public static Optional<ArteryAssociations> of(ExtendedActorSystem system) {
        if (system.provider() instanceof RemoteActorRefProvider remote
                && remote.transport() instanceof ArteryTransport artery) {
            return Optional.of(new ArteryAssociations(artery));
        }
        return Optional.empty();
    }

    boolean contains(Address address) {
        return Objects.requireNonNull(byAddress.get()).contains(address);
    }

    /**
     * Closes the connections to the peer's address if they belong to an earlier incarnation of the peer. Artery
     * reconnects on the next message. After the peer has lost power, nothing resets these connections, and TCP would
     * keep retransmitting on them for as long again as the peer was down.
     */
    void reconnectIfRestarted(UniqueAddress peer) {
        var association = Objects.requireNonNull(byAddress.get()).get(peer.address());
        if (association.isEmpty()) {
            return;
        }
        var previous = association.get().associationState().uniqueRemoteAddress();
        if (previous.isDefined() && !previous.get().equals(peer)) {
            invokePrivate(association.get(), "abortQuarantined");
            restartControlStream(association.get());
        }
    }

    /**
     * Schedules several attempts to restart the control stream of an association, which is stopping.
     *
     * <p>Akka restarts the stream for the next control message, but misses a message that is sent during the stop
     * ({@code Association.lazyRestart}), such as the reply to a handshake. The inbound stream then blocks, and fails
     * after 10 s unless another message restarts the control stream. Heartbeats would restart it, but a host that is
     * not yet a member gets none.
     */
    private void restartControlStream(Association association) {
        var system = transport.system();

        // Nothing signals the end of the stop, which can take seconds on a busy machine.
        for (var delay : RESTART_DELAYS) {
            system.scheduler().scheduleOnce(delay, () -> startControlStreamIfStopped(association), system.dispatcher());
        }
    }

    private void startControlStreamIfStopped(Association association) {
        if (!transport.isShutdown()
                && invokePrivate(association, "controlQueue") instanceof Association.LazyQueueWrapper stoppedQueue) {
            stoppedQueue.runMaterialize();
        }
    }

    /**
     * Closes the connections to an address as Artery closes idle ones, which preserves the sequence numbers of system
     * messages. Artery reconnects on the next message.
     */
    @SuppressWarnings("unchecked")
    public void reconnect(Address address) {
        var association = transport.association(address);

        var streams = (AtomicReference<Map<Integer, Association.OutboundStreamMatValues>>) STREAMS.get(association);
        var streamsByQueue = new TreeMap<>(CollectionConverters.asJava(Objects.requireNonNull(streams.get())));
        streamsByQueue.forEach((queue, stream) -> stopAsIdle(association, queue, stream));
    }

    private static void stopAsIdle(Association association, int queue, Association.OutboundStreamMatValues stream) {
        var idleSignal = Association.OutboundStreamStopIdleSignal$.MODULE$;
        boolean isControl = queue == Association.ControlQueueIndex();
        var killSwitch = isControl ? association.associationState().controlIdleKillSwitch() : stream.streamKillSwitch();
        if (killSwitch != null) {
            if (!isControl) {
                invokePrivate(association, "setStopReason", queue, idleSignal);
            }
            killSwitch.abort(idleSignal);
        }
    }

    private static @Nullable Object invokePrivate(Association association, String name, Object... arguments) {
        try {
            var method = Stream.of(Association.class.getDeclaredMethods())
                    .filter(candidate -> candidate.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(name));
            method.setAccessible(true);
            return method.invoke(association, arguments);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("this version of Akka is not supported", failure);
        }
    }

    /** Forgets a uid and its compression tables. Its messages are dropped until its next handshake. */
    void remove(long uid) {
        byUid.updateAndGet(associations -> associations.remove(uid));
        var compression = transport.inboundCompressionAccess();
        if (compression != null) {
            compression.closeCompressionFor(uid);
        }
    }

    @SuppressWarnings("unchecked") // Scala's generic signature does not give Java the type of the result
    private static Map<Address, Association> without(Map<Address, Association> associations, Address address) {
        return (Map<Address, Association>) (Object) associations.removed(address);
    }

    /** Stops the outbound streams to an address, and frees their queues. */
    void remove(Address address) {
        var removed = byAddress
                .getAndUpdate(associations -> without(associations, address))
                .get(address);
        if (removed.isDefined()) {
            removed.get().removedAfterQuarantined();
        }
    }
}
