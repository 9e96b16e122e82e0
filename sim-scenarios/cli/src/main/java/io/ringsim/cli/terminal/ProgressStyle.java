package io.ringsim.cli.terminal;

import io.ringsim.input.BadInput;
import io.ringsim.input.Suggestion;
import java.util.Iterator;
import java.util.List;

/** The style in which a command shows its progress. */
public enum ProgressStyle {
    /** A single line that is redrawn in place, for terminals. */
    BAR,
    /** A new line every five percent, for logs. */
    PLAIN,
    NONE;

    private static final List<String> NAMES = List.of("auto", "bar", "plain", "none");

    /** Parses the value of {@code --progress}. {@code auto} selects the bar on a terminal and plain lines otherwise. */
    public static ProgressStyle of(String option, Terminal terminal) {
        return switch (option) {
            case "auto" -> terminal.errIsTerminal() ? BAR : PLAIN;
            case "bar" -> BAR;
            case "plain" -> PLAIN;
            case "none" -> NONE;
            default ->
                throw BadInput.in("--progress", "'" + option + "' is not known", Suggestion.remedy(option, NAMES));
        };
    }

    /** The values of {@code --progress}, for shell completion. */
    public static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return NAMES.iterator();
        }
    }
}
