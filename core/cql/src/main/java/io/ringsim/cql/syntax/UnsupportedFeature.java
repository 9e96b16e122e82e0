package io.ringsim.cql.syntax;

import io.ringsim.cql.response.CqlError;

/** The CQL features that are recognized only to be rejected, each with an alternative that works on RingSim. */
public enum UnsupportedFeature {
    VIEWS("Materialized views", "write to a second table, or use an index"),
    FUNCTIONS("User-defined functions", "use a native function, or compute the value in the application"),
    AGGREGATES(
            "User-defined aggregates and functions", "use a native aggregate, or compute the value in the application"),
    TRIGGERS("Triggers", "send the additional writes from the application"),
    SASI("SASI indexes and LIKE", "for equality and numeric ranges, create an index USING 'sai'"),
    MASKS(
            "Column masks (dynamic data masking, MASKED WITH)",
            "call a masking function such as mask_inner in the SELECT");

    private final String message;

    UnsupportedFeature(String name, String alternative) {
        this.message = name + " are not supported by RingSim; " + alternative;
    }

    public String message() {
        return message;
    }

    /** Returns the INVALID error for a statement that uses this feature. */
    public CqlError error() {
        return CqlError.invalid(message);
    }
}
