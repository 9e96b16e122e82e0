package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.RingInvariants;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One plan has two sessions between the same nodes. The sender has completed both, and the receiver only one. */
class StreamLedgerTest {
    private static final NodeId SENDER = new NodeId("n1");
    private static final NodeId RECEIVER = new NodeId("n2");

    private final StreamLedger ledger = new StreamLedger();

    @BeforeEach
    void stream() {
        for (int session = 0; session < 2; session++) {
            add(SENDER, new RangeStreamer.Prepared("plan", RECEIVER, 1, 100, 0, 0));
            add(RECEIVER, new RangeStreamer.Prepared("plan", SENDER, 0, 0, 1, 100));
            add(SENDER, completed(RECEIVER, 100, 0));
        }
        add(RECEIVER, completed(SENDER, 0, 100));
    }

    @Test
    void aReceiverThatCrashesBetweenTwoSessionsCannotReportTheSecond() {
        ledger.onProcessEnded(RECEIVER);

        assertThat(RingInvariants.sessionsAgree(ledger).violations()).isEmpty();
    }

    @Test
    void aLaterCrashDoesNotHideMissingBytes() {
        add(RECEIVER, completed(SENDER, 0, 99));
        ledger.onProcessEnded(RECEIVER);

        assertThat(RingInvariants.sessionsAgree(ledger).violations())
                .singleElement()
                .asString()
                .contains("200 bytes sent but 199 received");
    }

    private void add(NodeId node, RangeStreamer.Event event) {
        ledger.add(Duration.ZERO, new Node.Streamed(node, event));
    }

    private static RangeStreamer.SessionEnded completed(NodeId peer, long sent, long received) {
        return new RangeStreamer.SessionEnded(
                "plan",
                new RangeStreamer.SessionResult(
                        peer,
                        true,
                        "",
                        RangeStreamer.FailureCause.NONE,
                        0,
                        0,
                        sent,
                        received,
                        0,
                        0,
                        List.of(),
                        List.of()));
    }
}
