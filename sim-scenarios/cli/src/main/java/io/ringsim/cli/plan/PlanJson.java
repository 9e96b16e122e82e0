package io.ringsim.cli.plan;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.ringsim.forecast.Forecast;
import io.ringsim.forecast.LoadedRing;
import io.ringsim.forecast.Runbook;
import io.ringsim.host.Profile;
import io.ringsim.plan.Availability;
import io.ringsim.plan.Balance;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The JSON form of a plan. With several steps, {@code node} and {@code tokens} are those of the first, and the streams are
 * those of all. NDJSON omits {@code keyspaces} and prints one line per range instead.
 */
record PlanJson(
        String schema,
        @JsonSerialize(using = ToStringSerializer.class) PlanVerdict verdict,
        Optional<String> reason,
        Optional<String> refused,
        String operation,
        NodeId node,
        List<Token> tokens,
        boolean realTokens,
        String profile,
        Optional<List<Plan.KeyspacePlan>> keyspaces,
        List<Plan.PeerPlan> peers,
        long totalBytes,
        Forecast.Durations duration,
        String limitedBy,
        List<String> limitingSettings,
        Optional<String> raiseWith,
        Optional<Forecast.Samples> samples,
        Map<NodeId, Double> ownershipBefore,
        Map<NodeId, Double> ownershipAfter,
        List<Balance> balanceBefore,
        List<Balance> balanceAfter,
        Phases availability,
        Map<NodeId, Long> cleanup,
        Duration cleanupDuration,
        List<String> warnings,
        List<String> notes,
        List<StepJson> steps,
        List<Runbook.Instruction> runbook) {
    record Phases(List<Availability> before, List<Availability> during, List<Availability> after) {}

    record StepJson(
            String operation,
            NodeId node,
            @JsonSerialize(using = ToStringSerializer.class) PlanVerdict verdict,
            String reason,
            List<Token> tokens,
            List<Plan.PeerPlan> peers,
            long totalBytes,
            Forecast.Durations duration,
            String limitedBy,
            Optional<Plan.DiskUse> fullestDisk,
            double balance,
            List<String> warnings) {
        static StepJson of(Plan plan) {
            var estimate = plan.estimate();
            return new StepJson(
                    plan.operation().name(),
                    plan.operation().node(),
                    plan.verdict(),
                    plan.reason(),
                    plan.tokens(),
                    plan.peers(),
                    plan.totalBytes(),
                    new Forecast.Durations(estimate.low(), estimate.likely(), estimate.high()),
                    estimate.limitedBy(),
                    plan.fullestDisk(),
                    plan.after().rackSkew(),
                    plan.warnings());
        }
    }

    static PlanJson of(
            Forecast forecast, LoadedRing ring, Optional<List<Plan.KeyspacePlan>> keyspaces, List<String> notes) {
        Plan first = forecast.plans().get(0);
        Plan slowest = forecast.slowest();
        Profile profile = forecast.change().scenario().profile();
        return new PlanJson(
                "ringsim/plan/1",
                forecast.verdict(),
                forecast.failure().map(Plan::reason),
                forecast.failure()
                        .filter(plan -> plan.verdict() == PlanVerdict.REFUSED)
                        .map(Plan::reason),
                forecast.change().name(),
                first.operation().node(),
                first.tokens(),
                ring.hasRealTokens(),
                profile.toString(),
                keyspaces,
                forecast.plans().stream().flatMap(plan -> plan.peers().stream()).toList(),
                forecast.totalBytes(),
                forecast.duration(),
                slowest.estimate().limitedBy(),
                slowest.estimate().settings().stream()
                        .map(limit -> Runbook.setting(limit, profile))
                        .toList(),
                PlanPrinter.raise(slowest, profile),
                forecast.samples(),
                forecast.before().ownership(),
                forecast.after().ownership(),
                forecast.before().balance(),
                forecast.after().balance(),
                new Phases(
                        forecast.before().availability(),
                        forecast.during().availability(),
                        forecast.after().availability()),
                forecast.freed(),
                forecast.cleanupTime(),
                Stream.concat(forecast.warnings().stream(), ring.warnings().stream())
                        .toList(),
                notes,
                forecast.plans().stream().map(StepJson::of).toList(),
                Runbook.of(forecast, ring));
    }
}
