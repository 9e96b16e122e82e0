package io.ringsim.workload;

/** The types of client request, in the order of reports. */
public enum RequestType {
    /** A write or deletion in one partition. */
    WRITE("write"),
    /** A logged batch. */
    BATCH("logged batch"),
    /** An increment of a counter. */
    COUNTER("counter update"),
    /** A compare-and-set write. */
    CONDITIONAL("conditional write"),
    /** A read of one partition. */
    READ("read"),
    /** A read of a token range or a table. */
    SCAN("scan"),
    /** A read at SERIAL. */
    SERIAL_READ("serial read"),
    /** A CREATE, ALTER, DROP or TRUNCATE statement. */
    SCHEMA("schema change");

    private final String label;

    RequestType(String label) {
        this.label = label;
    }

    static RequestType of(WorkloadRequest request) {
        if (request instanceof WorkloadRequest.Write write) {
            return write.together().isEmpty() ? WRITE : BATCH;
        }
        return ((WorkloadRequest.Read) request).from().isEmpty() ? READ : SCAN;
    }

    /** {@return whether requests of this type change rows} */
    public boolean isWrite() {
        return !isRead() && this != SCHEMA;
    }

    /** {@return whether requests of this type only read} */
    public boolean isRead() {
        return this == READ || this == SCAN || this == SERIAL_READ;
    }

    /** {@return whether requests of this type run Paxos} */
    public boolean usesPaxos() {
        return this == CONDITIONAL || this == SERIAL_READ;
    }

    /** {@return the name in scenario files and reports} */
    @Override
    public String toString() {
        return label;
    }
}
