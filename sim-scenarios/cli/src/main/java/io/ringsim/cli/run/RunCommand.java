package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.input.BadInput;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Units;
import io.ringsim.report.RunFolder;
import io.ringsim.runtime.SeedRange;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.file.ScenarioLock;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sweep.SweepResult;
import io.ringsim.sweep.TrialExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code run} command. */
@Command(
        name = "run",
        description = "Runs scenarios in virtual time and reports whether they pass or fail.",
        footer = {
            "",
            "Each run writes its events, metrics, result and HTML report to the folder OUT/NAME/SEED. Ctrl-C stops"
                    + " a run early and saves the partial results.",
            "",
            "With --seeds, seeds that fail in the same way are grouped, and a run folder is written for the first seed of a group."
                    + " --stop-at-first finds the smallest failing seed, regardless of --jobs.",
            "",
            "An operation that fails, is refused or leaves data missing fails the run, unless the scenario expects that outcome:",
            "  expect: [{ operation: decommission n1, outcome: failed }]",
            "",
            "Exit codes:",
            "  0    passed: the scenario completed and all checks passed",
            "  1    failed: an operation, an invariant or an expectation failed, or an expectation timed out",
            "  2    a scenario or an argument is invalid; nothing was run",
            "  3    undecided: the limit on virtual time or events was reached before anything failed",
            "  130  interrupted",
            "",
            "Examples:",
            "  ringsim run bootstrap",
            "  ringsim run cassandra-pitfalls",
            "  ringsim run scenario.yaml --seed 7 --set model.ring_delay=10s",
            "  ringsim run bootstrap-under-faults --seeds 1..200 --stop-at-first",
            "  ringsim run chaos --seeds 1..10000 --listen 10.0.0.1:25600 --secret-file secret",
            "  ringsim run scenario.yaml --dry-run"
        })
public final class RunCommand implements Callable<Integer> {
    private static final long SEEDS_MAX = 1_000_000;

    private static final String LOG = "ringsim.log";

    private final Shell shell;

