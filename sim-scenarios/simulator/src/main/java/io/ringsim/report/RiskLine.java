package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunText;
import io.ringsim.history.UnderReplication;
import io.ringsim.report.Answer.Line;
import java.util.StringJoiner;

/**
 * Builds the "At risk" line of the {@link Answer}: when and why ranges lacked replicas, and what became of the hints.
 */
final class RiskLine {
    private RiskLine() {}

    /**
     * Returns the line, which is a warning if a range lacked several replicas, or still lacked one at the end of the
     * run.
     */
    static Line of(RunResult run) {
        var metrics = new RunMetrics(run);
        if (run.risk().isEmpty()) {
            return Line.info("At risk", "never: every range had all its replicas" + describePendingHints(metrics));
        }
        UnderReplication risk = run.risk().get();
        boolean lastsUntilEnd = metrics.value("missing_replicas.end") > 0;
        long peakMissingReplicas = Math.round(metrics.value("missing_replicas.peak"));
        var text = metrics.format("under_replicated") + " under-replicated, between " + Amounts.duration(risk.from())
                + " and "
                + (lastsUntilEnd ? "the end" : Amounts.duration(risk.until())) + " (" + describeCauses(risk)
                + "); at worst, a range lacked " + Amounts.count(peakMissingReplicas, "replica");
        boolean isWarning = lastsUntilEnd || peakMissingReplicas > 1;
        return new Line("At risk", text + describePendingHints(metrics), isWarning);
    }

    private static String describeCauses(UnderReplication risk) {
        var causes = new StringJoiner("; ");
        if (!risk.down().isEmpty()) {
            causes.add(RunText.listNames(risk.down()) + (risk.down().size() == 1 ? " down" : " down at some point"));
        }
        if (!risk.withoutData().isEmpty()) {
            causes.add(RunText.listNames(risk.withoutData()) + " without data until a repair or rebuild");
        }
        if (!risk.withoutWrites().isEmpty()) {
            causes.add(RunText.listNames(risk.withoutWrites()) + " without some writes");
        }
        if (risk.hadTooFewNodes()) {
            causes.add("fewer nodes than the replication factor");
        }
        return causes.toString();
    }

    private static String describePendingHints(RunMetrics metrics) {
        return metrics.value("pending_hints.peak") > 0
                ? "; up to " + metrics.format("pending_hints.peak") + " hints on a node, "
                        + describeHintsOutcome(metrics)
                : "";
    }

    /**
     * Describes what became of the pending hints. Hints can disappear without being delivered: they are discarded when
     * their target leaves the ring, or when the disk that stores them is lost.
     */
    private static String describeHintsOutcome(RunMetrics metrics) {
        if (metrics.value("pending_hints.end") > 0) {
            return metrics.format("pending_hints.end") + " left at the end";
        }
        return metrics.value("pending_hints.drain_time") > 0
                ? "delivered in " + metrics.format("pending_hints.drain_time")
                : "none left at the end";
    }
}
