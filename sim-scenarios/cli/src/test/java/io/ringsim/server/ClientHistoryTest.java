package io.ringsim.server;

import static io.ringsim.server.ClientHistory.Outcome.ACKNOWLEDGED;
import static io.ringsim.server.ClientHistory.Outcome.REJECTED;
import static io.ringsim.server.ClientHistory.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.server.ClientHistory.Entry;
import io.ringsim.server.ClientHistory.Outcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientHistoryTest {
    private static final String ROW = "t/row/1/";

    private static Entry insert(long start, long end, Outcome outcome) {
        return new Entry("INSERT", false, ROW, start, end, outcome);
    }

    private static Entry drop(long start, long end, Outcome outcome) {
        return new Entry("DROP", true, "t/", start, end, outcome);
    }

    /** Returns the states of the row that the check accepts. */
    private static String accepted(Entry... entries) {
        var history = new ClientHistory();
        List.of(entries).forEach(history::add);
        return ((history.check(Set.of(ROW)).violations().isEmpty() ? "present " : "")
                        + (history.check(Set.of()).violations().isEmpty() ? "absent" : ""))
                .strip();
    }

    @Test
    void anAcknowledgedWriteMustBePresentUnlessARemovalCanFollowIt() {
        assertThat(accepted(insert(1, 2, ACKNOWLEDGED))).isEqualTo("present");
        assertThat(accepted(drop(1, 2, ACKNOWLEDGED), insert(3, 4, ACKNOWLEDGED)))
                .isEqualTo("present");
        assertThat(accepted(insert(1, 2, ACKNOWLEDGED), drop(3, 4, REJECTED))).isEqualTo("present");
    }

    @Test
    void aRowThatWasRemovedOrRejectedMustBeAbsent() {
        assertThat(accepted(insert(1, 2, ACKNOWLEDGED), drop(3, 4, ACKNOWLEDGED)))
                .isEqualTo("absent");
        assertThat(accepted(insert(1, 2, REJECTED))).isEqualTo("absent");
    }

    @Test
    void concurrentStatementsAndUnknownOutcomesAllowBothStates() {
        assertThat(List.of(
                        accepted(insert(1, 3, ACKNOWLEDGED), drop(2, 4, ACKNOWLEDGED)),
                        accepted(insert(1, 2, UNKNOWN)),
                        accepted(insert(1, 2, UNKNOWN), drop(3, 4, ACKNOWLEDGED)),
                        accepted(insert(1, 2, ACKNOWLEDGED), drop(3, 4, UNKNOWN)),
                        accepted(drop(1, 2, UNKNOWN), insert(3, 4, ACKNOWLEDGED))))
                .containsOnly("present absent");
    }
}
