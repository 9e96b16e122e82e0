package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.explain.KeyHistory;
import io.ringsim.file.ScenarioLock;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.input.BadInputException;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.TimeSeries;
import io.ringsim.node.Node;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.spi.StartupLog;
import io.ringsim.workload.Edn;
import io.ringsim.workload.History;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The output folder of one run, {@code BASE/NAME/SEED/} or {@code BASE/NAME/VARIANT/SEED/}. The events and the log are written during the run, and all
 * other files at its end. {@code BASE/latest} points to the most recently opened folder.
 *
 * <p>An "undecided" verdict is written first, so a run that was killed is never mistaken for a run that passed.
 *
 * <p>Pass the folder to the runner as a listener, call {@link #finish} with the result, and always close it. I/O errors
 * are thrown as {@link RunFolderException}, and a file that is not text as {@link io.ringsim.input.BadInputException}.
 */
public final class RunFolder implements RunListener, AutoCloseable {
    static final String VERDICT = "verdict.json";
    static final String EVENTS = "events.ndjson";
    static final String LOCK = "scenario.lock.yaml";
    static final String LOG = "log.txt";
    static final String STREAMS = "streams.csv";
    static final String NODES = "nodes.csv";
    static final String METRICS = "metrics.csv";
    static final String DISKS = "disks.csv";
    static final String JUNIT = "junit.xml";
    static final String REPORT = "report.html";
    /** The history of client requests, written only if the run has clients. */
    static final String HISTORY = "history.edn";
    /** The history of the offending key, written only if a data check has failed. */
    static final String EXPLANATION = "explain.json";

    /** The lines of {@link #LOG} merged with the logs of the hosts, written only if the run has hosts. */
    static final String HOSTS_LOG = "hosts.log";

    /** The {@link Checkpoints}, written only if the run has reached one. */
    static final String CHECKPOINTS = "checkpoints.json";

    /** The files that the folder of every finished run contains. */
    static final List<String> FILES =
            List.of(REPORT, VERDICT, LOG, METRICS, DISKS, STREAMS, NODES, JUNIT, EVENTS, LOCK);

    private static final String INTERRUPTED = "the run was interrupted before it ended";

    /**
     * The number of calls of {@link #onProgress} per flush. There are hundreds of calls per second, which is too many to
     * write to the disk each time.
     */
    private static final int PROGRESS_CALLS_PER_FLUSH = 16;

    private final Path folder;
    private final String scenario;
    private final long seed;
    private final BufferedWriter events;
    private final BufferedWriter log;
    private final RunRecord record = new RunRecord();
    private final SortedMap<Duration, List<String>> hostsLogLinesByTime = new TreeMap<>();
    private Optional<KeyHistory> keyHistory = Optional.empty();
    private final LogLines logLines = new LogLines(this::log);
    private final SortedMap<Long, String> checkpointHashes = new TreeMap<>();
    private long startupSteps;
    private boolean writesHostsLog;
    private Duration lastEventAt = Duration.ZERO;
    private int progressCallCount;
    private boolean isFinished;

    private RunFolder(Path folder, String scenario, long seed, BufferedWriter events, BufferedWriter log) {
        this.folder = folder;
        this.scenario = scenario;
        this.seed = seed;
        this.events = events;
        this.log = log;
    }

    /**
     * Creates the folder, or deletes the files of an earlier run from it, and points {@code latest} to it.
     *
     * @param base the parent directory of all runs, usually {@code out}
     * @param scenario the scenario name; characters that are not allowed in a file name become underscores
     * @param lock the resolved scenario, as YAML; a run replaces it when it has allocated the tokens
     */
    public static RunFolder open(Path base, String scenario, long seed, String lock) {
        return open(
                base,
                base.resolve(FolderFiles.toDirectoryName(scenario)).resolve(Long.toString(seed)),
                scenario,
                seed,
                lock);
    }

    /** Like {@link #open(Path, String, long, String)}, but the caller chooses the folder below {@code base}. */
    public static RunFolder open(Path base, Path folder, String scenario, long seed, String lock) {
        FolderFiles.createOrClear(folder);
        var undecided = RunJson.document(undecidedResult(scenario, seed, Duration.ZERO), /* hasRegressed= */ false);
        FolderFiles.write(folder.resolve(VERDICT), Json.pretty(undecided));
        FolderFiles.write(folder.resolve(LOCK), lock);
        FolderFiles.pointLatest(base, folder);
        var events = FolderFiles.openWriter(folder.resolve(EVENTS));
        var run = new RunFolder(folder, scenario, seed, events, FolderFiles.openWriter(folder.resolve(LOG)));
        run.log("0s ring " + scenario + " seed " + seed);
        return run;
    }

    /** Loads a run from its folder or from the {@code latest} link. */
    public static StoredRun read(Path path) {
        return RunFolderReader.read(path);
    }

    /** Returns whether a folder has a report, and has the same trace hash and lock file as the given run. */
    public static boolean hasReportOf(Path folder, Scenario scenario, RunResult result) {
        try {
            return Files.exists(folder.resolve(REPORT))
                    && Files.readString(folder.resolve(VERDICT)).contains('"' + result.traceHash() + '"')
                    && ScenarioLock.isLockOf(folder.resolve(LOCK), scenario, result.seed());
        } catch (IOException | BadInputException incomplete) {
            return false;
        }
    }

    public Path path() {
        return folder;
    }

    @Override
    public void onAllocated(Scenario generated, ScenarioRing ring) {
        FolderFiles.write(folder.resolve(LOCK), ScenarioLock.text(generated, seed, ring));
    }

    @Override
    public void beforeStart(RingInspector ring) {
        var trace = ring.trace();
        trace.observeCheckpoints(() -> checkpointHashes.put(trace.events(), Checkpoints.hashOf(trace)));
        ring.listen(new RingObserver() {
            @Override
            public void onEvent(Duration now, Node.Event event) {}

            @Override
            public void onStartupStep(StartupLog.Entry entry) {
                startupSteps++;
            }
        });
    }

    @Override
    public void onRing(RingInspector ring) {
        writesHostsLog = ring.membership().writesLogs();
    }

    /** Adds a message that a host logged at the given virtual time to {@code hosts.log}. */
    public void onHostLog(Duration at, String message) {
        maybeAddToHostsLog(at, Amounts.timestamp(at) + " " + message);
    }

    private void maybeAddToHostsLog(Duration at, String line) {
        if (writesHostsLog) {
            hostsLogLinesByTime.computeIfAbsent(at, any -> new ArrayList<>()).add(line);
        }
    }

    @Override
    public void onStart(List<NodeRun> nodes) {
        record.onStart(nodes);
        nodes.forEach(node -> append(events, EventJson.toLine(Duration.ZERO, EventJson.AT_START, node)));
    }

    @Override
    public void onEvent(RunEvent event) {
        lastEventAt = event.at();
        record.onEvent(event);
        append(events, EventJson.toLine(event));
        logLines.add(event);
        if (writesHostsLog && LogLine.isLogged(event)) {
            maybeAddToHostsLog(lastEventAt, LogLine.of(event));
        }
    }

    @Override
    public void onAmended(Scenario amendedScenario) {
        FolderFiles.write(folder.resolve(LOCK), ScenarioLock.text(amendedScenario, seed));
    }

    @Override
    public void onHistory(List<History> clients) {
        FolderFiles.write(
                folder.resolve(HISTORY),
                Edn.formatLines(clients).map(line -> (line + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void onMeasurements(Measurements measurements) {
        record.onSeries(TimeSeries.of(measurements));
    }

    /** Flushes the events and the log periodically. Always returns true, so the run continues. */
    @Override
    public boolean onProgress(Progress progress) {
        boolean isFlushDue = progressCallCount % PROGRESS_CALLS_PER_FLUSH == 0;
        progressCallCount++;
        if (!isFlushDue) {
            return true;
        }
        try {
            events.flush();
            log.flush();
        } catch (IOException cause) {
            throw RunFolderException.of(folder, cause);
        }
        return true;
    }

    /** Records the values of the keys that an experiment has varied. Call this before {@link #finish}. */
    public void saveVariant(Map<String, String> values) {
        record.onVariant(values);
    }

    /** Saves the history of the offending key. Call this before {@link #finish}, so that the report shows it. */
    public void saveKeyHistory(KeyHistory history) {
        keyHistory = Optional.of(history);
        FolderFiles.write(folder.resolve(EXPLANATION), Json.pretty(history));
    }

    /** Completes the logs, then writes the CSV files, the reports and the verdict. Later calls have no effect. */
    public void finish(RunResult result) {
        finish(result, /* plan= */ Optional.empty());
    }

    /** Like {@link #finish(RunResult)}, but the verdict of a plan replaces that of its simulation in all files. */
    public void finish(RunResult simulated, Optional<PlanSummary> plan) {
        if (isFinished) {
            return;
        }
        isFinished = true;
        var result = plan.map(summary -> summary.applyTo(simulated)).orElse(simulated);
        var run = record.toStoredRun(result, folder, plan);
        result.nodes().forEach(node -> append(events, EventJson.toLine(result.virtualTime(), EventJson.AT_END, node)));
        logLines.flush();
        log(LogLine.formatVerdict(result));
        closeStreams();

        if (writesHostsLog) {
            maybeAddToHostsLog(result.virtualTime(), LogLine.formatVerdict(result));
            var merged = hostsLogLinesByTime.values().stream().flatMap(List::stream);
            FolderFiles.write(folder.resolve(HOSTS_LOG), merged.collect(Collectors.joining("\n", "", "\n")));
        }
        if (!checkpointHashes.isEmpty()) {
            var checkpoints = new Checkpoints(result.traceHash(), startupSteps, checkpointHashes);
            FolderFiles.write(folder.resolve(CHECKPOINTS), Json.pretty(checkpoints));
        }
        writeReports(run);
        // The verdict comes last, so that the run stays undecided if the process is killed before this point.
        FolderFiles.write(folder.resolve(VERDICT), Json.pretty(RunJson.document(run)));
    }

    private void writeReports(StoredRun run) {
        FolderFiles.write(folder.resolve(METRICS), SeriesCsv.write(run.series()));
        FolderFiles.write(
                folder.resolve(DISKS), SeriesCsv.writeDisks(run.series().disks()));
        FolderFiles.write(folder.resolve(STREAMS), StreamTable.csv(run.result()));
        FolderFiles.write(folder.resolve(NODES), NodeTable.csv(run));
        FolderFiles.write(folder.resolve(JUNIT), JunitXml.of(run));
        FolderFiles.write(folder.resolve(REPORT), HtmlReport.renderForFolder(run, keyHistory));
    }

    /** Finishes the run as undecided, unless {@link #finish} has been called. */
    @Override
    public void close() {
        finish(undecidedResult(scenario, seed, lastEventAt));
    }

    private static RunResult undecidedResult(String scenario, long seed, Duration lastEventAt) {
        return RunResult.undecided(scenario, seed, INTERRUPTED, lastEventAt, List.of());
    }

    private void log(String line) {
        append(log, line);
    }

    private void append(BufferedWriter file, String line) {
        try {
            file.write(line);
            file.write('\n');
        } catch (IOException cause) {
            throw RunFolderException.of(folder, cause);
        }
    }

    private void closeStreams() {
        try (log) {
            events.close();
        } catch (IOException cause) {
            throw RunFolderException.of(folder, cause);
        }
    }
}
