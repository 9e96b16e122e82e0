package io.ringsim.cli.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.stream.Stream;

/**
 * Prints the response to an admin operation while it arrives. A successful response has one JSON object per line: progress
 * events, and then the outcome. An error response ends with its message in plain text.
 */
final class AdminResponsePrinter {
    private static final int FIRST_ERROR_STATUS = 400;

    private final ObjectMapper mapper = new ObjectMapper();
    private final Shell shell;
    private final Format format;
    private final String hostAddress;
    private final String operation;

    AdminResponsePrinter(Shell shell, Format format, String hostAddress, String operation) {
        this.shell = shell;
        this.format = format;
        this.hostAddress = hostAddress;
        this.operation = operation;
    }

    /** Prints the response and returns the exit code. Blocks until the host ends the response. */
    int print(HttpResponse<Stream<String>> response) {
        int status = response.statusCode();
        boolean isError = status >= FIRST_ERROR_STATUS;

        String lastLine = "";
        for (Iterator<String> lines = response.body().iterator(); lines.hasNext(); ) {
            lastLine = lines.next();
            if (!isError) {
                printProgress(parse(lastLine));
            }
        }
        return isError ? reportError(status, lastLine) : reportOutcome(lastLine);
    }

    private void printProgress(JsonNode event) {
        if (event.hasNonNull("step")) {
            shell.printErr(
                    event.path("node").asText() + ": " + event.path("step").asText());
        }
    }

    /** Prints the host's error message, and returns the exit code. */
    private int reportError(int status, String message) {
        shell.printErr(hostAddress + ": " + message);
        boolean isBadInput = status == HttpURLConnection.HTTP_BAD_REQUEST || status == HttpURLConnection.HTTP_NOT_FOUND;
        return isBadInput ? ExitCode.BAD_INPUT : ExitCode.FAILED;
    }

    /** Prints the outcome in the last line of the response, and returns the exit code. */
    private int reportOutcome(String lastLine) {
        JsonNode result = parse(lastLine);
        String outcome = result.path("outcome").asText("ended without an outcome");
        String reason = result.path("reason").asText();
        String summary = operation + " " + outcome + (reason.isEmpty() ? "" : ": " + reason);
        String details = result.has("outcome") ? AdminResults.text(result) : "";
        boolean isCompleted = outcome.equals("completed");

        if (format == Format.JSON) {
            shell.out().println(lastLine);
        } else {
            shell.out().print(isCompleted && details.isEmpty() ? summary + "\n" : details);
        }
        if (!isCompleted) {
            shell.printErr(summary);
            if (result.has("remedy")) {
                shell.printErr("Remedy: " + result.path("remedy").asText());
            }
            return ExitCode.FAILED;
        }
        return ExitCode.OK;
    }

    private JsonNode parse(String line) {
        try {
            return mapper.readTree(line);
        } catch (IOException malformed) {
            throw new UncheckedIOException(new IOException("the host's response is truncated: " + line, malformed));
        }
    }
}
