package io.ringsim.cli.host;

import io.ringsim.cli.run.ScenarioFiles;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.Ports;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TrustOption;
import io.ringsim.file.ScenarioReader;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.live.LiveRun;
import io.ringsim.live.LiveServer;
import io.ringsim.report.Report;
import io.ringsim.report.RunFolder;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code serve} command. It serves a web page for a running simulation or a stored run, or prints the URL of a
 * deployed host's page.
 */
@Command(
        name = "serve",
        description = "Opens a playground in your browser: add and remove nodes, inject faults and send requests.",
        footer = {
            "",
            "The page is served on the loopback address only. Press Ctrl-C to stop.",
            "",
            "Examples:",
            "  ringsim serve",
            "  ringsim serve bootstrap",
            "  ringsim serve examples/internals/join.yaml --speed 1",
            "  ringsim serve out/latest",
            "  ringsim serve 127.0.0.1:7180"
        })
@RealWorld("blocks until the user stops the server")
public final class ServeCommand implements Callable<Integer> {
    private static final Pattern HOST_ADDRESS = Pattern.compile("(https://)?[^/]+:\\d+");

    static final String SMALL_RING = """
            ringsim: 1
            name: playground
            description: A small ring with three replicas of each row.
            ring:
              datacenters:
                dc1: { racks: [r1, r2], nodes: 4, num_tokens: 8 }
            keyspaces:
              shop:
                replication: { class: NetworkTopologyStrategy, dc1: 3 }
                tables: { users: { rows: 200, row: 1KiB } }
            model: { token_allocator: random } # the default allocator rejects two racks for three replicas
            """;

    private final Shell shell;

    @Parameters(
            arity = "0..1",
            paramLabel = "SCENARIO|RUN|HOST:PORT",
            description =
                    "A scenario file, a name from suite list, a run folder, or the admin address of a host (default:"
                            + " a ring of four nodes with rows).")
    private String target = "";

    @Option(names = "--seed", paramLabel = "N", description = "The random seed (default: 42).")
    private Optional<Long> seed = Optional.empty();

    @Option(names = "--port", paramLabel = "N", description = "The HTTP port of the page (default: any free port).")
    private int port;

    @Option(
            names = "--speed",
            paramLabel = "N",
            description = "Virtual seconds per real second: 1, 10, 60, 600 or 3600 (default: 10).")
    private int speed = 10;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides a scenario value, for example model.ring_delay=10s.")
    private List<String> settings = new ArrayList<>();

    @Mixin
    private TrustOption trust = new TrustOption();

    ServeCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (HOST_ADDRESS.matcher(target).matches()) {
            shell.printErr("Open " + trust.client(target).page()
                    + " in a browser. The host serves this page, which is read-only.");
            return ExitCode.OK;
        }
        trust.checkAbsent();
        Ports.requireFree("--port", "127.0.0.1", port);

        if (isRunFolder()) {
            String page = Report.render(RunFolder.read(Path.of(target)), "html");
            serve(() -> page, Optional.empty(), () -> {});
        } else {
            serveSimulation();
        }
        return ExitCode.INTERRUPTED;
    }

    private boolean isRunFolder() {
        var path = Path.of(target);
        return !target.isEmpty() && (Files.isDirectory(path) || path.endsWith("latest"));
    }

    private void serveSimulation() {
        var problems = new Problems();
        Scenario scenario = target.isEmpty()
                ? ScenarioReader.read(Source.of("playground", SMALL_RING), Path.of("."), settings, problems)
                : ScenarioFiles.read(target, settings, problems, shell);
        shell.warn(problems.warnings());

        long runSeed = seed.orElse(scenario.seed());
        var run = new LiveRun(scenario, runSeed, Math.max(1, speed));
        serve(run::page, Optional.of(run), () -> simulate(run, scenario.name() + ", seed " + runSeed));
    }

    private void simulate(LiveRun run, String title) {
        run.simulate(
                shell.runner().get(),
                result -> shell.printErr(title + ": " + result.outcome().name().toLowerCase(Locale.ROOT)
                        + "; the report is on the page"));
    }

    /**
     * Serves the page, runs the simulation on the calling thread, and blocks until the user presses Ctrl-C.
     *
     * @param run the simulation that the page controls, or empty for the static page of a stored run
     */
    private void serve(Supplier<String> page, Optional<LiveRun> run, Runnable simulation) {
        LoggerFactory.getILoggerFactory(); // SLF4J warns when a thread logs while another one initializes it
        var stopRequested = new CountDownLatch(1);
        try (var interrupt = Interrupt.watch();
                var server = LiveServer.start(port, page, run)) {
            interrupt.onInterrupt(() -> {
                run.ifPresent(LiveRun::stop);
                stopRequested.countDown();
            });
            shell.printErr("Open " + server.address() + " in a browser" + (run.isPresent() ? " and press Start" : "")
                    + "; press Ctrl-C to stop.");
            simulation.run();
            stopRequested.await();
        } catch (IOException bindFailure) {
            throw new UncheckedIOException("port " + port + ": " + bindFailure.getMessage(), bindFailure);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
