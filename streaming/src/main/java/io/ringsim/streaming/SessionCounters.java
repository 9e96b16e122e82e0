package io.ringsim.streaming;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionResult;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.FileHeader;
import java.util.List;

/**
 * The counters of one end of a session: files and bytes that are durable on either end, and retries in both directions.
 */
record SessionCounters(
        int filesSent, int filesReceived, long bytesSent, long bytesReceived, int retriesRequested, int retriesServed) {
    static final SessionCounters ZERO = new SessionCounters(0, 0, 0, 0, 0, 0);

    SessionCounters plusSent(StreamableFile file) {
        return new SessionCounters(
                filesSent + file.components(),
                filesReceived,
                bytesSent + file.bytes(),
                bytesReceived,
                retriesRequested,
                retriesServed);
    }

    SessionCounters plusReceived(FileHeader file) {
        return new SessionCounters(
                filesSent,
                filesReceived + file.components(),
                bytesSent,
                bytesReceived + file.bytes(),
                retriesRequested,
                retriesServed);
    }

    /** Counts a retry that this end requested for a corrupt file. The retry limit applies to this count. */
    SessionCounters plusRetryRequested() {
        return new SessionCounters(
                filesSent, filesReceived, bytesSent, bytesReceived, retriesRequested + 1, retriesServed);
    }

    /** Counts a retry that the peer requested. */
    SessionCounters plusRetryServed() {
        return new SessionCounters(
                filesSent, filesReceived, bytesSent, bytesReceived, retriesRequested, retriesServed + 1);
    }

    SessionResult toCompletedResult(NodeId peer, List<Transfer> completedTransfers) {
        return toResult(peer, FailureCause.NONE, "", completedTransfers, List.of());
    }

    SessionResult toFailedResult(NodeId peer, FailureCause cause, String reason, List<NodeId> atFault) {
        return toResult(peer, cause, reason, List.of(), atFault);
    }

    private SessionResult toResult(
            NodeId peer, FailureCause cause, String failure, List<Transfer> completedTransfers, List<NodeId> atFault) {
        return new SessionResult(
                peer,
                cause == FailureCause.NONE,
                failure,
                cause,
                filesSent,
                filesReceived,
                bytesSent,
                bytesReceived,
                retriesRequested + retriesServed,
                retriesRequested,
                completedTransfers,
                atFault);
    }
}
