package io.ringsim.metadata;

/** A point at which the simulator observes a node's replica of the metadata log. */
public enum MetadataStep {
    /** The starting node has read its entry from disk. */
    LOADED,
    /** The node has adopted a chosen entry. */
    LEARNED,
    /** The node has fsynced its entry. */
    SAVED,
    /** The node could not fsync its entry or its vote, or could not apply the entry to its tables. */
    FAILED
}
