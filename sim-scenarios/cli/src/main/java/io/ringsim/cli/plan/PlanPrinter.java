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
import io.ringsim.history.OperationFacts;
import io.ringsim.history.RunText;
import io.ringsim.host.setting.Profile;
import io.ringsim.operation.Alter;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.plan.Runbook;
import io.ringsim.report.Answer;
import io.ringsim.report.DataTable;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.verdict.Warning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a plan as text, JSON, NDJSON or CSV. */
final class PlanPrinter {
    private static final int MAX_ROWS = 20;
    private static final String INDENT = " ".repeat(14);

    private final Forecast forecast;
    private final LoadedRing ring;
    private final List<String> assumptions;
    private final List<String> unknowns;
    private final Optional<Path> report;
    private final Profile profile;
    private final Terminal terminal;
    private final StringBuilder text = new StringBuilder();

    PlanPrinter(
            Forecast forecast,
            LoadedRing ring,
            List<String> assumptions,
            List<String> unknowns,
            Optional<Path> report,
            Terminal terminal) {
        this.report = report;
        this.terminal = terminal;
        this.forecast = forecast;
        this.ring = ring;
        this.assumptions = assumptions;
        this.unknowns = unknowns;
        this.profile = forecast.change().scenario().profile();
    }

    void print(Shell shell, Format format) {
        var notes = Stream.of(
                        assumptions,
                        ring.taken(),
                        unknowns.stream().map(unknown -> "unknown: " + unknown).toList(),
                        forecast.notes())
                .flatMap(List::stream)
                .toList();
        if (format == Format.CSV) {
            shell.printErr("Verdict: " + forecast.verdict()
                    + forecast.failures().stream()
                            .findFirst()
                            .map(failure -> ". " + failure)
                            .orElse(""));
            forecast.warnings().forEach(warning -> shell.printErr("! " + warning));
        }
        var table = ranges();
        new Printout(
                        table,
                        this::text,
                        () -> PlanJson.of(forecast, ring, true, notes, report),
                        () -> Stream.concat(
                                        Stream.of(PlanJson.of(forecast, ring, false, notes, report)),
                                        table.rows().stream())
                                .toList())
                .print(shell, format);
    }