    @Parameters(arity = "1..*", paramLabel = "FILE|SUITE", description = "Scenario files, or names from suite list.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--seed", paramLabel = "N", description = "The random seed (default: the scenario's seed, or 42).")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            description = "Runs a sweep: one run for each seed from A to B, inclusive.")
    private String seeds = "";

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "The number of seeds that a sweep runs in parallel (default: one per core).")
    private int jobs;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description =
                    "Accepts workers for the sweep at this address (ringsim node --worker HOST:PORT). Requires a shared secret.")
    private String listen = "";

    @Option(names = "--secret-file", paramLabel = "FILE", description = SweepWorkers.SECRET_FILE)
    private String secretFile = "";

    @Option(names = "--stop-at-first", description = "Stops the sweep at the first failing seed.")
    private boolean stopsAtFirst;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides a scenario value, for example model.ring_delay=10s or timeline.0.at=1m.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--until", paramLabel = "TIME", description = "Stops the run at this virtual time.")
    private String until = "";

    @Option(
            names = "--dry-run",
            description =
                    "Shows the ring, the timeline and the data that would be streamed, without running or writing anything.")
    private boolean dryRun;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The parent directory of the run folders (default: out).")
    private String out = "out";

    @Option(
            names = "--progress",
            paramLabel = "STYLE",
            description = "The progress display: auto, bar, plain or none (default: auto).")
    private String progress = "auto";

    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Prints every check and tolerated anomaly of a run, or why a sweep skipped checks. JSON always includes them.")
    private boolean isVerbose;

    @Mixin
    private OutputOptions output = new OutputOptions();

    RunCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (System.getProperty(LOG) == null) {
            System.setProperty(LOG, "OFF"); // the run's events already record the faults that nodes log
        }
        List<Scenario> scenarios = scenarios();
        ProgressStyle style = ProgressStyle.of(progress, shell.terminal());
        if (!seeds.isEmpty() && seed.isPresent()) {
            throw BadInput.in("--seeds", "--seed and --seeds cannot be combined", "omit one of them");
        }
        Optional<SeedRange> range = seeds.isEmpty()
                ? Optional.empty()
                : Optional.of(Arguments.read("--seeds", seeds, RunCommand::seedRange));
        if (jobs < 0 || (jobs > 0 && range.isEmpty())) {
            throw BadInput.in(
                    "--jobs",
                    jobs < 0 ? "'" + jobs + "' is not a valid number of jobs" : "this option requires --seeds",
                    "use for example --seeds 1..200 --jobs 4");
        }
        if (stopsAtFirst && range.isEmpty()) {
            throw BadInput.in(
                    "--stop-at-first",
                    "this option requires --seeds",
                    "use for example --seeds 1..200 --stop-at-first");
        }
        if (!listen.isEmpty() && range.isEmpty()) {
            throw BadInput.in(
                    "--listen", "this option requires --seeds", "use for example --seeds 1..10000 --listen " + listen);
        }
        if (!secretFile.isEmpty() && listen.isEmpty()) {
            throw BadInput.in("--secret-file", "this option requires --listen", "add --listen HOST:PORT, or omit it");
        }
        if (dryRun) {
            scenarios.forEach(
                    scenario -> new DryRun(shell, output.format()).print(scenario, seed.orElse(scenario.seed())));
            return ExitCode.OK;
        }
        try (var interrupt = Interrupt.watch()) {
            var printer = new RunPrinter(shell, output.format(), isVerbose, Path.of(out));
            var results = new ArrayList<RunResult>();
            if (range.isPresent()) {
                var sweeps = sweeps(scenarios, range.get(), style, interrupt);
                printer.printSweeps(sweeps);
                sweeps.forEach(sweep -> results.addAll(sweep.runs()));
            } else {
                for (Scenario scenario : scenarios) {
                    if (!interrupt.isRequested()) {
                        results.add(runSingle(scenario, style, interrupt));
                    }
                }
                printer.print(results);
            }
            return interrupt.isRequested() ? ExitCode.INTERRUPTED : exitCode(results);
        }
    }

    /** Reads all scenarios. Errors in any of them are reported together. */
    private List<Scenario> scenarios() {
        var all = new Problems();
        var scenarios = new ArrayList<Scenario>();
        Optional<Duration> end =
                until.isEmpty() ? Optional.empty() : Optional.of(Arguments.read("--until", until, RunCommand::endTime));
        for (String name :
                names.stream().flatMap(any -> Suites.members(any).stream()).toList()) {
            var problems = new Problems();
            try {
                Scenario scenario = ScenarioFiles.read(name, settings, problems, shell);
                if (!dryRun) {
                    scenario.requireActivity(name);
                }
                scenarios.add(end.map(endTime -> endingAt(scenario, endTime)).orElse(scenario));
            } catch (BadInput bad) {
                for (Problem problem : bad.problems()) {
                    all.add(problem);
                }
            }
            shell.warn(problems.warnings());
        }
        all.throwIfAny();
        return scenarios;
    }

    private static Duration endTime(String text) {
        Duration endTime = Units.time(text);
        if (endTime.isZero()) {
            throw new MalformedText("the time must be greater than zero", "use for example --until 1h");
        }
        return endTime;
    }

    private static Scenario endingAt(Scenario scenario, Duration end) {
        return scenario.with(new Limits(end, scenario.limits().events()));
    }

    private RunResult runSingle(Scenario written, ProgressStyle style, Interrupt interrupt) {
        long chosen = seed.orElse(written.seed());
        Scenario scenario = written.withProfileFor(chosen);
        shell.printErr(scenario.name() + ": seed " + chosen + ", profile " + scenario.profile() + ", membership "
                + scenario.membership());
        try (var folder = RunFolder.open(Path.of(out), scenario.name(), chosen, ScenarioLock.text(scenario, chosen));
                var logs = new HostLogCollector(folder);
                var line = new ProgressLine(shell, style, scenario, interrupt)) {
            RunResult result =
                    shell.runner().get().run(scenario, chosen, new CompositeRunListener(List.of(folder, logs, line)));
            line.clear();
            KeyExplanations.save(shell, scenario, result, folder, interrupt::isRequested);
            folder.finish(result);
            return result;
        }
    }

    private List<SweepResult> sweeps(
            List<Scenario> scenarios, SeedRange range, ProgressStyle style, Interrupt interrupt) {
        var worlds = new TrialExecutor(shell.runner(), jobs, interrupt::isRequested);
        if (listen.isEmpty()) {
            return sweeps(scenarios, range, style, worlds);
        }
        try (var host = SweepWorkers.listen(shell, listen, secretFile)) {
            var sweeps = sweeps(scenarios, range, style, worlds.sharedWith(host::share));
            shell.printErr("workers ran " + Amounts.count(host.resultsOfWorkers(), "seed"));
            return sweeps;
        }
    }

    private List<SweepResult> sweeps(
            List<Scenario> scenarios, SeedRange range, ProgressStyle style, TrialExecutor worlds) {
        var sweeps = new ArrayList<SweepResult>();
        for (Scenario scenario : scenarios) {
            if (!worlds.isInterrupted()) {
                sweeps.add(new ScenarioSweep(shell, style, Path.of(out), worlds, scenario, range).run(stopsAtFirst));
            }
        }
        return sweeps;
    }

    private static int exitCode(List<RunResult> results) {
        if (results.stream().anyMatch(result -> result.outcome() == RunResult.Verdict.FAILED)) {
            return ExitCode.FAILED;
        }
        return results.stream().allMatch(result -> result.outcome() == RunResult.Verdict.PASSED)
                ? ExitCode.OK
                : ExitCode.UNDECIDED;
    }

    private static SeedRange seedRange(String text) {
        Optional<SeedRange> parsed;
        try {
            parsed = SeedRange.parse(text);
        } catch (IllegalArgumentException empty) {
            throw new MalformedText("'" + text + "' is an empty range", "put the smaller seed first");
        }
        var range = parsed.orElseThrow(
                () -> new MalformedText("'" + text + "' is not a range of seeds", "use A..B, for example 1..200"));
        if (range.count() > SEEDS_MAX) {
            throw new MalformedText(
                    "'" + text + "' has more than " + SEEDS_MAX + " seeds", "split it into smaller sweeps");
        }
        return range;
    }
}
