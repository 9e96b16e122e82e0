package io.ringsim.check.client;

import io.ringsim.check.client.Register.Contradiction;
import io.ringsim.check.client.Register.Guaranteed;
import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.Attempt.Refused;
import io.ringsim.workload.WorkloadRequest.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats the messages of consistency anomalies. */
final class AnomalyMessages {
    private AnomalyMessages() {}

    static String describeContradiction(Attempt read, Found found, String key, Contradiction contradiction) {
        var text = new StringBuilder(formatClient(read))
                .append(" read ")
                .append(key)
                .append(describeRequest(read))
                .append(" and found ")
                .append(describeValue(found, contradiction.source()))
                .append("; ")
                .append(formatNodes(found.replicas()))
                .append(" responded");
        if (contradiction.missing() != null) {
            text.append(". But ").append(describeGuarantee(contradiction.missing()));
            text.append(describeDelivery(contradiction.missing().proof(), found));
        }
        return text.toString();
    }

    /**
     * Describes a request that succeeded with too few replicas.
     *
     * @param expected the key's replicas
     * @param required the number of those replicas that had to respond
     * @param isFutureRing whether those are the replicas after a pending topology change
     */
    static String describeTooFewReplicas(
            Attempt attempt, String key, List<NodeId> expected, int required, boolean isFutureRing) {
        return formatClient(attempt) + (attempt.request() instanceof Write ? " wrote " : " read ") + key
                + describeRequest(attempt)
                + "; " + formatNodes(attempt.replicas()) + " responded. But the level requires " + required
                + " of the replicas"
                + (isFutureRing ? " after the pending topology change: " : ": ") + formatNodes(expected);
    }

    static String describeUnrepairedReplica(Attempt read, Found found, String key, NodeId staleReplica) {
        return formatClient(read) + " read " + key + describeRequest(read) + " and found value " + found.value() + "; "
                + formatNodes(found.replicas()) + " responded. But " + staleReplica + " does not have that value at "
                + Amounts.timestamp(read.ended())
                + ", although read repair must update all contacted replicas before the read returns";
    }

    private static String formatClient(Attempt attempt) {
        return "client " + attempt.client();
    }

    /** Formats an attempt's level, coordinator and start time: {@code at QUORUM through n3 at 41.210s}. */
    private static String describeRequest(Attempt attempt) {
        return " at " + attempt.request().level() + " through " + attempt.coordinator() + " at "
                + Amounts.timestamp(attempt.began());
    }

    private static String describeValue(Found found, @Nullable Attempt source) {
        if (source == null) {
            return found.value() == Found.NOTHING ? "nothing" : "rows that match no write";
        }
        var value = "value " + found.value();
        return source.result() instanceof Refused refused
                ? value + ", although " + source.coordinator() + " had rejected that write at "
                        + Amounts.timestamp(source.ended()) + ": " + refused.reason()
                : value + ", which " + formatClient(source) + " wrote at " + Amounts.timestamp(source.began());
    }

    private static String describeGuarantee(Guaranteed missing) {
        var proof = missing.proof();
        var version = missing.version();
        if (proof.request() instanceof Write) {
            return formatClient(proof) + (version.isDeletion() ? " had deleted it" : " had written " + version)
                    + describeRequest(proof) + ", acknowledged by " + formatNodes(proof.replicas()) + " at "
                    + Amounts.timestamp(proof.ended());
        }
        return formatClient(proof) + " had read " + version + describeRequest(proof) + " from "
                + formatNodes(proof.replicas());
    }

    /** Names the responding replicas that the coordinator of a write knew, but that had not acknowledged the write. */
    private static String describeDelivery(Attempt proof, Found found) {
        var staleReplicas = found.replicas().stream()
                .filter(replica -> proof.request() instanceof Write
                        && proof.wasKnownReplica(replica)
                        && !proof.replicas().contains(replica))
                .toList();
        return staleReplicas.isEmpty()
                ? ""
                : " (" + proof.coordinator() + " should also have sent that to " + formatNodes(staleReplicas) + ")";
    }

    /** Formats a list of nodes: {@code n1, n2 and n3}. */
    private static String formatNodes(List<NodeId> nodes) {
        if (nodes.isEmpty()) {
            return "no replica";
        }
        var names = nodes.stream().map(NodeId::toString).toList();
        int last = names.size() - 1;
        return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }
}
