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
                .text("Operation", one -> one.operation() + " " + one.node())
                .text(
                        "Outcome",
                        one -> RunJson.word(one.outcome()) + (one.reason().isEmpty() ? "" : ": " + one.reason()))
                .html((one, text) -> HtmlParts.verdictCell(one.outcome() == Expectation.Outcome.COMPLETED, text))
                .duration("Started", OperationRun::started)
                .duration("Duration", one -> one.ended().minus(one.started()))
                .count(
                        "Peers",
                        one -> one.sessions().stream()
                                .map(SessionRun::peer)
                                .distinct()
                                .count())
                .bytes("Received", one -> sum(one, SessionRun::bytesReceived))
                .bytes("Sent", one -> sum(one, SessionRun::bytesSent))
                .count("Files", one -> sum(one, SessionRun::filesReceived) + sum(one, SessionRun::filesSent))
                .count("Retries", one -> sum(one, SessionRun::retries))
                .text("Limited by", one -> Answer.limits(one, run));
        return HtmlTable.of(Amounts.count(run.operations().size(), "operation"), table);
    }

    private static long sum(OperationRun operation, ToLongFunction<SessionRun> value) {
        return operation.sessions().stream().mapToLong(value).sum();
    }
}
