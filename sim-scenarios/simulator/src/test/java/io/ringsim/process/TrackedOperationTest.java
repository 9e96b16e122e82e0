package io.ringsim.process;

import static io.ringsim.process.DetachedOperations.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is known of an operation that was refused before it reached a node. */
class TrackedOperationTest {
    @ParameterizedTest
    @CsvSource({"FLUSH, false", "REPAIR, false", "RESTART, false", "DECOMMISSION, true"})
    void itsKindDecidesWhetherItMovesRanges(OperationKind kind, boolean movesRanges) {
        assertThat(refused(kind, "n1").movesRanges()).isEqualTo(movesRanges);
    }

    @Test
    void itHasNoEffects() {
        assertThat(refused(OperationKind.ASSASSINATE, "n1").hasEffect(Effect.SKIPS_STREAMING))
                .isFalse();
    }
}
