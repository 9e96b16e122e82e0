package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.streaming.Pacer.Flow;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Credit;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the bytes in flight stay within the window. An ordinary chunk must fit into the credit that the receiver
 * has returned, which never exceeds one window. To speed up a simulation, a single <em>paced</em> chunk can
 * represent many windows of data. The receiver must then have granted paced credit for the whole of that chunk.
 */
public final class SendWindows implements NetworkObserver {
    /** The credit account of a flow. Paced and ordinary credit are not interchangeable, so each has its own account. */
    private record Window(Flow flow, boolean isPaced) {}

    private final RingInspector ring;
    private final long windowBytes;
    private final Map<Window, Long> unusedCredit = new HashMap<>();

    /** The first violation of each window. */
    private final Map<Window, Violation> violations = new LinkedHashMap<>();

    private long chunkCount;

    public SendWindows(RingInspector ring) {
        this.ring = ring;
        this.windowBytes = ring.settings().streaming().chunks().windowBytes();
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof Credit credit) {
            var window = new Window(new Flow(credit.session(), to, from), credit.isPaced());
            long total = unusedCredit.getOrDefault(window, 0L) + credit.bytes();
            unusedCredit.put(window, credit.isPaced() ? credit.bytes() : Math.min(windowBytes, total));
        } else if (message instanceof Chunk chunk) {
            onChunk(new Flow(chunk.session(), from, to), chunk);
        }
    }

    private void onChunk(Flow flow, Chunk chunk) {
        chunkCount++;
        var window = new Window(flow, chunk.isPaced());
        long remainingCredit = unusedCredit.merge(window, -chunk.length(), Long::sum);
        if (remainingCredit < 0 && !violations.containsKey(window)) {
            var message = flow.from() + " sent " + (chunk.isPaced() ? "a large step" : "a chunk") + " of "
                    + Amounts.bytes(chunk.length()) + " to " + flow.to() + " at " + Amounts.timestamp(ring.now())
                    + ", with credit for " + Amounts.bytes(remainingCredit + chunk.length());
            violations.put(window, Violation.of(ViolationKind.WINDOW_EXCEEDED, message, flow.from(), flow.to()));
        }
    }

    CheckResult result() {
        return CheckResult.of(chunkCount, List.copyOf(violations.values()));
    }
}
