package io.ringsim.cli.plan;

import io.ringsim.balance.Availability;
import io.ringsim.balance.Balance;
import io.ringsim.balance.Topology;
import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.file.Replications;
import io.ringsim.history.DiskUse;
import io.ringsim.history.OperationFacts;
import io.ringsim.history.RunText;
import io.ringsim.host.setting.Profile;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.operation.Alter;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.MeasuredLoad;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.plan.Runbook;
import io.ringsim.report.DataTable;
import io.ringsim.report.PlanSummary;
import io.ringsim.report.PlanSummary.Section;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a plan as text, JSON, NDJSON or CSV. An instance accumulates its text, so it can print only once. */
final class PlanPrinter {
    private static final int MAX_PEER_ROWS = 20;
    /** The indentation of a section's text, which is the width of the column of section titles. */
    private static final String INDENT = " ".repeat(14);

    private final Forecast forecast;
    private final LoadedRing ring;
    private final PlanSummary summary;
    private final Optional<Path> report;
    private final Profile profile;
    private final Terminal terminal;
    private final StringBuilder text = new StringBuilder();

    PlanPrinter(
            Forecast forecast,
            LoadedRing ring,
            MeasuredLoad measured,
            List<String> assumptions,
            List<String> unknowns,
            Optional<String> search,
            Optional<Path> report,
            Terminal terminal) {
        this.report = report;
        this.terminal = terminal;
        this.forecast = forecast;
        this.ring = ring;
        this.profile = forecast.change().scenario().profile();
        var utilization = new ArrayList<String>();
        forecast.likely().result().load().ifPresent(load -> {
            utilization.add(load.describe() + ".");
            measured.scaledBy(load).forEach(peak -> utilization.add(peak.text()));
        });
        var doubts = forecast.openDoubts().stream().map(Forecast.Doubt::reason);
        this.summary = new PlanSummary(
                forecast.verdict().toString(),
                forecast.verdict().outcome(),
                headline("; ") + search.map(counts -> "; " + counts).orElse(""),
                Stream.concat(forecast.failures().stream().map(Object::toString), doubts)
                        .toList(),
                decidingInputs(),
                forecast.warnings().stream().map(Object::toString).toList(),
                utilization,
                measured.replacesSimulated(forecast.change().scenario()),
                table(/* hasVerdicts= */ true).map(TextTable::toColumns).orElse(List.of()),
                forecast.verdict().mayWork() ? describeDuration() : List.of(),
                describeEffects(),
                ring.warnings(),
                assumptions,
                unknowns,
                forecast.notes(),
                Runbook.of(forecast, ring));
    }

    PlanSummary summary() {
        return summary;
    }

    void print(Shell shell, Format format) {
        var notes = Stream.of(
                        summary.assumptions(),
                        ring.fileSummaries(),
                        summary.unknowns().stream()
                                .map(unknown -> "unknown: " + unknown)
                                .toList(),
                        forecast.notes())
                .flatMap(List::stream)
                .toList();
        if (format == Format.CSV) {
            // CSV has no place for the verdict and the warnings.
            String reason = forecast.reason().map(first -> ". " + first).orElse("");
            shell.printErr("Verdict: " + forecast.verdict() + reason);
            summary.toDecide().forEach(input -> shell.printErr("To decide: " + input));
            forecast.warnings().forEach(warning -> shell.printErr("! " + warning));
            summary.inputWarnings().forEach(warning -> shell.printErr("Check: " + warning));
        }
        var table = rangeTable();
        Supplier<PlanJson> document = () -> PlanJson.withRanges(forecast, ring, notes, report);
        new Printout(table, this::formatText, document, () -> ndjsonLines(notes, table.rows())).print(shell, format);
    }

    private List<?> ndjsonLines(List<String> notes, List<Plan.RangePlan> ranges) {
        var head = PlanJson.withoutRanges(forecast, ring, notes, report);
        return Stream.concat(Stream.of(head), ranges.stream()).toList();
    }

    private DataTable<Plan.RangePlan> rangeTable() {
        return DataTable.of(forecast.plans().stream()
                        .flatMap(plan -> plan.ranges().stream())
                        .toList())
                .csv("keyspace", Plan.RangePlan::keyspace)
                .csv("left", row -> row.range().left())
                .csv("right", row -> row.range().right())
                .csv("from", Plan.RangePlan::from)
                .csv("to", Plan.RangePlan::to)
                .csv("bytes", Plan.RangePlan::bytes);
    }

