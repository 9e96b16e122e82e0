package io.ringsim.verification;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Sums up the Surefire reports of a build, for which Maven prints no total. The last module runs it inside Maven. */
public final class TestTotals {
    private static final int SLOWEST = 10;

    /** One test class in one execution of Surefire. */
    private record Report(String module, String name, double seconds, int tests, int failed, int skipped) {}

    private TestTotals() {}

    /** Takes the root of the checkout and the start time of the build. Prints when Maven exits, when all modules have ended. */
    public static void main(String[] arguments) throws IllegalAccessException {
        MethodHandles.lookup().ensureInitialized(Report.class); // Maven closes the class loader before it exits
        var start = Instant.parse(arguments[1]);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                System.out.print(summary(Path.of(arguments[0]), start));
            } catch (IOException | UncheckedIOException | ParserConfigurationException | SAXException unreadable) {
                System.out.println("Cannot count the tests: " + unreadable);
            }
        }));
    }

    /** Ignores the reports of earlier builds. Returns an empty string if no test has run. */
    static String summary(Path root, Instant start) throws IOException, ParserConfigurationException, SAXException {
        var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
        var isReport = root.getFileSystem().getPathMatcher("glob:**/target/surefire-reports/TEST-*.xml");
        var reports = new ArrayList<Report>();
        try (var files = Files.walk(root)) {
            for (var file : files.filter(isReport::matches).toList()) {
                if (!Files.getLastModifiedTime(file).toInstant().isBefore(start)) {
                    var module = file.getName(file.getNameCount() - 4).toString();
                    reports.add(report(module, parser.parse(file.toFile()).getDocumentElement()));
                }
            }
        }
        return reports.isEmpty() ? "" : summary(reports);
    }

    private static Report report(String module, Element suite) {
        var name = suite.getAttribute("name");
        return new Report(
                module,
                name.substring(name.lastIndexOf('.') + 1),
                Double.parseDouble(suite.getAttribute("time").replace(",", "")),
                count(suite, "testcase"),
                count(suite, "failure") + count(suite, "error"),
                count(suite, "skipped"));
    }

    private static int count(Element suite, String tag) {
        return suite.getElementsByTagName(tag).getLength();
    }

    private static String summary(List<Report> reports) {
        var text = new StringBuilder("Slowest test classes:\n");
        reports.sort(Comparator.comparingDouble(Report::seconds).reversed());
        for (var report : reports.subList(0, Math.min(SLOWEST, reports.size()))) {
            text.append(
                    String.format(Locale.ROOT, "%6.0fs  %s: %s\n", report.seconds(), report.module(), report.name()));
        }
        int tests = reports.stream().mapToInt(Report::tests).sum();
        int failed = reports.stream().mapToInt(Report::failed).sum();
        int skipped = reports.stream().mapToInt(Report::skipped).sum();
        return text + "Total of " + tests + " tests: " + (tests - failed - skipped) + " passed, " + failed + " failed, "
                + skipped + " skipped\n";
    }
}
