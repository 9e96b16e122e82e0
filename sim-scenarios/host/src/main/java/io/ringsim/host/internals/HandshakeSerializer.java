package io.ringsim.host.internals;

import akka.actor.Address;
import akka.actor.DeadLetterSuppression;
import akka.actor.ExtendedActorSystem;
import akka.remote.artery.OutboundHandshake;
import akka.remote.artery.Quarantined;
import akka.remote.serialization.ArteryMessageSerializer;
import akka.serialization.SerializerWithStringManifest;
import java.io.NotSerializableException;

/**
 * Akka's serializer of Artery's control messages, which also publishes the handshake requests that arrive.
 *
 * <p>Artery only connects to a host under exactly its {@code listen-address}. A host that knows a seed by another name,
 * or by its IP address, therefore reaches it with nothing but a handshake request. That request has the sender's
 * address, so {@code ClusterFormation} can greet the sender and tell it the right address. Akka has no other hook for it.
 */
public final class HandshakeSerializer extends SerializerWithStringManifest {
    /** The Akka setting that installs this class. */
    public static final String SETTING = "akka.actor.serializers.artery";

    /** An event that this class publishes on the event stream. */
    public sealed interface Event extends DeadLetterSuppression {
        Address from();
    }

    /** Another host has an Artery connection to this host. Published repeatedly while the connection is in use. */
    public record Contacted(Address from) implements Event {}

    /** A host, possibly this one, has tried to reach this host under another address. */
    public record Misaddressed(Address from, Address to) implements Event {}

    /**
     * Another host drops all messages of this process. Published repeatedly while this host sends messages to that
     * host. Akka's own event is not sufficient, because it is not published if both hosts have quarantined each other.
     */
    public record QuarantinedBy(Address from) implements Event {}

    private final ExtendedActorSystem system;
    private final ArteryMessageSerializer artery;

    /** Instantiated by Akka through reflection. */
    HandshakeSerializer(ExtendedActorSystem system) {
        this.system = system;
        this.artery = new ArteryMessageSerializer(system);
    }

    @Override
    public int identifier() {
        return artery.identifier();
    }

    @Override
    public String manifest(Object message) {
        return artery.manifest(message);
    }

    @Override
    public byte[] toBinary(Object message) {
        return artery.toBinary(message);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        var message = artery.fromBinary(bytes, manifest);
        if (message instanceof Quarantined notice && notice.to().uid() == system.uid()) {
            system.eventStream().publish(new QuarantinedBy(notice.from().address()));
        }
        return message instanceof OutboundHandshake.HandshakeReq request ? onRequest(request) : message;
    }

    /** Publishes the event for a handshake request, and returns the request that Artery should process in its place. */
    private OutboundHandshake.HandshakeReq onRequest(OutboundHandshake.HandshakeReq request) {
        var self = system.provider().getDefaultAddress();
        var from = request.from().address();
        if (request.to().equals(self)) {
            ArteryAssociations.of(system).ifPresent(associations -> associations.reconnectIfRestarted(request.from()));
            system.eventStream().publish(new Contacted(from));
        } else if (differsOnlyInHost(request.to(), self)) {
            system.eventStream().publish(new Misaddressed(from, request.to()));
            if (!from.equals(self)) {
                // Artery would log a warning for each retry. Its reply does not complete the misaddressed handshake.
                return new OutboundHandshake.HandshakeReq(request.from(), self);
            }
        }
        return request;
    }

    private static boolean differsOnlyInHost(Address to, Address self) {
        return to.system().equals(self.system()) && to.getPort().equals(self.getPort());
    }
}
