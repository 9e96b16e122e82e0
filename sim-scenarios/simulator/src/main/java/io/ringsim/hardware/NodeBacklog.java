package io.ringsim.hardware;

/** Work that a simulated node has postponed. */
public enum NodeBacklog {
    /** The bytes that compaction has yet to rewrite, in the size-only tables with background traffic. */
    COMPACTION_BACKLOG,
    /** The hints that the node stores for other nodes, of real requests and of background traffic. */
    PENDING_HINTS
}
