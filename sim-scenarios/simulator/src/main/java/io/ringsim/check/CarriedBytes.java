package io.ringsim.check;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the bytes in the records of stream sessions with the chunks on the network. An end must have recorded exactly
 * what it has sent. It must not have recorded more than was delivered to it, and after a success not less.
 *
 * <p>The network does not see the content of data channels. With those, the chunks are only a lower bound, and the bytes
 * that the peer has sent are the upper bound of what an end has received. The same bound holds for an end that is open when the run ends.
 */
public final class CarriedBytes implements NetworkObserver {
    // Both by the id of the sending end.
    private final Map<SessionRecord.Id, Long> sentBytes = new HashMap<>();
    private final Map<SessionRecord.Id, Long> deliveredBytes = new HashMap<>();
    private final Map<SessionRecord.Id, Chunk> lastDelivered = new HashMap<>();

    private final boolean dropsRepeats;

    public CarriedBytes(boolean dropsRepeats) {
        this.dropsRepeats = dropsRepeats;
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        count(sentBytes, from, to, message);
    }

    @Override
    public void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof Chunk chunk && !isRepeat(chunk, from, to)) {
            count(deliveredBytes, from, to, message);
        }
    }

    /** Returns whether a fault delivers the chunk for the second time. A receiver that numbers its messages drops that copy. */
    @SuppressWarnings("ReferenceEquality") // the retry of a file has equal chunks
    private boolean isRepeat(Chunk chunk, NodeId from, NodeId to) {
        return dropsRepeats && lastDelivered.put(chunk.session().endAt(from, to), chunk) == chunk;
    }

    private static void count(Map<SessionRecord.Id, Long> totals, NodeId from, NodeId to, WireMessage message) {
        if (message instanceof Chunk chunk) {
            var sender = chunk.session().endAt(from, to);
            totals.merge(sender, chunk.length(), Long::sum);
        }
    }

    List<Violation> findViolations(List<SessionRecord> ends, boolean usesDataChannels) {
        var recordedAsSent = new HashMap<SessionRecord.Id, Long>();
        ends.forEach(end -> recordedAsSent.put(end.id(), end.sent().bytes()));

        var violations = new ArrayList<Violation>();
        for (var end : ends) {
            long sent = end.sent().bytes();
            long carried = sentBytes.getOrDefault(end.id(), 0L);
            if (usesDataChannels ? sent < carried : sent != carried) {
                violations.add(violation(end.id(), sent + " bytes sent to ", carried));
            }
            long received = end.received().bytes();
            long delivered = deliveredBytes.getOrDefault(end.id().ofPeer(), 0L);
            long most = usesDataChannels || !end.hasEnded()
                    ? recordedAsSent.getOrDefault(end.id().ofPeer(), received)
                    : delivered;
            if (received > most || (end.state() == SessionRecord.State.COMPLETE && received < delivered)) {
                violations.add(violation(end.id(), received + " bytes received from ", most));
            }
        }
        return violations;
    }

    private static Violation violation(SessionRecord.Id end, String recorded, long carried) {
        var message = end.node() + " recorded " + recorded + end.peer() + " in " + end.plan()
                + ", but the network carried " + carried;
        return Violation.of(ViolationKind.STREAM_BYTES_DIFFER, message, end.node(), end.peer());
    }
}
