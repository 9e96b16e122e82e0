package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.ring.NodeId;
import java.util.stream.Collectors;

/**
 * Formats an event as a line of {@code log.txt}, such as {@code 12.5s n3 bootstrap: session with n1 ended: complete}.
 */
final class LogLine {
    private LogLine() {}

    static boolean isLogged(RunEvent event) {
        return event.logText().isPresent();
    }

    static String of(RunEvent event) {
        String node = event.subject().map(NodeId::value).orElse("ring");
        return oneLine(Amounts.timestamp(event.at()) + " " + node + " " + describe(event));
    }

    /**
     * Returns the description of an event, without time and node. An event that has no log text is described by its
     * fields.
     */
    static String describe(RunEvent event) {
        return event.logText().or(() -> EventJson.toUntyped(event).logText()).orElseThrow();
    }

    static String formatVerdict(RunResult run) {
        return oneLine(Amounts.timestamp(run.virtualTime()) + " " + RunJson.lowerCaseName(run.outcome())
                + (run.summary().isEmpty() ? "" : ": " + run.summary()) + "; " + run.scenario() + " seed " + run.seed()
                + ", " + Amounts.count(run.events(), "event") + ", trace " + run.traceHash());
    }

    private static String oneLine(String text) {
        return text.chars()
                .mapToObj(c -> Character.isISOControl(c) ? " " : Character.toString(c))
                .collect(Collectors.joining())
                .strip();
    }
}
