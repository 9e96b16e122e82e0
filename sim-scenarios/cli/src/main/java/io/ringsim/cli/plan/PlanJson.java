package io.ringsim.cli.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.ringsim.balance.Availability;
import io.ringsim.balance.Balance;
import io.ringsim.history.OperationFacts;
import io.ringsim.history.Risks;
import io.ringsim.host.setting.Profile;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.plan.Rehearsal;
import io.ringsim.plan.Runbook;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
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
        Optional<List<KeyspaceJson>> keyspaces,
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
        List<Warning> warnings,
        List<String> notes,
        List<StepJson> steps,
        List<Runbook.Instruction> runbook,
        Optional<String> report) {
    record KeyspaceJson(
            String name, @JsonIgnoreProperties("keyspace") List<Plan.RangePlan> fetch) {}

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
            Optional<OperationFacts.Disk> fullestDisk,
            double balance,
            List<Warning> warnings) {
        static StepJson of(Plan plan, Forecast.Durations duration) {
            return new StepJson(
                    plan.operation().name(),
                    plan.operation().node(),
                    plan.verdict(),
                    plan.reason(),
                    plan.tokens(),
                    plan.peers(),
                    plan.totalBytes(),
                    duration,
                    plan.limitedBy(),
                    plan.facts().fullestDisk(),
                    plan.after().rackSkew(),
                    Warning.ranked(plan.facts().risks()));
        }
    }

    static PlanJson of(
            Forecast forecast, LoadedRing ring, boolean listsRanges, List<String> notes, Optional<Path> report) {
        var failure = forecast.failures().stream().findFirst();
        Plan first = forecast.plans().get(0);
        Plan slowest = forecast.slowest();
        Profile profile = forecast.change().scenario().profile();
        return new PlanJson(
                "ringsim/plan/1",
                forecast.verdict(),
                failure.map(Rehearsal.Failure::reason),
                failure.filter(cause -> cause.verdict() == PlanVerdict.REFUSED).map(Rehearsal.Failure::reason),
                forecast.change().name(),
                first.operation().node(),
                first.tokens(),
                ring.hasRealTokens(),
                profile.toString(),
                listsRanges ? Optional.of(keyspaces(forecast)) : Optional.empty(),
                forecast.plans().stream().flatMap(plan -> plan.peers().stream()).toList(),
                forecast.totalBytes(),
                forecast.duration(),
                slowest.limitedBy(),
                slowest.throttles().stream()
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
                Stream.concat(
                                forecast.warnings().stream(),
                                Risks.separate(WarningKind.UNCERTAIN_INPUT, "input", ring.warnings()).stream())
                        .toList(),
                notes,
                IntStream.range(0, forecast.plans().size())
                        .mapToObj(i -> StepJson.of(forecast.plans().get(i), forecast.duration(i)))
                        .toList(),
                Runbook.of(forecast, ring),
                report.map(Path::toString));
    }

    private static List<KeyspaceJson> keyspaces(Forecast forecast) {
        var ranges = new LinkedHashMap<String, List<Plan.RangePlan>>();
        forecast.after().keyspaces().forEach(keyspace -> ranges.put(keyspace.name(), new ArrayList<>()));
        for (var plan : forecast.plans()) {
            for (var range : plan.ranges()) {
                ranges.computeIfAbsent(range.keyspace(), any -> new ArrayList<>())
                        .add(range);
            }
        }
        return ranges.entrySet().stream()
                .map(entry -> new KeyspaceJson(entry.getKey(), entry.getValue()))
                .toList();
    }
}
