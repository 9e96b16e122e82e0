package io.ringsim.coordinator;

import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.Schema;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The requests that wait for this node's schema or topology to catch up with a peer's. A request waits for at most the write
 * timeout. The number and the total size of the waiting requests are limited.
 */
final class SchemaWaits {
    private static final int MAX_REQUESTS = 10_000;
    private static final long MAX_BYTES = 32 << 20;

    /**
     * A waiting request.
     *
     * @param bytes the memory that is retained only because the request waits
     * @param abandon runs instead of {@code resume} if the schema does not arrive in time
     */
    record Waiting(Predicate<Schema> isReady, long bytes, Runnable resume, Runnable abandon) {}

    private final ActorContext<Coordinator.Command> context;
    private final Coordinator.Setup setup;
    private final Map<Long, Waiting> waiting = new TreeMap<>();
    private final Map<NodeId, Long> reportedAt = new TreeMap<>();
    private Schema schema;
    private long bytes;
    private long nextNumber;

    SchemaWaits(ActorContext<Coordinator.Command> context, Coordinator.Setup setup) {
        this.context = context;
        this.setup = setup;
        this.schema = setup.schema();
    }

    /** Asks the node to catch up with a peer that has a later schema. */
    void requestCatchUp(NodeId peer) {
        long now = Clock.of(context.getSystem()).nanos();
        var last = reportedAt.get(peer);
        if (last == null || now - last >= Coordinator.SchemaBehind.MIN_INTERVAL.toNanos()) {
            reportedAt.put(peer, now);
            setup.node().tell(new Coordinator.SchemaBehind(peer));
        }
    }

    /** Resumes a request at once if it is ready, abandons it if too many wait, and otherwise queues it. */
    void add(Waiting request) {
        if (request.isReady().test(schema)) {
            request.resume().run();
        } else if (waiting.size() >= MAX_REQUESTS || bytes >= MAX_BYTES) {
            request.abandon().run();
        } else {
            Probe.SCHEMA_AWAITED.reach();
            long number = nextNumber++;
            waiting.put(number, request);
            bytes += request.bytes();
            context.scheduleOnce(
                    setup.settings().writeRequestTimeout(), context.getSelf(), new Coordinator.WaitExpired(number));
        }
    }

    void onSchema(Schema newSchema) {
        schema = newSchema;
        resumeReady();
    }

    void resumeReady() {
        // Iterates over a copy, because a resumed request may wait again.
        for (var entry : new TreeMap<>(waiting).entrySet()) {
            var request = entry.getValue();
            if (request.isReady().test(schema)) {
                waiting.remove(entry.getKey());
                bytes -= request.bytes();
                request.resume().run();
            }
        }
    }

    void onExpired(long number) {
        var request = waiting.remove(number);
        if (request != null) {
            bytes -= request.bytes();
            request.abandon().run();
        }
    }
}
