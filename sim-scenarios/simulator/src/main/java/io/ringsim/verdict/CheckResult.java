package io.ringsim.verdict;

import java.util.List;
import java.util.Optional;

/**
 * What a check examined and found. The {@link #status} is derived from the components, so a check that examined
 * nothing cannot pass.
 *
 * @param examined the number of things that the check judged, in the {@link Check#unit} of the check
 * @param tolerated the anomalies that the check found and an exemption covers
 * @param skipped the distinct reasons why the check did not examine something that it applies to
 * @param inapplicable why the check had nothing to examine; empty if it gives no reason
 */
public record CheckResult(
        long examined,
        List<Violation> violations,
        List<Tolerated> tolerated,
        List<String> skipped,
        String inapplicable) {
    public CheckResult {
        violations = List.copyOf(violations);
        tolerated = List.copyOf(tolerated);
        skipped = List.copyOf(skipped);
    }

    /**
     * An anomaly that does not fail the run.
     *
     * @param kind the violation that the anomaly would be without its exemption; empty in the files of older runs
     * @param anomaly what was observed, with the key or range
     * @param reason the exemption that covers it
     */
    public record Tolerated(Optional<ViolationKind> kind, String anomaly, String reason) {}

    /** The status of a check. {@link #toString} returns the words that reports and JSON use. */
    public enum Status {
        /** The check examined at least one thing, and found no violation. */
        PASSED("passed"),
        /** The check found a violation. */
        FAILED("failed"),
        /** The run contains nothing that the check is about. */
        NOT_APPLICABLE("not applicable"),
        /** The check applies to the run, but could examine nothing. */
        SKIPPED("skipped");

        private final String words;

        Status(String words) {
            this.words = words;
        }

        /**
         * Parses the result of {@link #toString}.
         *
         * @throws IllegalArgumentException if no status has these words
         */
        public static Status parse(String words) {
            for (var status : values()) {
                if (status.words.equals(words)) {
                    return status;
                }
            }
            throw new IllegalArgumentException("'" + words + "' is not the status of a check");
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /** Returns the result of a check that examined the given number of things. */
    public static CheckResult of(long examined, List<Violation> violations) {
        return new CheckResult(examined, violations, List.of(), List.of(), "");
    }

    /** Returns the result of a check that applies to the run, but cannot judge it. */
    public static CheckResult skipped(String reason) {
        return new CheckResult(/* examined= */ 0, List.of(), List.of(), List.of(reason), /* inapplicable= */ "");
    }

    /** Returns the result of a check whose subject does not occur in the run. */
    public static CheckResult notApplicable(String reason) {
        return new CheckResult(0, List.of(), List.of(), List.of(), reason);
    }

    public List<String> messages() {
        return violations.stream().map(Violation::message).toList();
    }

    public Status status() {
        if (!violations.isEmpty()) {
            return Status.FAILED;
        }
        if (examined > 0) {
            return Status.PASSED;
        }
        return skipped.isEmpty() && tolerated.isEmpty() ? Status.NOT_APPLICABLE : Status.SKIPPED;
    }
}
