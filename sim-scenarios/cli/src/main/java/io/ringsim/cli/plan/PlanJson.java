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
import io.ringsim.process.LoadRatio;
import io.ringsim.report.InputWarnings;
import io.ringsim.report.PlanSummary;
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

/**
 * The JSON form of a plan. If the plan has several steps, {@code node} and {@code tokens} describe the first step,
 * whereas {@code keyspaces} and {@code peers} list the streams of all steps. NDJSON omits {@code keyspaces} and prints
 * one line per range instead.
 */
record PlanJson(
        String schema,
        @JsonSerialize(using = ToStringSerializer.class) PlanVerdict verdict,
        Optional<String> reason,
        Optional<String> refused,
        List<Forecast.Doubt> doubts,
        Optional<LoadRatio> load,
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
        List<PlanSummary.Instruction> runbook,
        Optional<String> report) {
    /** The ranges of one keyspace that the plan streams. */
    record KeyspaceJson(
            String name, @JsonIgnoreProperties("keyspace") List<Plan.RangePlan> fetch) {}

    /** The availability of each keyspace before, during and after the change. */
    record Phases(List<Availability> before, List<Availability> during, List<Availability> after) {}

    /** One operation of the plan. */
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
        static StepJson of(Plan plan, PlanVerdict verdict, Forecast.Durations duration) {
            return new StepJson(
                    plan.operation().name(),
                    plan.operation().node(),
                    verdict,
                    plan.reason(),
                    plan.tokens(),
                    plan.peers(),
                    plan.totalBytes(),
                    duration,
                    plan.describeLimits(),
                    plan.facts().fullestDisk(),
                    plan.after().rackSkew(),
                    Warning.mergeAndRank(plan.facts().risks()));
        }
    }

    /** Returns the JSON document, which lists the ranges by keyspace. */
    static PlanJson withRanges(Forecast forecast, LoadedRing ring, List<String> notes, Optional<Path> report) {
        return of(forecast, ring, Optional.of(keyspaces(forecast)), notes, report);
    }

    /** Returns the first line of NDJSON. */
    static PlanJson withoutRanges(Forecast forecast, LoadedRing ring, List<String> notes, Optional<Path> report) {
        return of(forecast, ring, Optional.empty(), notes, report);
    }

    private static PlanJson of(
            Forecast forecast,
            LoadedRing ring,
            Optional<List<KeyspaceJson>> keyspaces,
            List<String> notes,
            Optional<Path> report) {
        var failure = forecast.failures().stream().findFirst();
        Plan first = forecast.plans().get(0);
        Plan slowest = forecast.slowestPlan();
        Profile profile = forecast.change().scenario().profile();
        return new PlanJson(
                "ringsim/plan/1",
                forecast.verdict(),
                failure.map(Rehearsal.Failure::reason).or(forecast::reason),
                failure.filter(cause -> cause.verdict() == PlanVerdict.REFUSED).map(Rehearsal.Failure::reason),
                forecast.openDoubts(),
                forecast.likely().result().load(),
                forecast.change().name(),
                first.operation().node(),
                first.tokens(),
                ring.hasRealTokens(),
                profile.toString(),
                keyspaces,
                forecast.plans().stream().flatMap(plan -> plan.peers().stream()).toList(),
                forecast.totalBytes(),
                forecast.duration(),
                slowest.describeLimits(),
                slowest.throttles().stream()
                        .map(limit -> Runbook.settingName(limit, profile))
                        .toList(),
                PlanPrinter.raiseCommands(slowest, profile),
                forecast.samples(),
                forecast.before().ownership(),
                forecast.after().ownership(),
                forecast.before().balance(),
                forecast.after().balance(),
                new Phases(
                        forecast.before().availability(),
                        forecast.worstTopology().availability(),
                        forecast.after().availability()),
                forecast.freedBytes(),
                forecast.cleanupTime(),
                warnings(forecast, ring),
                notes,
                steps(forecast),
                Runbook.of(forecast, ring),
                report.map(Path::toString));
    }

    private static List<Warning> warnings(Forecast forecast, LoadedRing ring) {
        var inputWarnings = Risks.numberedWarnings(WarningKind.UNCERTAIN_INPUT, "input", ring.warnings());
        var warnings = new ArrayList<>(forecast.warnings());
        warnings.addAll(inputWarnings);
        warnings.addAll(InputWarnings.missingFrom(warnings, ring.readerWarnings()));
        return warnings;
    }

    private static List<StepJson> steps(Forecast forecast) {
        return IntStream.range(0, forecast.plans().size())
                .mapToObj(i -> StepJson.of(
                        forecast.plans().get(i),
                        forecast.verdictOf(forecast.plans().get(i)),
                        forecast.duration(i)))
                .toList();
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
