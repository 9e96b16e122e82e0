package io.ringsim.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.bench.harness.TimeBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimeBudgetTest {
    @Test
    void shortensAndReportsSlowMeasurementsButNeverSkipsOne() {
        var now = new AtomicLong();
        var progress = new ArrayList<String>();
        var budget = new TimeBudget(Duration.ofNanos(63), progress::add, now::get);
        budget.divideAmong(3);

        assertThat(budget.repeat(1, 2, round -> now.addAndGet(1))).containsExactly(2L, 3L);
        assertThat(budget.repeat(4, 9, round -> now.addAndGet(10))).containsExactly(23L, 33L);
        now.set(100);
        assertThat(budget.repeat(4, 9, round -> now.addAndGet(10))).containsExactly(110L);
        assertThat(progress).hasSize(2).first().asString().contains("2 of 9 rounds after 1 of 4");
    }
}
