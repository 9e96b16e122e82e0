package io.ringsim.cli.host;

import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TrustOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base class of the commands that query a running host and print the result in nodetool's format. */
public abstract class LiveCommand implements Callable<Integer> {
    private final Shell shell;
    private final String page;

    @Option(
            names = "--live",
            required = true,
            paramLabel = "HOST:PORT",
            description = "The admin address of the host (ringsim.host.admin).")
    private String live = "";

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TrustOption trust = new TrustOption();

    private LiveCommand(Shell shell, String page) {
        this.shell = shell;
        this.page = page;
    }

    @Override
    public Integer call() {
        return trust.client(live).show(page, output.format(), shell);
    }

    @Command(
            name = "status",
            description = "Shows the nodes of the ring as seen by a running host.",
            footer = {"", "Example:", "  ringsim status --live 127.0.0.1:7180"})
    public static final class Status extends LiveCommand {
        Status(Shell shell) {
            super(shell, "status");
        }
    }

    @Command(
            name = "netstats",
            description = "Shows the mode and the active streams of each node of a running host.",
            footer = {"", "Example:", "  ringsim netstats --live 127.0.0.1:7180"})
    public static final class Netstats extends LiveCommand {
        Netstats(Shell shell) {
            super(shell, "netstats");
        }
    }

    @Command(
            name = "info",
            description = "Shows information about each node of a running host.",
            footer = {"", "Example:", "  ringsim info --live 127.0.0.1:7180 --format json"})
    public static final class Info extends LiveCommand {
        Info(Shell shell) {
            super(shell, "info");
        }
    }

    @Command(
            name = "gossipinfo",
            description = "Shows the gossip state of all nodes as seen by a running host.",
            footer = {"", "Example:", "  ringsim gossipinfo --live 127.0.0.1:7180"})
    public static final class Gossipinfo extends LiveCommand {
        Gossipinfo(Shell shell) {
            super(shell, "gossipinfo");
        }
    }
}
