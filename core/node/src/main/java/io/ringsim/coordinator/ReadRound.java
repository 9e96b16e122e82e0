package io.ringsim.coordinator;

import io.ringsim.client.ReadOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;

/** One round of a read: the request sent to each replica and the responses received so far. */
interface ReadRound {
    TableMetadata table();

    StorageMessage.Request request(long id);

    /** Returns the time that the query names, in seconds since the epoch. */
    Optional<Long> nowSeconds();

    /** Returns a copy that includes the replica's response. */
    ReadRound withResponse(NodeId replica, StorageMessage.Response response);

    /** Returns a copy in which a rejection counts as the replica's response, or empty if no retry can avoid the rejection. */
    default Optional<ReadRound> withRejection(NodeId replica, Rejection reason) {
        return Optional.empty();
    }

    /** Returns a copy in which the replica has no data, so that its repairs are the whole result. */
    ReadRound withEmptyResponse(NodeId replica);

    /** Returns the replicas that have responded. */
    NavigableSet<NodeId> responders();

    /** Returns a retry round if this one was a short read, or empty if the result is complete. */
    Optional<ReadRound> shortReadRetry(long nowSeconds);

    /** Merges the responses and computes the read repairs. */
    Merged merge(long nowSeconds, List<NodeId> replicas);

    /**
     * The result of merging the responses.
     *
     * @param outcome the reply to the client
     * @param repairs the read repair mutations for each stale replica
     * @param next the round that follows the repairs, if the outcome is not complete yet
     */
    record Merged(ReadOutcome outcome, SortedMap<NodeId, List<Mutation>> repairs, Optional<ReadRound> next) {}
}
