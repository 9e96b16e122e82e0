package io.ringsim.workload;

import io.ringsim.check.client.Register;
import io.ringsim.data.Key;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks why a client of a {@link SideWorkload} may legitimately miss an acknowledged write. An exemption covers one
 * key, from a possible loss until a quorum of the key's replicas has its newest data.
 */
final class ToleratedAnomalies {
    /**
     * The exemption of a key.
     *
     * @param dataReason why a write may be lost; empty if none may
     * @param paxosReason why conditional writes need not be linearizable; empty if they must be
     * @param ended when the replicas were found to agree; empty until then
     */
    record Exemption(String dataReason, String paxosReason, Optional<Duration> ended) {
        /** Returns why an anomaly is tolerated, or an empty string if it is not. */
        String reason(ViolationKind kind) {
            return kind == ViolationKind.NOT_LINEARIZABLE ? paxosReason : dataReason;
        }
    }

    private static final Exemption NONE = new Exemption("", "", Optional.empty());

    private final ReplicationStrategy replication;
    private final SortedMap<Key, Exemption> exemptions = new TreeMap<>();
    private @Nullable Contact newest;

    ToleratedAnomalies(ReplicationStrategy replication) {
        this.replication = replication;
    }

    /** Records that a replica of the key may have lost acknowledged writes. */
    void tolerateLoss(Key key, Clients.TolerateLoss loss) {
        if (!loss.sparesQuorums() || !loss.sparesPaxos()) {
            var open = Optional.ofNullable(exemptions.get(key))
                    .filter(any -> any.ended().isEmpty())
                    .orElse(NONE);
            exemptions.put(
                    key,
                    new Exemption(
                            loss.sparesQuorums() ? open.dataReason() : loss.reason(),
                            loss.sparesPaxos() ? open.paxosReason() : loss.reason(),
                            Optional.empty()));
        }
    }

    /** Returns the keys whose exemption has not ended. */
    List<Key> exemptKeys() {
        return exemptions.entrySet().stream()
                .filter(entry -> entry.getValue().ended().isEmpty())
                .map(entry -> entry.getKey())
                .toList();
    }

    /** Ends the exemption of a key for the requests that begin from now on, and returns it. */
    Exemption end(Key key, Duration now) {
        var open = exemptions.getOrDefault(key, NONE);
        exemptions.put(key, new Exemption(open.dataReason(), open.paxosReason(), Optional.of(now)));
        return open;
    }

    /** Records the ring view of a coordinator that served a request. */
    void recordCoordinator(Contact contact) {
        if (newest == null || contact.changes() > newest.changes()) {
            newest = contact;
        }
    }

    /**
     * Returns why a stale response is tolerated, or an empty string if it is not.
     *
     * @param began the time of the first request of the read or update
     */
    String of(Key key, ViolationKind kind, Contact coordinator, Duration began) {
        var exemption = exemptions.getOrDefault(key, NONE);
        if (!exemption.reason(kind).isEmpty()
                && exemption.ended().filter(end -> end.compareTo(began) <= 0).isEmpty()) {
            return exemption.reason(kind);
        }
        boolean isStale = newest != null
                && coordinator.changes() < newest.changes()
                && !replicas(key, newest).containsAll(replicas(key, coordinator));
        return isStale ? Register.STALE_VIEW.formatted(coordinator.node()) : "";
    }

    private List<NodeId> replicas(Key key, Contact contact) {
        return NaiveReplicas.of(replication, contact.view().ring(), key.token());
    }
}
