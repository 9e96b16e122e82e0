package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.server.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the links and the structure of the documentation. */
class PagesTest {
    private static final Path ROOT = Path.of(System.getProperty("ringsim.root", ".."));

    /** {@link PrintedCommandsTest} compares the output with that of the command. */
    @Test
    void theReadmeOpensWithTheFirstCommandItsWholeOutputAndAShortScenario() throws IOException {
        var blocks = Guide.read("README.md").blocks();

        assertThat(blocks.get(0).isCommands()).isTrue();
        assertThat(Repository.read(".ci/run")).contains(blocks.get(0).text().strip());
        assertThat(blocks.get(1).kind()).isEqualTo("text");
        assertThat(blocks.get(1).text()).contains(": passed (").doesNotContain("...", "Warning");
        assertThat(blocks.get(2).text().lines()).hasSizeLessThanOrEqualTo(15);
    }

    @Test
    void theReadmeCountsThePredictionsAsTheReferenceDoes() {
        var count = Pattern.compile("(\\w+) recordings were \\[predicted")
                .matcher(Repository.read("README.md"))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow();

        assertThat(Repository.read("docs/reference/fidelity.md"))
                .containsPattern(count + " of the \\d+ recordings are blind predictions");
    }

    @Test
    void theChineseReadmeHasTheSameTimes() {
        assertThat(numbers(results("docs/zh/README.md", "证据")))
                .isNotEmpty()
                .isEqualTo(numbers(results("README.md", "Evidence")));
    }

    /** Returns the rows of the table in a section. */
    private static List<String> results(String page, String heading) {
        return Repository.read(page)
                .lines()
                .dropWhile(line -> !line.equals("## " + heading))
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .toList();
    }

    /** Returns the numbers in each row, sorted because a translation may change their order. */
    private static List<List<String>> numbers(List<String> rows) {
        var number = Pattern.compile("\\d+([.,]\\d+)*");
        return rows.stream()
                .map(row -> number.matcher(row)
                        .results()
                        .map(MatchResult::group)
                        .sorted()
                        .toList())
                .toList();
    }

    static Stream<String> translations() {
        return pages().filter(page -> page.startsWith("docs/zh/"));
    }

    @ParameterizedTest
    @MethodSource("translations")
    void aTranslationHasTheCodeBlocksOfItsOriginal(String page) throws IOException {
        var original = page.equals("docs/zh/README.md") ? "README.md" : page.replace("/zh/", "/");

        assertThat(Guide.read(page).blocks())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("section")
                .isEqualTo(Guide.read(original).blocks());
    }

    static Stream<String> pages() {
        return Repository.files().filter(file -> file.endsWith(".md"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyLinkLeadsSomewhere(String page) throws IOException {
        var links = Pattern.compile("]\\(([^):]+)\\)").matcher(Guide.read(page).page());
        while (links.find()) {
            var link = links.group(1).split("#", 2);
            var target =
                    link[0].isEmpty() ? ROOT.resolve(page) : ROOT.resolve(page).resolveSibling(link[0]);
            assertThat(target).exists();
            if (page.startsWith("docs/guides/") && !link[0].contains("/examples/")) {
                assertThat(link[0])
                        .as("a link of %s, which ships without the sources", page)
                        .doesNotContain("/src/");
            }
            if (link.length > 1) {
                assertThat(Files.readString(target)
                                .lines()
                                .filter(line -> line.startsWith("#"))
                                .map(PagesTest::anchor))
                        .contains(link[1]);
            }
        }
    }

    private static String anchor(String heading) {
        return heading.replaceFirst("^#+ ", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}0-9_ -]", "")
                .replace(' ', '-');
    }

    @ParameterizedTest
    @MethodSource("pages")
    void theIndexListsEveryPage(String page) {
        if (page.startsWith("docs/") && !page.equals("docs/README.md")) {
            assertThat(Repository.read("docs/README.md")).contains("(" + page.substring("docs/".length()) + ")");
        }
    }

    @Test
    void theArchitecturePageNamesExistingFiles() throws IOException {
        var files = Pattern.compile("(?m)^\\| `([a-z/]+/\\w+\\.java)`")
                .matcher(Guide.read("docs/design/architecture.md").page())
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(files)
                .hasSizeGreaterThan(15)
                .allSatisfy(file -> assertThat(Stream.of("core/ring", "core/node", "storage", "streaming")
                                .map(module -> ROOT.resolve(module + "/src/main/java/io/ringsim/" + file)))
                        .anyMatch(Files::exists));
    }
}
