package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.report.Markup.Element;
import java.util.Optional;
import java.util.SortedMap;

/** A report table of the network counters. The counters {@code messages.KIND} and {@code bytes.KIND} share a row. */
final class TrafficTable {
    private static final String MESSAGES = "messages.";
    private static final String BYTES = "bytes.";

    private TrafficTable() {}

    static Element of(SortedMap<String, Long> counters) {
        if (counters.isEmpty()) {
            return HtmlParts.paragraph("No network traffic was recorded.");
        }
        var kinds = counters.keySet().stream()
                .map(TrafficTable::kind)
                .distinct()
                .sorted(NaturalOrder.INSTANCE)
                .toList();
        var table = DataTable.of(kinds)
                .text("Kind", kind -> kind)
                .number("Messages", kind -> messageCount(counters, kind).map(Amounts::count))
                .number(
                        "Bytes",
                        kind -> Optional.ofNullable(counters.get(BYTES + kind)).map(Amounts::bytes));
        return HtmlTable.of("Messages by kind", table);
    }

    /** Returns the number of messages of a kind. A counter without a prefix also counts messages. */
    private static Optional<Long> messageCount(SortedMap<String, Long> counters, String kind) {
        return Optional.ofNullable(counters.getOrDefault(MESSAGES + kind, counters.get(kind)));
    }

    private static String kind(String counter) {
        if (counter.startsWith(MESSAGES)) {
            return counter.substring(MESSAGES.length());
        }
        return counter.startsWith(BYTES) ? counter.substring(BYTES.length()) : counter;
    }
}
