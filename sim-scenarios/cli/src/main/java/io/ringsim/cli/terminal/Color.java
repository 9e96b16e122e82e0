package io.ringsim.cli.terminal;

import io.ringsim.history.RunResult;
import java.util.regex.Pattern;

/** The ANSI colours of verdicts. {@link Terminal#paint} decides whether they are used. */
public enum Color {
    RED(31),
    GREEN(32),
    YELLOW(33);

    private static final Pattern ESCAPE = Pattern.compile("\033\\[[0-9;]*m");

    private final int code;

    Color(int code) {
        this.code = code;
    }

    public static Color of(RunResult.Verdict verdict) {
        return switch (verdict) {
            case PASSED -> GREEN;
            case FAILED -> RED;
            case UNDECIDED -> YELLOW;
        };
    }

    String apply(String text) {
        return "\033[" + code + "m" + text + "\033[0m";
    }

    /** Returns the visible characters of a text. */
    static String strip(String text) {
        return text.indexOf('\033') < 0 ? text : ESCAPE.matcher(text).replaceAll("");
    }
}
