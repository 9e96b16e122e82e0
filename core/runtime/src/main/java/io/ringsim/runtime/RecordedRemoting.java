package io.ringsim.runtime;

import akka.actor.ActorRef;
import akka.actor.ActorSelectionMessage;
import akka.remote.RemoteActorRef;
import akka.remote.artery.EnvelopeBuffer;
import akka.remote.artery.InboundEnvelope;
import akka.remote.artery.OutboundEnvelope;
import io.ringsim.runtime.MessageObserver.Sent;
import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.inspect.ActorNames;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Matches each message that arrives from another host with its send. Typed messages carry no sender, and a lost message
 * may be equal to a later one. Each frame therefore gets a serial number, in bytes of Artery's header that no receiver
 * reads. Its size stays the same, so recording does not change the run.
 */
@API(status = API.Status.INTERNAL)
public final class RecordedRemoting {
    /** A message in flight, and the entry that reports it as lost until it arrives. */
    private record InFlight(ActorRef recipient, Sent sent, Message entry) {}

    /** The third byte of the sender, recipient and manifest tags, which is in neither mask of EnvelopeBuffer.parseHeader. */
    private static final int[] SERIAL_OFFSETS = {18, 22, 26};

    private static final int MAX_SERIAL = 0xFF_FFFF;

    private final MessageObserver observer;
    private final Recorder recorder;
    private final IdentityHashMap<Object, List<InFlight>> queuedByMessage = new IdentityHashMap<>(); // until encoded
    private final Map<Integer, InFlight> encodedBySerial = new LinkedHashMap<>();
    private final RecentMap<InboundEnvelope, Integer> decodedSerials = new RecentMap<>();
    private int lastSerial;

    RecordedRemoting(MessageObserver observer, Recorder recorder) {
        this.observer = observer;
        this.recorder = recorder;
    }

    /** Records a message to another host as lost. The entry is withdrawn when the message arrives. */
    public void onOutbound(ActorRef recipient, Object message) {
        var sent = observer.originOf(message);
        var to = ActorNames.of(recipient, "");
        if (observer.isShown(sent.from(), to, message) && recipient instanceof RemoteActorRef) {
            var displayedRecipient = message instanceof ActorSelectionMessage selected
                    ? to + selected.elements().mkString("/")
                    : to.replaceFirst("/temp/.*", "/" + ActorNames.ASK);
            var entry = new Message(
                    sent.at(), recorder.now(), sent.from(), displayedRecipient, recorder.format(message), Mark.LOST);
            queuedByMessage
                    .computeIfAbsent(message, any -> new ArrayList<>())
                    .add(new InFlight(recipient, sent, recorder.add(entry)));
        }
    }

    /** Writes the serial number into a frame whose header is complete. */
    public void onEncoded(Object frame, Object outbound) {
        var envelope = (OutboundEnvelope) outbound;
        var inFlight = dequeue(envelope.recipient(), envelope.message());
        if (inFlight != null) {
            lastSerial = lastSerial % MAX_SERIAL + 1; // frames without a serial number have 0
            encodedBySerial.put(lastSerial, inFlight);
            for (int i = 0; i < SERIAL_OFFSETS.length; i++) {
                ((EnvelopeBuffer) frame).byteBuffer().put(SERIAL_OFFSETS[i], (byte) (lastSerial >> (i * Byte.SIZE)));
            }
        }
    }

    /** Reads the serial number before Artery releases the frame. */
    public void onDecoded(Object inbound) {
        var envelope = (InboundEnvelope) inbound;
        var frame = envelope.envelopeBuffer();
        if (frame != null) {
            int serial = 0;
            for (int i = 0; i < SERIAL_OFFSETS.length; i++) {
                serial |= Byte.toUnsignedInt(frame.byteBuffer().get(SERIAL_OFFSETS[i])) << (i * Byte.SIZE);
            }
            decodedSerials.put(envelope, serial);
        }
    }

    /** Attributes a message that has arrived to its sender, or else to the sending host. */
    public void onInbound(Object inbound) {
        var envelope = (InboundEnvelope) inbound;
        var inFlight = encodedBySerial.remove(decodedSerials.get(envelope));
        if (inFlight != null) {
            observer.actAs(withdraw(inFlight));
        } else if (envelope.association() != null) {
            var from = envelope.association().remoteAddress().hostPort();
            var sender = envelope.sender() == null ? from + "/system" : ActorNames.of(envelope.sender(), from);
            observer.actAs(new Sent(recorder.now(), sender, Mark.NONE));
        }
    }

    /** Removes a message that the sending process has dropped, and returns its origin if it was in flight. */
    @Nullable
    Sent withdrawDropped(ActorRef recipient, Object message) {
        var inFlight = dequeue(recipient, message);
        return inFlight == null ? null : withdraw(inFlight);
    }

    private Sent withdraw(InFlight inFlight) {
        recorder.replace(inFlight.entry, null);
        return inFlight.sent;
    }

    /**
     * Removes and returns the oldest queued send of the message to the recipient, or null. Recipients are compared by
     * identity: each system has its own instances of remote references, so that also identifies the sending process.
     */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable InFlight dequeue(@Nullable ActorRef recipient, Object message) {
        var sends = queuedByMessage.getOrDefault(message, List.of());
        for (int i = 0; i < sends.size(); i++) {
            if (sends.get(i).recipient == recipient) {
                if (sends.size() == 1) {
                    queuedByMessage.remove(message);
                }
                return sends.remove(i);
            }
        }
        return null;
    }
}
