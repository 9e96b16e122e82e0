package io.ringsim.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.input.BadInputException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script tells a waiting step by the wording of the reader's error, so each such error has a case here. */
class PlaygroundScriptTest {
    private final PlaygroundScript empty = PlaygroundScript.of(LiveServerTest.read(LiveServerTest.RING), 7);

    private static PlaygroundScript add(PlaygroundScript script, String entry) {
        return script.add(Duration.ofSeconds(1), entry, /* startsNow= */ false).script();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        when: n5 is NORMAL, fault: heal                                          | do: bootstrap, node: n5
        fault: slow-disk, node: n5, factor: 2                                    | do: bootstrap, node: n5
        when: n2 is LEAVING, fault: heal                                         | do: decommission, node: n2
        when: n1 is NORMAL, do: start, node: n2                                  | fault: crash, node: n2
        when: n1 is NORMAL, do: replace, dead: n2, node: n5                      | fault: crash, node: n2
        when: n1 is NORMAL, do: resume, node: n2                                 | do: decommission, node: n2
        when: n1 is NORMAL, do: join, node: n5                                   | do: bootstrap, node: n5, write_survey: true
        when: n1 is NORMAL, do: drop, table: shop.carts, node: n1                | do: create, table: shop.carts, node: n1
        """)
    void aStepWaitsUntilTheStepThatItLacksIsAdded(String entry, String lacking) {
        var before = add(empty, entry);
        var after = add(before, lacking);

        assertThat(before.waiting()).containsExactly(entry);
        assertThat(before.steps()).isEmpty();
        assertThat(after.waiting()).isEmpty();
        assertThat(after.steps()).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"do: join, node: n2", "do: resume, node: n2, reset_bootstrap_progress: true"})
    void aStepThatLacksAJoinOfAKnownNodeWaits(String action) {
        assertThat(add(empty, "when: n1 is NORMAL, " + action).waiting()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "after: typo, when: n1 is NORMAL, fault: heal",
                "fault: slow-disk, node: n9, factor: 2",
                "-\nwhen: n5 is NORMAL, fault: heal"
            })
    void aStepThatNoFurtherStepCanCorrectIsRefused(String entry) {
        assertThatThrownBy(() -> add(empty, entry)).isInstanceOf(BadInputException.class);
    }
}
