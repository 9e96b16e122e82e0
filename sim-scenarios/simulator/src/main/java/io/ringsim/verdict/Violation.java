package io.ringsim.verdict;

import java.util.Optional;

/**
 * A violation of a check.
 *
 * @param message the text for reports, which includes the location
 * @param location the data that the violation is about; empty if it is not about data
 */
public record Violation(String message, Optional<DataLocation> location) {
    /** Returns a violation that is not about data. */
    public static Violation of(String message) {
        return new Violation(message, Optional.empty());
    }

    /** Returns a violation whose message is the problem followed by the location. */
    public static Violation at(DataLocation location, String problem) {
        return new Violation(problem + " " + location, Optional.of(location));
    }
}
