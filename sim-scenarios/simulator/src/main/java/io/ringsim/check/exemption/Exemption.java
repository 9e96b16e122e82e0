package io.ringsim.check.exemption;

/**
 * The reason why an anomaly does not fail a run.
 *
 * @param evidence the recorded facts to which the rule applies; for printing only
 */
public record Exemption(Rule rule, String evidence) {
    @Override
    public String toString() {
        return evidence + " [" + rule + "]";
    }
}
