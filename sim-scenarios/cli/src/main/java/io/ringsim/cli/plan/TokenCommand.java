package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.report.DataTable;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code token} command. */
@Command(
        name = "token",
        description = "Shows the tokens of partition keys.",
        footer = {
            "",
            "Examples:",
            "  ringsim token alice bob",
            "  ringsim token --partitioner RandomPartitioner --hex 616c696365 --format csv"
        })
public final class TokenCommand implements Callable<Integer> {
    private final Shell shell;

    @Option(
            names = "--partitioner",
            paramLabel = "NAME",
            description =
                    "Murmur3Partitioner (default), RandomPartitioner, OrderPreservingPartitioner or ByteOrderedPartitioner.")
    private String partitioner = "Murmur3Partitioner";

    @Mixin
    private KeyOptions keys = new KeyOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    TokenCommand(Shell shell) {
        this.shell = shell;
    }

    private record Row(String key, Token token) {}

    @Override
    public Integer call() {
        Partitioner selected = Arguments.partitioner(partitioner);
        var rows = keys.read(shell).stream()
                .map(key -> new Row(key.text(), key.token(selected)))
                .toList();
        var table = DataTable.of(rows)
                .text("Key", Row::key)
                .csv("key")
                .number("Token", Row::token)
                .csv("token");
        Printout.of(table).print(shell, output.format());
        return ExitCode.OK;
    }
}
