package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.streaming.StreamMessage.Received;
import io.ringsim.streaming.StreamMessage.Retry;
import io.ringsim.streaming.StreamMessage.StreamFinished;

/** The version of Cassandra's streaming protocol that both ends of a session use. */
public enum StreamProtocol {
    /**
     * Cassandra 0.6: StreamRequest, StreamInitiate and StreamInitiateDone. Files are sent one at a time, each
     * acknowledged with StreamFinished. There is no Complete message.
     */
    V0_6,
    /**
     * Cassandra 2.0 to 3.x, and the default: both ends send Prepare, over two connections, and both send Complete.
     * A corrupt file is retried up to {@link StreamingSettings#maxStreamingRetries} times per session. That limit is 0 in
     * profile 3.11, because CASSANDRA-10992 removed the retries.
     */
    V2_1,
    /**
     * Cassandra 4.0 and later: PrepareSyn, PrepareSynAck and PrepareAck, over one connection. There are no retries, and
     * only the follower sends Complete.
     */
    V4_1;

    /** Returns true if this end sends Complete when its tasks are done. */
    boolean sendsComplete(boolean isInitiator) {
        return this == V2_1 || (this == V4_1 && !isInitiator);
    }

    /** Returns true if this end waits for the peer's Complete. */
    boolean awaitsComplete(boolean isInitiator) {
        return this == V2_1 || (this == V4_1 && isInitiator);
    }

    /** Returns true if a corrupt file is requested again. */
    boolean supportsRetries() {
        return this != V4_1;
    }

    /** Returns the message that acknowledges a file as durable. */
    StreamMessage newAcknowledgement(SessionId session, TableId table, int sequence) {
        return this == V0_6
                ? new StreamFinished(session, table, sequence, /* again= */ false, /* offset= */ 0)
                : new Received(session, table, sequence);
    }

    /** Returns the message that asks for a file to be resent from the given offset. */
    StreamMessage newRetryRequest(SessionId session, TableId table, int sequence, long offset) {
        return this == V0_6
                ? new StreamFinished(session, table, sequence, /* again= */ true, offset)
                : new Retry(session, table, sequence, offset);
    }

    /** Returns true if each file is sent only after the previous file is acknowledged. */
    public boolean sendsOneByOne() {
        return this == V0_6;
    }
}
