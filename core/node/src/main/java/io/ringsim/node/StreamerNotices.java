package io.ringsim.node;

import akka.actor.typed.ActorRef;
import io.ringsim.metadata.RingTopology;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.RangeStreamer;
import java.util.ArrayList;
import java.util.stream.Collectors;

/** Tells a node's streamer what decides whether it replaces a broken session, and how long it keeps that session's files. */
final class StreamerNotices {
    private final NodeId self;
    private final ActorRef<RangeStreamer.Command> streamer;
    private final boolean resumesStreams;
    private int ringVersion;
    private boolean isCancelledByOperator;

    StreamerNotices(NodeId self, ActorRef<RangeStreamer.Command> streamer, boolean resumesStreams) {
        this.self = self;
        this.streamer = streamer;
        this.resumesStreams = resumesStreams;
    }

    void onRingChanged(RingKnowledge knowledge) {
        int version = knowledge.loggedRingVersion().orElse(ringVersion);
        if (resumesStreams && version != ringVersion) {
            ringVersion = version;
            var changing = knowledge.placements().stream()
                    .filter(placement -> placement.status() != Status.NORMAL)
                    .map(RingTopology.NodePlacement::node)
                    .collect(Collectors.toCollection(ArrayList::new));
            if (!knowledge.view().ring().isMember(self)) {
                changing.add(self); // its join may have been aborted
            }
            streamer.tell(new RangeStreamer.RingChanged(version, changing));
        }
    }

    void onCancelledByOperator() {
        isCancelledByOperator = true;
    }

    /** An operation that has failed, or that the node itself has cancelled, leaves its files to the next attempt. */
    void onOperationEnded(OperationKind kind, Operation.Outcome outcome) {
        boolean isOver = isCancelledByOperator || outcome instanceof Operation.Completed;
        isCancelledByOperator = false;
        if (resumesStreams && isOver && streamsOwnPlans(kind)) {
            streamer.tell(RangeStreamer.OperationOver.INSTANCE);
        }
    }

    private static boolean streamsOwnPlans(OperationKind kind) {
        return kind.has(OperationKind.Effect.STREAMS_GAINED_RANGES)
                || kind == OperationKind.REBUILD
                || kind == OperationKind.STREAM_RANGES
                || kind == OperationKind.LOAD_SNAPSHOT;
    }
}