    private String formatText() {
        text.append("Verdict: ").append(paintVerdict(forecast.verdict())).append('\n');
        appendAlerts(summary.reasons());
        appendSection("To decide", summary.toDecide());
        appendAlerts(summary.risks());
        var utilization = summary.utilization();
        if (!utilization.isEmpty()) {
            text.append('\n');
            appendWrapped(utilization.get(0), "  ");
            appendSection("Utilization", utilization.subList(1, utilization.size()));
        }

        text.append('\n').append(terminal.wrap(headline("     "), "      ")).append("\n\n");
        // A narrow terminal omits the verdicts, because the lines above already name the failures and the risks.
        table(/* hasVerdicts= */ true)
                .filter(wide -> terminal.fits(wide.toString()))
                .or(() -> table(/* hasVerdicts= */ false))
                .ifPresent(table -> text.append(terminal.fit(table.toString())).append('\n'));

        summary.details(forecast.likely().result()).forEach(section -> appendSection(section.title(), section.lines()));
        report.ifPresent(path -> appendLine("Report", path.toString()));
        if (!summary.runbook().isEmpty()) {
            text.append("\n" + summary.runbookTitle() + "\n" + summary.runbookText(terminal::wrap));
        }
        return text.toString();
    }

    private boolean isSingleOperation() {
        return forecast.change().kind() == Change.Kind.OPERATION;
    }

    private List<Section> describeEffects() {
        var sections = new ArrayList<Section>();
        if (forecast.verdict().mayWork()) {
            sections.add(new Section("Limit", describeLimit()));
            forecast.samples().ifPresent(samples -> sections.add(new Section("Samples", describeSamples(samples))));
            sections.add(new Section("Cleanup", describeCleanup()));
            sections.add(new Section("Ownership", describeOwnership()));
            if (isSingleOperation()) {
                var disk = forecast.plans().get(0).facts().fullestDisk();
                sections.add(new Section(
                        "Fullest disk", disk.map(Object::toString).stream().toList()));
            }
        }
        if (!forecast.likely().mayExceedKnownDisk()) { // otherwise, a line at the top has the bounds
            var range = forecast.likely().result().fullestDisk().flatMap(this::describePeak);
            sections.add(new Section("Peak range", range.stream().toList()));
        }
        sections.add(new Section("Availability", describeAvailability()));
        sections.add(new Section("Read", ring.fileSummaries()));
        sections.removeIf(section -> section.lines().isEmpty());
        return sections;
    }

    private Optional<String> describePeak(DiskUse disk) {
        boolean isSplitAssumed = ring.unknowns().contains(ImportedCluster.Unknown.TABLE_SIZES);
        return RunText.describeDiskRange(disk)
                .map(range -> range + (isSplitAssumed ? ", with the assumed table sizes" : ""));
    }

    private List<String> decidingInputs() {
        return forecast.openDoubts().stream()
                .flatMap(doubt -> doubt.inputs().stream())
                .distinct()
                .toList();
    }

    private void appendAlerts(List<String> alerts) {
        for (String alert : Forecast.abridge(alerts)) {
            appendWrapped("! " + alert, "  ");
        }
    }

    private String headline(String separator) {
        var plans = forecast.plans();
        String subject = isSingleOperation()
                ? label(plans.get(0))
                : forecast.change().name() + ", " + Amounts.count(plans.size(), "step");
        String keyspaces = forecast.before().userKeyspaces().stream()
                .map(keyspace -> ", " + keyspace.name() + " "
                        + keyspace.replication().name() + " RF " + replicationFactors(keyspace.replication()))
                .collect(Collectors.joining());
        int nodesBefore = forecast.before().ring().nodes().size();
        int nodesAfter = forecast.after().ring().nodes().size();
        return "Plan: " + subject + separator + "ring: " + nodesBefore + " -> " + Amounts.count(nodesAfter, "node")
                + keyspaces;
    }

    private String paintVerdict(PlanVerdict verdict) {
        var color = switch (verdict) {
            case WILL_WORK -> Color.GREEN;
            case WITH_RISKS, DEPENDS -> Color.YELLOW;
            case WILL_FAIL, REFUSED -> Color.RED;
        };
        return terminal.paint(color, verdict.toString());
    }

    private String replicationFactors(ReplicationStrategy replication) {
        return Replications.isPerDatacenter(replication) && ring.datacenters().size() > 1
                ? ring.datacenters().stream()
                        .map(name -> name + "=" + replication.replicationFactor(name))
                        .collect(Collectors.joining(","))
                : String.valueOf(replication.replicationFactor());
    }

    private static String label(Plan plan) {
        var alter = plan.operation().request(Alter.class).orElse(null);
        if (alter != null) {
            return plan.label() + " (RF "
                    + alter.datacenter().map(name -> name + "=").orElse("") + alter.replicas() + ")";
        }
        NodeId node = plan.operation().node();
        boolean wasMember = plan.before().ring().isMember(node);
        if (wasMember == plan.after().ring().isMember(node)) {
            return plan.label();
        }
        var viewWithNode = wasMember ? plan.before() : plan.after();
        return plan.label() + " (" + viewWithNode.ring().location(node) + ")";
    }

