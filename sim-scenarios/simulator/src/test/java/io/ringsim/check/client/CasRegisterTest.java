package io.ringsim.check.client;

import static io.ringsim.check.client.CasRegister.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CasRegisterTest {
    private static final RequestRef REQUEST = new RequestRef(new NodeId("n1"), Duration.ZERO);

    private final CasRegister register = new CasRegister();

    private CasRegister.Request write(long expected, long value) {
        return register.beginWrite("write " + value, REQUEST, expected, value, 0);
    }

    private Optional<String> read(long value) {
        return register.checkFound(register.beginRead("read", REQUEST, 0), value, 0)
                .map(Violation::message);
    }

    @Test
    void aReadThatOverlapsAWriteMaySeeEitherValue() {
        var slow = register.beginRead("slow", REQUEST, 0);
        var write = write(EMPTY, 1);

        assertThat(read(1)).isEmpty();
        assertThat(register.checkFound(slow, EMPTY, 0)).isEmpty();
        assertThat(register.checkApplied(write, 0)).isEmpty();
    }

    @Test
    void aValueThatOneReadSawIsSeenByTheNextEvenIfItsWriteIsStillOpen() {
        write(EMPTY, 1);
        read(1);

        assertThat(read(EMPTY))
                .contains("found no value, but an earlier request (read) had returned the later value 1");
    }

    @Test
    void twoWritesCannotReplaceTheSameValue() {
        var first = write(EMPTY, 1);
        var second = write(EMPTY, 2);
        register.checkApplied(first, 0);

        assertThat(register.checkApplied(second, 0).orElseThrow().message())
                .startsWith("was applied, but 2 and 1 cannot both have replaced no value");
    }

    @Test
    void aConditionMustNotFailOnAStaleValue() {
        register.checkApplied(write(EMPTY, 1), 0);

        assertThat(register.checkNotApplied(write(1, 2), EMPTY, 0)).isPresent();
    }

    @Test
    void aWriteWithoutAResponseMayTakeEffectAtAnyTimeUntilItsValueIsReplaced() {
        write(EMPTY, 1);
        write(EMPTY, 2);

        assertThat(read(EMPTY)).isEmpty();
        assertThat(read(2)).isEmpty();
        assertThat(read(1)).isPresent();
    }

    @Test
    void aWriteThatTimedOutMayTakeEffectUntilALaterRequestHasMissedIt() {
        var overlapping = register.beginRead("overlapping", REQUEST, 0);
        register.recordTimeout(write(EMPTY, 1));
        register.checkFound(overlapping, EMPTY, 0);
        assertThat(read(1)).isEmpty();

        register.recordTimeout(write(1, 2));
        assertThat(read(1)).isEmpty();
        assertThat(read(2).orElseThrow()).endsWith("had timed out, and a later request (read) still found 1");
    }

    @Test
    void aTopologyChangeMayReviveAWriteThatTimedOut() {
        register.recordTimeout(write(EMPTY, 1));
        read(EMPTY);

        assertThat(register.checkFound(register.beginRead("read", REQUEST, 1), 1, 1))
                .isEmpty();
    }

    @Test
    void aWriteThatFailedForCertainIsNeverSeen() {
        register.checkRejected(write(EMPTY, 1));
        assertThat(read(1)).contains("found 1, but the write of that value (write 1) was rejected");

        var retried = write(EMPTY, 2);
        read(2);
        assertThat(register.checkNotApplied(retried, 2, 0).orElseThrow().message())
                .isEqualTo("was not applied, but another request (read) found its value");
    }

    @Test
    void aValueThatNoClientWroteIsFound() {
        assertThat(read(7)).contains("found 7, but no client wrote that value");
    }
}
