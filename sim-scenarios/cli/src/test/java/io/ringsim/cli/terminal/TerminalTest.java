package io.ringsim.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.report.DataTable;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class TerminalTest {
    private static String painted(Map<String, String> environment, boolean hasConsole) {
        return Terminal.of(new Properties(), environment, () -> hasConsole).paint(Color.RED, "failed");
    }

    @Test
    void usesColourOnlyOnATerminalThatAllowsIt() {
        assertThat(painted(Map.of("TERM", "xterm"), true)).isEqualTo("\033[31mfailed\033[0m");
        assertThat(painted(Map.of("WT_SESSION", "1"), true)).isEqualTo("\033[31mfailed\033[0m");
        assertThat(painted(Map.of("TERM", "xterm"), false)).isEqualTo("failed");
        assertThat(painted(Map.of("TERM", "xterm", "NO_COLOR", "1"), true)).isEqualTo("failed");
        assertThat(painted(Map.of(), true)).isEqualTo("failed");
    }

    @Test
    void onlyColoursAndLineEndsReachTheTerminal() {
        var bytes = new ByteArrayOutputStream();
        new EscapingPrintStream(new PrintStream(bytes, true, UTF_8), true).append("\033[31m\033[8m\r\233\t\r\n");

        assertThat(bytes.toString(UTF_8)).isEqualTo("\033[31m\\u001b[8m\\u000d\\u009b\t\r\n");
    }

    @Test
    void aColouredTableStaysAlignedAndWrapsBetweenWords() {
        var terminal = new Terminal(true, true, 20, true);
        var table = DataTable.of(List.of("three writes were lost"))
                .text("Result", row -> terminal.paint(Color.RED, "no"))
                .text("Detail", row -> row);

        assertThat(Color.strip(terminal.fit(TextTable.of(table))))
                .isEqualTo("Result  Detail\nno      three writes\n    were lost\n");
    }
}
