package io.ringsim.bench;

import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.bench.requests.RequestsBench;
import io.ringsim.bench.runtime.RuntimeBench;
import io.ringsim.bench.simulator.PlanBench;
import io.ringsim.bench.simulator.SweepBench;
import io.ringsim.bench.storage.StorageBench;
import io.ringsim.bench.streaming.StreamingBench;
import io.ringsim.cli.BenchCommand;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The registry of all benchmarks. {@code ringsim bench} finds this class with {@link java.util.ServiceLoader}. */
public final class Benchmarks implements BenchCommand.Provider {
    /**
     * The time budget of the measurements. A benchmark should end within three minutes, which leaves one minute for
     * rounds that overrun the budget, and for the work between and after the measurements.
     */
    private static final Duration TIME_LIMIT = Duration.ofMinutes(2);

    private static final Duration FULL_TIME_LIMIT = Duration.ofDays(1);

    private static List<Bench> benches(TimeBudget budget) {
        return List.of(
                new RuntimeBench(budget),
                new PlanBench(),
                new StorageBench(budget),
                new StreamingBench(budget),
                new SweepBench(budget),
                new RequestsBench());
    }

    @Override
    @RealWorld("limits the real time of a benchmark")
    public void run(BenchCommand.Request request, Shell shell) {
        Consumer<String> progress = line -> shell.err().println(line + " ...");
        var budget = new TimeBudget(request.full() ? FULL_TIME_LIMIT : TIME_LIMIT, progress, System::nanoTime);
        var bench = select(request, benches(budget));
        var results = bench.run(progress);
        BenchTable.of(bench, results).print(shell, request.format());
    }

    private static Bench select(BenchCommand.Request request, List<Bench> benches) {
        var name = request.name();
        var names = benches.stream().map(Bench::name).toList();
        var bench = benches.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        BadInputException.in("NAME", "unknown benchmark " + name, Suggestion.remedy(name, names)));
        return request.full() ? bench.full().orElse(bench) : bench;
    }
}