    /** Returns the table of the steps or, for a single operation, of its streams if it has any. */
    private Optional<TextTable> table(boolean hasVerdicts) {
        if (!isSingleOperation()) {
            return Optional.of(stepTable(hasVerdicts));
        }
        return Optional.of(forecast.plans().get(0))
                .filter(plan -> !plan.peers().isEmpty())
                .map(PlanPrinter::peerTable);
    }

    private static TextTable peerTable(Plan plan) {
        var largest = plan.peers().stream()
                .sorted(Comparator.comparingLong(peer -> -peer.bytes()))
                .limit(MAX_PEER_ROWS)
                .toList();
        var table = new TextTable(DataTable.of(largest)
                .text("Streams from", Plan.PeerPlan::from)
                .text("To", Plan.PeerPlan::to)
                .count("Ranges", Plan.PeerPlan::ranges)
                .bytes("Bytes", Plan.PeerPlan::bytes)
                .count("Files", Plan.PeerPlan::files));
        if (plan.peers().size() > MAX_PEER_ROWS) {
            table.footer("... and " + (plan.peers().size() - MAX_PEER_ROWS) + " more");
        }
        String rangeCount = Amounts.count(
                plan.peers().stream().mapToInt(Plan.PeerPlan::ranges).sum());
        return table.footer(
                "total", "", rangeCount, Amounts.bytes(plan.totalBytes()), Amounts.count(plan.totalFiles()));
    }

    private TextTable stepTable(boolean hasVerdicts) {
        var table = DataTable.of(forecast.plans())
                .text("Step", PlanPrinter::label)
                .bytes("Streams", Plan::totalBytes)
                .number("Time", plan -> plan.verdict().works() ? Amounts.estimate(plan.duration()) : "")
                .text("Fullest disk", plan -> plan.facts().fullestDisk())
                .number("Balance", plan -> formatRatio(plan.after().rackSkew()));
        var steps = hasVerdicts ? table.text("Verdict", plan -> paintVerdict(forecast.verdictOf(plan))) : table;
        var time = forecast.verdict().mayWork()
                ? Amounts.estimate(forecast.duration().likely())
                : "";
        return new TextTable(steps).footer("total", Amounts.bytes(forecast.totalBytes()), time);
    }

    private List<String> describeDuration() {
        var total = forecast.duration();
        String limits = forecast.slowestPlan().describeLimits();
        String range = Amounts.estimate(total.low()) + " / " + Amounts.estimate(total.likely()) + " / "
                + Amounts.estimate(total.high()) + " (low / likely / high)"
                + (limits.isEmpty() ? "" : "; limited by " + limits);

        long entireSSTableBytes = forecast.plans().stream()
                .flatMap(plan -> plan.peers().stream())
                .mapToLong(Plan.PeerPlan::entireBytes)
                .sum();
        if (entireSSTableBytes == 0) {
            return List.of(range);
        }
        String share = Amounts.percentage((double) entireSSTableBytes / forecast.totalBytes());
        return List.of(range, share + " of the bytes are entire SSTables");
    }

    private List<String> describeLimit() {
        Plan slowest = forecast.slowestPlan();
        String settings = slowest.throttles().stream()
                .map(limit -> Runbook.settingName(limit, profile))
                .collect(Collectors.joining(", "));
        String advice = settings + ". To raise, on " + (slowest.peers().isEmpty() ? "the node:" : "each sender:");
        return raiseCommands(slowest, profile)
                .map(commands -> List.of(advice, "  " + commands))
                .orElse(List.of());
    }

    private List<String> describeSamples(Forecast.Samples samples) {
        String heading = "tokens are " + (forecast.change().hasRandomTokens() ? "random" : "fitted")
                + ", so this plan is one of " + samples.count() + " samples (lowest / median / highest):";
        String values = samples.totalBytes().format(Amounts::bytes) + " in "
                + samples.duration().format(Amounts::estimate) + "; balance "
                + samples.balance().format(PlanPrinter::formatRatio);
        return List.of(heading, values);
    }

    private List<String> describeCleanup() {
        var cleanups = forecast.cleanupPlans();
        if (cleanups.isEmpty()) {
            return List.of();
        }
        long freedBytes = forecast.freedBytes().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        var peakDisk = cleanups.stream()
                .flatMap(plan -> plan.facts().fullestDisk().stream())
                .max(OperationFacts.Disk.BY_FULLNESS);
        var lastCleanup = Collections.max(
                cleanups, Comparator.comparing(plan -> plan.run().ended()));
        var finalDisk = lastCleanup.facts().fullestAtEnd();
        return List.of("frees " + Amounts.bytes(freedBytes) + " on " + Amounts.count(cleanups.size(), "node")
                + " in another "
                + Amounts.estimate(forecast.cleanupTime())
                + peakDisk.map(disk -> ", with a peak of " + disk).orElse("")
                + finalDisk.map(disk -> "; the fullest disk is then " + disk).orElse(""));
    }

