package io.ringsim.coordinator;

import io.ringsim.client.RequestTrace;
import io.ringsim.client.TracedRequest;
import io.ringsim.network.Network;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Tracing;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * An in-memory store of the most recent request traces. A coordinator replicates its traces to its peers, because a
 * client may query any node for them.
 */
final class Traces {
    private static final int MAX_TRACES = 100;

    private final NodeId self;
    private final Network network;
    private final Map<String, RequestTrace> coordinated = new LinkedHashMap<>();
    private final Map<String, TracedRequest> stored = new LinkedHashMap<>();
    private SortedSet<NodeId> livePeers = Collections.emptySortedSet();

    Traces(NodeId self, Network network) {
        this.self = self;
        this.network = network;
    }

    private static <T> void putEvictingOldest(Map<String, T> traces, String session, T value) {
        traces.put(session, value);
        if (traces.size() > MAX_TRACES) {
            traces.remove(traces.keySet().iterator().next());
        }
    }

    /** Registers the trace of a request that this node coordinates. */
    void begin(RequestTrace trace) {
        putEvictingOldest(coordinated, trace.session(), trace);
    }

    /** Adds a replica's trace events. If the client already has its reply, replicates the updated trace again. */
    void onResponse(NodeId peer, StorageMessage.Traced traced) {
        var trace = coordinated.get(traced.session());
        if (trace != null) {
            trace.add(traced.steps());
            trace.recordReceived(traced.kind(), peer);
            trace.forStage(Tracing.Stage.REQUEST_RESPONSE).step("Processing response from " + peer);
            var storedRequest = stored.get(traced.session());
            if (storedRequest != null) {
                replicate(storedRequest.withSteps(trace.steps()));
            }
        }
    }

    /** Stores a finished trace, and replicates it to the live peers. */
    void onEnded(TracedRequest request, RingSnapshot ring) {
        livePeers = ring.up();
        // A replica may have responded since the client got its reply.
        var trace = coordinated.get(request.session());
        replicate(trace == null ? request : request.withSteps(trace.steps()));
    }

    private void replicate(TracedRequest request) {
        store(request);
        livePeers.forEach(peer ->
                network.send(self, peer, StorageMessage.CHANNEL, new StorageMessage.StoreTrace(/* id= */ 0, request)));
    }

    void store(TracedRequest request) {
        putEvictingOldest(stored, request.session(), request);
    }

    TracedRequest.Known storedTraces() {
        return new TracedRequest.Known(List.copyOf(stored.values()));
    }
}
