package io.ringsim.cli.terminal;

import picocli.CommandLine.Option;

/** The {@code --format} option, shared by all commands that print data. */
public final class OutputOptions {
    @Option(
            names = {"-F", "--format"},
            paramLabel = "FORMAT",
            completionCandidates = Format.Names.class,
            description = "The output format: text, json, ndjson or csv (default: text).")
    private Format format = Format.TEXT;

    public Format format() {
        return format;
    }
}
