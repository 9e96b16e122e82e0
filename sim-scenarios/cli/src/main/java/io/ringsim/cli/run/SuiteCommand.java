package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Outputs;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.file.ScenarioReader;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.report.DataTable;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code suite} command, which gives access to the built-in scenarios. */
@Command(
        name = "suite",
        description = "Lists, shows and copies the built-in scenarios.",
        synopsisSubcommandLabel = "list|show|copy",
        subcommands = {SuiteCommand.ListAll.class, SuiteCommand.Show.class, SuiteCommand.Copy.class},
        footer = {
            "",
            "Examples:",
            "  ringsim suite list",
            "  ringsim suite copy bootstrap mine.yaml && ringsim run mine.yaml"
        })
public final class SuiteCommand {
    private static Source requireSource(String name) {
        return Suites.source(name)
                .orElseThrow(
                        () -> BadInputException.in("NAME", "unknown built-in scenario " + name, Suites.remedy(name)));
    }

    @Command(
            name = "list",
            description = "Lists the built-in scenarios.",
            footer = {"", "Example:", "  ringsim suite list --format json"})
    static final class ListAll implements Callable<Integer> {
        private final Shell shell;

        @Mixin
        private OutputOptions output = new OutputOptions();

        ListAll(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() {
            record Row(String name, int nodes, String description) {}
            var rows = new ArrayList<Row>();
            for (String name : Suites.names()) {
                Scenario suite = ScenarioFiles.read(name, List.of(), new Problems(), shell);
                rows.add(new Row(name, suite.ring().nodes().size(), suite.description()));
            }
            for (String name : Suites.GENERATED_SUITES) {
                var cells = Suites.members(name);
                var first = ScenarioFiles.read(cells.get(0), List.of(), new Problems(), shell);
                var description = cells.size() + " scenarios that each cross an operation with a fault, such as "
                        + first.name() + ".";
                rows.add(new Row(name, first.ring().nodes().size(), description));
            }
            var table = DataTable.of(rows)
                    .text("Suite", Row::name)
                    .csv("name")
                    .number("Nodes", Row::nodes)
                    .csv("nodes")
                    .text("Description", Row::description)
                    .csv("description");
            Printout.of(table).print(shell, output.format());
            return ExitCode.OK;
        }
    }

    @Command(
            name = "show",
            description = "Prints a built-in scenario.",
            footer = {"", "Example:", "  ringsim suite show cassandra-pitfalls"})
    static final class Show implements Callable<Integer> {
        private final Shell shell;

        @Parameters(
                paramLabel = "NAME",
                completionCandidates = Suites.Names.class,
                description = "A name from suite list.")
        private String name = "";

        Show(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() {
            shell.out()
                    .print(Suites.members(name).stream()
                            .map(member -> requireSource(member).text())
                            .collect(Collectors.joining("---\n")));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "copy",
            description =
                    "Copies a built-in scenario to a file. The copy is named after the file, so its runs are stored in a"
                            + " separate folder.",
            footer = {"", "Example:", "  ringsim suite copy decommission leave.yaml"})
    static final class Copy implements Callable<Integer> {
        private final Shell shell;

        @Parameters(
                index = "0",
                paramLabel = "NAME",
                completionCandidates = Suites.Names.class,
                description = "A name from suite list.")
        private String name = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "FILE",
                description = "The file to write (default: NAME.yaml in the current directory).")
        private String file = "";

        @Option(names = "--force", description = "Overwrites the file if it exists.")
        private boolean force;

        Copy(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() {
            Outputs.requireYaml("FILE", file);
            Source suite = requireSource(name);
            Path target = Path.of(file.isEmpty() ? name.replaceFirst(".*/", "") + ".yaml" : file);
            var copy = Suites.textWithName(suite, ScenarioReader.nameOf(target));
            Outputs.write(target, copy, force);
            shell.printErr("Wrote " + target + ".");
            return ExitCode.OK;
        }
    }
}
