package io.ringsim.gossip.cassandra;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The verbs of Cassandra 0.6 that RingSim sends, with their ordinals in {@code StorageService.Verb} and their stages. */
enum PacketVerb {
    MUTATION(0, "ROW-MUTATION-STAGE", "MUTATION", "HINT"),
    READ(3, "ROW-READ-STAGE", "READ"),
    /** The verb of every reply, including the reply to a write. */
    READ_RESPONSE(4, "RESPONSE-STAGE", "REQUEST_RESPONSE", "RESPONSE"),
    STREAM_INITIATE(5, "", "STREAM_INITIATE"),
    STREAM_INITIATE_DONE(6, "", "STREAM_INITIATE_DONE"),
    STREAM_FINISHED(7, "", "STREAM_FINISHED"),
    STREAM_REQUEST(8, "STREAM-STAGE", "STREAM_REQUEST"),
    RANGE_SLICE(9, "ROW-READ-STAGE", "RANGE_SLICE"),
    BOOTSTRAP_TOKEN(10, "", "BOOTSTRAP_TOKEN"),
    TREE_REQUEST(11, "AE-SERVICE-STAGE", "VALIDATION_REQ"),
    TREE_RESPONSE(12, "AE-SERVICE-STAGE", "VALIDATION_RSP"),
    GOSSIP_DIGEST_SYN(14, "GS", "Syn"),
    GOSSIP_DIGEST_ACK(15, "GS", "Ack"),
    GOSSIP_DIGEST_ACK2(16, "GS", "Ack2"),
    /** Any message for which Cassandra 0.6 has no verb, such as those of the metadata log. */
    RINGSIM(1000, "");

    private static final Map<String, PacketVerb> BY_KIND = Stream.of(values())
            .flatMap(verb -> verb.kinds().stream().map(kind -> Map.entry(kind, verb)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    final int code;

    /** The message type of the header; empty if 0.6 runs the handler on its default executor. */
    final String stage;

    /** The message kinds with this verb, separated by spaces. A string keeps the enum deeply immutable. */
    private final String kinds;

    PacketVerb(int code, String stage, String... kinds) {
        this.code = code;
        this.stage = stage;
        this.kinds = String.join(" ", kinds);
    }

    private List<String> kinds() {
        return List.of(kinds.split(" ", -1));
    }

    /** Returns the verb for a {@link io.ringsim.network.WireMessage#kind}. */
    static PacketVerb ofKind(String kind) {
        return BY_KIND.getOrDefault(kind, RINGSIM);
    }

    static PacketVerb ofCode(int code) {
        for (var verb : values()) {
            if (verb.code == code) {
                return verb;
            }
        }
        throw new IllegalArgumentException("unknown verb " + code);
    }

    boolean isGossip() {
        return this == GOSSIP_DIGEST_SYN || this == GOSSIP_DIGEST_ACK || this == GOSSIP_DIGEST_ACK2;
    }
}
