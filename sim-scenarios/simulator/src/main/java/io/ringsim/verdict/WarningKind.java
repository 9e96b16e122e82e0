package io.ringsim.verdict;

/** The kinds of {@link Warning}, in the order of their rank: lost data, failed requests, a full disk, and the rest. */
public enum WarningKind {
    /** The severity is the number of acknowledged writes that no replica has. */
    LOST_WRITES(Origin.DATA),
    /** The severity is the number of acknowledged writes that only a minority of the replicas has. */
    MINORITY_WRITES(Origin.DATA),
    /** Reads reached only replicas that lacked data. The severity is the number of these reads. */
    INCOMPLETE_READS(Origin.OUTAGE),
    MISSING_DATA(Origin.CHANGE),
    /** A replica lacks background writes for which no hints exist. The severity is their bytes. */
    MISSED_WRITES(Origin.OUTAGE),
    /** A node ends the run with a table that it cannot read. */
    CORRUPT_TABLE(Origin.OUTAGE),
    EMPTY_SOURCES(Origin.CHANGE),
    /** The severity is the share of the attempts that failed. */
    FAILED_REQUESTS(Origin.OUTAGE),
    NO_ACKNOWLEDGED_WRITE(Origin.OUTAGE),
    NO_SPACE(Origin.CHANGE),
    /** The severity is the share of the disk in use. */
    FULL_DISK(Origin.LOAD),
    /** With other SSTable sizes, the usage of a disk could exceed a bound. The subject is that bound. */
    UNCERTAIN_PEAK(Origin.LOAD),
    /** The severity is the number of bytes that are missing. */
    COMPACTION_SPACE(Origin.CHANGE),
    /** The severity is the demand as a share of the capacity. */
    OVERLOAD(Origin.LOAD),
    /** Requests used more than 70 % of a resource under declared traffic. The severity is the highest utilization. */
    HIGH_UTILIZATION(Origin.LOAD),
    /** The network could make declared requests time out, and those errors are not counted. */
    UNCHECKED_ERRORS(Origin.OUTAGE),
    /** An overload or a failure depends on hardware that the scenario does not describe. */
    DEFAULT_HARDWARE(Origin.LOAD),
    LOW_AVAILABILITY(Origin.CHANGE),
    UNSAFE_MOVEMENT(Origin.CHANGE),
    TOO_FEW_REPLICAS(Origin.CHANGE),
    EMPTY_DISK(Origin.CHANGE),
    /** A warning that a node has logged for an operation, or that a plan has about one of its steps. */
    OPERATION(Origin.CHANGE),
    IMBALANCE(Origin.CHANGE),
    RACKS(Origin.CHANGE),
    /** An input file has a warning, or the verdict of a plan depends on an input that is unknown or doubtful. */
    UNCERTAIN_INPUT(Origin.SETUP),
    /** The subject is the name of the fault. */
    UNMATCHED_FAULT(Origin.SETUP),
    /** The ring has several datacenters, and the scenario does not say where some clients are. */
    ASSUMED_CLIENTS(Origin.SETUP),
    /** A plug-in does not keep a rule of its interface. The subject is its name. */
    BROKEN_PLUGIN_RULE(Origin.SETUP),
    IDLE_PLUGIN(Origin.SETUP),
    IDLE_VARIATION(Origin.SETUP),
    BALANCED_TOKENS(Origin.SETUP);

    /** The cause of a kind of warning. A sweep uses it to omit the warnings that its random steps cause on purpose. */
    public enum Origin {
        DATA,
        CHANGE,
        OUTAGE,
        LOAD,
        SETUP
    }

    private final Origin origin;

    WarningKind(Origin origin) {
        this.origin = origin;
    }

    public Origin origin() {
        return origin;
    }
}
