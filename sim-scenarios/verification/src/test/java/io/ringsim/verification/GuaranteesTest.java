package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.exemption.Rule;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page of guarantees is the complete list of what the checks tolerate. */
class GuaranteesTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|");

    @Test
    void eachRuleIsOneRowOfThePage() {
        var page = Repository.read("docs/reference/guarantees.md");

        assertThat(ROW.matcher(page).results().map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Rule.values()).map(Rule::toString).toList());
    }
}
