package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.server.Guide;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the table and the translation of the internals tour. {@link PrintedCommandsTest} runs its commands. */
class TourTest {
    private static final String TOUR = "docs/internals/";
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| ([SCWD]\\d+) \\| \\[.*]\\(([^#)]+).*\\) \\| `(.*)` \\|$");

    static List<String> pages() {
        return Repository.files()
                .filter(file -> file.startsWith(TOUR) && !file.endsWith("README.md"))
                .toList();
    }

    @Test
    void everyCommandOfTheTableIsRunWithAnExpectedOutput() throws IOException {
        var rows = rows(TOUR + "design.md");
        assertThat(rows).isNotEmpty();
        for (var row : rows) {
            var page = TOUR + row.group(2);
            var blocks = Guide.read(page).blocks();
            var compared = IntStream.range(1, blocks.size())
                    .filter(i -> blocks.get(i - 1).isCommands()
                            && blocks.get(i).kind().equals("text"))
                    .mapToObj(i -> blocks.get(i - 1).text());

            assertThat(pages()).contains(page);
            assertThat(compared).as(row.group(1)).anyMatch(commands -> commands.contains(row.group(3)));
        }
    }

    @Test
    void theTranslatedTableHasTheSameCommands() {
        assertThat(commands("docs/zh/internals/design.md")).isEqualTo(commands(TOUR + "design.md"));
    }

    @Test
    void everyRowLinksToASection() {
        assertThat(List.of(TOUR + "design.md", "docs/zh/internals/design.md"))
                .flatMap(TourTest::rows)
                .allSatisfy(row -> assertThat(row.group()).contains(".md#"));
    }

    private static List<String> commands(String page) {
        return rows(page).stream().map(row -> row.group(1) + " " + row.group(3)).toList();
    }

    private static List<MatchResult> rows(String page) {
        return ROW.matcher(Repository.read(page)).results().toList();
    }
}
