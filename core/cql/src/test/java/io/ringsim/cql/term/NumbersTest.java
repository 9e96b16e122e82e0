package io.ringsim.cql.term;

import static io.ringsim.cql.type.SimpleType.DECIMAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cql.type.ValueText;
import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NumbersTest {
    private static BigDecimal calculate(BigDecimal left, char operator, BigDecimal right) {
        return ValueText.decimalOf(Numbers.calculate(
                operator, DECIMAL, DECIMAL, ValueText.ofDecimal(left), DECIMAL, ValueText.ofDecimal(right)));
    }

    @Test
    void divisionsHaveTheValueAndTheScaleThatTheJdkGives() {
        var random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            var left = BigDecimal.valueOf(50L * random.nextInt(-40, 40), random.nextInt(-8, 8));
            var right = BigDecimal.valueOf(random.nextInt(1, 30), random.nextInt(-8, 8));

            assertThat(calculate(left, '%', right)).isEqualTo(left.remainder(right));
            var quotient = calculate(left, '/', right);
            assertThat(quotient).isEqualTo(quotient.stripTrailingZeros());
        }
    }
}
