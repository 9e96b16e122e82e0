package io.ringsim.run;

import io.ringsim.intercept.Verb;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.SentMessage;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.streaming.SessionMessage;
import io.ringsim.streaming.StreamMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The messages of some types that the nodes have sent, in that order. Not thread-safe. */
final class SentMessages implements NetworkObserver {
    /** The types that the sessions report, because the network carries no outcome, and no file of a data channel. */
    private static final List<String> OF_SESSIONS = List.of("FILE", "SESSION_COMPLETED", "SESSION_FAILED");

    /** The types whose round trips the network computes, without carrying a message. */
    private static final List<Verb> DATAGRAMS =
            List.of(Verb.ECHO, Verb.ECHO_RSP, Verb.CLUSTER_HEARTBEAT, Verb.CLUSTER_HEARTBEAT_RSP);

    private final List<String> types;
    private final List<Verb> verbs;
    private final List<SentMessage> messages = new ArrayList<>();

    SentMessages(List<String> types) {
        this.types = types;
        this.verbs = types.stream()
                .filter(type -> !OF_SESSIONS.contains(type))
                .map(Verb::parse)
                .toList();
    }

    void observe(RunningRing ring) {
        if (!types.isEmpty()) {
            ring.probes().observeMessages(this::onSessionMessage);
            ring.network().observe(this);
        }
        if (!Collections.disjoint(verbs, DATAGRAMS)) {
            ring.network().observeDatagrams(this);
        }
    }

    private void onSessionMessage(SessionMessage message) {
        var type = message.type().name();
        if (message.direction() == Direction.SENT && OF_SESSIONS.contains(type) && types.contains(type)) {
            messages.add(new SentMessage(message.node(), message.peer(), List.of(type)));
        }
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        var matches = verbs.stream()
                .filter(verb -> matches(verb, message))
                .map(Verb::name)
                .toList();
        if (!matches.isEmpty()) {
            messages.add(new SentMessage(from, to, matches));
        }
    }

    /** The verbs of Cassandra 2.1 also match their equivalents in the other stream protocols. */
    private static boolean matches(Verb verb, WireMessage message) {
        return verb.matches(message)
                || switch (message) {
                    case StreamMessage.Announcement _ -> verb == Verb.PREPARE;
                    case StreamMessage.StreamFinished file -> verb == (file.again() ? Verb.RETRY : Verb.RECEIVED);
                    default -> false;
                };
    }

    List<SentMessage> all() {
        return Collections.unmodifiableList(messages);
    }
}
