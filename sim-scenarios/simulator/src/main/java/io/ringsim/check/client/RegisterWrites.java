package io.ringsim.check.client;

import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Partition;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.TableRequests;
import io.ringsim.workload.Version;
import io.ringsim.workload.WorkloadRequest.Write;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Converts the attempts of a workload to {@link AcknowledgedWrite}s, which the exemption rules look for on replicas and
 * in hints. Besides its value, each write stores a marker row, which later writes do not overwrite.
 *
 * @param clientCount the number of the workload's regular clients, which are numbered from 1
 */
record RegisterWrites(TableRequests table, int clientCount) {
    PartitionId partition(int key) {
        return new PartitionId(table.table(), table.keys().get(key));
    }

    /**
     * Returns a write that counts as present in a copy only if the copy has its marker row, or a deletion that covers
     * it.
     *
     * @param part the write of the attempt, or one of the writes of its batch
     */
    AcknowledgedWrite asStoredWrite(Attempt write, Write part) {
        var version = part.version();
        var replicas = isSingleWrite(write) ? write.replicas() : List.<NodeId>of();
        return toAcknowledgedWrite(write, part.key(), replicas, copy -> isStoredIn(copy, version));
    }

    private boolean isStoredIn(Partition copy, Version version) {
        if (copy.deletion().markedForDeleteAt() >= version.timestamp()) {
            return true;
        }
        return version.isDeletion()
                ? !TableRequests.deletesMarkers(version) && hasAtLeast(copy, version)
                : TableRequests.liveMarkers(copy, /* nowSeconds= */ 0).contains(version.number());
    }

    AcknowledgedWrite asStoredWrite(Attempt write) {
        return asStoredWrite(write, (Write) write.request());
    }

    /**
     * Returns a write that counts as present in any copy that has the given version or a newer one.
     *
     * @param proof the acknowledged write, or the read that returned the version
     */
    AcknowledgedWrite asVisibleWrite(Version version, Attempt proof) {
        return toAcknowledgedWrite(proof, proof.request().key(), proof.replicas(), copy -> hasAtLeast(copy, version));
    }

    /** Returns whether a replica is known to have acknowledged a write. */
    boolean isAcknowledgedBy(Attempt write, NodeId replica) {
        return isSingleWrite(write) && write.replicas().contains(replica);
    }

    /**
     * Returns whether a regular client sent the write on its own, so that the replicas in the response are known to
     * have it. The response to a batch lists the replicas of all its writes, but not which one acknowledged which
     * write.
     */
    boolean isSingleWrite(Attempt write) {
        return write.client() <= clientCount
                && ((Write) write.request()).together().isEmpty();
    }

    private AcknowledgedWrite toAcknowledgedWrite(
            Attempt attempt, int key, List<NodeId> replicas, Predicate<Partition> isIn) {
        return new AcknowledgedWrite(
                partition(key),
                attempt.request().level(),
                Optional.of(attempt.coordinator()),
                attempt.began(),
                attempt.ended(),
                replicas,
                attempt.known().nodes(),
                isIn);
    }

    /** Returns whether a copy has the version or a greater one. */
    private boolean hasAtLeast(Partition copy, Version version) {
        var values = StoredValues.of(copy);
        long timestamp = version.timestamp();
        if (values.timestamps().stream().anyMatch(other -> other > timestamp)
                || values.tombstones().timestamps().contains(timestamp)) {
            return true;
        }
        return !version.isDeletion()
                && values.timestamps().contains(timestamp)
                && table.decodeWriteNumber(copy, /* nowSeconds= */ 0) >= version.number();
    }
}
