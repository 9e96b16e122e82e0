package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.input.BadInput;
import io.ringsim.report.Csv;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.List;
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
        var rows = new ArrayList<Row>();
        for (KeyOptions.Key key : keys.read(shell)) {
            try {
                rows.add(new Row(key.text(), selected.token(key.bytes())));
            } catch (IllegalArgumentException invalid) {
                throw BadInput.in("KEY '" + key.text() + "'", String.valueOf(invalid.getMessage()), "");
            }
        }
        print(rows);
        return ExitCode.OK;
    }

    private void print(List<Row> rows) {
        switch (output.format()) {
            case TEXT -> {
                var table = new TextTable("Key", ">Token");
                rows.forEach(row -> table.row(row.key, row.token.toString()));
                shell.out().print(table);
            }
            case JSON, NDJSON -> shell.out().print(output.format().json(rows, rows));
            case CSV -> {
                var csv = new Csv("key", "token");
                rows.forEach(row -> csv.row(row.key, row.token));
                shell.out().print(csv);
            }
        }
    }
}
