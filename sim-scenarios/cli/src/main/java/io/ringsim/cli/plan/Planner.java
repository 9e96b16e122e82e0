package io.ringsim.cli.plan;

import io.ringsim.cli.run.PlanRunner;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.experiment.Boundary;
import io.ringsim.nodetool.DiskSpace;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.plan.Rehearsal;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Runs a {@code plan} command: loads the ring, applies the options, simulates the change and prints the plan. */
final class Planner {
    private final PlanOptions options;
    private final PlanFiles files;
    private final Shell shell;

    /** The largest change that works, if any does, and the sentence that says which numbers of nodes work. */
    private record Search(Optional<Change> largest, String counts) {}

    /** Rejects invalid output options at once, because the simulations can take long. */
    Planner(PlanOptions options, Shell shell) {
        this.options = options;
        this.files = options.files();
        this.shell = shell;
    }

    /** Plans the one change that the factory creates for the ring in a file, and returns the exit code. */
    int plan(String file, PlanOptions.ChangeFactory factory) {
        LoadedRing loaded = options.readRing(file, shell);
        return simulateAndPrint(
                factory.of(loaded, options.baseScenario(loaded)), loaded, /* search= */ Optional.empty());
    }

    /**
     * Plans the operation of a subcommand, and returns the exit code. The ring must have keyspaces. With {@code --count
     * max}, plans the largest of the factory's candidates that certainly works.
     */
    int planOperation(String file, PlanOptions.ChangeFactory factory) {
        LoadedRing loaded = options.readRing(file, shell);
        Scenario base = options.baseScenario(loaded);
        RingOptions.requireKeyspaces(loaded);
        List<Change> candidates = factory.candidates(loaded, base);
        if (candidates.isEmpty()) {
            return simulateAndPrint(factory.of(loaded, base), loaded, /* search= */ Optional.empty());
        }

        Search search = searchLargestThatWorks(candidates, loaded);
        return simulateAndPrint(search.largest().orElse(candidates.get(0)), loaded, Optional.of(search));
    }

    /** Simulates a change, writes the requested files, prints the plan, and returns the exit code of its verdict. */
    private int simulateAndPrint(Change change, LoadedRing loaded, Optional<Search> search) {
        boolean isRejected = search.isPresent() && search.get().largest().isEmpty();
        Forecast forecast;
        PlanPrinter printer;
        try (var runner = new PlanRunner(shell, options.progress().style(shell.terminal()), files.reportDirectory())) {
            var simulated = forecast(change, loaded, options.scope(), runner);
            forecast = isRejected ? asRejected(simulated) : simulated;
            var unknowns =
                    new ArrayList<>(options.unknowns(loaded, forecast.change().scenario()));
            forecast.unknowns().forEach(outcome -> unknowns.add(outcome + " (--variations)"));
            var assumptions = new ArrayList<>(PlanAssumptions.of(loaded, change.scenario(), options.loads()));
            assumptions.addAll(forecast.diskAssumptions(loaded));
            var measured = options.measuredLoad(change.scenario());
            printer = new PlanPrinter(
                    forecast,
                    loaded,
                    measured,
                    assumptions,
                    unknowns,
                    search.map(Search::counts),
                    runner.report(),
                    shell.terminal());
            runner.finish(printer.summary(), loaded.readerWarnings());
        }

        files.maybeWriteScenario(shell, forecast.change().scenario());
        printer.print(shell, options.format());
        return switch (printer.summary().outcome()) {
            case PASSED -> ExitCode.OK;
            case UNDECIDED -> ExitCode.UNDECIDED;
            case FAILED -> ExitCode.FAILED;
        };
    }

    /** Turns the failed requests for which a search has rejected a change from a risk into a failure. */
    private static Forecast asRejected(Forecast forecast) {
        return firstFailure(forecast)
                .filter(any -> forecast.verdict().works())
                .map(reason ->
                        new Rehearsal.Failure(PlanVerdict.WILL_FAIL, "--count max allows no failed requests", reason))
                .map(failure -> forecast.withFindings(List.of(failure), forecast.doubts(), forecast.warnings()))
                .orElse(forecast);
    }

    private Forecast forecast(Change change, LoadedRing loaded, Forecast.Scope scope, PlanRunner runner) {
        FreeSpace freeSpace = options.freeSpace();
        Scenario sized = freeSpace.applyTo(change.scenario(), loaded);
        var forecast = Forecast.of(change.withScenario(sized), loaded, scope, runner);
        if (forecast.verdict().works() && loaded.disks().values().stream().anyMatch(DiskSpace::isAmbiguous)) {
            Scenario smaller = freeSpace.applyLowestTo(change.scenario(), loaded);
            if (!smaller.model().disk().equals(sized.model().disk())) {
                forecast = forecast.withSmallerDisks(change.withScenario(smaller), loaded, runner);
            }
        }
        return options.measuredLoad(change.scenario()).applyTo(forecast);
    }

    /** Tries the changes, which are ordered by their number of nodes, and prints which numbers work. */
    private Search searchLargestThatWorks(List<Change> changes, LoadedRing loaded) {
        Optional<Change> largest = Optional.empty();
        var trials = new ArrayList<Boundary.Trial>();
        List<Step> simulatedSteps = List.of();
        Optional<String> failure = Optional.empty();
        try (var runner = new PlanRunner(shell, options.progress().style(shell.terminal()), Optional.empty())) {
            for (int count = 1; count <= changes.size(); count++) {
                var change = changes.get(count - 1);
                // If the last simulated change may fail, so may a change that begins with the same steps.
                if (failure.isPresent()
                        && Collections.indexOfSubList(change.scenario().timeline(), simulatedSteps) == 0) {
                    continue;
                }
                simulatedSteps = change.scenario().timeline();
                var forecast = forecast(change, loaded, Forecast.Scope.CLEANUPS, runner);
                failure = firstFailure(forecast);
                boolean isUndecided = forecast.verdict() == PlanVerdict.DEPENDS;
                trials.add(new Boundary.Trial(Integer.toString(count), failure, isUndecided));
                if (failure.isEmpty()) {
                    largest = Optional.of(change);
                }
            }
        }
        var stream = options.format() == Format.TEXT ? shell.out() : shell.err();
        var search = new Search(largest, Boundary.of("count", trials));
        stream.print(search.counts() + "\n\n");
        return search;
    }

    /**
     * Returns why a candidate of a search may not work, or empty if it works. Failed client requests, which are only a
     * warning in a plan, count as a failure here.
     */
    private static Optional<String> firstFailure(Forecast forecast) {
        if (!forecast.verdict().works()) {
            return forecast.reason();
        }
        return forecast.warnings().stream()
                .filter(warning -> warning.kind() == WarningKind.FAILED_REQUESTS)
                .findFirst()
                .map(Warning::message);
    }
}
