package io.ringsim.cli.terminal;

/** The style in which a command shows its progress. */
public enum ProgressStyle {
    /** A single line that is redrawn in place, for terminals. */
    BAR,
    /** A new line every five percent, for logs. */
    PLAIN,
    NONE;

    /** Returns the bar on a terminal, and plain lines otherwise. */
    public static ProgressStyle auto(Terminal terminal) {
        return terminal.errIsTerminal() ? BAR : PLAIN;
    }
}
