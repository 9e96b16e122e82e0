package io.ringsim.trace;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.ringsim.gossip.cassandra.PacketFields;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * A traced message from one node to another.
 *
 * @param arrived the delivery time; empty if the message was never delivered
 * @param trouble why the message was dropped at least once, or that it was corrupted; empty if neither
 * @param kind the name under which traffic statistics count the message: {@code REQUEST_RESPONSE}
 * @param verb the type of the message, as a fault or a trace names it: {@code PAXOS_PROPOSE_RSP}
 * @param text the content; an abbreviation states what it leaves out. In a gossip round, each state has its own line.
 * @param phase the phase of the stream session; present only in the trace of a session
 * @param packet the serialized message; present only if the query asks for it
 * @param isRetry whether the message asks the peer to send a file again
 */
@JsonPropertyOrder({"sent", "arrived", "from", "to", "kind", "verb"})
public record TracedMessage(
        Duration sent,
        Optional<Duration> arrived,
        String trouble,
        NodeId from,
        NodeId to,
        String kind,
        String verb,
        String text,
        Optional<String> phase,
        Optional<PacketFields> packet,
        @JsonIgnore boolean isRetry)
        implements TraceRow {}
