package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.report.Answer;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.TokenAllocation;
import io.ringsim.verdict.Check;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The signs of trouble that do not fail a run: the risks of its operations, expected data loss, a fault that matched nothing, an outage of the clients, overload, and a nearly full disk.
 * Of several runs, keeps the worst case of each kind. Not thread-safe.
 */
public final class RunWarnings {

    private static final String BALANCED =
            "the initial nodes have evenly spaced tokens instead of those of Cassandra's allocator, because they are more than "
                    + Amounts.count(TokenAllocation.CASSANDRA_NODES_MAX);

    /** The worst case of one kind of warning, and the number of runs that have a warning of that kind. */
    private record Warning(String text, double severity, long seed, int runs) {
        Warning plus(Warning other) {
            var worst = other.severity > severity ? other : this;
            return new Warning(worst.text, worst.severity, worst.seed, runs + other.runs);
        }
    }

    private final Map<String, Warning> byKind = new LinkedHashMap<>();
    private final Set<String> unmatchedFaults = new LinkedHashSet<>();
    private int runs;

    RunWarnings() {}

    /** Returns the warnings of one run. */
    public static List<String> of(RunResult run) {
        var warnings = new RunWarnings();
        warnings.add(run, any -> true, true);
        return warnings.messages();
    }

    /** Returns the warnings of one run that its {@link Answer} does not have. */
    public static List<String> besidesAnswer(RunResult run) {
        var others = run.overloads().stream().sorted(Answer.LONGEST_FIRST).skip(1);
        return of(run.withOverloads(others.toList()).withFullestDisk(Optional.empty()));
    }

    /**
     * Adds a run of a sweep, without the trouble that its generators intend. Random operations make requests fail. Random
     * faults also overload nodes and fill disks, and many of them match no message.
     */
    void add(RunResult run, Scenario scenario) {
        if (run.outcome() == RunResult.Verdict.PASSED) {
            run.dataLoss()
                    .ifPresent(loss -> byKind.merge("data loss", new Warning(loss, 0, run.seed(), 1), Warning::plus));
        }
        if (scenario.faults().isEmpty()) {
            boolean isWritten = scenario.operations().isEmpty();
            add(isWritten ? run : run.withWarnings(List.of()), any -> true, isWritten);
            return;
        }
        var written =
                scenario.timeline().stream().map(step -> step.action().name()).toList();
        add(
                run.withOverloads(List.of()).withFullestDisk(Optional.empty()).withWarnings(List.of()),
                written::contains,
                false);
    }

    private void add(RunResult run, Predicate<String> isWrittenFault, boolean warnsOfOutage) {
        runs++;
        var own = new LinkedHashMap<String, Warning>();
        run.faults().stream()
                .filter(fault -> fault.injection() == Fault.Injection.NO_MATCH && isWrittenFault.test(fault.fault()))
                .map(fault -> fault.fault() + " " + fault.detail())
                .forEach(text -> own.put(text, new Warning(text, 0, run.seed(), 1)));
        unmatchedFaults.addAll(own.keySet());
        // A risk that differs between seeds only in its numbers is one warning.
        var repeats = new HashMap<String, Integer>();
        for (var risk : run.warnings()) {
            var kind = risk.replaceAll("[0-9.]+", "");
            own.put(kind + repeats.merge(kind, 1, Integer::sum), new Warning(risk, 0, run.seed(), 1));
        }
        run.tokenAllocation().ifPresent(any -> own.put(BALANCED, new Warning(BALANCED, 0, run.seed(), 1)));
        if (warnsOfOutage) {
            outage(run).ifPresent(warning -> own.put("outage", warning));
        }
        for (var overload : run.overloads()) {
            own.put(
                    overload.resource().label(),
                    new Warning(Answer.overload(overload, run), overload.peak(), run.seed(), 1));
        }
        run.fullestDisk()
                .filter(Answer::isNearlyFull)
                .ifPresent(disk -> own.put(
                        "disk space", new Warning(Answer.disk(disk, run), (double) disk.peak(), run.seed(), 1)));
        own.forEach((kind, warning) -> byKind.merge(kind, warning, Warning::plus));
    }

    /** Random faults differ between seeds, so one fault stands for all that matched nothing in only some of them. */
    List<String> messages() {
        var occasional = byKind.values().stream()
                .filter(warning -> unmatchedFaults.contains(warning.text()) && warning.runs() < runs)
                .toList();
        var shown = new LinkedHashSet<>(byKind.values());
        occasional.stream().skip(1).forEach(shown::remove);
        return shown.stream()
                .map(warning -> warning.text()
                        + (runs == 1
                                ? ""
                                : " (seed " + warning.seed() + "; " + warning.runs() + " of " + runs
                                        + " seeds have such a warning)")
                        + (occasional.size() > 1 && warning.equals(occasional.get(0))
                                ? ", and so did " + Amounts.count(occasional.size() - 1, "other fault")
                                : ""))
                .toList();
    }

    /** Returns a warning if at least half of the attempts of a kind failed and no check reports that. */
    private static Optional<Warning> outage(RunResult run) {
        var requests = run.clients()
                .filter(clients -> clients.total().count() > 0)
                .map(RunResult.ClientsRun::requests)
                .orElse(List.of());
        boolean isOutage = requests.stream().anyMatch(counts -> 2 * counts.succeeded() <= counts.sent());
        boolean isReported = run.invariants().stream()
                .anyMatch(check -> check.name().equals(Check.REQUESTS_SUCCEED.title())
                        && !check.violations().isEmpty());
        return requests.stream()
                .reduce(RequestCounts::plus)
                .filter(any -> isOutage && !isReported)
                .map(all -> new Warning(failures(all), 1 - (double) all.succeeded() / all.sent(), run.seed(), 1));
    }

    private static String failures(RequestCounts all) {
        long failed = all.sent() - all.succeeded();
        long unhealthy = failed - all.overloaded() - all.contended();
        var causes = new ArrayList<String>();
        if (unhealthy > 0) {
            causes.add(
                    Amounts.count(unhealthy) + " because too few replicas were healthy or a node they used was faulty");
        }
        if (all.overloaded() > 0) {
            causes.add(Amounts.count(all.overloaded()) + " because a CPU, disk or link was too slow for the timeout");
        }
        if (all.contended() > 0) {
            causes.add(Amounts.count(all.contended()) + " because of Paxos contention");
        }
        return Amounts.count(failed) + " of " + Amounts.count(all.sent(), "attempt") + " failed: "
                + String.join(", ", causes);
    }
}
