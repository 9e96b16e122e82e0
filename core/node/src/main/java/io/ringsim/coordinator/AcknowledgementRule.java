package io.ringsim.coordinator;

import org.apiguardian.api.API;

/** The rule that determines how pending replicas affect the number of acknowledgements that a write requires. */
@API(status = API.Status.EXPERIMENTAL)
public enum AcknowledgementRule {
    /**
     * Each pending replica raises the required number by one, so that the consistency level is met both before and
     * after the ring change. [CASSANDRA-833]
     */
    ONE_MORE_FOR_EACH_PENDING,
    /**
     * As {@link #ONE_MORE_FOR_EACH_PENDING}, unless that makes a write unavailable while nodes are only leaving. The natural
     * replicas that stay then suffice, because they meet the consistency level both before and after the ring change. A
     * leaving node and its successor are down together if they run on one host.
     */
    STAYING_REPLICAS_SUFFICE,
    /**
     * The rule of Cassandra 0.6: the consistency level is computed over all write targets, natural and pending. ONE
     * requires one target, and QUORUM a majority of the targets. A write can therefore succeed on fewer natural
     * replicas than its level promises. Levels that did not exist in 0.6 follow {@link #ONE_MORE_FOR_EACH_PENDING}.
     * [locator/AbstractReplicationStrategy, service/WriteResponseHandler]
     */
    LEVEL_OF_ALL_TARGETS
}
