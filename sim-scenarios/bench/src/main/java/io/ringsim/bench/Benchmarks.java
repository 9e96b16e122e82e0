package io.ringsim.bench;

import io.ringsim.bench.cql.CqlBench;
import io.ringsim.bench.cql.EmbeddingBench;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.membership.GossipBench;
import io.ringsim.bench.runtime.RuntimeBench;
import io.ringsim.bench.simulator.PlanBench;
import io.ringsim.bench.simulator.RecordBench;
import io.ringsim.bench.simulator.SweepBench;
import io.ringsim.bench.storage.StorageBench;
import io.ringsim.bench.streaming.SlowReceiverBench;
import io.ringsim.bench.streaming.StreamingBench;
import io.ringsim.cli.BenchCommand;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.input.BadInput;
import io.ringsim.input.Suggestion;
import java.util.List;

/** The registry of all benchmarks. {@code ringsim bench} finds this class with {@link java.util.ServiceLoader}. */
public final class Benchmarks implements BenchCommand.Provider {
    private static final List<Bench> BENCHES = List.of(
            new RuntimeBench(),
            new PlanBench(),
            new StorageBench(),
            new StreamingBench(),
            new GossipBench(),
            new SweepBench(),
            new RecordBench(),
            new CqlBench(),
            new EmbeddingBench());

    @Override
    public void run(BenchCommand.Request request, Shell shell) {
        var bench = bench(request);
        var results = bench.run(line -> shell.err().println(line + " ..."));
        print(bench, results, request.format(), shell);
    }

    private static Bench bench(BenchCommand.Request request) {
        var name = request.name();
        var names = BENCHES.stream().map(Bench::name).toList();
        var bench = BENCHES.stream()
                .filter(any -> any.name().equals(name))
                .findFirst()
                .orElseThrow(() -> BadInput.in("NAME", "unknown benchmark " + name, Suggestion.remedy(name, names)));
        if (request.slowReceiver()) {
            return slowReceiver(bench, request.full());
        }
        return request.full()
                ? bench.full()
                        .orElseThrow(() -> BadInput.in("--full", name + " has no additional cases", "omit the option"))
                : bench;
    }

    private static Bench slowReceiver(Bench bench, boolean full) {
        if (full || !(bench instanceof StreamingBench)) {
            throw BadInput.in(
                    "--slow-receiver",
                    "applies only to the streaming benchmark, and not together with --full",
                    "run bench streaming --slow-receiver");
        }
        return new SlowReceiverBench();
    }

    private static void print(Bench bench, List<BenchResult> results, Format format, Shell shell) {
        switch (format) {
            case TEXT -> shell.out().print(BenchTable.text(results));
            case CSV -> shell.out().print(BenchTable.csv(results));
            case JSON, NDJSON -> shell.out().print(BenchTable.json(bench, results, format));
        }
    }
}
