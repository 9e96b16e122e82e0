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
        int filesSent, int filesReceived, long bytesSent, long bytesReceived, int askedAgain, int retriesServed) {
    static final SessionCounters ZERO = new SessionCounters(0, 0, 0, 0, 0, 0);

    SessionCounters sent(StreamableFile file) {
        return new SessionCounters(
                filesSent + file.components(),
                filesReceived,
                bytesSent + file.bytes(),
                bytesReceived,
                askedAgain,
                retriesServed);
    }

    SessionCounters received(FileHeader file) {
        return new SessionCounters(
                filesSent,
                filesReceived + file.components(),
                bytesSent,
                bytesReceived + file.bytes(),
                askedAgain,
                retriesServed);
    }

    /** Counts a retry that this end requested for a corrupt file. The retry limit applies to this count. */
    SessionCounters retryRequested() {
        return new SessionCounters(filesSent, filesReceived, bytesSent, bytesReceived, askedAgain + 1, retriesServed);
    }

    /** Counts a retry that the peer requested. */
    SessionCounters resent() {
        return new SessionCounters(filesSent, filesReceived, bytesSent, bytesReceived, askedAgain, retriesServed + 1);
    }

    SessionResult completed(NodeId peer, List<Transfer> done) {
        return result(peer, FailureCause.NONE, "", done);
    }

    SessionResult failed(NodeId peer, FailureCause cause, String reason) {
        return result(peer, cause, reason, List.of());
    }

    private SessionResult result(NodeId peer, FailureCause cause, String failure, List<Transfer> done) {
        return new SessionResult(
                peer,
                cause == FailureCause.NONE,
                failure,
                cause,
                filesSent,
                filesReceived,
                bytesSent,
                bytesReceived,
                askedAgain + retriesServed,
                done);
    }
}
