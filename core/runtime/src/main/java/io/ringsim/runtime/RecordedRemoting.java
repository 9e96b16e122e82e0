package io.ringsim.runtime;

import akka.actor.ActorRef;
import akka.actor.ActorSelectionMessage;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.InboundEnvelope;
import io.ringsim.runtime.MessageObserver.Sent;
import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the senders of messages between hosts. Typed messages carry no sender, and adding one would change the bytes on
 * the network, so an arriving message is matched with the oldest equal message in flight on its route.
 */
final class RecordedRemoting {
    private record Route(String from, String to, int recipientUid, Class<?> type) {}

    /** A message in flight, and the entry that reports it as lost until it arrives. */
    private record InFlight(Sent sent, Message entry) {}

    private final MessageObserver recording;
    private final Recorder recorder;
    private final World world;
    private final Map<Route, List<InFlight>> inFlight = new LinkedHashMap<>();
    private final Map<Long, String> processes = new LinkedHashMap<>(); // the names of the senders, by system UID

    RecordedRemoting(MessageObserver recording, Recorder recorder, World world) {
        this.recording = recording;
        this.recorder = recorder;
        this.world = world;
    }

    void outbound(ActorRef recipient, Object message) {
        var sent = recording.originOf(message);
        var to = ActorNames.of(recipient, "");
        if (recording.isShown(sent.from(), to, message) && recipient instanceof akka.remote.RemoteActorRef remote) {
            var shown = message instanceof ActorSelectionMessage selected
                    ? to + selected.elements().mkString("/")
                    : to.replaceFirst("/temp/.*", "/" + ActorNames.ASK);
            var entry = new Message(sent.at(), recorder.now(), sent.from(), shown, recorder.text(message), Mark.LOST);
            var from = remote.provider().getDefaultAddress().hostPort();
            if (remote.provider().transport() instanceof ArteryTransport artery) {
                processes.put(artery.localAddress().uid(), from);
            }
            var route = new Route(from, to, recipient.path().uid(), message.getClass());
            inFlight.computeIfAbsent(route, first -> new ArrayList<>()).add(new InFlight(sent, recorder.add(entry)));
        }
    }

    void inbound(Object inbound) {
        var envelope = (InboundEnvelope) inbound;
        var from = envelope.association() == null // if the message was decoded before the handshake had completed
                ? processes.get(envelope.originUid())
                : envelope.association().remoteAddress().hostPort();
        if (envelope.recipient() == null || from == null) {
            return;
        }
        var to = ActorNames.of(envelope.recipient(), world.process().name());
        var message = envelope.message();
        var sent = take(new Route(from, to, envelope.recipient().path().uid(), message.getClass()), message);
        if (sent == null) { // the reference may have been resolved from a path without a UID
            sent = take(new Route(from, to, 0, message.getClass()), message);
        }
        var sender = envelope.sender() == null ? from + "/system" : ActorNames.of(envelope.sender(), from);
        recording.actAs(sent == null ? new Sent(recorder.now(), sender, Mark.NONE) : sent);
    }

    /** Removes a message that the sending process has dropped, and returns its origin if it was in flight. */
    @Nullable
    Sent dropped(String process, ActorRef recipient, Object message) {
        return take(
                new Route(
                        process,
                        ActorNames.of(recipient, process),
                        recipient.path().uid(),
                        message.getClass()),
                message);
    }

    private @Nullable Sent take(Route route, Object message) {
        var candidates = inFlight.get(route);
        if (candidates == null) {
            return null;
        }
        var content = recorder.text(message);
        var match = candidates.stream()
                .filter(one -> one.entry.content().equals(content))
                .findFirst()
                .orElse(candidates.get(0));
        candidates.remove(match);
        if (candidates.isEmpty()) {
            inFlight.remove(route);
        }
        recorder.replace(match.entry, null);
        return match.sent;
    }
}