    /** Returns the commands that raise the settings which limit an operation, or empty if no setting does. */
    static Optional<String> raiseCommands(Plan plan, Profile profile) {
        if (profile == Profile.V0_6) {
            return Optional.empty();
        }
        return plan.throttles().stream()
                .map(limit -> Runbook.raiseCommand(limit, profile))
                .reduce((first, second) -> first + "; " + second);
    }

    private List<String> describeOwnership() {
        var balancesBefore = forecast.before().balance();
        var lines = new ArrayList<String>();
        for (Balance after : forecast.after().balance()) {
            String ownedBefore = balancesBefore.stream()
                    .filter(before -> before.keyspace().equals(after.keyspace())
                            && before.datacenter().equals(after.datacenter()))
                    .map(PlanPrinter::ownershipRange)
                    .findFirst()
                    .orElse("nothing");
            lines.add(after.keyspace() + " in " + after.datacenter() + ": nodes own " + ownedBefore + " before, "
                    + ownershipRange(after) + " after");
        }
        return lines;
    }

    private static String ownershipRange(Balance balance) {
        return Stream.of(balance.min(), balance.max())
                .map(Amounts::percentage)
                .distinct()
                .collect(Collectors.joining(" to "));
    }

    static String formatRatio(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    private List<String> describeAvailability() {
        var lines = new ArrayList<String>();
        var before = describeLevels(forecast.before());
        addPhase(lines, "before", before);
        if (!forecast.verdict().mayWork()) {
            return lines;
        }
        var during = new ArrayList<>(describeLevelChange(forecast.worstTopology(), before));
        boolean movesRanges = forecast.plans().stream()
                .anyMatch(plan -> plan.operation().hasEffect(Effect.STREAMS_GAINED_RANGES)
                        && !plan.peers().isEmpty());
        if (movesRanges) {
            during.add(
                    "Writes to moving ranges need one more acknowledgement, so a receiver's failure counts like a replica's.");
        }
        if (forecast.plans().stream().anyMatch(plan -> plan.operation().hasRequestType(Rebuild.class))) {
            during.add("Reads that reach a node before its rebuild has ended can miss data.");
        }
        addPhase(lines, "during", during);
        addPhase(lines, "after", describeLevelChange(forecast.after(), before));
        return lines;
    }

    private static List<String> describeLevelChange(Topology topology, List<String> before) {
        List<String> levels = describeLevels(topology);
        return levels.equals(before) ? List.of("as before") : levels;
    }

    /** Adds one line per sentence. The first line is labeled with the name of the phase, such as "before". */
    private static void addPhase(List<String> lines, String name, List<String> sentences) {
        for (int i = 0; i < sentences.size(); i++) {
            lines.add(String.format(Locale.ROOT, "%-8s%s", i == 0 ? name + ":" : "", sentences.get(i)));
        }
    }

    /**
     * Describes the availability of the keyspaces by consistency level. Keyspaces with the same availability share
     * their lines.
     */
    private static List<String> describeLevels(Topology topology) {
        var groups = topology.availability().stream()
                .collect(Collectors.groupingBy(Availability::levels, LinkedHashMap::new, Collectors.toList()));
        var lines = new ArrayList<String>();
        for (var group : groups.entrySet()) {
            List<Availability> keyspaces = group.getValue();
            String names = keyspaces.stream().map(Availability::keyspace).collect(Collectors.joining(", ", "", ": "));
            lines.add((groups.size() > 1 ? names : "") + keyspaces.get(0).summary());
            for (var level : group.getKey()) {
                if (level.level() == ConsistencyLevel.QUORUM || level.level() == ConsistencyLevel.LOCAL_QUORUM) {
                    lines.add(level.describe());
                }
            }
        }
        return lines;
    }

    /** Appends lines beside a title, or nothing if there are no lines. */
    private void appendSection(String title, List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            appendLine(i == 0 ? title : "", lines.get(i));
        }
    }

    private void appendLine(String title, String value) {
        String line = String.format(Locale.ROOT, "%-13s %s", title, value);
        if (value.startsWith(" ") && PlanSummary.startOfCommand(value) >= 0) {
            text.append(line).append('\n'); // a wrapped command cannot be copied
        } else {
            appendWrapped(
                    line,
                    INDENT + " ".repeat(value.length() - value.stripLeading().length()));
        }
    }

    private void appendWrapped(String line, String indent) {
        text.append(terminal.wrap(line, indent)).append('\n');
    }
}
