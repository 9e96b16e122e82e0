package io.ringsim.cli.terminal;

/** The exit codes of the {@code ringsim} command. */
public final class ExitCode {
    /** The command succeeded and all checks passed. */
    public static final int OK = 0;
    /** An expectation or invariant failed, or an operation was rejected. */
    public static final int FAILED = 1;
    /** An argument or an input file is invalid; nothing was done. */
    public static final int BAD_INPUT = 2;
    /** There is no verdict, because a run reached a limit or a plan depends on an unknown input. */
    public static final int UNDECIDED = 3;
    /** The same seed produced a different trace. */
    public static final int NOT_DETERMINISTIC = 4;
    /** The environment caused an error, for example an unavailable port, a disk error or too little memory. */
    public static final int ENVIRONMENT = 5;
    /** An internal error occurred in RingSim. */
    public static final int BUG = 70;
    /** The user interrupted the command; the partial run is saved. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}
}
