import com.sun.management.OperatingSystemMXBean;
import io.ringsim.cli.terminal.LauncherAgent;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.probe.Planted;
import io.ringsim.probe.Probe;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures how soon the seeds of a suite find each planted bug, in one warm JVM. The script {@code run} starts it. */
@Command(name = "run")
public final class PlantedBugs implements Callable<Integer> {
    private static final String NO_BUG = "";
    private static final List<Probe> REPLANNED =
            List.of(Probe.WRITE_REPLANNED, Probe.READ_EPOCH_STALE, Probe.PAXOS_REPLANNED);

    /** One run of a seed. A run that throws an exception has failed, and has no trace hash. */
    private record Trial(long seed, Verdict verdict, String reason, String hash, boolean hasReplanned, double cpu) {
        static Trial of(RunResult run, double cpu) {
            boolean hasReplanned = REPLANNED.stream().map(Probe::toString).anyMatch(run.probes()::containsKey);
            return new Trial(run.seed(), run.outcome(), run.summary(), run.traceHash(), hasReplanned, cpu);
        }
    }

    @Parameters
    private List<String> bugs = new ArrayList<>();

    @Option(names = "--suite")
    private String suite = "chaos";

    @Option(names = "--set")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--first-seed")
    private long firstSeed = 1;

    @Option(names = "--cpu")
    private double budget = 60;

    @Option(names = "--warm-up")
    private double warmUp = 120;

    private Scenario scenario;
    private boolean hasProductBug;

    public static void main(String[] arguments) {
        System.getProperties().putIfAbsent("ringsim.log", "OFF");
        System.exit(new CommandLine(new PlantedBugs()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            scenario = LauncherAgent.installFor(read());
        } catch (BadInputException bad) {
            System.err.println(bad.getMessage());
            return 2;
        }
        var reference = warmUp();
        print("%n%-14s %-7s %6s %6s %8s %8s  %s", "bug", "result", "CPU-s", "seeds", "reached", "seed", "reason");
        int found = 0;
        for (var bug : bugs) {
            found += search(bug) ? 1 : 0;
            if (!run(NO_BUG, reference.seed()).hash().equals(reference.hash())) {
                print("Seed %d has another trace after %s, so static state leaks between runs.", reference.seed(), bug);
                return 2;
            }
        }
        print("%n%d of %d found.", found, bugs.size());
        return hasProductBug ? 1 : 0;
    }

    private Scenario read() throws IOException {
        try (var builtIn = RingRunner.class.getResourceAsStream("/suites/" + suite + ".yaml")) {
            var file = Path.of(suite).toAbsolutePath();
            var source = builtIn == null || Files.isRegularFile(file)
                    ? Source.read(file)
                    : Source.fromBytes(suite + ".yaml", builtIn.readAllBytes());
            return ScenarioReader.read(source, file.getParent(), settings, new Problems());
        }
    }

    /** Runs seeds without a bug, and prints their statistics. Returns the fastest of them. */
    private Trial warmUp() throws InterruptedException {
        var trials = new ArrayList<Trial>();
        double cpu = 0;
        double warmCpu = 0;
        int warmSeeds = 0;
        do {
            var trial = run(NO_BUG, firstSeed + trials.size());
            trials.add(trial);
            requirePassed(trial);
            cpu += trial.cpu();
            if (cpu >= warmUp / 2) { // the JVM compiles during the first half
                warmCpu += trial.cpu();
                warmSeeds++;
            }
        } while (cpu < warmUp);
        long replanned = trials.stream().filter(Trial::hasReplanned).count();
        print("Warm-up: %d seeds of %s in %.1f CPU-s.", trials.size(), suite, cpu);
        print("Seeds per CPU-hour in a warm JVM: %.0f (the last %d seeds).", 3600 * warmSeeds / warmCpu, warmSeeds);
        print("Seeds that replan a request: %d (%.0f%%).", replanned, 100.0 * replanned / trials.size());
        return trials.stream()
                .min((one, other) -> Double.compare(one.cpu(), other.cpu()))
                .orElseThrow();
    }

    /** Runs seeds with a bug until one fails because of the bug, or the budget is spent. Returns whether one has failed. */
    private boolean search(String bug) throws InterruptedException {
        var row = "%-14s %-7s %6.1f %6d %8d %8s  %s";
        double cpu = 0;
        int seeds = 0;
        int reached = 0;
        var undecided = new ArrayList<Long>();
        while (cpu < budget) {
            var trial = run(bug, firstSeed + seeds++);
            cpu += trial.cpu();
            reached += Planted.wasReached() ? 1 : 0;
            if (trial.verdict() == Verdict.UNDECIDED) {
                undecided.add(trial.seed());
            } else if (trial.verdict() == Verdict.FAILED && requirePassed(run(NO_BUG, trial.seed()))) {
                print(row, bug, "found", cpu, seeds, reached, trial.seed(), trial.reason());
                return true;
            }
        }
        print(row, bug, "missed", cpu, seeds, reached, "-", undecided.isEmpty() ? "" : "undecided seeds: " + undecided);
        return false;
    }

    /** Reports a run without a planted bug that has not passed. Returns whether it has passed. */
    private boolean requirePassed(Trial trial) {
        if (trial.verdict() != Verdict.PASSED) {
            hasProductBug = true;
            print("Product bug: seed %d does not pass with all switches off: %s", trial.seed(), trial.reason());
        }
        return trial.verdict() == Verdict.PASSED;
    }

    /** Uses a new thread, because a run that throws an exception leaves its simulation attached to the thread. */
    private Trial run(String bug, long seed) throws InterruptedException {
        Planted.select(bug);
        double began = cpuSeconds();
        var task = new FutureTask<>(() -> new RingRunner().run(scenario, seed, RunListener.SILENT));
        new Thread(task, "seed-" + seed).start();
        try {
            var result = task.get();
            return Trial.of(result, cpuSeconds() - began);
        } catch (ExecutionException thrown) {
            var cause = thrown.getCause();
            var place = Stream.of(cause.getStackTrace()).findFirst().map(frame -> " at " + frame);
            return new Trial(seed, Verdict.FAILED, cause + place.orElse(""), "", false, cpuSeconds() - began);
        }
    }

    /** Returns the CPU time of the process, which includes the compiler and the garbage collector. */
    private static double cpuSeconds() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime() / 1e9;
    }

    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
