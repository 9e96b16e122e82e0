package io.ringsim.trace;

import io.ringsim.coordinator.StorageMessage;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.history.RunEvent;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ClientStep.Send.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Records the messages and outcomes of the {@code read} and {@code write} steps of a run. Messages are matched to steps
 * by coordinator and key, and responses to messages by ID. Not thread-safe.
 */
public final class StepTrace implements NetworkObserver {
    /**
     * A request. Times are microseconds of virtual time.
     *
     * @param end the time of the outcome, or -1 while the request is open
     */
    public record Traced(
            NodeId node, String text, long start, long end, boolean succeeded, String result, List<Hop> messages) {}

    /**
     * A message between two nodes. Times are microseconds of virtual time.
     *
     * @param arrived the time of delivery, or -1 if the message has not arrived
     */
    public record Hop(NodeId from, NodeId to, String verb, String text, long sent, long arrived) {
        private Hop withArrival(long time) {
            return new Hop(from, to, verb, text, sent, time);
        }
    }

    /** The time of an arrival or an outcome that has not happened yet. */
    private static final long NOT_YET = -1;

    /** A request message from one node to another, together with its response. */
    private record Exchange(NodeId from, NodeId to, String channel, Object id) {}

    /** One message of an exchange. */
    private record Transit(Exchange exchange, String kind) {}

    /** The request of a step, and the messages that it has caused. */
    private record Entry(RunEvent.RequestSent sent, Kind kind, Key key, Map<Transit, Hop> hops) {
        boolean hasSent(String verb, NodeId to) {
            return hops.values().stream()
                    .anyMatch(hop -> hop.to().equals(to) && hop.verb().equals(verb));
        }
    }

    private final RingInspector ring;
    private final WireMessageText format;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Integer, RunEvent.RequestEnded> endsByRequest = new HashMap<>();
    private final Map<Exchange, Entry> entriesByExchange = new HashMap<>();

    /** Creates a trace, which the caller registers with the ring's network. */
    public StepTrace(RingInspector ring) {
        this.ring = ring;
        this.format = new WireMessageText(
                DataText.runStartOf(ring), new Abbreviations(/* isFull= */ false), Optional.empty());
    }

    public void onEvent(RunEvent event) {
        if (event instanceof RunEvent.RequestSent sent) {
            var key = Key.of(ring.design().partitioner(), Bytes.utf8(sent.key()));
            entries.add(new Entry(sent, Kind.named(sent.action()), key, new LinkedHashMap<>()));
        } else if (event instanceof RunEvent.RequestEnded ended) {
            endsByRequest.put(ended.request(), ended);
        }
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage sent) {
        var message = StorageMessage.unstamped(sent);
        if (entries.isEmpty() || !(message instanceof StorageMessage storage)) {
            return;
        }
        var transit = transit(from, to, channel, storage);
        if (!(message instanceof StorageMessage.Response)) {
            // Assign the exchange to its request. If no step has caused it, remove any earlier exchange with the same
            // ID.
            entriesByExchange.compute(
                    transit.exchange(), (any, old) -> causeOf(from, to, message).orElse(null));
        }
        var entry = entriesByExchange.get(transit.exchange());
        if (entry != null) {
            var text = format.formatMessage(message, Optional.empty());
            entry.hops().put(transit, new Hop(from, to, message.kind(), text, micros(ring.now()), NOT_YET));
        }
    }

    /**
     * Returns the request that caused a message: the oldest open request with the message's coordinator and key that has
     * not yet sent such a message to the receiver. A message that matches no write is attributed to a read, as a read
     * repair.
     */
    private Optional<Entry> causeOf(NodeId from, NodeId to, WireMessage message) {
        var candidates = entries.stream()
                .filter(entry -> entry.sent().node().equals(from)
                        && !endsByRequest.containsKey(entry.sent().request()))
                .filter(entry -> Components.concerns(message, entry.key()))
                .filter(entry -> !entry.hasSent(message.kind(), to))
                .toList();
        var write =
                candidates.stream().filter(entry -> entry.kind() != Kind.READ).findFirst();
        var read =
                candidates.stream().filter(entry -> entry.kind() == Kind.READ).findFirst();
        return message instanceof StorageMessage.Read ? read : write.or(() -> read);
    }

    @Override
    public void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (StorageMessage.unstamped(message) instanceof StorageMessage storage) {
            var transit = transit(from, to, channel, storage);
            var entry = entriesByExchange.get(transit.exchange());
            if (entry != null) {
                entry.hops().computeIfPresent(transit, (any, hop) -> hop.withArrival(micros(ring.now())));
            }
        }
    }

    private static Transit transit(NodeId from, NodeId to, Channel<?> channel, StorageMessage message) {
        return new Transit(
                message instanceof StorageMessage.Response
                        ? new Exchange(to, from, channel.name(), message.id())
                        : new Exchange(from, to, channel.name(), message.id()),
                message.kind());
    }

    public boolean hasOpenRequests() {
        return endsByRequest.size() < entries.size();
    }

    /** Returns a snapshot of the requests, in send order. */
    public List<Traced> requests() {
        return entries.stream().map(this::snapshotOf).toList();
    }

    private Traced snapshotOf(Entry entry) {
        var sent = entry.sent();
        var end = endsByRequest.get(sent.request());
        return new Traced(
                sent.node(),
                sent.text(),
                micros(sent.at()),
                end == null ? NOT_YET : micros(end.at()),
                end != null && end.succeeded(),
                end == null ? "" : end.result(),
                List.copyOf(entry.hops().values()));
    }

    private static long micros(Duration time) {
        return TimeUnit.MICROSECONDS.convert(time);
    }
}
