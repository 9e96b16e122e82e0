package io.ringsim.verification;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages quote from the projects in {@code examples/}, which {@code -Pfull,nightly} builds and runs. */
class ExamplesTest {
    /** A code block after the comment {@code <!-- from FILE -->}. */
    private static final Pattern QUOTATION = Pattern.compile("<!-- from (\\S+) -->\n```\\w+\n(.*?)```", Pattern.DOTALL);

    private static final String JVM_OPTIONS =
            "--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED";

    /** Returns the POMs of the examples, and the guides that give a POM or a test dependency. */
    static List<String> poms() {
        var dependency = Pattern.compile("<groupId>io\\.ringsim<|test dependency `io\\.ringsim:");
        return Repository.files()
                .filter(file -> file.matches("examples/[^/]+/pom\\.xml|docs/.*\\.md"))
                .filter(file -> dependency.matcher(Repository.read(file)).find())
                .toList();
    }

    static List<String> projects() {
        return Repository.files()
                .filter(file -> file.matches("examples/[^/]+/pom\\.xml"))
                .map(file -> file.replace("pom.xml", ""))
                .toList();
    }

    private static List<MatchResult> quotations() {
        return Repository.files()
                .filter(file -> file.endsWith(".md"))
                .flatMap(page -> QUOTATION.matcher(Repository.read(page)).results())
                .toList();
    }

    private static String unindented(String code) {
        return code.lines().map(String::strip).collect(joining("\n"));
    }

    @ParameterizedTest
    @MethodSource("projects")
    void anExampleInheritsNothingFromThisBuild(String project) {
        assertThat(Repository.read(project + "pom.xml"))
                .doesNotContain("<parent>")
                .doesNotContainPattern("(?s)<groupId>io.ringsim</groupId>((?!</dependency>).)*<scope>import</scope>");
    }

    @ParameterizedTest
    @MethodSource("projects")
    void anExampleIsListedAndQuoted(String project) {
        assertThat(Repository.read("examples/README.md")).contains("(" + project.split("/", -1)[1] + ")");
        assertThat(quotations()).anyMatch(quotation -> quotation.group(1).startsWith(project));
    }

    @ParameterizedTest
    @MethodSource("poms")
    void aPomHasTheOptionsWithoutWhichTheJvmWarns(String file) {
        var text = Repository.read(file);

        assertThat(text).contains("<argLine>" + JVM_OPTIONS);
        if (text.contains("ringsim-agent") && !text.contains("\"-javaagent:")) {
            assertThat(text).contains(JVM_OPTIONS + " -XX:+EnableDynamicAgentLoading</argLine>");
        }
        if (text.contains("</project>") && !text.contains("<modules>")) {
            assertThat(text).containsAnyOf("slf4j-nop", "slf4j-simple", "logback-classic");
        }
        if (text.contains("<exec.mainClass>")) {
            // exec:java would run in Maven's JVM, whose options a POM cannot set.
            assertThat(text).contains("<exec.args>" + JVM_OPTIONS).doesNotContain("exec:java");
        }
        assertThat(text.lines().filter(line -> line.contains("<argLine>")))
                .allMatch(line -> line.contains(JVM_OPTIONS) || line.contains("${argLine}"));
    }

    @Test
    void thePagesQuoteTheExamplesAsTheyAre() {
        assertThat(quotations())
                .isNotEmpty()
                .allSatisfy(quotation -> assertThat(unindented(Repository.read(quotation.group(1))))
                        .as(quotation.group(1))
                        .contains(unindented(quotation.group(2))));
    }
}
