package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Shell;

/** A line on standard error that is redrawn in place, and cut to the width of the terminal. Not thread-safe. */
final class StatusLine {
    private final Shell shell;
    private int drawnWidth;

    StatusLine(Shell shell) {
        this.shell = shell;
    }

    void draw(String line) {
        String visibleText =
                line.substring(0, Math.min(line.length(), shell.terminal().columns()));
        shell.err().write('\r'); // print would escape the control character
        shell.err().print(visibleText + " ".repeat(Math.max(0, drawnWidth - visibleText.length())));
        if (visibleText.isEmpty()) {
            shell.err().write('\r');
        }
        shell.err().flush();
        drawnWidth = visibleText.length();
    }

    void erase() {
        if (drawnWidth > 0) {
            draw("");
        }
    }
}