    private DataTable<Plan.RangePlan> ranges() {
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

    private String text() {
        text.append("Verdict: ").append(painted(forecast.verdict())).append('\n');
        Forecast.abridged(forecast.failures().stream().map(Object::toString).toList())
                .forEach(failure -> append("! " + failure, "  "));
        Forecast.abridged(forecast.warnings().stream().map(Warning::toString).toList())
                .forEach(warning -> append("! " + warning, "  "));
        text.append('\n').append(terminal.wrap(headline(), "      ")).append("\n\n");
        boolean isSingle = forecast.change().kind() == Change.Kind.OPERATION;
        Plan first = forecast.plans().get(0);
        if (!isSingle || !first.peers().isEmpty()) {
            text.append(terminal.fit(isSingle ? peers(first) : steps())).append('\n');
        }
        if (forecast.verdict().works()) {
            duration();
            lines("Balance", balance());
            lines(
                    "Fullest disk",
                    first.facts().fullestDisk().filter(any -> isSingle).map(Object::toString).stream()
                            .toList());
        }
        forecast.likely()
                .result()
                .fullestDisk()
                .flatMap(RunText::diskRange)
                .ifPresent(range -> line("Peak range", range));
        lines("Availability", availability());
        lines("Check", ring.warnings());
        lines("Assumed", assumptions);
        lines("Read", ring.taken());
        lines("Unknown", unknowns);
        lines("Notes", forecast.notes());
        Answer.caveat(List.of(profile.toString()), false).ifPresent(caveat -> line("Model", caveat));
        report.ifPresent(path -> line("Report", path.toString()));
        runbook();
        return text.toString();
    }

    private String headline() {
        var plans = forecast.plans();
        String subject = forecast.change().kind() == Change.Kind.OPERATION
                ? label(plans.get(0))
                : forecast.change().name() + ", " + Amounts.count(plans.size(), "step");
        return "Plan: " + subject + "     ring: "
                + forecast.before().ring().nodes().size() + " -> "
                + forecast.after().ring().nodes().size()
                + " nodes"
                + forecast.before().userKeyspaces().stream()
                        .map(keyspace -> ", " + keyspace.name() + " "
                                + keyspace.replication().name() + " RF "
                                + factors(keyspace.replication()))
                        .collect(Collectors.joining());
    }

    private String painted(PlanVerdict verdict) {
        var color = switch (verdict) {
            case WILL_WORK -> Color.GREEN;
            case WITH_RISKS -> Color.YELLOW;
            case WILL_FAIL, REFUSED -> Color.RED;
        };
        return terminal.paint(color, verdict.toString());
    }

    private String factors(ReplicationStrategy replication) {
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

    private static String peers(Plan plan) {
        var largest = plan.peers().stream()
                .sorted(Comparator.comparingLong(peer -> -peer.bytes()))
                .limit(MAX_ROWS)
                .toList();
        var table = new TextTable(DataTable.of(largest)
                .text("Streams from", Plan.PeerPlan::from)
                .text("To", Plan.PeerPlan::to)
                .count("Ranges", Plan.PeerPlan::ranges)
                .bytes("Bytes", Plan.PeerPlan::bytes)
                .count("Files", Plan.PeerPlan::files));
        if (plan.peers().size() > MAX_ROWS) {
            table.footer("... and " + (plan.peers().size() - MAX_ROWS) + " more");
        }
        var ranges = Amounts.count(
                plan.peers().stream().mapToInt(Plan.PeerPlan::ranges).sum());
        return table.footer("total", "", ranges, Amounts.bytes(plan.totalBytes()), Amounts.count(plan.totalFiles()))
                .toString();
    }

    /** A narrow terminal gets no verdicts, because the lines above the table name the failures and the risks. */
    private String steps() {
        var table = DataTable.of(forecast.plans())
                .text("Step", PlanPrinter::label)
                .bytes("Streams", Plan::totalBytes)
                .number("Time", plan -> plan.verdict().works() ? Amounts.estimate(plan.duration()) : "")
                .text("Fullest disk", plan -> plan.facts().fullestDisk())
                .number("Balance", plan -> ratio(plan.after().rackSkew()));
        var wide = withTotal(table.text("Verdict", plan -> painted(plan.verdict())));
        return terminal.fits(wide) ? wide : withTotal(table);
    }

    private String withTotal(DataTable<Plan> steps) {
        var time = forecast.verdict().works()
                ? Amounts.estimate(forecast.duration().likely())
                : "";
        return new TextTable(steps)
                .footer("total", Amounts.bytes(forecast.totalBytes()), time)
                .toString();
    }

    private void duration() {
        var total = forecast.duration();
        Plan slowest = forecast.slowest();
        line(
                "Duration",
                Amounts.estimate(total.low()) + " / " + Amounts.estimate(total.likely()) + " / "
                        + Amounts.estimate(total.high()) + " (low / likely / high)"
                        + (slowest.limitedBy().isEmpty() ? "" : "; limited by " + slowest.limitedBy()));
        raise(slowest, profile).ifPresent(command -> {
            line(
                    "Limit",
                    slowest.throttles().stream()
                                    .map(limit -> Runbook.setting(limit, profile))
                                    .collect(Collectors.joining(", "))
                            + ". To raise, on " + (slowest.peers().isEmpty() ? "the node:" : "each sender:"));
            text.append(INDENT + "  " + command + "\n");
        });
        long entire = forecast.plans().stream()
                .flatMap(plan -> plan.peers().stream())
                .mapToLong(Plan.PeerPlan::entireBytes)
                .sum();
        if (entire > 0) {
            line("", Amounts.percentage((double) entire / forecast.totalBytes()) + " of the bytes are entire SSTables");
        }
        forecast.samples()
                .ifPresent(samples -> lines(
                        "Samples",
                        List.of(
                                "tokens are " + (forecast.change().hasRandomTokens() ? "random" : "fitted")
                                        + ", so this plan is one of " + samples.count()
                                        + " samples (lowest / median / highest):",
                                samples.totalBytes().format(Amounts::bytes) + " in "
                                        + samples.duration().format(Amounts::estimate) + "; balance "
                                        + samples.balance().format(PlanPrinter::ratio))));
        var cleanup = forecast.cleanup();
        if (!cleanup.isEmpty()) {
            line(
                    "Cleanup",
                    "frees "
                            + Amounts.bytes(forecast.freed().values().stream()
                                    .mapToLong(Long::longValue)
                                    .sum()) + " on "
                            + Amounts.count(cleanup.size(), "node") + " in another "
                            + Amounts.estimate(forecast.cleanupTime())
                            + cleanup.stream()
                                    .flatMap(plan -> plan.facts().fullestDisk().stream())
                                    .max(OperationFacts.Disk.BY_FULLNESS)
                                    .map(disk -> ", with a peak of " + disk)
                                    .orElse("")
                            + Collections.max(
                                            cleanup,
                                            Comparator.comparing(
                                                    plan -> plan.run().ended()))
                                    .facts()
                                    .fullestAtEnd()
                                    .map(disk -> "; the fullest disk is then " + disk)
                                    .orElse(""));
        }
    }

    /** Returns the commands that raise the settings which limit an operation, or empty if no setting does. */
    static Optional<String> raise(Plan plan, Profile profile) {
        return plan.throttles().stream()
                .filter(any -> profile != Profile.V0_6)
                .map(limit -> Runbook.raise(limit, profile))
                .reduce((first, second) -> first + "; " + second);
    }

    private List<String> balance() {
        var earlier = forecast.before().balance();
        return forecast.after().balance().stream()
                .map(after -> after.keyspace() + " in " + after.datacenter() + ": nodes own "
                        + earlier.stream()
                                .filter(before -> before.keyspace().equals(after.keyspace())
                                        && before.datacenter().equals(after.datacenter()))
                                .map(PlanPrinter::shares)
                                .findFirst()
                                .orElse("nothing")
                        + " before, " + shares(after) + " after")
                .toList();
    }

    private static String shares(Balance balance) {
        return Stream.of(balance.min(), balance.max())
                .map(Amounts::percentage)
                .distinct()
                .collect(Collectors.joining(" to "));
    }

    static String ratio(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    private List<String> availability() {
        var lines = new ArrayList<String>();
        var before = levels(forecast.before());
        phase(lines, "before", before);
        if (!forecast.verdict().works()) {
            return lines;
        }
        var during = new ArrayList<>(
                levels(forecast.during()).equals(before) ? List.of("as before") : levels(forecast.during()));
        if (forecast.plans().stream()
                .anyMatch(plan -> plan.operation().has(Effect.STREAMS_GAINED_RANGES)
                        && !plan.peers().isEmpty())) {
            during.add(
                    "Writes to moving ranges need one more acknowledgement, so a receiver's failure counts like a replica's.");
        }
        if (forecast.plans().stream().anyMatch(plan -> plan.operation().is(Rebuild.class))) {
            during.add("Reads that reach a node before its rebuild has ended can miss data.");
        }
        phase(lines, "during", during);
        phase(
                lines,
                "after",
                levels(forecast.after()).equals(before) ? List.of("as before") : levels(forecast.after()));
        return lines;
    }

    private static void phase(List<String> lines, String name, List<String> sentences) {
        for (int i = 0; i < sentences.size(); i++) {
            lines.add(String.format(Locale.ROOT, "%-8s%s", i == 0 ? name + ":" : "", sentences.get(i)));
        }
    }

    /** Describes the keyspaces, grouping those with the same availability. */
    private static List<String> levels(Topology topology) {
        var groups = topology.availability().stream()
                .collect(Collectors.groupingBy(Availability::levels, LinkedHashMap::new, Collectors.toList()));
        var lines = new ArrayList<String>();
        groups.forEach((levels, same) -> {
            lines.add((groups.size() > 1
                            ? same.stream().map(Availability::keyspace).collect(Collectors.joining(", ", "", ": "))
                            : "")
                    + same.get(0).brief());
            levels.stream()
                    .filter(level ->
                            level.level() == ConsistencyLevel.QUORUM || level.level() == ConsistencyLevel.LOCAL_QUORUM)
                    .forEach(level -> lines.add(level.describe()));
        });
        return lines;
    }

    private void runbook() {
        String title =
                forecast.verdict().works() ? "Runbook" : "Runbook, with the source datacenter that avoids the failure";
        int number = 0;
        for (var instruction : Runbook.of(forecast, ring)) {
            text.append(number == 0 ? "\n" + title + "\n" : "");
            number++;
            append(
                    number + ". On "
                            + instruction.nodes().stream().map(NodeId::value).collect(Collectors.joining(", "))
                            + (instruction.nodes().size() > 1 ? ", one at a time:" : ":"),
                    "   ");
            for (String command : instruction.commands()) { // only comments are wrapped, so that commands can be copied
                text.append(command.startsWith("#") ? terminal.wrap("     " + command, "     # ") : "     " + command)
                        .append('\n');
            }
            append("   Wait until " + instruction.waitFor() + ".", "   ");
        }
    }

    private void lines(String title, List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            line(i == 0 ? title : "", lines.get(i));
        }
    }

    private void line(String title, String value) {
        append(
                String.format(Locale.ROOT, "%-13s %s", title, value),
                INDENT + " ".repeat(value.length() - value.stripLeading().length()));
    }

    private void append(String line, String indent) {
        text.append(terminal.wrap(line, indent)).append('\n');
    }
}
