package io.ringsim.coordinator;

/**
 * The rule that determines how pending replicas affect the number of acknowledgements that a write requires, if the ring
 * comes from gossip. If it comes from the metadata log, the level must be met among both the old and the new replicas.
 */
public enum AcknowledgementRule {
    /**
     * Each pending replica raises the required number by one, so that the consistency level is met both before and
     * after the ring change. [CASSANDRA-833]
     */
    ONE_MORE_FOR_EACH_PENDING,

    /**
     * The rule of Cassandra 0.6: the consistency level is computed over all write targets, natural and pending. ONE
     * requires one target, and QUORUM a majority of the targets. A write can therefore succeed on fewer natural
     * replicas than its level promises. Levels that did not exist in 0.6 follow {@link #ONE_MORE_FOR_EACH_PENDING}.
     * [locator/AbstractReplicationStrategy, service/WriteResponseHandler]
     */
    LEVEL_OF_ALL_TARGETS
}
