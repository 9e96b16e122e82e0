package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.report.Markup.Element;
import io.ringsim.scenario.Expectation;
import java.util.function.ToLongFunction;

/** A report table of the operations of a run, with their outcomes and the data that they streamed. */
final class Operations {
    private Operations() {}

    static Element table(RunResult run) {
        if (run.operations().isEmpty()) {
            return HtmlParts.paragraph("No operations were run.");
        }
        var table = DataTable.of(run.operations())
                .text("Operation", operation -> operation.operation() + " " + operation.node())
                .text("Outcome", Operations::describeOutcome)
                .html((operation, text) ->
                        HtmlParts.verdictCell(operation.outcome() == Expectation.Outcome.COMPLETED, text))
                .duration("Started", OperationRun::started)
                .duration("Duration", operation -> operation.ended().minus(operation.started()))
                .count("Peers", Operations::countPeers)
                .bytes(
                        "Streamed",
                        operation -> sum(operation, session -> session.bytesReceived() + session.bytesSent()))
                .count(
                        "Files",
                        operation -> sum(operation, SessionRun::filesReceived) + sum(operation, SessionRun::filesSent))
                .count("Retries", operation -> sum(operation, SessionRun::retries))
                .text("Limited by", operation -> OperationLimits.describe(operation, run));
        return HtmlTable.of(Amounts.count(run.operations().size(), "operation"), table);
    }

    private static String describeOutcome(OperationRun operation) {
        return RunJson.lowerCaseName(operation.outcome())
                + (operation.reason().isEmpty() ? "" : ": " + operation.reason());
    }

    private static long countPeers(OperationRun operation) {
        return operation.sessions().stream().map(SessionRun::peer).distinct().count();
    }

    private static long sum(OperationRun operation, ToLongFunction<SessionRun> value) {
        return operation.sessions().stream().mapToLong(value).sum();
    }
}
