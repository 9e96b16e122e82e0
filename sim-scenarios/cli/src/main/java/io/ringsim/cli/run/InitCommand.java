package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Outputs;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.file.ScenarioSchema;
import io.ringsim.input.BadInputException;
import io.ringsim.runtime.commandline.ShellWord;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code init} command, which writes a first scenario and the JSON Schema for editors. */
@Command(
        name = "init",
        description = "Writes a small commented scenario to start from.",
        footer = {
            "",
            "The JSON Schema is written next to the scenario, so that editors with the YAML language server complete and check the keys. No file is overwritten.",
            "",
            "Example:",
            "  ringsim init first.yaml && ringsim run first.yaml"
        })
public final class InitCommand implements Callable<Integer> {
    private static final String SCHEMA = "ringsim-scenario-1.schema.json";

    private static final String SCENARIO = """
            # yaml-language-server: $schema=./%s
            ringsim: 1 # the version of this file format
            description: A node joins while clients read and write, and then another node crashes.
            profile: ringsim # the default; with "4.1" or "5.0", the nodes behave as that Cassandra version

            # The initial ring. Its nodes are named n1 to n4.
            ring:
              datacenters:
                dc1: { nodes: 4, num_tokens: 16 }

            keyspaces:
              shop:
                replication: { class: NetworkTopologyStrategy, dc1: 3 }
                tables:
                  orders: { rows: 500, row: 1KiB } # sizes, rates and times need a unit
                  archive: { data_per_node: 2GiB } # only a size, which gives the bootstrap data to stream

            # Try ALL instead of QUORUM: requests then fail while n2 is down.
            workload:
              clients: 2
              rate: 5/s
              for: 3m
              consistency: { write: QUORUM, read: QUORUM }

            # Operations (do) and faults, in virtual time.
            timeline:
              - { at: 10s, do: bootstrap, node: n5 }
              - { at: 2m, fault: crash, node: n2, restart_after: 30s }

            # The run fails if one of these expectations or a built-in invariant fails.
            expect:
              - { node: n5, state: NORMAL, within: 2m }
              - { acknowledged_writes_lost: 0 }
            """.formatted(SCHEMA);

    private final Shell shell;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The file to write (default: scenario.yaml).")
    private String file = "scenario.yaml";

    InitCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Outputs.requireYaml("FILE", file);
        Path scenario = Arguments.read("FILE", file, Path::of);
        if (Files.exists(scenario, LinkOption.NOFOLLOW_LINKS)) {
            throw BadInputException.in(file, "the file already exists", "name a new file: ringsim init FILE");
        }
        Outputs.create(scenario, SCENARIO);
        Path schema = scenario.resolveSibling(SCHEMA);
        if (Files.exists(schema, LinkOption.NOFOLLOW_LINKS)) {
            shell.printErr("Wrote " + scenario + ". Kept " + schema
                    + "; ringsim validate --schema prints the current schema.");
        } else {
            try {
                Outputs.create(schema, ScenarioSchema.text());
            } catch (UncheckedIOException failure) {
                Outputs.discard(scenario, failure);
                throw failure;
            }
            shell.printErr("Wrote " + scenario + ", and " + schema + " for your editor.");
        }
        shell.printErr("Next: ringsim run " + ShellWord.quote(file));
        return ExitCode.OK;
    }
}
