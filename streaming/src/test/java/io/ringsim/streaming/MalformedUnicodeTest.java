package io.ringsim.streaming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.FailureCause;
import org.junit.jupiter.api.Test;

/** The wire format can read an unpaired surrogate from corrupted bytes, but cannot write one. */
class MalformedUnicodeTest {
    private static final String MALFORMED = "a" + Character.MIN_LOW_SURROGATE;
    private static final NodeId NODE = new NodeId("n1");

    @Test
    void aSessionIdRejectsIt() {
        assertThatThrownBy(() -> new SessionId(MALFORMED, NODE, 0)).hasMessageContaining("malformed");
        assertThatThrownBy(() -> new SessionId("p", new NodeId(MALFORMED), 0)).hasMessageContaining("malformed");
    }

    @Test
    void aFailureReasonReplacesIt() {
        assertThat(new StreamMessage.SessionFailed(new SessionId("p", NODE, 0), FailureCause.OTHER, MALFORMED).reason())
                .isEqualTo("a?");
    }
}
