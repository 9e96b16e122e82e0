package io.ringsim.cli;

import akka.actor.ActorSystem;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.report.DataTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;

/** The {@code version} command. */
@Command(
        name = "version",
        description = "Shows the versions of RingSim, Java and Akka.",
        footer = {"", "Example:", "  ringsim version --format json"})
final class VersionCommand implements Callable<Integer> {
    private final Shell shell;

    @Mixin
    private OutputOptions output = new OutputOptions();

    VersionCommand(Shell shell) {
        this.shell = shell;
    }

    static String version() {
        return Optional.ofNullable(Main.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    /** Returns the version that Akka itself reports, because the manifest of the shaded jar has RingSim's version. */
    private static String akkaVersion() {
        return ActorSystem.Version();
    }

    @Override
    public Integer call() {
        record Versions(String schema, String ringsim, String java, String akka) {}
        var versions = new Versions(
                "ringsim/version/1", version(), System.getProperty("java.version", "unknown"), akkaVersion());
        Printout.of(DataTable.of(List.of(versions))
                        .csv("ringsim", Versions::ringsim)
                        .csv("java", Versions::java)
                        .csv("akka", Versions::akka))
                .withText(() -> "ringsim " + versions.ringsim + "\nJava    " + versions.java + "\nAkka    "
                        + versions.akka + "\n")
                .withDocument(() -> versions)
                .print(shell, output.format());
        return ExitCode.OK;
    }

    /** The version provider for {@code -V}. */
    static final class Provider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"ringsim " + version()};
        }
    }
}
