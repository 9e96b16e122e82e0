package io.ringsim.cli.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.report.DataTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats the results that an admin operation returns in addition to its outcome, such as a list of snapshots. A list
 * is formatted as a table whose headings are the names of the JSON fields.
 */
final class AdminResults {
    private static final List<String> OUTCOME_FIELDS =
            List.of("schema", "outcome", "reason", "cause", "atFault", "remedy");

    private AdminResults() {}

    /** Returns the lines of text, or an empty string if the operation has no results. */
    static String text(JsonNode outcome) {
        return outcome.propertyStream()
                .filter(field -> !OUTCOME_FIELDS.contains(field.getKey()))
                .map(field -> formatResult(field.getKey(), field.getValue()))
                .collect(Collectors.joining());
    }

    private static String formatResult(String name, JsonNode result) {
        // Jackson reports a scalar as empty, like a list without elements.
        if (result.isEmpty()) {
            return name + ": " + result.asText() + (result.isArray() ? "none\n" : "\n");
        }

        var table = DataTable.of(result.valueStream().toList());
        var fields = result.valueStream().flatMap(JsonNode::propertyStream);
        for (var heading : fields.map(Map.Entry::getKey).distinct().toList()) {
            table = table.text(heading, row -> formatCell(row.path(heading)));
        }
        return TextTable.of(table);
    }

    /** Formats a cell. The only objects in cells are the bound values of a request. */
    private static String formatCell(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(AdminResults::formatCell).collect(Collectors.joining(", "));
        }
        return value.isObject()
                ? value.path("name").asText() + "=" + value.path("value")
                : value.asText("").replaceAll("\\s*\\R\\s*", " ");
    }
}
