package io.ringsim.cli;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Shell;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code bench} command, which runs a benchmark on the user's machine. */
@Command(
        name = "bench",
        description =
                "Runs a benchmark on this machine and shows each result next to its baseline, limit or target. Needs a checkout of the sources.",
        footer = {
            "",
            "Baselines and limits are measured in the same run. Rings of 10,000 nodes are measured only with --full."
                    + " The benchmarks and their RocksDB baseline are"
                    + " not in ringsim.jar; they need a checkout of the sources, where ./ringsim builds them on first use. Benchmarks that write files report the best of several rounds,"
                    + " and the others report the median. JSON output has the worst, the median and the best round.",
            "",
            "A benchmark ends within about three minutes: it runs every case, with fewer rounds if necessary, and says so."
                    + " The exception is requests, which takes five minutes with its baseline: the Cassandra server that"
                    + " sim-scenarios/recorder has built, on the JDK 17 in CASSANDRA_JAVA_HOME.",
            "",
            "RINGSIM_JAVA_OPTS=-Dringsim.bench.quick=true runs a short smoke test of each benchmark;"
                    + " its results are not meaningful.",
            "",
            "Examples:",
            "  ringsim bench runtime",
            "  ringsim bench plan --format json",
            "  ringsim bench streaming --full"
        })
public final class BenchCommand implements Callable<Integer> {
    static final String UNAVAILABLE =
            "the benchmarks are not in the release archive or ringsim.jar; run ./ringsim bench in a checkout of the sources";

    /** The service that runs benchmarks. The module {@code ringsim-bench} provides it. */
    public interface Provider {
        /** Runs the requested benchmark and prints its results. Blocks until it ends. */
        void run(Request request, Shell shell);
    }

    /** The arguments of the command. */
    public record Request(String name, boolean full, Format format) {}

    private final Shell shell;

    @Option(
            names = "--full",
            description =
                    "Runs all rounds without a time limit, and adds the cases with 10,000 nodes or one cold caller.")
    private boolean full;

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Parameters(
            paramLabel = "NAME",
            description = "The benchmark: runtime, plan, storage, streaming, sweep or requests.")
    private String name = "";

    BenchCommand(Shell shell) {
        this.shell = shell;
    }

    /** Returns whether the benchmarks are on the class path, or the launcher of a checkout can build them. */
    static boolean isAvailable() {
        return Boolean.getBoolean("ringsim.checkout")
                || ServiceLoader.load(Provider.class).stream().findAny().isPresent();
    }

    @Override
    public Integer call() {
        var provider = ServiceLoader.load(Provider.class).findFirst();
        if (provider.isEmpty()) {
            shell.printErr("ringsim bench: " + UNAVAILABLE);
            return ExitCode.ENVIRONMENT;
        }
        provider.get().run(new Request(name, full, output.format()), shell);
        return ExitCode.OK;
    }
}
