package io.ringsim.check.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QueueRowsTest {
    private static final QueueRows.Write WRITE =
            new QueueRows.Write(new RequestRef(new NodeId("n1"), Duration.ZERO), Duration.ZERO, 1);

    /** Row 1 is deleted, row 2 may be deleted, row 3 exists, and row 4 may exist. */
    private static Optional<ViolationKind> read(Long... rows) {
        var queue = new QueueRows();
        for (int i = 0; i < 3; i++) {
            queue.completeInsert(queue.beginInsert(), WRITE);
        }
        queue.beginInsert();
        queue.completeDelete(queue.beginDelete(), WRITE);
        queue.beginDelete();
        return queue.checkRead(List.of(rows)).map(found -> found.violation().kind());
    }

    @Test
    void rowsWithoutAnAcknowledgementMayBeReadOrNot() {
        assertThat(read(3L)).isEmpty();
        assertThat(read(2L, 3L, 4L)).isEmpty();
    }

    @Test
    void acknowledgedWritesAndDeletionsAreVisible() {
        assertThat(read(2L, 4L)).contains(ViolationKind.STALE_READ);
        assertThat(read(1L, 3L)).contains(ViolationKind.DELETED_VALUE_RETURNED);
    }

    @Test
    void noRowIsReadTwiceOrBeforeItIsPut() {
        assertThat(read(3L, 3L)).contains(ViolationKind.UNWRITTEN_VALUE_READ);
        assertThat(read(3L, 5L)).contains(ViolationKind.UNWRITTEN_VALUE_READ);
    }
}
